//! What the group figure is drawn from: one group's consumers, partitions and coordinator.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_measure::ownership::Observed;
use orrery_model::assignor::Partition;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::{Consumer, Pause, State, partitions_of};
use orrery_model::protocol::api::consumer_group::{GroupType, TopicPartitions};
use orrery_model::protocol::api::{ApiKey, ErrorCode, is_failure};
use orrery_model::protocol::event::Event;
use orrery_model::protocol::group::{self as protocol, ResidentGroup};
use orrery_model::sim::{Simulation, System};
use orrery_scenario::Flavor;
use orrery_session::Trigger;
use orrery_session::view::inspect::{self, Activity, CoordinatorView};

use super::focus::{Focus, last_transition};
use super::layout::{CONSUMER, Layout, PARTITION};
use super::requests::TRAVEL_MS;

/// More partitions or consumers collapse: those with a problem come first, and the rest is a count.
pub const PARTITION_ROWS_MAX: usize = 12;
pub const MEMBER_ROWS_MAX: usize = 8;
/// How many of the latest requests are searched for those of the shown consumers.
const REQUESTS_SEARCHED: usize = 5_000;

/// One group at one time.
#[derive(Clone, Debug)]
pub struct GroupState {
    pub source: Source,
    pub members: Vec<Member>,
    pub partitions: Vec<PartitionState>,
    /// How many are not shown, and how many of those have a problem.
    pub other_members: (usize, usize),
    pub other_partitions: (usize, usize),
    /// The coordinator, and whether it is running.
    pub coordinator: Option<(Arc<str>, bool)>,
    pub group_type: GroupType,
    pub generation: Option<i32>,
    /// kaas: the higher generation that a former coordinator had in its memory.
    pub lost_generation: Option<i32>,
    /// The group's state before and after its last transition.
    pub states: [Option<protocol::GroupState>; 2],
    /// The cause of the last transition.
    pub trigger: Option<Trigger>,
    /// Whether a member id is shared or fenced.
    pub shows_member_ids: bool,
    pub focus: Focus,
}

/// Where a state comes from.
#[derive(Clone, Debug)]
pub enum Source {
    /// A group of a simulation.
    Simulated(Arc<Simulation>, Arc<str>),
    /// Admin tables. What they do not show is unknown, not absent.
    Described { summary: Message, shows_coordinator: bool, shows_owners: bool, shows_members: bool },
}

impl Source {
    pub(super) fn broker_name(&self, id: &str) -> String {
        match self {
            Self::Simulated(simulation, _) => Flavor::of(simulation.system()).broker_name(id),
            Self::Described { .. } => Flavor::Kafka.broker_name(id),
        }
    }
}

/// A simulated consumer, or a member of which only the coordinator's view is known.
#[derive(Clone, Debug)]
pub struct Member {
    pub id: Arc<str>,
    /// The member id, which is empty until the coordinator has issued one.
    pub member_id: Arc<str>,
    pub activity: Activity,
    /// What tables or a lab say in place of its activity.
    pub described: Option<Message>,
    pub is_simulated: bool,
    pub is_leader: bool,
    pub is_static: bool,
    pub is_cut_off: bool,
    pub has_crashed: bool,
    pub session: Option<Session>,
    /// When `max.poll.interval.ms` expires, and its value, if the consumer does not poll.
    pub poll_deadline: Option<(Millis, Millis)>,
    /// The request whose response the coordinator holds back.
    pub held: Option<ApiKey>,
    pub last_request: Option<Request>,
    /// The running broker that has answered its last FindCoordinator, and when.
    pub last_lookup: Option<(Arc<str>, Millis)>,
}

#[derive(Clone, Copy, Debug)]
pub struct Session {
    pub(super) end: Millis,
    /// The session timeout, or `None` if only the coordinator knows it.
    pub(super) timeout: Option<Millis>,
    /// Set while heartbeats keep renewing the session.
    pub(super) heartbeat_interval: Option<Millis>,
}

/// A request to the coordinator, or a FindCoordinator that has failed.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    pub(super) api: ApiKey,
    pub(super) arrives_at: Millis,
    pub(super) error: Option<&'static str>,
}

#[derive(Clone, Debug)]
pub struct PartitionState {
    pub partition: Partition,
    pub owners: Vec<Arc<str>>,
    /// The partition's owner according to the coordinator.
    pub assigned: Option<Arc<str>>,
    /// KIP-848: the partition's owner in the target assignment, if that is another member.
    pub target: Option<Arc<str>>,
    pub is_stalled: bool,
    /// The lag that a table or a lab gives.
    pub lag: Option<u64>,
}

type Assignment = BTreeMap<Partition, Arc<str>>;

impl GroupState {
    /// `events` are those that led to `simulation`.
    #[must_use]
    pub fn new(simulation: Arc<Simulation>, events: &[Event], id: &str) -> Self {
        Self::observed(simulation, events, id, None)
    }

    /// Like [`Self::new`], with what a lab has seen of the group's real consumers.
    #[must_use]
    pub fn observed(
        simulation: Arc<Simulation>,
        events: &[Event],
        id: &str,
        observed: Option<&Observed>,
    ) -> Self {
        let (cluster, system) = (simulation.cluster(), simulation.system());
        let resident = cluster.resident_group(id);
        let all = simulation.clients().iter().map(|(_, consumer)| consumer);
        let consumers: Vec<_> = all.filter(|consumer| *consumer.settings().group == *id).collect();
        let (mut members, names) =
            members(&simulation, id, &consumers, resident.as_deref(), observed);
        let mut partitions = partitions(&simulation, &consumers, resident.as_deref(), &names);
        for member in members
            .iter_mut()
            .filter(|member| !member.is_simulated && member.activity == Activity::Reading)
        {
            if partitions.iter().all(|partition| partition.assigned.as_ref() != Some(&member.id))
                && !partitions.is_empty()
            {
                member.activity = Activity::Idle;
            }
        }
        if let Some(observed) = observed {
            super::observed::apply(observed, simulation.now(), &mut members, &mut partitions);
        }
        if members.len() > MEMBER_ROWS_MAX {
            members.order_by_key(Member::is_gone);
        }
        let is_fenced = members.iter().any(|member| member.activity == Activity::Fenced);
        let (states, trigger) = last_transition(events, id, cluster.group_state(id));
        let generation = resident.as_ref().map(|group| group.generation());
        drop(resident);
        let kaas = system.kaas().ok();
        let lost = kaas.and_then(|kaas| inspect::lost_generation(kaas, events, id));
        let mut state = Self {
            members,
            partitions,
            other_members: (0, 0),
            other_partitions: (0, 0),
            shows_member_ids: is_fenced || shares_a_member_id(&simulation, id),
            coordinator: cluster.coordinator(id).map(|broker| {
                (broker.into(), cluster.live_brokers().iter().any(|live| **live == *broker))
            }),
            group_type: inspect::group_type(system, events, id),
            generation,
            lost_generation: lost.filter(|_| lost > generation),
            states,
            trigger,
            focus: Focus::default(),
            source: Source::Simulated(simulation.clone(), id.into()),
        };
        state.collapse(PARTITION_ROWS_MAX, MEMBER_ROWS_MAX);
        add_last_requests(&simulation, cluster.coordinator(id), &mut state.members);
        state
    }

    /// The state with as many rows as its layout has room for.
    pub(super) fn within(&self, layout: &Layout) -> Self {
        let has_rest = (self.other_partitions.0 > 0, self.other_members.0 > 0);
        let (rows, cards) = (self.partitions.len(), self.members.len());
        let mut state = self.clone();
        state.collapse(
            layout.capacity(layout.partitions, PARTITION.0, rows, has_rest.0),
            layout.capacity(layout.members, CONSUMER.0, cards, has_rest.1),
        );
        state
    }

    fn collapse(&mut self, rows: usize, cards: usize) {
        let (partitions, others) = (&mut self.partitions, &mut self.other_partitions);
        let rows = (PARTITION_ROWS_MAX / 2, rows);
        collapse(partitions, others, rows, PartitionState::has_problem);
        let cards = (MEMBER_ROWS_MAX / 2, cards);
        collapse(&mut self.members, &mut self.other_members, cards, |member| {
            member.activity > Activity::Idle && !member.is_gone()
        });
    }

    pub(super) fn has_targets(&self) -> bool {
        self.group_type == GroupType::Consumer && !self.is_described()
    }

    pub(super) fn waiting_for(&self, now: Millis) -> Message {
        match &self.source {
            Source::Simulated(simulation, id) => inspect::waiting_for(simulation, id, now),
            Source::Described { summary, .. } => summary.clone(),
        }
    }

    pub(super) const fn is_described(&self) -> bool {
        matches!(self.source, Source::Described { .. })
    }

    pub(super) fn partition_rows(&self) -> usize {
        self.partitions.len().max(1) + usize::from(self.other_partitions.0 > 0)
    }

    pub(super) fn member_rows(&self) -> usize {
        self.members.len() + usize::from(self.other_members.0 > 0)
    }
}

impl Member {
    /// Whether the consumer has stopped and left the group.
    pub(super) fn is_gone(&self) -> bool {
        self.activity == Activity::Stopped && self.session.is_none()
    }
}

impl PartitionState {
    pub(super) fn has_problem(&self) -> bool {
        self.owners.len() != 1 || self.is_stalled || self.target.is_some()
    }
}

impl Session {
    /// The time since the last heartbeat, assuming that heartbeats have continued until `now`.
    pub(super) fn since_heartbeat(self, now: Millis) -> Option<Millis> {
        let elapsed = now.saturating_sub(self.end.saturating_sub(self.timeout?));
        elapsed.checked_rem(self.heartbeat_interval?)
    }

    pub(super) fn left(self, now: Millis) -> Millis {
        match self.since_heartbeat(now).zip(self.timeout) {
            Some((since, timeout)) => timeout.saturating_sub(since),
            None => self.end.saturating_sub(now),
        }
    }
}

/// Whether two running consumers of a group have one member id.
pub(super) fn shares_a_member_id(simulation: &Simulation, group: &str) -> bool {
    let all = simulation.clients().iter().map(|(_, consumer)| consumer);
    let running = all
        .filter(|consumer| *consumer.settings().group == *group && consumer.state() != State::Dead);
    let mut seen = BTreeSet::new();
    running.map(Consumer::member_id).any(|id| !id.is_empty() && !seen.insert(id))
}

/// Keeps at most `rows` rows in their order, one of them for the count of the `others`.
/// A list of healthy rows says little, so it has only the `usual` number.
fn collapse<T>(
    items: &mut Vec<T>,
    others: &mut (usize, usize),
    (usual, rows): (usize, usize),
    has_problem: impl Fn(&T) -> bool,
) {
    if items.len() + usize::from(others.0 > 0) <= rows {
        return;
    }
    let problems = items.iter().filter(|item| has_problem(item)).count();
    let shown = problems.max(usual).min(rows - 1);
    others.0 += items.len() - shown;
    others.1 += problems.saturating_sub(shown);
    let mut quotas = [shown.saturating_sub(problems), shown];
    items.retain(|item| {
        let [healthy, troubled] = &mut quotas;
        let quota = if has_problem(item) { troubled } else { healthy };
        quota.checked_sub(1).map(|rest| *quota = rest).is_some()
    });
}

/// The members, and the name of each by member id.
fn members(
    simulation: &Simulation,
    id: &str,
    consumers: &[&Consumer],
    group: Option<&dyn ResidentGroup>,
    observed: Option<&Observed>,
) -> (Vec<Member>, BTreeMap<Arc<str>, Arc<str>>) {
    let view = CoordinatorView::new(simulation.system(), id);
    let sessions = inspect::session_ends(simulation.system(), id);
    let known = group.map(ResidentGroup::members).unwrap_or_default().into_iter();
    let mut known: BTreeMap<_, _> = known.map(|member| (member.id.clone(), member)).into_map();
    let leader = group.and_then(ResidentGroup::leader).filter(|leader| !leader.is_empty());
    let (mut members, mut names) = (Vec::new(), BTreeMap::new());
    for consumer in consumers {
        let (settings, activity) = (consumer.settings(), view.activity(consumer));
        let client_id = settings.client_id.as_ref().unwrap_or(consumer.id());
        // A consumer learns its member id only from the response to its first join.
        let is_joining = |member: &&protocol::Member<'_>| {
            member.client_id == client_id && member.pending_request.is_some()
        };
        let member_id = if consumer.member_id().is_empty() {
            known.values().find(is_joining).map(|member| member.id.clone()).unwrap_or_default()
        } else {
            consumer.member_id().clone()
        };
        let held = known.remove(&member_id).and_then(|member| member.pending_request);
        let is_cut_off = simulation.clients().is_cut_off(consumer);
        let beats = matches!(activity, Activity::Reading | Activity::Idle | Activity::Stalled)
            && !is_cut_off;
        let poll_interval = Millis::from(settings.max_poll_interval_ms);
        members.push(Member {
            id: consumer.id().clone(),
            member_id: consumer.member_id().clone(),
            activity,
            described: None,
            is_simulated: true,
            is_leader: leader == Some(&*member_id),
            is_static: settings.instance.is_some(),
            is_cut_off,
            has_crashed: false,
            session: sessions.get(&member_id).map(|end| Session {
                end: *end,
                timeout: Some(session_timeout(simulation.system(), consumer)),
                heartbeat_interval: beats.then(|| consumer.heartbeat_interval_ms().into()),
            }),
            poll_deadline: match consumer.paused() {
                Some((Pause::Poll, since)) if activity == Activity::Stalled => {
                    Some((since + poll_interval, poll_interval))
                }
                _ => None,
            },
            held,
            last_request: None,
            last_lookup: None,
        });
        names.insert(member_id, consumer.id().clone());
    }
    let is_stable = group.is_some_and(|group| group.state() == protocol::GroupState::Stable);
    for (member_id, member) in known {
        let is_ambiguous = members.iter().any(|other| other.id == *member.client_id);
        let mut seen = observed.iter().flat_map(|observed| &observed.members);
        let seen = seen.find(|seen| seen.id == member_id);
        let name = if let Some(seen) =
            seen.filter(|seen| members.iter().all(|other| other.id != seen.name))
        {
            seen.name.clone()
        } else if is_ambiguous || member.client_id.is_empty() {
            member_id.clone()
        } else {
            member.client_id.clone()
        };
        let was_simulated = simulation.clients().get(member.client_id).is_some();
        members.push(Member {
            id: name.clone(),
            member_id: member_id.clone(),
            activity: match (was_simulated, is_stable) {
                (true, _) => Activity::Stopped,
                (false, true) => Activity::Reading,
                (false, false) => Activity::Joining,
            },
            described: None,
            is_simulated: false,
            is_leader: leader == Some(&*member_id),
            is_static: member.instance.is_some(),
            is_cut_off: false,
            has_crashed: false,
            session: sessions.get(&member_id).map(|end| Session {
                end: *end,
                timeout: None,
                heartbeat_interval: None,
            }),
            poll_deadline: None,
            held: member.pending_request,
            last_request: None,
            last_lookup: None,
        });
        names.insert(member_id, name);
    }
    members.order_by_cached_key(|member| natural_key(&member.id));
    (members, names)
}

fn session_timeout(system: &System, consumer: &Consumer) -> Millis {
    Millis::from(match (system, consumer.member_state()) {
        (System::Kafka(cluster), Some(_)) => cluster.consumer_session_timeout_ms(),
        _ => consumer.settings().session_timeout_ms,
    })
}

fn partitions(
    simulation: &Simulation,
    consumers: &[&Consumer],
    group: Option<&dyn ResidentGroup>,
    names: &BTreeMap<Arc<str>, Arc<str>>,
) -> Vec<PartitionState> {
    let (assigned, target) = group.map(|group| assignments(group, names)).unwrap_or_default();
    let mut topics: Vec<_> =
        consumers.iter().flat_map(|consumer| consumer.subscription()).collect();
    topics.extend(assigned.keys().map(|partition| partition.topic.clone()));
    super::sort_for_colours(&mut topics);
    let mut owners = BTreeMap::<_, Vec<_>>::new();
    for consumer in consumers {
        for partition in consumer.consumed() {
            owners.entry(partition).or_default().push(*consumer);
        }
    }
    let all = topics
        .iter()
        .flat_map(|topic| partitions_of(topic, simulation.cluster().partition_counts()));
    let state = |partition: Partition| {
        let readers = owners.get(&partition).map_or(&[][..], Vec::as_slice);
        let assigned = assigned.get(&partition);
        PartitionState {
            owners: if consumers.is_empty() {
                assigned.into_iter().cloned().collect()
            } else {
                readers.iter().map(|consumer| consumer.id().clone()).collect()
            },
            is_stalled: readers.iter().any(|consumer| !consumer.is_processing()),
            target: target.get(&partition).filter(|target| Some(*target) != assigned).cloned(),
            assigned: assigned.cloned(),
            lag: None,
            partition,
        }
    };
    all.map(state).collect()
}

/// The coordinator's current and target assignment.
fn assignments(
    group: &dyn ResidentGroup,
    names: &BTreeMap<Arc<str>, Arc<str>>,
) -> (Assignment, Assignment) {
    let (mut current, mut target) = (Assignment::new(), Assignment::new());
    let add = |assignment: &mut Assignment,
               member: &str,
               topic: &Arc<str>,
               indexes: &mut dyn Iterator<Item = &i32>| {
        for (partition, name) in indexes.zip(names.get(member).into_iter().cycle()) {
            assignment
                .insert(Partition { topic: topic.clone(), partition: *partition }, name.clone());
        }
    };
    let add_all = |assignment: &mut Assignment, member: &str, topics: &TopicPartitions| {
        for (topic, indexes) in topics {
            add(assignment, member, &topic.name, &mut indexes.iter());
        }
    };
    let Some(described) = group.consumer_group() else {
        for (member, topics) in group.assigned_partitions() {
            for (topic, indexes) in &topics {
                let topic = topic.as_str().into();
                add(&mut current, &member, &topic, &mut indexes.iter());
            }
        }
        return (current, target);
    };
    for member in &described.members {
        add_all(&mut current, &member.member_id, &member.assignment);
        add_all(&mut current, &member.member_id, &member.revoking);
        add_all(&mut target, &member.member_id, &member.target_assignment);
    }
    (current, target)
}

fn add_last_requests(simulation: &Simulation, coordinator: Option<&str>, members: &mut [Member]) {
    let running = simulation.cluster().live_brokers();
    for member in members {
        let consumer = simulation.clients().get(&member.id);
        let client = consumer
            .and_then(|consumer| consumer.settings().client_id.as_ref())
            .unwrap_or(&member.id);
        let requests = || {
            let recent = simulation.network().requests().rev().take(REQUESTS_SEARCHED);
            recent.filter(|sent| sent.client == *client)
        };
        member.last_lookup = requests()
            .take_while(|sent| simulation.now() < sent.arrives_at + TRAVEL_MS)
            .find(|sent| sent.api == ApiKey::FindCoordinator && sent.error == Some(ErrorCode::None))
            .filter(|sent| running.contains(&sent.broker))
            .map(|sent| (sent.broker.clone(), sent.arrives_at));
        let last = requests().next().filter(|sent| match sent.api {
            ApiKey::FindCoordinator => sent.error.is_some_and(|error| error != ErrorCode::None),
            _ => Some(&*sent.broker) == coordinator,
        });
        member.last_request = last.map(|sent| Request {
            api: sent.api,
            arrives_at: sent.arrives_at,
            error: sent
                .error
                .filter(|error| *error != ErrorCode::None)
                .map(ErrorCode::as_str)
                .filter(|error| is_failure(error)),
        });
    }
}
