//! The ranked list of the ways in which a design differs from kaas. The headline and the gate follow from it.

use orrery_measure::experiment::Weight;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::CommitCheck;
use orrery_verify::offsets::situation::{Change, Column, Outcome, Severity, Situation};
use serde::Serialize;

use crate::facts::{Facts, Verdicts};
use crate::{Event, Metric, Trend};

/// How a design stands beside kaas in one respect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "DesignSide"))]
#[serde(rename_all = "lowercase")]
pub enum Side {
    Better,
    Worse,
    /// A fault that the design leaves.
    Same,
    /// A known cost whose size was not compared.
    Unknown,
}

/// What differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    /// Stored offsets, in all situations.
    AllOffsets,
    Offsets(Situation),
    Guarantee(&'static str),
    Upgrade,
    /// In the first event that has this side.
    Cost(Metric, Event),
    ExtraReads,
    RefusedCommits,
}

pub(crate) type Entry = (Topic, Side);

/// The most important kind comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    NewLoss,
    LastingHarm,
    BrokenGuarantee,
    Upgrade,
    Offsets,
    Pause,
    Balance,
    Moves,
    KeptGuarantee,
    StillBroken,
    Uncompared,
}

impl Topic {
    /// Its code in JSON, and the id of its situation, guarantee or event.
    pub(crate) fn code(self) -> (&'static str, Option<&'static str>) {
        match self {
            Self::AllOffsets => ("offsets", None),
            Self::Offsets(situation) => ("offsets", Some(situation.into())),
            Self::Guarantee(id) => ("guarantee", Some(id)),
            Self::Upgrade => ("upgrade", None),
            Self::Cost(measure, event) => (measure.into(), Some(event.into())),
            Self::ExtraReads => ("extra-reads", None),
            Self::RefusedCommits => ("refused-commits", None),
        }
    }

    pub(crate) const fn is_about_offsets(self) -> bool {
        matches!(self, Self::AllOffsets | Self::Offsets(_))
    }
}

fn rank(entry: &Entry) -> Rank {
    match *entry {
        (Topic::Offsets(_), Side::Worse) => Rank::NewLoss,
        (Topic::AllOffsets | Topic::Offsets(_), _) => Rank::Offsets,
        (Topic::Guarantee(_), Side::Worse) => Rank::BrokenGuarantee,
        (Topic::Guarantee(_), Side::Same) => Rank::StillBroken,
        (Topic::Guarantee(_), _) => Rank::KeptGuarantee,
        (Topic::Upgrade, _) => Rank::Upgrade,
        // These depend on the names of the groups, and the hazard of an upgrade does not.
        (Topic::Cost(Metric::OffsetsAtRisk | Metric::OffsetsAtRiskWithAssign, _), _) => {
            Rank::Offsets
        }
        (Topic::Cost(metric, _), _) => match metric.weight() {
            Weight::Lasting => Rank::LastingHarm,
            Weight::Pause | Weight::Repeats => Rank::Pause,
            Weight::Balance => Rank::Balance,
            Weight::Moves => Rank::Moves,
        },
        (Topic::ExtraReads | Topic::RefusedCommits, _) => Rank::Uncompared,
    }
}

const fn side(trend: Trend) -> Option<Side> {
    match trend {
        Trend::Better => Some(Side::Better),
        Trend::Worse => Some(Side::Worse),
        Trend::Same => None,
    }
}

/// The most important gain, and the most important cost.
pub(crate) fn headline(entries: &[Entry]) -> [Option<Entry>; 2] {
    // A cost that one event lowers and another raises is no gain of the design.
    let is_mixed = |topic: &Topic| {
        entries.iter().any(|other| match (topic, other) {
            (Topic::Cost(own, _), (Topic::Cost(metric, _), Side::Worse)) => own == metric,
            _ => false,
        })
    };
    let gain = entries.iter().find(|(topic, side)| *side == Side::Better && !is_mixed(topic));
    [gain.copied(), entries.iter().find(|(_, side)| *side == Side::Worse).copied()]
}

impl Facts<'_> {
    /// Empty until the comparison is complete, and for kaas itself.
    pub(crate) fn differences(&self) -> Vec<Entry> {
        if !self.is_complete || self.design.is_kaas() {
            return Vec::new();
        }
        let (proposals, (own, generated)) = (self.design.design, self.disputed);
        let others = [
            (own > 0 || generated > Some(0), Topic::Upgrade, Side::Worse),
            (proposals.reads_more(), Topic::ExtraReads, Side::Unknown),
            (proposals.commit_check == CommitCheck::Member, Topic::RefusedCommits, Side::Unknown),
        ];
        let others = others
            .into_iter()
            .filter_map(|(applies, topic, side)| applies.then_some((topic, side)));
        let guarantees = self.guarantees.iter().filter_map(|both| {
            let side = side(both.trend()).or((both.broken() == [true; 2]).then_some(Side::Same))?;
            both.situation().is_none().then_some((Topic::Guarantee(both.id()), side))
        });
        let mut all = self.of_offsets();
        all.extend(guarantees.chain(others).chain(self.of_events()));
        // A group that nobody coordinates costs nothing, and that is no gain.
        if all
            .iter()
            .any(|entry| matches!(entry, (Topic::Cost(Metric::UnservedGroups, _), Side::Worse)))
        {
            all.retain(|(_, side)| *side != Side::Better);
        }
        all.order_by_key(rank);
        all
    }

    /// Whether this design has a difference of `whole`, to the same extent.
    pub(crate) fn shares(&self, entry: Entry, whole: &Self) -> bool {
        match entry {
            (Topic::Cost(measure, event), own) => {
                self.pair(event, measure).and_then(|pair| side(pair.trend())) == Some(own)
            }
            (Topic::Offsets(situation), _) => {
                self.severities(situation) == whole.severities(situation)
            }
            _ => self.differences().contains(&entry),
        }
    }

    pub(crate) fn of_offsets(&self) -> Vec<Entry> {
        if self.changes().all(|(_, change)| change == Change::Repaired) {
            return vec![(Topic::AllOffsets, Side::Better)];
        }
        if self.changes().all(|(_, change)| change == Change::Same) {
            return vec![(Topic::AllOffsets, Side::Same)];
        }
        let side = |change| match change {
            Change::Repaired | Change::Narrowed => Side::Better,
            Change::Same => Side::Same,
            Change::Worse => Side::Worse,
        };
        self.changes()
            .map(|(situation, change)| (Topic::Offsets(situation), side(change)))
            .collect()
    }

    /// The situations in which kaas or the design loses offsets.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (Situation, Change)> {
        Situation::ALL
            .into_iter()
            .filter_map(|situation| Some((situation, Change::of(self.severities(situation))?)))
    }

    /// For kaas, and then for the design. A loss that only the search finds counts in full.
    pub(crate) fn severities(&self, situation: Situation) -> [Severity; 2] {
        let is_own = |both: &&Verdicts<'_>| both.situation() == Some(situation);
        let [kaas_breaks, own_breaks] =
            self.guarantees.iter().find(is_own).map_or([true; 2], |both| both.broken());
        let severity = |column: Option<&Column>, is_broken: bool| {
            let outcome = column.and_then(|own| own.outcome(situation));
            let outcome = outcome.filter(|own| own.loss.is_some() || !is_broken);
            outcome.map_or(Severity::Ordinarily, Outcome::severity)
        };
        let [kaas, own] = self.offsets;
        [severity(kaas, kaas_breaks), severity(own, own_breaks)]
    }

    /// The worst measure comes first. A cost that follows from the situations or from another cost is left out.
    fn of_events(&self) -> Vec<Entry> {
        let has_trend = |event, measure, trend| {
            self.pair(event, measure).is_some_and(|pair| pair.trend() == trend)
        };
        let follows = |event, measure, trend| match measure {
            Metric::OffsetsAtRisk | Metric::OffsetsAtRiskWithAssign => {
                let is_told = measure != Metric::OffsetsAtRisk
                    && has_trend(event, Metric::OffsetsAtRisk, trend);
                is_told || trend == Trend::Better || has_trend(event, Metric::Moves, trend)
            }
            Metric::BusiestAfterwards => {
                event != Event::RollingRestart && has_trend(event, Metric::Busiest, trend)
            }
            _ => false,
        };
        let differing =
            self.pairs.iter().filter(|pair| !follows(pair.event, pair.measure, pair.trend()));
        let mut all = Vec::from_iter(
            differing.filter_map(|pair| Some((pair.measure, side(pair.trend())?, pair.event))),
        );
        all.order_by_key(|(measure, side, _)| (*measure, *side == Side::Better));
        all.dedup_by_key(|(measure, side, _)| (*measure, *side));
        Vec::from_iter(
            all.into_iter().map(|(measure, side, event)| (Topic::Cost(measure, event), side)),
        )
    }
}
