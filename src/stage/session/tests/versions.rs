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
        assert_eq!(new.release(), Some(Version::V0_3_68));
    }
    let file = r#"{"scenario": 1, "name": "old", "title": "Old", "flavor": "kaas", "steps": [{"at": 0, "cluster": "recompute"}]}"#;
    assert_eq!(open(file).release(), Some(Version::V0_3_7));
    assert_eq!(shown(&example(), Systems::Kafka).release(), None);
}

#[test]
fn a_first_crash_erases_offsets_only_in_0_3_7_and_a_second_rewinds_them_in_all() {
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
        "1 group can have offsets erased on real kaas 0.3.68: search."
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

#[test]
fn a_scenario_of_apache_kafka_meets_the_newest_kaas_unless_it_was_stored_without_one() {
    let file = r#"{"scenario": 1, "name": "k", "title": "K", "flavor": "kafka", "steps": [{"at": 0, "cluster": "heal"}]}"#;
    let both = shown(&open(file), Systems::Both);
    let mut record = serde_json::to_value(both.to_record()).unwrap();
    let restored = |record: &serde_json::Value| {
        let record = serde_json::from_str(&record.to_string()).unwrap();
        Session::restore(record, Default::default()).unwrap().finish().unwrap().release()
    };
    assert_eq!([both.release(), restored(&record)], [Some(Version::default()); 2]);
    record.as_object_mut().unwrap().remove("version").unwrap();
    assert_eq!(restored(&record), Some(Version::V0_3_7));
}

#[test]
fn another_release_keeps_the_position_and_names_the_first_action_that_differs() {
    let mut session = after(&returned(&example()), [kill("kaas-1")]);
    let first = session.listed_actions(0..session.actions().len()).next().unwrap();
    session.seek_action(first + 1);
    let old = in_version(&session, Version::V0_3_7);
    assert_eq!((old.now(), old.actions_started()), (session.now(), first + 1));
    let difference = old.release_difference(&session).unwrap().text();
    assert!(difference.contains("action 1, “Kill kaas-1”"), "{difference}");
    assert!(difference.ends_with("4 instead of 0."), "{difference}");
    let alike = in_version(&session, Version::V0_3_63).release_difference(&session).unwrap();
    assert!(alike.text().contains("does not differ"));
    assert_eq!(session.release_difference(&session), None);
}

#[test]
fn the_risky_moves_are_those_of_the_run() {
    let session = after(&returned(&example()), [kill("kaas-1")]);
    let risky = session.risky_moves(&session.headline(None).unwrap(), Some("search")).unwrap();
    let moves =
        risky.moves.iter().map(|own| format!("{} {}>{}", own.cause.text(), own.from, own.to));
    assert_eq!(
        Vec::from_iter(moves),
        ["Kill kaas-1 kaas-1>kaas-2", "Start kaas-1 kaas-2>kaas-1", "Kill kaas-1 kaas-1>kaas-2"]
    );
    assert_eq!((&*risky.group, risky.needs_replaced_pod), ("search", false));
}

#[test]
fn a_rolling_restart_gives_the_reason_for_each_group_at_risk() {
    let session = after(&example(), [Edit::RollingRestart]);
    let headline = session.headline(None).unwrap();
    assert!(!headline.losses.is_empty());
    for group in headline.losses.keys() {
        let risky = session.risky_moves(&headline, Some(group)).unwrap();
        let (last, earlier) = risky.moves.split_last().unwrap();
        assert!(
            risky.needs_replaced_pod && earlier.iter().any(|own| own.from == last.to),
            "{risky:?}"
        );
        assert!(risky.moves.is_sorted_by(|one, next| one.to == next.from), "{risky:?}");
    }
}
