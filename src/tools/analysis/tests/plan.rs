//! Plans for the sample volume `mid-rollout`, checked against its documented figures.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read as _;
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_analysis::plan::{PlanOptions, PlanStart, plan};
use orrery_measure::plan::{AllKeyword, BrokerSelection, Change, Plan, ShutdownMode, Start};
use orrery_model::kaas::assignment::{Assignment, BrokerRow, Health};
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;

#[test]
fn after_a_drained_broker_returns_it_coordinates_only_its_hash_tier_groups() {
    let restart = Change::Restart {
        restart: BrokerSelection::These(vec!["kaas-1".into()]),
        how: ShutdownMode::Drain,
        batch: NonZeroU32::MIN,
    };
    let plan = planned(&[restart], Rules::default());
    assert_eq!(plan.groups, 30);
    assert_eq!(loads(&plan.load), [("kaas-0", 20), ("kaas-1", 0), ("kaas-2", 10)]);
    // kaas-1 is already draining, so this step moves nothing.
    assert_eq!(plan.steps[0].moved, []);
    let back = &plan.steps[1];
    assert_eq!(ids(&back.moved), ["gdpr-erase", "load-test-7"]);
    assert_eq!(loads(&back.load), [("kaas-0", 20), ("kaas-1", 2), ("kaas-2", 8)]);
}

#[test]
fn last_duplicate_broker_record_decides_health() {
    let row = |id: &str, health| BrokerRow {
        id: id.to_owned(),
        health,
        last_seen: String::new(),
        extra: Vec::new(),
    };
    let assignment = Assignment {
        controller: "b".to_owned(),
        brokers: vec![row("a", Health::Dead), row("a", Health::Alive), row("b", Health::Alive)],
        ..Assignment::default()
    };
    let all = Change::Restart {
        restart: BrokerSelection::All(AllKeyword::All),
        how: ShutdownMode::Crash,
        batch: NonZeroU32::MIN,
    };
    let plan = plan(&PlanStart::from(Start::new(assignment, [])), &[all], &PlanOptions::default())
        .unwrap()
        .plan;
    let steps: Vec<String> = plan.steps.iter().map(|step| step.action.text()).collect();
    assert_eq!(steps, ["b stops", "b starts", "a stops", "a starts"]);
}

#[test]
fn draining_kaas_0_next_sends_12_groups_to_kaas_1_and_8_home_to_kaas_2() {
    let restart = Change::Restart {
        restart: BrokerSelection::These(vec!["kaas-1".into()]),
        how: ShutdownMode::Drain,
        batch: NonZeroU32::MIN,
    };
    let plan = planned(&[restart, Change::Drain { drain: "kaas-0".into() }], Rules::default());
    let mut to: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for moved in &plan.steps[2].moved {
        assert_eq!(moved.from.as_deref(), Some("kaas-0"));
        let reason = moved.reason.text();
        let picked = "kaas-0 is draining; the group is pinned to its ";
        assert!(reason.starts_with(picked), "{reason}");
        to.entry(moved.to.as_deref().unwrap()).or_default().push(&moved.group_id);
    }
    assert_eq!(
        to.iter().map(|(to, ids)| (*to, ids.len())).collect::<Vec<_>>(),
        [("kaas-1", 12), ("kaas-2", 8)]
    );
    let home: BTreeSet<&str> = [
        "audit-log",
        "billing-sync",
        "chat-translate",
        "quality-sample",
        "sla-clock",
        "triage-shadow",
        "voice-bridge",
        "webhook-out",
    ]
    .into();
    assert_eq!(to["kaas-2"].iter().copied().collect::<BTreeSet<_>>(), home);
}

#[test]
fn brokers_of_a_round_restart_together() {
    let names = |ids: &[&str]| ids.iter().map(|id| (*id).to_owned()).collect::<Vec<_>>();
    let rounds = Change::Restart {
        restart: BrokerSelection::These(names(&["kaas-0", "kaas-1", "kaas-2"])),
        batch: NonZeroU32::new(2).unwrap(),
        how: ShutdownMode::Drain,
    };
    let plan = planned(&[rounds], Rules::default());
    let steps: Vec<_> = plan.steps.iter().map(|step| step.action.text()).collect();
    assert_eq!(
        steps,
        ["kaas-0, kaas-1 drain", "kaas-0, kaas-1 start", "kaas-2 drains", "kaas-2 starts"]
    );
    // With only kaas-2 alive, it coordinates all.
    assert_eq!(loads(&plan.steps[0].load), [("kaas-0", 0), ("kaas-1", 0), ("kaas-2", 30)]);
    let cost = plan.cost();
    assert_eq!(cost.moves, plan.moves);
    assert_eq!(cost.fullest, Some(("kaas-2".into(), 30)));
    let moved = plan.steps.iter().flat_map(|step| ids(&step.moved));
    let mut times: BTreeMap<&str, u32> = BTreeMap::new();
    moved.for_each(|group| *times.entry(group).or_default() += 1);
    assert_eq!(Some(cost.max_group_moves), times.into_values().max());
    let end = loads(&plan.steps[3].load);
    let end = end.iter().map(|(_, count)| *count);
    assert_eq!(cost.end, (end.clone().max().unwrap(), end.min().unwrap()));
}

#[test]
fn rule_change_moves_affected_groups() {
    let rule = Change::Rule { rule: "ownershipCheck", variant: "explicit-everywhere" };
    let plan = planned(&[rule], Rules::default());
    let [step] = &plan.steps[..] else {
        panic!("one step: {:?}", plan.steps);
    };
    assert_eq!(step.action.text(), "Rule ownershipCheck becomes explicit-everywhere");
    assert_eq!(ids(&step.moved), ["gdpr-erase", "load-test-7"]);
    assert_eq!(step.unserved, 2);
}

#[test]
fn a_crash_moves_a_group_away_and_back_and_a_drain_only_away() {
    let moves = |how| {
        let restart = Change::Restart {
            restart: BrokerSelection::These(vec!["kaas-2".into()]),
            how,
            batch: NonZeroU32::MIN,
        };
        let plan = planned(&[restart], Rules::default());
        plan.steps.iter().map(|step| step.moved.len()).collect::<Vec<_>>()
    };
    // kaas-2 coordinates 8 pinned groups and 2 as fallback for kaas-1. While it is down only kaas-0
    // is alive. kaas-1 stays down, so the groups of slot 1 return to kaas-2.
    assert_eq!(moves(ShutdownMode::Crash), [10, 10]);
    assert_eq!(moves(ShutdownMode::Drain), [10, 2]);
}

#[test]
fn alive_count_divisor_causes_more_moves() {
    let restart = [Change::Restart {
        restart: BrokerSelection::These(["kaas-0", "kaas-1", "kaas-2"].map(String::from).into()),
        how: ShutdownMode::Crash,
        batch: NonZeroU32::MIN,
    }];
    let mut alive = Rules::default();
    alive.set("divisor", "alive-count").unwrap();
    let real = planned(&restart, Rules::default());
    let wrong = planned(&restart, alive);
    assert_eq!((real.steps.len(), real.moves, wrong.moves), (6, 58, 69));
}

#[test]
fn unknown_broker_is_an_error() {
    let (assignment, groups) = volume();
    let down = [Change::Down { down: "kaas-9".into() }];
    let refused =
        plan(&PlanStart::from(Start::new(assignment, groups)), &down, &PlanOptions::default());
    assert_eq!(
        refused.unwrap_err().to_string(),
        "Broker \"kaas-9\" is not in the cluster (kaas-0, kaas-1, kaas-2)."
    );
}

fn planned(changes: &[Change], rules: Rules) -> Plan {
    let (assignment, groups) = volume();
    let options = PlanOptions { rules, ..PlanOptions::default() };
    plan(&PlanStart::from(Start::new(assignment, groups)), changes, &options).unwrap().plan
}

fn loads(load: &[orrery_measure::plan::Load]) -> Vec<(&str, u32)> {
    load.iter().map(|load| (&*load.broker, load.entries + load.hash)).collect()
}

fn ids(moved: &[orrery_model::kaas::movement::Move]) -> Vec<&str> {
    moved.iter().map(|moved| &*moved.group_id).collect()
}

fn volume() -> (Assignment, std::collections::BTreeSet<Arc<str>>) {
    let mut archive =
        tar::Archive::new(&include_bytes!("../../../../tests/snapshots/mid-rollout.tar")[..]);
    let mut text = String::new();
    let mut groups = std::collections::BTreeSet::new();
    for entry in archive.entries().unwrap() {
        let mut entry = entry.unwrap();
        let path = entry.path().unwrap().to_string_lossy().into_owned();
        let path =
            path.split_once("__cluster/").map(|(_, path)| path.to_owned()).unwrap_or_default();
        if path == "assignment.json" {
            entry.read_to_string(&mut text).unwrap();
        }
        groups.extend(Version::V0_3_7.offsets_group(&path).map(Arc::from));
    }
    (Assignment::parse(&text).unwrap(), groups)
}
