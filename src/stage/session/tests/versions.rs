//! A document has a release of kaas, and its risks and comparisons are those of that release.

use orrery_session::view::inspect;

use crate::support::*;

fn risk(session: &Session) -> Option<String> {
    let risk = session.headline(None).unwrap().offsets_risk();
    risk.map(|text| text.text())
}

/// kaas-1 has crashed and started again, so kaas-2 has served its groups for a while.
fn returned(start: &Session) -> Session {
    after(start, [kill("kaas-1"), Edit::Start("kaas-1".into())])
}

#[test]
fn a_new_session_has_the_latest_release_and_a_file_without_one_has_0_3_7() {
    for new in [example(), Session::empty().unwrap()] {
        assert_eq!(new.release(), Some(Version::V0_3_63));
    }
    let file = r#"{"scenario": 1, "name": "old", "title": "Old", "flavor": "kaas", "steps": [{"at": 0, "cluster": "recompute"}]}"#;
    assert_eq!(open(file).release(), Some(Version::V0_3_7));
    assert_eq!(shown(&example(), Systems::Kafka).release(), None);
}

#[test]
fn a_first_crash_erases_offsets_only_in_0_3_7_and_a_second_rewinds_them_in_both() {
    let crash = |session: &Session| risk(&after(session, [kill("kaas-1")]));
    assert_eq!(crash(&example()), None);
    assert_eq!(risk(&returned(&example())), None);
    let erased = crash(&old_example()).unwrap();
    assert!(erased.starts_with("4 groups can have offsets erased on real kaas 0.3.7"));
    for version in Version::ALL {
        let rewound = crash(&returned(&Session::example_in(version).unwrap())).unwrap();
        let expected = "4 groups can have offsets rewound on real kaas ".to_owned();
        assert!(rewound.starts_with(&(expected + version.as_str())));
    }
}

#[test]
fn a_stale_cache_that_lacks_a_partition_erases_it() {
    let commit = |broker: &str, partition: i32| {
        let partitions = serde_json::json!([{"partitionIndex": partition, "committedOffset": 5}]);
        let topics = serde_json::json!([{"name": "events", "partitions": partitions}]);
        let body = serde_json::json!({"groupId": "search", "topics": topics});
        let step = serde_json::json!({"request": "OffsetCommit", "broker": broker, "body": body});
        Edit::Steps(vec![step.into()])
    };
    let pin =
        |broker: &str| Edit::Pin { groups: vec!["search".into()], broker: Some(broker.into()) };
    let edits = [commit("kaas-1", 0), pin("kaas-2"), commit("kaas-2", 1)];
    let back = after(&after(&Session::empty().unwrap(), edits), [pin("kaas-1")]);
    assert_eq!(
        risk(&back).unwrap(),
        "1 group can have offsets erased on real kaas 0.3.63: search."
    );
}

#[test]
fn the_inspector_has_the_cache_of_a_former_coordinator() {
    let detail =
        |session: &Session| inspect::offsets(session.primary().simulation().system(), "search");
    assert!(detail(&after(&example(), [kill("kaas-1")])).cached.is_empty());
    let detail = detail(&returned(&example()));
    assert_eq!(detail.cached.len(), 6);
    assert!(detail.cached.values().flatten().all(|(broker, _)| &**broker == "kaas-2"));
    let [warning] = &detail.warnings[..] else { panic!("{:?}", detail.warnings) };
    assert!(warning.text().starts_with("kaas-2 still has"));
    assert!(warning.text().ends_with("rewinds the other partitions."));
}

#[test]
fn a_version_is_no_change_of_the_design_and_is_saved() {
    let session = in_version(&old_example(), Version::V0_3_63);
    assert!(session.timed_design().is_kaas());
    let opened = open(&session.to_scenario("New").unwrap());
    assert_eq!(opened.design().version, Version::V0_3_63);
    let file = in_version(&opened, Version::V0_3_7).to_scenario("Old").unwrap();
    assert_eq!(open(&file).design().version, Version::V0_3_7);
}
