//! Counts moves by cause.
#![expect(
    clippy::disallowed_fields,
    reason = "the code and the arguments of a move are those of its reason"
)]

use std::borrow::Borrow;
use std::collections::BTreeMap;

use orrery_model::base::messages::{Arg, Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::movement::Move;

use crate::keys;

/// The key of a summary message, and the arguments that it copies from a move's reason.
type Cause = (Key, &'static [&'static str]);

/// Moves are grouped by summary key and copied argument values.
type CauseKey = (&'static str, Vec<(&'static str, Arg)>);

/// One message per cause, the most frequent first.
pub fn causes(moves: impl IntoIterator<Item = impl Borrow<Move>>) -> Vec<Message> {
    let mut counts: BTreeMap<CauseKey, (Key, u32)> = BTreeMap::new();
    for moved in moves {
        let reason = &moved.borrow().reason;
        let (key, repeated) = cause(reason.key);
        let args = reason.args.iter();
        let args = args.filter(|(name, _)| repeated.contains(name)).cloned();
        counts.entry((key.id, args.collect())).or_insert((key, 0)).1 += 1;
    }
    let mut causes: Vec<(u32, Message)> = counts
        .iter()
        .map(|((_, args), (key, count))| {
            let mut message = Message::new(*key).with("count", *count);
            message.args.extend(args.iter().cloned());
            (*count, message)
        })
        .collect();
    causes.order_by_key(|(count, _)| std::cmp::Reverse(*count));
    causes.into_iter().map(|(_, message)| message).collect()
}

/// The summary for moves with this reason.
fn cause(reason: Key) -> Cause {
    const LEFT: Cause = (keys::MOVED_LEFT, &["broker", "state"]);
    let causes: &[(Key, Cause)] = &[
        (keys::MOVE_ENTRY_REPICKED, LEFT),
        (keys::MOVE_ENTRY_REPICKED_ELSEWHERE, LEFT),
        (keys::MOVE_ENTRY_RETIRED, LEFT),
        (keys::MOVE_HOME_DOWN, LEFT),
        (keys::MOVE_ALTERNATE_DOWN, LEFT),
        (keys::MOVE_HOME_BACK, (keys::MOVED_BACK, &["broker"])),
        (keys::MOVE_ALTERNATES_CHANGED, (keys::MOVED_ALTERNATES, &["slot", "alive", "before"])),
        (keys::MOVE_ALTERNATES_OTHERS, (keys::MOVED_ALTERNATES_OTHERS, &["slot"])),
        (keys::MOVE_ROWS_CHANGED, (keys::MOVED_ROWS, &["before", "after"])),
        (keys::MOVE_DIVISOR_CHANGED, (keys::MOVED_DIVISOR, &["before", "after"])),
        (keys::MOVE_ENTRY_CHANGED, (keys::MOVED_ENTRY_CHANGED, &[])),
        (keys::MOVE_ENTRY_LOST, (keys::MOVED_ENTRY_LOST, &[])),
        (keys::MOVE_ENTRY_DIFFERS, (keys::MOVED_ENTRY_DIFFERS, &[])),
        (keys::MOVE_ENTRY_NEW, (keys::MOVED_ENTRY_NEW, &[])),
        (keys::MOVE_HASH_NOT_ASKED, (keys::MOVED_HASH_NOT_ASKED, &[])),
        (keys::MOVE_HASH_ASKED, (keys::MOVED_HASH_ASKED, &[])),
        (keys::MOVE_NOBODY_ALIVE, (keys::MOVED_NOBODY_ALIVE, &[])),
        (keys::MOVE_FIRST_ALIVE, (keys::MOVED_FIRST_ALIVE, &[])),
        (keys::MOVE_ASSIGNMENT_READABLE, (keys::MOVED_READABLE, &[])),
    ];
    let known = causes.iter().find(|(key, _)| key.id == reason.id);
    known.map_or((keys::MOVED_UNREADABLE, &[]), |(_, cause)| *cause)
}
