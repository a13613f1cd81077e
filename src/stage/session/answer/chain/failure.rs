//! Why consumers have stopped by themselves.

use std::ops::Range;

use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::{GroupProtocol, OffsetReset, Settings};
use orrery_model::kafka::config::MigrationPolicy;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Cause, Event, EventKind as Kind};

use super::{Chain, OPEN, requester, sender};
use crate::Run;
use crate::answer::explanation::Explanation;

impl<'r> Chain<'r> {
    pub(super) fn follow_failure(&mut self, run: &Run, event: &'r Event) -> Option<()> {
        let (at, client) = (event.at, event.client.as_deref());
        match &event.what {
            Kind::Answered { request, error, .. } if *error != ErrorCode::None => {
                let id = sender(request)?;
                let why = self.explain_refusal(run, id, *error, at)?;
                self.failures.insert(id, why);
            }
            Kind::MemberReplaced { old, .. } => {
                let ((id, joined), by) = (*self.members.get(&**old)?, requester(event)?);
                let instance = self.settings(id, joined)?.instance.clone()?;
                if id != by {
                    let why = Explanation::InstanceTaken(by.into(), instance);
                    self.failures.insert(id, why);
                }
            }
            Kind::ProtocolChosen { protocol } if protocol.is_empty() => {
                let joined = self.by_seniority().filter(|(id, _)| self.polling.contains(id));
                let why = assignor_mismatch(joined)?.and(Explanation::NoAssignorChosen);
                (self.failures).extend(self.polling.iter().map(|id| (*id, why.clone())));
            }
            Kind::ClientOffsetMissing { partitions } => {
                let why = match self.expiry_of(partitions) {
                    Some(expiry) => Explanation::OffsetsExpired(expiry, OffsetReset::None),
                    None => Explanation::NoOffset(client?.into()),
                };
                self.failures.insert(client?, why);
            }
            Kind::ClientEnded
                if event.because != Cause::Command && self.polling.iter().eq([&client?]) =>
            {
                let why = self.failures.get(client?)?.clone();
                self.all_failed.push((at..OPEN, why));
            }
            Kind::ClientStarted | Kind::ClientResumed => {
                if event.what == Kind::ClientStarted {
                    self.failures.remove(client?);
                }
                let (time, _) = self.all_failed.last_mut()?;
                time.end = time.end.min(at);
            }
            _ => {}
        }
        None
    }

    /// Why a consumer has stopped with an error.
    pub(in crate::answer) fn explain_failure(&self, id: &str) -> Option<Explanation> {
        self.failures.get(id).cloned()
    }

    /// The failure of the group's last consumer, if that keeps a pause open or covers half of it.
    pub(super) fn explain_last_failure(
        &self,
        pause: &Range<Millis>,
        is_open: bool,
    ) -> Option<Explanation> {
        let explains = |time: &Range<Millis>| match is_open {
            true => time.end == OPEN,
            false => {
                let ms = (time.end.min(pause.end)).saturating_sub(time.start.max(pause.start));
                2 * ms >= pause.end - pause.start
            }
        };
        let (_, why) = self.all_failed.iter().rfind(|(time, _)| explains(time))?;
        Some(why.clone())
    }

    /// Why Kafka's coordinator has not admitted a consumer.
    fn explain_refusal(
        &self,
        run: &Run,
        id: &'r str,
        error: ErrorCode,
        at: Millis,
    ) -> Option<Explanation> {
        let own = self.settings(id, at)?;
        let config = &run.playback().scenario().head.kafka.config;
        let policy = config.group_consumer_migration_policy;
        let migration = || {
            let mut members = self.by_seniority();
            let differs = members.any(|(_, other)| other.group_protocol != own.group_protocol);
            differs.then_some(Explanation::MigrationRefused(own.group_protocol))
        };
        match error {
            ErrorCode::InconsistentGroupProtocol => migration()
                .filter(|_| policy == MigrationPolicy::Disabled)
                .or_else(|| assignor_mismatch(self.by_seniority().chain([(id, own)]))),
            ErrorCode::GroupIdNotFound => migration().filter(|_| !policy.allows_upgrade()),
            ErrorCode::UnsupportedAssignor => {
                own.remote_assignor.clone().map(Explanation::UnknownAssignor)
            }
            ErrorCode::UnreleasedInstanceId => {
                let mut members = self.by_seniority();
                let (holder, _) = members.find(|(_, other)| other.instance == own.instance)?;
                Some(Explanation::InstanceHeld(holder.into(), own.instance.clone()?))
            }
            _ => None,
        }
    }

    /// The consumer of each member and its settings, in the order in which they joined.
    fn by_seniority(&self) -> impl Iterator<Item = (&'r str, &'r Settings)> {
        let mut members = Vec::from_iter(self.members.values().copied());
        members.order_by_key(|(id, joined)| (*joined, *id));
        (members.into_iter()).filter_map(|(id, joined)| Some((id, self.settings(id, joined)?)))
    }
}

/// The first classic consumer that offers none of the assignors which all those before it offer.
fn assignor_mismatch<'r>(
    consumers: impl Iterator<Item = (&'r str, &'r Settings)>,
) -> Option<Explanation> {
    let mut classic = consumers.filter(|(_, own)| own.group_protocol == GroupProtocol::Classic);
    let mut common = classic.next()?.1.assignors.clone();
    for (id, own) in classic {
        if !common.iter().any(|one| own.assignors.contains(one)) {
            return Some(Explanation::AssignorsDiffer {
                consumer: id.into(),
                offered: own.assignors.clone(),
                common,
            });
        }
        common.retain(|one| own.assignors.contains(one));
    }
    None
}
