//! What the URL selects in the review: a section of the form, a cell of the table, and the groups of the bars.

use orrery_review::Population;
use orrery_verify::offsets::situation::{Outcome, Situation, Table};

use super::section::Section;
use crate::app::document::Document;
use crate::app::route::{Navigation, Options, View};

const CELL: &str = "cell";
const REPAIRS: &str = "repairs";
const POPULATION: &str = "population";

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Selection {
    pub section: Section,
    /// A row, and the index of a column.
    cell: Option<(Situation, usize)>,
    /// Whether each repair has a column, although one is chosen.
    pub has_all_repairs: bool,
    pub population: Population,
}

impl Selection {
    pub fn of(options: &Options, document: &Document) -> Self {
        let cell = options.get(CELL).and_then(|cell| cell.split_once(':'));
        let cell = cell.and_then(|(row, column)| row.parse().ok().zip(column.parse().ok()));
        let design = document.design();
        let is_of_other =
            cell.is_some_and(|(_, column)| Table::designs(design).get(column) != Some(&design));
        Self {
            section: Section::open(options, document),
            cell,
            has_all_repairs: is_of_other || options.get(REPAIRS).is_some(),
            population: options.parse(POPULATION).unwrap_or(Population::Generated),
        }
    }

    /// The selected cell, or else the one that says most about the design.
    pub fn outcome(self, table: &Table) -> Option<&Outcome> {
        let selected = self.cell.and_then(|(row, column)| table.columns.get(column)?.outcome(row));
        selected.or_else(|| table.main_outcome())
    }

    /// The groups whose shares stand beside the form. `None` if the offsets do.
    pub fn shares(self) -> Option<Population> {
        (self.section != Section::Offsets).then_some(self.population)
    }
}

pub fn select_cell(cell: Option<(Situation, usize)>) -> Navigation {
    let value = cell.map(|(row, column)| format!("{}:{column}", <&str>::from(row)));
    Navigation::SetOption(View::Cluster, CELL, value)
}

pub fn show_all_repairs(all: bool) -> Navigation {
    Navigation::SetOption(View::Cluster, REPAIRS, all.then(|| "all".to_owned()))
}

pub fn select_population(population: Population) -> Navigation {
    Navigation::SetOption(View::Cluster, POPULATION, Some(<&str>::from(population).to_owned()))
}
