//! Decides whether a comparison of two copies passes a pipeline's conditions.

use orrery_input::tables::{Group, Tables};
use orrery_input::volume::{Gap, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use super::trend::have_members_left;
use crate::coverage::Coverage;
use crate::difference::Judgement;
use crate::difference::changes::offsets::{
    self as offset_diff, NOT_COMPARED, OffsetChange, OffsetDiff, cut_group, groups_of,
};
use crate::gate::Gate;
use crate::ignore::{Ignore, Subject};
use crate::keys;
use crate::tables::LAG_MIN;
use crate::tables::{Diff, GroupTrend, Trend, listed};
use crate::volume::diff::DiffGaps;

const LOST: &str = "lost";
const WORSE: &str = "worse";

/// What makes a comparison fail: these trends, lost offsets, or all that a step has made worse.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrendConditions {
    trends: Vec<Trend>,
    fails_on_loss: bool,
    pub(crate) fails_on_worse: bool,
}

/// The result of the conditions other than `worse`, and what would have to be exempt for a pass.
pub(crate) type Checked = (Gate, Vec<Subject>);

impl TrendConditions {
    /// Parses `worse`, `lost`, `stalled`, `slow` and `reset`. Returns `None` without a condition.
    ///
    /// # Errors
    /// A condition is none of these.
    pub fn parse(fail_on: &[String]) -> Result<Option<Self>, Message> {
        let is = |text: &String, name| text.trim().eq_ignore_ascii_case(name);
        let trend = |text: &String| {
            let mut known = [Trend::Stalled, Trend::Slow, Trend::Reset].into_iter();
            known
                .find(|trend| text.trim().eq_ignore_ascii_case(trend.as_ref()))
                .ok_or_else(|| Message::new(keys::GATE_TREND_INVALID).with("value", quoted(text)))
        };
        let trends = fail_on
            .iter()
            .filter(|text| !is(text, LOST) && !is(text, WORSE));
        let conditions = Self {
            trends: trends.map(trend).collect::<Result<_, _>>()?,
            fails_on_loss: fail_on.iter().any(|text| is(text, LOST)),
            fails_on_worse: fail_on.iter().any(|text| is(text, WORSE)),
        };
        Ok((!fail_on.is_empty()).then_some(conditions))
    }

    /// Whether there is a condition other than `worse`.
    pub(crate) const fn has_others(&self) -> bool {
        self.fails_on_loss || !self.trends.is_empty()
    }

    /// Those conditions as `--fail-on` takes them.
    pub(crate) fn names(&self) -> String {
        let trends = self.trends.iter().map(Trend::as_ref);
        let names = self.fails_on_loss.then_some(LOST).into_iter().chain(trends);
        Vec::from_iter(names).join(",")
    }

    /// Whether a condition needs the lag, which a volume does not show.
    #[doc(hidden)]
    pub fn needs_lag(&self) -> bool {
        self.trends.iter().any(|trend| *trend != Trend::Reset)
    }

    /// Checks the comparison of these volumes. `gaps` and `offsets` may be redacted.
    pub(crate) fn check_volumes(
        &self,
        volumes: [&Volume; 2],
        gaps: &DiffGaps,
        offsets: Option<&OffsetDiff>,
    ) -> Checked {
        let is_damaged = volumes
            .iter()
            .flat_map(|own| own.gaps())
            .any(|gap| Gap::is_damage(&gap));
        let mut coverage = Coverage {
            missing: [&*gaps.before, &gaps.after].concat(),
            assumed: vec![keys::GATE_OFFSETS_REPLACED.into()],
            ..Coverage::default()
        };
        let Some(offsets) = offsets else {
            coverage.missing.push(keys::OFFSETS_DIFF_REVERSED.into());
            return (Gate::new(Vec::new(), coverage, is_damaged), Vec::new());
        };
        let [before, _] = volumes;
        let lacks_files = gaps.before.is_empty() && before.lacks_offsets_files();
        coverage
            .missing
            .extend(lacks_files.then(|| keys::GATE_NO_OFFSETS.into()));
        coverage.missing.extend(offsets.gap());
        coverage
            .read
            .push(Message::new(keys::COVERAGE_OFFSETS).with("count", offsets.compared()));
        let failures = self.check_offsets(offsets, &mut coverage);
        let is_whole = gaps.before.is_empty() && gaps.after.is_empty() && !lacks_files;
        let culprits = self.culprits(offsets).filter(|_| is_whole).collect();
        (Gate::new(failures, coverage, is_damaged), culprits)
    }

    /// The offsets that keep `lost` and `reset` from passing.
    fn culprits(&self, offsets: &OffsetDiff) -> impl Iterator<Item = Subject> {
        let fails_on_reset = self.trends.contains(&Trend::Reset);
        let changes = |changes: &'_ [OffsetChange], code| {
            let topics = changes
                .chunk_by(|one, next| (&one.group_id, &one.topic) == (&next.group_id, &next.topic));
            Vec::from_iter(topics.filter_map(|own| Some(own.first()?.subject(code))))
        };
        let reset = changes(&offsets.reset, offset_diff::RESET).into_iter();
        let unknown = offsets
            .not_compared
            .iter()
            .map(|id| Subject::of_group(id, NOT_COMPARED));
        (changes(&offsets.lost, offset_diff::LOST).into_iter())
            .chain(reset.filter(move |_| fails_on_reset))
            .chain(unknown)
    }

    /// Returns the violations of `lost` and `reset`.
    fn check_offsets(&self, offsets: &OffsetDiff, coverage: &mut Coverage) -> Vec<Message> {
        let fails_on_reset = self.trends.contains(&Trend::Reset);
        if fails_on_reset && !self.fails_on_loss {
            // An offset that is gone may have moved back first.
            let gone = listed(groups_of(&offsets.lost));
            coverage
                .missing
                .extend(Message::new(keys::GATE_OFFSETS_GONE).naming("items", gone));
        }
        let failures = [
            failure(LOST, &offsets.lost).filter(|_| self.fails_on_loss),
            failure(Trend::Reset.as_ref(), &offsets.reset).filter(|_| fails_on_reset),
        ];
        failures.into_iter().flatten().collect()
    }

    /// Checks the comparison of these tables.
    #[must_use]
    pub fn check(&self, tables: [&Tables; 2], diff: &Diff) -> Gate {
        let (ignore, [before, after]) = (Ignore::default(), tables);
        let offsets = match diff.reversed {
            true => OffsetDiff::default(),
            false => OffsetDiff::of_tables(before, after),
        };
        Judgement::of_tables(self, tables, tables, diff, &offsets, &ignore).gate
    }

    pub(crate) fn check_tables(
        &self,
        [before, after]: [&Tables; 2],
        diff: &Diff,
        offsets: &OffsetDiff,
        ignore: &Ignore,
    ) -> Checked {
        let gaps = [&*diff.gaps.before, &diff.gaps.after].concat();
        let is_damaged = !gaps.is_empty();
        let mut coverage = Coverage {
            read: vec![
                Message::new(keys::COVERAGE_GROUPS).with("count", u32_of(diff.groups.len())),
            ],
            missing: gaps,
            assumed: vec![keys::GATE_TREND_DESCRIBED.into()],
        };
        coverage
            .missing
            .extend(diff.groups.is_empty().then(|| diff.headline.clone()));
        let needs_offsets = self.fails_on_loss || self.trends.contains(&Trend::Reset);
        let none = OffsetDiff::default();
        let offsets = if needs_offsets { offsets } else { &none };
        let mut failures = self.check_offsets(offsets, &mut coverage);
        coverage.missing.extend(offsets.gap());
        let mut culprits = Vec::from_iter(self.culprits(offsets));
        let mut object = |key, code: &str, mut groups: Vec<&String>| {
            groups.retain(|id| !ignore.exempts(&Subject::of_group(id, code)));
            culprits.extend(groups.iter().map(|id| Subject::of_group(id, code)));
            Message::new(key).naming("items", listed(groups.iter().map(|id| quoted(id))))
        };
        for trend in self.trends.iter().filter(|trend| **trend != Trend::Reset) {
            let has_trend = |own: &GroupTrend| {
                own.trend == *trend || *trend == Trend::Slow && has_stopped([before, after], own)
            };
            let reason = object(keys::GATE_TREND, trend.as_ref(), having(diff, has_trend));
            failures.extend(reason.map(|reason| reason.with("trend", trend.as_ref())));
        }
        let open = match self.needs_lag() {
            true => having(diff, |own| {
                self.is_open([before, after], own) && !offsets.has_lost(&own.group_id)
            }),
            false => Vec::from_iter(cut_group(before, after).filter(|_| !self.trends.is_empty())),
        };
        coverage
            .missing
            .extend(object(keys::GATE_TREND_UNKNOWN, NOT_COMPARED, open));
        let lone = lone_groups([before, after], diff, self.needs_lag());
        coverage
            .missing
            .extend(object(keys::GATE_TREND_LONE, NOT_COMPARED, lone));
        culprits.retain(|_| !is_damaged && !diff.groups.is_empty());
        (Gate::new(failures, coverage, is_damaged), culprits)
    }

    /// Whether a group may have a failing trend. It has only one, and a reset comes before the others.
    fn is_open(&self, [before, after]: [&Tables; 2], own: &GroupTrend) -> bool {
        let pair = before
            .groups
            .get(&own.group_id)
            .zip(after.groups.get(&own.group_id));
        let is_decided = own.says(keys::TABLES_TREND_QUIET)
            || own.says(keys::TABLES_TREND_NO_INTERVAL) && !self.trends.contains(&Trend::Slow);
        own.trend == Trend::Unknown && !is_decided
            || own.trend == Trend::Reset && !self.trends.contains(&Trend::Reset)
            || pair.is_none_or(|(old, new)| has_uncompared_records(old, new, own))
    }
}

/// Whether a group has committed and then lost its members. It is stalled, and slow too: its lag no longer shrinks.
fn has_stopped([before, after]: [&Tables; 2], own: &GroupTrend) -> bool {
    let pair = before
        .groups
        .get(&own.group_id)
        .zip(after.groups.get(&own.group_id));
    own.trend == Trend::Stalled
        && own.consumed > Some(0)
        && pair.is_some_and(|(old, new)| have_members_left(old, new))
}

/// The groups whose offsets only one side describes, and that may violate a condition.
///
/// A group that is known to be new has lost nothing, and has no failing trend without a lag.
fn lone_groups<'d>(
    [before, after]: [&Tables; 2],
    diff: &'d Diff,
    has_trends: bool,
) -> Vec<&'d String> {
    let described = |tables: &'_ Tables, id: &String| {
        tables
            .groups
            .get(id)
            .is_some_and(|group| !group.offsets.is_empty())
    };
    let is_caught_up = |id: &String| {
        let group = after.groups.get(id);
        group.is_some_and(|group| !group.may_lag_more() && group.lag() < Some(LAG_MIN))
    };
    let is_harmless = |id| before.has_all_groups && (!has_trends || is_caught_up(id));
    let gone = diff
        .only_before
        .iter()
        .filter(|id| has_trends && described(before, id));
    let new = diff
        .only_after
        .iter()
        .filter(|id| described(after, id) && !is_harmless(id));
    gone.chain(new).collect()
}

fn having(diff: &Diff, is: impl Fn(&GroupTrend) -> bool) -> Vec<&String> {
    diff.groups
        .iter()
        .filter(move |own| is(own))
        .map(|own| &own.group_id)
        .collect()
}

fn failure(condition: &str, changes: &[OffsetChange]) -> Option<Message> {
    let reason = Message::new(keys::GATE_TREND).naming("items", listed(groups_of(changes)))?;
    Some(reason.with("trend", condition))
}

/// Whether a partition that may have records is not among those that were compared.
fn has_uncompared_records(old: &Group, new: &Group, trend: &GroupTrend) -> bool {
    let partitions = |group: &Group| {
        let rows = group.offsets.iter().filter(|row| row.partition.is_some());
        u32_of(rows.count())
    };
    let empty = new
        .offsets
        .iter()
        .filter(|row| row.end == Some(0) && row.lag.is_none());
    partitions(old) > partitions(new) || trend.partitions_not_compared > u32_of(empty.count())
}
