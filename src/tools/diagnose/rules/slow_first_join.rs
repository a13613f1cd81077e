//! Reports `unclean-shutdown` if a consumer's first join takes about one session timeout, as it does when it waits
//! for its previous process.

use orrery_input::log::{Setting, Signal};

use super::common::WORKING;
use crate::Confidence::{Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::{keys, rivals};

/// A join this short is normal, whatever the session timeout.
const NORMAL_MS: u64 = 15_000;
/// The rebalance completes within this time after the old session has expired.
const COMPLETION_MS: u64 = 2_000;
/// A wait this close to a known session timeout is unlikely to be chance.
const CLOSE_MS: u64 = 5_000;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let Some(joined) = group.open(&[Signal::Joined]).first().copied() else {
        return;
    };
    let start = group.index.previous(&[Signal::Joining], &joined);
    let Some(start) = start.filter(|start| group.index.previous(WORKING, start).is_none()) else {
        return;
    };
    let set = group.settings.iter().find_map(|settings| settings.number(Setting::SessionTimeout));
    let session = set.map_or(joined.client.unwrap_or_default().client().session_ms, u64::from);
    // The restart itself has used up a part of the session.
    let waited = joined.at.abs_diff(start.at);
    if (session * 2 / 3..=session + COMPLETION_MS).contains(&waited) && waited > NORMAL_MS {
        let confidence = if set.is_some() && waited + CLOSE_MS >= session { Medium } else { Low };
        let finding = Finding::new(
            Cause::UncleanShutdown,
            confidence,
            keys::JOIN_TOOK_A_SESSION,
            vec![start, joined],
        )
        .rivalled_by(rivals::SLOW_REBALANCE);
        group.report(finding.lasting(waited));
    }
}
