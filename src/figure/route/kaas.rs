//! kaas' lookup: the pin, the hash and the fallback.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::{Ownership, Tier, View};
use orrery_model::kaas::routing;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::rules::Divisor;

use super::{Detail, Route, Stage, modulo, naming};
use crate::draw::Colour;
use crate::keys;

type Process<'p> = &'p dyn Fn(&str) -> Option<(bool, bool)>;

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
    /// `process` says whether a broker runs and whether it drains, if that is known.
    pub(crate) fn of_assignment(
        view: &View,
        before: Option<&View>,
        group: &str,
        recent: &[Event],
        process: Process<'_>,
    ) -> Self {
        let now = Lookup::new(view, group);
        let old = before.map(|before| Lookup::new(before, group));
        let moved = old.filter(|old| old.owner.broker != now.owner.broker);
        let is_by_controller = old.is_some_and(|old| old.pin != now.pin)
            && recent.iter().any(|event| match &event.what {
                EventKind::EntryMinted { to, .. } | EventKind::EntryRepicked { to, .. } => {
                    event.group.as_deref() == Some(group) && now.pin == Some(&**to)
                }
                _ => false,
            });
        let is_recorded = is_by_controller && now.owner.agrees();
        let is_minted = |event: &Event| {
            matches!(event.what, EventKind::EntryMinted { .. })
                && event.group.as_deref() == Some(group)
        };
        let is_pinned = now.pin.is_some() && !is_recorded;
        let pin = match is_recorded {
            true => recorded_pin(old.and_then(|old| old.pin)),
            false
                if let Some(broker) = now
                    .pin
                    .filter(|_| is_by_controller && recent.iter().any(is_minted)) =>
            {
                Stage::new(
                    keys::FIGURE_OVERRIDE_TITLE,
                    naming(keys::FIGURE_PINNED_EARLIER, broker),
                    Colour::PIN,
                )
            }
            false => now.pin_stage(old, moved.is_some()),
        };
        // If a pin decides, the hash has not moved the group.
        let moved_by_hash = moved.filter(|_| !is_pinned);
        let hashing = [
            Some(now.hash_stage(moved_by_hash)),
            now.slot_stage(moved_by_hash, process),
        ];
        let hashing = hashing.into_iter().flatten().map(|stage| Stage {
            is_used: !is_pinned,
            ..stage
        });
        let is_drawn = now.owner.tier != Tier::None
            && !(is_pinned && now.owner.agrees() && now.fallback().is_none());
        let fallback = now
            .route
            .alternate
            .and(now.owner.hash_broker)
            .map(Arc::from);
        let version = view.assignment().assignment_version.to_string();
        Self {
            coordinator: now.owner.broker.map(Arc::from),
            previous: moved.and_then(|old| old.owner.broker).map(Arc::from),
            is_pinned,
            hashed: now
                .preferred()
                .filter(|_| is_drawn)
                .map(|broker| (1, broker.into(), fallback)),
            result: is_recorded
                .then(|| Message::new(keys::FIGURE_PIN_RECORDS).with("version", version)),
            ..Self::new(group, [pin].into_iter().chain(hashing).collect())
        }
    }
}

/// What the controller found when it followed the hash.
fn recorded_pin(old: Option<&str>) -> Stage {
    let detail = old.map_or(keys::FIGURE_WAS_NOT_PINNED.into(), |broker| {
        naming(keys::FIGURE_PIN_DROPPED, broker)
    });
    Stage::new(keys::FIGURE_PIN_BEFORE_TITLE, detail, Colour::DIM)
}

impl<'v> Lookup<'v> {
    fn new(view: &'v View, group: &str) -> Self {
        Self {
            view,
            pin: view.entry(group),
            owner: view.owner(group),
            route: view.brokers().route(group),
        }
    }

    /// The broker whose slot the hash selects.
    fn preferred(self) -> Option<&'v str> {
        self.view.brokers().id(self.route.preferred?)
    }

    fn pin_stage(self, old: Option<Self>, has_moved: bool) -> Stage {
        let state = |pin: Option<&str>| {
            pin.map_or(keys::FIGURE_NO_PIN.into(), |broker| {
                naming(keys::FIGURE_PIN_TO, broker)
            })
        };
        let title = Detail::of(keys::FIGURE_PIN_TITLE, keys::FIGURE_PIN_TITLE_SHORT);
        match (
            old.map(|old| old.pin).filter(|old| *old != self.pin),
            self.pin,
        ) {
            (Some(old), None) if has_moved => {
                Stage::new(keys::FIGURE_PIN_REMOVED_TITLE, state(None), Colour::ERROR)
                    .after(state(old))
            }
            (Some(old), now) if has_moved => {
                Stage::new(keys::FIGURE_PIN_CHANGED_TITLE, state(now), Colour::PIN)
                    .after(state(old))
            }
            (Some(Some(old)), None) => {
                Stage::new(title, naming(keys::FIGURE_PIN_REMOVED, old), Colour::ERROR)
            }
            (_, Some(broker)) if self.owner.agrees() => {
                Stage::new(title, naming(keys::FIGURE_PINNED, broker), Colour::PIN)
            }
            (_, Some(broker)) => Stage::new(
                keys::FIGURE_OVERRIDE_TITLE,
                state(Some(broker)),
                Colour::PIN,
            ),
            (_, None) => {
                let detail = Detail::of(keys::FIGURE_NOT_PINNED, keys::FIGURE_WAS_NOT_PINNED);
                Stage::new(title, detail, Colour::PIN)
            }
        }
    }

    fn hash(self) -> Detail {
        match self.route.slot.filter(|_| self.route.coordinator.is_some()) {
            Some(_) if self.owner.tier == Tier::None => keys::FIGURE_HASH_UNUSED.into(),
            Some(slot) => modulo(self.route.hash, self.view.brokers().slots(), slot),
            None => keys::FIGURE_NONE_ALIVE.into(),
        }
    }

    fn hash_stage(self, old: Option<Self>) -> Stage {
        let brokers = self.view.brokers();
        if let Some(old) = old.filter(|old| old.view.brokers().slots() != brokers.slots()) {
            return Stage::new(keys::FIGURE_DIVISOR_TITLE, self.hash(), Colour::ACCENT)
                .after(old.hash());
        }
        let title = match brokers.divisor() == Divisor::default() {
            true => Detail::of(keys::FIGURE_HASH_TITLE, keys::FIGURE_HASH_TITLE_SHORT),
            false => Detail::of(
                keys::FIGURE_HASH_ALIVE_TITLE,
                keys::FIGURE_HASH_ALIVE_TITLE_SHORT,
            ),
        };
        Stage::new(title, self.hash(), Colour::ACCENT)
    }

    fn fallback(self) -> Option<Detail> {
        let (slot, index) = self.route.slot.zip(self.route.alternate)?;
        let message = |key| {
            Some(
                naming(key, self.owner.hash_broker?)
                    .with("slot", slot)
                    .with("alive", u64_of(self.view.brokers().alive().len()))
                    .with("index", index),
            )
        };
        Some(Detail {
            long: message(keys::FIGURE_FALLBACK)?,
            short: message(keys::FIGURE_FALLBACK_SHORT),
        })
    }

    /// Who serves the slot, if that is a fallback or has changed.
    fn slot_stage(self, old: Option<Self>, process: Process<'_>) -> Option<Stage> {
        let serving = |lookup: Self| {
            let (broker, slot) = lookup.preferred().zip(lookup.route.slot)?;
            Some(lookup.fallback().unwrap_or_else(|| {
                naming(keys::FIGURE_SERVES, broker)
                    .with("slot", slot)
                    .into()
            }))
        };
        let is_cause = |old: &Self| old.route.slot == self.route.slot || old.fallback().is_some();
        let (now, broker) = (serving(self)?, self.preferred()?);
        let before = old
            .filter(is_cause)
            .and_then(serving)
            .filter(|before| *before != now);
        let health = self.view.health(broker).unwrap_or(Health::Dead);
        let is_only_listed = process(broker).is_some_and(|(is_up, is_draining)| match health {
            Health::Dead => is_up,
            Health::Draining => !(is_up && is_draining),
            Health::Alive => !is_up || is_draining,
        });
        let key = if is_only_listed {
            keys::FIGURE_LISTED_TITLE
        } else {
            keys::FIGURE_FALLBACK_TITLE
        };
        let title = naming(key, broker).with("health", health.as_str());
        (before.is_some() || self.fallback().is_some()).then(|| Stage {
            before,
            ..Stage::new(title, now, Colour::ACCENT)
        })
    }
}
