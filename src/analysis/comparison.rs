//! Two states side by side: which broker coordinated how many groups before and after, and why they moved.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::analysis::volume::Volume;
use crate::analysis::volume::report::{group_ids, view_of};
use crate::base::cast::{u32_of, usize_of};
use crate::base::messages::{Arg, Key, Message, keys};
use crate::kaas::assignment::Health;
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::{Tier, View};

/// One side of a comparison.
#[derive(Clone, Debug, Default)]
pub struct Side {
    /// The assignment that answers; `None`: none that can be read, so nobody coordinates anything.
    pub view: Option<Arc<View>>,
    /// The groups that are known there.
    pub groups: BTreeSet<Arc<str>>,
}

/// What differs between two sides.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// Brokers that either side names, in the order of slots.
    pub brokers: Vec<Place>,
    /// Groups that either side knows, by id.
    pub groups: Vec<Pair>,
    /// Groups that both sides know and that have another coordinator, by id.
    pub moves: Vec<Move>,
    /// Groups per pair of spots: row by row, as many as there are spots.
    counts: Vec<u32>,
}

/// A broker on both sides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// Its id.
    pub id: Arc<str>,
    /// Its row before.
    pub before: Row,
    /// Its row after.
    pub after: Row,
}

/// The row of a broker on one side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// Its slot; `None` without a row.
    pub slot: Option<u32>,
    /// Its health; `None` without a row.
    pub health: Option<Health>,
}

/// Where a group is on one side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Spot {
    /// At the broker with this index in [`Comparison::brokers`].
    Broker(u32),
    /// Known, and nobody coordinates it.
    Nobody,
    /// This side does not know the group.
    Unknown,
}

/// A group on both sides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pair {
    /// Its id.
    pub id: Arc<str>,
    /// Where it was.
    pub from: Spot,
    /// Where it is.
    pub to: Spot,
    /// What said so before.
    pub was: Held,
    /// What says so after.
    pub is: Held,
    /// Index of its move in [`Comparison::moves`].
    pub moved: Option<u32>,
}

/// What gives a group its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held {
    /// The tier.
    pub tier: Tier,
    /// Epoch of its entry.
    pub epoch: Option<u32>,
}

/// Groups on one side of one spot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// Groups there before.
    pub before: u32,
    /// Groups there after.
    pub after: u32,
    /// Groups that went elsewhere; those that one side does not know do not count.
    pub lost: u32,
    /// Groups that came from elsewhere.
    pub gained: u32,
}

impl Side {
    /// A volume under the rules of kaas.
    #[must_use]
    pub fn of_volume(volume: &Volume) -> Self {
        Self {
            view: view_of(volume).map(Arc::new),
            groups: group_ids(volume).into_iter().map(Arc::from).collect(),
        }
    }

    fn row(&self, broker: &str) -> Row {
        let Some(view) = &self.view else {
            return Row::default();
        };
        Row {
            slot: view.brokers().index_of(broker),
            health: view.health(broker),
        }
    }

    /// Where a group is, and what says so.
    fn look(&self, group: &str, brokers: &[Place]) -> (Spot, Held) {
        let view = self.view.as_ref();
        let owner = view.map(|view| view.owner(group));
        let held = Held {
            tier: owner.map_or(Tier::None, |owner| owner.tier),
            epoch: view
                .and_then(|view| view.entry_of(group))
                .map(|entry| entry.epoch),
        };
        if !self.groups.contains(group) {
            return (Spot::Unknown, held);
        }
        let broker = owner.and_then(|owner| owner.broker);
        let index = broker.and_then(|broker| {
            brokers
                .binary_search_by(|place| (*place.id).cmp(broker))
                .ok()
        });
        let spot = index.map_or(Spot::Nobody, |index| Spot::Broker(u32_of(index)));
        (spot, held)
    }
}

impl Comparison {
    /// Compares two sides.
    #[must_use]
    pub fn new(before: &Side, after: &Side) -> Self {
        let brokers = brokers(before, after);
        let mut compared = Self {
            counts: vec![0; (brokers.len() + 2) * (brokers.len() + 2)],
            brokers,
            groups: Vec::new(),
            moves: Vec::new(),
        };
        let mut groups = before.groups.clone();
        groups.extend(after.groups.iter().cloned());
        for group in groups.iter() {
            compared.add(before, after, group);
        }
        compared
    }

    fn add(&mut self, before: &Side, after: &Side, group: &Arc<str>) {
        let (from, was) = before.look(group, &self.brokers);
        let (to, is) = after.look(group, &self.brokers);
        let known = from != Spot::Unknown && to != Spot::Unknown;
        let moved = (known && from != to)
            .then(|| movement::moved(before.view.as_deref(), after.view.as_deref(), group))
            .flatten();
        let at = self.at(from, to);
        if let Some(count) = self.counts.get_mut(at) {
            *count += 1;
        }
        self.groups.push(Pair {
            id: group.clone(),
            from,
            to,
            was,
            is,
            moved: moved.is_some().then_some(u32_of(self.moves.len())),
        });
        self.moves.extend(moved);
    }

    /// Every spot: brokers in the order of slots, then nobody, then unknown.
    pub fn spots(&self) -> impl Iterator<Item = Spot> + Clone {
        let brokers = (0..u32_of(self.brokers.len())).map(Spot::Broker);
        brokers.chain([Spot::Nobody, Spot::Unknown])
    }

    /// How many groups were here and are there.
    #[must_use]
    pub fn count(&self, from: Spot, to: Spot) -> u32 {
        let at = self.at(from, to);
        self.counts.get(at).copied().unwrap_or_default()
    }

    /// What a spot had, has, lost and gained.
    #[must_use]
    pub fn load(&self, spot: Spot) -> Load {
        let mut load = Load::default();
        for other in self.spots() {
            let (left, came) = (self.count(spot, other), self.count(other, spot));
            load.before += left;
            load.after += came;
            if other != spot && other != Spot::Unknown && spot != Spot::Unknown {
                load.lost += left;
                load.gained += came;
            }
        }
        load
    }

    /// Groups that nobody serves, before and after: they have no coordinator, or it is not up.
    #[must_use]
    pub fn unserved(&self) -> [u32; 2] {
        let mut unserved = [0, 0];
        for spot in self.spots().filter(|spot| *spot != Spot::Unknown) {
            let load = self.load(spot);
            let place = self.broker(spot);
            let down = |row: fn(&Place) -> Row| {
                let health = place.and_then(|place| row(place).health);
                !matches!(health, Some(Health::Alive | Health::Draining))
            };
            if down(|place| place.before) {
                unserved[0] += load.before;
            }
            if down(|place| place.after) {
                unserved[1] += load.after;
            }
        }
        unserved
    }

    /// The broker at a spot.
    #[must_use]
    pub fn broker(&self, spot: Spot) -> Option<&Place> {
        match spot {
            Spot::Broker(index) => self.brokers.get(usize_of(index)),
            Spot::Nobody | Spot::Unknown => None,
        }
    }

    /// The move of a group.
    #[must_use]
    pub fn move_of(&self, pair: &Pair) -> Option<&Move> {
        self.moves.get(usize_of(pair.moved?))
    }

    /// Why groups moved, one sentence for each cause, the largest first.
    #[must_use]
    pub fn causes(&self) -> Vec<Message> {
        causes(&self.moves)
    }

    fn at(&self, from: Spot, to: Spot) -> usize {
        let brokers = self.brokers.len();
        let index = |spot| match spot {
            Spot::Broker(index) => usize_of(index),
            Spot::Nobody => brokers,
            Spot::Unknown => brokers + 1,
        };
        index(from) * (brokers + 2) + index(to)
    }
}

/// Brokers with a row or an entry on either side, sorted by the bytes of their ids, as slots are.
fn brokers(before: &Side, after: &Side) -> Vec<Place> {
    let mut ids: BTreeSet<&str> = BTreeSet::new();
    for view in [before, after].iter().filter_map(|side| side.view.as_ref()) {
        ids.extend(view.brokers().ids().iter().map(String::as_str));
        let entries = &view.assignment().consumer_groups;
        ids.extend(entries.iter().map(|entry| &*entry.broker));
    }
    let places = ids.iter().map(|id| Place {
        id: Arc::from(*id),
        before: before.row(id),
        after: after.row(id),
    });
    places.collect()
}

/// A key and the arguments of a move's reason that it repeats.
type Cause = (Key, &'static [&'static str]);

/// A cause as a sentence tells it: its key, and the arguments that are repeated.
type Told<'m> = (&'m str, Vec<(&'m str, Arg)>);

fn causes(moves: &[Move]) -> Vec<Message> {
    let mut counts: BTreeMap<Told<'_>, (Key, u32)> = BTreeMap::new();
    for moved in moves {
        let (key, repeated) = cause(moved.reason.key);
        let args = moved.reason.args.iter();
        let args = args.filter(|(name, _)| repeated.contains(name)).cloned();
        counts.entry((key.id, args.collect())).or_insert((key, 0)).1 += 1;
    }
    let mut causes: Vec<(u32, Message)> = counts
        .iter()
        .map(|((_, args), (key, count))| {
            let mut message = Message::new(*key).with("count", *count);
            message.args.extend(args.iter().cloned());
            (*count, message)
        })
        .collect();
    causes.sort_by(|left, right| right.0.cmp(&left.0));
    causes.into_iter().map(|(_, message)| message).collect()
}

/// What to say of many moves with this reason.
fn cause(reason: Key) -> Cause {
    const LEFT: Cause = (keys::MOVED_LEFT, &["broker", "state"]);
    let causes: &[(Key, Cause)] = &[
        (keys::MOVE_ENTRY_REPICKED, LEFT),
        (keys::MOVE_ENTRY_REPICKED_ELSEWHERE, LEFT),
        (keys::MOVE_ENTRY_RETIRED, LEFT),
        (keys::MOVE_HOME_DOWN, LEFT),
        (keys::MOVE_ALTERNATE_DOWN, LEFT),
        (keys::MOVE_HOME_BACK, (keys::MOVED_BACK, &["broker"])),
        (
            keys::MOVE_ALTERNATES_CHANGED,
            (keys::MOVED_ALTERNATES, &["slot", "alive", "before"]),
        ),
        (
            keys::MOVE_ALTERNATES_OTHERS,
            (keys::MOVED_ALTERNATES_OTHERS, &["slot"]),
        ),
        (
            keys::MOVE_ROWS_CHANGED,
            (keys::MOVED_ROWS, &["before", "after"]),
        ),
        (
            keys::MOVE_DIVISOR_CHANGED,
            (keys::MOVED_DIVISOR, &["before", "after"]),
        ),
        (keys::MOVE_ENTRY_CHANGED, (keys::MOVED_ENTRY_CHANGED, &[])),
        (keys::MOVE_ENTRY_LOST, (keys::MOVED_ENTRY_LOST, &[])),
        (keys::MOVE_ENTRY_DIFFERS, (keys::MOVED_ENTRY_DIFFERS, &[])),
        (keys::MOVE_ENTRY_NEW, (keys::MOVED_ENTRY_NEW, &[])),
        (keys::MOVE_HASH_NOT_ASKED, (keys::MOVED_HASH_NOT_ASKED, &[])),
        (keys::MOVE_HASH_ASKED, (keys::MOVED_HASH_ASKED, &[])),
        (keys::MOVE_NOBODY_ALIVE, (keys::MOVED_NOBODY_ALIVE, &[])),
        (keys::MOVE_FIRST_ALIVE, (keys::MOVED_FIRST_ALIVE, &[])),
        (keys::MOVE_ASSIGNMENT_READABLE, (keys::MOVED_READABLE, &[])),
    ];
    let known = causes.iter().find(|(key, _)| key.id == reason.id);
    known.map_or((keys::MOVED_UNREADABLE, &[]), |(_, cause)| *cause)
}

#[cfg(test)]
mod tests {
    use Health::{Alive, Dead, Draining};

    use super::*;
    use crate::kaas::assignment::{Assignment, BrokerRow, GroupEntry};
    use crate::protocol::rules::Rules;

    #[test]
    fn a_drain_is_told_with_every_group_in_its_cell() {
        let groups: Vec<String> = (0..40).map(|at| format!("group-{at}")).collect();
        let before = side(&[Alive, Alive, Alive, Dead, Alive], &groups, &[]);
        let after = side(&[Alive, Draining, Alive, Dead, Alive], &groups, &[]);
        let compared = Comparison::new(&before, &after);

        let all: u32 = compared
            .spots()
            .map(|spot| compared.load(spot).before)
            .sum();
        assert_eq!((all, compared.groups.len()), (40, 40));
        let lost: u32 = compared.spots().map(|spot| compared.load(spot).lost).sum();
        let gained: u32 = compared
            .spots()
            .map(|spot| compared.load(spot).gained)
            .sum();
        assert_eq!((lost, gained), (u32_of(compared.moves.len()), lost));
        assert_eq!(compared.load(Spot::Broker(1)).after, 0);
        for pair in &compared.groups {
            let owner = |side: &Side| side.view.as_ref()?.owner(&pair.id).broker.map(Arc::from);
            let id = |spot| compared.broker(spot).map(|place| place.id.clone());
            assert_eq!(
                (id(pair.from), id(pair.to)),
                (owner(&before), owner(&after))
            );
            assert_eq!(pair.moved.is_some(), pair.from != pair.to);
            let moved = compared.move_of(pair);
            assert!(moved.is_none_or(|moved| moved.group_id == pair.id));
        }
        let causes: Vec<String> = compared.causes().iter().map(Message::text).collect();
        let left = compared.load(Spot::Broker(1)).before;
        let slot_3 = u32_of(compared.moves.len()) - left;
        assert!(left > slot_3 && slot_3 > 1, "{left} {slot_3}");
        assert_eq!(
            causes,
            [
                format!("{left} left kaas-1, which drains."),
                format!(
                    "{slot_3} groups of slot 3 moved, because 3 brokers are alive, before 4: that changes 3 mod alive."
                ),
            ]
        );
    }

    #[test]
    fn groups_of_one_side_and_groups_of_nobody_have_places_of_their_own_and_do_not_move() {
        let before = side(&[Alive, Alive], &["a", "b"], &[("b", "gone")]);
        let after = side(&[Dead, Dead], &["b", "c"], &[("b", "gone")]);
        let compared = Comparison::new(&before, &after);
        let names: Vec<_> = compared.brokers.iter().map(|place| &*place.id).collect();
        assert_eq!(names, ["gone", "kaas-0", "kaas-1"]);
        assert_eq!(compared.brokers[0].before, Row::default());
        let spots: Vec<_> = compared
            .groups
            .iter()
            .map(|pair| (&*pair.id, pair.from, pair.to))
            .collect();
        let home = spots[0].1;
        assert!(matches!(home, Spot::Broker(1 | 2)));
        assert_eq!(
            spots,
            [
                ("a", home, Spot::Unknown),
                ("b", Spot::Broker(0), Spot::Broker(0)),
                ("c", Spot::Unknown, Spot::Nobody),
            ]
        );
        assert_eq!(compared.moves, []);
        let load = compared.load(home);
        assert_eq!((load.before, load.after, load.lost), (1, 0, 0));
        assert_eq!(compared.load(Spot::Unknown).gained, 0);
    }

    #[test]
    fn without_an_assignment_everything_is_at_nobody() {
        let before = side(&[Alive], &["a", "b"], &[]);
        let after = Side {
            view: None,
            ..before.clone()
        };
        let compared = Comparison::new(&before, &after);
        assert_eq!(compared.count(Spot::Broker(0), Spot::Nobody), 2);
        let causes: Vec<String> = compared.causes().iter().map(Message::text).collect();
        assert_eq!(
            causes,
            ["2 have no coordinator: there is no assignment that can be read."]
        );
        assert!(
            Comparison::new(&Side::default(), &Side::default())
                .groups
                .is_empty()
        );
    }

    fn side(health: &[Health], groups: &[impl AsRef<str>], entries: &[(&str, &str)]) -> Side {
        let rows = (0..).zip(health).map(|(at, health)| BrokerRow {
            id: format!("kaas-{at}"),
            health: *health,
            last_seen: String::new(),
            extra: Vec::new(),
        });
        let entries = entries.iter().map(|(group, broker)| GroupEntry {
            group_id: Arc::from(*group),
            broker: Arc::from(*broker),
            epoch: 1,
            extra: Vec::new(),
        });
        let assignment = Assignment {
            brokers: rows.collect(),
            consumer_groups: entries.collect(),
            ..Assignment::default()
        };
        Side {
            view: Some(Arc::new(View::new(Arc::new(assignment), &Rules::default()))),
            groups: groups
                .iter()
                .map(|group| Arc::from(group.as_ref()))
                .collect(),
        }
    }
}
