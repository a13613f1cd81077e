//! kaas' lookup: the pin, the slot in the broker set, and the alive set.

use orrery_model::base::cast::u32_of;
use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::{Ownership, Tier, View};
use orrery_model::kaas::routing;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_session::{Scene, broker_order};

use super::{ALIVE_SET, BROKER_SET, Former, PINS, Route, Stage, modulo, naming};
use crate::keys;

/// A group in one version of the assignment.
#[derive(Clone, Copy)]
struct Lookup<'v> {
    view: &'v View,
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
            && recent.iter().filter(|event| event.group.as_deref() == Some(group)).any(|event| {
                match &event.what {
                    EventKind::EntryMinted { to, .. } | EventKind::EntryRepicked { to, .. } => {
                        now.pin == Some(&**to)
                    }
                    EventKind::EntryRetired { .. } => now.pin.is_none(),
                    _ => false,
                }
            });
        // A pin that only records the hash's answer has decided nothing yet.
        let is_pinned = now.pin.is_some() && !(is_by_controller && now.owner.agrees());
        let stages = vec![
            now.pin_stage(old, is_by_controller, scene),
            now.slot_stage(old, is_pinned),
            now.alive_stage(is_pinned, scene),
        ];
        Self {
            coordinator: (now.owner.broker.filter(|id| !id.is_empty())).map(Arc::from),
            deciding: match is_pinned {
                true => PINS,
                false if now.falls_back() => ALIVE_SET,
                false => BROKER_SET,
            },
            preferred: now.preferred().map(Arc::from),
            arithmetic: Some(now.arithmetic()),
            former: now.former(old).filter(|_| !is_pinned),
            ..Self::new(group, stages)
        }
    }
}

impl<'v> Lookup<'v> {
    fn new(view: &'v View, group: &'v str) -> Self {
        Self { view, pin: view.entry(group), owner: view.owner(group), route: view.route(group) }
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

    /// Under rendezvous hashing there is no slot.
    fn arithmetic(self) -> Message {
        let of_slot = |slot| modulo(keys::FIGURE_MODULO, self.view.brokers().slots(), slot);
        self.route.slot.map_or_else(|| keys::FIGURE_SCORE_LABEL.into(), of_slot)
    }

    /// Whether another broker stands in for the preferred one.
    fn falls_back(self) -> bool {
        self.route.coordinator.is_some() && self.route.coordinator != self.route.preferred
    }

    fn pin_stage(self, old: Self, is_by_controller: bool, scene: &Scene) -> Stage {
        let Some(pin) = self.pin else {
            return Stage::new(match old.pin.filter(|pin| !pin.is_empty()) {
                Some(old) if is_by_controller => naming(keys::FIGURE_PIN_RETIRED, old),
                Some(old) => naming(keys::FIGURE_PIN_REMOVED, old),
                None => keys::FIGURE_NOT_PINNED.into(),
            });
        };
        let has_moved = old.owner.broker != self.owner.broker;
        match scene.broker(pin).map(|broker| broker.health) {
            _ if pin.is_empty() => Stage::problem(keys::FIGURE_PIN_EMPTY),
            None => Stage::problem(naming(keys::FIGURE_PIN_UNKNOWN, pin)),
            _ if is_by_controller && self.owner.agrees() => Stage::new(match old.pin {
                Some(old) => naming(keys::FIGURE_PIN_REPLACED, old),
                None if has_moved => keys::FIGURE_PINNED_AFTER_MOVE.into(),
                None => keys::FIGURE_PIN_RECORDS.into(),
            }),
            Some(Health::Dead) => Stage::problem(naming(keys::FIGURE_PIN_DEAD, pin)),
            _ if is_by_controller => Stage::new(naming(keys::FIGURE_PINNED_BY_CONTROLLER, pin)),
            _ => Stage::new(naming(keys::FIGURE_PINNED, pin)),
        }
    }

    fn slot_stage(self, old: Self, is_pinned: bool) -> Stage {
        let Some(broker) = self.preferred() else {
            return match self.route.coordinator {
                Some(_) => Stage::problem(keys::FIGURE_HASH_UNUSED),
                None => Stage::new(keys::FIGURE_NO_SLOTS),
            };
        };
        let picks = |key| naming(key, broker).with("arithmetic", vec![self.arithmetic()]);
        Stage::new(match self.former(old) {
            _ if is_pinned => picks(keys::FIGURE_SLOT_UNUSED),
            Some(former) => picks(keys::FIGURE_SLOT_CHANGED).with("before", shown(&former.broker)),
            None if self.view.brokers().index_of(broker) != Some(self.card_of(broker))
                && self.route.slot.is_some() =>
            {
                picks(keys::FIGURE_SLOT_SORTED)
            }
            None => picks(keys::FIGURE_SLOT_SELECTED),
        })
    }

    fn alive_stage(self, is_pinned: bool, scene: &Scene) -> Stage {
        let real = |id| scene.broker(id).map_or(Health::Dead, |broker| broker.health);
        let broker = match self.owner.broker {
            None | Some("") if self.view.brokers().alive().is_empty() => {
                return Stage::problem(keys::FIGURE_NONE_ALIVE);
            }
            Some(id) if !is_pinned => id,
            _ => return Stage::new(keys::FIGURE_UNUSED),
        };
        if let Some(preferred) = self.preferred().filter(|_| self.falls_back()) {
            let listed = self.view.health(preferred).unwrap_or(Health::Dead);
            let key = match listed == real(preferred) {
                true => keys::FIGURE_FALLBACK,
                false => keys::FIGURE_LISTED_FALLBACK,
            };
            let words = naming(key, preferred).with("health", listed.as_str());
            return Stage::new(words.with("fallback", shown(broker)));
        }
        match real(broker) {
            Health::Alive => Stage::new(naming(keys::FIGURE_ALIVE, broker)),
            health => Stage::problem(
                naming(keys::FIGURE_STILL_LISTED, broker).with("health", health.as_str()),
            ),
        }
    }
}
