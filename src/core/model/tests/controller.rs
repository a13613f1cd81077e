//! Compares the controller's group entries with those computed by kaas 44f5471 and d2bf333.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::kaas::assignment::{Assignment, GroupEntry};
use orrery_model::kaas::controller::{Inputs, recompute, rows};
use orrery_model::protocol::design::Rules;
use serde::Deserialize;

#[test]
fn recompute_matches_both_kaas_versions() {
    let table: Table =
        serde_json::from_str(include_str!("../../../../tests/tables/kaas-routing.json")).unwrap();
    assert_eq!(table.balance_groups.len(), 60);
    for (at, case) in table.balance_groups.iter().enumerate() {
        assert_eq!(
            entries(case, &Rules::default()),
            case.seed_version,
            "case {at}, present version"
        );
        assert_eq!(entries(case, &older_rules()), case.stored_version, "case {at}, older version");
    }
}

/// kaas d2bf333 lists only alive brokers, pins by rendezvous hashing and unpins unreported groups.
fn older_rules() -> Rules {
    let mut rules = Rules::default();
    for (rule, variant) in [
        ("listedBrokers", "alive-only"),
        ("firstEntry", "rendezvous"),
        ("retireEntry", "group-quiet"),
    ] {
        rules.set(rule, variant).unwrap();
    }
    rules
}

fn entries(case: &Case, rules: &Rules) -> BTreeSet<Entry> {
    let ids = |health: Option<&str>| -> std::collections::BTreeSet<Arc<str>> {
        let rows = case.brokers.iter();
        rows.filter(|row| health.is_none_or(|health| row.health == health))
            .map(|row| Arc::from(row.id.as_str()))
            .collect()
    };
    let (alive, draining) = (ids(Some("alive")), ids(Some("draining")));
    let previous = case.prev.as_ref().map(|prev| Assignment {
        consumer_groups: prev
            .iter()
            .map(|entry| GroupEntry {
                group_id: entry.group_id.as_str().into(),
                broker: entry.broker.as_str().into(),
                epoch: entry.epoch,
                extra: Vec::new(),
            })
            .collect(),
        ..Assignment::default()
    });
    let computed = recompute(
        Inputs {
            previous: previous.as_ref(),
            rows: rows(&ids(None), &alive, &draining, None, "", rules),
            reported: case.reported.iter().map(|group| Arc::from(group.as_str())).collect(),
            partitions: Vec::new(),
            controller_epoch: 1,
            version: 2,
            generated_at: String::new(),
            controller: "kaas-0".to_owned(),
        },
        rules,
    );
    computed
        .assignment
        .consumer_groups
        .into_iter()
        .map(|entry| Entry {
            group_id: entry.group_id.to_string(),
            broker: entry.broker.to_string(),
            epoch: entry.epoch,
        })
        .collect()
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Table {
    balance_groups: Vec<Case>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Case {
    brokers: Vec<Row>,
    reported: Vec<String>,
    prev: Option<Vec<Entry>>,
    seed_version: BTreeSet<Entry>,
    stored_version: BTreeSet<Entry>,
}

#[derive(Deserialize)]
struct Row {
    id: String,
    health: String,
}

#[derive(Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(rename_all = "camelCase")]
struct Entry {
    group_id: String,
    broker: String,
    epoch: u32,
}
