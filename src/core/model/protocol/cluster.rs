//! The interface through which the simulation engine drives, and everything else reads, either system.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::protocol::Timer;
use crate::protocol::event::Event;
use crate::protocol::group::{GroupState, ResidentGroup};
use crate::protocol::handler::{Deadline, RequestEnvelope, ResponseEnvelope};

/// How Kafka's offsets partition leaders and kaas' controller are replaced after a failure.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    BorshSerialize,
    BorshDeserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum Elections {
    /// Only by a command.
    #[default]
    Manual,
    /// By the cluster, after the same delays as in the real system.
    Auto,
}

/// The brokers of one system, as a state machine in virtual time.
///
/// Requests and time go in; responses and events come out. Administrative commands differ between
/// the systems and are not part of this trait.
pub trait Cluster {
    /// The virtual time.
    fn now(&self) -> Millis;

    /// The partition count of each topic.
    fn partition_counts(&self) -> &Arc<BTreeMap<Arc<str>, u32>>;

    /// The ids of all brokers, sorted.
    fn all_brokers(&self) -> Vec<Arc<str>>;

    /// The ids of the running brokers, sorted.
    fn live_brokers(&self) -> Vec<Arc<str>>;

    /// Every group that is in a broker's memory or in storage.
    fn all_groups(&self) -> BTreeSet<Arc<str>>;

    /// The broker that the cluster's metadata names as the group's coordinator.
    fn coordinator_of(&self, group: &str) -> Option<Arc<str>>;

    /// The broker to which the group's clients are routed. It may be down. In kaas, this differs
    /// from [`Self::coordinator_of`] until a broker has loaded the latest `assignment.json`.
    fn coordinator(&self, group: &str) -> Option<&str>;

    /// The group in the memory of one broker, which need not be its coordinator.
    fn resident_group_on(&self, group: &str, broker: &str) -> Option<Box<dyn ResidentGroup + '_>>;

    /// The group in the memory of its [`Self::coordinator`].
    fn resident_group(&self, group: &str) -> Option<Box<dyn ResidentGroup + '_>> {
        self.resident_group_on(group, self.coordinator(group)?)
    }

    /// The state of [`Self::resident_group`].
    fn group_state(&self, group: &str) -> Option<GroupState> {
        Some(self.resident_group(group)?.state())
    }

    /// The pending timers of all brokers in firing order, without periodic tasks.
    fn timers(&self) -> Box<dyn Iterator<Item = Deadline<Timer>> + '_>;

    /// The timers of [`Self::resident_group`] and its members in firing order. This visits the
    /// timers of all groups.
    fn group_timers(&self, group: &str) -> Vec<Deadline<Timer>> {
        let broker = self.coordinator(group);
        let is_own = |timer: &Deadline<Timer>| {
            timer.group.as_deref() == Some(group) && Some(&*timer.broker) == broker
        };
        self.timers().filter(is_own).collect()
    }

    /// The offsets partition that receives the group's transaction markers, and its leader.
    /// `None` if the system has no offsets topic.
    fn marker_partition(&self, group: &str) -> Option<(i32, Option<Arc<str>>)>;

    /// Sends a request and returns the id that its response will carry.
    ///
    /// # Errors
    /// The broker is unknown.
    fn send(&mut self, message: RequestEnvelope) -> Result<u64, ModelError>;

    /// When the next coordinator timer expires.
    fn next_timer(&self) -> Option<Millis>;

    /// When periodic background tasks run next.
    fn next_periodic_task(&self) -> Option<Millis>;

    /// Fires one timer that is due by `time` or, if there is none, runs the periodic tasks.
    fn run_next(&mut self, time: Millis);

    /// Sets the clock without running anything. Nothing may be due before `time`.
    fn skip_to(&mut self, time: Millis);

    /// Runs everything that is due up to and including `time`.
    ///
    /// # Errors
    /// `time` is in the past, or reaching it exceeds a limit.
    fn advance_to(&mut self, time: Millis) -> Result<(), ModelError>;

    /// Takes the responses produced since the last call.
    fn drain_responses(&mut self) -> Vec<ResponseEnvelope>;

    /// Takes the events produced since the last call.
    fn drain_events(&mut self) -> Vec<Event>;
}
