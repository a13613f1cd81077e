//! Edits at any position, refusals and branches.

use orrery_model::client::{Fault, NetworkFault, TrafficFilter};
use orrery_session::Reason;
use serde_json::json;

use crate::support::*;

#[test]
fn quick_edits_give_the_same_run_as_patient_ones() {
    let mut quick = begin(&example(), kill("kaas-1"));
    quick.tick(300);
    let patient = after(&quick, []);
    let [quick, patient] = [quick, patient].map(|session| after(&session, [kill("kaas-2")]));
    assert_eq!(quick.primary().events(), patient.primary().events());
}

#[test]
fn an_edit_in_the_past_keeps_later_actions() {
    let original = after(&example(), [kill("kaas-1"), kill("kaas-2")]);
    let mut rewound = original.clone();
    rewound.seek_time(41_500);
    let edited = after(&rewound, [kill("kaas-2")]);
    let times: Vec<_> = edited.actions().iter().map(|action| action.at).collect();
    assert_eq!((times, edited.actions_started()), (vec![0, 40_000, 41_500, 65_000], 3));
    assert_eq!(edited.primary().skipped()[0].0, 3);
    let restored = undone(&edited);
    assert_eq!(restored.now(), 41_500);
    assert_eq!(restored.primary().playback().events(), original.primary().events());
}

#[test]
fn a_past_action_can_be_changed_and_compared_with_a_branch() {
    let mut session = after(&example(), [kill("kaas-1")]);
    session.keep_branch();
    let steps = vec![json!({"cluster": "kill", "broker": "kaas-2"}).into()];
    assert_eq!(outcome(&after(&session, [Edit::ReplaceAction { index: 1, steps }])).moved, 3);
    let later = after(&session, [Edit::MoveAction { index: 1, at: 90_000 }]);
    assert_eq!((later.actions()[1].at, outcome(&later).moved), (90_000, 4));
    let mut removed = after(&session, [Edit::RemoveAction(1)]);
    removed.switch_branch(0);
    assert_eq!(coordinator(&removed, "search"), "kaas-2");
    assert_eq!(coordinator(&removed.branches()[0], "search"), "kaas-1");
}

#[test]
fn a_group_stays_listed_until_it_is_removed() {
    let edits = [
        add_groups("search $x", NewGroups::Empty),
        add_groups("billing", NewGroups::Inactive),
        add_groups("email 订单", NewGroups::Consumers(1)),
        kill("kaas-1"),
    ];
    let session = after(&shown(&Session::empty().unwrap(), Systems::Both), edits);
    let counts = |session: &Session| [0, 1].map(|run| session.runs()[run].scene().groups.len());
    assert_eq!(counts(&session), [5, 5]);
    assert_eq!(
        counts(&after(&session, [Edit::RemoveGroups(ids("search $x billing email 订单"))])),
        [0, 0]
    );
}

#[test]
fn the_cluster_recovers_from_a_total_outage_and_from_a_network_fault() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        let down = after(&shown(&example(), systems), ["kaas-0", "kaas-1", "kaas-2"].map(kill));
        assert_eq!(
            (outcome(&down).unavailable, outcome(&down).no_move),
            (10, Some(Reason::NoLiveBroker))
        );
        let mut up = after(&down, [Edit::Start("kaas-1".into())]);
        if systems == Systems::Kafka {
            assert_eq!((reading(&up), outcome(&up).no_move), (0, Some(Reason::OutOfSync)));
            up = after(&up, [Edit::Start("kaas-2".into())]);
        }
        assert_eq!((reading(&up), outcome(&up).no_move), (20, None), "{systems:?}");
        let between = TrafficFilter { client: Some("email-1".into()), ..Default::default() };
        let fault = Fault { kind: NetworkFault::Cut, times: None, between: between.clone() };
        let cut = after(&up, [Edit::NetworkFault(fault)]);
        assert_eq!(reading(&cut), 19);
        assert_eq!(reading(&after(&cut, [Edit::Heal(between)])), 20);
    }
}

#[test]
fn requests_refer_to_earlier_responses_and_let_no_time_pass() {
    let join = json!({"as": "j", "request": "JoinGroup", "broker": "kaas-1", "body": {"groupId": "search"}});
    let sync = json!({"request": "SyncGroup", "member": "j", "assignor": "range"});
    let joined = after(&Session::empty().unwrap(), [steps(json!([join]))]);
    assert_eq!(joined.end(), 0);
    assert!(joined.edit(&steps(json!([sync]))).is_err());
    let synced = after(&joined, [Edit::Wait(3_000), steps(json!([sync]))]);
    assert_eq!((synced.now(), synced.primary().group_state("search")), (3_000, Some("Stable")));
    for (step, path) in
        [(join, "$.as"), (json!({"request": "Heartbeat", "member": "x"}), "$.member")]
    {
        assert_eq!(synced.parse_step(&step.into()).unwrap_err().problems[0].path, path);
    }
}

#[test]
fn a_refused_edit_names_its_cause() {
    let session = after(&old_example(), [kill("kaas-1")]);
    let cases = [
        (kill("kaas-1"), "kaas-1"),
        (kill("kaas-7"), "kaas-7"),
        (Edit::AddBroker(Some("kaas-0".into())), "kaas-0"),
        (Edit::Scale(0), "at least one broker"),
        (Edit::Scale(65), "64"),
        (add_groups("fine ../x", NewGroups::Inactive), "../x"),
        (add_groups("search", NewGroups::Consumers(2)), "already exist"),
        (add_consumers("search", u32::MAX), "5,000"),
        (write("{", true), "Line 1"),
        (rule("sweep", "never"), "never"),
        (steps(json!([{"clutser": "kill"}])), "cluster"),
        (Edit::Wait(u64::MAX), "virtual time"),
        (Edit::RemoveAction(9), "no longer exists"),
    ];
    for (edit, cause) in cases {
        let error = session.edit(&edit).map(drop).unwrap_err().to_string();
        assert!(error.contains(cause), "{edit:?}: {error}");
    }
}

#[test]
fn a_guessed_field_gets_the_name_that_kaas_reads() {
    let session = example();
    for (guess, meant) in [("pins", "consumerGroups"), ("Version", "assignmentVersion")] {
        let text = assignment(&session).replacen('{', &format!("{{\"{guess}\": [],"), 1);
        let fields = session.check_assignment(&text).unwrap().unknown_fields;
        assert_eq!(fields[0].1, Some(meant));
    }
}

#[test]
fn a_run_comes_to_rest_again_under_another_rule() {
    let session = after(&example(), [kill("kaas-1"), rule("divisor", "alive-count")]);
    assert_eq!(reading(&session), reading(&example()));
}
