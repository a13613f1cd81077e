//! Explains how a group's coordinator is selected and what would change it.

mod counterfactuals;
mod lookup;
mod trials;

use orrery_model::base::limits::COUNTERFACTUAL_BROKERS_MAX;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::{Tier, View};
use orrery_model::localize_fields;
use orrery_model::protocol::design::Rules;
use serde::Serialize;

pub use self::counterfactuals::{Change, Counterfactual, counterfactual};
pub use self::lookup::{BrokerChoice, Step, StepDetail};
pub use self::trials::{Trial, TrialChange, trials};

/// How the coordinator of one group is selected.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KaasLookup"))]
#[serde(rename_all = "camelCase")]
pub struct Explanation {
    /// The group.
    pub group_id: String,
    /// Whether an entry or the hash selects the coordinator.
    pub tier: Tier,
    /// The coordinator, if any, regardless of its health.
    pub coordinator: Option<String>,
    /// Whether the coordinator is alive or draining.
    pub served: bool,
    /// The coordinator's health; `None` if it is not listed.
    pub health: Option<Health>,
    /// The coordinator that the group would have without an entry.
    pub hash_coordinator: Option<String>,
    /// Whether both tiers name the same broker, so that losing the entry would move nothing.
    pub agrees: bool,
    /// FNV-1a 32 of the id.
    #[serde(skip)]
    pub hash: u32,
    /// Hash modulo the divisor; `None` without brokers.
    pub slot: Option<u32>,
    /// The broker that the hash selects when all brokers are alive.
    pub preferred: Option<String>,
    /// Assignment version; serialized as a decimal string from 2^53.
    #[serde(serialize_with = "orrery_model::base::json::safe")]
    #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
    pub assignment_version: i64,
    /// The steps of the lookup, in order.
    #[cfg_attr(
        feature = "typescript",
        ts(type = "{ code: string; args: MessageArgs; text: string; rule: RuleId }[]")
    )]
    pub steps: Vec<Step>,
    /// Every minimal change that would give another coordinator, each verified by computing it.
    pub counterfactual: Vec<Counterfactual>,
    /// `false` if there are too many brokers to search.
    pub counterfactual_searched: bool,
}

localize_fields!(Explanation: steps, counterfactual);

/// Explains which broker coordinates a group and what would change that.
#[must_use]
pub fn explain(view: &View, group: &str, rules: &Rules) -> Explanation {
    let searched = view.brokers().len() <= COUNTERFACTUAL_BROKERS_MAX;
    Explanation {
        counterfactual: if searched { counterfactual(view, group, rules) } else { Vec::new() },
        counterfactual_searched: searched,
        ..explain_lookup(view, group)
    }
}

/// Like [`explain`], without the counterfactual search.
#[must_use]
pub fn explain_lookup(view: &View, group: &str) -> Explanation {
    let owner = view.owner(group);
    let route = view.route(group);
    Explanation {
        group_id: group.to_owned(),
        tier: owner.tier,
        coordinator: owner.broker.map(ToOwned::to_owned),
        served: owner.broker.is_some_and(|broker| view.serves(broker)),
        health: owner.broker.and_then(|broker| view.health(broker)),
        hash_coordinator: owner.hash_broker.map(ToOwned::to_owned),
        agrees: owner.agrees(),
        hash: route.hash,
        slot: route.slot,
        preferred: view.home(group).map(ToOwned::to_owned),
        assignment_version: view.assignment().assignment_version,
        steps: lookup::steps(view, group, owner),
        counterfactual: Vec::new(),
        counterfactual_searched: false,
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use orrery_model::kaas::assignment::{Assignment, BrokerRow, GroupEntry};

    #[test]
    fn explains_fallback_arithmetic() {
        let view = view(
            &[("kaas-0", Health::Alive), ("kaas-1", Health::Dead), ("kaas-2", Health::Alive)],
            &[],
        );
        let explanation = explain(&view, "search", &Rules::default());
        let texts: Vec<String> = explanation.steps.iter().map(|step| step.message.text()).collect();
        assert_eq!(
            texts,
            [
                "Assignment v7 does not pin the group.",
                "The FNV-1a hash of the group id (6 bytes) is 2,150,836,393 (0x803328a9).",
                "2,150,836,393 mod 3 brokers = slot 1: the preferred broker is kaas-1.",
                "kaas-1 is dead.",
                "Slot 1 mod 2 alive brokers = 1: the fallback broker is kaas-2.",
                "The coordinator is kaas-2, placed by hash.",
            ]
        );
        assert_eq!(
            sentences(&explanation.counterfactual),
            [
                "kaas-1 alive: moves to kaas-1",
                "kaas-2 draining: moves to kaas-0",
                "kaas-2 dead: moves to kaas-0",
                "pinned to kaas-0: moves to kaas-0",
                "pinned to kaas-1: no coordinator, because kaas-1 is dead",
            ]
        );
    }

    #[test]
    fn steps_carry_structured_results() {
        use Health::{Alive, Dead};
        let view = view(&[("kaas-0", Alive), ("kaas-1", Dead), ("kaas-2", Alive)], &[]);
        let rows = |rows: &[(&str, Health)]| -> Vec<_> {
            let rows = rows.iter();
            rows.map(|(id, health)| ((*id).to_owned(), Some(*health))).collect()
        };
        let findings: Vec<StepDetail> =
            explain_lookup(&view, "search").steps.into_iter().map(|step| step.finding).collect();
        let hash = 2_150_836_393;
        assert_eq!(
            findings,
            [
                StepDetail::Entry { version: 7, first: None, entries: 0 },
                StepDetail::Hash { bytes: 6, hash },
                StepDetail::Slot {
                    hash,
                    strip: BrokerChoice {
                        rows: rows(&[("kaas-0", Alive), ("kaas-1", Dead), ("kaas-2", Alive)]),
                        hit: 1
                    }
                },
                StepDetail::Preferred { broker: "kaas-1".to_owned(), health: Some(Dead) },
                StepDetail::Alternate {
                    slot: 1,
                    strip: BrokerChoice {
                        rows: rows(&[("kaas-0", Alive), ("kaas-2", Alive)]),
                        hit: 1
                    }
                },
                StepDetail::Answer,
            ]
        );
    }

    #[test]
    fn reports_both_entry_and_hash_coordinator() {
        let view =
            view(&[("kaas-0", Health::Alive), ("kaas-1", Health::Alive)], &[("search", "kaas-0")]);
        let explanation = explain(&view, "search", &Rules::default());
        assert_eq!(explanation.coordinator.as_deref(), Some("kaas-0"));
        assert_eq!(explanation.hash_coordinator.as_deref(), Some("kaas-1"));
        assert!(!explanation.agrees);
        assert_eq!(
            sentences(&explanation.counterfactual),
            [
                "kaas-0 draining: moves to kaas-1",
                "kaas-0 dead: moves to kaas-1",
                "not pinned: moves to kaas-1",
                "pinned to kaas-1 instead: moves to kaas-1",
            ]
        );
    }

    #[test]
    fn finds_pairs_when_neither_change_suffices() {
        use Health::{Alive, Dead};
        let rows = [("kaas-0", Dead), ("kaas-1", Dead), ("kaas-2", Dead), ("kaas-3", Alive)];
        let found = counterfactual(&view(&rows, &[]), "search", &Rules::default());
        let pairs: Vec<String> = found
            .iter()
            .filter(|found| found.changes.len() == 2)
            .map(|found| found.text.text())
            .collect();
        assert_eq!(pairs, ["kaas-0 alive + kaas-2 alive: moves to kaas-2"]);
    }

    #[test]
    fn no_counterfactuals_without_brokers() {
        assert_eq!(explain(&view(&[], &[]), "g", &Rules::default()).counterfactual, []);
    }

    fn sentences(found: &[Counterfactual]) -> Vec<String> {
        found.iter().map(|found| found.text.text()).collect()
    }

    fn view(rows: &[(&str, Health)], entries: &[(&str, &str)]) -> View {
        let assignment = Assignment {
            assignment_version: 7,
            brokers: rows
                .iter()
                .map(|(id, health)| BrokerRow {
                    id: (*id).to_owned(),
                    health: *health,
                    last_seen: String::new(),
                    extra: Vec::new(),
                })
                .collect(),
            consumer_groups: entries
                .iter()
                .map(|(group, broker)| GroupEntry {
                    group_id: Arc::from(*group),
                    broker: Arc::from(*broker),
                    epoch: 1,
                    extra: Vec::new(),
                })
                .collect(),
            ..Assignment::default()
        };
        View::new(Arc::new(assignment), &Rules::default())
    }
}
