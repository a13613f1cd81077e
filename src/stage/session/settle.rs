//! Finds the time at which the consequences of the last action have ended.
//!
//! Heartbeats never stop, so the playback runs ahead until nothing has changed for as long as the
//! slowest pending timeout could take.

use orrery_model::base::time::Millis;
use orrery_model::client::{CLOSE_TIMEOUT_MS, GroupProtocol, State};
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::Timer;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::handler::Deadline;
use orrery_model::sim::System;
use orrery_scenario::Playback;

use super::script::Script;
use super::{ActionKind, ConsumerStatus, status};

/// The interval between checks. A settled session ends on a multiple of it.
const CHECK_MS: Millis = 1_000;
/// Covers a status report, a liveness check and a file poll of kaas, or the initial rebalance delay.
const QUIET_MS: Millis = 5_000;
/// A network fault may show only when a request or a session times out.
const FAULT_QUIET_MS: Millis = 60_000;
/// Gives up on a cluster that keeps changing. Exceeds the default `max.poll.interval.ms`.
const SETTLE_MAX_MS: Millis = 400_000;

/// Watches one run.
#[derive(Debug)]
pub(super) struct Settling {
    action: ActionKind,
    /// How long nothing must change, in addition to the timeouts of the consumers.
    quiet_ms: Millis,
    last_change: Millis,
    limit: Millis,
    events_seen: usize,
    reading: Option<usize>,
    /// Whether the last check found that the consumers have settled.
    is_quiet: bool,
}

impl Settling {
    pub(super) fn new(script: &Script) -> Self {
        let action = script.actions.last().map_or(ActionKind::Wait, |action| action.kind.clone());
        let quiet_ms = match action {
            ActionKind::NetworkFault | ActionKind::Heal => FAULT_QUIET_MS,
            _ => QUIET_MS,
        };
        Self {
            action,
            quiet_ms: quiet_ms + script.design.slower_by_ms(),
            last_change: script.last_action_at(),
            limit: script.last_action_at() + SETTLE_MAX_MS,
            events_seen: 0,
            reading: None,
            is_quiet: false,
        }
    }

    /// Examines the end of the playback. Returns the time of the next check, unless it has settled.
    pub(super) fn next_check(&mut self, playback: &Playback) -> Option<Millis> {
        let (simulation, now) = (playback.last_state(), playback.end());
        let mut events = playback.events().iter().skip(self.events_seen);
        if let Some(event) = events.rfind(|event| is_significant(event)) {
            self.last_change = self.last_change.max(event.at);
            self.is_quiet = false;
        }
        self.events_seen = playback.events().len();
        // Kafka's preferred leader election can be minutes away. Until an event, settled consumers need no further look.
        self.is_quiet = self.is_quiet || self.check_consumers(playback);
        let has_settled = self.is_quiet && !self.awaits_election(simulation.system());
        (!has_settled && now < self.limit).then_some((now + 1).next_multiple_of(CHECK_MS))
    }

    /// Notes a change in the number of reading consumers, and returns whether every timeout has passed since the last change.
    fn check_consumers(&mut self, playback: &Playback) -> bool {
        let (simulation, now) = (playback.last_state(), playback.end());
        let groups = status::consumers(simulation);
        let reading = groups.values().flatten().filter(|status| status.reading).count();
        if self.reading.replace(reading).is_some_and(|before| before != reading) {
            self.last_change = self.last_change.max(now - 1);
        }
        let timeouts = groups
            .iter()
            .map(|(group, consumers)| timeout(playback, &self.action, group, consumers));
        now >= self.last_change + self.quiet_ms + timeouts.max().unwrap_or_default()
    }

    /// The first whole second after the last change.
    pub(super) const fn end(&self) -> Millis {
        (self.last_change + 1).next_multiple_of(CHECK_MS)
    }

    fn awaits_election(&self, system: &System) -> bool {
        let is_awaited = |timer: Deadline<Timer>| match timer.what {
            Timer::Lease | Timer::ControllerGrace | Timer::BrokerSession | Timer::Loaded => true,
            Timer::PreferredLeader => matches!(self.action, ActionKind::Start(_)),
            _ => false,
        };
        let is_manual = system.kaas().is_ok_and(|cluster| cluster.clock() != Clock::Auto);
        !is_manual && system.cluster().timers().any(is_awaited)
    }
}

/// The longest timeout that may still change a group.
fn timeout(
    playback: &Playback,
    action: &ActionKind,
    group: &str,
    consumers: &[ConsumerStatus],
) -> Millis {
    let simulation = playback.last_state();
    let active = consumers.iter().filter(|status| status.reading || status.is_rejoining());
    let group = simulation.cluster().resident_group(group);
    let has_silent_member = group.is_some_and(|group| group.member_count() > active.count());
    let broker = &playback.scenario().head.kafka.config;
    let timeouts = consumers.iter().filter_map(|status| {
        let consumer = simulation.clients().get(&status.id)?;
        let settings = consumer.settings();
        let session_ms = match settings.group_protocol {
            GroupProtocol::Classic => settings.session_timeout_ms,
            GroupProtocol::Consumer => broker.group_consumer_session_timeout_ms,
        };
        let awaits_metadata = matches!(action, ActionKind::Topic(_))
            && consumer.lacks_partitions(simulation.cluster().partition_counts());
        Some(match status.state {
            State::Rebalancing => settings.max_poll_interval_ms,
            State::Closing => CLOSE_TIMEOUT_MS,
            State::Paused if has_silent_member => settings.max_poll_interval_ms.max(session_ms),
            _ if awaits_metadata => settings.metadata_max_age_ms,
            _ if has_silent_member => session_ms,
            _ => consumer.heartbeat_interval_ms(),
        })
    });
    timeouts.max().unwrap_or_default().into()
}

/// Whether the event is a change, and not part of steady traffic or of a retry loop.
pub(super) const fn is_significant(event: &Event) -> bool {
    !matches!(
        event.what,
        EventKind::Answered { .. }
            | EventKind::Parked { .. }
            | EventKind::FileWritten { .. }
            | EventKind::FileWriteFailed { .. }
            | EventKind::FileRemoved { .. }
            | EventKind::OffsetsStored { .. }
            | EventKind::OffsetsUnstorable
            | EventKind::TransactionChanged { .. }
            | EventKind::TransactionEnded { .. }
            | EventKind::CoordinatorFound { .. }
            | EventKind::CoordinatorLost { .. }
            | EventKind::ClientRefused { .. }
    )
}
