//! Compares the results of a design with those of kaas.

use orrery_measure::experiment::Measured;
use orrery_model::base::collect::Collect;
use orrery_session::TimedDesign;
use orrery_verify::explore::Verdict;
use orrery_verify::offsets::situation::{Column, Situation};
use serde::Serialize;

use crate::upgrade::disputed_groups;
use crate::{Event, Metric, Outcome, Population, Question, Review};

/// How a design compares with kaas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::IntoStaticStr)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "DesignTrend"))]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Trend {
    Better,
    Same,
    Worse,
}

/// One measure of one event, for kaas and then for the design.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pair {
    pub(crate) event: Event,
    pub(crate) measure: Metric,
    pub(crate) own: [u64; 2],
    /// The counts among the generated groups. If there are any, they decide.
    pub(crate) generated: Option<[u64; 2]>,
    /// Those that decide, as they were measured.
    pub(crate) measured: [Measured; 2],
    /// Whether it says nothing of the generated groups, because the event has spared the cluster's own in one design.
    is_chance: bool,
}

/// One guarantee, for kaas and then for the design.
#[derive(Clone, Copy)]
pub(crate) struct Verdicts<'r>(pub(crate) [&'r Verdict; 2]);

/// All that is known so far of one design beside kaas.
pub(crate) struct Facts<'r> {
    pub(crate) design: TimedDesign,
    pub(crate) pairs: Vec<Pair>,
    /// Empty until all searches are done.
    pub(crate) guarantees: Vec<Verdicts<'r>>,
    /// Whether every event and search is done.
    pub(crate) is_complete: bool,
    /// The groups on which old and new brokers disagree: the cluster's own, and the generated ones.
    pub(crate) disputed: (u32, Option<u32>),
    /// What happens to stored offsets in kaas, and in the design.
    pub(crate) offsets: [Option<&'r Column>; 2],
}

impl Pair {
    pub(crate) fn deciding(self) -> [u64; 2] {
        self.generated.unwrap_or(self.own)
    }

    pub(crate) fn trend(self) -> Trend {
        let [kaas, design] = self.measured;
        match design.compared_with(kaas) {
            std::cmp::Ordering::Less if !self.is_chance => Trend::Better,
            std::cmp::Ordering::Greater if !self.is_chance => Trend::Worse,
            _ => Trend::Same,
        }
    }
}

impl Verdicts<'_> {
    pub(crate) const fn id(self) -> &'static str {
        let Self([kaas, _]) = self;
        kaas.invariant
    }

    /// Its row in the table of offsets.
    pub(crate) fn situation(self) -> Option<Situation> {
        Situation::of(self.id())
    }

    pub(crate) fn broken(self) -> [bool; 2] {
        self.0.map(|verdict| !verdict.steps.is_empty())
    }

    pub(crate) fn trend(self) -> Trend {
        match self.broken() {
            [true, false] => Trend::Better,
            [false, true] => Trend::Worse,
            _ => Trend::Same,
        }
    }
}

impl Review {
    pub(crate) fn facts(&self, design: TimedDesign, population: Population) -> Facts<'_> {
        let both = [design.released(), design];
        let outcomes = Event::ALL.map(|event| (event, both.map(|own| self.outcome(own, event))));
        let disputed = self.trial(design).map_or((0, None), |trial| trial.disputed);
        let has_generated = population == Population::Generated && disputed.1.is_some();
        let (mut pairs, is_reshuffled) = (Vec::new(), has_generated && moves_others(disputed));
        for (event, outcomes) in outcomes {
            if let [Some(Ok(kaas)), Some(Ok(own))] = outcomes {
                let pair = |measure: &Metric| {
                    pair(event, *measure, [kaas, own], has_generated, is_reshuffled)
                };
                pairs.extend(kaas.own.keys().filter_map(pair));
            }
        }
        let [kaas, own] = both.map(|own| {
            let reports = Question::about(own.design).map(|question| self.searched(question));
            let reports = reports.into_iter().collect::<Option<Vec<_>>>();
            Vec::from_iter(
                reports.into_iter().flatten().flat_map(|searched| &searched.report.verdicts),
            )
        });
        let guarantees =
            Vec::from_iter(kaas.into_iter().zip(own).map(|(kaas, own)| Verdicts([kaas, own])));
        let is_played = outcomes.iter().all(|(_, both)| both.iter().all(Option::is_some));
        let is_complete = is_played && !guarantees.is_empty();
        Facts {
            pairs,
            guarantees,
            is_complete,
            disputed,
            design,
            offsets: both.map(|own| self.trial(own).map(|trial| &trial.offsets)),
        }
    }

    /// Counts [`Facts::disputed`].
    pub(crate) fn count_disputed(&self, design: TimedDesign) -> Option<(u32, Option<u32>)> {
        let stage = self.stage.as_ref()?;
        let kaas = stage.cluster.kaas().ok()?;
        let own = disputed_groups(kaas.reference()?.assignment(), kaas.group_ids(), design.design);
        let generated = stage.generated.as_ref().map(|start| {
            disputed_groups(
                &start.assignment,
                &start.groups.keys().cloned().into_set(),
                design.design,
            )
        });
        Some((own, generated))
    }
}

/// Whether a design places a few groups otherwise than kaas. Chance then decides which consumers move.
const fn moves_others(disputed: (u32, Option<u32>)) -> bool {
    matches!(disputed, (_, Some(1..)))
}

fn pair(
    event: Event,
    measure: Metric,
    [kaas, design]: [&Outcome; 2],
    has_generated: bool,
    is_reshuffled: bool,
) -> Option<Pair> {
    let generated = kaas.generated.get(&measure).zip(design.generated.get(&measure));
    let own = [*kaas.own.get(&measure)?, *design.own.get(&measure)?];
    let values = |both: [Measured; 2]| both.map(|own| own.value);
    // A risk to the cluster's own groups counts, even if no generated group moves.
    let is_unseen = |counts: &[Measured; 2]| {
        measure <= Metric::OffsetsAtRiskWithAssign
            && values(*counts) == [0, 0]
            && values(own) != [0, 0]
    };
    let generated = generated
        .map(|(kaas, design)| [*kaas, *design])
        .filter(|counts| has_generated && !is_unseen(counts));
    // Of brokers, the generated groups give the number itself.
    let sampled = |own: Measured| if measure == Metric::IdleBrokers { own } else { own.sampled() };
    Some(Pair {
        event,
        measure,
        own: values(own),
        generated: generated.map(values),
        measured: generated.map_or(own, |both| both.map(sampled)),
        is_chance: is_reshuffled
            && matches!(measure, Metric::LongestPause | Metric::LongestOutage)
            && values(own).contains(&0),
    })
}

impl Facts<'_> {
    pub(crate) fn pair(&self, event: Event, measure: Metric) -> Option<Pair> {
        let mut pairs = self.pairs.iter().copied();
        pairs.find(|pair| (pair.event, pair.measure) == (event, measure))
    }
}
