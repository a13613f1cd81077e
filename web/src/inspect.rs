//! What the inspector shows of a group or a broker, worked out of the session. No DOM in it.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::assignment::Health;
use orrery::base::collect::grouped;
use orrery::cluster::{Cluster, GroupOffsets, Upcoming};
use orrery::explain::{Change, Trial, Tried};
use orrery::kaas::coordinator::{LogLine, Moved};
use orrery::kaas::offsets::OffsetsFile;
use orrery::ownership::View;
use orrery::protocol::event::{Cause, Event, EventKind, PartitionOffset};
use orrery::protocol::handler::Deadline;
use orrery::sim::session::Session;

use crate::names;

/// Running brokers that answer alike.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voice {
    /// Whom they name; `None`: nobody.
    pub answer: Option<Arc<str>>,
    /// The version that they work with.
    pub version: Option<i64>,
    /// The brokers.
    pub brokers: Vec<Arc<str>>,
}

/// What running brokers answer when they are asked for the coordinator of a group.
pub fn voices(cluster: &Cluster, group: &str) -> Vec<Voice> {
    let answers = cluster.live().into_iter().map(|broker| {
        let answer = cluster.owner(group, Some(&broker)).broker;
        let applied = cluster.applied(&broker);
        let version = applied.map(|view| view.assignment().assignment_version);
        ((answer, version), broker)
    });
    let voices = grouped(answers).into_iter();
    voices
        .map(|((answer, version), brokers)| Voice {
            answer,
            version,
            brokers,
        })
        .collect()
}

/// Who coordinates a group when brokers read the file, with its version; `None`: no other than now.
pub fn next_coordinator(cluster: &Cluster, group: &str) -> Option<(Option<String>, i64)> {
    let file = cluster.reference()?;
    let version = |view: &View| view.assignment().assignment_version;
    let is_newer = version(file) > version(cluster.in_force()?);
    let next = file.coordinator(group);
    (is_newer && next != cluster.coordinator(group))
        .then(|| (next.map(ToOwned::to_owned), version(file)))
}

/// Why a group has no entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoEntry {
    /// Its coordinator has it in memory and reports it: the next version has one.
    Soon,
    /// The one that it had was dropped with this broker.
    Retired(Arc<str>),
    /// Nobody reports it.
    Quiet,
}

/// Why a group without an entry has none.
pub fn no_entry(session: &Session, group: &str) -> NoEntry {
    let cluster = session.cluster();
    let holder = cluster.coordinator(group);
    if holder.is_some_and(|broker| cluster.group(group, Some(broker)).is_some()) {
        return NoEntry::Soon;
    }
    let mut entries = session.events().filter_map(|event| match &event.what {
        EventKind::EntryRetired { from } if event.group.as_deref() == Some(group) => {
            Some(from.clone())
        }
        _ => None,
    });
    entries
        .by_ref()
        .last()
        .map_or(NoEntry::Quiet, NoEntry::Retired)
}

/// One act, or several that lead to the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// A broker gets one of these healths.
    Health(String, Vec<Health>),
    /// A broker leaves for good.
    Remove(String),
    /// A broker joins.
    Add(String),
    /// The group loses its entry.
    DropEntry,
    /// An entry names some broker, and that one coordinates.
    Entry {
        /// Whether there was one before.
        is_other: bool,
    },
}

/// What acts would lead to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    /// Those that would give another coordinator (`None`: nobody), of one coordinator together.
    pub moves: Vec<(Act, Option<String>)>,
    /// Those that would not.
    pub stays: Vec<Act>,
}

/// Puts together what leads to the same. An entry always leads to its broker, so those are one.
pub fn outcomes(trials: Vec<Trial>, now: Option<&str>) -> Outcomes {
    let mut acts: Vec<(Act, Option<String>)> = Vec::new();
    let mut entry = None;
    for Trial { what, coordinator } in trials {
        let act = match what {
            Tried::Change(Change::Health { broker, health }) => {
                let known = acts.iter_mut().find_map(|(act, to)| match act {
                    Act::Health(id, healths) if *id == broker && *to == coordinator => {
                        Some(healths)
                    }
                    _ => None,
                });
                if let Some(healths) = known {
                    healths.push(health);
                    continue;
                }
                Act::Health(broker, vec![health])
            }
            Tried::Change(Change::DropEntry) => Act::DropEntry,
            Tried::Change(Change::AddEntry { .. }) => {
                entry = Some(Act::Entry { is_other: false });
                continue;
            }
            Tried::Change(Change::RetargetEntry { .. }) => {
                entry = Some(Act::Entry { is_other: true });
                continue;
            }
            Tried::Removed { broker } => Act::Remove(broker),
            Tried::Joined { broker } => Act::Add(broker),
        };
        acts.push((act, coordinator));
    }
    let (stays, moves): (Vec<_>, Vec<_>) =
        acts.into_iter().partition(|(_, to)| to.as_deref() == now);
    let by_result = grouped(moves.into_iter().map(|(act, to)| (to, act)));
    let moves = by_result.into_iter().flat_map(|(to, acts)| {
        let acts = acts.into_iter();
        acts.map(move |act| (act, to.clone())).collect::<Vec<_>>()
    });
    Outcomes {
        moves: moves.chain(entry.map(|act| (act, None))).collect(),
        stays: stays.into_iter().map(|(act, _)| act).collect(),
    }
}

/// A state of a group in the memory of a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Life {
    /// It is not there.
    Absent,
    /// No members.
    Empty,
    /// Members are called to join.
    Preparing,
    /// Members wait for the leader.
    Completing,
    /// Members have their partitions.
    Stable,
}

impl Life {
    /// The state with Kafka's name; what is not there has none.
    pub fn of(state: Option<&str>) -> Self {
        match state {
            Some("PreparingRebalance") => Self::Preparing,
            Some("CompletingRebalance") => Self::Completing,
            Some("Stable") => Self::Stable,
            Some(_) => Self::Empty,
            None => Self::Absent,
        }
    }
}

/// A group went from one state to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// When, in virtual ms.
    pub at: u64,
    /// The state before.
    pub from: Life,
    /// The state after.
    pub to: Life,
    /// What led to it.
    pub because: Cause,
    /// The rule that says so.
    pub rule: &'static str,
}

/// The states that a group went through at a broker, oldest first.
pub fn passages(session: &Session, group: &str, broker: &str) -> Vec<Passage> {
    let mut state = Life::Absent;
    let mut passages = Vec::new();
    let here = session
        .events()
        .filter(|event| event.broker.as_deref() == Some(broker));
    for event in here {
        let Some(to) = next_state(event, group).filter(|to| *to != state) else {
            continue;
        };
        passages.push(Passage {
            at: event.at,
            from: std::mem::replace(&mut state, to),
            to,
            because: event.because.clone(),
            rule: event.rule.as_str(),
        });
    }
    passages
}

fn next_state(event: &Event, group: &str) -> Option<Life> {
    let is_own = event.group.as_deref() == Some(group);
    match &event.what {
        EventKind::BrokerStopped => Some(Life::Absent),
        _ if !is_own => None,
        EventKind::GroupCreated => Some(Life::Empty),
        EventKind::StateChanged { to, .. } => Some(Life::of(Some(to))),
        EventKind::GroupLost { .. }
        | EventKind::GroupRelinquished { .. }
        | EventKind::GroupRemoved => Some(Life::Absent),
        _ => None,
    }
}

/// An event with its number in the session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen {
    /// The number.
    pub seq: usize,
    /// The event.
    pub event: Event,
}

/// Events up to the present step that are of interest, oldest first.
pub fn seen(session: &Session, is_wanted: impl Fn(&Event) -> bool) -> Vec<Seen> {
    let events = session.events().enumerate();
    let wanted = events.filter(|(_, event)| is_wanted(event));
    wanted
        .map(|(seq, event)| Seen {
            seq,
            event: event.clone(),
        })
        .collect()
}

/// A line as kaas logs it. Names are shown as text, so that none ends the line.
pub fn log_line(line: &LogLine) -> String {
    let what = match line.event {
        Moved::Away => "moved away",
        Moved::Here => "moved here",
    };
    let [group, from, to] = [&line.group, &line.from, &line.to].map(|name| names::shown(name));
    let version = line.assignment_version;
    format!("{what} group_id={group} from={from} to={to} assignment_version={version}")
}

/// Something that happens if nobody speaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// A timer runs out.
    Timer(Deadline),
    /// A broker reads the file, or sweeps.
    Look(Upcoming),
}

impl Next {
    /// When, in virtual ms; `None`: when somebody has it done.
    pub fn at(&self) -> Option<u64> {
        match self {
            Self::Timer(deadline) => Some(deadline.at),
            Self::Look(upcoming) => upcoming.at,
        }
    }
}

/// A group in the memory of a running broker that does not coordinate it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copied {
    /// The broker.
    pub broker: Arc<str>,
    /// Kafka's name of its state there.
    pub state: &'static str,
    /// Its generation there.
    pub generation: i32,
    /// How many members it has there.
    pub members: usize,
    /// What ends it; `None`: nothing.
    pub end: Option<Upcoming>,
}

/// What other brokers hold of a group.
pub fn copies(cluster: &Cluster, group: &str) -> Vec<Copied> {
    let coordinator = cluster.coordinator(group);
    let others = cluster.live().into_iter();
    let others = others.filter(|broker| Some(&**broker) != coordinator);
    let mut copies: Vec<Copied> = others
        .filter_map(|broker| {
            let held = cluster.group(group, Some(&broker))?;
            Some(Copied {
                state: held.state().as_str(),
                generation: held.generation(),
                members: held.members().len(),
                end: None,
                broker,
            })
        })
        .collect();
    // What is upcoming looks at every group in memory.
    let upcoming = if copies.is_empty() {
        Vec::new()
    } else {
        cluster.upcoming()
    };
    for copy in &mut copies {
        let end = upcoming.iter().find(|next| next.broker == copy.broker);
        copy.end = end.cloned();
    }
    copies
}

/// What happens next to a group, in order: its timers, and the end of its copies.
pub fn next_of_group(cluster: &Cluster, group: &str, copies: &[Copied]) -> Vec<Next> {
    let timers = cluster
        .deadlines()
        .filter(|due| due.group.as_deref() == Some(group));
    let ends = copies.iter().filter_map(|copy| copy.end.clone());
    in_order(timers, ends)
}

/// What happens next at a broker, in order.
pub fn next_of_broker(cluster: &Cluster, broker: &str) -> Vec<Next> {
    let timers = cluster.deadlines().filter(|due| *due.broker == *broker);
    let looks = cluster.upcoming().into_iter();
    in_order(timers, looks.filter(|upcoming| *upcoming.broker == *broker))
}

/// By time, and what has none last.
fn in_order(
    timers: impl Iterator<Item = Deadline>,
    looks: impl Iterator<Item = Upcoming>,
) -> Vec<Next> {
    let mut next: Vec<Next> = timers
        .map(Next::Timer)
        .chain(looks.map(Next::Look))
        .collect();
    let time = |next: &Next| next.at().unwrap_or(u64::MAX);
    next.sort_by_key(|one| time(one));
    next
}

/// The offset of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetRow {
    /// What is committed, in the memory of the coordinator or else in the file.
    pub committed: Option<i64>,
    /// What waits for a transaction: producer id and offset.
    pub pending: Vec<(i64, i64)>,
}

/// Offsets by topic and partition.
pub fn offset_rows(offsets: &GroupOffsets) -> BTreeMap<(Arc<str>, i32), OffsetRow> {
    let mut rows: BTreeMap<(Arc<str>, i32), OffsetRow> = BTreeMap::new();
    let place = |at: &PartitionOffset| (at.topic.clone(), at.partition);
    match (&offsets.memory, &offsets.file) {
        (Some(memory), _) => {
            for at in memory {
                rows.entry(place(at)).or_default().committed = at.offset;
            }
        }
        (None, Some(Ok(file))) => {
            for (place, offset) in in_file(file) {
                rows.entry(place).or_default().committed = Some(offset);
            }
        }
        (None, _) => {}
    }
    for (producer, waiting) in &offsets.pending {
        for at in waiting {
            let pending = (*producer, at.offset.unwrap_or(-1));
            rows.entry(place(at)).or_default().pending.push(pending);
        }
    }
    rows
}

/// A key of another form has no partition.
fn in_file(file: &OffsetsFile) -> impl Iterator<Item = ((Arc<str>, i32), i64)> {
    file.offsets.iter().map(|committed| {
        let (topic, partition) = committed.place().unwrap_or((&committed.key, -1));
        ((Arc::from(topic), partition), committed.offset)
    })
}

#[cfg(test)]
mod tests {
    use orrery::explain;

    use super::*;
    use crate::model::{Deed, Model};

    fn found(model: &Model, group: &str) -> Outcomes {
        let view = model.session().cluster().reference().unwrap();
        let trials = explain::trials(view, group, &model.rules(), "kaas-5");
        outcomes(trials, view.owner(group).broker)
    }

    #[test]
    fn brokers_that_have_not_read_the_file_are_heard_apart() {
        let mut model = Model::demo();
        let heard = |model: &Model| -> Vec<_> {
            voices(model.session().cluster(), "risk.limits")
                .into_iter()
                .map(|voice| {
                    (
                        voice.answer.unwrap().to_string(),
                        voice.version,
                        voice.brokers.len(),
                    )
                })
                .collect()
        };
        let late = ("kaas-1".to_owned(), Some(41), 1);
        assert_eq!(heard(&model), [("kaas-2".to_owned(), Some(42), 3), late]);
        model.push(Deed::Read, false).unwrap();
        assert_eq!(heard(&model), [("kaas-2".to_owned(), Some(42), 4)]);
    }

    #[test]
    fn acts_that_lead_to_the_same_stand_together() {
        use Health::{Alive, Dead, Draining};
        let health = |id: &str, healths: &[Health]| Act::Health(id.to_owned(), healths.to_vec());
        let removed = |id: &str| Act::Remove(id.to_owned());
        let to = |act, broker: &str| (act, Some(broker.to_owned()));
        let found = found(&Model::demo(), "audit.trail");
        assert_eq!(
            found.moves,
            [
                to(health("kaas-0", &[Draining, Dead]), "kaas-4"),
                to(health("kaas-2", &[Draining, Dead]), "kaas-4"),
                to(removed("kaas-1"), "kaas-4"),
                to(Act::Add("kaas-5".to_owned()), "kaas-4"),
                to(health("kaas-1", &[Alive]), "kaas-1"),
                to(removed("kaas-2"), "kaas-0"),
                (Act::Entry { is_other: false }, None),
            ]
        );
        assert_eq!(
            found.stays,
            [
                health("kaas-1", &[Dead]),
                health("kaas-3", &[Alive, Draining]),
                health("kaas-4", &[Draining, Dead]),
                removed("kaas-0"),
                removed("kaas-3"),
                removed("kaas-4"),
            ]
        );
    }

    #[test]
    fn a_copy_ends_where_its_broker_reads_the_file() {
        let mut model = Model::demo();
        let next = |model: &Model| {
            let cluster = model.session().cluster();
            next_of_group(cluster, "risk.limits", &copies(cluster, "risk.limits"))
        };
        let told: Vec<_> = next(&model)
            .iter()
            .map(|next| match next {
                Next::Look(look) => (look.broker.to_string(), look.version, look.at),
                Next::Timer(due) => (due.broker.to_string(), None, Some(due.at)),
            })
            .collect();
        assert_eq!(told, [("kaas-1".to_owned(), Some(42), None)]);
        model.push(Deed::Read, false).unwrap();
        assert_eq!(next(&model), []);
        let lives: Vec<_> = passages(model.session(), "risk.limits", "kaas-1")
            .into_iter()
            .map(|passage| (passage.from, passage.to, passage.rule))
            .collect();
        assert_eq!(
            lives,
            [
                (Life::Absent, Life::Empty, "lazy-creation"),
                (Life::Empty, Life::Absent, "sweep")
            ]
        );
    }

    #[test]
    fn offsets_of_a_cold_coordinator_come_from_the_file() {
        let mut model = Model::demo();
        let offsets = |model: &Model| {
            let offsets = model
                .session()
                .cluster()
                .group_offsets("risk.limits", Some("kaas-2"));
            (offsets.memory.is_some(), offset_rows(&offsets))
        };
        let cold = offsets(&model);
        assert_eq!((cold.0, cold.1.len()), (false, 1));
        model.push(Deed::Read, false).unwrap();
        model
            .push(Deed::Touch(vec!["risk.limits".to_owned()]), false)
            .unwrap();
        assert_eq!(offsets(&model), (true, cold.1));
    }
}
