use orrery_analysis::plan::{KafkaPlanner, PlanOptions, Rollout};
use orrery_analysis::tables::{analyze, explain};
use orrery_analysis::volume::Severity;
use orrery_analysis::volume::report::Status;
use orrery_input::tables::Tables;
use orrery_measure::answer::GateStatus::{Failed, Passed, Unknown};
use orrery_model::base::json;

use super::{HEALTHY, fixture, healthy, read};

#[test]
fn each_fault_has_its_finding() {
    let (topic, single) = (healthy(&["offsets-topic"]), fixture("faults/one-replica.txt"));
    let state =
        |rows: &str| format!("GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\n{rows}\n");
    let offsets = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\ng t 0 1 2 1 c-1 /h c\n";
    let crowded: String =
        (0..20).map(|n| format!("g{n} k:1 ({}) range Stable 1\n", n.min(1))).collect();
    let strict = single.replace("Configs: ", "Configs: min.insync.replicas=2,");
    let cases = [
        (topic.clone(), ""),
        (
            topic.replacen(
                "Replicas: 1,2,3\tIsr: 1,2,3",
                "Replicas: 1,2,3,4\tIsr: 1,2,3\tAdding Replicas: 4",
                1,
            ),
            "reassignment-running:2",
        ),
        (
            topic.clone()
                + "Topic: __consumer_offsets Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1",
            "offsets-below-min-isr:52",
        ),
        (state(&crowded.replace("(0)", "(1)")), "coordinators-skewed:2"),
        (offsets.to_owned() + &state("g k:1 (2) - Empty 0"), "empty-group-lag-small:2"),
        (
            format!("Warning: Consumer group 'g' is rebalancing.\n{offsets}")
                + &state("g k:1 (2) range Stable 3"),
            "group-rebalancing:1",
        ),
        (fixture("faults/two-down.txt"), "offsets-below-min-isr:3"),
        (fixture("faults/offline.txt"), "offsets-partition-offline:4 offsets-no-redundancy:2"),
        (strict.replace('\n', "\tElr: \n"), "offsets-no-redundancy:2"),
        (strict, "offsets-below-min-isr-too-few-replicas:2"),
        (topic.replacen("Isr: 2,3,1", "Isr: 2,3", 1), "offsets-under-replicated:3"),
        (topic.replace("Leader: 2", "Leader: 3"), "coordinators-skewed:1"),
        (state(&crowded), "coordinators-skewed:3"),
        (state("atlas k:1 (2) range Stable 1") + &topic, "coordinator-mismatch:2"),
        (fixture("faults/idle.txt"), "idle-members:4"),
        (state("g k:1 (2) range Stable 3") + offsets, "idle-members:2"),
        (state("g k:1 (2) range PreparingRebalance 3") + offsets, "group-rebalancing:2"),
        (format!("{offsets}g t 1 1 2 1 - - -"), "partitions-unassigned:3"),
        (format!("{offsets}g former 0 1 2 1 - - -"), ""),
        (offsets.replace("c-1 /h c", "- - -"), "empty-group-lag-small:2"),
    ];
    for (text, expected) in cases {
        let found = analyze(&read(&text)).findings.into_iter();
        let found: Vec<_> =
            found.map(|one| format!("{}:{}", one.kind.name, one.location().line)).collect();
        assert_eq!(found.join(" "), expected);
    }
}

#[test]
fn only_complete_tables_are_healthy() {
    let cases: [(&[&str], _, _); 4] = [
        (&HEALTHY, Status::Healthy, None),
        (&HEALTHY[1..], Status::Incomplete, Some(Severity::Error)),
        (&HEALTHY[..1], Status::Incomplete, Some(Severity::Warning)),
        (&HEALTHY[..3], Status::Incomplete, Some(Severity::Warning)),
    ];
    for (names, status, unchecked) in cases {
        let verdict = analyze(&read(&healthy(names))).verdict;
        assert_eq!((verdict.status, verdict.unchecked_severity), (status, unchecked), "{names:?}");
    }
}

#[test]
fn explains_served_offline_and_unknown_coordinators() {
    let cases = [
        (read(&fixture("faults/one-replica.txt")), "fraud-score", (9, Some("1"), Some(true))),
        (read(&fixture("faults/offline.txt")), "alarm-feed", (26, None, Some(false))),
        (read(&fixture("faults/two-down.txt")), "fraud-score", (9, Some("3"), Some(false))),
        (Tables::default(), "fraud-score", (9, None, None)),
    ];
    for (tables, group, expected) in cases {
        let found = explain(&tables, &Default::default(), group, None);
        assert_eq!((found.partition, found.coordinator.as_deref(), found.served), expected);
    }
}

fn plan(text: &str, changes: &str) -> Rollout {
    let limits = ["unserved>0", "moved>99", "recovery>5"].map(|limit| limit.parse().unwrap());
    let options = PlanOptions { limits: limits.into(), ..PlanOptions::default() };
    let tables = read(text);
    let planner = KafkaPlanner::new(&tables, &json::parse(changes).unwrap());
    planner.unwrap().rollout(&options, false).unwrap()
}

#[test]
fn limits_pass_only_if_missing_groups_cannot_exceed_them() {
    let (all, topic) = (healthy(&HEALTHY), healthy(&["offsets-topic"]));
    let lagging = all.replacen("Isr: 1,2,3", "Isr: 1,3", 1);
    let offline = fixture("faults/offline.txt");
    let twice = fixture("faults/two-down.txt") + &all;
    let cases = [
        (&all, r#"{"restart":"all"}"#, 24, [Passed; 3]),
        (&all, r#"{"drain":"kafka-2"}"#, 2, [Passed; 3]),
        (&all, r#"{"down":"1"}"#, 6, [Passed, Passed, Failed]),
        (&all, r#"{"restart":["2","3"],"batch":2}"#, 12, [Failed, Passed, Unknown]),
        (&lagging, r#"{"restart":["3","2"]}"#, 12, [Failed, Passed, Unknown]),
        (&lagging, r#"{"restart":["2","3"]}"#, 12, [Passed; 3]),
        (&topic, r#"{"restart":"all"}"#, 0, [Passed, Unknown, Unknown]),
        (&topic, r#"{"add":"4"}"#, 0, [Passed; 3]),
        (&twice, r#"{"add":"4"}"#, 0, [Unknown; 3]),
        (&offline, r#"{"down":"1"}"#, 0, [Unknown; 3]),
    ];
    for (text, changes, moves, gates) in cases {
        let found = plan(text, changes);
        let statuses: Vec<_> = found.gates.iter().map(|gate| gate.status).collect();
        assert_eq!((found.plan.moves, statuses), (moves, gates.into()), "{changes}");
        assert_eq!(found.plan.bill.rebalances, 0, "{changes}");
    }
}

#[test]
fn the_plan_for_two_failures_matches_the_real_cluster() {
    let planned = plan(&healthy(&HEALTHY), r#"[{"down":"1"},{"down":"2"}]"#).plan;
    let real = analyze(&read(&(fixture("faults/two-down.txt") + &healthy(&["list-state-type"]))));
    let loads = planned.steps[1].load.iter().map(|load| Some(load.groups()));
    assert!(loads.eq(real.brokers.iter().map(|broker| broker.groups)));
    assert_eq!([planned.steps[0].unserved, planned.steps[1].unserved], [0, 12]);
    assert_eq!(real.findings[0].groups.len(), 12);
}

#[test]
fn an_eligible_replica_outside_the_isr_ends_an_outage() {
    let text = fixture("faults/two-down.txt") + &healthy(&["state"]);
    let steps = plan(&text, r#"[{"down":"3"},{"restart":["2","1"]}]"#).plan.steps;
    assert_eq!(steps.iter().map(|step| step.unserved).collect::<Vec<_>>(), [12, 12, 12, 12, 0]);
}

#[test]
fn described_rows_give_lower_bounds_for_lag_and_members() {
    let tables = read(
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\ng t 0 2 2 0 c-1 /h c\ng t 1 - 9 - c-2 /h c",
    );
    let group = &analyze(&tables).groups[0];
    assert_eq!((group.lag, group.partitions_without_lag, group.members), (Some(0), 1, None));
    assert_eq!(tables.groups["g"].known_members(), Some(2));
}
