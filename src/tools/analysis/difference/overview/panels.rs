//! The values, before and after, that show what got worse.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::tables::{Offset, Tables};
use orrery_input::volume::Volume;
use orrery_measure::answer::{Stage, Tone};
use orrery_model::base::collect::Collect;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;

use super::Copies;
use crate::detectors::changes::Regressions;
use crate::difference::restore::{in_tables, in_volumes, paired};
use crate::difference::{OffsetDiff, Restore};
use crate::evidence::changes::progress::WAITING_MIN;
use crate::evidence::tally;
use crate::ignore::Field;
use crate::problem::{Detail, Problem, Standing};
use crate::volume::report::{group_ids, view_of};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Measure {
    /// The committed offsets of a group.
    Offsets(Arc<str>),
    /// The lag of a group in each partition of a topic.
    Lag(String, Arc<str>, Standing),
    /// The lag of each group.
    Lags,
    /// The log end offsets of a topic.
    Ends(Arc<str>),
    /// The number of groups that each broker coordinates.
    Brokers,
}

pub struct Panel {
    pub measure: Measure,
    /// The rows that show a problem come first.
    pub rows: Vec<Row>,
}

pub struct Row {
    pub name: String,
    pub before: Cell,
    pub after: Cell,
    /// `None` unless it shows a problem.
    pub tone: Option<Tone>,
}

#[derive(Clone, Copy, Default)]
pub struct Cell {
    /// `None` if the snapshot does not have it.
    pub value: Option<u64>,
    pub state: State,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum State {
    #[default]
    Unknown,
    Lost,
    /// The restore script sets this offset back to its former value.
    Restorable,
    Alive,
    Draining,
    Dead,
    Frozen,
    InSync,
    OutOfSync,
}

pub(crate) struct Source<'a> {
    pub copies: Copies<'a>,
    pub worse: &'a Regressions,
    pub offsets: &'a OffsetDiff,
    pub restore: &'a Restore,
}

impl Source<'_> {
    /// The measures that show the new problems, worst first. Without a new problem, the brokers and the lag are shown.
    pub fn measures(&self) -> Vec<Measure> {
        let has_failed = self.worse.with(Standing::Worse).next().is_some();
        let changes = self.worse.with(Standing::Changed).filter(|_| !has_failed);
        let problems = self.worse.open().chain(changes);
        let all = problems.filter_map(|problem| {
            let subject = problem.subjects().into_iter().next()?;
            let name = |field| subject.get(field).map(Arc::<str>::from);
            match problem.detail {
                Detail::Lag { .. } => Some(Measure::Lag(
                    name(Field::Group)?.to_string(),
                    name(Field::Topic)?,
                    problem.standing,
                )),
                Detail::Log => name(Field::Topic).map(Measure::Ends),
                _ if problem.kind.stage == Stage::Offsets
                    || !problem.has_file() && problem.group().is_some() =>
                {
                    name(Field::Group).map(Measure::Offsets)
                }
                _ => blamed(problem).map(|_| Measure::Brokers),
            }
        });
        let mut seen = BTreeSet::new();
        let all = Vec::from_iter(all.filter(|measure| seen.insert(measure.clone())));
        match all.is_empty() {
            true => vec![Measure::Brokers, Measure::Lags],
            false => all,
        }
    }

    /// `None` if neither copy has a value.
    pub fn panel(&self, measure: Measure) -> Option<Panel> {
        let mut rows = match (&measure, self.copies) {
            (Measure::Offsets(id), _) => self.committed(id),
            (Measure::Brokers, Copies::Volumes(pair)) => self.brokers(pair.map(kaas_brokers)),
            (Measure::Brokers, Copies::Tables(pair)) => self.brokers(pair.map(kafka_brokers)),
            (Measure::Lag(id, topic, status), Copies::Tables(pair)) => {
                let groups = pair.map(|tables| tables.groups.get(id).into_iter());
                let rows = groups.map(|groups| groups.flat_map(|group| &group.offsets));
                let mut rows = column(rows, topic, |row| row.lag);
                let growth = |row: &Row| row.after.value?.checked_sub(row.before.value?);
                rows.order_by_key(|row| Reverse(growth(row)));
                let least = rows.first().and_then(growth).unwrap_or(1).clamp(1, WAITING_MIN);
                for row in
                    rows.iter_mut().filter(|row| growth(row).is_some_and(|rise| rise >= least))
                {
                    row.tone =
                        Some(if *status == Standing::Worse { Tone::Error } else { Tone::Warning });
                }
                rows
            }
            (Measure::Ends(topic), Copies::Tables(pair)) => {
                let rows =
                    pair.map(|tables| tables.groups.values().flat_map(|group| &group.offsets));
                let mut rows = column(rows, topic, |row| row.end);
                for row in &mut rows {
                    row.tone = (row.after.value < row.before.value).then_some(Tone::Error);
                }
                rows
            }
            (Measure::Lags, Copies::Tables(pair @ [_, after])) => {
                let lags = |id| pair.map(|tables| tables.groups.get(id)?.lag());
                let mut rows = Vec::from_iter(after.groups.keys().map(|id| row(id, lags(id))));
                rows.order_by_key(|row| Reverse(row.after.value));
                rows
            }
            (_, Copies::Volumes(_)) => return None,
        };
        rows.order_by_key(|row| (row.tone.is_none(), row.tone != Some(Tone::Error)));
        (!rows.is_empty()).then_some(Panel { measure, rows })
    }

    fn committed(&self, id: &str) -> Vec<Row> {
        let changes = self.offsets.lost.iter().chain(&self.offsets.reset);
        let changes = changes.filter(|change| &*change.group_id == id);
        let harmed = changes.map(|change| (&*change.topic, change.partition)).into_set();
        let left_out = self.restore.left_out.iter().filter(|row| &*row.group_id == id);
        let left_out = left_out.map(|row| (&*row.topic, row.partition)).into_set();
        let may_have_skipped =
            self.offsets.has_lost(id) && self.restore.groups.iter().any(|group| &*group.id == id);
        let values = match self.copies {
            Copies::Volumes(pair) => in_volumes(pair, id),
            Copies::Tables(pair) => in_tables(pair, id),
        };
        let rows = values.into_iter().map(|(place @ (topic, index), values)| {
            let mut row = partition((place, values));
            if harmed.contains(&(topic, index.into())) {
                (row.tone, row.after.state) = match row.after.value {
                    Some(_) => (Some(Tone::Warning), State::Unknown),
                    None => (Some(Tone::Error), State::Lost),
                };
            }
            if may_have_skipped && !left_out.contains(&place) && row.after.value != row.before.value
            {
                row.after.state = State::Restorable;
                row.tone.get_or_insert(Tone::Warning);
            }
            row
        });
        rows.collect()
    }

    fn brokers(&self, [old, new]: [BTreeMap<String, Cell>; 2]) -> Vec<Row> {
        let blamed = self.worse.open().filter_map(blamed).into_map();
        let mut rows = Vec::new();
        for id in old.keys().chain(new.keys()).into_set() {
            let [before, mut after] =
                [&old, &new].map(|all| all.get(id).copied().unwrap_or_default());
            after.state = blamed.get(id).copied().flatten().unwrap_or(after.state);
            let tone = blamed.get(id).map(|_| Tone::Warning);
            rows.push(Row { name: id.clone(), before, after, tone });
        }
        rows.order_by_key(|row| row.name.len());
        rows
    }
}

/// The broker that a problem is about, and its state if only the problem shows that.
fn blamed(problem: &Problem) -> Option<(String, Option<State>)> {
    let id = problem.broker().filter(|_| !problem.has_file())?;
    Some(match problem.detail {
        Detail::KaasBroker { health, .. } => {
            (id.to_owned(), (health == Some(Health::Alive)).then_some(State::Frozen))
        }
        Detail::KafkaBroker { .. } => (kafka_name(id.parse().ok()?), None),
        Detail::Replicas(_) => (kafka_name(id.parse().ok()?), Some(State::OutOfSync)),
        _ if problem.is_about_activity() => {
            (id.to_owned(), problem.kind.suspects_freeze().then_some(State::Frozen))
        }
        _ => return None,
    })
}

fn partition(((topic, index), values): ((&str, u32), [Option<u64>; 2])) -> Row {
    row(&format!("{topic}-{index}"), values)
}

fn row(name: &str, values: [Option<u64>; 2]) -> Row {
    let state = State::Unknown;
    let [before, after] = values.map(|value| Cell { value, state });
    Row { name: shown(name), before, after, tone: None }
}

fn column<'t>(
    rows: [impl Iterator<Item = &'t Offset>; 2],
    topic: &str,
    value: fn(&Offset) -> Option<u64>,
) -> Vec<Row> {
    let cell = |row: &Offset| {
        let (name, index) = row.partition.as_ref()?;
        (&**name == topic).then(|| ((topic, *index), value(row)))
    };
    let values = paired(rows.map(|rows| rows.filter_map(cell)));
    values.into_iter().map(partition).collect()
}

fn kaas_brokers(volume: &Volume) -> BTreeMap<String, Cell> {
    let Some(view) = view_of(volume) else {
        return BTreeMap::new();
    };
    let groups = group_ids(volume).into_iter();
    let counts = tally(groups.filter_map(|id| view.brokers().index_of(view.coordinator(id)?)));
    let cells = (0..).zip(view.brokers().ids()).map(|(slot, id)| {
        let state = match view.health(id) {
            Some(Health::Alive) => State::Alive,
            Some(Health::Draining) => State::Draining,
            _ => State::Dead,
        };
        let count = counts.get(&slot).copied().unwrap_or(0);
        let value = volume.has_all_groups().then_some(count.into());
        (id.clone(), Cell { value, state })
    });
    cells.into_map()
}

fn kafka_brokers(tables: &Tables) -> BTreeMap<String, Cell> {
    let (rows, groups) = (tables.partitions().iter(), tables.groups.values());
    let online = rows.clone().filter(|row| row.leader.is_some());
    let in_sync = online.flat_map(|row| &row.isr).into_set();
    let counts = tally(groups.filter_map(|group| tables.coordinator_of(group)));
    let brokers = tables.whole_topic().map(|_| tables.brokers());
    let cells = brokers.into_iter().flatten().map(|id| {
        let state = match in_sync.contains(&id) {
            true => State::InSync,
            false if rows.clone().any(|row| row.replicas.contains(&id)) => State::OutOfSync,
            false => State::Alive,
        };
        let count = counts.get(&id).copied().unwrap_or(0);
        let value = tables.has_all_groups.then_some(count.into());
        (kafka_name(id), Cell { value, state })
    });
    cells.into_map()
}

fn kafka_name(id: u32) -> String {
    format!("broker-{id}")
}
