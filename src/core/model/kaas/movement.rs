//! Finds the groups that change coordinator between two assignments, with the reason for each.

use std::ops::Deref;
use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::base::cast::u32_of;
use crate::base::messages::{Key, Message};
use crate::kaas::assignment::Health;
use crate::kaas::ownership::{Ownership, Tier, View};
use crate::protocol::rules::RuleId;
use crate::{keys, localize_fields};

/// A change of one group's coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The group.
    pub group_id: Arc<str>,
    /// The details, shared by groups that move identically. Also accessible through `Deref`.
    pub handover: Arc<Handover>,
}

localize_fields!(Move: handover);

/// The source, destination and reason of a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handover {
    /// The old coordinator, if any.
    pub from: Option<Arc<str>>,
    /// The new coordinator, if any.
    pub to: Option<Arc<str>>,
    /// What decides the new coordinator. `None` in Apache Kafka.
    pub tier: Option<Tier>,
    /// Why the group moved.
    pub reason: Message,
    /// The rule that caused the move.
    pub rule: RuleId,
}

localize_fields!(Handover: reason);

impl Deref for Move {
    type Target = Handover;

    fn deref(&self) -> &Handover {
        &self.handover
    }
}

/// The moves of these groups, in input order.
///
/// `None` means that there is no valid assignment, so no group has a coordinator.
#[must_use]
pub fn moves<'a>(
    before: Option<&View>,
    after: Option<&View>,
    groups: impl IntoIterator<Item = &'a Arc<str>>,
) -> Vec<Move> {
    groups.into_iter().filter_map(|group| moved(before, after, group)).collect()
}

/// A group whose coordinator has changed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "Move"))]
#[serde(rename_all = "camelCase")]
pub struct MoveReport {
    pub group_id: Arc<str>,
    /// Null if it had no coordinator.
    pub from: Option<Arc<str>>,
    /// Null if it has no coordinator.
    pub to: Option<Arc<str>>,
    /// What decides the new coordinator in kaas. Null in Apache Kafka.
    pub tier: Option<Tier>,
    /// The stable code of the reason.
    pub code: &'static str,
    /// The values that `reason` names.
    #[cfg_attr(feature = "typescript", ts(type = "MessageArgs"))]
    pub args: Message,
    pub reason: String,
    #[cfg_attr(feature = "typescript", ts(type = "RuleId"))]
    pub rule: RuleId,
}

impl From<Move> for MoveReport {
    fn from(moved: Move) -> Self {
        Self {
            from: moved.from.clone(),
            to: moved.to.clone(),
            tier: moved.tier,
            code: moved.reason.key.id,
            args: moved.reason.clone(),
            reason: moved.reason.text(),
            rule: moved.rule,
            group_id: moved.group_id,
        }
    }
}

impl Serialize for Move {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        MoveReport::from(self.clone()).serialize(serializer)
    }
}

/// The move of one group; `None`: it has the same coordinator on both sides.
pub fn moved(before: Option<&View>, after: Option<&View>, group: &Arc<str>) -> Option<Move> {
    let [from, to] = [before, after].map(|view| view?.coordinator(group));
    if from == to {
        return None;
    }
    let (old, new) = (owner(before, group), owner(after, group));
    let (reason, rule) = match (before, after) {
        (Some(before), Some(after)) => move_reason(before, after, group, old, new),
        (None, _) => (Message::new(keys::MOVE_ASSIGNMENT_READABLE), RuleId::Acceptance),
        (_, None) => (Message::new(keys::MOVE_ASSIGNMENT_UNREADABLE), RuleId::Acceptance),
    };
    Some(Move {
        group_id: group.clone(),
        handover: Arc::new(Handover {
            from: old.broker.map(Arc::from),
            to: new.broker.map(Arc::from),
            tier: Some(new.tier),
            reason,
            rule,
        }),
    })
}

fn owner<'a>(view: Option<&'a View>, group: &str) -> Ownership<'a> {
    let unowned = Ownership { broker: None, tier: Tier::None, hash_broker: None };
    view.map_or(unowned, |view| view.owner(group))
}

fn move_reason(
    before: &View,
    after: &View,
    group: &str,
    old: Ownership<'_>,
    new: Ownership<'_>,
) -> (Message, RuleId) {
    let from = old.broker.unwrap_or_default();
    let to = new.broker.unwrap_or_default();
    if let Some(reason) = unowned_reason(old, new) {
        return reason;
    }
    match (old.tier, new.tier) {
        (Tier::Explicit, Tier::Explicit) => match unavailability(after, from) {
            Some(state) if new.agrees() => (
                retired_entry_message(keys::MOVE_ENTRY_REPICKED, after, group, from, state),
                RuleId::FirstEntry,
            ),
            Some(state) => (
                Message::new(keys::MOVE_ENTRY_REPICKED_ELSEWHERE)
                    .with("broker", from)
                    .with("state", state)
                    .with("to", to)
                    .with("hash", new.hash_broker.unwrap_or("nobody")),
                RuleId::FirstEntry,
            ),
            // Both entries agree with the hash, so the divisor is the cause.
            None if old.agrees() && new.agrees() && divisors_differ(before, after) => {
                hash_reason(before, after, group)
            }
            None => (
                Message::new(keys::MOVE_ENTRY_CHANGED).with("from", from).with("to", to),
                RuleId::ExplicitEntryWins,
            ),
        },
        (Tier::Explicit, _) => match unavailability(after, from) {
            Some(state) => (
                retired_entry_message(keys::MOVE_ENTRY_RETIRED, after, group, from, state),
                RuleId::RetireEntry,
            ),
            None => (
                Message::new(keys::MOVE_ENTRY_LOST).with("broker", from),
                RuleId::ExplicitEntryWins,
            ),
        },
        // A first entry that confirms the hash is not what moved the group.
        (_, Tier::Explicit) if !new.agrees() => (
            Message::new(keys::MOVE_ENTRY_DIFFERS)
                .with("to", to)
                .with("hash", new.hash_broker.unwrap_or("nobody")),
            RuleId::FirstEntry,
        ),
        _ => hash_reason(before, after, group),
    }
}

/// The reason a group loses its coordinator or gets one, where the general cases do not apply.
fn unowned_reason(old: Ownership<'_>, new: Ownership<'_>) -> Option<(Message, RuleId)> {
    let because = |key: Key, rule| Some((Message::new(key), rule));
    match (old.broker, new.broker) {
        (_, None) if new.hash_broker.is_some() => {
            because(keys::MOVE_HASH_NOT_ASKED, RuleId::OwnershipCheck)
        }
        (_, None) => because(keys::MOVE_NOBODY_ALIVE, RuleId::Alternate),
        (None, Some(_)) if old.hash_broker.is_some() && new.tier == Tier::Hash => {
            because(keys::MOVE_HASH_ASKED, RuleId::OwnershipCheck)
        }
        (None, Some(to)) if old.hash_broker.is_some() && new.agrees() => {
            Some((Message::new(keys::MOVE_ENTRY_NEW).with("to", to), RuleId::FirstEntry))
        }
        _ => None,
    }
}

/// Describes an entry whose broker is not alive and the hash result that replaces it.
fn retired_entry_message(key: Key, view: &View, group: &str, broker: &str, state: &str) -> Message {
    let (slot, preferred) = preferred(view, group);
    Message::new(key)
        .with("broker", broker)
        .with("state", state)
        .with("slot", slot)
        .with("health", self::unavailability(view, preferred).unwrap_or("alive"))
        .with("alive", alive(view))
}

/// The reason the hash selects a different broker.
fn hash_reason(before: &View, after: &View, group: &str) -> (Message, RuleId) {
    let hashing = |view: &View| (view.has_slots(), view.design().fallback);
    if hashing(before) != hashing(after) {
        return (keys::MOVE_HASH_CHANGED.into(), RuleId::Divisor);
    }
    if before.brokers().ids() != after.brokers().ids() {
        let message = Message::new(keys::MOVE_ROWS_CHANGED)
            .with("before", before.brokers().len())
            .with("after", after.brokers().len());
        return (message, RuleId::Divisor);
    }
    if after.has_slots() && divisors_differ(before, after) {
        let message = Message::new(keys::MOVE_DIVISOR_CHANGED)
            .with("before", before.brokers().slots())
            .with("after", after.brokers().slots());
        return (message, RuleId::Divisor);
    }
    if before.brokers().alive().is_empty() {
        let message = Message::new(keys::MOVE_FIRST_ALIVE).with("alive", alive(after));
        return (message, RuleId::Alternate);
    }
    let (slot, home) = preferred(after, group);
    let Some(home_state) = unavailability(after, home) else {
        let message = Message::new(keys::MOVE_HOME_BACK).with("broker", home).with("slot", slot);
        return (message, RuleId::Divisor);
    };
    let from = before.hash_answer(group).unwrap_or_default();
    let (key, broker, broker_state) = match unavailability(after, from) {
        Some(_) if from == home => (keys::MOVE_HOME_DOWN, home, home_state),
        Some(state) => (keys::MOVE_ALTERNATE_DOWN, from, state),
        None if alive(before) == alive(after) => (keys::MOVE_ALTERNATES_OTHERS, home, home_state),
        None => (keys::MOVE_ALTERNATES_CHANGED, home, home_state),
    };
    let message = Message::new(key)
        .with("broker", broker)
        .with("state", broker_state)
        .with("slot", slot)
        .with("alive", alive(after))
        .with("before", alive(before));
    (message, RuleId::Alternate)
}

/// Whether the same broker list yields different divisors.
fn divisors_differ(before: &View, after: &View) -> bool {
    before.brokers().ids() == after.brokers().ids()
        && before.brokers().slots() != after.brokers().slots()
}

/// The slot and home broker of a group, regardless of health.
fn preferred<'a>(view: &'a View, group: &str) -> (u32, &'a str) {
    let route = view.route(group);
    let broker = route.preferred.and_then(|index| view.brokers().id(index));
    (route.slot.unwrap_or_default(), broker.unwrap_or_default())
}

fn alive(view: &View) -> u32 {
    u32_of(view.brokers().alive().len())
}

/// `"draining"`, `"dead"` or `"gone"`; `None` if the broker is alive.
fn unavailability(view: &View, broker: &str) -> Option<&'static str> {
    match view.health(broker) {
        Some(Health::Alive) => None,
        Some(health) => Some(health.as_str()),
        None => Some("gone"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::assignment::{Assignment, BrokerRow, GroupEntry};
    use crate::protocol::design::{Divisor, OwnershipCheck, Rules};

    #[test]
    fn reason_for_a_group_without_previous_coordinator() {
        use Health::{Alive, Dead};
        let unowned = view(&[Dead, Dead, Dead], None);
        let groups = [Arc::from("search")];
        let reasons = |after: &View| {
            let moves = moves(Some(&unowned), Some(after), &groups);
            moves.iter().map(|moved| moved.reason.text()).collect::<Vec<_>>()
        };
        // "search" is at home in slot 1.
        assert_eq!(reasons(&view(&[Alive, Dead, Dead], None)), ["No broker was alive; now 1 is."]);
        assert_eq!(
            reasons(&view(&[Alive, Dead, Dead], Some("kaas-2"))),
            ["The group is newly pinned to kaas-2, although the hash selects kaas-0."]
        );
    }

    /// Health and entry before, health and entry after, and the reason.
    type Case<'c> = (&'c [Health], Option<&'c str>, &'c [Health], Option<&'c str>, &'c str);

    #[test]
    fn reasons_describe_entry_and_fallback() {
        use Health::{Alive, Dead, Draining};
        // "search" is at home in slot 1 of 3, and in slot 3 of 5.
        let cases: [Case<'_>; 9] = [
            (
                &[Alive, Alive, Alive],
                Some("kaas-1"),
                &[Alive, Draining, Alive],
                Some("kaas-2"),
                "kaas-1 is draining; the group is pinned to its fallback broker.",
            ),
            (
                &[Alive, Alive, Alive],
                Some("kaas-0"),
                &[Dead, Alive, Alive],
                Some("kaas-1"),
                "kaas-0 is dead; the group is pinned to its preferred broker.",
            ),
            (
                &[Alive, Alive, Alive],
                Some("kaas-1"),
                &[Alive, Dead, Alive],
                Some("kaas-0"),
                "kaas-1 is dead; the group is pinned to kaas-0, although the hash selects kaas-2.",
            ),
            (
                &[Alive, Alive, Alive],
                Some("kaas-1"),
                &[Alive, Draining, Alive],
                None,
                "kaas-1 is draining; the group is unpinned and goes to its fallback broker.",
            ),
            (
                &[Alive, Alive, Alive],
                None,
                &[Alive, Dead, Alive],
                None,
                "kaas-1 is dead; the group goes to its fallback broker.",
            ),
            (
                &[Alive, Alive, Alive, Dead, Alive],
                None,
                &[Alive, Draining, Alive, Dead, Alive],
                None,
                "kaas-3 is dead; its fallback changed with the number of alive brokers (4 before, 3 now).",
            ),
            (
                &[Alive, Alive, Alive, Dead, Alive],
                None,
                &[Alive, Alive, Alive, Dead, Dead],
                None,
                "Its fallback broker, kaas-4, is dead; another one takes over.",
            ),
            (
                &[Alive, Dead, Alive],
                None,
                &[Alive, Dead, Dead],
                None,
                "Its fallback broker, kaas-2, is dead; another one takes over.",
            ),
            (&[Alive, Alive], None, &[Dead, Dead], None, "No broker is alive."),
        ];
        for (before, entry_before, after, entry_after, expected) in cases {
            let (before, after) = (view(before, entry_before), view(after, entry_after));
            let moves = moves(Some(&before), Some(&after), &[Arc::from("search")]);
            let reasons: Vec<_> = moves.iter().map(|moved| moved.reason.text()).collect();
            assert_eq!(reasons, [expected]);
        }
    }

    #[test]
    fn explicit_only_moves_cite_the_ownership_check() {
        let rules =
            Rules { ownership_check: OwnershipCheck::ExplicitEverywhere, ..Rules::default() };
        let real = view(&[Health::Alive; 3], None);
        let wrong = View::new(real.assignment().clone(), &rules);
        let reason = |before, after| {
            let moves = moves(Some(before), Some(after), &[Arc::from("search")]);
            let reasons = moves.iter().map(|moved| (moved.rule, moved.reason.text()));
            reasons.collect::<Vec<_>>()
        };
        let because = |text: &str| [(RuleId::OwnershipCheck, text.to_owned())];
        assert_eq!(
            reason(&real, &wrong),
            because("The group is not pinned, and placement by hash is off.")
        );
        assert_eq!(
            reason(&wrong, &real),
            because("The group is not pinned, and placement by hash is on again.")
        );
    }

    #[test]
    fn moves_caused_by_the_divisor_cite_it() {
        use Health::{Alive, Dead};
        let counted = Rules { divisor: Divisor::AliveCount, ..Rules::default() };
        // Slot 3 of 5 is kaas-3; among four alive ones 2,150,836,393 mod 4 is 1.
        let health = [Alive, Alive, Alive, Alive, Dead];
        let before = view(&health, Some("kaas-3"));
        let after = View::new(view(&health, Some("kaas-1")).assignment().clone(), &counted);
        let moves = moves(Some(&before), Some(&after), &[Arc::from("search")]);
        let reasons: Vec<_> = moves.iter().map(|moved| moved.reason.text()).collect();
        assert_eq!(reasons, ["The divisor changed from 5 to 4."]);
    }

    fn view(health: &[Health], entry: Option<&str>) -> View {
        let rows = (0..).zip(health).map(|(at, health)| BrokerRow {
            id: format!("kaas-{at}"),
            health: *health,
            last_seen: String::new(),
            extra: Vec::new(),
        });
        let entries = entry.map(|broker| GroupEntry {
            group_id: Arc::from("search"),
            broker: Arc::from(broker),
            epoch: 1,
            extra: Vec::new(),
        });
        let assignment = Assignment {
            brokers: rows.collect(),
            consumer_groups: entries.into_iter().collect(),
            ..Assignment::default()
        };
        View::new(Arc::new(assignment), &Rules::default())
    }
}
