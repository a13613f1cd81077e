//! Picks the fault and the wait that explain a harm.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::ownership::disruption::Rewind;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::time::Millis;
use orrery_model::client::{GroupProtocol, OffsetReset};
use orrery_model::protocol::event::{Event, EventKind as Kind};

use super::{Chain, Source, commits, overruns};
use crate::answer::explanation::{Explanation, Fault, Origin, Wait};

/// A member may finish a batch before it sends JoinGroup, before SyncGroup, and before it reads its assignment.
const REBALANCE_BATCHES: Millis = 3;
/// A consumer whose fault has ended is back in its group within this time.
const REJOIN_MS: Millis = 60_000;

impl<'r> Chain<'r> {
    /// Explains a pause that has a single root cause. Otherwise, the error lists all possible root
    /// causes.
    ///
    /// The explanation names a wait that covers at least half of the pause. If the pause has ended,
    /// the wait must have ended too.
    pub(in crate::answer) fn explain_pause(
        &self,
        pause: &Range<Millis>,
        is_open: bool,
    ) -> Result<Explanation, Vec<Origin>> {
        if let Some(failure) = self.explain_last_failure(pause, is_open) {
            return Ok(failure);
        }
        let mut root_causes = self.faults_outside_group(pause.start, pause.end).into_set();
        let is_undisturbed = self.first_change.is_some_and(|at| pause.end < at)
            && self.first_expiry.is_none_or(|at| pause.end < at);
        if is_undisturbed && root_causes.is_empty() && !is_open {
            return Ok(Explanation::Startup);
        }
        let mut major = BTreeMap::<_, Vec<_>>::new();
        for (&(wait, source), times) in &self.waits {
            let ms = covered(times.iter().filter(|time| (time.end > pause.end) == is_open), pause);
            // Every rebalance waits for up to two heartbeats and a few batches. Such a wait counts
            // as a root cause only if it can last half of the pause.
            let is_half = |ms: Millis| 2 * ms >= pause.end - pause.start;
            let is_root_cause = match wait {
                _ if covered(times.iter(), pause) == 0 => false,
                Wait::Heartbeat { .. } => is_half(2 * ms),
                Wait::Poll => self
                    .settings(source.0, pause.end)
                    .is_some_and(|own| is_half(REBALANCE_BATCHES * Millis::from(own.poll_ms))),
                _ => true,
            };
            root_causes.extend(is_root_cause.then_some(source));
            if is_root_cause && is_half(ms) {
                major.entry(wait).or_default().push(source.0.into());
            }
        }
        // Members with the same fault count as one root cause: without one of them, the group would
        // still wait for the others.
        let by_fault =
            grouped(root_causes.into_iter().map(|(name, fault)| (fault, Arc::from(name))));
        let origins =
            Vec::from_iter(by_fault.into_iter().map(|(fault, names)| Origin { names, fault }));
        match (origins.as_slice(), major.pop_last()) {
            (&[Origin { fault, .. }], Some((wait, names))) => {
                let wait = self.with_both_timers(wait, &names, pause);
                let origin = Origin { names, fault };
                let member = self.explain_static_member(&origin, wait, pause);
                // A revocation that has paused nothing matters only if the pause is that of the rebalance itself.
                let eager = self.eager_rebalance(pause).filter(|eager| match wait {
                    Wait::Rebuild => false,
                    Wait::Heartbeat { .. } => true,
                    _ => eager.has_paused,
                });
                let details = member.into_iter().chain(eager.map(Explanation::Eager));
                Ok(details.fold(Explanation::Waited(origin, wait), Explanation::and))
            }
            _ => Err(origins),
        }
    }

    /// Joins the poll interval and the session of a member, if the pause has waited for one after the other.
    fn with_both_timers(&self, wait: Wait, names: &[Arc<str>], pause: &Range<Millis>) -> Wait {
        let own = self.waits.iter().filter(|((_, (name, _)), times)| {
            names.iter().any(|own| **own == **name) && covered(times.iter(), pause) > 0
        });
        let timers = own
            .map(|((wait, _), _)| *wait)
            .filter(|own| matches!(own, Wait::PollTimeout(_) | Wait::Session { .. }));
        match Vec::from_iter(timers.into_set())[..] {
            [poll @ Wait::PollTimeout(poll_ms), session @ Wait::Session { is_classic, ms }]
                if [poll, session].contains(&wait) =>
            {
                Wait::PollAndSession { poll_ms, is_classic, ms }
            }
            _ => wait,
        }
    }

    /// The recent faults after which a consumer may keep consuming although it is no longer a
    /// member. It can rejoin at any time, so each fault is a possible root cause.
    fn faults_outside_group(
        &self,
        from: Millis,
        until: Millis,
    ) -> impl Iterator<Item = Source<'r>> {
        let all = self.faults.iter().flat_map(move |(id, faults)| {
            let begun = faults.iter().filter(move |(_, time)| {
                time.start <= until && from.saturating_sub(REJOIN_MS) <= time.end
            });
            begun.map(|(fault, _)| (*id, *fault))
        });
        all.filter(|(_, fault)| matches!(fault, Fault::Network | Fault::Freeze | Fault::Overrun))
    }

    /// Why a consumer had not committed the records that the next one processed again.
    pub(in crate::answer) fn explain_rewind(
        &self,
        rewind: &Rewind,
        events: &[Event],
    ) -> Option<Explanation> {
        let (id, Range { start, end }) = (&*rewind.consumer, rewind.time.clone());
        if let expiry @ Some(_) = self.explain_reset(start..=end, &[OffsetReset::Earliest]) {
            return expiry;
        }
        let mut others = self.polling.iter().filter(|other| **other != id);
        if self.faults_outside_group(0, Millis::MAX).any(|(other, _)| other != id)
            || others.any(|other| self.settings(other, end).is_some_and(overruns))
        {
            return None;
        }
        let (mut revocation, mut is_revoked) = (None, false);
        for event in events
            .iter()
            .filter(|event| event.at <= end && event.group.as_ref() == Some(&rewind.group))
        {
            match event.what {
                // The consumer may have committed offsets that were then lost.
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
            let could_commit =
                !overruns(settings) && self.faults_outside_group(start, end).next().is_none();
            return could_commit.then(|| Explanation::NoAutoCommit(id.into()));
        }
        let own = self.fault(id, start..start).filter(|(_, fault)| *fault != Fault::Close);
        let awaited = |wanted, end| {
            let meets = |time: &Range<Millis>| time.start <= end && start <= time.end;
            let mut waits =
                self.waits.iter().filter(|((wait, (name, _)), _)| *wait == wanted && *name != id);
            waits.find_map(|((_, source), times)| times.iter().any(meets).then_some(*source))
        };
        // A rebalance in progress is a second possible cause, so neither is named.
        if own.is_some() && awaited(Wait::Poll, start).is_some() {
            return None;
        }
        let (name, fault) = own
            .or(is_revoked.then_some((id, Fault::Revocation)))
            .or(awaited(Wait::Rebuild, end))?;
        let names = vec![name.into()];
        Some(Explanation::Uncommitted(Origin { names, fault }))
    }
}

/// How much of the pause lies in these times, which are sorted by their start.
fn covered<'t>(times: impl Iterator<Item = &'t Range<Millis>>, pause: &Range<Millis>) -> Millis {
    let mut reached = pause.start;
    let shares = times.map(|time| {
        let from = reached.max(time.start);
        reached = reached.max(time.end);
        time.end.min(pause.end).saturating_sub(from)
    });
    shares.sum()
}
