//! The files that must be repaired before a broker starts, or before groups are reassigned.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use orrery_measure::answer::{Command, Fix};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::Problem;
use crate::keys;
use crate::registry::{Id, Kind};
use crate::remedy::{Action, FileRepair, actions};
use crate::volume::forecast::{can_displace, rehashes};

/// A file to repair before a broker reads it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Precondition {
    /// Empty for a group that is reassigned, because its new coordinator is not known yet.
    pub broker: String,
    pub file: String,
    /// The kind of finding whose advice describes the repair.
    pub kind: &'static Kind,
    pub fix: Option<Fix>,
    damage: Damage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Damage {
    /// The broker would assign producer ids that are in use.
    ProducerIds,
    /// The broker would not load the offsets in this file and in `more_files` others.
    Offsets { more_files: u32 },
    /// The same, for groups that the next assignment moves.
    MovedOffsets { more_files: u32 },
}

impl Precondition {
    pub(crate) fn repair(&self) -> FileRepair {
        FileRepair {
            text: self.message(),
            command: self.fix.map(|fix| Command::RepairFile(Some(self.file.clone()), fix)),
            is_of_reassignment: matches!(self.damage, Damage::MovedOffsets { .. }),
        }
    }

    pub fn message(&self) -> Message {
        let naming_file = |key| {
            Message::new(key).with("broker", self.broker.as_str()).with("path", self.file.as_str())
        };
        let message = match self.damage {
            Damage::ProducerIds => naming_file(keys::START_NEEDS_PRODUCER_IDS),
            Damage::Offsets { more_files } => {
                naming_file(keys::START_NEEDS_OFFSETS).with("count", more_files)
            }
            Damage::MovedOffsets { more_files } => Message::new(keys::MOVE_NEEDS_OFFSETS)
                .with("path", self.file.as_str())
                .with("count", more_files),
        };
        message.with("code", self.kind.name)
    }
}

/// The kind of finding that a damaged offsets file has, and the edit that corrects it.
type Repair = (&'static Kind, Option<Fix>);

/// The preconditions of a volume, by broker.
#[derive(Default)]
pub(crate) struct Preconditions {
    producer_ids: BTreeMap<String, Precondition>,
    /// Only brokers that are to start are listed. The advice about a damaged offsets file covers the others.
    offsets: BTreeMap<String, Precondition>,
    /// Every offsets file that a coordinator cannot load, with its repair. `guard` restarts no broker while there is one.
    unloadable: BTreeMap<String, Repair>,
    /// The offsets files of the groups that a recompute can move.
    moved: Option<Precondition>,
}

impl Preconditions {
    pub(crate) fn of(findings: &[Problem], view: Option<&View>) -> Self {
        let mut all = Self::default();
        let mut files_by_broker = BTreeMap::<&str, BTreeMap<&str, Repair>>::new();
        let mut moved = BTreeMap::new();
        let last_pins = LazyCell::new(|| {
            let entries = view.iter().flat_map(|view| &view.assignment().consumer_groups);
            let mut pins = BTreeMap::new();
            pins.extend(entries.map(|entry| (&*entry.group_id, &*entry.broker)));
            pins
        });
        let rehashes = view.is_some_and(rehashes);
        for finding in findings {
            if finding.kind.reuses_producer_ids()
                && let Some(broker) = finding.broker()
            {
                let precondition = Precondition {
                    broker: broker.to_owned(),
                    file: format!("producer_ids/{broker}.json"),
                    kind: finding.kind,
                    fix: None,
                    damage: Damage::ProducerIds,
                };
                all.producer_ids.insert(broker.to_owned(), precondition);
            } else if let (Some(view), Some(group)) = (view, group_without_offsets(finding)) {
                let repair = (finding.kind, finding.facts().fix);
                all.unloadable.insert(finding.file.clone(), repair);
                let health = view.coordinator(group).and_then(|id| view.health(id));
                let pins = view.entry(group).zip(last_pins.get(group).copied());
                let is_displaced = can_displace(view, pins.map(Into::into), rehashes);
                if health != Some(Health::Alive) || is_displaced {
                    moved.insert(finding.file.as_str(), repair);
                }
                let brokers = [view.coordinator(group), view.home(group)];
                for broker in brokers.into_iter().flatten() {
                    if view.health(broker) == Some(Health::Dead) {
                        let files = files_by_broker.entry(broker).or_default();
                        files.insert(&finding.file, repair);
                    }
                }
            }
        }
        for (broker, files) in files_by_broker {
            let count = files.len();
            let needed =
                of_files(broker, files, count, |more_files| Damage::Offsets { more_files });
            all.offsets.extend(needed.map(|one| (broker.to_owned(), one)));
        }
        let count = moved.len();
        all.moved = of_files("", moved, count, |more_files| Damage::MovedOffsets { more_files });
        all
    }

    pub fn iter(&self) -> impl Iterator<Item = &Precondition> {
        self.producer_ids.values().chain(self.offsets.values())
    }

    /// Gives a finding the preconditions of the brokers that its advice starts or restarts.
    pub(crate) fn added_to(&self, mut finding: Problem) -> Problem {
        let mut needed = Vec::new();
        if finding.kind.id == Id::NO_BROKER_ALIVE {
            needed.extend(self.iter().cloned());
        } else if finding.kind.id == Id::ENTRY_NAMES_DEAD_BROKER
            && let Some(broker) = finding.broker()
        {
            needed.extend(self.producer_ids.get(broker).cloned());
            needed.extend(self.offsets.get(broker).cloned());
        } else if let Some(broker) = finding.restarted_broker() {
            // The finding's own steps repair its own file.
            let producer_ids = self.producer_ids.get(&**broker);
            needed.extend(producer_ids.filter(|_| !finding.kind.raises_next_block()).cloned());
            let files = self.unloadable.iter().map(|(file, repair)| (file.as_str(), *repair));
            let own = self.unloadable.contains_key(&finding.file);
            let others = files.filter(|(file, _)| *file != finding.file);
            let count = self.unloadable.len() - usize::from(own);
            needed.extend(of_files(broker, others, count, |more_files| Damage::Offsets {
                more_files,
            }));
        }
        if actions(finding.kind.steps).contains(&Action::Recompute) {
            needed.extend(self.moved.clone());
        }
        finding.preconditions = needed.into();
        finding
    }
}

/// Names the first of `count` offsets files, and counts the others.
fn of_files<'f>(
    broker: &str,
    files: impl IntoIterator<Item = (&'f str, Repair)>,
    count: usize,
    damage: fn(u32) -> Damage,
) -> Option<Precondition> {
    let (file, (kind, fix)) = files.into_iter().next()?;
    Some(Precondition {
        broker: broker.to_owned(),
        file: file.to_owned(),
        kind,
        // An edit repairs only the first file.
        fix: fix.filter(|_| count == 1),
        damage: damage(u32_of(count - 1)),
    })
}

/// The group of a finding that says that a coordinator cannot load its offsets.
fn group_without_offsets(finding: &Problem) -> Option<&str> {
    finding.group().filter(|_| finding.kind.has_unloadable_offsets())
}
