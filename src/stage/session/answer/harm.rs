//! The effects on consumers in one system, from the worst to the least.

use std::ops::Deref;
use std::sync::Arc;

use orrery_measure::answer::{Amount, Metric, Tone};
use orrery_measure::experiment::{Measured, Trace, Weight};
use orrery_measure::ownership::disruption::Disruption;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::Elections;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::Event;
use orrery_model::sim::{Simulation, System};
use orrery_scenario::NoFailover;

use super::explanation::Explanation;
use super::words::{self, count, round_alike, share, time};
use crate::effects::{failed_consumers, offsets_overwritten};
use crate::{Run, Scene, keys};

/// A kind of effect. The worst comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
    OffsetsLost,
    Skipped,
    Stopped,
    NoCoordinator,
    StillPaused,
    Paused,
    Repeated,
}

impl Harm {
    pub(super) const ALL: [Self; 7] = [
        Self::OffsetsLost,
        Self::Skipped,
        Self::Stopped,
        Self::NoCoordinator,
        Self::StillPaused,
        Self::Paused,
        Self::Repeated,
    ];

    pub(super) const fn metric(self) -> Metric {
        match self {
            Self::OffsetsLost => Metric::GroupsWithLostOffsets,
            Self::Skipped => Metric::Skipped,
            Self::Stopped => Metric::FailedConsumers,
            Self::NoCoordinator => Metric::UnservedGroups,
            Self::StillPaused => Metric::UnconsumedPartitions,
            Self::Paused => Metric::Interrupted,
            Self::Repeated => Metric::Repeated,
        }
    }

    pub(super) fn is_lasting(self) -> bool {
        self.metric().weight() == Weight::Lasting
    }

    pub(super) fn tone(harm: Option<Self>) -> Tone {
        match harm {
            Some(harm) if harm.is_lasting() => Tone::Error,
            Some(_) => Tone::Warning,
            None => Tone::Neutral,
        }
    }
}

/// The amount of each [`Harm`].
#[derive(Clone, Debug, Default)]
pub(super) struct Harms {
    pub(super) trace: Trace,
    /// The setting of the scenario that keeps groups without a coordinator where they are.
    pub(super) switched_off: Option<SwitchedOff>,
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

/// The costs to simulated consumers.
const OF_CONSUMERS: [Metric; 6] = [
    Metric::Repeated,
    Metric::Skipped,
    Metric::LongestPause,
    Metric::Unconsumed,
    Metric::Stalled,
    Metric::TwoOwners,
];
/// The numbers that only a conclusion states.
pub(super) const COUNTS: [Metric; 4] = [
    Metric::GroupsWithLostOffsets,
    Metric::UnconsumedPartitions,
    Metric::FailedConsumers,
    Metric::UnservedGroups,
];

/// A row of the costs.
pub(super) struct Row {
    pub(super) metric: Metric,
    pub(super) amount: Amount,
    /// Whether an answer shows the row, if its conclusion does not state the amount.
    pub(super) matters: bool,
}

impl Row {
    /// A row matters if its amount is above 0. One of records matters anyway, unless real kaas can skip more.
    pub(super) fn of(metric: Metric, trace: &Trace) -> Self {
        let amount = metric.of(trace).map_or_else(Amount::unknown, Measured::amount);
        let matters = match metric {
            Metric::Repeated => true,
            Metric::Skipped if amount.number == Some(0) => !trace.can_skip_more,
            _ => amount.number > Some(0) && !COUNTS.contains(&metric),
        };
        Self { metric, amount, matters }
    }

    /// The harm that the row measures.
    pub(super) const fn harm(&self) -> Option<Harm> {
        match self.metric {
            Metric::Skipped => Some(Harm::Skipped),
            Metric::LongestOutage => Some(Harm::NoCoordinator),
            Metric::LongestPause => Some(Harm::Paused),
            Metric::Repeated => Some(Harm::Repeated),
            _ => None,
        }
    }
}

impl Harms {
    /// The harms that need no measurement over time.
    pub(super) fn of_scene(scene: &Scene) -> Self {
        let trace = Trace {
            unavailable: (scene.unavailable().count(), scene.groups.len()),
            ..Trace::default()
        };
        Self { trace, switched_off: None }
    }

    /// All harms of a run since `start`, which is its beginning if `is_whole`, and otherwise that of its last action.
    pub(super) fn of_run(run: &Run, start: Millis, is_whole: bool) -> Self {
        let (scene, now) = (run.scene(), run.simulation());
        let disruption = run.disruption(start, |group| scene.group(group).is_some());
        let (before, events) = match is_whole {
            true => (None, run.events()),
            false => (Some(&**run.before()), run.recent_events()),
        };
        Self::measure(scene, now, before, events, start, disruption)
    }

    /// All harms from the beginning of a simulation.
    pub(super) fn of_simulation(scene: &Scene, now: &Simulation, events: &[Event]) -> Self {
        let disruption = Disruption::since(now, 0, |group| scene.group(group).is_some());
        Self::measure(scene, now, None, events, 0, disruption)
    }

    /// `events` are those since `start`, and `before` is the state then.
    fn measure(
        scene: &Scene,
        now: &Simulation,
        before: Option<&Simulation>,
        events: &[Event],
        start: Millis,
        disruption: Option<Disruption>,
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
        let trace = Trace {
            lost: offsets_overwritten(now, start),
            stopped,
            disruption,
            ..Self::of_scene(scene).trace
        };
        Self { trace, switched_off: None }
    }

    /// Notes whether a setting of the scenario keeps groups without a coordinator.
    pub(super) fn check_failover(&mut self, scene: &Scene, now: &Simulation) {
        self.switched_off = SwitchedOff::of(scene, now);
        self.trace.lacks_failover = self.switched_off.is_some();
    }

    pub(super) fn worst(&self) -> Option<Harm> {
        Harm::ALL.into_iter().find(|harm| self.amount(*harm) > 0)
    }

    /// Groups, records, consumers or partitions. For pauses, milliseconds summed over all partitions.
    pub(super) fn amount(&self, harm: Harm) -> u64 {
        harm.metric().of(self).map_or(0, |measured| measured.value)
    }

    pub(super) fn longest_pause_ms(&self) -> Millis {
        self.disruption.as_ref().map_or(0, Disruption::longest_ms)
    }

    /// Whether most of the skipped records are the first ones of new partitions.
    pub(super) fn misses_new_partitions(&self) -> bool {
        let disruption = self.disruption.as_ref();
        let records = disruption.and_then(|disruption| disruption.records);
        records.is_some_and(|records| records.missed > records.skipped / 2)
    }

    /// The harm as a part of a conclusion.
    pub(super) fn clause(&self, harm: Harm) -> Option<Message> {
        let amount = |key| Message::new(key).with("count", self.amount(harm));
        Some(match harm {
            Harm::OffsetsLost => {
                Message::new(keys::OUTCOME_OFFSETS_LOST).with("groups", words::groups(&self.lost))
            }
            Harm::Skipped => amount(keys::OUTCOME_RECORDS_SKIPPED)
                .with("groups", words::groups(&self.disruption.as_ref()?.skipping)),
            Harm::Stopped => amount(keys::OUTCOME_STOPPED),
            Harm::NoCoordinator => {
                share(keys::OUTCOME_UNAVAILABLE, self.unavailable.0, self.unavailable.1)
            }
            Harm::StillPaused => amount(keys::OUTCOME_STILL_PAUSED),
            Harm::Paused => self
                .describe_pauses(keys::OUTCOME_PAUSED)?
                .with("time", vec![time(self.longest_pause_ms())]),
            Harm::Repeated => amount(keys::OUTCOME_RECORDS_REPEATED),
        })
    }

    /// Gives a message the number of paused partitions, and says whether their pauses are alike.
    pub(super) fn describe_pauses(&self, key: Key) -> Option<Message> {
        let disruption = self.disruption.as_ref()?;
        let are_alike = round_alike(disruption.longest_ms(), *disruption.pauses.iter().min()?);
        let spread = match (are_alike, disruption.pauses_recur) {
            (true, false) => "equal",
            (true, true) => "recurring",
            (false, _) => "varied",
        };
        let owner = if disruption.stalled_ms > 0 { "stalled" } else { "none" };
        Some(count(key, disruption.pauses.len()).with("owner", owner).with("spread", spread))
    }

    /// The same metrics for every run, or none without simulated consumers.
    pub(super) fn metrics(&self) -> impl Iterator<Item = Metric> {
        OF_CONSUMERS.into_iter().filter(|_| self.disruption.is_some())
    }

    pub(super) fn rows(&self) -> Vec<Row> {
        self.metrics().map(|metric| Row::of(metric, self)).collect()
    }

    pub(super) fn hides_skipped(&self) -> bool {
        self.can_skip_more && self.amount(Harm::Skipped) == 0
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

    pub(super) fn counts(&self) -> [Row; 4] {
        COUNTS.map(|metric| Row::of(metric, self))
    }

    /// Whether a row says something that the [clause](Self::clause) of the worst harm does not.
    pub(super) fn adds_to_conclusion(&self, row: &Row) -> bool {
        let worst = self.worst();
        // If all pauses are equal, their total is the product of the conclusion's two numbers.
        let is_product = worst == Some(Harm::Paused)
            && row.metric == Metric::Unconsumed
            && self.disruption.as_ref().is_some_and(|disruption| {
                let pauses = u64_of(disruption.pauses.len());
                disruption.unconsumed_ms == disruption.longest_ms().saturating_mul(pauses)
            });
        row.matters && (row.harm().is_none() || row.harm() != worst) && !is_product
    }

    /// Why a harm occurs, as far as that does not depend on the actions.
    pub(super) fn reason(&self, harm: Harm) -> Option<Explanation> {
        Some(match harm {
            Harm::OffsetsLost => Explanation::OffsetsOverwritten,
            Harm::Skipped if self.misses_new_partitions() => Explanation::NewPartitionsMissed,
            Harm::Stopped => match self.stopped.first()?.1 {
                ErrorCode::UnsupportedVersion => Explanation::UnsupportedProtocol,
                first => {
                    let same = self.stopped.iter().filter(|(_, error)| *error == first);
                    Explanation::ConsumersFailed(same.map(|(id, _)| id.clone()).collect(), first)
                }
            },
            Harm::NoCoordinator => Explanation::NoFailover(self.switched_off?),
            Harm::Skipped | Harm::StillPaused | Harm::Paused | Harm::Repeated => return None,
        })
    }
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
