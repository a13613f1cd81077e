//! What the stage shows of a cluster: cards in slot order, chips, marks and counts. No DOM.
//!
//! A group stands on the card of the broker that its clients are sent to. A version that nobody has
//! read yet moves nobody: groups change hands, and are marked as moved, when brokers take it up.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use orrery::assignment::Health;
use orrery::base::cast::usize_of;
use orrery::cluster::{BrokerView, Cluster, GroupView};
use orrery::ownership::{Tier, View};
use orrery::scenario::editing::EditHistory;

use crate::app::state::Marks;
use crate::widgets::same::Same;

/// The stage at one step.
#[derive(Debug, Default, PartialEq)]
pub struct Scene {
    /// Version of the file; `None` if there is none that can be read.
    pub version: Option<i64>,
    /// Version by which clients are sent to coordinators.
    pub in_force: Option<i64>,
    /// Groups that change hands when brokers read the file.
    pub coming: usize,
    /// Entries of the file that differ from the hash over its own rows.
    pub odd: usize,
    /// Rows of the file that are alive.
    pub alive: usize,
    /// Number of rows: what the hash is taken modulo.
    pub divisor: usize,
    /// Brokers in slot order, then those without a row.
    pub cards: Vec<Card>,
    /// Groups by id.
    pub chips: Vec<Chip>,
    /// Groups that no card shows: nobody coordinates them, or a broker that has no card.
    pub nobody: Vec<usize>,
    /// Counts over all groups.
    pub totals: Totals,
}

/// Counts over all groups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// Groups with an entry.
    pub entries: usize,
    /// Groups whose coordinator changed in the last step.
    pub moved: usize,
    /// Groups whose entry differs from the hash.
    pub differs: usize,
    /// Copies in the memory of brokers that do not coordinate the group.
    pub ghosts: usize,
    /// Groups that their coordinator does not have in memory.
    pub absent: usize,
}

/// One broker.
#[derive(Debug, PartialEq)]
pub struct Card {
    /// Broker id.
    pub id: Arc<str>,
    /// Its slot; `None` without a row.
    pub slot: Option<u32>,
    /// What its health control shows: dead if it does not run, else what it has announced.
    pub health: Health,
    /// Health in the version in force; `None` without a row.
    pub row: Option<Health>,
    /// The same before the last step.
    pub was: Option<Health>,
    /// Whether it holds the lease.
    pub controller: bool,
    /// Version it works with.
    pub applied: Option<i64>,
    /// Groups it coordinates by an entry and by the hash.
    pub entries: usize,
    /// See `entries`.
    pub hashed: usize,
    /// Groups in memory; `None` if it is down.
    pub resident: Option<usize>,
    /// Chips it coordinates since the last step.
    pub gained: Vec<usize>,
    /// Chips it coordinated before, too.
    pub kept: Vec<usize>,
    /// Chips still in its memory and coordinated elsewhere.
    pub ghosts: Vec<usize>,
    /// Groups that left its memory in the last step.
    pub swept: Vec<usize>,
    /// How many groups it lost in the last step.
    pub lost: usize,
    /// Where its slot falls while its row is not alive.
    pub falls: Option<Falls>,
    /// While its row is not alive: who coordinates the groups that hash to its slot, and how many.
    pub elsewhere: Vec<(Arc<str>, usize)>,
}

/// The alternate of a slot: `alive[slot mod alive]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Falls {
    /// Number of alive rows.
    pub alive: usize,
    /// The broker there.
    pub to: Arc<str>,
    /// Its card.
    pub card: usize,
}

/// One group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chip {
    /// Group id.
    pub id: Arc<str>,
    /// Who coordinates it.
    pub coordinator: Option<Arc<str>>,
    /// By which tier.
    pub tier: Tier,
    /// What the hash alone says.
    pub hash: Option<Arc<str>>,
    /// Slot of that broker, for the short mark.
    pub hash_slot: Option<u32>,
    /// Its own slot.
    pub slot: Option<u32>,
    /// Epoch of its entry.
    pub epoch: Option<u32>,
    /// Its state in the memory of its coordinator, with Kafka's name; `None`: not there.
    pub state: Option<&'static str>,
    /// Brokers that have it in memory and do not coordinate it.
    pub ghosts: Vec<Arc<str>>,
    /// Set if it moved in the last step.
    pub moved: Option<Origin>,
}

/// Where a group came from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    /// The broker that coordinated it; `None`: nobody.
    pub broker: Option<Arc<str>>,
    /// Its slot, for the short mark.
    pub slot: Option<u32>,
}

impl Scene {
    /// The scene at the cursor of a session, with what changed in the last step marked.
    pub fn new(session: &EditHistory) -> Self {
        let (now, cursor) = (session.cluster(), session.cursor());
        let earlier = cursor.checked_sub(1).map(|last| views(session, last));
        let (old_brokers, old_groups) = earlier
            .as_deref()
            .map_or((&[][..], &[][..]), |(brokers, groups)| (brokers, groups));
        let views = views(session, cursor);
        let (brokers, groups) = &*views;
        let was = |id: &str| old_brokers.iter().find(|old| *old.id == *id)?.health;
        let (file, in_force) = (now.reference(), now.in_force());
        let version = |view: &Arc<View>| view.assignment().assignment_version;
        let mut scene = Self {
            version: file.map(version),
            in_force: in_force.map(version),
            divisor: in_force.map_or(0, |view| usize_of(view.brokers().slots())),
            cards: brokers
                .iter()
                .map(|broker| card(broker, was(&broker.id)))
                .collect(),
            chips: Vec::with_capacity(groups.len()),
            ..Self::default()
        };
        let places: Places = brokers
            .iter()
            .enumerate()
            .map(|(at, broker)| (broker.id.clone(), (at, broker.slot)))
            .collect();
        // Both lists are in order, so each is walked once.
        let mut old_groups = old_groups.iter().peekable();
        for group in groups {
            while old_groups.next_if(|old| old.id < group.id).is_some() {}
            let old = old_groups.next_if(|old| old.id == group.id);
            scene.place(chip(group, old, &places), group, old, &places);
        }
        // Where the divisor leaves brokers out, no slot falls anywhere.
        let rows = scene.cards.iter().filter(|card| card.slot.is_some());
        if rows.count() == scene.divisor {
            scene.mark_falls();
        }
        if let Some(file) = file {
            scene.look_ahead(file);
        }
        scene
    }

    /// What the file says that brokers may not have read yet.
    fn look_ahead(&mut self, file: &View) {
        let rows = file.assignment().brokers.iter();
        self.alive = rows.filter(|row| row.health == Health::Alive).count();
        self.odd = self.totals.differs;
        if self.version == self.in_force {
            return;
        }
        let is_odd = |chip: &&Chip| {
            let owner = file.owner(&chip.id);
            owner.tier == Tier::Explicit && owner.broker != owner.hash_broker
        };
        self.odd = self.chips.iter().filter(is_odd).count();
        // Brokers refuse what is older.
        if self.version > self.in_force {
            let chips = self.chips.iter();
            let moves =
                chips.filter(|chip| file.coordinator(&chip.id) != chip.coordinator.as_deref());
            self.coming = moves.count();
        }
    }

    /// The chip of a group.
    pub fn chip(&self, id: &str) -> Option<&Chip> {
        let at = self
            .chips
            .binary_search_by(|chip| (*chip.id).cmp(id))
            .ok()?;
        self.chips.get(at)
    }

    /// The card of a broker.
    pub fn card(&self, id: &str) -> Option<&Card> {
        self.cards.get(self.card_at(id)?)
    }

    /// Live brokers that work with another version than the file's.
    pub fn behind(&self) -> usize {
        self.cards
            .iter()
            .filter(|card| self.is_behind(card))
            .count()
    }

    /// Whether a broker is live and works with another version than the file's.
    pub fn is_behind(&self, card: &Card) -> bool {
        card.resident.is_some() && card.applied != self.version
    }

    /// Index of a broker's card.
    pub fn card_at(&self, id: &str) -> Option<usize> {
        self.cards.iter().position(|card| &*card.id == id)
    }

    fn place(&mut self, chip: Chip, group: &GroupView, old: Option<&GroupView>, places: &Places) {
        let at = self.chips.len();
        let card_of = |id: &Arc<str>| places.get(id).map(|(card, _)| *card);
        self.totals.add(&chip);
        let coordinator = chip.coordinator.as_ref().and_then(card_of);
        match coordinator.and_then(|card| self.cards.get_mut(card)) {
            Some(card) if chip.moved.is_some() => card.gained.push(at),
            Some(card) => card.kept.push(at),
            None => self.nobody.push(at),
        }
        let origin = chip
            .moved
            .as_ref()
            .and_then(|origin| origin.broker.as_ref());
        if let Some(card) = origin
            .and_then(card_of)
            .and_then(|card| self.cards.get_mut(card))
        {
            card.lost += 1;
        }
        for ghost in &chip.ghosts {
            if let Some(card) = card_of(ghost).and_then(|card| self.cards.get_mut(card)) {
                card.ghosts.push(at);
            }
        }
        let held = old.map_or(&[][..], |old| old.resident_on.as_slice());
        for broker in held.iter().filter(|id| !group.resident_on.contains(id)) {
            if let Some(card) = card_of(broker).and_then(|card| self.cards.get_mut(card))
                && card.resident.is_some()
            {
                card.swept.push(at);
            }
        }
        self.chips.push(chip);
    }

    /// Whether the divisor leaves out a broker whose row is not alive: then its slot falls to nobody, and has no groups.
    pub fn leaves_out(&self, card: &Card) -> bool {
        let is_alive = |row: Health| row == Health::Alive;
        let mut rows = self.cards.iter().filter_map(|card| card.row);
        card.row.is_some_and(|row| !is_alive(row)) && card.falls.is_none() && rows.any(is_alive)
    }

    fn mark_falls(&mut self) {
        let alive: Vec<usize> = (0..self.cards.len())
            .filter(|at| {
                self.cards
                    .get(*at)
                    .is_some_and(|card| card.row == Some(Health::Alive))
            })
            .collect();
        for at in 0..self.cards.len() {
            let Some(card) = self.cards.get(at) else {
                continue;
            };
            let (Some(slot), Some(row)) = (card.slot, card.row) else {
                continue;
            };
            if row == Health::Alive {
                continue;
            }
            let falls = (slot as usize).checked_rem(alive.len()).and_then(|index| {
                let card = *alive.get(index)?;
                Some(Falls {
                    alive: alive.len(),
                    to: self.cards.get(card)?.id.clone(),
                    card,
                })
            });
            let mut elsewhere: BTreeMap<Arc<str>, usize> = BTreeMap::new();
            for chip in self.chips.iter().filter(|chip| chip.slot == Some(slot)) {
                if let Some(broker) = &chip.coordinator {
                    *elsewhere.entry(broker.clone()).or_default() += 1;
                }
            }
            if let Some(card) = self.cards.get_mut(at) {
                card.falls = falls;
                card.elsewhere = elsewhere.into_iter().collect();
            }
        }
    }
}

/// What a broker's health control shows.
pub fn health(up: bool, draining: bool) -> Health {
    match (up, draining) {
        (false, _) => Health::Dead,
        (true, true) => Health::Draining,
        (true, false) => Health::Alive,
    }
}

fn card(broker: &BrokerView, was: Option<Health>) -> Card {
    Card {
        id: broker.id.clone(),
        slot: broker.slot,
        health: health(broker.up, broker.draining),
        row: broker.health,
        was,
        controller: broker.controller,
        applied: broker.applied_version,
        entries: broker.entries as usize,
        hashed: broker.hash as usize,
        resident: broker.up.then_some(broker.resident as usize),
        gained: Vec::new(),
        kept: Vec::new(),
        ghosts: Vec::new(),
        swept: Vec::new(),
        lost: 0,
        falls: None,
        elsewhere: Vec::new(),
    }
}

impl Card {
    /// Whether its row was alive before the last step and is not now.
    pub fn went_down(&self) -> bool {
        self.was == Some(Health::Alive) && self.row != self.was
    }

    /// Whether its row is alive now and was there before, but not alive.
    pub fn came_back(&self) -> bool {
        self.row == Some(Health::Alive) && self.was.is_some_and(|was| was != Health::Alive)
    }
}

fn chip(group: &GroupView, old: Option<&GroupView>, places: &Places) -> Chip {
    let slot_of = |id: &Option<Arc<str>>| places.get(id.as_ref()?)?.1;
    let moved = old
        .filter(|old| old.coordinator != group.coordinator)
        .map(|old| Origin {
            broker: old.coordinator.clone(),
            slot: slot_of(&old.coordinator),
        });
    let coordinator = group.coordinator.clone();
    let elsewhere = |id: &&Arc<str>| Some(*id) != coordinator.as_ref();
    Chip {
        id: group.id.clone(),
        tier: group.tier,
        hash: group.hash_coordinator.clone(),
        hash_slot: slot_of(&group.hash_coordinator),
        slot: group.slot,
        epoch: group.epoch,
        state: group.life.as_ref().map(|life| life.state),
        ghosts: group
            .resident_on
            .iter()
            .filter(elsewhere)
            .cloned()
            .collect(),
        coordinator,
        moved,
    }
}

impl Chip {
    /// All marks of the group, wherever it stands.
    pub fn marks(&self) -> Marks {
        Marks {
            moved: self.moved.is_some(),
            differs: self.differs(),
            ghosts: !self.ghosts.is_empty(),
            absent: self.coordinator.is_some() && self.state.is_none(),
        }
    }

    /// Whether its entry names somebody else than the hash.
    pub fn differs(&self) -> bool {
        self.tier == Tier::Explicit && self.coordinator != self.hash
    }
}

impl Totals {
    fn add(&mut self, chip: &Chip) {
        let count = |is: bool| usize::from(is);
        self.entries += count(chip.tier == Tier::Explicit);
        self.moved += count(chip.moved.is_some());
        self.differs += count(chip.differs());
        self.ghosts += chip.ghosts.len();
        self.absent += count(chip.coordinator.is_some() && chip.state.is_none());
    }
}

/// Card and slot of each broker.
type Places = BTreeMap<Arc<str>, (usize, Option<u32>)>;
type Views = (Vec<BrokerView>, Vec<GroupView>);

/// Brokers and groups after so many steps. Those of the last two are kept: each step is compared with the one before.
fn views(session: &EditHistory, steps: u32) -> Rc<Views> {
    let cluster = session.after(steps);
    SEEN.with_borrow_mut(|seen| {
        let known = seen.iter().position(|(of, _)| Arc::ptr_eq(of, cluster));
        let one = known.map_or_else(
            || {
                let views = cluster.views_by(cluster.in_force(), session.groups(steps));
                (cluster.clone(), Rc::new(views))
            },
            |at| seen.remove(at),
        );
        let views = one.1.clone();
        seen.truncate(1);
        seen.insert(0, one);
        views
    })
}

thread_local! {
    static SEEN: RefCell<Vec<(Arc<Cluster>, Rc<Views>)>> = const { RefCell::new(Vec::new()) };
}

/// A scene is compared by pointer: it is made anew only when the cluster changes.
pub type Shown = Same<Scene>;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::Model;

    #[test]
    fn a_divisor_leaves_out_who_has_a_row_that_is_not_alive() {
        let left_out = |rules: &str| {
            let steps = r#"{"cluster":"kill","broker":"kaas-1"},{"cluster":"recompute"},{"cluster":"add","broker":"kaas-3"}"#;
            let text = format!(
                r#"{{"scenario":1,"name":"n","title":"t","flavor":"kaas","rules":{{{rules}}},"steps":[{steps}]}}"#
            );
            let model = Model::of_scenario(&text).unwrap();
            let scene = Scene::new(model.session());
            let rows = scene.cards.iter().map(|card| card.row.is_some());
            assert_eq!(rows.collect::<Vec<_>>(), [true, true, true, false]);
            let cards = scene.cards.iter();
            let cards = cards.map(|card| scene.leaves_out(card));
            cards.collect::<Vec<_>>()
        };
        assert_eq!(left_out(""), [false; 4]);
        let alive_only = r#""divisor":"alive-count""#;
        assert_eq!(left_out(alive_only), [false, true, false, false]);
    }
}
