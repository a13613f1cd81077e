//! What members with an eager assignor give up before they rejoin.

use std::ops::Range;

use orrery_model::assignor::Assignor;
use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_model::protocol::event::{Cause, Event, EventKind as Kind, PartitionOffset};

use super::{Chain, OPEN};
use crate::answer::explanation::EagerRebalance;

/// A member has given up all its partitions in order to rejoin.
pub(super) struct Revocation<'r> {
    consumer: &'r str,
    assignor: Assignor,
    partitions: &'r [PartitionOffset],
    /// Until its next assignment.
    time: Range<Millis>,
}

impl<'r> Chain<'r> {
    pub(super) fn follow_revocation(&mut self, event: &'r Event) -> Option<()> {
        let consumer = event.client.as_deref()?;
        match &event.what {
            Kind::PartitionsGivenUp { partitions } if event.because == Cause::Join => {
                let assignor = self.settings(consumer, event.at)?.eager_assignor()?;
                // A consumer that the coordinator has removed loses its partitions under any assignor.
                self.members.values().find(|(id, _)| *id == consumer)?;
                self.revocations.push(Revocation {
                    consumer,
                    assignor,
                    partitions,
                    time: event.at..OPEN,
                });
            }
            Kind::ClientAssigned { .. } => {
                let last = self.revocations.iter_mut().rfind(|own| own.consumer == consumer)?;
                last.time.end = last.time.end.min(event.at);
            }
            _ => {}
        }
        None
    }

    /// The eager revocations that began in this time. Both ends of the range are inclusive.
    pub(in crate::answer) fn eager_rebalance(
        &self,
        time: &Range<Millis>,
    ) -> Option<EagerRebalance> {
        let all = self.revocations.iter();
        let all = all.filter(|own| (time.start..=time.end).contains(&own.time.start));
        let members = all.clone().map(|own| own.consumer).into_set();
        let partitions = all.clone().flat_map(|own| own.partitions);
        let partitions = partitions.map(|own| (&own.topic, own.partition)).into_set();
        let topics = partitions.iter().map(|(topic, _)| *topic).into_set();
        Some(EagerRebalance {
            assignor: all.clone().next()?.assignor,
            members: members.len(),
            partitions: partitions.len(),
            topics: topics.into_iter().cloned().collect(),
            has_paused: all.clone().any(|own| !own.time.is_empty()),
        })
    }
}
