//! Follows one group's events from a harm back to the member, broker or topic that caused it.

mod eager;
mod expiry;
mod explain;
mod failure;
mod follow;
mod static_member;

pub(super) use self::follow::sender;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use orrery_model::base::time::Millis;
use orrery_model::client::{OffsetReset, Settings};
use orrery_model::protocol::event::{Cause, Event};

use self::eager::Revocation;
use self::static_member::Vacancy;
use super::explanation::{Expiry, Explanation, Fault, Wait};

/// The end time of a fault or a wait that is still in progress.
const OPEN: Millis = Millis::MAX;

type Source<'r> = (&'r str, Fault);

/// What has gone wrong in a group, and what the group has waited for as a result.
#[derive(Default)]
pub(super) struct Chain<'r> {
    starts: BTreeMap<String, Vec<(Millis, &'r Settings)>>,
    /// The time of the first step after those that start the first consumers.
    first_change: Option<Millis>,
    faults: BTreeMap<&'r str, Vec<(Fault, Range<Millis>)>>,
    waits: BTreeMap<(Wait, Source<'r>), Vec<Range<Millis>>>,
    /// The consumer of each member id, and when it joined.
    members: BTreeMap<&'r str, (&'r str, Millis)>,
    polling: BTreeSet<&'r str>,
    /// The number of partitions that each consumer holds.
    held: BTreeMap<&'r str, usize>,
    /// What has last left the group without a consumer that polls.
    cause_of_no_consumer: Option<Source<'r>>,
    /// What has caused the latest rebalance, and when.
    trigger: Option<(Source<'r>, Millis)>,
    coordinator: Option<&'r str>,
    /// The kaas broker that last lost the members.
    former: Option<&'r str>,
    preparing_since: Option<Millis>,
    /// The faults of the members that have been removed since then.
    absent: BTreeSet<Source<'r>>,
    /// When a member last joined or was removed.
    last_change: Option<Millis>,
    /// When a session first expired.
    first_expiry: Option<Millis>,
    /// The consumers that were told to leave as they closed, and when.
    explicit_leaves: Vec<(&'r str, Millis)>,
    vacancies: Vec<Vacancy<'r>>,
    revocations: Vec<Revocation<'r>>,
    /// The partitions whose offsets have expired, and have not been committed since.
    expired: BTreeMap<(&'r str, i32), Expiry>,
    /// When a consumer got such a partition, and its policy.
    resets: Vec<(Millis, OffsetReset, Expiry)>,
    /// Why each consumer has stopped by itself, or is about to.
    failures: BTreeMap<&'r str, Explanation>,
    /// The times without a consumer that polls which began with such a failure.
    all_failed: Vec<(Range<Millis>, Explanation)>,
}

impl<'r> Chain<'r> {
    fn settings(&self, id: &str, at: Millis) -> Option<&'r Settings> {
        Some(self.starts.get(id)?.iter().rfind(|(start, _)| *start <= at)?.1)
    }

    /// The consumer's latest fault that overlaps `within`. Both ends of the range are inclusive.
    fn fault(&self, id: &str, within: Range<Millis>) -> Option<Source<'r>> {
        let (id, faults) = self.faults.get_key_value(id)?;
        let meets = |time: &Range<Millis>| time.start <= within.end && within.start <= time.end;
        Some((*id, faults.iter().rfind(|(_, time)| meets(time))?.0))
    }
}

/// The simulated consumer whose request has caused an event.
fn requester(event: &Event) -> Option<&str> {
    match &event.because {
        Cause::Request { request } => sender(request),
        _ => None,
    }
}

/// Whether a consumer commits by itself, through auto-commit or transactions.
pub(super) const fn commits(settings: &Settings) -> bool {
    settings.auto_commit_interval_ms.is_some() || settings.transactional_id.is_some()
}

/// Whether each batch outlasts a timeout of the group, and so is an incident by itself.
pub(super) fn overruns(settings: &Settings) -> bool {
    settings.poll_ms > settings.max_poll_interval_ms.min(settings.session_timeout_ms)
}
