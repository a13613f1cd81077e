//! A classic group: its state, its members and what they agree on.
//!
//! Source: apache/kafka 1eb7644, ClassicGroup.java, ClassicGroupState.java, ClassicGroupMember.java.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::base::time::TimerId;
use crate::protocol::api::{Bytes, JoinedMember, Protocol};
use crate::protocol::consumer_protocol::Subscription;
use crate::protocol::handler::CorrelationId;

/// State of a group, with Kafka's names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// No members.
    Empty,
    /// Members are called to join.
    PreparingRebalance,
    /// Members have joined and wait for the leader's assignments.
    CompletingRebalance,
    /// Every member has its assignment.
    Stable,
    /// Gone from memory; nothing follows.
    Dead,
}

/// A group in memory.
#[derive(Clone, Debug)]
pub(crate) struct Group {
    pub(crate) id: Arc<str>,
    pub(crate) generation: i32,
    /// Records of the partition when it was made. Reading requests see it only after a later one.
    pub(crate) born: u64,
    /// Set by the first member; none for a group that only stores offsets.
    pub(crate) protocol_type: Option<Arc<str>>,
    pub(crate) protocol: Option<Arc<str>>,
    pub(crate) leader: Option<Arc<str>>,
    pub(crate) members: Members,
    /// Instance id -> member id.
    pub(crate) statics: BTreeMap<Arc<str>, Arc<str>>,
    /// Ids that were given out and not used yet.
    pub(crate) pending: BTreeMap<Arc<str>, TimerId>,
    /// Ids that owe a SyncGroup.
    pub(crate) unsynced: BTreeSet<Arc<str>>,
    /// Somebody came since the last look at the initial delay.
    pub(crate) new_member_added: bool,
    /// Topics of all members; `None`: not known.
    pub(crate) subscribed: Option<Arc<BTreeSet<Arc<str>>>>,
    pub(crate) join_timer: Option<TimerId>,
    pub(crate) sync_timer: Option<TimerId>,
    state: State,
    previous: State,
    /// Wall time in ms of the last change of state.
    since: Option<i64>,
}

/// A member of a group.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub(crate) id: Arc<str>,
    pub(crate) instance: Option<Arc<str>>,
    pub(crate) client_id: Arc<str>,
    pub(crate) rebalance_timeout_ms: i32,
    pub(crate) session_timeout_ms: i32,
    pub(crate) protocols: Arc<[Protocol]>,
    pub(crate) assignment: Bytes,
    /// Its JoinGroup that waits for an answer.
    pub(crate) join: Option<CorrelationId>,
    /// Its SyncGroup that waits for an answer.
    pub(crate) sync: Option<CorrelationId>,
    /// It has not been through a join phase yet.
    pub(crate) is_new: bool,
    pub(crate) timer: Option<TimerId>,
}

/// Members in the order in which they were added, found by id. Kafka's own order is that of a hash map.
#[derive(Clone, Debug, Default)]
pub(crate) struct Members {
    by_age: BTreeMap<u64, Member>,
    ages: BTreeMap<Arc<str>, u64>,
    added: u64,
    /// How many wait for the answer to a JoinGroup.
    joining: u64,
    /// How many list each protocol. One that a member lists twice counts twice, as in Kafka.
    protocols: BTreeMap<Arc<str>, u64>,
}

impl State {
    /// Kafka's name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Empty => "Empty",
            Self::PreparingRebalance => "PreparingRebalance",
            Self::CompletingRebalance => "CompletingRebalance",
            Self::Stable => "Stable",
            Self::Dead => "Dead",
        }
    }

    /// The one table of legal moves.
    #[must_use]
    pub const fn may_become(self, next: Self) -> bool {
        match next {
            Self::PreparingRebalance => {
                matches!(self, Self::Empty | Self::CompletingRebalance | Self::Stable)
            }
            Self::CompletingRebalance | Self::Empty => matches!(self, Self::PreparingRebalance),
            Self::Stable => matches!(self, Self::CompletingRebalance),
            Self::Dead => true,
        }
    }
}

impl Group {
    /// A group without members. `since` is the wall time in ms.
    pub(crate) fn new(id: Arc<str>, since: Option<i64>) -> Self {
        Self {
            id,
            generation: 0,
            born: 0,
            protocol_type: None,
            protocol: None,
            leader: None,
            members: Members::default(),
            statics: BTreeMap::new(),
            pending: BTreeMap::new(),
            unsynced: BTreeSet::new(),
            new_member_added: false,
            subscribed: None,
            join_timer: None,
            sync_timer: None,
            state: State::Empty,
            previous: State::Empty,
            since,
        }
    }

    pub(crate) const fn state(&self) -> State {
        self.state
    }

    /// Wall time in ms of the last change of state, if it is known.
    pub(crate) const fn since(&self) -> Option<i64> {
        self.since
    }

    /// The join phase began when the group was Empty.
    pub(crate) const fn is_initial(&self) -> bool {
        matches!(self.previous, State::Empty)
    }

    /// Moves to another state at a wall time. Every change of state goes through here, but for
    /// [`Group::restore`], which is no change: the group was in that state when it was stored.
    /// Returns whether it is a legal one; an illegal one changes nothing.
    #[must_use]
    pub(crate) fn transition(&mut self, next: State, at: i64) -> bool {
        let legal = self.state.may_become(next);
        if legal {
            self.previous = std::mem::replace(&mut self.state, next);
            self.since = Some(at);
        }
        legal
    }

    /// A group as it was stored: with members it is Stable.
    pub(crate) fn restore(&mut self) {
        if !self.members.is_empty() {
            self.state = State::Stable;
        }
    }

    /// Everybody has a parked JoinGroup, and no id is out.
    pub(crate) fn all_joined(&self) -> bool {
        self.members.joining == self.members.len() && self.pending.is_empty()
    }

    /// The longest rebalance timeout of its members, in ms.
    pub(crate) fn rebalance_timeout_ms(&self) -> u32 {
        let timeouts = self
            .members
            .iter()
            .map(|member| member.rebalance_timeout_ms);
        timeouts
            .max()
            .and_then(|longest| u32::try_from(longest).ok())
            .unwrap_or_default()
    }

    /// Whether a newcomer or a member with these protocols can take part.
    pub(crate) fn supports(&self, protocol_type: &str, protocols: &[Protocol]) -> bool {
        if self.state == State::Empty {
            return !protocol_type.is_empty() && !protocols.is_empty();
        }
        self.protocol_type.as_deref() == Some(protocol_type)
            && protocols
                .iter()
                .any(|protocol| self.members.all_support(&protocol.name))
    }

    /// Adds a member. The first one sets the protocol type, and leads if nobody does.
    pub(crate) fn add(&mut self, member: Member, protocol_type: &Arc<str>) {
        if let Some(instance) = &member.instance {
            self.statics.insert(instance.clone(), member.id.clone());
        }
        if self.members.is_empty() {
            self.protocol_type = Some(protocol_type.clone());
        }
        self.leader.get_or_insert_with(|| member.id.clone());
        self.pending.remove(&member.id);
        self.members.insert(member);
    }

    /// Takes a member, or an id that was given out, away. The oldest member takes a leader's office.
    pub(crate) fn remove(&mut self, id: &str) -> Option<Member> {
        let removed = self.members.remove(id);
        if let Some(instance) = removed.as_ref().and_then(|member| member.instance.as_ref()) {
            self.statics.remove(instance);
        }
        if self.leader.as_deref() == Some(id) {
            self.leader = self.members.iter().next().map(|oldest| oldest.id.clone());
        }
        self.pending.remove(id);
        self.unsynced.remove(id);
        removed
    }

    /// Gives a static member another id; everything else stays. Returns the timer of the old id.
    pub(crate) fn replace(&mut self, old: &str, id: &Arc<str>) -> Option<Option<TimerId>> {
        let mut member = self.members.remove(old)?;
        member.id = id.clone();
        member.is_new = false;
        let timer = member.timer.take();
        if let Some(instance) = &member.instance {
            self.statics.insert(instance.clone(), id.clone());
        }
        if self.leader.as_deref() == Some(old) {
            self.leader = Some(id.clone());
        }
        self.members.insert(member);
        Some(timer)
    }

    /// The assignment of each member.
    pub(crate) fn assignments(&self) -> BTreeMap<Arc<str>, Bytes> {
        let members = self.members.iter();
        members
            .map(|member| (member.id.clone(), member.assignment.clone()))
            .collect()
    }

    /// The protocol with the most votes among those that all support; each member votes for the
    /// first of its own. Kafka leaves a tie open; here it goes to the one that was voted for first.
    pub(crate) fn vote(&self) -> Option<Arc<str>> {
        let mut votes: Vec<(&Arc<str>, u64)> = Vec::new();
        for member in self.members.iter() {
            let mut own = member.protocols.iter().map(|protocol| &protocol.name);
            let Some(choice) = own.find(|name| self.members.all_support(name)) else {
                continue;
            };
            match votes.iter_mut().find(|(name, _)| *name == choice) {
                Some((_, count)) => *count += 1,
                None => votes.push((choice, 1)),
            }
        }
        let most = votes.iter().map(|(_, count)| *count).max()?;
        let winner = votes.into_iter().find(|(_, count)| *count == most)?;
        Some(winner.0.clone())
    }

    /// The topics of all members, if they are consumers whose metadata can be read.
    pub(crate) fn subscription(&self) -> Option<Arc<BTreeSet<Arc<str>>>> {
        if !self.is_consumer() {
            return None;
        }
        let mut all = BTreeSet::new();
        for member in self.members.iter() {
            let metadata = member.metadata(self.protocol.as_ref()?);
            let topics = Subscription::topics(&metadata).ok()?;
            all.extend(topics.into_iter().map(Arc::from));
        }
        Some(Arc::new(all))
    }

    /// Whether offsets of the topic are in use. Of consumers whose topics are not known, all are.
    pub(crate) fn is_subscribed(&self, topic: &str) -> bool {
        match &self.subscribed {
            Some(topics) => topics.contains(topic),
            None => self.is_consumer(),
        }
    }

    pub(crate) fn is_consumer(&self) -> bool {
        self.protocol_type.as_deref() == Some("consumer")
    }

    /// The members as the leader is told of them.
    pub(crate) fn for_leader(&self) -> Vec<JoinedMember> {
        let protocol = self.protocol.clone().unwrap_or_default();
        let members = self.members.iter().map(|member| JoinedMember {
            member_id: member.id.clone(),
            group_instance_id: member.instance.clone(),
            metadata: member.metadata(&protocol),
        });
        members.collect()
    }
}

impl Member {
    /// Its metadata for a protocol.
    pub(crate) fn metadata(&self, protocol: &str) -> Bytes {
        let found = self.protocols.iter().find(|own| *own.name == *protocol);
        found.map(|own| own.metadata.clone()).unwrap_or_default()
    }

    /// While a request of it waits it need not say that it is there, unless it is new.
    pub(crate) const fn is_excused(&self) -> bool {
        !self.is_new && (self.join.is_some() || self.sync.is_some())
    }
}

impl Members {
    pub(crate) fn len(&self) -> u64 {
        crate::base::cast::u64_of(self.by_age.len())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_age.is_empty()
    }

    /// How many wait for the answer to a JoinGroup.
    pub(crate) const fn joining(&self) -> u64 {
        self.joining
    }

    /// The oldest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Member> {
        self.by_age.values()
    }

    pub(crate) fn ids(&self) -> Vec<Arc<str>> {
        self.iter().map(|member| member.id.clone()).collect()
    }

    pub(crate) fn get(&self, id: &str) -> Option<&Member> {
        self.by_age.get(self.ages.get(id)?)
    }

    /// Changes a member; what it waits for and what it supports are counted anew.
    pub(crate) fn change<T>(
        &mut self,
        id: &str,
        change: impl FnOnce(&mut Member) -> T,
    ) -> Option<T> {
        let member = self.by_age.get_mut(self.ages.get(id)?)?;
        let (before, was_joining) = (member.protocols.clone(), member.join.is_some());
        let result = change(member);
        let (after, is_joining) = (member.protocols.clone(), member.join.is_some());
        self.joining = self.joining - u64::from(was_joining) + u64::from(is_joining);
        if !Arc::ptr_eq(&before, &after) {
            self.count(&before, false);
            self.count(&after, true);
        }
        Some(result)
    }

    fn insert(&mut self, member: Member) {
        self.count(&member.protocols, true);
        self.joining += u64::from(member.join.is_some());
        self.ages.insert(member.id.clone(), self.added);
        self.by_age.insert(self.added, member);
        self.added += 1;
    }

    fn remove(&mut self, id: &str) -> Option<Member> {
        let member = self.by_age.remove(&self.ages.remove(id)?)?;
        self.count(&member.protocols, false);
        self.joining -= u64::from(member.join.is_some());
        Some(member)
    }

    fn all_support(&self, protocol: &str) -> bool {
        self.protocols.get(protocol).copied().unwrap_or_default() == self.len()
    }

    fn count(&mut self, protocols: &Arc<[Protocol]>, more: bool) {
        for protocol in protocols.iter() {
            let count = self.protocols.entry(protocol.name.clone()).or_default();
            *count = if more {
                *count + 1
            } else {
                count.saturating_sub(1)
            };
            if *count == 0 {
                self.protocols.remove(&protocol.name);
            }
        }
    }
}
