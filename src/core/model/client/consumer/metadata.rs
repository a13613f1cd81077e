//! The consumer's subscription and cached topic metadata.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::events::{EventContext, Trigger};
use super::{Consumer, RETRY_BACKOFF_MS, RebalanceStep, interval};
use crate::assignor::Partition;
use crate::base::collect::Collect;
use crate::base::re2::Pattern;
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, DatedTopics, Topics, partitions_of, rules};
use crate::protocol::Timer;
use crate::protocol::event::EventKind;

impl Consumer {
    /// Sets the subscription. If it changed, a classic consumer rejoins at its next poll.
    pub(in crate::client) fn subscribe(&mut self, topics: Vec<Arc<str>>, now: Millis) {
        if !is_same_set(&self.subscription(), &topics) {
            self.next.request_rejoin();
            self.emit(EventContext::external(now), EventKind::ClientSubscribed);
        }
        self.settings.topics = Some(topics);
        self.settings.regex = None;
        (self.subscribed_at, self.missing_topics) = (now, Vec::new());
    }

    /// Subscribes to a pattern. A classic consumer fetches metadata, and rejoins if its topics change.
    pub(in crate::client) fn subscribe_regex(
        &mut self,
        regex: &Arc<str>,
        compiled: Option<Arc<Pattern>>,
        cluster: &ClusterMetadata<'_>,
    ) {
        if self.settings.regex.as_ref() == Some(regex) {
            return;
        }
        (self.settings.topics, self.settings.regex) = (None, Some(regex.clone()));
        (self.subscribed_at, self.missing_topics) = (cluster.now, Vec::new());
        self.set_compiled_regex(compiled);
        self.emit(EventContext::external(cluster.now), EventKind::ClientSubscribed);
        if self.is_classic() {
            self.update_metadata(cluster, Trigger::Command);
            self.rejoin_if_outdated();
        }
    }

    /// Under the consumer protocol, the matches serve only to measure unconsumed partitions.
    pub(in crate::client) fn set_compiled_regex(&mut self, compiled: Option<Arc<Pattern>>) {
        self.compiled_regex = compiled;
        self.match_regex();
    }

    fn match_regex(&mut self) {
        let topics = self.topics.keys().filter(|topic| {
            self.compiled_regex.as_ref().is_some_and(|regex| regex.is_match(topic))
        });
        self.regex_matches = topics.cloned().collect();
    }

    pub(in crate::client) const fn subscribed_at(&self) -> Millis {
        self.subscribed_at
    }

    /// Returns the subscribed topics.
    #[must_use]
    pub fn subscription(&self) -> Vec<Arc<str>> {
        match &self.settings.topics {
            _ if self.settings.regex.is_some() => self.regex_matches.clone(),
            Some(topics) => topics.clone(),
            None => self.topics.keys().cloned().collect(),
        }
    }

    /// Returns all partitions of the subscribed topics, or none if the consumer has terminated.
    pub fn subscribed_partitions(&self) -> Vec<Partition> {
        let topics = self.subscription().into_iter().filter(|_| self.end.is_none());
        let partitions = topics.flat_map(|topic| partitions_of(&topic, &self.topics));
        partitions.collect()
    }

    /// A fetch from a deleted topic fails, and so does a Metadata request that names a missing one.
    /// Both make the consumer ask again (`FetchCollector.handleInitializeErrors`,
    /// `Metadata.handleMetadataResponse`). Nothing tells it of added partitions.
    pub(in crate::client) fn see_topics(&mut self, topics: &Arc<DatedTopics>, now: Millis) {
        if !self.held.set_topics(topics) {
            return;
        }
        let mut named = self.subscription().into_set();
        named.extend(self.missing_topics.drain(..));
        let exists = |topic: &Arc<str>| topics.counts.contains_key(topic);
        if (named.iter()).any(|topic| self.topics.contains_key(topic) != exists(topic)) {
            self.refresh_at = self.refresh_at.min(now + RETRY_BACKOFF_MS);
        }
        if self.settings.regex.is_none() {
            (self.missing_topics).extend(named.into_iter().filter(|topic| !exists(topic)));
        }
    }

    /// Returns whether this is a classic group's leader that has yet to learn of added partitions.
    pub fn lacks_partitions(&self, topics: &Topics) -> bool {
        let mut assigned = self.assigned_partition_counts.as_deref().into_iter().flatten();
        self.end.is_none() && assigned.any(|(topic, count)| topics.get(topic) > Some(count))
    }

    /// Refreshes topic metadata once it is older than `metadata.max.age.ms`.
    pub(super) fn refresh(&mut self, cluster: &ClusterMetadata<'_>) {
        if cluster.now < self.refresh_at {
            return;
        }
        self.refresh_at = cluster.now + interval(self.settings.metadata_max_age_ms);
        self.update_metadata(cluster, Trigger::Timer(Timer::Metadata));
        self.rejoin_if_outdated();
    }

    fn rejoin_if_outdated(&mut self) {
        if matches!(self.next, RebalanceStep::Idle) && self.is_outdated() {
            self.next = RebalanceStep::Join;
        }
    }

    /// Returns whether the subscription or, on the leader, the partition counts have changed since
    /// the last join.
    pub(super) fn is_outdated(&self) -> bool {
        let assigned_partition_counts = self.assigned_partition_counts.as_deref();
        let differs = assigned_partition_counts.is_some_and(|assigned_partition_counts| {
            *assigned_partition_counts != self.count(assigned_partition_counts.keys())
        });
        differs || !is_same_set(&self.subscription(), &self.subscribed)
    }

    pub(super) fn count<'t>(&self, topics: impl Iterator<Item = &'t Arc<str>>) -> Topics {
        let count = |topic: &Arc<str>| self.topics.get(topic).copied().unwrap_or_default();
        topics.map(|topic| (topic.clone(), count(topic))).into_map()
    }

    /// Refreshes topic metadata immediately if any of `topics` is unknown.
    pub(super) fn refresh_if_unknown<'t>(
        &mut self,
        mut topics: impl Iterator<Item = &'t str>,
        cluster: &ClusterMetadata<'_>,
    ) {
        if topics.any(|topic| !self.topics.contains_key(topic)) {
            self.update_metadata(cluster, Trigger::Join);
        }
    }

    /// `ConsumerCoordinator.poll` fetches metadata before it rejoins with a pattern.
    pub(super) fn refresh_before_join(&mut self, cluster: &ClusterMetadata<'_>) {
        if self.settings.regex.is_some() {
            self.update_metadata(cluster, Trigger::Join);
        }
    }

    /// `SubscriptionState.checkAssignmentMatchedSubscription`.
    pub(super) fn accepts(&self, topic: &Arc<str>) -> bool {
        match (&self.settings.regex, &self.settings.topics) {
            (Some(_), _) => {
                (self.compiled_regex.as_ref()).is_some_and(|regex| regex.is_match(topic))
            }
            (None, Some(topics)) => topics.contains(topic),
            (None, None) => true,
        }
    }

    fn update_metadata(&mut self, cluster: &ClusterMetadata<'_>, because: Trigger) {
        if self.topics != *cluster.topics {
            self.topics = cluster.topics.clone();
            self.match_regex();
            let context = EventContext::new(cluster.now, because, rules::SEES_TOPICS);
            self.emit(context, EventKind::TopicsSeen);
        }
    }
}

/// Returns whether two subscriptions have the same topics, ignoring order.
fn is_same_set(one: &[Arc<str>], other: &[Arc<str>]) -> bool {
    let set = |topics: &[Arc<str>]| -> BTreeSet<Arc<str>> { topics.iter().cloned().into_set() };
    set(one) == set(other)
}
