//! Marks the errors of fetches as harmless, or as unexplained if they do not pass.

use orrery_input::log::Signal;

use super::common::{MINUTE, PASSING_MS};
use crate::group::{Cluster, Group};
use crate::remark_kind::{Harmless, Unexplained};
use crate::timeline::span;

/// A request that times out is sent again after 30 s or more, but within this time.
const RESEND_MS: i64 = 2 * MINUTE;
/// Errors that return for this long do not pass, however far apart they are.
const RETURNING_MS: i64 = 5 * MINUTE;
/// Without times, only the number of lines shows that errors did not pass.
const LINES_MAX: usize = 500;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    retries(group, Signal::LeaderChange, Harmless::LeaderChange);
    retries(group, Signal::FetchInterrupted, Harmless::Fetch);
    group.remark(Harmless::EmptyFetch, &group.open(&[Signal::EmptyFetch]));
    let sessions = group.open(&[Signal::FetchSessionLost]);
    group.remark(Harmless::FetchSession, &sessions);
}

/// Errors after which a client tries again, and that pass by themselves.
fn retries(group: &mut Group<'_>, signal: Signal, harmless: Harmless) {
    for run in group.open(&[signal]).chunk_by(|one, next| next.at - one.at <= RESEND_MS) {
        if span(run) >= RETURNING_MS {
            group.remark(Unexplained::Error, run);
        }
    }
    for run in group.open(&[signal]).chunk_by(|one, next| next.at - one.at <= PASSING_MS) {
        if span(run) < PASSING_MS && run.len() < LINES_MAX {
            group.remark(harmless, run);
        } else {
            group.remark(Unexplained::Error, run);
        }
    }
}
