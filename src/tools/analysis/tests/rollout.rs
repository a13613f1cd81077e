//! Rule variants, restart orders and impact of a plan, checked against figures from kaas' own
//! functions.

use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_analysis::plan::{PlanOptions, PlanStart, Rollout, rollout};
use orrery_measure::plan::impact::ErrorCount;
use orrery_measure::plan::{BrokerSelection, Change, ShutdownMode, Start};
use orrery_model::kaas::assignment::{Assignment, BrokerRow, GroupEntry, Health};

#[test]
fn compares_rule_variants_for_one_broker_failure() {
    let down = Change::Down { down: "kaas-1".to_owned() };
    let rollout = rollout_for(5, 10_000, 0, &[down]);
    let summaries: Vec<String> = rollout.wrong.iter().map(|wrong| wrong.text.text()).collect();
    assert_eq!(rollout.plan.moves, 2_023);
    assert_eq!(
        summaries,
        [
            "With divisor=alive-count: 7,986 instead of 2,023 moves.",
            "With listedBrokers=alive-only: 7,986 instead of 2,023 moves.",
            "With firstEntry=rendezvous: the same number of moves.",
            "With retireEntry=group-quiet: the same number of moves.",
            "With ownershipCheck=explicit-only: the same number of moves.",
            "With ownershipCheck=explicit-everywhere: 0 instead of 2,023 moves; groups without a coordinator: 10,000.",
            "With sweep=owned: the same number of moves.",
            "With sweep=none: the same number of moves.",
            "With readFilter=off: the same number of moves.",
            "With bootstrap=none: the same number of moves.",
        ]
    );
    assert_eq!(rollout.order, None);
}

#[test]
fn finds_the_cheapest_restart_order() {
    let restart =
        |restart| Change::Restart { restart, how: ShutdownMode::Drain, batch: NonZeroU32::MIN };
    let ascending = (0..4).map(|ordinal| format!("kaas-{ordinal}")).collect();
    let all = rollout_for(4, 60, 60, &[restart(BrokerSelection::These(ascending))]);
    let order = all.order.unwrap();
    assert_eq!(
        order.text.text(),
        "The order kaas-0, kaas-3, kaas-2, kaas-1 needs 74 instead of 106 moves, the fewest of all 24 orders."
    );
    let again = rollout_for(4, 60, 60, &[restart(BrokerSelection::These(order.brokers.clone()))]);
    assert_eq!(again.plan.moves, order.moves);
    assert_eq!(
        again.order.unwrap().text.text(),
        "No restart order needs fewer moves (all 24 tried)."
    );
}

#[test]
fn only_active_groups_count_toward_impact() {
    let down = Change::Down { down: "kaas-1".to_owned() };
    let rollout = rollout_for(3, 30, 12, &[down]);
    let bill = rollout.plan.bill;
    assert_eq!((rollout.plan.moves, bill.rebalances, bill.unowned_seconds), (9, 4, 24));
    let refused = |error, count| ErrorCount { error, count };
    assert_eq!(bill.refusals, [refused("DISCONNECTED", 8), refused("UNKNOWN_MEMBER_ID", 8)]);
}

/// Plans for a cluster in which `entries` groups are active and pinned to their home broker. Each
/// group consumes two partitions.
fn rollout_for(brokers: u32, groups: u32, entries: usize, changes: &[Change]) -> Rollout {
    let ids: Vec<String> = (0..brokers).map(|at| format!("kaas-{at}")).collect();
    let groups: BTreeSet<Arc<str>> =
        (0..groups).map(|at| Arc::from(format!("group-{at}"))).collect();
    let routing = orrery_model::kaas::routing::Brokers::from_ids(&ids, &ids);
    let entries = groups.iter().take(entries).map(|group| {
        let at = routing.route(group).coordinator.unwrap();
        GroupEntry {
            group_id: group.clone(),
            broker: Arc::from(routing.id(at).unwrap()),
            epoch: 1,
            extra: Vec::new(),
        }
    });
    let rows = ids.iter().map(|id| BrokerRow {
        id: id.clone(),
        health: Health::Alive,
        last_seen: String::new(),
        extra: Vec::new(),
    });
    let assignment = Assignment {
        controller: "kaas-0".to_owned(),
        consumer_groups: entries.collect(),
        brokers: rows.collect(),
        ..Assignment::default()
    };
    let mut start = PlanStart::from(Start::new(assignment, groups));
    for facts in start.cluster.groups.values_mut() {
        facts.partitions = 2;
    }
    rollout(&start, changes, &PlanOptions::default()).unwrap()
}
