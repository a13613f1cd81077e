//! Puts a [`Table`] in words. Every answer about simulated runs gets its conclusion and its costs here.
//!
//! The conclusion of one run is its worst harm. That of several is the first difference that the table ranks.
//! A caller says what was done, and why it had that effect.

mod consumers;
mod difference;
mod harm;
pub mod words;

use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

pub use self::harm::{describe_pauses, longest_pause};
use crate::answer::{Answer, Costs, Metric, Tone, Worse};
use crate::experiment::{Column, Table};

/// The figures that a table of costs can show, the worst kind first. Other metrics appear only if they differ.
const COSTS: [Metric; 8] = [
    Metric::Skipped,
    Metric::LongestPause,
    Metric::Unconsumed,
    Metric::Stalled,
    Metric::TwoOwners,
    Metric::Repeated,
    Metric::LongestOutage,
    Metric::Moves,
];

/// What a table shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    pub table: Table,
    pub finding: Option<Finding>,
    /// The finding, or that there is none. It continues a sentence, or begins with a name. One run without consumers can lack it.
    pub clause: Option<Message>,
    /// The metrics that are worth a row, the most important first.
    pub rows: Vec<Metric>,
    /// How many of the first rows differ between the runs.
    pub differing: usize,
    /// The other metrics that were looked at.
    others: Vec<Metric>,
    /// The metric whose amounts the clause states.
    stated: Option<Metric>,
    worse: Option<Worse>,
}

/// The worst harm of one run, or the first difference between several.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Finding {
    pub metric: Metric,
    /// The column of the run that fares worse.
    pub worse: usize,
    /// The same as `worse`, if there is only one.
    pub better: usize,
}

/// `metrics` are those that can be the finding, the most important first.
#[must_use]
pub fn narrate(table: Table, metrics: &[Metric]) -> Narration {
    let is_measured = |metric: &Metric| {
        table.columns.iter().any(|own| own.runs.iter().any(|run| harm::applies(*metric, run)))
    };
    let mut others = Vec::from_iter(COSTS.into_iter().filter(is_measured));
    others.extend(metrics.iter().filter(|metric| !COSTS.contains(metric)));
    let mut narration = Narration {
        table,
        finding: None,
        clause: None,
        rows: Vec::new(),
        differing: 0,
        others,
        stated: None,
        worse: None,
    };
    match narration.table.columns.len() {
        1 => harm::tell(&mut narration, metrics),
        _ => difference::tell(&mut narration, metrics),
    }
    narration
}

impl Narration {
    /// The conclusion, after its subject if it has one, and the costs that it does not state.
    /// `aside` is a further clause, which precedes any but a lasting harm.
    #[must_use]
    pub fn answer(&self, subject: Option<Message>, aside: Option<Message>) -> Answer {
        let effects = self.effects(aside);
        let conclusion = match (subject, effects) {
            (Some(subject), Some(effects)) => words::title(subject, effects),
            (subject, effects) => subject.or(effects).unwrap_or_else(|| Metric::Moves.into()),
        };
        Answer { costs: self.costs(), worse: self.worse, ..Answer::new(self.tone(), conclusion) }
    }

    /// The conclusion without its subject.
    #[must_use]
    pub fn effects(&self, aside: Option<Message>) -> Option<Message> {
        let mut effects = [aside, self.clause.clone()];
        if self.is_lasting() {
            effects.reverse();
        }
        effects.into_iter().flatten().reduce(words::clauses)
    }

    /// Whether consumers do not recover from the finding by themselves.
    #[must_use]
    pub fn is_lasting(&self) -> bool {
        self.finding.is_some_and(|finding| finding.metric.is_lasting())
    }

    /// A comparison describes, unless a run has a lasting harm.
    fn tone(&self) -> Tone {
        let mut runs = self.table.columns.iter().flat_map(|column| &column.runs);
        match self.finding {
            _ if runs.any(|run| run.worst().is_some_and(Metric::is_lasting)) => Tone::Error,
            Some(_) if self.table.columns.len() == 1 => Tone::Warning,
            _ => Tone::Neutral,
        }
    }

    fn costs(&self) -> Costs {
        let shown = self.rows.iter().map(|metric| (*metric, Some(*metric) != self.stated));
        let mut costs =
            self.table.costs(shown.chain(self.others.iter().map(|metric| (*metric, false))));
        if self.table.columns.len() == 1 {
            costs.columns.clear();
        }
        costs
    }

    /// Gives a row to each metric that has a place, and sorts the rows by it.
    fn show<P: Ord + Copy>(&mut self, place: impl Fn(&[Column], Metric) -> Option<P>) {
        let columns = &self.table.columns;
        self.rows.extend(self.others.extract_if(.., |metric| place(columns, *metric).is_some()));
        self.rows.order_by_key(|metric| place(columns, *metric));
    }

    /// Leaves a metric to scripts.
    pub fn hide(&mut self, metric: Metric) {
        self.others.extend(self.rows.extract_if(.., |own| *own == metric));
    }
}
