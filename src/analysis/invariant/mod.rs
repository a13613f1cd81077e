//! The safety properties that the explorer checks.
//!
//! Each file holds one invariant and cites its source in docs/src/architecture/consumer-groups.md
//! of kaas-rs/kaas 44f5471. `docs/MODEL.md` lists which rule variants violate each one, and in how
//! many steps.

mod clean_sweep;
mod deleted;
mod first_entry;
mod honest_list;
mod live_entry;
mod members;
mod narrow_moves;
mod no_cause;
mod one_answer;
mod one_coordinator;
mod served;
mod spared;

use crate::analysis::explore::{Change, Groups, Memory};
use crate::base::json::Json;
use crate::base::messages::{Key, Message};
use crate::scenario::value::{NULL, array, number, object, string};

/// A property that should hold after every transition.
pub struct Invariant {
    /// Kebab-case, in reports and `docs/MODEL.md`.
    pub id: &'static str,
    /// The passage of the kaas documentation that states it.
    pub source: &'static str,
    says: Key,
    /// Whether it depends only on the resulting state, so that each state needs one check.
    pub(crate) is_of_state: bool,
    /// If the transition violates the invariant, returns a scenario assertion that exposes it.
    pub(crate) broken_by: fn(&Change<'_>) -> Option<Json>,
}

impl Invariant {
    /// The statement of the invariant.
    #[must_use]
    pub fn sentence(&self) -> Message {
        Message::new(self.says)
    }
}

/// All invariants, in the order of `docs/MODEL.md`.
pub const INVARIANTS: &[Invariant] = &[
    one_answer::INVARIANT,
    narrow_moves::INVARIANT,
    first_entry::INVARIANT,
    no_cause::INVARIANT,
    clean_sweep::INVARIANT,
    spared::INVARIANT,
    deleted::INVARIANT,
    one_coordinator::INVARIANT,
    live_entry::INVARIANT,
    members::INVARIANT,
    served::INVARIANT,
    honest_list::INVARIANT,
];

/// An assertion step about a broker or a group.
fn expected(look: &'static str, of: &str, is: Json) -> Json {
    object([(look, string(of)), ("is", is)])
}

/// Asserts the coordinator of a group, or that it has none.
fn expected_owner(change: &Change<'_>, group: u32, broker: Option<u32>) -> Json {
    let answers = change.answers;
    let broker = broker.map_or(NULL, |broker| string(answers.broker(broker)));
    expected(
        "expectOwner",
        answers.group(group),
        object([("broker", broker)]),
    )
}

/// Asserts the resident or listed groups of a broker.
fn expected_groups(look: &'static str, change: &Change<'_>, broker: u32, groups: Groups) -> Json {
    let ids = change.answers.ids(groups);
    let ids = array(ids.iter().map(|id| string(&**id)));
    expected(look, change.answers.broker(broker), ids)
}

/// Checks that no two brokers for which `compare` holds accept the same group.
fn at_most_one_accepts(change: &Change<'_>, compare: fn(Memory, Memory) -> bool) -> Option<Json> {
    let (via, group) = change.running().find_map(|(via, memory, own)| {
        let others = change.running().filter(|(other, ..)| via < *other);
        let rivals = others.filter(|(_, other, _)| compare(memory, *other));
        let both = rivals.fold(Groups::default(), |both, (_, _, theirs)| {
            both.and(own.among(theirs))
        });
        let group = change.answers.each_group().find(|group| both.has(*group))?;
        Some((via, group))
    })?;
    let at_most_one = object([("$size", object([("$atMost", number(1))]))]);
    Some(object([
        ("expectOwner", string(change.answers.group(group))),
        ("via", string(change.answers.broker(via))),
        ("is", object([("claimants", at_most_one)])),
    ]))
}
