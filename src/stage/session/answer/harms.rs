//! Reads the harms of a run from its simulation.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::Arc;

use orrery_measure::answer::Metric;
use orrery_measure::experiment::Trace;
use orrery_measure::offset_rows::stored_offsets;
use orrery_measure::ownership::disruption::Disruption;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::Elections;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::{Simulation, System};
use orrery_scenario::NoFailover;

use super::explanation::Explanation;
use super::offsets::{Misread, dropped_offsets, misread_offsets};
use crate::effects::{failed_consumers, offsets_overwritten};
use crate::{Run, Scene, keys};

/// A trace, and the causes that a final state shows.
#[derive(Clone, Debug, Default)]
pub(super) struct Harms {
    pub(super) trace: Trace,
    /// The setting of the scenario that keeps groups without a coordinator where they are.
    pub(super) switched_off: Option<SwitchedOff>,
    /// Why the consumers in the longest open pause have no position.
    refused_fetch: Option<Explanation>,
    wrong_answers: BTreeMap<Arc<str>, Misread>,
}

impl Deref for Harms {
    type Target = Trace;

    fn deref(&self) -> &Trace {
        &self.trace
    }
}

/// What a failover needs and a scenario has not switched on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(super) enum SwitchedOff {
    Clock,
    Elections,
    Both,
}

impl Harms {
    /// The harms that need no measurement over time.
    pub(super) fn of_scene(scene: &Scene) -> Self {
        let unavailable = (scene.unavailable().count(), scene.groups.len());
        Self { trace: Trace { unavailable, ..Trace::default() }, ..Self::default() }
    }

    /// The harms to one group or to all since `start`. Unless that is 0, it is the time of the run's baseline.
    pub(super) fn of_run(run: &Run, start: Millis, group: Option<&str>) -> Self {
        let (scene, now) = (run.scene(), run.simulation());
        let counts = |id: &str| group.map_or_else(|| scene.group(id).is_some(), |own| own == id);
        let (before, events) = match start {
            0 => (None, run.events()),
            _ => (Some(&**run.before()), run.recent_events()),
        };
        let mut own = Self::measure(
            scene,
            before,
            now,
            events,
            start,
            run.disruption(start, counts),
            &counts,
        );
        own.trace.dropped = dropped_offsets(run.events(), start);
        own.wrong_answers = misread_offsets(run, start);
        own.trace.misread = own.wrong_answers.keys().cloned().collect();
        if let Some(group) = group {
            let is_member = |id: &Arc<str>| run.consumers(group).iter().any(|own| own.id == *id);
            let Trace { lost, dropped, misread, stopped, unstarted, unavailable, .. } =
                &mut own.trace;
            for groups in [lost, dropped, misread] {
                groups.retain(|id| **id == *group);
            }
            stopped.retain(|(id, _)| is_member(id));
            unstarted.retain(is_member);
            *unavailable = (scene.unavailable().filter(|own| *own.id == *group).count(), 1);
        }
        own
    }

    /// All harms from the beginning of a simulation.
    pub(super) fn of_simulation(scene: &Scene, now: &Simulation, events: &[Event]) -> Self {
        let counts = |id: &str| scene.group(id).is_some();
        let mut own =
            Self::measure(scene, None, now, events, 0, Disruption::since(now, 0, counts), &counts);
        own.trace.dropped = dropped_offsets(events, 0);
        own
    }

    /// `events` are those since `start`, and `before` is the state then.
    fn measure(
        scene: &Scene,
        before: Option<&Simulation>,
        now: &Simulation,
        events: &[Event],
        start: Millis,
        mut disruption: Option<Disruption>,
        counts: &dyn Fn(&str) -> bool,
    ) -> Self {
        let mut stopped = failed_consumers(now, events);
        let is_fenced = |simulation: &Simulation, id: &Arc<str>| {
            let consumer = simulation.clients().get(id);
            consumer.is_some_and(|consumer| consumer.state() == State::Fenced)
        };
        let fenced = now.clients().iter().filter_map(|(_, consumer)| {
            let id = consumer.id();
            let is_new = is_fenced(now, id) && !before.is_some_and(|before| is_fenced(before, id));
            Some((id.clone(), consumer.last_error().filter(|_| is_new)?))
        });
        stopped.extend(fenced);
        stopped.order_by(|(one, _), (other, _)| one.cmp(other));
        stopped.dedup_by(|(one, _), (other, _)| one == other);
        let unstarted = events
            .iter()
            .filter(|event| matches!(event.what, EventKind::ClientMisconfigured { .. }));
        disruption.iter_mut().for_each(|all| all.count_dropped(before, now, counts));
        let waiting = disruption.as_ref().and_then(|all| all.open.as_ref());
        Self {
            wrong_answers: BTreeMap::new(),
            refused_fetch: waiting.and_then(|pause| refused_fetch(now, &pause.group)),
            trace: Trace {
                lost: offsets_overwritten(now, start),
                unstarted: Vec::from_iter(
                    unstarted.filter_map(|event| event.client.clone()).into_set(),
                ),
                stopped,
                disruption,
                ..Self::of_scene(scene).trace
            },
            switched_off: None,
        }
    }

    /// Notes whether a setting of the scenario keeps groups without a coordinator.
    pub(super) fn check_failover(&mut self, scene: &Scene, now: &Simulation) {
        self.switched_off = SwitchedOff::of(scene, now);
        self.trace.lacks_failover = self.switched_off.is_some();
    }

    pub(super) fn longest_pause_ms(&self) -> Millis {
        let totals = self.disruption.iter().flat_map(|all| &all.pauses);
        totals.copied().fold(self.value(Metric::LongestPause), Millis::max)
    }

    /// Whether most of the skipped records are the first ones of new partitions.
    pub(super) fn misses_new_partitions(&self) -> bool {
        let records = self.disruption.as_ref().and_then(|disruption| disruption.records);
        records.is_some_and(|records| records.missed > records.skipped / 2)
    }

    /// What the rows cover, if they are counted from `start`.
    pub(super) fn coverage(&self, start: Millis, groups: Message) -> Message {
        let scope = match start {
            0 => Message::new(keys::OUTCOME_SCOPE_RUN),
            _ => Message::new(keys::OUTCOME_SCOPE_SINCE),
        };
        self.at_rate(scope.with("groups", vec![groups]))
    }

    /// Adds the rate on which the numbers of records depend.
    pub(super) fn at_rate(&self, scope: Message) -> Message {
        let mut rates = self.disruption.iter().flat_map(|all| &all.rates);
        let rate = match (rates.next(), rates.next_back()) {
            (None, _) => return scope,
            (Some(only), None) => only.to_string(),
            (Some(low), Some(high)) => format!("{low}–{high}"),
        };
        Message::new(keys::OUTCOME_SCOPE_RATE).with("scope", vec![scope]).with("rate", rate)
    }

    /// Why a harm occurs, as far as that does not depend on the actions.
    pub(super) fn reason(&self, harm: Metric) -> Option<Explanation> {
        Some(match harm {
            Metric::GroupsWithLostOffsets => Explanation::OffsetsOverwritten,
            Metric::GroupsWithDroppedOffsets => Explanation::StagedElsewhere,
            Metric::GroupsWithWrongOffsets => Explanation::AnsweredFromCache(
                self.wrong_answers.get(self.misread.first()?)?.clone(),
            ),
            Metric::Skipped if self.misses_new_partitions() => Explanation::NewPartitionsMissed,
            Metric::FailedConsumers => match self.stopped.first().map(|(_, error)| *error) {
                None => Explanation::Misconfigured,
                Some(ErrorCode::UnsupportedVersion) => Explanation::UnsupportedProtocol,
                Some(first) => {
                    let same = self.stopped.iter().filter(|(_, error)| *error == first);
                    Explanation::ConsumersFailed(same.map(|(id, _)| id.clone()).collect(), first)
                }
            },
            Metric::UnservedGroups => Explanation::NoFailover(self.switched_off?),
            Metric::UnconsumedPartitions => self.refused_fetch.clone()?,
            Metric::NoBroker => Explanation::NoBroker,
            _ => return None,
        })
    }
}

fn refused_fetch(now: &Simulation, group: &Arc<str>) -> Option<Explanation> {
    let consumers = now.clients().iter().map(|(_, consumer)| consumer);
    let mut members =
        consumers.filter(|own| own.settings().group == *group && own.consumed().next().is_some());
    let error = members.find_map(|own| own.refused_fetch())?.error;
    let is_invalid = now.system().kaas().is_ok() && stored_offsets(now, group).is_none();
    Some(Explanation::FetchRefused { group: group.clone(), error, is_invalid })
}

impl SwitchedOff {
    pub(super) fn named_in(self, key: Key) -> Message {
        Message::new(key).with("off", <&str>::from(self))
    }

    /// `None` unless groups have lost their coordinator, and only this keeps them from getting another.
    pub(super) fn of(scene: &Scene, now: &Simulation) -> Option<Self> {
        let brokers = || scene.brokers.iter();
        let has_controller =
            brokers().any(|broker| broker.controller && broker.health != Health::Dead);
        let setting = Self::in_system(now.system(), has_controller)?;
        let groups = scene.unavailable().map(|group| group.id.clone());
        let waiting = NoFailover::among(now, groups.collect())?;
        // A group that is pinned to an unknown broker is no reason for a failover.
        let has_dead = brokers().any(|broker| broker.health == Health::Dead);
        (has_dead && waiting.is_switched_off).then_some(setting)
    }

    pub(super) fn in_system(system: &System, has_controller: bool) -> Option<Self> {
        match system {
            System::Kafka(cluster) => {
                (cluster.elections() == Elections::Manual).then_some(Self::Elections)
            }
            System::Kaas(cluster) => {
                let lacks_election = !has_controller && cluster.elections() == Elections::Manual;
                match (cluster.clock(), lacks_election) {
                    (Clock::Manual, true) => Some(Self::Both),
                    (Clock::Manual, false) => Some(Self::Clock),
                    (Clock::Auto, true) => Some(Self::Elections),
                    (Clock::Auto, false) => None,
                }
            }
        }
    }
}
