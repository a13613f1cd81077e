//! Checks the conditions `lost`, `reset`, `stalled` and `slow`. None passes for lack of data.

use orrery_input::tables::Tables;
use orrery_measure::answer::{GateStatus, sentence};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};

use super::conditions::TrendConditions;
use super::trends;
use crate::detectors::changes::TableFacts;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::DiffGaps;
use crate::evidence::changes::offsets::{OffsetDiff, by_topic, groups_of};
use crate::evidence::changes::reading::cut_group;
use crate::evidence::changes::trend::{Case, GroupLag, Trend};
use crate::evidence::changes::volumes::LazyDiff;
use crate::evidence::coverage::Coverage;
use crate::ignore::{Ignore, Subject};
use crate::judge::{Condition, judge};
use crate::keys;
use crate::problem::{Problem, Standing};
use crate::registry::{self, Kind};
use crate::wording::listed_groups;

/// What the conditions other than `worse` have found.
pub struct Checked {
    pub conditions: TrendConditions,
    /// One for each condition that is violated, and one for each reason to doubt it.
    pub problems: Vec<Problem>,
    pub coverage: Coverage,
    /// What would have to be exempt for a pass.
    pub culprits: Vec<Subject>,
}

impl Checked {
    /// `offsets` is `None` if the volumes are in the wrong order.
    pub fn of_volumes(
        conditions: &TrendConditions,
        diff: &LazyDiff,
        offsets: Option<&OffsetDiff>,
    ) -> Self {
        let mut checked = Self::new(conditions, &diff.gaps, keys::GATE_OFFSETS_REPLACED);
        let Some(offsets) = offsets else {
            checked.coverage.missing.push(keys::OFFSETS_DIFF_REVERSED.into());
            return checked;
        };
        checked
            .coverage
            .read
            .push(Message::new(keys::COVERAGE_OFFSETS).with("count", offsets.compared));
        if diff.lacks_offsets_files {
            checked.problems.push(Problem::of(
                registry::NOT_COMPARED,
                Standing::Unknown,
                keys::GATE_NO_OFFSETS,
            ));
        }
        checked.check_offsets(offsets);
        if !diff.gaps.is_empty() || diff.lacks_offsets_files {
            checked.culprits.clear();
        }
        checked
    }

    pub fn of_tables(
        conditions: &TrendConditions,
        facts: TableFacts<'_>,
        ignore: &mut Ignore,
    ) -> Self {
        let (groups, offsets) = (facts.groups, facts.offsets);
        let mut checked = Self::new(conditions, &facts.changes.gaps, keys::GATE_TREND_DESCRIBED);
        checked
            .coverage
            .read
            .push(Message::new(keys::COVERAGE_GROUPS).with("count", u32_of(groups.len())));
        let has_groups = |sides: [&Tables; 2]| sides.iter().any(|own| !own.groups.is_empty());
        let are_all_exempt =
            has_groups(facts.whole) && !has_groups(facts.judged) && !facts.changes.reversed;
        if groups.is_empty() && !are_all_exempt {
            checked.problems.push(Problem::of(
                registry::NOT_COMPARED,
                Standing::Unknown,
                trends::headline(groups, facts.changes.reversed),
            ));
        }
        let checks_offsets = conditions.fails_on_loss || conditions.fails_on(Trend::Reset);
        if checks_offsets {
            checked.check_offsets(offsets);
        }
        for &trend in conditions.trends.iter().filter(|trend| **trend != Trend::Reset) {
            let failing = groups.iter().filter(|group| has_trend(group, trend));
            let kind = if trend == Trend::Slow { registry::SLOW } else { registry::STALLED };
            let why =
                failing.clone().find(|group| !ignore.covers(&Subject::of_group(&group.id, kind)));
            let failing = checked.blame(failing.map(|group| &group.id).collect(), kind, ignore);
            checked.fail(kind, trend.as_ref(), failing, why.map(trends::text));
        }
        let mut undecided = Vec::new();
        if conditions.needs_lag() {
            let open = groups.iter().filter(|group| {
                is_undecided(conditions, group) && !(checks_offsets && offsets.has_lost(&group.id))
            });
            undecided.extend(open.map(|group| &group.id));
        } else if conditions.fails_on(Trend::Reset) {
            let [before, after] = facts.judged;
            undecided.extend(cut_group(before, after));
        }
        for (key, ids) in [
            (keys::GATE_TREND_UNKNOWN, undecided),
            (keys::GATE_TREND_LONE, lone_groups(facts, conditions.needs_lag())),
        ] {
            let groups = checked.blame(ids, registry::NOT_COMPARED, ignore);
            checked.doubt(key, groups);
        }
        if !facts.changes.gaps.is_empty() || groups.is_empty() {
            checked.culprits.clear();
        }
        checked
    }

    fn new(conditions: &TrendConditions, gaps: &DiffGaps, assumed: Key) -> Self {
        let coverage = Coverage {
            read: Vec::new(),
            missing: [&*gaps.before, &gaps.after].concat(),
            assumed: vec![assumed.into()],
        };
        Self {
            conditions: conditions.clone(),
            problems: Vec::new(),
            coverage,
            culprits: Vec::new(),
        }
    }

    pub fn status(&self) -> GateStatus {
        judge(&self.problems, self.coverage.clone(), &[Condition::Worse]).status
    }

    /// Checks `lost` and `reset`.
    fn check_offsets(&mut self, offsets: &OffsetDiff) {
        let [lost, reset] =
            [&offsets.lost, &offsets.reset].map(|changes| listed_groups(groups_of(changes)));
        self.doubt(keys::OFFSETS_DIFF_NOT_COMPARED, listed_groups(&offsets.not_compared));
        match self.conditions.fails_on_loss {
            true => self.fail(registry::OFFSET_LOST, "lost", lost, None),
            // Offsets that are gone may have moved back first.
            false => self.doubt(keys::GATE_OFFSETS_GONE, lost),
        }
        self.culprits.extend(
            by_topic(&offsets.lost).map(|(change, _)| change.subject(registry::OFFSET_LOST)),
        );
        if self.conditions.fails_on(Trend::Reset) {
            self.fail(registry::OFFSET_RESET, Trend::Reset.as_ref(), reset, None);
            self.culprits.extend(
                by_topic(&offsets.reset).map(|(change, _)| change.subject(registry::OFFSET_RESET)),
            );
        }
        self.culprits.extend(
            offsets.not_compared.iter().map(|id| Subject::of_group(id, registry::NOT_COMPARED)),
        );
    }

    fn fail(
        &mut self,
        kind: &'static Kind,
        condition: &str,
        groups: Option<String>,
        why: Option<Message>,
    ) {
        let Some(groups) = groups else { return };
        let headline =
            Message::new(keys::DIFF_GATE_FAILED).with("trend", condition).with("items", groups);
        let problem =
            Problem::of(kind, Standing::Worse, why.unwrap_or_else(|| sentence(headline.clone())));
        self.problems.push(problem.headed_by(headline));
    }

    fn doubt(&mut self, key: Key, groups: Option<String>) {
        let problem = Problem::of(registry::NOT_COMPARED, Standing::Unknown, key);
        self.problems.extend(groups.map(|groups| problem.with("items", groups)));
    }

    /// Adds the groups that are not exempt from this kind to the culprits, and lists them.
    fn blame(&mut self, mut ids: Vec<&String>, kind: &Kind, ignore: &mut Ignore) -> Option<String> {
        ids.retain(|id| !ignore.exempt(&Subject::of_group(id, kind)));
        self.culprits.extend(ids.iter().map(|id| Subject::of_group(id, kind)));
        listed_groups(ids)
    }
}

/// A group that has committed and then lost its members is stalled, and slow too: its lag no longer shrinks.
fn has_trend(group: &GroupLag, trend: Trend) -> bool {
    let has_committed = group.total.is_some_and(|total| total.consumed > 0);
    let has_stopped = group.trend() == Trend::Stalled && has_committed && group.have_members_left;
    group.trend() == trend || trend == Trend::Slow && has_stopped
}

/// Whether the group may violate a condition without the tables showing it.
fn is_undecided(conditions: &TrendConditions, group: &GroupLag) -> bool {
    match group.case {
        _ if group.has_uncompared_records => true,
        Case::NoOffsets | Case::BeyondEnd | Case::Partial => true,
        Case::NoInterval => conditions.fails_on(Trend::Slow),
        // A group has only one trend, so a reset hides the others.
        Case::MovedBack => !conditions.fails_on(Trend::Reset),
        _ => false,
    }
}

/// The groups whose offsets only one side describes, and that may violate a condition.
///
/// A group that is known to be new has lost nothing, and has no failing trend without a lag.
fn lone_groups(facts: TableFacts<'_>, needs_lag: bool) -> Vec<&String> {
    let [before, after] = facts.judged;
    let describes = |tables: &Tables, id: &String| {
        let group = tables.groups.get(id);
        group.is_some_and(|group| !group.offsets.is_empty())
    };
    let is_caught_up = |id: &String| {
        let group = after.groups.get(id);
        group.is_some_and(|group| {
            !group.may_lag_more() && group.lag().is_none_or(|lag| lag < LAG_MIN)
        })
    };
    let is_harmless = |id| before.has_all_groups && (!needs_lag || is_caught_up(id));
    let (gone, new) = (&facts.changes.only_before, &facts.changes.only_after);
    let gone = gone.iter().filter(|id| needs_lag && describes(before, id));
    let new = new.iter().filter(|id| describes(after, id) && !is_harmless(id));
    gone.chain(new).collect()
}
