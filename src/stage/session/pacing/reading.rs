//! The pace of Play, which holds each phase until its caption has been read.

use super::Pacing;
use crate::{PhaseKind, Session};

/// The longest playing time of one action, apart from its phases.
const ACTION_MAX_MICROS: u64 = 2_500_000;
/// How long a phase is held for each word, which allows for 240 words per minute.
const WORD_MICROS: u64 = 250_000;

impl Pacing {
    pub(crate) fn reading(session: &Session) -> Self {
        Self::of(session.keyframes(ACTION_MAX_MICROS, |keyframe| {
            Some(caption_words(keyframe.phase?) * WORD_MICROS)
        }))
    }
}

/// The most words in the English caption of such a phase. That of an action is its conclusion.
const fn caption_words(kind: PhaseKind) -> u64 {
    use PhaseKind::{
        Action, Commit, Heartbeat, Ignore, Load, Loss, Notice, Owners, Reconnect, Rejection,
        Request, Restore, Revoke, Timer, Write,
    };
    match kind {
        Action | Ignore | Request | Revoke | Owners | Commit | Rejection => 11,
        Notice | Restore | Reconnect | Timer | Heartbeat => 16,
        Write | Load | Loss => 21,
        _ => 19,
    }
}
