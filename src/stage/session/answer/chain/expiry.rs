//! Offsets that have expired, and the consumers that then had to start without them.

use std::ops::RangeBounds;

use orrery_model::base::time::Millis;
use orrery_model::client::OffsetReset;
use orrery_model::kafka::rules::EXPIRY;
use orrery_model::protocol::event::{Event, EventKind as Kind, PartitionOffset};
use orrery_model::protocol::rules::RuleId;

use super::Chain;
use crate::Run;
use crate::answer::explanation::{Expiry, Explanation};

impl<'r> Chain<'r> {
    pub(super) fn follow_expiry(&mut self, run: &Run, event: &'r Event) -> Option<()> {
        let key = |own: &'r PartitionOffset| (&*own.topic, own.partition);
        match &event.what {
            Kind::OffsetsRemoved { offsets } if event.rule == RuleId::Coordinator(EXPIRY) => {
                let config = &run.playback().scenario().head.kafka.config;
                let expiry = Expiry {
                    group: event.group.clone()?,
                    minutes: config.offsets_retention_minutes,
                    was_empty: self.members.is_empty(),
                };
                let expired = offsets.iter().map(|own| (key(own), expiry.clone()));
                self.expired.extend(expired);
            }
            _ if self.expired.is_empty() => {}
            Kind::OffsetsStored { offsets, .. } => {
                for own in offsets {
                    self.expired.remove(&key(own));
                }
            }
            Kind::TopicChanged { topic, partitions: 0 } => {
                self.expired.retain(|(own, _), _| **own != **topic)
            }
            Kind::ClientAssigned { partitions } => {
                let settings = self.settings(event.client.as_deref()?, event.at)?;
                let expiry = self.expiry_of(partitions)?;
                self.resets.push((event.at, settings.auto_offset_reset, expiry));
            }
            _ => {}
        }
        None
    }

    /// How the offset of one of these partitions has expired, unless it was committed again.
    pub(super) fn expiry_of(&self, partitions: &'r [PartitionOffset]) -> Option<Expiry> {
        let mut keys = partitions.iter().map(|own| (&*own.topic, own.partition));
        keys.find_map(|key| self.expired.get(&key)).cloned()
    }

    /// That a consumer with one of these policies got a partition, in this time, whose offset had expired.
    pub(in crate::answer) fn explain_reset(
        &self,
        time: impl RangeBounds<Millis>,
        policies: &[OffsetReset],
    ) -> Option<Explanation> {
        let mut resets = self.resets.iter();
        let (_, policy, expiry) =
            resets.find(|(at, policy, _)| time.contains(at) && policies.contains(policy))?;
        Some(Explanation::OffsetsExpired(expiry.clone(), *policy))
    }
}
