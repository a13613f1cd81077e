//! Who last added, changed or removed a group's pin, and why.

use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_scenario::AssignmentChange;

use crate::keys;

/// Explains the last change to the pin of `group` that brokers have loaded, if there was one.
#[must_use]
pub fn pin_origin(changes: &[AssignmentChange], events: &[Event], group: &str) -> Option<Message> {
    let loaded = changes.iter().rev().filter_map(|change| change.in_force.as_deref());
    let current = loaded.clone().next()?;
    let pin = current.entry(group);
    let (after, before) =
        loaded.clone().zip(loaded.skip(1)).find(|(_, before)| before.entry(group) != pin)?;
    let mut of_group = events.iter().rev().filter(|event| event.group.as_deref() == Some(group));
    let decision = of_group.find_map(|event| {
        let Cause::Recompute { version } = event.because else {
            return None;
        };
        // Brokers may have skipped the version in which the controller decided.
        let mut files = changes.iter().rev().filter_map(|change| change.file.as_deref());
        let written = files.find(|file| version_of(file) == version).unwrap_or(after);
        let is_cause = version_of(before) < version
            && version <= version_of(after)
            && written.entry(group) == pin;
        let message =
            controller_decision(&event.what, written, current, group).filter(|_| is_cause)?;
        Some(message.with("version", version.to_string()))
    });
    decision.or_else(|| {
        let key = match pin {
            Some(_) => keys::INSPECT_PINNED_BY_HAND,
            None => keys::INSPECT_UNPINNED_IN_VERSION,
        };
        Some(Message::new(key).with("version", version_of(after).to_string()))
    })
}

fn version_of(view: &View) -> i64 {
    view.assignment().assignment_version
}

fn controller_decision(
    what: &EventKind,
    written: &View,
    current: &View,
    group: &str,
) -> Option<Message> {
    let (key, from) = match what {
        EventKind::EntryMinted { to, .. } | EventKind::EntryRepicked { to, .. }
            if to.is_empty() =>
        {
            return Some(keys::INSPECT_PIN_EMPTIED.into());
        }
        EventKind::EntryRepicked { from, .. } | EventKind::EntryRetired { from }
            if from.is_empty() =>
        {
            return Some(keys::INSPECT_EMPTY_PIN_ENDED.into());
        }
        EventKind::EntryMinted { to, .. } => {
            let slots = written.brokers().slots();
            let key = if !written.owner(group).agrees() {
                keys::INSPECT_PINNED_OFF_HASH
            } else if slots == current.brokers().slots() {
                keys::INSPECT_PINNED_AT_HASH
            } else {
                keys::INSPECT_PINNED_BEFORE_SCALING
            };
            return Some(Message::new(key).with("brokers", slots).with("broker", &**to));
        }
        EventKind::EntryRepicked { from, .. } => (keys::INSPECT_PIN_MOVED, from),
        EventKind::EntryRetired { from } => (keys::INSPECT_PIN_REMOVED, from),
        _ => return None,
    };
    let health = written.health(from).map_or("unlisted", Health::as_str);
    let reason = Message::new(keys::INSPECT_PIN_REASON).with("health", health);
    Some(Message::new(key).with("broker", &**from).with("reason", vec![reason]))
}
