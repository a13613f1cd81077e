//! Rule variants, restart orders and impact of a plan, checked against figures from kaas' own
//! functions.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery::assignment::{Assignment, BrokerRow, GroupEntry, Health};
use orrery::command::Setup;
use orrery::plan::impact::ErrorCount;
use orrery::plan::{
    Active, AllKeyword, BrokerSelection, Change, PlanInput, Rollout, ShutdownMode, rollout,
};

#[test]
fn compares_rule_variants_for_one_broker_failure() {
    let down = Change::Down {
        down: "kaas-1".to_owned(),
    };
    let rollout = rollout_for(5, 10_000, 0, &[down]);
    let summaries: Vec<String> = rollout
        .wrong
        .iter()
        .map(|wrong| wrong.text.text())
        .collect();
    assert_eq!(rollout.plan.moves, 2_023);
    assert_eq!(
        summaries,
        [
            "With the modulus over alive brokers it would have been 7,986 instead of 2,023 moves.",
            "If only alive brokers had rows it would have been 7,986 instead of 2,023 moves.",
            "If first entries were picked by another hash it would have been as many moves.",
            "If quiet groups lost their entries it would have been as many moves.",
            "With ownershipCheck: explicit-only it would have been as many moves.",
            "If only entries counted it would have been 0 instead of 2,023 moves; groups that nobody serves: 10,000.",
            "With sweep: owned it would have been as many moves.",
            "With sweep: none it would have been as many moves.",
            "With readFilter: off it would have been as many moves.",
            "With bootstrap: none it would have been as many moves.",
        ]
    );
    assert_eq!(rollout.order, None);
}

#[test]
fn finds_the_cheapest_restart_order() {
    let restart = |restart| Change::Restart {
        restart,
        how: ShutdownMode::Drain,
        batch: NonZeroU32::MIN,
    };
    let all = rollout_for(4, 60, 60, &[restart(BrokerSelection::All(AllKeyword::All))]);
    let order = all.order.unwrap();
    assert_eq!(
        order.text.text(),
        "In the order kaas-0, kaas-3, kaas-2, kaas-1 it costs 74 instead of 106 moves: the best of all 24 orders."
    );
    let again = rollout_for(
        4,
        60,
        60,
        &[restart(BrokerSelection::These(order.brokers.clone()))],
    );
    assert_eq!(again.plan.moves, order.moves);
    assert_eq!(
        again.order.unwrap().text.text(),
        "No other order costs less: all 24 were tried."
    );
}

#[test]
fn only_active_groups_count_toward_impact() {
    let down = Change::Down {
        down: "kaas-1".to_owned(),
    };
    let rollout = rollout_for(3, 30, 12, &[down]);
    let bill = rollout.plan.bill;
    assert_eq!(
        (rollout.plan.moves, bill.rebalances, bill.unowned_seconds),
        (9, 4, 24)
    );
    let refused = |error, count| ErrorCount { error, count };
    assert_eq!(
        bill.refusals,
        [refused("DISCONNECTED", 21), refused("UNKNOWN_MEMBER_ID", 8)]
    );
}

/// Plans for a cluster in which `entries` groups are active and pinned to their home broker. Each
/// group consumes two partitions.
fn rollout_for(brokers: u32, groups: u32, entries: usize, changes: &[Change]) -> Rollout {
    let ids: Vec<String> = (0..brokers).map(|at| format!("kaas-{at}")).collect();
    let groups: BTreeSet<Arc<str>> = (0..groups)
        .map(|at| Arc::from(format!("group-{at}")))
        .collect();
    let routing = orrery::routing::Brokers::from_ids(&ids, &ids);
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
    let partitions: BTreeMap<&str, u32> = groups.iter().map(|group| (&**group, 2)).collect();
    let known = PlanInput {
        assignment: &assignment,
        groups: &groups,
        partitions: &partitions,
        active: &Active::Entries,
    };
    rollout(&known, changes, &Setup::default()).unwrap()
}
