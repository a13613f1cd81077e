//! Compares the results of a design with those of kaas, and selects what a headline says.

use orrery_model::kaas::cluster::{Caches, Committer};
use orrery_model::protocol::design::Design;
use orrery_scenario::value::object;
use orrery_scenario::{RunError, rules_json, scenario_from_head};
use orrery_verify::explore::Verdict;
use orrery_verify::offsets::Guarantee;
use serde::Serialize;

use super::upgrade::disputed_groups;
use super::{Event, Measure, Outcome, Question, Review};
use crate::design::TimedDesign;

/// Times and records vary with the moment of the last commit or heartbeat, by up to this share of the larger value.
const TIMING_PERCENT: u64 = 10;
/// Counts of generated groups that differ by fewer standard deviations are the same.
const DEVIATIONS: u64 = 3;

/// How a design compares with kaas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::IntoStaticStr)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Trend {
    Better,
    Same,
    Worse,
}

/// One measure of one event, for kaas and then for the design.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pair {
    pub(super) event: Event,
    pub(super) measure: Measure,
    pub(super) own: [u64; 2],
    /// The counts among the generated groups. If there are any, they decide.
    pub(super) generated: Option<[u64; 2]>,
}

/// One guarantee, for kaas and then for the design.
#[derive(Clone, Copy)]
pub(super) struct Verdicts<'r>(pub(super) [&'r Verdict; 2]);

/// A way in which offsets are still lost although an ordinary move keeps them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(super) enum Hole {
    Assign,
    Return,
    Transaction,
    LateLoad,
}

/// The main way in which a design is better or worse.
#[derive(Clone, Debug)]
pub(super) enum Effect {
    /// No event loses offsets of consumers that subscribe.
    KeepsOffsets(Vec<Hole>),
    /// A crash loses none, but a second crash does.
    KeepsOffsetsOnce,
    Cost(Pair),
    Guarantees(usize),
    Upgrade,
}

/// All that is known so far of one design beside kaas.
pub(super) struct Facts<'r> {
    pub(super) pairs: Vec<Pair>,
    /// Empty until all searches are done.
    pub(super) guarantees: Vec<Verdicts<'r>>,
    /// Whether every event and search is done.
    pub(super) is_complete: bool,
    /// The groups on which old and new brokers disagree: the cluster's own, and the generated ones.
    pub(super) disputed: (u32, Option<u32>),
    /// See [`loses_on_return`]. The events need not have such a return.
    loses_on_return: bool,
}

impl Pair {
    pub(super) fn deciding(self) -> [u64; 2] {
        self.generated.unwrap_or(self.own)
    }

    pub(super) fn trend(self) -> Trend {
        let [kaas, design] = self.deciding();
        let gap = kaas.abs_diff(design);
        let is_chance = match self.measure {
            _ if kaas == 0 || design == 0 => false,
            Measure::LongestPause | Measure::LongestOutage | Measure::RepeatedPerMove => {
                100 * gap <= TIMING_PERCENT * kaas.max(design)
            }
            Measure::IdleBrokers => false,
            _ => self.generated.is_some() && gap.pow(2) <= DEVIATIONS.pow(2) * (kaas + design),
        };
        match design.cmp(&kaas) {
            std::cmp::Ordering::Less if !is_chance => Trend::Better,
            std::cmp::Ordering::Greater if !is_chance => Trend::Worse,
            _ => Trend::Same,
        }
    }
}

impl Verdicts<'_> {
    pub(super) fn broken(self) -> [bool; 2] {
        self.0.map(|verdict| !verdict.steps.is_empty())
    }

    pub(super) fn trend(self) -> Trend {
        match self.broken() {
            [true, false] => Trend::Better,
            [false, true] => Trend::Worse,
            _ => Trend::Same,
        }
    }
}

impl Review {
    pub(super) fn facts(&self, design: TimedDesign) -> Facts<'_> {
        let both = [TimedDesign::default(), design];
        let outcomes = Event::ALL.map(|event| (event, both.map(|own| self.outcome(own, event))));
        let disputed = self.trial(design).map_or((0, None), |trial| trial.disputed);
        let mut pairs = Vec::new();
        for (event, outcomes) in outcomes {
            if let [Some(Ok(kaas)), Some(Ok(own))] = outcomes {
                pairs.extend(
                    kaas.own
                        .keys()
                        .filter_map(|measure| pair(event, *measure, [kaas, own])),
                );
            }
        }
        pairs.retain(|pair| pair.measure != Measure::RepeatedPerMove || !moves_others(disputed));
        let [kaas, own] = both.map(|own| {
            let reports = Question::about(own.design).map(|question| self.report(question));
            let reports = reports.into_iter().collect::<Option<Vec<_>>>();
            Vec::from_iter(
                reports
                    .into_iter()
                    .flatten()
                    .flat_map(|report| &report.verdicts),
            )
        });
        let guarantees = Vec::from_iter(
            kaas.into_iter()
                .zip(own)
                .map(|(kaas, own)| Verdicts([kaas, own])),
        );
        let is_played = outcomes
            .iter()
            .all(|(_, both)| both.iter().all(Option::is_some));
        let is_complete = is_played && !guarantees.is_empty();
        Facts {
            pairs,
            guarantees,
            is_complete,
            disputed,
            loses_on_return: self
                .trial(design)
                .is_some_and(|trial| trial.loses_on_return),
        }
    }

    /// Counts [`Facts::disputed`].
    pub(super) fn count_disputed(&self, design: TimedDesign) -> Option<(u32, Option<u32>)> {
        let stage = self.stage.as_ref()?;
        let kaas = stage.cluster.kaas().ok()?;
        let own = disputed_groups(
            kaas.reference()?.assignment(),
            kaas.group_ids(),
            design.design,
        );
        let generated = stage.generated.as_ref().map(|start| {
            disputed_groups(
                &start.assignment,
                &start.groups.keys().cloned().collect(),
                design.design,
            )
        });
        Some((own, generated))
    }
}

/// Whether a design places a few groups otherwise than kaas. Chance then decides which consumers move, and what they repeat.
pub(super) const fn moves_others(disputed: (u32, Option<u32>)) -> bool {
    matches!(disputed, (_, Some(1..)))
}

/// Whether a broker that has had a group before loses an offset when the group returns to it.
pub(super) fn loses_on_return(design: Design) -> Result<bool, RunError> {
    let head = object([("rules", rules_json(design))]);
    let simulation = scenario_from_head(head)?.start(None)?;
    let takeover = [("any group".into(), "kaas-0".into())];
    let at_risk =
        simulation
            .system()
            .kaas()?
            .offsets_at_risk(&takeover, Committer::Member, Caches::Unknown);
    Ok(!at_risk.is_empty())
}

fn pair(event: Event, measure: Measure, [kaas, design]: [&Outcome; 2]) -> Option<Pair> {
    let generated = kaas
        .generated
        .get(&measure)
        .zip(design.generated.get(&measure));
    let own = [*kaas.own.get(&measure)?, *design.own.get(&measure)?];
    // A risk to the cluster's own groups counts, even if no generated group moves.
    let is_unseen = |counts: &[u64; 2]| {
        measure <= Measure::OffsetsAtRiskWithAssign && *counts == [0, 0] && own != [0, 0]
    };
    let generated = generated.map(|(kaas, design)| [*kaas, *design]);
    Some(Pair {
        event,
        measure,
        own,
        generated: generated.filter(|counts| !is_unseen(counts)),
    })
}

impl Facts<'_> {
    pub(super) fn pair(&self, event: Event, measure: Measure) -> Option<Pair> {
        let mut pairs = self.pairs.iter().copied();
        pairs.find(|pair| (pair.event, pair.measure) == (event, measure))
    }

    /// The number of guarantees that neither design keeps.
    pub(super) fn broken_in_both(&self) -> usize {
        self.guarantees
            .iter()
            .filter(|both| both.broken() == [true; 2])
            .count()
    }

    /// Whether any event can lose offsets, in kaas and in the design.
    pub(super) fn has_risk(&self, measure: Measure) -> [bool; 2] {
        let pairs = self.pairs.iter().filter(|pair| pair.measure == measure);
        let counts = pairs.flat_map(|pair| [pair.own, pair.deciding()]);
        counts.fold([false; 2], |[kaas, own], [more, more_own]| {
            [kaas || more > 0, own || more_own > 0]
        })
    }

    pub(super) fn gain(&self) -> Option<Effect> {
        // A group that nobody coordinates costs nothing, and that is no gain.
        let strands =
            |pair: &Pair| pair.measure == Measure::UnservedGroups && pair.trend() == Trend::Worse;
        if self.pairs.iter().any(strands) {
            return None;
        }
        let failures = [Event::Crash, Event::SecondCrash, Event::RollingRestart];
        let at_risk =
            failures.map(|event| self.pair(event, Measure::OffsetsAtRisk).map(Pair::deciding));
        match (self.has_risk(Measure::OffsetsAtRisk), at_risk) {
            ([true, false], [Some(_), Some(_), Some(_)]) => {
                Some(Effect::KeepsOffsets(self.holes()))
            }
            (_, [Some([kaas, 0]), Some([_, second]), _]) if kaas > 0 && second > 0 => {
                Some(Effect::KeepsOffsetsOnce)
            }
            _ => self
                .main_cost(Trend::Better)
                .map(Effect::Cost)
                .or(self.changed_guarantees(Trend::Better)),
        }
    }

    /// Lasting harm comes before a broken guarantee, and a risky upgrade before a longer failover.
    pub(super) fn loss(&self) -> Option<Effect> {
        let cost = self.main_cost(Trend::Worse);
        let before = |limit| cost.filter(|pair| pair.measure < limit).map(Effect::Cost);
        let (own, generated) = self.disputed;
        (before(Measure::Busiest))
            .or(self.changed_guarantees(Trend::Worse))
            .or((own > 0 || generated.is_some_and(|count| count > 0)).then_some(Effect::Upgrade))
            .or(cost.map(Effect::Cost))
    }

    fn changed_guarantees(&self, trend: Trend) -> Option<Effect> {
        let count = self
            .guarantees
            .iter()
            .filter(|both| both.trend() == trend)
            .count();
        (count > 0).then_some(Effect::Guarantees(count))
    }

    /// The worst kind of cost with this trend, in the first event that has it.
    fn main_cost(&self, trend: Trend) -> Option<Pair> {
        let has_trend = |event, measure| {
            self.pair(event, measure)
                .is_some_and(|pair| pair.trend() == trend)
        };
        // A cost that merely follows from another is not the news.
        let follows = |pair: &Pair| match pair.measure {
            Measure::OffsetsAtRisk | Measure::OffsetsAtRiskWithAssign => {
                has_trend(pair.event, Measure::Moves)
            }
            Measure::BusiestAfterwards => {
                pair.event != Event::RollingRestart && has_trend(pair.event, Measure::Busiest)
            }
            _ => false,
        };
        let pairs = self
            .pairs
            .iter()
            .filter(|pair| pair.trend() == trend && !follows(pair));
        pairs.min_by_key(|pair| pair.measure).copied()
    }

    fn holes(&self) -> Vec<Hole> {
        let breaks = |guarantee: Guarantee| {
            let mut own = self.guarantees.iter().map(|Verdicts([_, own])| own);
            own.any(|own| own.invariant == guarantee.id() && !own.steps.is_empty())
        };
        let [_, with_assign] = self.has_risk(Measure::OffsetsAtRiskWithAssign);
        let holes = [
            (Hole::Assign, with_assign || breaks(Guarantee::ColdCommit)),
            (Hole::Return, self.loses_on_return),
            (Hole::Transaction, breaks(Guarantee::EndTxn)),
            (
                Hole::LateLoad,
                breaks(Guarantee::StaleCommit) || breaks(Guarantee::LateCommit),
            ),
        ];
        holes
            .into_iter()
            .filter_map(|(hole, is_open)| is_open.then_some(hole))
            .collect()
    }
}
