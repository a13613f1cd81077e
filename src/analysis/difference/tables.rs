//! Takes two sets of Apache Kafka's admin tables through the stages of a comparison.

use orrery_input::tables::Tables;
use orrery_model::base::messages::Message;

use super::changes::tables::TableChanges;
use super::meaning::TableFacts;
use super::meaning::trend::GroupLag;
use super::meaning::worse::Consumption;
use super::{Judgement, OffsetDiff, Request, Restore, advice};
use crate::answer::Answer;

/// The comparison of two sets of tables, without what is exempt.
pub struct ComparedTables {
    pub(crate) changes: TableChanges,
    /// The groups of both tables, worst trend and largest lag first.
    pub groups: Vec<GroupLag>,
    pub offsets: OffsetDiff,
    pub restore: Restore,
    pub judgement: Option<Judgement>,
    pub request: Request,
}

impl ComparedTables {
    /// `interval_ms` replaces the times in the tables.
    ///
    /// # Errors
    /// The tables are from two clusters.
    pub fn new(
        [before, after]: [&Tables; 2],
        interval_ms: Option<u64>,
        request: Request,
    ) -> Result<Self, Message> {
        let (conditions, ignore) = (request.conditions.as_ref(), &request.ignore);
        let redacted = request.is_redacted.then(|| before.redacted_with(after));
        let whole = redacted
            .as_ref()
            .map_or([before, after], <[_; 2]>::each_ref);
        let filtered = ignore.filtered(whole);
        let judged @ [judged_before, _] = filtered.each_ref().map(|tables| &**tables);

        let fails_on_worse = conditions.is_some_and(|conditions| conditions.fails_on_worse);
        let (changes, mut groups) = TableChanges::of(judged, interval_ms, |pair| {
            (
                GroupLag::of(pair),
                fails_on_worse.then(|| Consumption::of(pair)),
            )
        })?;
        groups.sort_by_key(|(group, _)| group.rank());
        let (groups, consumption): (Vec<_>, Vec<_>) = groups.into_iter().unzip();

        let mut offsets = changes.offsets(whole);
        offsets
            .not_compared
            .retain(|id| judged_before.groups.contains_key(&**id));
        offsets.exempt(ignore);
        let restore = Restore::of_tables(whole, &offsets, ignore);

        let facts = TableFacts {
            whole,
            judged,
            changes: &changes,
            groups: &groups,
            offsets: &offsets,
            ignore,
        };
        let consumption = consumption.into_iter().flatten();
        let judgement =
            conditions.map(|conditions| Judgement::of_tables(conditions, facts, consumption));
        Ok(Self {
            changes,
            groups,
            offsets,
            restore,
            judgement,
            request,
        })
    }

    /// The answer.
    #[must_use]
    pub fn answer(&self) -> Answer {
        advice::answer(self.judgement.as_ref(), &self.request.ignore, |checked| {
            advice::tables::answer(
                &self.changes,
                &self.groups,
                &self.offsets,
                checked,
                advice::restore::steps(&self.restore, &self.request),
            )
        })
        .at(self.request.target.clone())
    }
}
