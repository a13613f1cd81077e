//! The stored state of a consumer group.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::member::{CurrentAssignment, Member, MemberMetadata, TopicNames};
use super::members::Members;
use crate::base::collect::Collect;
use crate::base::re2::Pattern;
use crate::base::time::Millis;
use crate::kafka::config::{Config, ServerAssignor};
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::consumer_group::TopicId;
use crate::protocol::group::{self, GroupState};

/// A group of type `consumer`.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct ConsumerGroup {
    pub(crate) id: Arc<str>,
    pub(crate) epoch: i32,
    /// The group epoch of the target assignment.
    pub(super) assignment_epoch: i32,
    /// When the assignor last ran, unless the group has been empty since.
    pub(super) assigned_at: Option<Millis>,
    pub(super) members: Members,
    /// The subscribed topics and their partition counts when the group epoch last changed.
    pub(super) topics: Vec<(TopicId, u32)>,
    /// The subscribed regexes, each compiled when its first subscriber sent it.
    pub(super) compiled: BTreeMap<Arc<str>, Arc<Pattern>>,
    /// The topics that each subscribed regex matched at `resolved_at`.
    pub(super) resolved: BTreeMap<Arc<str>, TopicNames>,
    pub(super) resolved_at: Millis,
    /// [`ConsumerGroup::is_homogeneous`] when a member last changed.
    pub(super) was_homogeneous: bool,
}

impl ConsumerGroup {
    pub(super) fn new(id: Arc<str>, epoch: i32) -> Self {
        Self {
            id,
            epoch,
            assignment_epoch: epoch,
            assigned_at: None,
            members: Members::default(),
            topics: Vec::new(),
            compiled: BTreeMap::new(),
            resolved: BTreeMap::new(),
            resolved_at: 0,
            was_homogeneous: true,
        }
    }

    pub(crate) fn state(&self) -> GroupState {
        if self.members.is_empty() {
            GroupState::Empty
        } else if self.epoch > self.assignment_epoch {
            GroupState::Assigning
        } else if self.members.stable_epochs.of(&self.assignment_epoch) < self.members.len() {
            GroupState::Reconciling
        } else {
            GroupState::Stable
        }
    }

    pub(crate) fn member_ids(&self) -> Vec<Arc<str>> {
        let members = self.members.iter();
        members.map(|member| member.id.clone()).collect()
    }

    pub(crate) fn member_count(&self) -> usize {
        self.members.len()
    }

    /// Returns the members, oldest first. No request of theirs waits for another member.
    pub(crate) fn member_views(&self) -> Vec<group::Member<'_>> {
        let members = self.members.iter().map(|member| {
            let classic = member.metadata.classic.as_ref();
            group::Member {
                id: &member.id,
                client_id: &member.metadata.client_id,
                instance: member.metadata.instance.as_deref(),
                pending_request: None,
                protocols: classic.map_or(&[], |classic| &classic.protocols),
            }
        });
        members.collect()
    }

    /// Returns the assignor that most members ask for, or the broker's first if none asks.
    pub(crate) fn assignor(&self, config: &Config) -> ServerAssignor {
        let votes = |assignor| self.members.assignors.of(&assignor);
        match votes(ServerAssignor::Range).cmp(&votes(ServerAssignor::Uniform)) {
            Ordering::Greater => ServerAssignor::Range,
            Ordering::Equal if votes(ServerAssignor::Range) == 0 => config.default_assignor(),
            _ => ServerAssignor::Uniform,
        }
    }

    /// Returns the assignor that applies during a request of this member.
    ///
    /// With one vote for each assignor, Kafka's hash map order lets the sender win. Each heartbeat
    /// of the member that asks for `range` then counts as a change of assignor.
    pub(super) fn assignor_for(&self, sender: &MemberMetadata, config: &Config) -> ServerAssignor {
        let votes = &self.members.assignors;
        let wins = votes.keys().all(|assignor| votes.of(assignor) == 1);
        let own = sender.assignor.filter(|_| wins);
        own.unwrap_or_else(|| self.assignor(config))
    }

    pub(crate) fn is_subscribed(&self, topic: &Arc<str>) -> bool {
        self.members.topics.of(topic) > 0 || self.matching_regexes(topic) > 0
    }

    /// Iterates over the subscribed names. They may repeat, and need not exist.
    pub(super) fn subscribed_names(&self) -> impl Iterator<Item = &Arc<str>> {
        let by_regex = self.resolved.values().flatten();
        self.members.topics.keys().chain(by_regex)
    }

    /// Returns the names that one member subscribes to, directly or by regex.
    pub(super) fn subscription_of<'m>(&self, member: &'m MemberMetadata) -> Cow<'m, TopicNames> {
        let regex = member.regex.as_ref();
        match regex.and_then(|regex| self.resolved.get(regex)) {
            Some(matched) => Cow::Owned(member.topics.union(matched).cloned().into_set()),
            None => Cow::Borrowed(&*member.topics),
        }
    }

    /// Returns the subscribed topics that exist, with their partition counts.
    pub(super) fn topics_in(&self, metadata: &TopicMetadata) -> Vec<(TopicId, u32)> {
        let names: BTreeSet<_> = self.subscribed_names().into_set();
        names
            .into_iter()
            .filter_map(|name| Some((metadata.id(name)?, *metadata.counts.get(name)?)))
            .collect()
    }

    /// Returns whether all members subscribe to the same names, or all to one regex and no name.
    pub(super) fn is_homogeneous(&self) -> bool {
        let (members, mut names) = (&self.members, self.subscribed_names());
        match members.regexes.keys().next() {
            None => names.all(|name| members.topics.of(name) == members.len()),
            Some(regex) => {
                members.regexes.of(regex) == members.len()
                    && names.all(|name| {
                        members.topics.of(name) == 0 && self.matching_regexes(name) == 1
                    })
            }
        }
    }

    pub(super) fn put(&mut self, member: Member) {
        self.members.put(member);
        self.was_homogeneous = self.is_homogeneous();
    }

    pub(super) fn set_current(&mut self, id: &str, current: &Arc<CurrentAssignment>) {
        self.members.set_current(id, current);
        // With the same subscriptions, only a resolved regex can make a group heterogeneous.
        self.was_homogeneous =
            self.was_homogeneous && self.resolved.is_empty() || self.is_homogeneous();
    }

    pub(super) fn remove(&mut self, id: &str) {
        self.members.remove(id);
        self.was_homogeneous = self.is_homogeneous();
    }

    pub(super) fn drop_unused_regexes(&mut self) {
        let regexes = &self.members.regexes;
        self.compiled.retain(|regex, _| regexes.of(regex) > 0);
        self.resolved.retain(|regex, _| regexes.of(regex) > 0);
    }

    fn matching_regexes(&self, topic: &str) -> usize {
        let resolved = self.resolved.values();
        resolved.filter(|names| names.contains(topic)).count()
    }
}
