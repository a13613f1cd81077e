//! What the last step did, in the sentences above the stage.

use orrery::assignment::Health;
use orrery::protocol::event::EventKind;

use crate::app::messages::{Say, keys, say};
use crate::app::model::{self, Model};
use crate::views::cluster::model::scene::{Card, Chip, Scene};

/// What there is to say.
#[derive(Clone, Debug)]
pub struct News {
    /// What happened; these end without a full stop.
    pub leads: Vec<Say>,
    /// What else came of it.
    pub rest: Vec<Say>,
}

/// Why groups moved, as numbers of groups for each card.
struct Reasons {
    /// The broker is no longer alive, and they left it.
    left: Vec<usize>,
    /// The broker is alive again, and they came to it.
    came: Vec<usize>,
    /// The broker was down before, and its slot falls to another one now.
    fell: Vec<usize>,
    other: usize,
}

/// The news of the present step.
pub fn of(model: &Model, scene: &Scene) -> News {
    let Some(step) = model.last_step() else {
        return News {
            leads: vec![say(keys::NEWS_START)],
            rest: Vec::new(),
        };
    };
    let reasons = Reasons::of(scene);
    let version = |version: Option<i64>| format!("v{}", version.unwrap_or_default());
    let force = || version(scene.in_force);
    // Brokers refuse what is older.
    let is_unread = scene.version > scene.in_force;
    let changed = scene
        .cards
        .iter()
        .zip(reasons.left.iter().zip(&reasons.came));
    let mut leads: Vec<Say> = changed
        .filter_map(|(card, (left, came))| lead(card, *left, *came))
        .collect();
    let mut rest = Vec::new();
    if leads.is_empty() {
        leads.push(model::sentence(&step.edit));
        rest.extend(match scene.totals.moved {
            0 if is_unread => None,
            0 => Some(still(model, &force())),
            moved => Some(say(keys::NEWS_MOVED).count("count", moved as u64)),
        });
    } else {
        rest.extend(more(scene, &reasons));
    }
    if is_unread {
        let coming = say(keys::NEWS_COMING).count("count", scene.coming as u64);
        rest.push(coming.name("version", &version(scene.version)));
    }
    rest.extend(late(scene));
    rest.extend(copies(scene));
    News { leads, rest }
}

/// That nobody moved; also where brokers take up a version that was in force before, and log whom they
/// take over.
fn still(model: &Model, version: &str) -> Say {
    let session = model.session();
    let before = session.before().and_then(|before| before.in_force());
    let is_same = before
        .zip(session.cluster().in_force())
        .is_some_and(|(before, now)| std::sync::Arc::ptr_eq(before, now));
    let events = || model.last_step().into_iter().flat_map(|step| &*step.events);
    let mut readers = events()
        .filter(|event| matches!(event.what, EventKind::AssignmentApplied { .. }))
        .filter_map(|event| event.broker.as_deref());
    match readers.next().filter(|_| is_same) {
        Some(broker) => say(keys::NEWS_CAUGHT_UP)
            .count("count", 1 + readers.count())
            .name("broker", broker)
            .name("version", version),
        None if is_same
            && events().any(|event| matches!(event.what, EventKind::GroupGained { .. })) =>
        {
            say(keys::NEWS_MOVED_BEFORE).name("version", version)
        }
        None => say(keys::NEWS_NOTHING_MOVED),
    }
}

impl Reasons {
    fn of(scene: &Scene) -> Self {
        let none = || vec![0; scene.cards.len()];
        let mut reasons = Self {
            left: none(),
            came: none(),
            fell: none(),
            other: 0,
        };
        for chip in scene.chips.iter().filter(|chip| chip.moved.is_some()) {
            *reasons.of_chip(scene, chip) += 1;
        }
        reasons
    }

    fn of_chip(&mut self, scene: &Scene, chip: &Chip) -> &mut usize {
        let card = |at: Option<usize>| Some((at?, scene.cards.get(at?)?));
        let at = |id: Option<&str>| id.and_then(|id| scene.card_at(id));
        let from = chip
            .moved
            .as_ref()
            .and_then(|origin| origin.broker.as_deref());
        let (from, to) = (at(from), at(chip.coordinator.as_deref()));
        let home = scene
            .cards
            .iter()
            .position(|card| card.slot.is_some() && card.slot == chip.slot);
        let falls_to = |card: &Card| card.falls.as_ref().map(|falls| falls.card);
        let place = if let Some((at, _)) = card(from).filter(|(_, card)| card.went_down()) {
            self.left.get_mut(at)
        } else if let Some((at, _)) = card(to).filter(|(_, card)| card.came_back()) {
            self.came.get_mut(at)
        } else if let Some((at, _)) =
            card(home).filter(|(_, card)| to.is_some() && falls_to(card) == to)
        {
            self.fell.get_mut(at)
        } else {
            None
        };
        place.unwrap_or(&mut self.other)
    }
}

fn lead(card: &Card, left: usize, came: usize) -> Option<Say> {
    let (key, count) = match card.row {
        Some(Health::Draining) => (keys::NEWS_DRAINS, left),
        Some(Health::Dead) => (keys::NEWS_DIES, left),
        _ => (keys::NEWS_BACK, came),
    };
    (count > 0).then(|| {
        say(key)
            .name("broker", &card.id)
            .count("count", count as u64)
    })
}

/// The moves that the leads do not tell.
fn more(scene: &Scene, reasons: &Reasons) -> Vec<Say> {
    let mut other = reasons.other;
    let mut news = Vec::new();
    for (card, fell) in scene
        .cards
        .iter()
        .zip(&reasons.fell)
        .filter(|(_, fell)| **fell > 0)
    {
        match (&card.falls, card.slot) {
            (Some(falls), Some(slot)) if news.len() < FALLS_MAX => news.push(
                say(keys::NEWS_FALLS)
                    .count("count", *fell as u64)
                    .name("slot", &slot.to_string())
                    .name("broker", &falls.to),
            ),
            _ => other += fell,
        }
    }
    if other > 0 {
        news.push(say(keys::NEWS_MORE).count("count", other as u64));
    }
    news
}

/// The brokers that have yet to read the version in force, and what that will change.
fn late(scene: &Scene) -> Option<Say> {
    let version = scene.version.filter(|_| scene.version == scene.in_force)?;
    let late = || scene.cards.iter().filter(|card| scene.is_behind(card));
    let mut each = late();
    let sentence = match (each.next()?, each.next()) {
        (card, None) if card.applied.is_some() => say(keys::NEWS_LATE_OF)
            .name("broker", &card.id)
            .name("was", &format!("v{}", card.applied.unwrap_or_default())),
        _ => say(keys::NEWS_LATE).count("brokers", late().count()),
    };
    let copies: usize = late().map(|card| card.ghosts.len()).sum();
    Some(
        sentence
            .name("version", &format!("v{version}"))
            .count("count", copies),
    )
}

/// The copies that only wait for a sweep.
fn copies(scene: &Scene) -> Option<Say> {
    let waits = |card: &&Card| !card.ghosts.is_empty() && !scene.is_behind(card);
    let holders = || scene.cards.iter().filter(waits);
    let count: usize = holders().map(|card| card.ghosts.len()).sum();
    let mut holders = holders();
    match (holders.next()?, holders.next()) {
        (card, None) => Some(
            say(keys::NEWS_GHOSTS_OF)
                .count("count", count)
                .name("broker", &card.id),
        ),
        _ => Some(say(keys::NEWS_GHOSTS).count("count", count)),
    }
}

/// Slots of which the sentences tell one by one where they fall.
const FALLS_MAX: usize = 2;

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::app::model::{Model, UserCommand};

    fn told(model: &Model) -> (Vec<String>, Vec<String>) {
        let news = of(model, &model.scene());
        let text = |says: &[Say]| says.iter().map(Say::text).collect();
        (text(&news.leads), text(&news.rest))
    }

    #[test]
    fn the_broker_that_changed_is_the_subject_and_the_rest_has_its_reason() {
        let mut model = Model::demo();
        let expected = (
            vec!["kaas-1 is draining: its 10 groups moved".to_owned()],
            vec![
                "2 more moved because slot 3 now falls to kaas-0.".to_owned(),
                "kaas-1 still answers by v41: reading v42 moves no group, then its sweep drops 9 copies.".to_owned(),
            ],
        );
        assert_eq!(told(&model), expected);
        let health = |health| UserCommand::Health(Arc::from("kaas-1"), health);
        model.push(health(Health::Alive), false).unwrap();
        let (leads, _) = told(&model);
        assert!(leads[0].starts_with("kaas-1 is alive again: "), "{leads:?}");
        model.push(UserCommand::Sweep, false).unwrap();
        let swept = (
            vec!["Brokers sweep".to_owned()],
            vec!["No group moved.".to_owned()],
        );
        assert_eq!(told(&model), swept);
        model.seek(0).unwrap();
        assert_eq!(told(&model), (vec!["This is the start".to_owned()], vec![]));
    }

    /// What the sentence, the cards, the marks, the steps and the lanes say of the present step.
    fn story(model: &Model) -> (String, Vec<(usize, usize)>, [usize; 3]) {
        let (leads, rest) = told(model);
        let scene = model.scene();
        let cards = scene.cards.iter();
        let lanes = model.balance_of(model.cursor() - 1).iter();
        let marked = scene.chips.iter().filter(|chip| chip.moved.is_some());
        (
            [leads, rest].concat().join(". "),
            cards.map(|card| (card.gained.len(), card.lost)).collect(),
            [
                marked.count(),
                model.moved_in(model.cursor() - 1),
                lanes.map(|own| own.gained as usize).sum(),
            ],
        )
    }

    #[test]
    fn groups_change_hands_when_brokers_read_and_every_place_says_so() {
        let mut model = Model::demo();
        model.seek(4).unwrap();
        let computed = "The controller recomputes. 12 groups change hands when brokers read v42.";
        let still = (computed.to_owned(), vec![(0, 0); 5], [0; 3]);
        assert_eq!(story(&model), still);
        model.push(UserCommand::Read, false).unwrap();
        let (sentence, cards, counts) = story(&model);
        assert!(sentence.starts_with("kaas-1 is draining: its 10 groups moved. 2 more moved"));
        assert_eq!(cards, [(4, 0), (0, 10), (8, 0), (0, 0), (0, 2)]);
        assert_eq!(counts, [12; 3]);
    }

    #[test]
    fn the_first_broker_that_reads_moves_the_groups_and_others_catch_up() {
        let mut model = Model::demo();
        model.seek(4).unwrap();
        let mut read = |broker: &str| {
            model
                .push(UserCommand::ReadAt(Arc::from(broker)), false)
                .unwrap();
            story(&model)
        };
        assert_eq!(read("kaas-2").2, [12; 3]);
        let (late, cards, counts) = read("kaas-1");
        let caught_up = "kaas-1 reads the file. kaas-1 answers by v42 now; no group moved.";
        assert!(late.starts_with(caught_up), "{late}");
        assert!(
            late.ends_with("2 brokers have yet to read v42. That moves no group."),
            "{late}"
        );
        assert_eq!((cards, counts), (vec![(0, 0); 5], [0; 3]));
    }

    #[test]
    fn a_group_comes_from_where_its_clients_were_sent_whatever_versions_were_skipped() {
        let mut model = Model::demo();
        model.seek(4).unwrap();
        for command in [
            UserCommand::Health(Arc::from("kaas-0"), Health::Draining),
            UserCommand::Recompute,
        ] {
            model.push(command, true).unwrap();
        }
        model.push(UserCommand::Read, false).unwrap();
        let scene = model.scene();
        let marked = |group: &str| scene.chip(group)?.moved.as_ref()?.broker.clone();
        let mut logged = 0;
        for event in &*model.last_step().unwrap().events {
            if let (EventKind::GroupGained { from, .. }, Some(group)) = (&event.what, &event.group)
            {
                assert_eq!(&marked(group), from, "{group}");
                logged += 1;
            }
        }
        // Version 42 would have had it at kaas-0.
        assert_eq!(marked("inventory.reserve").as_deref(), Some("kaas-1"));
        assert!(logged > 5, "{logged}");
    }
}
