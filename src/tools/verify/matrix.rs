//! The guarantees about one subject, under kaas and under changes to its rules.
//!
//! Verify shows and exports these cells, and takes every count from them.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::Rules;

use crate::explore::{Report, variants};
use crate::keys;
use crate::offsets::situation::{Outcome, Situation, Table};
use crate::search::Subject;
use crate::sequence::{chosen_name, design_name};

/// How far the search of one column has come.
#[derive(Clone, Copy)]
pub enum Progress<'r> {
    NotRun,
    /// With the number of its states so far.
    Running(u32),
    Stopped(&'r Report),
    Finished(&'r Report),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    /// What happens to stored offsets in a situation.
    Outcome(Outcome),
    Broken,
    Holds,
    Running,
    NotRun,
    Stopped,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// It has only the changes that bear on the subject.
    pub design: Rules,
    pub is_chosen: bool,
    states: Option<u32>,
    /// The steps that its search has taken, once that has finished.
    depth: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub id: &'static str,
    pub label: Message,
    /// One for each column.
    pub cells: Vec<Cell>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matrix {
    pub subject: Subject,
    /// kaas comes first.
    pub columns: Vec<Column>,
    pub rows: Vec<Row>,
}

impl<'r> Progress<'r> {
    const fn report(self) -> Option<&'r Report> {
        match self {
            Self::Stopped(report) | Self::Finished(report) => Some(report),
            Self::NotRun | Self::Running(_) => None,
        }
    }
}

impl Cell {
    /// A loss in a known order of events needs no search, but "kept" waits for it.
    fn new(id: &str, known: Option<&Outcome>, progress: Progress<'_>) -> Self {
        let mut verdicts = progress.report().into_iter().flat_map(|own| &own.verdicts);
        let is_broken = verdicts.any(|own| own.invariant == id && !own.steps.is_empty());
        match (known, progress) {
            (Some(outcome), _) if outcome.loss.is_some() => Self::Outcome(outcome.clone()),
            _ if is_broken => Self::Broken,
            (_, Progress::NotRun) => Self::NotRun,
            (_, Progress::Running(_)) => Self::Running,
            (_, Progress::Stopped(_)) => Self::Stopped,
            (_, Progress::Finished(_)) => known.cloned().map_or(Self::Holds, Self::Outcome),
        }
    }

    /// `None` until that is known.
    #[must_use]
    pub const fn is_broken(&self) -> Option<bool> {
        match self {
            Self::Outcome(outcome) => Some(outcome.loss.is_some()),
            Self::Broken => Some(true),
            Self::Holds => Some(false),
            Self::Running | Self::NotRun | Self::Stopped => None,
        }
    }

    /// Its word, with the condition of a loss.
    #[must_use]
    pub fn text(&self) -> Message {
        Message::new(match self {
            Self::Outcome(outcome) => return outcome.qualified(),
            Self::Broken => keys::MATRIX_BROKEN,
            Self::Holds => keys::MATRIX_HOLDS,
            Self::Running => keys::MATRIX_RUNNING,
            Self::NotRun => keys::MATRIX_NOT_RUN,
            Self::Stopped => keys::MATRIX_STOPPED,
        })
    }
}

impl Column {
    #[must_use]
    pub fn heading(&self) -> Message {
        match self.is_chosen {
            true => chosen_name(self.design),
            false => design_name(self.design),
        }
    }

    /// Whether it is the user's design, and that is not kaas.
    #[must_use]
    pub fn is_marked(&self) -> bool {
        self.is_chosen && !self.design.is_kaas()
    }

    /// The number of states that its search has found.
    #[must_use]
    pub fn states(&self) -> String {
        (self.states).map_or_else(|| "–".to_owned(), |count| grouped(count.into()))
    }
}

impl Matrix {
    /// Those of the table of situations. For ownership: kaas, the faulty variants, and the chosen design if it is none of them.
    #[must_use]
    pub fn designs(subject: Subject, chosen: Rules) -> Vec<Rules> {
        let (kaas, chosen) = (chosen.released(), subject.noticed(chosen));
        if subject == Subject::Offsets {
            return Table::designs(chosen);
        }
        let faulty = variants().filter_map(|(rule, variant)| kaas.with(rule, variant));
        let mut all = Vec::from_iter([kaas].into_iter().chain(faulty));
        if !all.contains(&chosen) {
            all.push(chosen);
        }
        all
    }

    /// `known` is the table of situations for the chosen design.
    #[must_use]
    pub fn new<'r>(
        subject: Subject,
        chosen: Rules,
        known: &Table,
        progress: impl Fn(Rules) -> Progress<'r>,
    ) -> Self {
        let designs = Self::designs(subject, chosen);
        let column = |design: &Rules| {
            let (states, depth) = match progress(*design) {
                Progress::NotRun => (None, None),
                Progress::Running(states) => (Some(states), None),
                Progress::Stopped(report) => (Some(report.states), None),
                Progress::Finished(report) => {
                    (Some(report.states), Some(report.levels.len().saturating_sub(1)))
                }
            };
            let is_chosen = *design == subject.noticed(chosen);
            Column { design: *design, is_chosen, states, depth }
        };
        let row = |(id, sentence): (&'static str, Message)| {
            let cell = |design: &Rules| {
                let mut columns = known.columns.iter();
                let column = columns.find(|own| subject.noticed(own.design) == *design);
                let outcome = column.and_then(|own| own.outcome(Situation::of(id)?));
                Cell::new(id, outcome, progress(*design))
            };
            Row {
                id,
                label: Situation::of(id).map_or(sentence, Situation::question),
                cells: designs.iter().map(cell).collect(),
            }
        };
        let mut rows = Vec::from_iter(subject.guarantees().into_iter().map(row));
        if subject == Subject::Ownership {
            rows.order_by_key(|row| row.cells.first() != Some(&Cell::Broken));
        }
        let columns = designs.iter().map(column).collect();
        Self { subject, columns, rows }
    }

    /// Only the columns of kaas and of the chosen design.
    #[must_use]
    pub fn compared(&self) -> Self {
        let is_kept = |column: &Column| column.is_chosen || Some(column) == self.columns.first();
        let mut narrow = self.clone();
        narrow.columns.retain(is_kept);
        for row in &mut narrow.rows {
            let mut columns = self.columns.iter();
            row.cells.retain(|_| columns.next().is_some_and(is_kept));
        }
        narrow
    }

    #[must_use]
    pub fn title(&self) -> Message {
        Message::new(match self.subject {
            Subject::Offsets => keys::MATRIX_OFFSETS,
            Subject::Ownership => keys::MATRIX_OWNERSHIP,
        })
    }

    /// The first cell of the heading, and that of the row of states.
    #[must_use]
    pub fn labels() -> [Message; 2] {
        [keys::MATRIX_GUARANTEE, keys::MATRIX_STATES].map(Message::new)
    }

    /// For each row, whether the column with this index breaks it. `None` until its search has finished.
    fn broken(&self, index: usize) -> Option<Vec<bool>> {
        self.columns.get(index)?.depth?;
        let cells = self.rows.iter().map(|row| row.cells.get(index));
        cells.map(|cell| cell?.is_broken()).collect()
    }

    /// How many guarantees the release keeps, and how far that was searched.
    #[must_use]
    pub fn summary(&self) -> Option<Message> {
        let (kaas, broken) = self.columns.first().zip(self.broken(0))?;
        let key = match self.subject {
            Subject::Offsets => keys::MATRIX_OFFSETS_SUMMARY,
            Subject::Ownership => keys::MATRIX_OWNERSHIP_SUMMARY,
        };
        let holding = broken.iter().filter(|is_broken| !**is_broken).count();
        let text = Message::new(key)
            .with("version", kaas.design.version.as_str())
            .with("hold", u64_of(holding))
            .with("count", u64_of(broken.len()));
        Some(text.with("states", kaas.states?).with("depth", u64_of(kaas.depth?)))
    }
}

/// How many guarantees kaas breaks, or how the chosen design changes that. `None` until both have been searched.
#[must_use]
pub fn conclusion(matrices: &[Matrix]) -> Option<Message> {
    let (mut pairs, mut is_changed) = (Vec::new(), false);
    for matrix in matrices {
        let chosen = matrix.columns.iter().position(|own| own.is_chosen)?;
        pairs.extend(matrix.broken(0)?.into_iter().zip(matrix.broken(chosen)?));
        is_changed |= chosen > 0;
    }
    let count = |pair| u64_of(pairs.iter().filter(|own| **own == pair).count());
    let (repaired, both) = (count((true, false)), count((true, true)));
    let text = match is_changed {
        true => Message::new(keys::MATRIX_TRADE)
            .with("repaired", repaired)
            .with("more", count((false, true))),
        false => Message::new(keys::MATRIX_KAAS).with("count", u64_of(pairs.len())),
    };
    let version = matrices.first()?.columns.first()?.design.version;
    Some(text.with("version", version.as_str()).with("broken", repaired + both))
}
