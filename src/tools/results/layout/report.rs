//! The document of an analysis.

use orrery_analysis::problem::Problem;
use orrery_analysis::registry::{
    CONSUMPTION_STOPPED, LAG, LAG_SKEWED, STOPPED_GROUP_LAG, Severity,
};

use orrery_measure::answer::{Answer, Layout};
use orrery_model::base::doc::{Block, Doc, Style, apart};
use orrery_model::base::list::List;
use orrery_model::base::messages::{Key, Message};

use super::findings;
use crate::keys;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Table {
    Lag,
    Brokers,
    Groups,
    Transactions,
}

/// Lays out each table of a report under its heading.
pub type Tables = Box<dyn Fn(Layout) -> [(Table, Vec<Block>); 3]>;

/// What a report shows after its answer.
pub struct Details {
    /// The findings of each kind, worst first.
    pub kinds: Vec<List<Problem>>,
    /// Of errors and warnings.
    pub counts: [u32; 2],
    /// Says what was redacted.
    pub pseudonyms: Option<Key>,
    pub tables: Tables,
    /// The table of an answer that states no problem.
    pub overview: Table,
}

impl Details {
    /// The answer, and one table that bears on it. A report adds the others, and each finding with its place and steps.
    pub fn document(&self, answer: &Answer, layout: Layout, names: &[String]) -> Doc {
        let of_lag =
            [LAG, LAG_SKEWED, STOPPED_GROUP_LAG, CONSUMPTION_STOPPED].map(|kind| kind.name);
        let relevant = match answer.leading_harm() {
            None => Some(self.overview),
            Some(harm) => harm.kinds.iter().any(|name| of_lag.contains(name)).then_some(Table::Lag),
        };
        let [errors, warnings] = self.counts;
        let counts =
            Message::new(keys::ANALYZE_TOTALS).with("errors", errors).with("warnings", warnings);
        let counts = (errors + warnings > 0 && layout.has_sections())
            .then(|| layout.line(counts, Style::Dim));
        let mut start = answer.blocks(layout, names.first().map(String::as_str));
        start.extend(apart(
            counts.into_iter().chain(self.pseudonyms.map(|key| layout.line(key, None))),
        ));

        let (mut listed, mut notes, mut end) = (Vec::new(), Vec::new(), Vec::new());
        for findings in &self.kinds {
            match findings.slice(0..1).first() {
                Some(_) if !layout.has_sections() => {
                    end.push(layout.withheld(keys::ANALYZE_OTHER_STEPS))
                }
                Some(first) if first.kind.severity == Severity::Info && !layout.all => {
                    notes.push(findings::briefly(first, findings.len(), layout))
                }
                _ => listed.push(findings.clone()),
            }
        }
        for (table, blocks) in (self.tables)(layout) {
            match layout.has_sections() || relevant == Some(table) {
                true => end.extend(blocks),
                false => {
                    end.extend(blocks.first().map(|_| layout.withheld(keys::ANALYZE_OTHER_TABLES)))
                }
            }
        }
        end.extend(
            layout.section(keys::ANALYZE_NOTES, (!notes.is_empty()).then(|| Block::items(notes))),
        );
        Box::new(start.into_iter().chain(findings::sections(listed, answer, layout)).chain(end))
    }
}
