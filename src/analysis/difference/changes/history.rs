//! What all copies of a run, in their order, show of each committed offset. A later copy can add a loss, and never takes one away.
//!
//! | A copy shows | It is a loss, unless |
//! |---|---|
//! | A lower or missing offset | The partition is offline, or the copy lacks that part |
//! | No sign of a Kafka group | Its coordinator has changed since the previous copy. Then the next copy decides |
//! | No sign of a group that is newer than the step | It never returns |
//! | An offsets file that kaas cannot load | No copy had offsets in it |

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;

use super::counters::Counters;
use super::offsets::{OffsetChange, OffsetDiff};
use super::reading::{Reading, TableReader, Value, VolumeReader};
use crate::tables::replicas::State;

#[derive(Default)]
pub struct History {
    groups: BTreeMap<Arc<str>, Record>,
    /// The names that the records share, because there can be millions of offsets.
    topics: BTreeSet<Arc<str>>,
    has_step_started: bool,
    pub(crate) counters: Counters,
    pub(crate) interruptions: Interruptions,
}

/// The outages during a guarded step.
#[derive(Default)]
pub struct Interruptions {
    pub partitions: BTreeMap<(Arc<str>, u32), (Interruption, State)>,
    pub quorum: Option<Interruption>,
}

/// Mildest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Interruption {
    /// There are too few replicas or controllers for any restart.
    Unavoidable,
    /// No copy has shown it, and its sign can have another cause.
    Suspected,
    Avoidable,
}

#[derive(Default)]
struct Record {
    /// Sorted by topic and partition.
    tracks: Vec<Track>,
    is_streams: bool,
    coordinator: Option<u32>,
    /// Whether the last copy omits the group, and a failover may explain that.
    is_omitted: bool,
    /// Whether it has come and gone since the step.
    is_gone: bool,
}

struct Track {
    topic: Arc<str>,
    partition: i64,
    /// The last offset from before the step and the group's first loss. A later one may follow a skip that no copy shows.
    sound: u64,
    /// Whether no copy had an offset by then, so that `sound` is the first one.
    is_late: bool,
    /// The last offset from before its own loss.
    highest: u64,
    fate: Fate,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    /// There is nothing to compare it with.
    New,
    Kept,
    /// The last copy does not show it.
    Unknown,
    Lower(u64),
    Lost,
}

impl History {
    /// The history of a step of which there are only these copies. No further one can explain an omission.
    pub(crate) fn of<C>(
        earlier: Option<C>,
        [before, after]: [C; 2],
        add: impl Fn(&mut Self, C),
    ) -> Self {
        let mut history = Self::default();
        for copy in earlier.into_iter().chain([before]) {
            add(&mut history, copy);
        }
        history.start_step();
        add(&mut history, after);
        for record in history.groups.values_mut() {
            if record.is_omitted {
                record.lose_all();
            }
        }
        history
    }

    pub(crate) const fn start_step(&mut self) {
        self.has_step_started = true;
    }

    pub(crate) fn add_volume(&mut self, (volume, extras): (&Volume, &Extras)) {
        self.counters.add_volume(volume, extras);
        let reader = VolumeReader::new(volume, extras);
        let files = volume.groups.iter().chain(&volume.nested_groups);
        self.add(files.map(|file| &file.group_id), |id, _| reader.read(id));
    }

    pub(crate) fn add_tables(&mut self, (tables, extras): (&Tables, &Extras)) {
        let reader = TableReader::new(tables, extras);
        self.add(tables.groups.keys(), |id, was_streams| {
            reader.read(id, was_streams)
        });
        self.counters.add_tables(tables, extras);
    }

    fn add<'c>(
        &mut self,
        ids: impl Iterator<Item = &'c String>,
        read: impl Fn(&str, bool) -> Reading<'c>,
    ) {
        for id in ids {
            self.groups.entry(id.as_str().into()).or_default();
        }
        for (id, record) in &mut self.groups {
            let mut reading = read(id, record.is_streams);
            reading.rows.sort_by_key(|(place, _)| *place);
            record.compare(&reading);
            record.advance(&reading, self.has_step_started, &mut self.topics);
        }
    }

    /// Whether the next copy has to decide on a group that the last one omits.
    pub(crate) fn has_omission(&self) -> bool {
        self.groups.values().any(|record| record.is_omitted)
    }

    /// The offsets from which a group reads every record that it may have skipped.
    pub(crate) fn sound(&self, id: &str) -> impl Iterator<Item = ((&str, u32), u64)> {
        let tracks = self
            .groups
            .get(id)
            .into_iter()
            .flat_map(|record| &record.tracks);
        tracks
            .filter(|track| !track.is_late || track.is_harmed())
            .filter_map(|track| {
                Some((
                    (&*track.topic, track.partition.try_into().ok()?),
                    track.sound,
                ))
            })
    }

    /// `partial` has the groups of which the copy from before the step may lack offsets.
    pub(crate) fn offsets<'c>(&self, partial: impl Iterator<Item = &'c String>) -> OffsetDiff {
        let mut diff = OffsetDiff::default();
        let mut unknown = BTreeSet::from_iter(partial.map(|id| Arc::from(id.as_str())));
        for (id, record) in &self.groups {
            for track in &record.tracks {
                let change = |after| OffsetChange {
                    group_id: id.clone(),
                    topic: track.topic.clone(),
                    partition: track.partition,
                    before: if after < Some(track.sound) {
                        track.sound
                    } else {
                        track.highest
                    },
                    after,
                };
                match track.fate {
                    Fate::New => {}
                    Fate::Kept => diff.kept += 1,
                    Fate::Unknown => _ = unknown.insert(id.clone()),
                    Fate::Lower(offset) => diff.reset.push(change(Some(offset))),
                    Fate::Lost => diff.lost.push(change(None)),
                }
                diff.compared += u32::from(!matches!(track.fate, Fate::New | Fate::Unknown));
            }
        }
        diff.not_compared.extend(unknown);
        diff
    }
}

impl Record {
    /// Finds the losses.
    fn compare(&mut self, reading: &Reading<'_>) {
        let has_moved = self.coordinator != reading.coordinator;
        let is_absent = reading.rest == Value::Absent && !self.tracks.is_empty();
        self.is_omitted = is_absent && has_moved && !self.is_gone;
        if is_absent && !has_moved {
            self.is_gone = self.tracks.iter().all(|track| track.is_late);
            if !self.is_gone {
                self.lose_all();
            }
        } else if self.is_gone && !reading.rows.is_empty() {
            self.lose_all();
        }
        (self.coordinator, self.is_streams) = (reading.coordinator, reading.is_streams);
        for track in &mut self.tracks {
            let value = reading.value(track.place());
            track.fate = match (track.fate, value) {
                (Fate::Lost, _) | (_, Value::Missing) => Fate::Lost,
                (Fate::Lower(offset), _) => Fate::Lower(offset),
                (_, Value::At(offset)) if offset < track.highest => Fate::Lower(offset),
                (_, Value::At(offset)) => {
                    track.highest = offset;
                    Fate::Kept
                }
                _ if self.is_gone => Fate::New,
                (_, Value::Unknown | Value::Absent) => Fate::Unknown,
            };
        }
    }

    /// Notes the new partitions, and the offsets that are still sound.
    fn advance(
        &mut self,
        reading: &Reading<'_>,
        has_step_started: bool,
        topics: &mut BTreeSet<Arc<str>>,
    ) {
        let is_late = has_step_started || self.tracks.iter().any(Track::is_harmed);
        let mut new = Vec::new();
        for &(place @ (name, partition), value) in &reading.rows {
            let Value::At(offset) = value else { continue };
            let at = self.tracks.binary_search_by_key(&place, Track::place);
            match at.ok().and_then(|at| self.tracks.get_mut(at)) {
                Some(_) if is_late => {}
                Some(track) => track.sound = offset,
                None => {
                    let topic = topics.get(name).cloned().unwrap_or_else(|| name.into());
                    topics.insert(topic.clone());
                    new.push(Track {
                        topic,
                        partition,
                        sound: offset,
                        is_late,
                        highest: offset,
                        fate: Fate::New,
                    });
                }
            }
        }
        self.tracks.reserve_exact(new.len());
        self.tracks.extend(new);
        self.tracks
            .sort_by(|one, other| one.place().cmp(&other.place()));
    }

    fn lose_all(&mut self) {
        for track in &mut self.tracks {
            track.fate = Fate::Lost;
        }
    }
}

impl Track {
    fn place(&self) -> (&str, i64) {
        (&self.topic, self.partition)
    }

    const fn is_harmed(&self) -> bool {
        matches!(self.fate, Fate::Lower(_) | Fate::Lost)
    }
}
