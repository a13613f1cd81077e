//! Which rule gave each line its role, for maintainers and tests.

use orrery_input::log::Signal;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;

use crate::finding::Quote;
use crate::incident::Cause;
use crate::snapshots::Snapshots;
use crate::{Inputs, Role, assemble, timeline};

/// What the rules made of one line.
#[derive(Clone, Copy, Debug)]
pub struct TracedLine {
    /// The position of its file among the inputs.
    pub file: u32,
    pub line: u64,
    /// `None` for a setting.
    pub class: Option<Signal>,
    pub role: Role,
    /// `None` if no rule took the line.
    pub rule: Option<&'static str>,
    /// The cause of which it is evidence or a consequence.
    pub cause: Option<Cause>,
}

impl Inputs {
    /// The lines that the rules saw, in the order of the files.
    #[must_use]
    pub fn trace(&self) -> Vec<TracedLine> {
        let (snapshots, entries) = (Snapshots::of(self), timeline::merge(&self.store));
        let cluster = assemble::cluster(self, &entries);
        let mut lines = Vec::new();
        for group in assemble::judged(self, &entries, &cluster, &snapshots).values() {
            let causes = group
                .findings
                .iter()
                .flat_map(|finding| {
                    let entries = finding.consequences.iter().chain(&finding.evidence);
                    entries.map(|entry| (entry.id, finding.cause))
                })
                .into_map();
            lines.extend(group.entries.iter().map(|entry| TracedLine {
                file: entry.file,
                line: entry.line,
                class: Some(entry.signal()),
                role: group.role(entry),
                rule: group.roles.get(&entry.id).map(|(_, rule)| *rule),
                cause: causes.get(&entry.id).copied(),
            }));
            for finding in &group.findings {
                let quotes = finding.quotes.iter();
                lines.extend(quotes.filter_map(|quote| setting(quote, finding.cause)));
            }
        }
        lines.order_by_key(|line| (line.file, line.line));
        lines
    }
}

fn setting(quote: &Quote<'_>, cause: Cause) -> Option<TracedLine> {
    let Quote::Setting(settings, key) = quote else {
        return None;
    };
    Some(TracedLine {
        file: settings.file,
        line: *settings.lines.get(key)?,
        class: None,
        role: Role::Cause,
        rule: Some("settings"),
        cause: Some(cause),
    })
}
