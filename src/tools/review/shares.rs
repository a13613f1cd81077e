//! Each broker's share of the groups at a few stages, in kaas and in a design.

use orrery_measure::experiment::{Coordination, Metric, Trace, is_within_chance};
use std::cmp::Ordering;
use std::sync::Arc;

use orrery_measure::answer::{Amount, Tone};
use orrery_measure::plan::exposure::{Exposure, steps_with_risk};
use orrery_measure::plan::{Load, PlanStep, Start};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::movement::Handover;
use orrery_model::protocol::design::Rules;
use orrery_session::{Session, SessionError, TimedDesign};

use crate::generated::GENERATED_GROUPS;
use crate::{Event, Review, Script, keys};

/// Fewer groups are counted, and more are given in percent.
const COUNTED_MAX: u64 = 99;

/// The groups that are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub enum Population {
    Generated,
    Own,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Shares {
    pub title: Message,
    pub population: Population,
    /// The names of all populations that this cluster has.
    pub populations: Vec<(Population, Message)>,
    /// The heading of each stage.
    pub stages: Vec<Message>,
    /// kaas, and then the design if it is another. Each has its name, and one distribution for each stage.
    pub designs: Vec<(Message, Vec<Distribution>)>,
    /// The event that the stages are about.
    pub event: Event,
}

/// The brokers at one stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Distribution {
    pub bars: Vec<Bar>,
    /// What has happened, in a few words. A gain and a cost have a note each.
    pub notes: Vec<(Message, Tone)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub broker: Arc<str>,
    /// `None` while the broker is down.
    pub groups: Option<u64>,
    /// Those of them that have come in this step.
    pub moved: u64,
    pub label: Message,
    /// Whether it has far more groups than any other broker, or has none. Chance explains neither.
    pub is_extreme: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
enum Stage {
    Before,
    Down,
    Returned,
    Restarted,
    Added,
    Removed,
}

const FAILURES: [Stage; 4] = [Stage::Before, Stage::Down, Stage::Returned, Stage::Restarted];
const SCALING: [Stage; 4] = [Stage::Before, Stage::Down, Stage::Added, Stage::Removed];

/// The steps of the events under one design.
struct Played {
    groups: u64,
    steps: Vec<(Event, Vec<PlanStep>)>,
}

impl Stage {
    const fn event(self) -> Event {
        match self {
            Self::Before | Self::Down | Self::Returned => Event::SecondCrash,
            Self::Restarted => Event::RollingRestart,
            Self::Added => Event::AddBroker,
            Self::Removed => Event::RemoveBroker,
        }
    }
}

impl Shares {
    /// The name of the population that is shown.
    #[must_use]
    pub fn population_name(&self) -> Option<&Message> {
        let found = self.populations.iter().find(|(own, _)| *own == self.population);
        found.map(|(_, name)| name)
    }

    /// Simulates the session's cluster as far as the shares need it. `None` as for [`Review::shares`].
    ///
    /// # Errors
    /// The cluster cannot be simulated.
    pub fn of(session: &Session, wanted: Population) -> Result<Option<Self>, SessionError> {
        let mut review = Review::new(session);
        while !review.has_clusters() && review.advance()? {}
        Ok(review.shares(wanted))
    }
}

impl Review {
    /// Whether the cluster has been simulated under kaas and under the design.
    #[must_use]
    pub fn has_clusters(&self) -> bool {
        self.trial(self.design().released()).and(self.trial(self.design())).is_some()
    }

    /// The shares of the wanted population, or else of the only one. They show scaling if the design changes that most.
    ///
    /// `None` before [`Self::has_clusters`], and if no running broker coordinates a group.
    #[must_use]
    pub fn shares(&self, wanted: Population) -> Option<Shares> {
        let stage = self.stage.as_ref()?;
        let generated = stage.generated.as_ref().filter(|_| wanted == Population::Generated);
        let mut designs = vec![self.design().released(), self.design()];
        designs.dedup();
        let play = |design: &TimedDesign| {
            let own = || Start::of_simulation(self.trial(*design)?.cluster.primary().simulation());
            let scripts = Event::ALL.into_iter().filter(|event| *event != Event::Crash);
            let scripts = scripts.filter_map(|event| self.script(event));
            Some(Played::of(&generated.cloned().or_else(own)?, scripts, design.design))
        };
        let played = designs.iter().map(play).collect::<Option<Vec<_>>>()?;
        let (kaas, own) = played.first().zip(played.last())?;
        let gap = |stages: [Stage; 4]| {
            let gaps = stages.map(|stage| kaas.extent(stage).abs_diff(own.extent(stage)));
            gaps.into_iter().max()
        };
        let (stages, event) = match gap(SCALING) > gap(FAILURES) {
            true => (SCALING, Event::AddBroker),
            false if gap([Stage::Restarted; 4]) > gap([Stage::Down; 4]) => {
                (FAILURES, Event::RollingRestart)
            }
            false => (FAILURES, Event::Crash),
        };
        let is_played = |stage: &Stage| played.iter().all(|one| one.step(*stage).is_some());
        let stages = Vec::from_iter(stages.into_iter().filter(is_played));
        let heading = |stage: &Stage| {
            let broker = shown(&self.script(stage.event())?.broker);
            Some(
                Message::new(keys::REVIEW_STAGE)
                    .with("stage", <&str>::from(stage))
                    .with("broker", broker),
            )
        };
        let names = [keys::REVIEW_COLUMN_KAAS, keys::REVIEW_COLUMN_DESIGN].map(Message::new);
        let row = |one: &Played| {
            stages.iter().map(|stage| one.distribution(*stage, kaas, generated.is_some())).collect()
        };
        let own_groups = self.size_of(Population::Own);
        let populations = [
            (
                Population::Generated,
                Message::new(keys::REVIEW_POPULATION_GENERATED).with("count", GENERATED_GROUPS),
            ),
            (Population::Own, Message::new(keys::REVIEW_POPULATION_OWN).with("count", own_groups)),
        ];
        let title =
            if kaas.groups > COUNTED_MAX { keys::REVIEW_SHARES } else { keys::REVIEW_SHARES_OWN };
        stages.contains(&Stage::Before).then(|| Shares {
            title: title.into(),
            population: generated.map_or(Population::Own, |_| Population::Generated),
            populations: populations
                .into_iter()
                .skip(usize::from(stage.generated.is_none()))
                .collect(),
            stages: stages.iter().filter_map(heading).collect(),
            designs: names.into_iter().zip(played.iter().map(row)).collect(),
            event,
        })
    }
}

impl Played {
    /// An event that cannot happen has no steps.
    fn of<'s>(cluster: &Start, scripts: impl Iterator<Item = &'s Script>, design: Rules) -> Self {
        let play = |script: &Script| {
            let steps =
                steps_with_risk(cluster, &script.planned().0, design, Exposure::OF_SNAPSHOT);
            (script.event, steps.into_iter().flatten().map(|own| own.step).collect())
        };
        Self { groups: u64_of(cluster.groups.len()), steps: scripts.map(play).collect() }
    }

    fn steps(&self, stage: Stage) -> &[PlanStep] {
        let found = self.steps.iter().find(|(event, _)| *event == stage.event());
        found.map_or(&[], |(_, steps)| steps)
    }

    /// The step that ends at a stage, or the one that begins at [`Stage::Before`].
    fn step(&self, stage: Stage) -> Option<&PlanStep> {
        match stage {
            Stage::Before | Stage::Down => self.steps(stage).first(),
            // The last step is the second crash.
            Stage::Returned => self.steps(stage).iter().nth_back(1),
            Stage::Restarted | Stage::Added | Stage::Removed => self.steps(stage).last(),
        }
    }

    fn moves(&self, stage: Stage) -> u64 {
        let count = |step: &PlanStep| u64_of(step.moved.len());
        match stage {
            Stage::Before => 0,
            Stage::Down | Stage::Returned => self.step(stage).map_or(0, count),
            Stage::Restarted | Stage::Added | Stage::Removed => {
                self.steps(stage).iter().map(count).sum()
            }
        }
    }

    /// The groups on the busiest broker, with those that scaling moves. It measures how far two designs differ.
    fn extent(&self, stage: Stage) -> u64 {
        let busiest = self.loads(stage).iter().filter_map(|(_, groups, _)| *groups).max();
        let is_scaling = matches!(stage, Stage::Added | Stage::Removed);
        busiest.unwrap_or(0) + if is_scaling { self.moves(stage) } else { 0 }
    }

    /// Each listed broker, its groups unless it is down, and how many of them the step has brought.
    fn loads(&self, stage: Stage) -> Vec<(Arc<str>, Option<u64>, u64)> {
        let Some(step) = self.step(stage) else {
            return Vec::new();
        };
        let load = |load: &Load| {
            let count = |is_own: &dyn Fn(&Handover) -> bool| {
                u64_of(step.moved.iter().filter(|one| is_own(&one.handover)).count())
            };
            let (broker, groups) = (Some(&load.broker), u64::from(load.groups()));
            let (came, left) = (
                count(&|one| one.to.as_ref() == broker),
                count(&|one| one.from.as_ref() == broker),
            );
            let is_crashed = step.brokers.iter().any(|id| **id == *load.broker);
            let (groups, came) = match stage {
                Stage::Before => {
                    ((load.is_alive || is_crashed).then(|| (groups + left).saturating_sub(came)), 0)
                }
                // A restart has many steps.
                Stage::Restarted => (load.is_alive.then_some(groups), 0),
                _ => (load.is_alive.then_some(groups), came),
            };
            (load.broker.clone(), groups, came)
        };
        // Under one faulty rule, a broker that is down is not listed.
        let is_shown = |load: &&Load| load.is_listed || stage != Stage::Removed;
        step.load.iter().filter(is_shown).map(load).collect()
    }

    /// Each share is rounded by itself, as in the table of costs, so the bars may not add up to 100 %.
    fn amount(&self, groups: u64) -> Message {
        match self.groups > COUNTED_MAX {
            true => {
                Message::new(keys::REVIEW_VALUE).with("percent", share(groups, self.groups, 100))
            }
            false => Amount::count(groups).text,
        }
    }

    fn distribution(&self, stage: Stage, kaas: &Self, is_generated: bool) -> Distribution {
        let loads = self.loads(stage);
        let bar = |(broker, groups, moved): &(Arc<str>, Option<u64>, u64)| {
            let others = loads.iter().filter(|(other, ..)| other != broker);
            let most = others.filter_map(|(_, groups, _)| *groups).max();
            let is_extreme = groups.zip(most).is_some_and(|(own, most)| {
                (own == 0 || 2 * own >= 3 * most) && !is_within_chance(own, most)
            });
            Bar {
                broker: broker.clone(),
                groups: *groups,
                moved: *moved,
                label: groups.map_or(keys::REVIEW_STAGE_DOWN.into(), |own| self.amount(own)),
                is_extreme,
            }
        };
        let bars = Vec::from_iter(loads.iter().map(bar));
        let is_left_empty =
            |bar: &&Bar| stage == Stage::Restarted && bar.is_extreme && bar.groups == Some(0);
        let empty = bars.iter().find(is_left_empty).map(|bar| {
            let text = Message::new(keys::REVIEW_STAGE_EMPTY).with("broker", shown(&bar.broker));
            (text, Tone::Error)
        });
        Distribution {
            notes: self.note(stage, kaas, is_generated).into_iter().chain(empty).collect(),
            bars,
        }
    }

    fn receivers(&self) -> usize {
        let moved = self.step(Stage::Down).into_iter().flat_map(|step| &step.moved);
        moved.filter_map(|one| one.handover.to.as_ref()).into_set().len()
    }

    fn note(&self, stage: Stage, kaas: &Self, is_generated: bool) -> Option<(Message, Tone)> {
        let measured = |own: &Self| {
            let coordination =
                Coordination { moves: own.moves(stage).try_into().ok(), ..Coordination::default() };
            let moves = Metric::Moves.of(&Trace { coordination, ..Trace::default() })?;
            Some(if is_generated { moves.sampled() } else { moves })
        };
        let moves = self.moves(stage);
        let tone = match measured(self)?.compared_with(measured(kaas)?) {
            Ordering::Less => Tone::Ok,
            Ordering::Equal => Tone::Neutral,
            Ordering::Greater => Tone::Error,
        };
        Some(match stage {
            Stage::Before => return None,
            Stage::Down if tone == Tone::Neutral => {
                let text = Message::new(keys::REVIEW_STAGE_RECEIVERS)
                    .with("count", u64_of(self.receivers()));
                (text, tone)
            }
            Stage::Returned if moves == 0 => (keys::REVIEW_STAGE_NONE_BACK.into(), Tone::Neutral),
            Stage::Returned if moves == self.moves(Stage::Down) => {
                (keys::REVIEW_STAGE_ALL_BACK.into(), tone)
            }
            Stage::Restarted => {
                let tenths = share(moves, self.groups, 10);
                let text = Message::new(keys::REVIEW_STAGE_MOVES)
                    .with("moves", format!("{}.{}", tenths / 10, tenths % 10));
                (text, tone)
            }
            _ => (
                Message::new(keys::REVIEW_STAGE_MOVED).with("amount", vec![self.amount(moves)]),
                tone,
            ),
        })
    }
}

/// `part / whole` in these units, rounded.
pub(crate) fn share(part: u64, whole: u64, units: u64) -> u64 {
    (units * part + whole / 2) / whole.max(1)
}
