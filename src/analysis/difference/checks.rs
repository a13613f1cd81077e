//! Checks the conditions `lost`, `reset`, `stalled` and `slow`. None passes for lack of data.

use orrery_input::tables::Tables;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};

use super::conditions::{Condition, TrendConditions};
use crate::detectors::changes::TableFacts;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::DiffGaps;
use crate::evidence::changes::offsets::{OffsetDiff, by_topic, groups_of};
use crate::evidence::changes::reading::cut_group;
use crate::evidence::changes::trend::{Case, GroupLag, Trend};
use crate::evidence::changes::volumes::LazyDiff;
use crate::evidence::coverage::Coverage;
use crate::gate::Gate;
use crate::ignore::{Ignore, Subject};
use crate::keys;
use crate::registry::{self, Kind};
use crate::wording::listed_groups;

/// The result of the conditions other than `worse`.
pub struct Checked {
    pub conditions: TrendConditions,
    pub objections: Objections,
    pub gate: Gate,
}

/// What keeps the conditions from passing, apart from the gaps of the copies.
#[derive(Default)]
pub struct Objections {
    pub failures: Vec<Failure>,
    pub doubts: Vec<Doubt>,
    /// What would have to be exempt for a pass.
    pub culprits: Vec<Subject>,
}

/// A condition, and the listed groups that violate it.
pub struct Failure {
    pub condition: Condition,
    groups: String,
}

/// Why a condition cannot be decided. A string lists the affected groups.
pub enum Doubt {
    VolumesReversed,
    NoOffsetsFiles,
    NoTrends {
        reversed: bool,
    },
    OffsetsNotCompared(String),
    /// Offsets are gone, and may have moved back first.
    OffsetsGone(String),
    TrendUnknown(String),
    OnlyInOneTable(String),
}

impl Checked {
    /// `offsets` is `None` if the volumes are in the wrong order.
    pub fn of_volumes(
        conditions: &TrendConditions,
        diff: &LazyDiff,
        offsets: Option<&OffsetDiff>,
    ) -> Self {
        let (mut objections, mut coverage) = (Objections::default(), Coverage::default());
        coverage.assumed.push(keys::GATE_OFFSETS_REPLACED.into());
        if let Some(offsets) = offsets {
            coverage.read =
                vec![Message::new(keys::COVERAGE_OFFSETS).with("count", offsets.compared)];
            if diff.lacks_offsets_files {
                objections.doubts.push(Doubt::NoOffsetsFiles);
            }
            objections.doubts.extend(Doubt::of_offsets(offsets));
            objections.check_offsets(conditions, offsets);
        } else {
            objections.doubts.push(Doubt::VolumesReversed);
        }
        if !diff.gaps.is_empty() || diff.lacks_offsets_files {
            objections.culprits.clear();
        }
        objections.conclude(conditions, coverage, &diff.gaps)
    }

    pub fn of_tables(
        conditions: &TrendConditions,
        facts: TableFacts<'_>,
        ignore: &mut Ignore,
    ) -> Self {
        let (groups, offsets) = (facts.groups, facts.offsets);
        let mut objections = Objections::default();
        if groups.is_empty() {
            let reversed = facts.changes.reversed;
            objections.doubts.push(Doubt::NoTrends { reversed });
        }
        let checks_offsets = conditions.fails_on_loss || conditions.fails_on(Trend::Reset);
        if checks_offsets {
            objections.check_offsets(conditions, offsets);
            objections.doubts.extend(Doubt::of_offsets(offsets));
        }
        for &trend in &conditions.trends {
            if trend != Trend::Reset {
                let failing = groups.iter().filter(|group| has_trend(group, trend));
                let ids = failing.map(|group| &group.id).collect();
                let failing = objections.blame(
                    ids,
                    if trend == Trend::Slow {
                        registry::SLOW
                    } else {
                        registry::STALLED
                    },
                    ignore,
                );
                objections.fail(Condition::Trend(trend), failing);
            }
        }

        let mut undecided = Vec::new();
        if conditions.needs_lag() {
            for group in groups {
                if is_undecided(conditions, group)
                    && !(checks_offsets && offsets.has_lost(&group.id))
                {
                    undecided.push(&group.id);
                }
            }
        } else if conditions.fails_on(Trend::Reset) {
            let [before, after] = facts.judged;
            undecided.extend(cut_group(before, after));
        }
        let undecided = objections.blame(undecided, registry::NOT_COMPARED, ignore);
        objections.doubts.extend(undecided.map(Doubt::TrendUnknown));
        let lone = lone_groups(facts, conditions.needs_lag());
        let lone = objections.blame(lone, registry::NOT_COMPARED, ignore);
        objections.doubts.extend(lone.map(Doubt::OnlyInOneTable));

        let gaps = &facts.changes.gaps;
        if !gaps.is_empty() || groups.is_empty() {
            objections.culprits.clear();
        }
        let coverage = Coverage {
            read: vec![Message::new(keys::COVERAGE_GROUPS).with("count", u32_of(groups.len()))],
            missing: Vec::new(),
            assumed: vec![keys::GATE_TREND_DESCRIBED.into()],
        };
        objections.conclude(conditions, coverage, gaps)
    }
}

impl Objections {
    /// Checks `lost` and `reset`.
    fn check_offsets(&mut self, conditions: &TrendConditions, offsets: &OffsetDiff) {
        let groups_with_losses = listed_groups(groups_of(&offsets.lost));
        if conditions.fails_on_loss {
            self.fail(Condition::Lost, groups_with_losses);
        } else if conditions.fails_on(Trend::Reset) {
            self.doubts
                .extend(groups_with_losses.map(Doubt::OffsetsGone));
        }
        self.culprits.extend(
            by_topic(&offsets.lost).map(|(change, _)| change.subject(registry::OFFSET_LOST)),
        );
        if conditions.fails_on(Trend::Reset) {
            let groups = listed_groups(groups_of(&offsets.reset));
            self.fail(Condition::Trend(Trend::Reset), groups);
            self.culprits.extend(
                by_topic(&offsets.reset).map(|(change, _)| change.subject(registry::OFFSET_RESET)),
            );
        }
        for id in &offsets.not_compared {
            self.culprits
                .push(Subject::of_group(id, registry::NOT_COMPARED));
        }
    }

    fn fail(&mut self, condition: Condition, groups: Option<String>) {
        self.failures
            .extend(groups.map(|groups| Failure { condition, groups }));
    }

    /// Adds the groups that are not exempt under `code` to the culprits, and lists them.
    fn blame(&mut self, mut ids: Vec<&String>, code: &Kind, ignore: &mut Ignore) -> Option<String> {
        ids.retain(|id| !ignore.exempt(&Subject::of_group(id, code)));
        self.culprits
            .extend(ids.iter().map(|id| Subject::of_group(id, code)));
        listed_groups(ids)
    }

    fn conclude(
        self,
        conditions: &TrendConditions,
        mut coverage: Coverage,
        gaps: &DiffGaps,
    ) -> Checked {
        let gaps = gaps.before.iter().chain(&gaps.after).cloned();
        coverage.missing = gaps.chain(self.doubts.iter().map(Doubt::message)).collect();
        let failures = self.failures.iter().map(Failure::sentence).collect();
        Checked {
            conditions: conditions.clone(),
            gate: Gate::new(failures, coverage),
            objections: self,
        }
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
    let new = new
        .iter()
        .filter(|id| describes(after, id) && !is_harmless(id));
    gone.chain(new).collect()
}

impl Failure {
    pub fn sentence(&self) -> Message {
        self.message(keys::GATE_TREND)
    }

    pub fn conclusion(&self) -> Message {
        self.message(keys::DIFF_GATE_FAILED)
    }

    fn message(&self, key: Key) -> Message {
        Message::new(key)
            .with("items", self.groups.as_str())
            .with("trend", self.condition.name())
    }
}

impl Doubt {
    /// `None` if the offsets of all groups were compared.
    pub fn of_offsets(offsets: &OffsetDiff) -> Option<Self> {
        listed_groups(&offsets.not_compared).map(Self::OffsetsNotCompared)
    }

    pub fn message(&self) -> Message {
        let naming = |key, groups: &str| Message::new(key).with("items", groups);
        match self {
            Self::VolumesReversed => keys::OFFSETS_DIFF_REVERSED.into(),
            Self::NoOffsetsFiles => keys::GATE_NO_OFFSETS.into(),
            Self::NoTrends { reversed: true } => keys::TABLES_DIFF_REVERSED.into(),
            Self::NoTrends { reversed: false } => keys::TABLES_DIFF_NO_OFFSETS.into(),
            Self::OffsetsNotCompared(groups) => naming(keys::OFFSETS_DIFF_NOT_COMPARED, groups),
            Self::OffsetsGone(groups) => naming(keys::GATE_OFFSETS_GONE, groups),
            Self::TrendUnknown(groups) => naming(keys::GATE_TREND_UNKNOWN, groups),
            Self::OnlyInOneTable(groups) => naming(keys::GATE_TREND_LONE, groups),
        }
    }
}
