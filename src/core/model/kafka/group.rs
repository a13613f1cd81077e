//! The in-memory state of a classic group: state machine, members and protocol selection.
//!
//! Source: Apache Kafka 4.4.0, ClassicGroup.java, ClassicGroupState.java, ClassicGroupMember.java.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::collect::Collect;
use crate::base::lookup::Lookup;
use crate::base::time::TimerId;
use crate::protocol::api::{Bytes, JoinedMember, Protocol};
use crate::protocol::consumer_protocol::Subscription;
use crate::protocol::group::GroupState;
use crate::protocol::handler::CorrelationId;

/// A group in memory.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct Group {
    pub(crate) id: Arc<str>,
    pub(crate) generation: i32,
    /// The partition's log position when the group was created. Reads see the group only after a
    /// later record.
    pub(crate) created_at_position: u64,
    /// Set by the first member. `None` for a group that only stores offsets.
    pub(crate) protocol_type: Option<Arc<str>>,
    pub(crate) protocol: Option<Arc<str>>,
    pub(crate) leader: Option<Arc<str>>,
    pub(crate) members: Members,
    /// The member id of each static member, by instance id.
    pub(crate) static_members: BTreeMap<Arc<str>, Arc<str>>,
    /// Pending members: ids that were issued but not yet used to join, with their expiry timers.
    pub(crate) pending: BTreeMap<Arc<str>, TimerId>,
    /// The members that have not sent SyncGroup in this generation.
    pub(crate) unsynced: BTreeSet<Arc<str>>,
    /// Whether a member was added during the current step of the initial delay.
    pub(crate) new_member_added: bool,
    /// The union of the members' subscriptions, if known.
    pub(crate) subscribed: Option<Arc<BTreeSet<Arc<str>>>>,
    pub(crate) join_timer: Option<TimerId>,
    pub(crate) sync_timer: Option<TimerId>,
    state: GroupState,
    previous: GroupState,
    /// The Unix time in ms of the last state change.
    since: Option<i64>,
}

/// A member of a group.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct Member {
    pub(crate) id: Arc<str>,
    pub(crate) instance: Option<Arc<str>>,
    pub(crate) client_id: Arc<str>,
    pub(crate) rebalance_timeout_ms: i32,
    pub(crate) session_timeout_ms: i32,
    pub(crate) protocols: Arc<[Protocol]>,
    pub(crate) assignment: Bytes,
    /// The member's pending JoinGroup.
    pub(crate) join: Option<CorrelationId>,
    /// The member's pending SyncGroup.
    pub(crate) sync: Option<CorrelationId>,
    /// Whether the member has yet to complete a join phase.
    pub(crate) is_new: bool,
    pub(crate) timer: Option<TimerId>,
}

/// The members in insertion order, indexed by id. Kafka iterates them in hash map order.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct Members {
    /// Checkpoints share the unchanged members, and the indexes while no member joins or leaves.
    by_age: BTreeMap<u64, Arc<Member>>,
    ages: Arc<Lookup<Arc<str>, u64>>,
    added: u64,
    /// The number of members with a pending JoinGroup.
    joining: u64,
    /// The number of members that support each protocol. A protocol listed twice counts twice, as
    /// in Kafka.
    protocols: Arc<BTreeMap<Arc<str>, u64>>,
}

impl GroupState {
    /// Returns whether a classic group can change to `next`.
    pub(super) const fn may_become(self, next: Self) -> bool {
        match next {
            Self::PreparingRebalance => {
                matches!(self, Self::Empty | Self::CompletingRebalance | Self::Stable)
            }
            Self::CompletingRebalance | Self::Empty => matches!(self, Self::PreparingRebalance),
            Self::Stable => matches!(self, Self::CompletingRebalance),
            Self::Dead => true,
            Self::Assigning | Self::Reconciling => false,
        }
    }
}

impl Group {
    /// Creates an Empty group. `since` is the Unix time in ms of its last state change.
    pub(crate) fn new(id: Arc<str>, since: Option<i64>) -> Self {
        Self {
            id,
            generation: 0,
            created_at_position: 0,
            protocol_type: None,
            protocol: None,
            leader: None,
            members: Members::default(),
            static_members: BTreeMap::new(),
            pending: BTreeMap::new(),
            unsynced: BTreeSet::new(),
            new_member_added: false,
            subscribed: None,
            join_timer: None,
            sync_timer: None,
            state: GroupState::Empty,
            previous: GroupState::Empty,
            since,
        }
    }

    pub(crate) const fn state(&self) -> GroupState {
        self.state
    }

    /// Returns the Unix time in ms of the last state change, if known.
    pub(crate) const fn since(&self) -> Option<i64> {
        self.since
    }

    /// Returns whether the previous state was Empty, so that the initial delay applies.
    pub(crate) const fn is_initial(&self) -> bool {
        matches!(self.previous, GroupState::Empty)
    }

    /// Changes the state at Unix time `at` in ms. An invalid transition changes nothing and returns
    /// `false`.
    ///
    /// Only [`Group::restore`] sets the state without going through here.
    #[must_use]
    pub(crate) fn transition(&mut self, next: GroupState, at: i64) -> bool {
        let legal = self.state.may_become(next);
        if legal {
            self.previous = std::mem::replace(&mut self.state, next);
            self.since = Some(at);
        }
        legal
    }

    /// Sets the state of a group loaded from the log: Stable if it has members.
    pub(crate) fn restore(&mut self) {
        if !self.members.is_empty() {
            self.state = GroupState::Stable;
        }
    }

    /// Returns whether every member has sent JoinGroup and there are no pending members.
    pub(crate) fn all_joined(&self) -> bool {
        self.members.joining == self.members.len() && self.pending.is_empty()
    }

    /// Returns the longest rebalance timeout of any member.
    pub(crate) fn rebalance_timeout_ms(&self) -> u32 {
        let timeouts = self.members.iter().map(|member| member.rebalance_timeout_ms);
        timeouts.max().and_then(|longest| u32::try_from(longest).ok()).unwrap_or_default()
    }

    /// Returns whether a member with these protocols is compatible with the group.
    pub(crate) fn supports(&self, protocol_type: &str, protocols: &[Protocol]) -> bool {
        if self.state == GroupState::Empty {
            return !protocol_type.is_empty() && !protocols.is_empty();
        }
        self.protocol_type.as_deref() == Some(protocol_type)
            && protocols.iter().any(|protocol| self.members.all_support(&protocol.name))
    }

    /// Adds a member, which becomes leader if there is none. The first member sets the protocol
    /// type.
    pub(crate) fn add(&mut self, member: Member, protocol_type: &Arc<str>) {
        if let Some(instance) = &member.instance {
            self.static_members.insert(instance.clone(), member.id.clone());
        }
        if self.members.is_empty() {
            self.protocol_type = Some(protocol_type.clone());
        }
        self.leader.get_or_insert_with(|| member.id.clone());
        self.pending.remove(&member.id);
        self.members.insert(member);
    }

    /// Removes a member or pending member. The oldest member replaces a removed leader.
    pub(crate) fn remove(&mut self, id: &str) -> Option<Member> {
        let removed = self.members.remove(id);
        if let Some(instance) = removed.as_ref().and_then(|member| member.instance.as_ref()) {
            self.static_members.remove(instance);
        }
        if self.leader.as_deref() == Some(id) {
            self.leader = self.members.iter().next().map(|oldest| oldest.id.clone());
        }
        self.pending.remove(id);
        self.unsynced.remove(id);
        removed
    }

    /// Gives a static member a new member id. Returns its previous session timer, or `None` if
    /// `old` is unknown.
    pub(crate) fn replace(&mut self, old: &str, id: &Arc<str>) -> Option<Option<TimerId>> {
        let mut member = self.members.remove(old)?;
        member.id = id.clone();
        member.is_new = false;
        let timer = member.timer.take();
        if let Some(instance) = &member.instance {
            self.static_members.insert(instance.clone(), id.clone());
        }
        if self.leader.as_deref() == Some(old) {
            self.leader = Some(id.clone());
        }
        self.members.insert(member);
        Some(timer)
    }

    /// Returns the assignments by member id.
    pub(crate) fn assignments(&self) -> BTreeMap<Arc<str>, Bytes> {
        let members = self.members.iter();
        members.map(|member| (member.id.clone(), member.assignment.clone())).into_map()
    }

    /// Selects the protocol with the most votes. Each member votes for its first protocol that all
    /// members support.
    ///
    /// Kafka does not define how ties are broken. Here the protocol that was voted for first wins.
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

    /// Returns the union of the members' subscriptions, if this is a consumer group and all of them
    /// decode.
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

    /// Returns whether the group subscribes to `topic`. A consumer group with an unknown
    /// subscription counts as subscribed to every topic.
    pub(crate) fn is_subscribed(&self, topic: &str) -> bool {
        match &self.subscribed {
            Some(topics) => topics.contains(topic),
            None => self.is_consumer(),
        }
    }

    pub(crate) fn is_consumer(&self) -> bool {
        self.protocol_type.as_deref() == Some("consumer")
    }

    /// Builds the member list of the leader's JoinGroup response.
    pub(crate) fn leader_member_list(&self) -> Vec<JoinedMember> {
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
    /// Returns the member's metadata for a protocol.
    pub(crate) fn metadata(&self, protocol: &str) -> Bytes {
        let found = self.protocols.iter().find(|own| *own.name == *protocol);
        found.map(|own| own.metadata.clone()).unwrap_or_default()
    }

    /// Returns whether a pending request keeps the session alive. This does not apply to new
    /// members.
    pub(crate) const fn is_kept_alive(&self) -> bool {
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

    /// Returns the number of members with a pending JoinGroup.
    pub(crate) const fn joining(&self) -> u64 {
        self.joining
    }

    /// Iterates over the members, oldest first.
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = &Member> {
        self.by_age.values().map(Arc::as_ref)
    }

    pub(crate) fn ids(&self) -> Vec<Arc<str>> {
        self.iter().map(|member| member.id.clone()).collect()
    }

    pub(crate) fn get(&self, id: &str) -> Option<&Member> {
        self.by_age.get(self.ages.get(id)?).map(Arc::as_ref)
    }

    /// Updates a member, keeping the join and protocol counts consistent.
    pub(crate) fn change<T>(
        &mut self,
        id: &str,
        change: impl FnOnce(&mut Member) -> T,
    ) -> Option<T> {
        let member = Arc::make_mut(self.by_age.get_mut(self.ages.get(id)?)?);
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
        Arc::make_mut(&mut self.ages).insert(member.id.clone(), self.added);
        self.by_age.insert(self.added, Arc::new(member));
        self.added += 1;
    }

    fn remove(&mut self, id: &str) -> Option<Member> {
        let age = Arc::make_mut(&mut self.ages).remove(id)?;
        let member = Arc::unwrap_or_clone(self.by_age.remove(&age)?);
        self.count(&member.protocols, false);
        self.joining -= u64::from(member.join.is_some());
        Some(member)
    }

    fn all_support(&self, protocol: &str) -> bool {
        self.protocols.get(protocol).copied().unwrap_or_default() == self.len()
    }

    fn count(&mut self, protocols: &Arc<[Protocol]>, more: bool) {
        for protocol in protocols.iter() {
            let count =
                Arc::make_mut(&mut self.protocols).entry(protocol.name.clone()).or_default();
            *count = if more { *count + 1 } else { count.saturating_sub(1) };
            if *count == 0 {
                Arc::make_mut(&mut self.protocols).remove(&protocol.name);
            }
        }
    }
}
