//! kaas' lookup: the pin, the slot in the broker set, and the alive set.

use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::{Ownership, Tier, View};
use orrery_model::kaas::routing;
use orrery_model::protocol::design::Divisor;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_session::view::inspect::fallback_rule;
use orrery_session::{Decider, Scene, broker_order};

use super::{Former, Route, Stage, modulo, naming};
use crate::cluster::decided_by;
use crate::draw::Colour;
use crate::keys;

/// A group in one version of the assignment.
#[derive(Clone, Copy)]
struct Lookup<'v> {
    view: &'v View,
    group: &'v str,
    pin: Option<&'v str>,
    owner: Ownership<'v>,
    route: routing::Route,
}

impl Route {
    /// `before` was in force before the last action, and `recent` are the events since.
    pub(crate) fn of_assignment(
        scene: &Scene,
        view: &View,
        before: Option<&View>,
        group: &str,
        recent: &[Event],
    ) -> Self {
        let now = Lookup::new(view, group);
        let old = before.map_or(now, |before| Lookup::new(before, group));
        let is_by_controller = old.pin != now.pin
            && recent.iter().any(|event| match &event.what {
                EventKind::EntryMinted { to, .. } | EventKind::EntryRepicked { to, .. } => {
                    event.group.as_deref() == Some(group) && now.pin == Some(&**to)
                }
                _ => false,
            });
        // A pin that only records the hash's answer has decided nothing yet.
        let is_pinned = now.pin.is_some() && !(is_by_controller && now.owner.agrees());
        let mut stages = [
            now.pin_stage(old, is_by_controller, scene),
            now.slot_stage(old, is_pinned),
            now.alive_stage(old, is_pinned, scene),
        ];
        if stages.iter().all(|stage| stage.colour == Colour::DIM) {
            // Nothing overrides the hash, so the broker set decides.
            stages[1].colour = Colour::ACCENT;
        }
        Self {
            coordinator: (now.owner.broker.filter(|id| !id.is_empty())).map(Arc::from),
            is_pinned,
            preferred: now.preferred().map(Arc::from),
            former: now.former(old).filter(|_| !is_pinned),
            ..Self::new(group, stages.into())
        }
    }
}

impl<'v> Lookup<'v> {
    fn new(view: &'v View, group: &'v str) -> Self {
        Self {
            view,
            group,
            pin: view.entry(group),
            owner: view.owner(group),
            route: view.route(group),
        }
    }

    /// The broker whose slot the hash selects.
    fn preferred(self) -> Option<&'v str> {
        if self.owner.tier == Tier::None {
            return None;
        }
        self.view.brokers().id(self.route.preferred?)
    }

    /// Where the hash led before the number of slots changed, if that has moved the group.
    fn former(self, old: Self) -> Option<Former> {
        let (count, broker) = (old.view.brokers().slots(), old.preferred()?);
        let is_cause = old.owner.broker == Some(broker)
            && self.owner.broker != Some(broker)
            && count != self.view.brokers().slots();
        let arithmetic = modulo(keys::FIGURE_FORMER_MODULO, count, old.route.slot?);
        is_cause.then(|| Former { broker: broker.into(), arithmetic })
    }

    /// A broker's place among the cards, which are in the order of node ids.
    fn card_of(self, id: &str) -> u32 {
        let (brokers, order) = (self.view.brokers(), broker_order(&id.into()));
        let all = (0..brokers.len()).filter_map(|index| brokers.id(index));
        u32_of(all.filter(|other| broker_order(&(*other).into()) < order).count())
    }

    fn pin_stage(self, old: Self, is_by_controller: bool, scene: &Scene) -> Stage {
        let is_recorded = is_by_controller && self.owner.agrees();
        let moved_by = scene.group(self.group).and_then(|group| group.moved_by);
        let moved_by = moved_by.filter(|decider| *decider != Decider::Pin);
        let (words, colour) = match (old.pin.filter(|pin| !pin.is_empty()), self.pin) {
            (_, Some("")) => (keys::FIGURE_PIN_EMPTY.into(), Colour::ERROR),
            (_, Some(new)) if scene.broker(new).is_none() => {
                (naming(keys::FIGURE_PIN_UNKNOWN, new), Colour::ERROR)
            }
            (_, Some(new))
                if !is_recorded
                    && scene.broker(new).is_some_and(|broker| broker.health == Health::Dead) =>
            {
                (naming(keys::FIGURE_PIN_DEAD, new), Colour::ERROR)
            }
            (None, _) if is_recorded => (keys::FIGURE_PIN_RECORDS.into(), Colour::DIM),
            (Some(old), _) if is_recorded => (naming(keys::FIGURE_PIN_REPLACED, old), Colour::DIM),
            (None, Some(new)) if is_by_controller && let Some(decider) = moved_by => {
                let words = naming(keys::FIGURE_PINNED_AFTER_MOVE, new);
                (words.with("cause", vec![decided_by(decider)]), Colour::PIN)
            }
            (None, Some(new)) if is_by_controller => {
                (naming(keys::FIGURE_PINNED_EARLIER, new), Colour::PIN)
            }
            (_, Some(new)) if old.owner.broker != self.owner.broker => {
                (naming(keys::FIGURE_PIN_MOVED, new), Colour::ACCENT)
            }
            (_, Some(new)) => (naming(keys::FIGURE_PINNED, new), Colour::PIN),
            (Some(old), None) => (naming(keys::FIGURE_PIN_REMOVED, old), Colour::ACCENT),
            (None, None) => (keys::FIGURE_NOT_PINNED.into(), Colour::DIM),
        };
        Stage::new(keys::FIGURE_PINS, words, colour)
    }

    fn slot_stage(self, old: Self, is_pinned: bool) -> Stage {
        let (title, brokers) = (keys::FIGURE_BROKER_SET, self.view.brokers());
        let slot = match self.route.slot {
            None => return self.score_stage(is_pinned),
            Some(_) if self.owner.tier == Tier::None && self.route.coordinator.is_some() => {
                return Stage::new(title, keys::FIGURE_HASH_UNUSED, Colour::ERROR);
            }
            Some(slot) => slot,
        };
        let count = old.view.brokers().slots();
        let is_cause = old.owner.broker != self.owner.broker && count != brokers.slots();
        let selects = |key| Message::new(key).with("slot", slot);
        let (words, colour) = match old.preferred() {
            // With a fallback, the hash would not lead to the slot's broker.
            _ if is_pinned => match self.preferred().filter(|_| !self.falls_back()) {
                Some(id) => (naming(keys::FIGURE_SLOT_UNUSED, id), Colour::FAINT),
                None => (keys::FIGURE_UNUSED.into(), Colour::FAINT),
            },
            Some(before) if is_cause && Some(before) != self.preferred() => (
                selects(keys::FIGURE_SLOT_CHANGED)
                    .with("before", shown(before))
                    .with("count", count),
                Colour::ACCENT,
            ),
            _ if brokers.divisor() != Divisor::default() => {
                (selects(keys::FIGURE_SLOT_OF_ALIVE), Colour::DIM)
            }
            _ if let Some(id) = self.preferred().filter(|id| self.card_of(id) != slot) => {
                (selects(keys::FIGURE_SLOT_SORTED).with("broker", shown(id)), Colour::DIM)
            }
            _ => (selects(keys::FIGURE_SLOT_SELECTED), Colour::DIM),
        };
        Stage {
            arithmetic: (!is_pinned).then(|| modulo(keys::FIGURE_MODULO, brokers.slots(), slot)),
            ..Stage::new(title, words, colour)
        }
    }

    /// The broker set where the hash selects no slot, as under rendezvous hashing.
    fn score_stage(self, is_pinned: bool) -> Stage {
        let (words, colour) = match self.preferred() {
            None => (keys::FIGURE_NO_SLOTS.into(), Colour::FAINT),
            Some(id) if is_pinned => (naming(keys::FIGURE_SLOT_UNUSED, id), Colour::FAINT),
            Some(id) => (naming(keys::FIGURE_SCORE_SELECTED, id), Colour::DIM),
        };
        Stage::new(keys::FIGURE_BROKER_SET, words, colour)
    }

    /// Whether another broker stands in for the preferred one.
    fn falls_back(self) -> bool {
        self.route.coordinator.is_some() && self.route.coordinator != self.route.preferred
    }

    /// The fallback's rule and its result. It counts the brokers in the order of their ids as text, unlike the cards.
    fn fallback_choice(self, rule: Message, broker: &str) -> Message {
        let key = match self.view.brokers().index_of(broker) == Some(self.card_of(broker)) {
            true => keys::FIGURE_FALLBACK_CHOICE,
            false => keys::FIGURE_FALLBACK_CHOICE_SORTED,
        };
        Message::new(key).with("rule", vec![rule]).with("fallback", shown(broker))
    }

    fn alive_stage(self, old: Self, is_pinned: bool, scene: &Scene) -> Stage {
        let alive = u32_of(self.view.brokers().alive().len());
        let stage = |words: Message, colour| Stage::new(keys::FIGURE_ALIVE_SET, words, colour);
        let real = |id| scene.broker(id).map_or(Health::Dead, |broker| broker.health);
        let broker = match self.owner.broker {
            None | Some("") if alive == 0 => {
                return stage(keys::FIGURE_NONE_ALIVE.into(), Colour::ERROR);
            }
            Some(id) if !is_pinned => id,
            Some(_)
                if let Some(id) =
                    self.owner.hash_broker.filter(|id| Some(*id) != self.preferred()) =>
            {
                return stage(naming(keys::FIGURE_FALLBACK_UNUSED, id), Colour::FAINT);
            }
            _ => return stage(keys::FIGURE_UNUSED.into(), Colour::FAINT),
        };
        if let Some(preferred) = self.preferred().filter(|_| self.falls_back()) {
            let listed = self.view.health(preferred).unwrap_or(Health::Dead);
            let about = |key| naming(key, preferred).with("health", listed.as_str());
            let Some(rule) = fallback_rule(self.view, self.group) else {
                let words = about(keys::FIGURE_SCORE_NEXT).with("fallback", shown(broker));
                return stage(words, Colour::ACCENT);
            };
            let choice = self.fallback_choice(rule, broker);
            let key = match listed == real(preferred) {
                true => keys::FIGURE_FALLBACK,
                false => keys::FIGURE_LISTED_FALLBACK,
            };
            let words = about(key).with("choice", vec![choice.clone()]);
            let brief = Message::new(keys::FIGURE_FALLBACK_BRIEF).with("fallback", shown(broker));
            return Stage { shorter: vec![choice, brief], ..stage(words, Colour::ACCENT) };
        }
        let has_returned = old.falls_back() && old.preferred() == Some(broker);
        match real(broker) {
            Health::Alive if has_returned => {
                stage(naming(keys::FIGURE_ALIVE_AGAIN, broker), Colour::ACCENT)
            }
            Health::Alive => stage(naming(keys::FIGURE_ALIVE, broker), Colour::DIM),
            health => stage(
                naming(keys::FIGURE_STILL_LISTED, broker).with("health", health.as_str()),
                Colour::ERROR,
            ),
        }
    }
}
