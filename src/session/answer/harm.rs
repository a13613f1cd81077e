//! The effects on consumers in one system, from the worst to the least.

use std::sync::Arc;

use orrery_analysis::answer::{Answer, Metric, Step, Tone, value};
use orrery_analysis::ownership::disruption::Disruption;
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::Elections;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::Event;
use orrery_model::sim::{Simulation, System};
use orrery_scenario::NoFailover;

use super::words::{self, count, share, time};
use crate::effects::{failed_consumers, offsets_overwritten};
use crate::{Scene, keys};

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

    /// Whether consumers do not recover from it by themselves.
    pub(super) fn is_lasting(self) -> bool {
        self < Self::Paused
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
#[derive(Debug, Default)]
pub(super) struct Harms {
    /// The groups that have lost committed offsets.
    pub(super) lost: Vec<Arc<str>>,
    /// The consumers that an error has stopped.
    pub(super) stopped: Vec<(Arc<str>, ErrorCode)>,
    /// The number of groups without a running coordinator, and that of all groups.
    pub(super) unavailable: (usize, usize),
    /// The setting of the scenario that keeps those groups where they are.
    pub(super) switched_off: Option<SwitchedOff>,
    /// `None` without simulated consumers, and until it has been measured.
    pub(super) disruption: Option<Disruption>,
}

/// What a failover needs and a scenario has not switched on.
#[derive(Clone, Copy, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(super) enum SwitchedOff {
    Clock,
    Elections,
    Both,
}

/// A row of the costs.
pub(super) struct Row {
    pub(super) label: Message,
    /// The harm of which it is the amount.
    pub(super) harm: Option<Harm>,
    pub(super) value: Message,
    /// Whether it is worth its place.
    pub(super) matters: bool,
}

impl Harms {
    /// What shows at once.
    pub(super) fn of_scene(scene: &Scene) -> Self {
        Self {
            unavailable: (scene.unavailable().count(), scene.groups.len()),
            ..Self::default()
        }
    }

    /// Everything since `start`. `events` are those since then, and `before` is the state then.
    pub(super) fn measure(
        scene: &Scene,
        now: &Simulation,
        before: Option<&Simulation>,
        events: &[Event],
        start: Millis,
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
        stopped.sort_by(|(one, _), (other, _)| one.cmp(other));
        stopped.dedup_by(|(one, _), (other, _)| one == other);
        Self {
            lost: offsets_overwritten(now, start),
            stopped,
            disruption: Disruption::since(now, start, |group| scene.group(group).is_some()),
            ..Self::of_scene(scene)
        }
    }

    pub(super) fn worst(&self) -> Option<Harm> {
        Harm::ALL.into_iter().find(|harm| self.amount(*harm) > 0)
    }

    /// Groups, records, consumers or partitions. For pauses, milliseconds summed over all partitions.
    pub(super) fn amount(&self, harm: Harm) -> u64 {
        let disruption = self.disruption.as_ref();
        let records = disruption.and_then(|own| own.records).unwrap_or_default();
        match harm {
            Harm::OffsetsLost => u64_of(self.lost.len()),
            Harm::Skipped => records.skipped,
            Harm::Stopped => u64_of(self.stopped.len()),
            Harm::NoCoordinator => u64_of(self.unavailable.0),
            Harm::StillPaused => disruption.map_or(0, |own| u64_of(own.still_paused.len())),
            Harm::Paused => disruption.map_or(0, |own| own.unconsumed_ms + own.stalled_ms),
            Harm::Repeated => records.repeated,
        }
    }

    /// Whether most of the skipped records are the first ones of new partitions.
    fn misses_new_partitions(&self) -> bool {
        let records = self.disruption.as_ref().and_then(|own| own.records);
        records.is_some_and(|own| own.missed > own.skipped / 2)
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
            Harm::NoCoordinator => share(
                keys::OUTCOME_UNAVAILABLE,
                self.unavailable.0,
                self.unavailable.1,
            ),
            Harm::StillPaused => amount(keys::OUTCOME_STILL_PAUSED),
            Harm::Paused => {
                let own = self.disruption.as_ref()?;
                let (longest, shortest) = (time(own.longest_ms()), time(*own.pauses.iter().min()?));
                count(keys::OUTCOME_PAUSED, own.pauses.len())
                    .with(
                        "owner",
                        if own.stalled_ms > 0 {
                            "stalled"
                        } else {
                            "none"
                        },
                    )
                    .with(
                        "spread",
                        match (longest == shortest, own.pauses_recur) {
                            (true, false) => "equal",
                            (true, true) => "recurring",
                            (false, _) => "varied",
                        },
                    )
                    .with("time", vec![longest])
            }
            Harm::Repeated => amount(keys::OUTCOME_RECORDS_REPEATED),
        })
    }

    /// The same rows for every run, or none without simulated consumers.
    pub(super) fn rows(&self) -> Vec<Row> {
        let Some(own) = &self.disruption else {
            return Vec::new();
        };
        // Without the failover, what it would repeat and skip is not known.
        let has_records = own.records.is_some() && self.switched_off.is_none();
        let is_partial = own.is_truncated || self.switched_off.is_some();
        let bound = |value, is_open: bool| match is_partial || is_open {
            true => value::at_least(value),
            false => value,
        };
        let is_open = !own.still_paused.is_empty();
        let records = |metric: Metric, harm, matters| Row {
            label: metric.into(),
            harm: Some(harm),
            value: match has_records {
                true => bound(value::count(self.amount(harm)), own.has_uncounted_records),
                false => value::unknown(),
            },
            matters,
        };
        let total = |label: Message, ms: Millis, is_open| Row {
            label,
            harm: None,
            value: bound(value::count(seconds(ms)), is_open),
            matters: seconds(ms) > 0,
        };
        vec![
            records(Metric::Repeated, Harm::Repeated, true),
            records(Metric::Skipped, Harm::Skipped, has_records),
            Row {
                label: Metric::LongestPause.into(),
                harm: Some(Harm::Paused),
                value: bound(time(own.longest_ms()), is_open),
                matters: own.longest.is_some(),
            },
            total(Metric::Unconsumed.into(), own.unconsumed_ms, is_open),
            total(keys::OUTCOME_COST_STALLED.into(), own.stalled_ms, is_open),
            total(keys::OUTCOME_COST_DUPLICATE.into(), own.duplicate_ms, false),
        ]
    }

    /// Whether a row says something that the [clause](Self::clause) of the worst harm does not.
    pub(super) fn adds_to_conclusion(&self, row: &Row) -> bool {
        let worst = self.worst();
        // The total is then the product of the conclusion's two numbers.
        let is_product = worst == Some(Harm::Paused)
            && row.label == Message::from(Metric::Unconsumed)
            && self.disruption.as_ref().is_some_and(|own| {
                let total = own.longest_ms().saturating_mul(u64_of(own.pauses.len()));
                own.unconsumed_ms == total
            });
        row.matters && (row.harm.is_none() || row.harm != worst) && !is_product
    }

    /// Adds what the measurement lacks, and what to set.
    pub(super) fn qualify(&self, answer: &mut Answer) {
        let advice = |off: SwitchedOff| {
            Step::new(Message::new(keys::OUTCOME_SWITCH_ON).with("off", <&str>::from(off)))
        };
        answer.steps.extend(self.switched_off.map(advice));
        let remedy = Step::new(keys::OUTCOME_READ_FROM_START);
        if self.misses_new_partitions() && !answer.steps.contains(&remedy) {
            answer.steps.push(remedy);
        }
        let Some(own) = &self.disruption else {
            return;
        };
        let add = |list: &mut Vec<Message>, applies: bool, message: Message| {
            list.extend((applies && !list.contains(&message)).then_some(message));
        };
        add(
            &mut answer.limits,
            own.is_truncated,
            keys::OUTCOME_TRUNCATED.into(),
        );
        let at_risk = own.records.map_or(0, |own| own.at_risk);
        add(
            &mut answer.limits,
            at_risk > 0,
            Message::new(keys::OUTCOME_AT_RISK).with("count", at_risk),
        );
        add(
            &mut answer.notes,
            own.has_uncounted_records,
            keys::OUTCOME_NO_RATES.into(),
        );
    }

    /// Why a harm occurs, as far as that does not depend on the actions.
    pub(super) fn reason(&self, harm: Harm) -> Option<Message> {
        Some(match harm {
            Harm::OffsetsLost => keys::OUTCOME_WHY_LOST.into(),
            Harm::Skipped if self.misses_new_partitions() => keys::OUTCOME_WHY_MISSED.into(),
            Harm::Skipped => keys::OUTCOME_WHY_SKIPPED.into(),
            Harm::Stopped => match self.stopped.first()?.1 {
                ErrorCode::UnsupportedVersion => keys::OUTCOME_UNSUPPORTED.into(),
                error => {
                    let same = self.stopped.iter().filter(|(_, own)| *own == error);
                    words::consumer_failure(&Vec::from_iter(same.map(|(id, _)| id.clone())), error)
                }
            },
            Harm::NoCoordinator => Message::new(keys::OUTCOME_SWITCHED_OFF)
                .with("off", <&str>::from(self.switched_off?)),
            Harm::StillPaused | Harm::Paused => return None,
            Harm::Repeated => keys::OUTCOME_WHY_REPEATED.into(),
        })
    }
}

impl SwitchedOff {
    /// `None` unless groups have lost their coordinator, and only this keeps them from getting another.
    pub(super) fn of(scene: &Scene, now: &Simulation) -> Option<Self> {
        let brokers = || scene.brokers.iter();
        let has_controller = brokers().any(|own| own.controller && own.health != Health::Dead);
        let setting = Self::in_system(now.system(), has_controller)?;
        let groups = scene.unavailable().map(|group| group.id.clone());
        let waiting = NoFailover::among(now, groups.collect())?;
        // A group that is pinned to an unknown broker is no reason for a failover.
        let has_dead = brokers().any(|own| own.health == Health::Dead);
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
