//! Group membership: joining, syncing, leaving and revoking partitions.

use std::sync::Arc;

use super::events::{Because, Why, named};
use super::requests::{Asked, Post};
use super::{Consumer, End, NO_GENERATION, Next, interval};
use crate::assignor::{Assignor, Partition, user_data};
use crate::base::time::Millis;
use crate::client::leader::assignments;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::api::{self, Bytes, Identity, Joined, Protocol, Request};
use crate::protocol::consumer_protocol::{Assignment, Subscription};
use crate::protocol::event::EventKind;

impl Consumer {
    /// Builds a JoinGroup request. First revokes all partitions, unless every configured assignor
    /// is cooperative.
    pub(super) fn join(&mut self, around: &ClusterMetadata<'_>) -> Request {
        self.joining = true;
        let subscribed = self.subscription();
        let stays = self.is_cooperative() && self.generation > NO_GENERATION;
        let given_up = self
            .held
            .keep(|partition| stays && subscribed.contains(&partition.topic));
        let why = Why::new(around.now, Because::Join, rules::REJOINS);
        self.tell_given_up(why, given_up);
        self.subscribed.clone_from(&subscribed);
        self.learn(subscribed.iter().map(|topic| &**topic), around);
        let protocols = self.settings.assignors.iter().map(|assignor| {
            let (given, generation) = match &self.given {
                Some((given, generation)) => (Some(given.as_slice()), *generation),
                None => (None, NO_GENERATION),
            };
            let subscription = Subscription {
                version: 3,
                topics: self.subscribed.iter().map(ToString::to_string).collect(),
                user_data: user_data(*assignor, given, generation),
                owned_partitions: self.held.by_topic(),
                generation_id: self.generation,
                rack_id: None,
            };
            Protocol {
                name: Arc::from(assignor.as_str()),
                metadata: Arc::from(subscription.encode()),
            }
        });
        let protocols = protocols.collect();
        Request::JoinGroup(api::JoinGroup {
            group_id: self.settings.group.clone(),
            session_timeout_ms: signed(self.settings.session_timeout_ms),
            rebalance_timeout_ms: signed(self.settings.max_poll_interval_ms),
            member_id: self.member_id.clone(),
            group_instance_id: self.settings.instance.clone(),
            protocol_type: Arc::from(CONSUMER),
            protocols,
        })
    }

    /// Handles a successful JoinGroup response. The leader computes the assignment.
    pub(super) fn joined(&mut self, joined: &Joined, around: &ClusterMetadata<'_>, why: Why) {
        self.joining = false;
        self.is_flushed = false;
        self.member_id = joined.member_id.clone();
        self.generation = joined.generation_id;
        self.heartbeat_at = around.now + interval(self.settings.heartbeat_interval_ms);
        self.counted = None;
        self.protocol = joined.protocol_name.clone().unwrap_or_default();
        let leads = joined.leader == joined.member_id;
        let generation = self.generation;
        self.tell(why, EventKind::ClientJoined { generation, leads });
        let Some(assignor) = Assignor::from_name(&self.protocol) else {
            // Java's `poll` throws if no assignor has the selected name.
            return self.end(End::Dead, why);
        };
        if !leads {
            self.next = Next::Sync(Vec::new());
            return;
        }
        let members = joined.members.iter();
        let subscriptions =
            members.filter_map(|member| Subscription::decode(&member.metadata).ok());
        let read: Vec<String> = subscriptions.flat_map(|one| one.topics).collect();
        self.learn(read.iter().map(String::as_str), around);
        let read: Vec<Arc<str>> = read.into_iter().map(Arc::from).collect();
        self.counted = Some(self.count(read.iter().chain(&self.subscribed)));
        let assigned = if joined.skip_assignment {
            Ok(Vec::new())
        } else {
            assignments(assignor, joined, &self.topics)
        };
        match assigned {
            Ok(assigned) => self.next = Next::Sync(assigned),
            // Java's `poll` propagates the assignor's exception.
            Err(_) => self.end(End::Dead, why),
        }
    }

    pub(super) fn sync(&self, assignments: Vec<(Arc<str>, Bytes)>) -> Request {
        Request::SyncGroup(api::SyncGroup {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            protocol_type: Some(Arc::from(CONSUMER)),
            protocol_name: Some(self.protocol.clone()),
            assignments,
        })
    }

    /// Applies the assignment from a successful SyncGroup response.
    pub(super) fn synced(&mut self, assignment: &[u8], why: Why) {
        self.rebalances += 1;
        self.heartbeat_at = why.now + interval(self.settings.heartbeat_interval_ms);
        self.commit_at =
            why.now + interval(self.settings.auto_commit_interval_ms.unwrap_or_default());
        let assignment = Assignment::decode(assignment);
        let partitions = assignment.map_or(Vec::new(), |assignment| assignment.partitions);
        let given = partitions
            .into_iter()
            .flat_map(|(topic, partitions)| Partition::of_topic(Arc::from(topic), partitions));
        let given: Vec<Partition> = given.collect();
        let given_up = self.held.replace(&given);
        let gives_up = !given_up.is_empty();
        self.tell_given_up(why, given_up);
        let partitions = named(&given);
        self.tell(why, EventKind::ClientAssigned { partitions });
        self.given = Some((given, self.generation));
        // A cooperative consumer rejoins so that a second rebalance can assign the revoked
        // partitions.
        self.next = match self.is_outdated() || (gives_up && self.is_cooperative()) {
            true => Next::Join,
            false => Next::Nothing,
        };
    }

    pub(super) fn leave(&mut self, why: Why) -> Option<Post> {
        let is_known = !self.member_id.is_empty();
        let coordinator = self.coordinator.clone().filter(|_| is_known)?;
        self.tell(why, EventKind::ClientLeft);
        let member = (self.member_id.clone(), self.settings.instance.clone());
        let leave = Request::LeaveGroup(api::LeaveGroup {
            group_id: self.settings.group.clone(),
            members: vec![member],
        });
        Some(self.ask(why.now, &coordinator, leave, Asked::Leave))
    }

    /// Resets the membership after `max.poll.interval.ms`. Only a dynamic member sends LeaveGroup.
    pub(super) fn lose_place_by_poll(&mut self, now: Millis) -> Option<Post> {
        let why = Why::new(now, Because::Timer("max-poll-interval"), rules::LEAVES);
        let post = match self.settings.instance {
            Some(_) => {
                self.tell(why, EventKind::ClientLeft);
                None
            }
            None => self.leave(why),
        };
        self.forget_place();
        post
    }

    pub(super) fn forget_place(&mut self) {
        self.member_id = Arc::default();
        self.generation = NO_GENERATION;
        self.next = Next::Join;
    }

    pub(super) fn give_up(&mut self, why: Why) {
        let given_up = self.held.keep(|_| false);
        self.tell_given_up(why, given_up);
    }

    pub(super) fn identity(&self) -> Identity {
        Identity {
            member_id: self.member_id.clone(),
            group_instance_id: self.settings.instance.clone(),
            generation_id: self.generation,
        }
    }

    pub(super) fn is_member(&self) -> bool {
        !self.member_id.is_empty() && self.generation > NO_GENERATION
    }

    fn is_cooperative(&self) -> bool {
        let mut assignors = self.settings.assignors.iter();
        assignors.all(|one| *one == Assignor::CooperativeSticky)
    }
}

fn signed(ms: u32) -> i32 {
    i32::try_from(ms).unwrap_or(i32::MAX)
}

const CONSUMER: &str = "consumer";
