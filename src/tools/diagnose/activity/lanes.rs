//! Follows the state of each consumer, and that of the group at its coordinator.

use std::collections::BTreeMap;

use orrery_input::log::{Field, Kind, Signal};

use crate::Role;
use crate::finding::SKEW_MS;
use crate::group::Group;
use crate::names::Names;
use crate::seen::Holding;
use crate::timeline::Entry;

/// Errors that are further apart do not show one lasting fault.
const FAULT_GAP_MS: i64 = 60_000;

/// What a line shows, least harmful first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum State {
    Unknown,
    Member,
    Stable,
    Empty,
    Left,
    Rebalancing,
    Failing,
    NoCoordinator,
    Out,
}

#[derive(Clone, Debug)]
pub struct Period {
    pub state: State,
    pub from: i64,
    pub to: i64,
    /// The consumer's last assignment: the number of partitions, and the names of the first.
    pub partitions: Option<(usize, Vec<String>)>,
}

#[derive(Clone, Debug, Default)]
pub struct Lane {
    /// `None` for the brokers, and empty for a consumer without a name.
    pub name: Option<String>,
    pub file: String,
    pub periods: Vec<Period>,
    /// Whether the timer is this consumer's.
    pub has_timer: bool,
}

impl Lane {
    /// Continues the last period up to a line, which may begin another.
    pub(super) fn add(&mut self, at: i64, state: Option<State>, held: Option<&Holding<'_>>) {
        let mut partitions = held.and_then(Holding::listed);
        // A coordinator that is lost again at once has not ended the outage.
        if let [.., outage, found] = &self.periods[..]
            && state == Some(outage.state)
            && (outage.state, found.state) == (State::NoCoordinator, State::Unknown)
            && at - found.from <= SKEW_MS
        {
            self.periods.pop();
        }
        if let Some(last) = self.periods.last_mut() {
            let is_fault = matches!(last.state, State::Failing | State::NoCoordinator);
            let lasts = !is_fault || state.is_some() && at - last.to <= FAULT_GAP_MS;
            if lasts && state != Some(State::Unknown) {
                last.to = at;
            }
            let is_same =
                state == Some(last.state) && (held.is_none() || partitions == last.partitions);
            if state.is_none() || lasts && is_same {
                return;
            } else if held.is_none() {
                partitions.clone_from(&last.partitions);
            }
        }
        let (from, to) = (at, at);
        self.periods.extend(state.map(|state| Period { state, from, to, partitions }));
    }
}

/// The state of the consumer that a line is about, given the one before it.
pub(super) fn state(line: &Entry<'_>, role: Role, before: Option<State>) -> Option<State> {
    use Signal as S;
    Some(match line.signal() {
        S::Joined | S::Stable | S::Added => State::Member,
        _ if line.kind() == Some(Kind::Assignment) => State::Member,
        S::Started => State::Unknown,
        S::Joining => State::Rebalancing,
        _ if before == Some(State::Out) => return None,
        S::Left | S::LeftWithoutReason => State::Left,
        S::Revoking | S::RebalanceInProgress if before != Some(State::Left) => State::Rebalancing,
        S::Stopping | S::SessionEnded if before == Some(State::Member) => State::Unknown,
        _ if role >= Role::Harmless => return None,
        signal if signal.ends_membership() || line.is_fatal => State::Out,
        S::PartitionsLost | S::GaveUp | S::GroupFull | S::InstanceUnreleased => State::Out,
        S::InconsistentProtocol | S::InvalidSessionTimeout | S::UnsupportedProtocol => State::Out,
        S::CoordinatorLost | S::CoordinatorDown | S::NotCoordinator => State::NoCoordinator,
        S::Redirected | S::NotAvailable | S::Loading => State::NoCoordinator,
        S::CoordinatorFound => return None,
        S::MetadataChanged | S::PartitionsChanged | S::SubscriptionChanged => return None,
        S::OffsetFound | S::MemberIdRequired | S::TopicIdChanged | S::Routine => return None,
        _ if line.is_from_broker() || role == Role::Consequence => return None,
        _ => before.filter(|state| *state == State::NoCoordinator).unwrap_or(State::Failing),
    })
}

pub(super) fn group_state(line: &Entry<'_>) -> Option<State> {
    Some(match line.signal() {
        Signal::Stable => State::Stable,
        Signal::Empty => State::Empty,
        Signal::WriteFailed | Signal::WriteRejected | Signal::NoOffsetsTopic => State::Failing,
        Signal::GroupUnloaded | Signal::GroupDeleted => State::Unknown,
        _ if line.kind() == Some(Kind::Preparing) => State::Rebalancing,
        _ => return None,
    })
}

/// A broker's line is on the lane of the consumer that logged its member id, or else on a lane for that id.
pub(super) fn of(
    group: &Group<'_>,
    time: impl Fn(&Entry<'_>) -> i64,
    expiry: Option<usize>,
    names: &Names<'_>,
) -> Vec<Lane> {
    let (mut clients, mut writers) = (BTreeMap::new(), BTreeMap::new());
    for line in group.entries.iter().filter(|line| !line.is_from_broker()) {
        if let Some(client) = line.event.get(Field::Client) {
            let only = clients.entry(line.process_key()).or_insert(Some(client));
            only.take_if(|only| *only != client);
        }
        writers.extend(line.member.map(|member| (member, line)));
    }
    let (mut lanes, mut brokers) = (BTreeMap::<_, (Lane, Holding<'_>)>::new(), Lane::default());
    for line in &group.entries {
        let mut own = line;
        if line.is_from_broker() {
            brokers.add(time(line), group_state(line), None);
            let Some(member) = line.member else { continue };
            own = writers.get(member).unwrap_or(&line);
        }
        let sole = clients.get(&own.process_key());
        let key = match (own.event.get(Field::Client), sole) {
            _ if own.is_from_broker() => (own.member, None),
            // Any of the process' consumers may have written it.
            (None, Some(None)) => continue,
            (id, only) => (id.or(only.copied().flatten()), Some(own.process_key())),
        };
        let (lane, held) = lanes.entry(key).or_default();
        if lane.name.as_ref().is_none_or(String::is_empty) {
            lane.name = Some(key.0.or(own.client()).unwrap_or_default().to_owned());
            lane.file = names.file(own.file);
        }
        // The lines before this one were only counted.
        if line.count > 1 {
            lane.add(time(line), Some(State::Unknown), None);
        }
        let before = lane.periods.last().map(|last| last.state);
        if line.signal() == Signal::CoordinatorFound && before == Some(State::NoCoordinator) {
            lane.add(time(line), before, None);
            lane.add(time(line), Some(State::Unknown), None);
        }
        let state = state(line, group.role(line), before);
        match state {
            Some(State::Out | State::Left) => *held = Holding::default(),
            _ => held.update(line),
        }
        let held = (state == Some(State::Member)).then_some(&*held);
        lane.add(time(line), state, held);
        lane.has_timer |= expiry == Some(line.id);
    }
    let lanes = lanes.into_values().map(|(lane, _)| lane);
    lanes.chain([brokers]).collect()
}
