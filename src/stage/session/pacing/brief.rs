//! The pace of an edit, which shows what moves and only names each phase.
//!
//! On the page, groups must begin to move within 2 s and rest within 5 s. If nothing moves, the limit is 2 s.
//! The times here leave the rest for simulating the edit and for drawing it.

use super::{Keyframe, Pacing, fit};
use crate::{PhaseKind, Session};

/// The longest time until groups move. An edit that moves nothing ends after it.
const LEAD_MAX_MICROS: u64 = 1_400_000;
const EDIT_MAX_MICROS: u64 = 4_400_000;
/// The longest playing time of one action, apart from its phases.
const ACTION_MAX_MICROS: u64 = 400_000;
/// How long a phase is held, if the limits allow: one in which groups move or are swept, and any other.
const MOTION_MICROS: u64 = 1_100_000;
const NAME_MICROS: u64 = 550_000;

impl Pacing {
    pub(crate) fn brief(session: &Session) -> Self {
        let mut all = session.keyframes(ACTION_MAX_MICROS, |keyframe| {
            (keyframe.motion.and(Some(MOTION_MICROS))).or(keyframe.phase.and(Some(NAME_MICROS)))
        });
        // A rolling restart is one edit.
        let edit = |keyframe: &Keyframe| {
            let restart = session.restart_at(Some(keyframe));
            restart.map(|actions| actions.start).or(keyframe.action)
        };
        for of_edit in all.chunk_by_mut(|one, next| edit(one) == edit(next)) {
            let lead = of_edit.iter().take_while(|one| !moves_something(one)).count();
            let (lead, rest) = of_edit.split_at_mut(lead);
            fit(lead, LEAD_MAX_MICROS);
            let used: u64 = lead.iter().map(Keyframe::length).sum();
            fit(rest, EDIT_MAX_MICROS.saturating_sub(used));
        }
        Self::of(all)
    }
}

/// Whether groups change brokers or leave their memory, or a rebalance moves partitions among consumers.
fn moves_something(keyframe: &Keyframe) -> bool {
    keyframe.motion.is_some() || keyframe.phase == Some(PhaseKind::State)
}
