//! A comparison and its description in words.

use orrery::analysis::comparison::{Comparison, GroupComparison, Location, OwnershipSource};
use orrery::ownership::Tier;

use super::sources::Source;
use crate::app::document::Document;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::names;
use crate::app::progress::{Task, TaskResult};

const CAUSES_MAX: usize = 4;

pub struct Compared {
    pub comparison: Comparison,
    /// The names of the sides before and after.
    pub names: [String; 2],
    pub headline: String,
    /// The main causes, then notes on each side.
    pub sentences: Vec<String>,
}

impl Compared {
    pub async fn new(
        document: &Document,
        sides: &[(String, Source); 2],
        task: &Task,
    ) -> TaskResult<Self> {
        let (before, before_notes) = sides[0].1.load(document, task).await?;
        let (after, after_notes) = sides[1].1.load(document, task).await?;
        let comparison = Comparison::new(&before, &after);
        let causes = comparison.causes();
        let mut sentences: Vec<_> = causes.iter().take(CAUSES_MAX).map(tell).collect();
        sentences.extend(counted(
            keys::PLAN_MORE_CAUSES,
            causes.len().saturating_sub(CAUSES_MAX) as u32,
        ));
        let absent = comparison.load(Location::Unknown);
        let (exclusive, unserved) = ([absent.after, absent.before], comparison.unserved());
        for (index, mut notes) in [before_notes, after_notes].into_iter().enumerate() {
            notes.extend(counted(keys::PLAN_ONLY_HERE, exclusive[index]));
            notes.extend(counted(keys::PLAN_UNSERVED, unserved[index]));
            if !notes.is_empty() {
                sentences.push(
                    say(keys::PLAN_SIDE_NOTE)
                        .name("side", &sides[index].0)
                        .arg("note", notes.join(" "))
                        .text(),
                );
            }
        }
        let common = before.groups.len() - absent.after as usize;
        let headline = match comparison.moves.len() {
            0 if common == 0 => t(keys::PLAN_NO_COMMON_GROUPS),
            0 => t(keys::PLAN_NONE_MOVED),
            moved => say(keys::PLAN_MOVED)
                .count("moved", moved)
                .count("groups", common)
                .text(),
        };
        Ok(Self {
            comparison,
            names: sides.clone().map(|(name, _)| name),
            headline,
            sentences,
        })
    }
}

fn counted(key: Key, count: u32) -> Option<String> {
    (count > 0).then(|| say(key).count("count", count).text())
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
