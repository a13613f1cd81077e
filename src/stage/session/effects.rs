//! What a finished action has done besides moving groups.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_model::client::rules::FATAL;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::api::consumer_group::MemberState;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::rules::RuleId;
use orrery_model::sim::Simulation;

use super::Run;

/// The most moved groups whose offsets files are parsed for one outcome.
const CHECKED_GROUPS_MAX: usize = 1_000;

/// What a finished action has done besides moving groups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SideEffects {
    /// kaas: the number of pins that were added.
    pub pins_added: usize,
    /// kaas: the number of pins that were removed.
    pub pins_removed: usize,
    /// kaas: the number of brokers at the first recompute, if adding brokers moved groups.
    pub rehashed_over: Option<usize>,
    /// kaas: how many ms after a broker stopped a new controller was elected.
    pub election_ms: Option<Millis>,
    /// kaas: the moved groups whose offsets cannot be stored or loaded. `None` if not checked.
    pub offsets_at_risk: Option<Vec<Arc<str>>>,
    /// kaas: whether none of the moved groups had an offsets file.
    pub has_no_offsets: bool,
    /// kaas: the groups that lost offsets, because a broker wrote their file without loading it.
    pub offsets_overwritten: Vec<Arc<str>>,
    /// The first consumer that exceeded its `max.poll.interval.ms`, and that setting.
    pub poll_timeout: Option<(Arc<str>, u32)>,
    /// The number of members whose session expired.
    pub expired_sessions: usize,
    /// The consumers that an error has stopped for good.
    pub failed_consumers: Vec<(Arc<str>, ErrorCode)>,
    /// The last group that changed its protocol, and Kafka's name of its new type.
    pub converted: Option<(Arc<str>, &'static str)>,
    /// If a KIP-848 group got a new target, the number of partitions that the coordinator revoked.
    pub revoked_partitions: Option<usize>,
}

impl SideEffects {
    pub(super) fn of(run: &Run) -> Self {
        let events = run.recent_events();
        let count = |is: fn(&Event) -> bool| events.iter().filter(|event| is(event)).count();
        Self {
            pins_added: count(|event| matches!(event.what, EventKind::EntryMinted { .. })),
            pins_removed: count(|event| matches!(event.what, EventKind::EntryRetired { .. })),
            rehashed_over: rehashed_over(run),
            election_ms: election_ms(events),
            offsets_at_risk: offsets_at_risk(run),
            has_no_offsets: has_no_offsets(run),
            offsets_overwritten: offsets_overwritten(run.simulation(), run.before().now()),
            poll_timeout: poll_timeout(run),
            failed_consumers: failed_consumers(run.simulation(), events),
            converted: events.iter().rev().find_map(|event| match event.what {
                EventKind::GroupConverted { to } => Some((event.group.clone()?, to.as_str())),
                _ => None,
            }),
            revoked_partitions: revoked_partitions(run),
            expired_sessions: count(|event| {
                matches!(event.what, EventKind::MemberRemoved { .. })
                    && event.because.timer() == Some(Timer::Session)
            }),
        }
    }
}

pub(super) fn failed_consumers(
    simulation: &Simulation,
    events: &[Event],
) -> Vec<(Arc<str>, ErrorCode)> {
    let is_fatal = |event: &&Event| match event.what {
        EventKind::ClientStateChanged { to, .. } => to == MemberState::Fatal,
        // A classic consumer has no state for that. It ends, as it does when it is closed.
        EventKind::ClientEnded => event.rule == RuleId::Coordinator(FATAL),
        _ => false,
    };
    let failed = events.iter().filter(is_fatal).filter_map(|event| {
        let consumer = simulation.clients().get(event.client.as_ref()?)?;
        Some((consumer.id().clone(), consumer.last_error()?))
    });
    // A consumer with KIP-848 has both events.
    let mut seen = BTreeSet::new();
    failed.filter(|(id, _)| seen.insert(id.clone())).collect()
}

/// `None` if a classic member took part, because it rejoins and may drop all its partitions.
fn revoked_partitions(run: &Run) -> Option<usize> {
    let (mut revoked, mut has_target) = (BTreeSet::new(), false);
    for event in run.recent_events() {
        match &event.what {
            EventKind::ClientJoined { .. } => return None,
            EventKind::TargetAssigned { .. } => has_target = true,
            EventKind::MemberReconciled { revoking, .. } => {
                revoked.extend(
                    revoking
                        .iter()
                        .map(|revoked| (&event.group, &revoked.topic, revoked.partition)),
                );
            }
            _ => {}
        }
    }
    has_target.then_some(revoked.len())
}

fn rehashed_over(run: &Run) -> Option<usize> {
    let events = || run.recent_events().iter().map(|event| &event.what);
    let recompute = events().position(|what| matches!(what, EventKind::Recomputed { .. }))?;
    let added =
        events().take(recompute).filter(|what| **what == EventKind::BrokerRegistered).count();
    (added > 0 && run.scene().moved > 0).then(|| run.before().cluster().all_brokers().len() + added)
}

fn election_ms(events: &[Event]) -> Option<Millis> {
    let mut events = events.iter();
    let stop = events.find(|event| event.what == EventKind::BrokerStopped)?;
    let election =
        events.find(|event| matches!(event.what, EventKind::ControllerElected { .. }))?;
    Some(election.at - stop.at)
}

fn offsets_at_risk(run: &Run) -> Option<Vec<Arc<str>>> {
    let (scene, before) = (run.scene(), run.before().system().kaas().ok()?);
    let moved = scene.groups.iter().filter(|group| group.moved);
    let at_risk = moved.filter(|group| !before.has_durable_offsets(&group.id));
    (scene.moved <= CHECKED_GROUPS_MAX).then(|| at_risk.map(|group| group.id.clone()).collect())
}

fn has_no_offsets(run: &Run) -> bool {
    let mut moved = run.scene().groups.iter().filter(|group| group.moved);
    let before = run.before().system().kaas();
    before.is_ok_and(|before| {
        moved.all(|group| {
            (before.design().version.offsets_path(&group.id))
                .and_then(|path| before.file_text(&path))
                .is_none()
        })
    })
}

pub(super) fn offsets_overwritten(simulation: &Simulation, start: Millis) -> Vec<Arc<str>> {
    let cluster = simulation.system().kaas().into_iter();
    let losses = cluster.flat_map(|cluster| cluster.lost_offsets().since(start));
    let mut groups: Vec<_> = losses.map(|(group, _)| group.clone()).collect();
    groups.dedup();
    groups
}

/// The groups whose offsets file was written, since `start`, by a broker process that their members
/// had not joined. A restarted broker counts as a new process.
pub(super) fn early_commits(events: &[Event], start: Millis) -> BTreeSet<Arc<str>> {
    let (mut joined, mut stops, mut groups) = (BTreeMap::new(), BTreeMap::new(), BTreeSet::new());
    for event in events {
        let process = || (&event.broker, stops.get(&event.broker).copied());
        match event.what {
            EventKind::BrokerStopped => _ = stops.insert(&event.broker, event.at),
            EventKind::MemberAdded { .. } => _ = joined.insert(&event.group, process()),
            EventKind::FileWritten { .. }
                if event.at >= start
                    && joined.get(&event.group).is_some_and(|own| *own != process()) =>
            {
                groups.extend(event.group.clone())
            }
            _ => {}
        }
    }
    groups
}

fn poll_timeout(run: &Run) -> Option<(Arc<str>, u32)> {
    let mut events = run.recent_events().iter();
    let event = events.find(|event| event.because.timer() == Some(Timer::MaxPollInterval))?;
    let id = event.client.as_ref()?;
    let settings = run.simulation().clients().get(id)?.settings();
    Some((id.clone(), settings.max_poll_interval_ms))
}
