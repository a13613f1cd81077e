//! A comparison with its answer, and the cells of its groups.

use orrery::analysis::answer::{Answer, Target};
use orrery::analysis::comparison::{Comparison, GroupComparison, Location, OwnershipSource, Side};
use orrery::analysis::difference::{ComparedVolumes, OffsetDiff, Request, of_sides};
use orrery::ownership::Tier;
use orrery::volume::diff::DiffGaps;

use super::sources::Source;
use crate::app::document::Document;
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::app::progress::{Task, TaskResult};

pub struct Compared {
    pub comparison: Comparison,
    /// The names of the sides before and after.
    pub names: [String; 2],
    pub answer: Answer,
    /// Empty unless both sides are volumes.
    pub offsets: OffsetDiff,
}

impl Compared {
    pub async fn new(
        document: &Document,
        sides: &[(String, Source); 2],
        task: &Task,
    ) -> TaskResult<Self> {
        let (before, first_gaps, first_moves) = sides[0].1.load(document, task).await?;
        let (after, second_gaps, second_moves) = sides[1].1.load(document, task).await?;
        let lacks_coordinators = sides.iter().any(|(_, source)| matches!(source, Source::Volume(opened) if opened.volume.is_offsets_only()));
        let none = Side {
            view: None,
            groups: [].into(),
        };
        let comparison = match lacks_coordinators {
            true => Comparison::new(&none, &none),
            false => Comparison::new(&before, &after),
        };
        task.pause().await?;
        let (answer, offsets) = match sides {
            [(_, Source::Volume(before)), (_, Source::Volume(after))] => {
                before
                    .extras
                    .require_same_release(&after.extras)
                    .map_err(|error| tell(&error))?;
                let volumes = [&before.volume, &after.volume];
                let compared = ComparedVolumes::new(volumes, None, Request::default());
                task.pause().await?;
                let paths = before
                    .path()
                    .zip(after.path())
                    .filter(|(one, other)| one != other);
                let paths = paths.map(|(one, other)| vec![one.to_owned(), other.to_owned()]);
                let target = Target::new(
                    &[&before.extras, &after.extras],
                    paths.unwrap_or_default(),
                    Vec::new(),
                );
                (compared.answer().at(target), compared.offsets)
            }
            _ => {
                let gaps = DiffGaps {
                    before: first_gaps,
                    after: second_gaps,
                };
                let moves = first_moves.zip(second_moves).map(Into::into);
                (of_sides(&comparison, &gaps, moves), None)
            }
        };
        Ok(Self {
            comparison,
            names: sides.clone().map(|(name, _)| name),
            answer,
            offsets: offsets.unwrap_or_default(),
        })
    }
}

pub fn location_name(comparison: &Comparison, location: Location) -> String {
    match comparison.broker(location) {
        Some(broker) => names::shown(&broker.id),
        None if location == Location::Unknown => t(keys::PLAN_ABSENT),
        None => t(keys::PLAN_NONE),
    }
}

/// A group's id, coordinators, placement and reason.
pub fn describe(comparison: &Comparison, group: &GroupComparison) -> [String; 4] {
    let [from, to] = [group.from, group.to].map(|location| location_name(comparison, location));
    let reason = match comparison.move_of(group) {
        Some(moved) => tell(&moved.reason),
        None if group.from == Location::Unknown => t(keys::PLAN_ONLY_AFTER),
        None if group.to == Location::Unknown => t(keys::PLAN_ONLY_BEFORE),
        None => t(keys::PLAN_NOT_MOVED),
    };
    let placements = format!(
        "{} → {}",
        placement(group.was, group.from),
        placement(group.is, group.to)
    );
    [
        names::shown(&group.id),
        format!("{from} → {to}"),
        placements,
        reason,
    ]
}

fn placement(source: OwnershipSource, location: Location) -> String {
    match (source.tier, location) {
        (_, Location::Unknown) | (Tier::None, _) => "–".to_owned(),
        (Tier::Hash, _) => t(keys::PLAN_BY_HASH),
        (Tier::Explicit, _) => say(keys::PLAN_PINNED)
            .count("epoch", source.epoch.unwrap_or_default())
            .text(),
    }
}
