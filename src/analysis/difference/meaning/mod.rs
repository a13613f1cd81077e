//! What the changes mean for consumers, and for the conditions of `--fail-on`.

pub mod checks;
pub mod conditions;
pub mod judgement;
pub mod trend;
pub mod worse;

use std::collections::BTreeSet;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::json::quoted;

use self::trend::GroupLag;
use super::changes::counters::Counters;
use super::changes::deletions::Deletions;
use super::changes::gaps::Gaps;
use super::changes::interruptions::Interruptions;
use super::changes::offsets::OffsetDiff;
use super::changes::tables::TableChanges;
use crate::ignore::Subject;
use crate::wording::listed;

/// What the conditions are checked against in two sets of tables.
#[derive(Clone, Copy)]
pub struct TableFacts<'a> {
    /// The tables before and after.
    pub whole: [&'a Tables; 2],
    /// The tables without the exempt groups and topics. The other facts are about these.
    pub judged: [&'a Tables; 2],
    pub extras: [&'a Extras; 2],
    pub changes: &'a TableChanges,
    pub groups: &'a [GroupLag],
    pub offsets: &'a OffsetDiff,
    pub counters: &'a Counters,
    pub interruptions: &'a Interruptions,
    pub deletions: &'a Deletions,
    pub gaps: &'a Gaps,
    pub former_findings: &'a BTreeSet<Subject>,
    pub earlier: Option<&'a Tables>,
    pub is_guarded: bool,
}

impl TableFacts<'_> {
    /// Whether the second copy shows the under-replicated partitions of all topics.
    pub const fn shows_all_topics(&self) -> bool {
        let [_, after] = self.extras;
        after.under_replicated.is_some()
    }
}

/// Lists the first few group ids in quotes. `None` without an id.
pub fn listed_groups(ids: impl IntoIterator<Item = impl AsRef<str>>) -> Option<String> {
    let list = listed(ids.into_iter().map(|id| quoted(id.as_ref())));
    (!list.is_empty()).then_some(list)
}
