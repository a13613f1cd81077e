//! The safety properties that the explorer checks.
//!
//! Each file holds one invariant and cites its source in docs/src/architecture/consumer-groups.md
//! of kaas-rs/kaas 44f5471. `docs/RULES.md` lists which rule variants violate each one, and in how
//! many steps.

mod availability;
mod deleted_groups;
mod deterministic_routing;
mod filtered_list;
mod first_entry;
mod minimal_movement;
mod one_coordinator;
mod stable_entry;
mod stable_members;
mod stable_recompute;
mod sweep_drops_stale;
mod sweep_keeps_owned;

use orrery_model::base::json::Json;
use orrery_model::base::messages::{Key, Message};
use orrery_scenario::StateQuery;
use orrery_scenario::value::{NULL, array, number, object, string};
use orrery_scenario::written::WrittenStep;

use crate::model::{BrokerState, GroupSet, RuleTable, Transition};

/// A property that should hold after every transition.
pub struct Invariant {
    /// Kebab-case, in reports and `docs/RULES.md`.
    pub id: &'static str,
    /// The passage of the kaas documentation that states it.
    pub source: &'static str,
    statement: Key,
    /// Whether it depends only on the resulting state, so that each state needs one check.
    pub(crate) is_state_property: bool,
    /// If the transition violates the invariant, returns a scenario assertion that exposes it.
    pub(crate) check: fn(&Transition<'_>) -> Option<WrittenStep>,
}

impl Invariant {
    /// The statement of the invariant.
    #[must_use]
    pub fn sentence(&self) -> Message {
        Message::new(self.statement)
    }
}

/// All invariants, in the order of `docs/RULES.md`.
pub const INVARIANTS: &[Invariant] = &[
    deterministic_routing::INVARIANT,
    minimal_movement::INVARIANT,
    first_entry::INVARIANT,
    stable_recompute::INVARIANT,
    sweep_drops_stale::INVARIANT,
    sweep_keeps_owned::INVARIANT,
    deleted_groups::INVARIANT,
    one_coordinator::INVARIANT,
    stable_entry::INVARIANT,
    stable_members::INVARIANT,
    availability::INVARIANT,
    filtered_list::INVARIANT,
];

/// Asserts the coordinator of a group, or that it has none.
fn expected_owner(transition: &Transition<'_>, group: u32, broker: Option<u32>) -> WrittenStep {
    let table = transition.table;
    let broker = broker.map_or(NULL, |broker| string(table.broker(broker)));
    let query = StateQuery::owner(table.group(group), None);
    WrittenStep::Expect(query, object([("broker", broker)]))
}

/// Asserts the groups in a broker's memory.
pub(super) fn expected_resident(table: &RuleTable, broker: u32, groups: GroupSet) -> WrittenStep {
    let broker = table.broker(broker).to_owned();
    WrittenStep::Expect(StateQuery::Resident { broker }, ids(table, groups))
}

/// Asserts the groups that a broker lists.
pub(super) fn expected_list(table: &RuleTable, broker: u32, groups: GroupSet) -> WrittenStep {
    let broker = table.broker(broker).to_owned();
    WrittenStep::Expect(StateQuery::List { broker }, ids(table, groups))
}

fn ids(table: &RuleTable, groups: GroupSet) -> Json {
    array(table.ids(groups).iter().map(|id| string(&**id)))
}

/// Checks that no two brokers for which `compare` holds accept the same group.
fn at_most_one_accepts(
    transition: &Transition<'_>,
    compare: fn(BrokerState, BrokerState) -> bool,
) -> Option<WrittenStep> {
    let (via, group) = transition.running().find_map(|(via, memory, own)| {
        let others = transition.running().filter(|(other, ..)| via < *other);
        let rivals = others.filter(|(_, other, _)| compare(memory, *other));
        let both = rivals
            .fold(GroupSet::default(), |both, (_, _, theirs)| both.union(own.intersection(theirs)));
        let group = transition.table.each_group().find(|group| both.contains(*group))?;
        Some((via, group))
    })?;
    let at_most_one = object([("$size", object([("$atMost", number(1))]))]);
    let table = transition.table;
    let query = StateQuery::owner(table.group(group), Some(table.broker(via).to_owned()));
    Some(WrittenStep::Expect(query, object([("claimants", at_most_one)])))
}
