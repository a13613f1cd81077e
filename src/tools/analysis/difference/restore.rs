//! The files that restore lost and lower offsets: a CSV for each group, and a script that commits them.
//!
//! A CSV has the offsets of all the group's partitions, because a higher one may have been committed after a skip.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::tables::{Group, Tables, UNNAMED_GROUP};
use orrery_input::volume::{RunningVersion, Volume};
use orrery_measure::answer::{SECRET_LINES, Shell, Target, Variable, exec_function, word};
use orrery_model::base::collect::Collect;
use orrery_model::base::hash::fnv1a_32;
use orrery_model::base::messages::Locale;
use orrery_model::protocol::version::Behaviour;
use serde::Serialize;

use super::{Judgement, OffsetHistory};
use crate::detectors::changes::{Inputs, Regressions};
use crate::evidence::changes::offsets::{OffsetChange, OffsetDiff};
use crate::evidence::changes::topics::{LostTopics, deleted_in_kaas};
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::Standing;
use crate::registry;

pub(crate) const SCRIPT: &str = "restore.sh";
/// The directory, beside that script, with the restore of the groups that are not cleared.
pub(crate) const UNCLEARED: &str = "not-cleared";
const NAME_MAX: usize = 60;

/// What can and cannot be restored for the groups with lost or lower offsets.
#[derive(Clone, Debug, Default)]
pub struct Restore {
    pub(crate) groups: Vec<GroupOffsets>,
    /// Sorted by group and topic.
    pub left_out: Vec<LeftOut>,
    /// In kaas, a reset can erase the partitions that it omits, and only the group's file shows that it was stored.
    pub(crate) is_kaas: bool,
    /// The release of kaas, if its coordinators may give no offsets to a group that has not joined.
    pub(crate) needs_join: Option<RunningVersion>,
    /// Whether offsets may come from an earlier snapshot.
    pub(crate) has_earlier: bool,
    /// Whether all snapshots have the id of each topic to restore, and so show any that was created again.
    pub(crate) has_topic_ids: bool,
    /// Whether the cluster has lost its data, which no offset brings back.
    pub(crate) is_wiped: bool,
    /// The groups that had no members before the step, and have none after it.
    pub(crate) idle: BTreeSet<Arc<str>>,
    /// The name of the offsets file of each kaas group whose id is encoded there.
    pub(crate) file_names: BTreeMap<Arc<str>, Arc<str>>,
    /// The other id of each group that [`Obstacle::GroupUnknown`] leaves out.
    pub(crate) other_ids: BTreeMap<Arc<str>, String>,
    /// The restore that the user may choose for the groups that can have lost offsets unseen.
    pub uncleared: Option<Box<Self>>,
}

#[derive(Clone, Debug)]
pub(crate) struct GroupOffsets {
    pub id: Arc<str>,
    csv: String,
    /// Whether `kafka-consumer-groups --describe` shows its offsets.
    is_listed: bool,
}

/// A partition whose offset is not restored.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LeftOut {
    pub group_id: Arc<str>,
    pub topic: String,
    pub partition: u32,
    pub reason: Obstacle,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Obstacle {
    TopicDeleted,
    TopicRecreated,
    /// The log of this partition is shorter, and the topic has kept its id.
    LogTruncated,
    NotInFirstCopy,
    /// The name of the offsets file can stand for two groups.
    GroupUnknown,
    Ignored,
}

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct RestoreFile {
    pub name: String,
    /// `None` for the script.
    pub group_id: Option<Arc<str>>,
    pub text: String,
}

/// A group's committed offsets in both snapshots, by topic and partition.
type Rows<'c> = BTreeMap<(&'c str, u32), [Option<u64>; 2]>;

impl Restore {
    pub(crate) fn of_volumes(
        inputs: &Inputs<'_, Volume>,
        history: &OffsetHistory,
        offsets: &OffsetDiff,
        ignore: &Ignore,
    ) -> Self {
        let uncleared = history
            .uncleared()
            .map(|(id, _)| &**id)
            .filter(|id| !ignore.covers(&Subject::at_risk(id)));
        let uncleared = Self::of_kaas_groups(inputs, history, uncleared.into_set(), ignore);
        Self {
            uncleared: (!uncleared.groups.is_empty()).then(|| uncleared.into()),
            ..Self::of_kaas_groups(inputs, history, offsets.harmed(), ignore)
        }
    }

    fn of_kaas_groups(
        inputs: &Inputs<'_, Volume>,
        history: &OffsetHistory,
        harmed: BTreeSet<&str>,
        ignore: &Ignore,
    ) -> Self {
        let [before, after] = inputs.pair;
        let mut restore = Self {
            is_kaas: true,
            needs_join: Some(after.version).filter(|own| !own.surely(Behaviour::LoadsOnUse)),
            has_earlier: inputs.earlier.is_some(),
            ..Self::default()
        };
        let assignment = after.accepted().filter(|_| !harmed.is_empty());
        let topics = assignment
            .map(|assignment| assignment.partitions.iter().map(|row| &*row.topic).into_set());
        let both = before.accepted().zip(assignment);
        let deleted = both.map_or_else(BTreeSet::new, |(old, new)| deleted_in_kaas([old, new]));
        let obstacle = |topic: &str, _| {
            let is_gone = deleted.contains(topic) || !topics.as_ref()?.contains(topic);
            is_gone.then_some(Obstacle::TopicDeleted)
        };
        for id in harmed {
            let rows = with_restore_offsets(in_volumes(inputs.pair, id), history, id);
            if let Some(other) = history.other_id(id) {
                restore.csv(id, rows, ignore, |_, _| Some(Obstacle::GroupUnknown));
                restore.other_ids.insert(id.into(), other.clone());
                continue;
            }
            let csv = restore.csv(id, rows, ignore, obstacle);
            restore.add(id, csv, false);
            let name = match after.version.has(Behaviour::EscapesFileNames) {
                Some(_) => Some(after.version.simulated().file_stem(id)),
                None => (after.file_of(id).or(before.file_of(id))).map(|file| file.name().into()),
            };
            (restore.file_names)
                .extend(name.filter(|name| name != id).map(|name| (id.into(), name.into())));
        }
        restore
    }

    pub(crate) fn of_tables(
        inputs: &Inputs<'_, Tables>,
        history: &OffsetHistory,
        offsets: &OffsetDiff,
        ignore: &Ignore,
    ) -> Self {
        let lost = LostTopics::of(inputs.pair, inputs.extras);
        let mut restore = Self {
            has_earlier: inputs.earlier.is_some(),
            has_topic_ids: true,
            is_wiped: lost.is_wiped,
            ..Self::default()
        };
        let ([before, after], counters) = (inputs.pair, &history.counters);
        let copies = inputs.extras.into_iter().chain(inputs.earlier.map(|(_, extras)| extras));
        let has_id = |topic: &str| copies.clone().all(|extras| extras.topic_id(topic).is_some());
        let changes = || offsets.lost.iter().chain(&offsets.reset);
        let mut harmed = BTreeMap::<&str, BTreeSet<i64>>::new();
        for change in changes() {
            let partitions = harmed.entry(&change.topic).or_default();
            partitions.insert(change.partition);
        }
        // Without ids, signs in several partitions may be all that shows that a topic was created again.
        let may_be_new = |topic: &str| {
            let mut signs = counters.shortened_in(topic).map(i64::from).into_set();
            let is_shorter = !signs.is_empty();
            signs.extend(harmed.get(topic).into_iter().flatten().take(2));
            is_shorter && signs.len() > 1
        };
        let obstacle = |topic: &str, partition| {
            let mut shortened = counters.shortened_in(topic);
            if lost.deleted.contains(topic) {
                Some(Obstacle::TopicDeleted)
            } else if counters.is_recreated(topic) || (!has_id(topic) && may_be_new(topic)) {
                Some(Obstacle::TopicRecreated)
            } else {
                (shortened.any(|own| own == partition)).then_some(Obstacle::LogTruncated)
            }
        };
        let is_truncated = |change: &OffsetChange| {
            let partition = u32::try_from(change.partition).ok();
            partition.and_then(|index| obstacle(&change.topic, index))
                == Some(Obstacle::LogTruncated)
        };
        let others = changes().filter(|change| !is_truncated(change));
        let with_other_harm = others.map(|change| &*change.group_id).into_set();
        for id in offsets.harmed() {
            let mut rows = with_restore_offsets(in_tables(inputs.pair, id), history, id);
            // A consumer that has only followed a truncation has skipped nothing in its other partitions.
            if !with_other_harm.contains(id) {
                rows.retain(|(topic, partition), _| {
                    obstacle(topic, *partition) == Some(Obstacle::LogTruncated)
                });
            }
            restore.has_topic_ids &= rows.keys().all(|(topic, _)| has_id(topic));
            if before.groups.get(id).is_some_and(Group::is_stopped)
                && after.groups.get(id).is_none_or(Group::is_stopped)
            {
                restore.idle.insert(id.into());
            }
            let csv = restore.csv(id, rows, ignore, obstacle);
            restore.add(id, csv, !before.groups.get(id).is_some_and(Group::is_streams));
        }
        restore
    }

    /// A partition that cannot be restored, and would be erased, gets its offset from the second snapshot.
    fn csv(
        &mut self,
        id: &str,
        rows: Rows<'_>,
        ignore: &Ignore,
        obstacle: impl Fn(&str, u32) -> Option<Obstacle>,
    ) -> String {
        let mut csv = String::new();
        for ((topic, partition), [before, after]) in rows {
            let code = if after.zip(before).is_some_and(|(after, before)| after < before) {
                registry::OFFSET_RESET
            } else {
                registry::OFFSET_LOST
            };
            let reason = if !is_topic_name(topic) {
                Some(Obstacle::TopicDeleted)
            } else if !ignore.is_empty()
                && ignore.covers(&Subject::of_group(id, code).with(Field::Topic, topic))
            {
                Some(Obstacle::Ignored)
            } else {
                obstacle(topic, partition).or(before.is_none().then_some(Obstacle::NotInFirstCopy))
            };
            let offset = match reason {
                None => before,
                Some(reason) => {
                    self.left_out.push(LeftOut {
                        group_id: id.into(),
                        topic: topic.to_owned(),
                        partition,
                        reason,
                    });
                    after.filter(|_| self.is_kaas && reason != Obstacle::TopicDeleted)
                }
            };
            csv.extend(offset.map(|offset| format!("{topic},{partition},{offset}\n")));
        }
        csv
    }

    fn add(&mut self, id: &str, csv: String, is_listed: bool) {
        if !csv.is_empty() {
            self.groups.push(GroupOffsets { id: id.into(), csv, is_listed });
        }
    }

    /// The number of groups that get a file, including those that are not cleared.
    pub(crate) fn group_count(&self) -> usize {
        self.groups.len() + self.uncleared.as_ref().map_or(0, |other| other.groups.len())
    }

    pub(super) fn judgement(
        &self,
        offsets: Option<&OffsetDiff>,
        worse: &Regressions,
        is_sound: bool,
    ) -> Option<Judgement> {
        let has_loss = offsets.is_some_and(|offsets| !offsets.harmed().is_empty())
            || worse.with(Standing::Worse).any(|one| one.kind.is_past());
        Judgement::of_restore(!self.groups.is_empty(), has_loss, is_sound)
    }

    /// A name for the directory that differs between incidents, as no file is ever overwritten.
    pub(crate) fn directory(&self) -> String {
        let texts = self.groups.iter().flat_map(|group| [&*group.id, &group.csv]);
        let hash =
            texts.fold(0_u32, |hash, text| hash.wrapping_mul(31) ^ fnv1a_32(text.as_bytes()));
        format!("restore-{hash:08x}")
    }

    /// The files of [`Self::uncleared`], with their paths from the directory of the restore.
    #[must_use]
    pub fn uncleared_files(&self, locale: Locale) -> Option<Vec<RestoreFile>> {
        let files = self.uncleared.as_ref()?.files(locale).into_iter();
        Some(
            files
                .map(|file| RestoreFile { name: format!("{UNCLEARED}/{}", file.name), ..file })
                .collect(),
        )
    }

    /// The CSV files and then the script, or nothing if no offset can be restored.
    #[must_use]
    pub fn files(&self, locale: Locale) -> Vec<RestoreFile> {
        let mut files = Vec::new();
        let mut script = include_str!("restore.sh")
            .replace("@kafka_exec@", &exec_function())
            .replace("@system@", if self.is_kaas { "kaas" } else { "kafka" })
            .replace("@total@", &self.groups.len().to_string())
            .replace("@secrets@", SECRET_LINES)
            .replace("@language@", &format!("{locale:?}"));
        for (number, group) in (1_u32..).zip(&self.groups) {
            // The number keeps names apart on any file system.
            let plain = group.id.chars().filter(|ch| is_name_character(*ch));
            let name = format!("{number}-{}.csv", String::from_iter(plain.take(NAME_MAX)));
            let id = Some(&*group.id).filter(|id| *id != UNNAMED_GROUP);
            let id = Shell::new(&Target::default()).value(id, Variable::Group);
            let unlisted = if group.is_listed { "" } else { " unlisted" };
            let stored = self.file_names.get(&group.id).map(|name| format!(" {}", word(name)));
            script.extend([
                "restore ",
                &id,
                " ",
                &name,
                unlisted,
                &stored.unwrap_or_default(),
                "\n",
            ]);
            files.push(RestoreFile {
                name,
                group_id: Some(group.id.clone()),
                text: group.csv.clone(),
            });
        }
        if !files.is_empty() {
            files.push(RestoreFile {
                name: SCRIPT.to_owned(),
                group_id: None,
                text: script + "finish\n",
            });
        }
        files
    }
}

/// Puts the offsets that the history says to restore in place of those of the first snapshot.
fn with_restore_offsets<'c>(mut rows: Rows<'c>, history: &'c OffsetHistory, id: &str) -> Rows<'c> {
    for (place, offset) in history.restore_offsets(id) {
        let [before, _] = rows.entry(place).or_default();
        *before = Some(offset);
    }
    rows
}

pub(super) fn in_volumes<'c>(copies: [&'c Volume; 2], id: &str) -> Rows<'c> {
    paired(copies.map(|volume| {
        let file = volume.file_of(id).and_then(|file| file.content.loaded());
        file.into_iter().flat_map(|file| &file.offsets).filter_map(|committed| {
            let (topic, partition) = committed.place()?;
            Some(((topic, partition.try_into().ok()?), committed.offset.try_into().ok()))
        })
    }))
}

pub(super) fn in_tables<'c>(copies: [&'c Tables; 2], id: &str) -> Rows<'c> {
    paired(copies.map(|tables| {
        let rows = tables.groups.get(id).into_iter().flat_map(|group| &group.offsets);
        rows.filter_map(|row| {
            let (topic, partition) = row.partition.as_ref()?;
            Some(((&**topic, *partition), row.committed))
        })
    }))
}

pub(super) fn paired<'c>(
    [before, after]: [impl Iterator<Item = ((&'c str, u32), Option<u64>)>; 2],
) -> Rows<'c> {
    let mut rows = Rows::from_iter(before.map(|(place, offset)| (place, [offset, None])));
    for (place, offset) in after {
        let [_, later] = rows.entry(place).or_default();
        *later = offset;
    }
    rows
}

/// No cluster has a topic with another name, so a CSV needs no quoting.
fn is_topic_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(is_name_character)
}

fn is_name_character(ch: char) -> bool {
    ch.is_ascii_alphanumeric() || "-_.".contains(ch)
}
