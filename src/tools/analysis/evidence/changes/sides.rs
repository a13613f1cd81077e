//! Arranges the [diff](LazyDiff) of two cluster states by broker: groups per coordinator before and
//! after, and the causes of the moves.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_measure::plan::causes::causes;
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::movement::Move;
use orrery_model::kaas::ownership::{Tier, View};

use super::volumes::LazyDiff;

/// One side of a comparison.
#[derive(Clone, Debug, Default)]
pub struct Side {
    /// The assignment in effect. Without a valid one, no group has a coordinator.
    pub view: Option<Arc<View>>,
    /// The groups that exist on this side.
    pub groups: BTreeSet<Arc<str>>,
}

/// The differences between two sides.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// Brokers of either side, in slot order.
    pub brokers: Vec<BrokerComparison>,
    /// Groups of either side, sorted by id.
    pub groups: Vec<GroupComparison>,
    /// Groups that exist on both sides and change coordinator, sorted by id.
    pub moves: Vec<Move>,
    /// A square matrix of group counts by (location before, location after), in row-major order.
    counts: Vec<u32>,
}

/// A broker on both sides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerComparison {
    /// Broker id.
    pub id: Arc<str>,
    /// Status before.
    pub before: BrokerStatus,
    /// Status after.
    pub after: BrokerStatus,
}

/// The status of a broker on one side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BrokerStatus {
    /// Slot; `None` if the broker is not listed.
    pub slot: Option<u32>,
    /// Health; `None` if the broker is not listed.
    pub health: Option<Health>,
}

/// The location of a group on one side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Location {
    /// At the broker with this index in [`Comparison::brokers`].
    Broker(u32),
    /// The group has no coordinator.
    NoCoordinator,
    /// The group does not exist on this side.
    Unknown,
}

/// A group on both sides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupComparison {
    /// Group id.
    pub id: Arc<str>,
    /// Location before.
    pub from: Location,
    /// Location after.
    pub to: Location,
    /// How the coordinator was selected before.
    pub was: OwnershipSource,
    /// How the coordinator is selected after.
    pub is: OwnershipSource,
    /// Index of its move in [`Comparison::moves`].
    pub moved: Option<u32>,
}

/// How a group's coordinator is selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OwnershipSource {
    /// By entry or by hash.
    pub tier: Tier,
    /// Epoch of the group's entry, if any.
    pub epoch: Option<u32>,
}

/// Group counts for one location.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// Groups there before.
    pub before: u32,
    /// Groups there after.
    pub after: u32,
    /// Groups that moved away. Groups that exist on only one side are not counted.
    pub lost: u32,
    /// Groups that came from elsewhere.
    pub gained: u32,
}

impl Side {
    fn row(&self, broker: &str) -> BrokerStatus {
        let Some(view) = &self.view else {
            return BrokerStatus::default();
        };
        BrokerStatus { slot: view.brokers().index_of(broker), health: view.health(broker) }
    }

    /// The location of a group and how it is selected.
    fn locate(&self, group: &str, brokers: &[BrokerComparison]) -> (Location, OwnershipSource) {
        let view = self.view.as_ref();
        let owner = view.map(|view| view.owner(group));
        let source = OwnershipSource {
            tier: owner.map_or(Tier::None, |owner| owner.tier),
            epoch: view.and_then(|view| view.entry_of(group)).map(|entry| entry.epoch),
        };
        if !self.groups.contains(group) {
            return (Location::Unknown, source);
        }
        let broker = owner.and_then(|owner| owner.broker);
        let index = broker
            .and_then(|broker| brokers.binary_search_by(|listed| (*listed.id).cmp(broker)).ok());
        let location =
            index.map_or(Location::NoCoordinator, |index| Location::Broker(u32_of(index)));
        (location, source)
    }
}

impl Comparison {
    /// Compares two sides.
    #[must_use]
    pub fn new(before: &Side, after: &Side) -> Self {
        let mut diff = LazyDiff::between(
            [before, after].map(|side| side.view.clone()),
            [before, after].map(|side| side.groups.iter().map(|id| &**id).collect()),
        );
        diff.exclude_created_and_deleted();
        let brokers = brokers(before, after);
        let mut compared = Self {
            counts: vec![0; (brokers.len() + 2) * (brokers.len() + 2)],
            brokers,
            groups: Vec::new(),
            moves: diff.moves(0..usize::MAX),
        };
        for group in before.groups.union(&after.groups) {
            compared.add(before, after, group);
        }
        compared
    }

    fn add(&mut self, before: &Side, after: &Side, group: &Arc<str>) {
        let (from, was) = before.locate(group, &self.brokers);
        let (to, is) = after.locate(group, &self.brokers);
        let moved = self.moves.binary_search_by_key(&group, |moved| &moved.group_id);
        let at = self.cell(from, to);
        if let Some(count) = self.counts.get_mut(at) {
            *count += 1;
        }
        self.groups.push(GroupComparison {
            id: group.clone(),
            from,
            to,
            was,
            is,
            moved: moved.ok().map(u32_of),
        });
    }

    /// All locations: brokers in slot order, then "no coordinator", then "does not exist".
    pub fn spots(&self) -> impl Iterator<Item = Location> + Clone {
        let brokers = (0..u32_of(self.brokers.len())).map(Location::Broker);
        brokers.chain([Location::NoCoordinator, Location::Unknown])
    }

    /// Number of groups located at `from` before and at `to` after.
    #[must_use]
    pub fn count(&self, from: Location, to: Location) -> u32 {
        let at = self.cell(from, to);
        self.counts.get(at).copied().unwrap_or_default()
    }

    /// The group counts of a location.
    #[must_use]
    pub fn load(&self, location: Location) -> Load {
        let mut load = Load::default();
        for other in self.spots() {
            let (left, came) = (self.count(location, other), self.count(other, location));
            load.before += left;
            load.after += came;
            if other != location && other != Location::Unknown && location != Location::Unknown {
                load.lost += left;
                load.gained += came;
            }
        }
        load
    }

    /// Number of groups without a running coordinator, before and after.
    #[must_use]
    pub fn unserved(&self) -> [u32; 2] {
        let mut unserved = [0, 0];
        for location in self.spots().filter(|location| *location != Location::Unknown) {
            let load = self.load(location);
            let listed = self.broker(location);
            let down = |row: fn(&BrokerComparison) -> BrokerStatus| {
                let health = listed.and_then(|listed| row(listed).health);
                !matches!(health, Some(Health::Alive | Health::Draining))
            };
            if down(|listed| listed.before) {
                unserved[0] += load.before;
            }
            if down(|listed| listed.after) {
                unserved[1] += load.after;
            }
        }
        unserved
    }

    /// The broker at a location.
    #[must_use]
    pub fn broker(&self, location: Location) -> Option<&BrokerComparison> {
        match location {
            Location::Broker(index) => self.brokers.get(usize_of(index)),
            Location::NoCoordinator | Location::Unknown => None,
        }
    }

    /// The move of a group.
    #[must_use]
    pub fn move_of(&self, pair: &GroupComparison) -> Option<&Move> {
        self.moves.get(usize_of(pair.moved?))
    }

    /// One message per cause of moves, the most frequent first.
    #[must_use]
    pub fn causes(&self) -> Vec<Message> {
        causes(&self.moves)
    }

    fn cell(&self, from: Location, to: Location) -> usize {
        let brokers = self.brokers.len();
        let index = |location| match location {
            Location::Broker(index) => usize_of(index),
            Location::NoCoordinator => brokers,
            Location::Unknown => brokers + 1,
        };
        index(from) * (brokers + 2) + index(to)
    }
}

/// Brokers listed or named by an entry on either side, in slot order (by id).
fn brokers(before: &Side, after: &Side) -> Vec<BrokerComparison> {
    let mut ids: BTreeSet<&str> = BTreeSet::new();
    for view in [before, after].iter().filter_map(|side| side.view.as_ref()) {
        ids.extend(view.brokers().ids().iter().map(String::as_str));
        let entries = &view.assignment().consumer_groups;
        ids.extend(entries.iter().map(|entry| &*entry.broker));
    }
    let brokers = ids.iter().map(|id| BrokerComparison {
        id: Arc::from(*id),
        before: before.row(id),
        after: after.row(id),
    });
    brokers.collect()
}

#[cfg(test)]
mod tests {
    use Health::{Alive, Dead, Draining};

    use super::*;
    use orrery_model::kaas::assignment::{Assignment, BrokerRow, GroupEntry};
    use orrery_model::protocol::design::Rules;

    #[test]
    fn drain_counts_every_group_and_summarizes_causes() {
        let groups: Vec<String> = (0..40).map(|at| format!("group-{at}")).collect();
        let before = side(&[Alive, Alive, Alive, Dead, Alive], &groups, &[]);
        let after = side(&[Alive, Draining, Alive, Dead, Alive], &groups, &[]);
        let compared = Comparison::new(&before, &after);

        let all: u32 = compared.spots().map(|location| compared.load(location).before).sum();
        assert_eq!((all, compared.groups.len()), (40, 40));
        let lost: u32 = compared.spots().map(|location| compared.load(location).lost).sum();
        let gained: u32 = compared.spots().map(|location| compared.load(location).gained).sum();
        assert_eq!((lost, gained), (u32_of(compared.moves.len()), lost));
        assert_eq!(compared.load(Location::Broker(1)).after, 0);
        for pair in &compared.groups {
            let owner = |side: &Side| side.view.as_ref()?.owner(&pair.id).broker.map(Arc::from);
            let id = |location| compared.broker(location).map(|listed| listed.id.clone());
            assert_eq!((id(pair.from), id(pair.to)), (owner(&before), owner(&after)));
            assert_eq!(pair.moved.is_some(), pair.from != pair.to);
            let moved = compared.move_of(pair);
            assert!(moved.is_none_or(|moved| moved.group_id == pair.id));
        }
        let causes: Vec<String> = compared.causes().iter().map(Message::text).collect();
        let left = compared.load(Location::Broker(1)).before;
        let slot_3 = u32_of(compared.moves.len()) - left;
        assert!(left > slot_3 && slot_3 > 1, "{left} {slot_3}");
        assert_eq!(
            causes,
            [
                format!("{left} groups left kaas-1, which is draining."),
                format!(
                    "{slot_3} groups moved because slot 3 has a new fallback broker (3 alive, previously 4)."
                ),
            ]
        );
    }

    #[test]
    fn added_and_removed_groups_are_not_moves() {
        let before = side(&[Alive, Alive], &["a", "b"], &[("b", "gone")]);
        let after = side(&[Dead, Dead], &["b", "c"], &[("b", "gone")]);
        let compared = Comparison::new(&before, &after);
        let names: Vec<_> = compared.brokers.iter().map(|listed| &*listed.id).collect();
        assert_eq!(names, ["gone", "kaas-0", "kaas-1"]);
        assert_eq!(compared.brokers[0].before, BrokerStatus::default());
        let spots: Vec<_> =
            compared.groups.iter().map(|pair| (&*pair.id, pair.from, pair.to)).collect();
        let home = spots[0].1;
        assert!(matches!(home, Location::Broker(1 | 2)));
        assert_eq!(
            spots,
            [
                ("a", home, Location::Unknown),
                ("b", Location::Broker(0), Location::Broker(0)),
                ("c", Location::Unknown, Location::NoCoordinator),
            ]
        );
        assert_eq!(compared.moves, []);
        let load = compared.load(home);
        assert_eq!((load.before, load.after, load.lost), (1, 0, 0));
        assert_eq!(compared.load(Location::Unknown).gained, 0);
    }

    #[test]
    fn no_group_has_a_coordinator_without_an_assignment() {
        let before = side(&[Alive], &["a", "b"], &[]);
        let after = Side { view: None, ..before.clone() };
        let compared = Comparison::new(&before, &after);
        assert_eq!(compared.count(Location::Broker(0), Location::NoCoordinator), 2);
        let causes: Vec<String> = compared.causes().iter().map(Message::text).collect();
        assert_eq!(causes, ["2 groups have no coordinator: there is no valid assignment.json."]);
        assert!(Comparison::new(&Side::default(), &Side::default()).groups.is_empty());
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
            groups: groups.iter().map(|group| Arc::from(group.as_ref())).collect(),
        }
    }
}
