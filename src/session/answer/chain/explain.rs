//! Picks the fault and the wait that explain a harm.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use orrery_analysis::ownership::disruption::Rewind;
use orrery_model::base::time::Millis;
use orrery_model::client::{GroupProtocol, OffsetReset};
use orrery_model::protocol::event::{Event, EventKind as Kind};

use super::{Chain, SESSION_MS_MIN, commits, overruns};
use crate::answer::explanation::{Explanation, Fault, Origin, Wait};

/// A member may finish a batch before it sends JoinGroup, before SyncGroup, and before it reads its assignment.
const REBALANCE_BATCHES: Millis = 3;

impl Chain<'_> {
    /// The wait that covers most of a pause, if that is at least half of it. A wait that is over
    /// does not explain a pause that is not.
    pub(in crate::answer) fn explain_pause(
        &self,
        pause: &Range<Millis>,
        is_open: bool,
    ) -> Option<Explanation> {
        let is_undisturbed = self.first_change.is_some_and(|at| pause.end < at)
            && self.first_overrun.is_none_or(|at| pause.end < at)
            && self.expiries.first().is_none_or(|(at, _)| pause.end < *at);
        if is_undisturbed && !is_open {
            return Some(Explanation::Startup);
        }
        let lasts = |times: &[Range<Millis>]| times.iter().any(|time| time.end > pause.end);
        let waits = self
            .waits
            .iter()
            .filter(|(_, times)| !is_open || lasts(times));
        let polls = self
            .waits
            .iter()
            .filter(|((wait, _), _)| *wait == Wait::Poll);
        let batches = Vec::from_iter(
            polls
                .flat_map(|((_, (id, _)), times)| times.iter().map(move |time| (id, time)))
                .filter(|(_, time)| !time.is_empty() && time.start < pause.end)
                .filter_map(|(id, time)| Some((time, self.settings(id, time.start)?.poll_ms))),
        );
        let shares = waits.map(|(key, times)| {
            let mut reached = pause.start;
            let share = |time: &Range<Millis>| {
                let from = reached.max(time.start);
                reached = reached.max(time.end);
                time.end.min(pause.end).saturating_sub(from)
            };
            let applies = |time: &&Range<Millis>| match key.0 {
                // What has outlasted the pause has not held it up.
                _ if !is_open && time.end > pause.end => false,
                _ if key.1.1 == Fault::Topic && !self.assigned_topics.contains(key.1.0) => false,
                // Such batches make the group rebalance again and again, whatever else happens.
                Wait::Heartbeat { .. }
                | Wait::Session { .. }
                | Wait::Expiry
                | Wait::RebalanceTimeout
                    if key.1.1 != Fault::Overrun
                        && self.first_overrun.is_some_and(|at| at <= pause.start) =>
                {
                    false
                }
                // Old metadata delays only the partitions that it lacks.
                Wait::Metadata if time.start != pause.start => false,
                // The group would have waited for another member's session anyway.
                Wait::Session { .. } | Wait::Poll
                    if (self.expiries.range((time.end, None)..))
                        .take_while(|(at, _)| *at <= pause.end)
                        .any(|(_, fault)| *fault != Some(key.1.1)) =>
                {
                    false
                }
                // The group would have waited for the batch anyway.
                Wait::Session { .. } | Wait::Metadata => !batches.iter().any(|(batch, ms)| {
                    let spans_any_timeout =
                        batch.end < time.start + SESSION_MS_MIN + Millis::from(*ms);
                    time.end < batch.end && (batch.start < time.end || spans_any_timeout)
                }),
                _ => true,
            };
            (
                times.iter().filter(applies).map(share).sum::<Millis>(),
                *key,
            )
        });
        let major = BTreeSet::from_iter(
            shares.filter(|(ms, _)| *ms > 0 && 2 * ms >= pause.end - pause.start),
        );
        // No timer matters while there is no consumer to take over.
        let deserted = major.iter().rfind(|(_, (wait, _))| *wait == Wait::Consumer);
        // An earlier removal would not have ended such a rebalance.
        let last = major
            .iter()
            .rfind(|(_, (wait, _))| matches!(wait, Wait::Expiry | Wait::RebalanceTimeout));
        let (_, (wait, (_, fault))) = *deserted.or(last).or(major.last())?;
        // Without only one of several such members, the group would wait for the next.
        let alike = major
            .iter()
            .rev()
            .filter(|(_, key)| (key.0, key.1.1) == (wait, fault));
        let names = Vec::from_iter(alike.map(|(_, (_, (name, _)))| Arc::from(*name)));
        if matches!(wait, Wait::Poll | Wait::PollTimeout(_))
            && self.has_other_overrun(&names, pause.end)
        {
            return None;
        }
        let batch = batches
            .iter()
            .filter(|(time, _)| time.end > pause.start)
            .map(|(_, ms)| *ms)
            .max();
        let least = SESSION_MS_MIN + REBALANCE_BATCHES * Millis::from(batch.unwrap_or_default());
        let wait = match wait {
            Wait::Session { ms, .. } if batch.is_some() && Millis::from(ms) < least => {
                Wait::Removal
            }
            _ => wait,
        };
        // A pause that begins while the rebalance already waits for a batch would have come without the fault.
        let is_within = |time: &Range<Millis>| {
            time.start < pause.start && pause.start.midpoint(pause.end) < time.end
        };
        if wait == Wait::Removal && batches.iter().any(|(time, _)| is_within(time)) {
            return None;
        }
        Some(Explanation::Waited(Origin { names, fault }, wait))
    }

    /// Whether another consumer leaves the group in each batch, which does harm without the named ones.
    fn has_other_overrun(&self, names: &[Arc<str>], at: Millis) -> bool {
        let mut others = self
            .polling
            .iter()
            .filter(|id| !names.iter().any(|name| **name == ***id));
        others.any(|id| self.settings(id, at).is_some_and(overruns))
    }

    /// Why a consumer had not committed the records that the next one processed again.
    pub(in crate::answer) fn explain_rewind(
        &self,
        rewind: &Rewind,
        events: &[Event],
    ) -> Option<Explanation> {
        let (id, Range { start, end }) = (&*rewind.consumer, rewind.time.clone());
        let (mut revocation, mut is_revoked) = (None, false);
        for event in events
            .iter()
            .filter(|event| event.at <= end && event.group.as_ref() == Some(&rewind.group))
        {
            match event.what {
                // Its commits may have been undone.
                Kind::OffsetsRemoved { .. }
                | Kind::OffsetsIgnored
                | Kind::OffsetsUnstorable
                | Kind::GroupRemoved => return None,
                _ if event.at != start || event.client.as_deref() != Some(id) => {}
                // Only a cooperative consumer gives up partitions because of its SyncGroup response.
                Kind::PartitionsGivenUp { .. } => revocation = Some(&event.because),
                Kind::ClientAssigned { .. } => is_revoked |= revocation == Some(&event.because),
                _ => {}
            }
        }
        let settings = self.settings(id, start.saturating_sub(1))?;
        is_revoked &= settings.group_protocol == GroupProtocol::Classic;
        if !commits(settings) && settings.auto_offset_reset == OffsetReset::Earliest {
            return (!overruns(settings)).then(|| Explanation::NoAutoCommit(id.into()));
        }
        let own = self
            .fault(id, start..start)
            .filter(|(_, fault)| *fault != Fault::Close);
        let mut brokers = self.waits.iter().filter(|((wait, _), times)| {
            let meets = |time: &Range<Millis>| time.start <= end && start <= time.end;
            *wait == Wait::Rebuild && times.iter().any(meets)
        });
        let (name, fault) = own
            .or(is_revoked.then_some((id, Fault::Revocation)))
            .or(brokers.next().map(|((_, source), _)| *source))?;
        // Another consumer that reads on after its removal can repeat the records in any case.
        let others = self.polling.iter().filter(|other| **other != id);
        let mut rivals = others.filter_map(|other| self.faults.get(other)).flatten();
        let names = vec![name.into()];
        if matches!(fault, Fault::Revocation | Fault::Overrun)
            && self.has_other_overrun(&names, end)
        {
            return None;
        }
        (!rivals.any(|(fault, _)| matches!(fault, Fault::Network | Fault::Freeze)))
            .then_some(Explanation::Uncommitted(Origin { names, fault }))
    }
}
