//! The document of an analysis.

use orrery_analysis::problem::Problem;
use orrery_analysis::registry::{Kind, Severity};
use orrery_analysis::verdict::Table;
use orrery_measure::answer::{Answer, Layout};
use orrery_model::base::doc::{Block, Doc, Style, apart};
use orrery_model::base::list::List;
use orrery_model::base::messages::{Key, Message};

use super::findings;
use crate::keys;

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
}

impl Details {
    /// The answer, and the tables that bear on it. A report adds each finding with its place and steps.
    pub fn document(
        &self,
        answer: &Answer,
        described: Option<&Kind>,
        relevant: &[Table],
        layout: Layout,
        names: &[String],
    ) -> Doc {
        let [errors, warnings] = self.counts;
        let counts = Message::new(orrery_analysis::keys::VERDICT_PROBLEMS)
            .with("errors", errors)
            .with("warnings", warnings);
        let totals = (errors + warnings > 0)
            .then(|| Message::new(keys::ANALYZE_TOTALS).with("counts", vec![counts]));
        // With all parts, the answer's notes have the finding's kind and place, and the same counts.
        let summary = described.and(answer.notes.first()).cloned().into_iter().chain(totals);
        let summary = summary.filter(|_| !layout.all).map(|text| layout.line(text, Style::Dim));
        let mut start = answer.blocks(layout, names.first().map(String::as_str));
        start.extend(apart(summary.chain(self.pseudonyms.map(|key| layout.line(key, None)))));

        let (mut listed, mut notes) = (Vec::new(), Vec::new());
        for findings in &self.kinds {
            let Some(first) = findings
                .slice(0..1)
                .pop()
                .filter(|one| Some(one.kind) != described || findings.len() > 1)
            else {
                continue;
            };
            match first.kind.severity == Severity::Info && !layout.all {
                true => notes.push(findings::briefly(&first, findings.len(), layout)),
                false => listed.push(findings.clone()),
            }
        }
        if !layout.has_sections() && !std::mem::take(&mut listed).is_empty() {
            start.push(layout.withheld(keys::ANALYZE_OTHER_STEPS));
        }

        let mut end = Vec::new();
        for (table, blocks) in (self.tables)(layout) {
            match layout.has_sections() || relevant.contains(&table) {
                true => end.extend(blocks),
                false => {
                    end.extend(blocks.first().map(|_| layout.withheld(keys::ANALYZE_OTHER_TABLES)))
                }
            }
        }
        if !notes.is_empty() {
            end.extend(layout.section(keys::ANALYZE_NOTES, [Block::items(notes)]));
            end.push(layout.withheld(keys::ANALYZE_NOTES_DETAIL));
        }
        Box::new(start.into_iter().chain(findings::sections(listed, answer, layout)).chain(end))
    }
}
