//! What a consumer is doing. Every figure, list and table takes it from here.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::client::{Consumer, Pause, State};
use orrery_model::protocol::group::ResidentGroup;
use orrery_model::sim::System;

use super::coordinator::live_coordinator;
use crate::keys;

/// What a consumer is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Activity {
    /// It consumes its partitions.
    Reading,
    /// It is a member without partitions.
    Idle,
    /// It has not noticed yet that its coordinator is down, has changed or has removed it.
    StaleCoordinator,
    /// It is sending FindCoordinator.
    FindingCoordinator,
    /// It is joining or waiting for its assignment.
    Joining,
    /// It sends heartbeats but does not poll.
    Stalled,
    /// Its whole process is paused.
    Frozen,
    /// Another process took its instance id or transactional id.
    Fenced,
    /// It closed, crashed or failed.
    Stopped,
    /// It has stopped processing, and waits for its last commit.
    Closing,
}

impl Activity {
    /// A word or two.
    #[must_use]
    pub fn label(self) -> Message {
        Message::new(keys::FIGURE_ACTIVITY).with("activity", <&str>::from(self))
    }

    /// Whether the process has ended.
    #[must_use]
    pub const fn has_ended(self) -> bool {
        matches!(self, Self::Fenced | Self::Stopped)
    }
}

/// What the running coordinator knows about a group's consumers.
pub struct CoordinatorView<'s> {
    broker: Option<Arc<str>>,
    group: Option<Box<dyn ResidentGroup + 's>>,
    members: BTreeSet<Arc<str>>,
    /// KIP-848: the members with a target assignment. Only idle consumers need it.
    expecting: std::cell::OnceCell<BTreeSet<Arc<str>>>,
}

impl<'s> CoordinatorView<'s> {
    pub fn new(system: &'s System, id: &str) -> Self {
        let group = system.cluster().resident_group(id);
        let members = group.iter().flat_map(|group| group.members());
        Self {
            broker: live_coordinator(system, id),
            members: members.map(|member| member.id.clone()).into_set(),
            expecting: std::cell::OnceCell::new(),
            group,
        }
    }

    /// Whether the consumer is a member here, and knows that this is its coordinator.
    pub(crate) fn is_connected(&self, consumer: &Consumer) -> bool {
        consumer.coordinator() == self.broker.as_ref()
            && self.members.contains(consumer.member_id())
    }

    pub fn activity(&self, consumer: &Consumer) -> Activity {
        match consumer.state() {
            State::Stable if !self.is_connected(consumer) => Activity::StaleCoordinator,
            State::Stable if consumer.positions().partitions().next().is_some() => {
                Activity::Reading
            }
            State::Stable if self.has_target(consumer) => Activity::Joining,
            State::Stable => Activity::Idle,
            State::Rediscovering => Activity::FindingCoordinator,
            State::Rebalancing => Activity::Joining,
            State::Paused if matches!(consumer.paused(), Some((Pause::Poll, _))) => {
                Activity::Stalled
            }
            State::Paused => Activity::Frozen,
            State::Fenced => Activity::Fenced,
            State::Dead => Activity::Stopped,
            State::Closing => Activity::Closing,
        }
    }

    fn has_target(&self, consumer: &Consumer) -> bool {
        let expecting = self.expecting.get_or_init(|| {
            let described = self.group.as_ref().and_then(|group| group.consumer_group());
            let members = described.into_iter().flat_map(|group| group.members);
            let expecting = members.filter(|member| !member.target_assignment.is_empty());
            expecting.map(|member| member.member_id).into_set()
        });
        expecting.contains(consumer.member_id())
    }
}
