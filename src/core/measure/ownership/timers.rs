//! Finds the timers that explain why partitions were not consumed.

use std::collections::BTreeSet;

use orrery_model::base::time::Millis;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::event::{Cause, Event, EventKind};

use super::{Interval, Ownership, Row};

/// More waits than this cannot be labelled.
const WAITS_MAX: usize = 500;
/// With a default heartbeat interval, a consumer learns within this time that a new coordinator does not know it.
const REJOIN_MS_MAX: Millis = 5_000;
/// A refresh within `retry.backoff.max.ms` may be the retry for a missing topic.
const RETRY_MS_MAX: Millis = 1_000;

/// A part of an interruption that lasted until a timer expired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerWait {
    /// When the interruption began, or the previous timer in it expired.
    pub start: Millis,
    /// When the timer expired.
    pub end: Millis,
    /// The setting that determines the timer, or [`Self::COORDINATOR_MOVED`].
    pub setting: &'static str,
}

impl TimerWait {
    /// The consumers rejoined at a new coordinator, and no timer of theirs explains the time.
    pub const COORDINATOR_MOVED: &'static str = "coordinator-moved";
    /// The group's leader had not learned of new partitions.
    pub const METADATA: &'static str = "metadata.max.age.ms";

    /// Whether `event` is the expiry of a session that neither starts nor ends a rebalance.
    #[must_use]
    pub fn is_incidental(event: &Event, events: &[Event]) -> bool {
        use EventKind::{GroupEpochBumped, StateChanged};
        event.because.timer() == Some(Timer::Session)
            && !(events.iter())
                .skip(events.partition_point(|other| other.at < event.at))
                .take_while(|other| other.at == event.at)
                .filter(|other| other.group == event.group)
                .any(|other| matches!(other.what, StateChanged { .. } | GroupEpochBumped { .. }))
    }
}

pub(super) fn waits(ownership: &Ownership, events: &[Event], group: &str) -> Vec<TimerWait> {
    let intervals = ownership.rows.iter().flat_map(|row| ownership.intervals(row));
    let mut gaps: Vec<Interval> =
        intervals.filter(|interval| interval.consumption.is_interrupted()).collect();
    let of_group = events.iter().filter(|event| event.group.as_deref() == Some(group));
    let (mut expiries, mut protocols, mut last_start) = (Vec::new(), Protocols::default(), 0);
    let mut refreshes = Vec::new();
    for event in of_group {
        protocols.update(event);
        last_start = if event.what == EventKind::ClientStarted { event.at } else { last_start };
        if event.because.timer() == Some(Timer::Metadata) && protocols.is_classic(event) {
            refreshes.push(TimerWait { start: 0, end: event.at, setting: TimerWait::METADATA });
        }
        if let Some(setting) = setting(event, protocols.is_classic(event))
            && !TimerWait::is_incidental(event, events)
        {
            // Only a timeout can have been running since before the latest consumer started.
            let start = if setting.ends_with("timeout.ms") || setting == "max.poll.interval.ms" {
                0
            } else {
                last_start
            };
            expiries.push(TimerWait { start, end: event.at, setting });
        }
    }
    expiries.dedup();
    let (heartbeats, timeouts): (Vec<_>, Vec<_>) =
        expiries.into_iter().partition(|expiry| expiry.setting.ends_with("heartbeat.interval.ms"));
    // A timeout in the gap of a new partition is not its cause if a refresh follows.
    let last = |expiries: &[TimerWait], gap: &Interval| {
        let ends = expiries.iter().take(WAITS_MAX).map(|expiry| expiry.end);
        ends.filter(|end| gap.start < *end && *end <= gap.end).max()
    };
    let mut unknown = first_gaps(ownership);
    unknown.retain(|gap| {
        last(&refreshes, gap) > last(&timeouts, gap).max(Some(gap.start + RETRY_MS_MAX))
    });
    gaps.retain(|gap| !unknown.contains(gap));
    let mut waits = ended_by(&timeouts, &gaps);
    waits.extend(ended_by(&refreshes, &unknown));
    // A heartbeat does not explain a gap that a timeout does.
    gaps.retain(|gap| !is_explained(gap, &waits));
    waits.extend(after_moves(events, group, &gaps));
    gaps.retain(|gap| !is_explained(gap, &waits));
    waits.extend(ended_by(&heartbeats, &gaps));
    waits
}

/// The gaps with which the partitions begin that were created while the group was subscribed.
fn first_gaps(ownership: &Ownership) -> Vec<Interval> {
    let of_row = |row: &Row| {
        let starts = |at| {
            (row.lifetimes.iter()).any(|lifetime| lifetime.is_new && lifetime.created_at == at)
        };
        let mut gaps = ownership.intervals(row);
        gaps.retain(|gap| gap.consumption.is_interrupted() && starts(gap.start));
        gaps
    };
    ownership.rows.iter().flat_map(of_row).collect()
}

fn is_explained(gap: &Interval, waits: &[TimerWait]) -> bool {
    waits.iter().any(|wait| gap.start < wait.end && wait.end <= gap.end)
}

/// The gaps that begin with a consumer's first heartbeat to a different coordinator.
fn after_moves(events: &[Event], group: &str, gaps: &[Interval]) -> Vec<TimerWait> {
    let found = events.iter().filter_map(|event| match &event.what {
        EventKind::CoordinatorFound { by } if event.group.as_deref() == Some(group) => {
            Some((event.at, by))
        }
        _ => None,
    });
    let moves = found.clone().zip(found.skip(1)).filter(|(old, new)| old.1 != new.1);
    let wait = |(_, (at, _)): (_, (Millis, _))| {
        let following = gaps.iter().filter(|gap| (at..=at + REJOIN_MS_MAX).contains(&gap.start));
        Some(TimerWait {
            start: following.clone().map(|gap| gap.start).min()?,
            end: following.map(|gap| gap.end).max()?,
            setting: TimerWait::COORDINATOR_MOVED,
        })
    };
    moves.take(WAITS_MAX).filter_map(wait).collect()
}

/// Which protocol a group and its members use. A migrating group has members of both.
#[derive(Default)]
struct Protocols<'e> {
    is_consumer_group: bool,
    classic_clients: BTreeSet<&'e str>,
}

impl<'e> Protocols<'e> {
    fn update(&mut self, event: &'e Event) {
        match (&event.what, event.client.as_deref()) {
            (EventKind::GroupEpochBumped { .. }, _) => self.is_consumer_group = true,
            (EventKind::GroupConverted { to }, _) => {
                self.is_consumer_group = *to == GroupType::Consumer
            }
            (EventKind::ClientJoined { .. }, Some(client)) => {
                _ = self.classic_clients.insert(client)
            }
            (EventKind::ClientStarted, Some(client)) => _ = self.classic_clients.remove(client),
            _ => {}
        }
    }

    /// Whether the member or client that an event is about uses the classic protocol.
    fn is_classic(&self, event: &Event) -> bool {
        let client = match &event.what {
            // Kafka gives a classic member its client id, a dash and a UUID.
            EventKind::MemberRemoved { member } => member.rsplitn(6, '-').nth(5),
            _ => event.client.as_deref(),
        };
        !self.is_consumer_group
            || client.is_some_and(|client| self.classic_clients.contains(client))
    }
}

fn ended_by(expiries: &[TimerWait], gaps: &[Interval]) -> Vec<TimerWait> {
    let mut waits = Vec::<TimerWait>::new();
    for &TimerWait { start: earliest, end, setting } in expiries.iter().take(WAITS_MAX) {
        let open = gaps.iter().filter(|gap| gap.start < end && end <= gap.end);
        let Some(start) =
            open.map(|gap| gap.start.max(earliest)).min().filter(|start| *start < end)
        else {
            continue;
        };
        match waits.last_mut() {
            Some(last) if last.end == end || (last.end > start && last.setting == setting) => {
                last.end = end
            }
            last => {
                let start = last.map_or(start, |last| last.end.max(start));
                waits.push(TimerWait { start, end, setting });
            }
        }
    }
    waits
}

const fn setting(event: &Event, is_classic: bool) -> Option<&'static str> {
    Some(match (&event.what, &event.because) {
        (EventKind::MemberRemoved { .. }, Cause::Timer { timer: Timer::Session }) if is_classic => {
            "session.timeout.ms"
        }
        (EventKind::MemberRemoved { .. }, Cause::Timer { timer: Timer::Session }) => {
            "group.consumer.session.timeout.ms"
        }
        (_, Cause::Timer { timer: Timer::MaxPollInterval | Timer::RebalanceTimeout }) => {
            "max.poll.interval.ms"
        }
        (_, Cause::Timer { timer: Timer::InitialDelay }) => "group.initial.rebalance.delay.ms",
        (EventKind::ClientCalled { api: ApiKey::Heartbeat, .. }, _) => "heartbeat.interval.ms",
        (EventKind::ClientAssigned { .. }, _) if !is_classic => {
            "group.consumer.heartbeat.interval.ms"
        }
        _ => return None,
    })
}
