//! The sentences about an action's side effects: pins, offsets, timeouts and elections.

use std::sync::Arc;

use orrery::base::duration;
use orrery::protocol::rules::Rules;
use orrery::scenario::Flavor;
use orrery::session::{ActionKind, Outcome, Scene};

use super::text::{counted, list, sentences};
use crate::app::messages::{keys, say, t};

/// Why adding brokers moved groups, and which brokers that left empty.
pub fn rehash(scene: &Scene, outcome: &Outcome) -> Option<String> {
    let brokers = outcome.effects.rehashed_over?;
    let cause = match outcome.effects.pins_added > 0 && brokers < outcome.brokers {
        true => say(keys::HEADLINE_REHASHED_EARLY)
            .count("count", brokers)
            .text(),
        false => t(keys::HEADLINE_REHASHED),
    };
    let emptied = scene
        .brokers
        .iter()
        .filter(|broker| broker.lost > 0 && broker.groups.is_empty());
    let emptied: Vec<_> = emptied.map(|broker| broker.id.clone()).collect();
    let emptied = (!emptied.is_empty()).then(|| {
        say(keys::HEADLINE_EMPTIED)
            .arg("brokers", list(&emptied, keys::HEADLINE_BROKER_COUNT))
            .text()
    });
    Some(sentences([Some(cause), emptied]))
}

/// The pins that the controller changed without being asked to.
pub fn pins(outcome: &Outcome) -> Option<String> {
    let is_unasked = matches!(
        outcome.action,
        ActionKind::Kill(_) | ActionKind::Stop(_) | ActionKind::Drain(_) | ActionKind::Topic(_)
    );
    is_unasked.then(|| {
        sentences([
            counted(keys::HEADLINE_PINS_REMOVED, outcome.effects.pins_removed),
            counted(keys::HEADLINE_PINS_ADDED, outcome.effects.pins_added),
        ])
    })
}

pub fn election(outcome: &Outcome) -> Option<String> {
    Some(
        say(keys::HEADLINE_ELECTION)
            .arg("seconds", duration::tenths(outcome.effects.election_ms?))
            .text(),
    )
}

/// Why members were removed, as far as that is known.
pub fn removals(outcome: &Outcome) -> Option<String> {
    let removed = outcome.consumers.removed;
    let timeout = outcome.effects.poll_timeout.as_ref().map(|(id, ms)| {
        say(keys::HEADLINE_POLL_TIMEOUT)
            .name("name", id)
            .arg("seconds", duration::exact_seconds((*ms).into()))
            .text()
    });
    let key = match outcome.effects.expired_sessions == removed {
        true => keys::HEADLINE_EXPIRED,
        false => keys::HEADLINE_REMOVED,
    };
    Some(sentences([timeout, counted(key, removed)]))
}

pub fn offsets_warning(outcome: &Outcome) -> Option<String> {
    let warning = |key, groups: &[Arc<str>]| {
        let names = list(groups, keys::CLUSTER_GROUP_COUNT);
        (!groups.is_empty()).then(|| say(key).arg("groups", names).text())
    };
    let effects = &outcome.effects;
    let at_risk = effects.offsets_at_risk.as_deref().unwrap_or_default();
    let text = sentences([
        warning(
            keys::HEADLINE_OFFSETS_OVERWRITTEN,
            &effects.offsets_overwritten,
        ),
        warning(keys::HEADLINE_OFFSETS_AT_RISK, at_risk),
    ]);
    (!text.is_empty()).then_some(text)
}

/// Where the offsets survived a failover, if they are known to have.
pub fn offsets_kept(flavor: Flavor, rules: Rules, outcome: &Outcome) -> Option<String> {
    match flavor {
        Flavor::Kafka => Some(t(keys::HEADLINE_OFFSETS_KAFKA)),
        Flavor::Kaas if outcome.effects.has_no_offsets => Some(t(keys::HEADLINE_OFFSETS_NONE)),
        Flavor::Kaas => (outcome.effects.offsets_at_risk.as_ref()?.is_empty()
            && outcome.effects.offsets_overwritten.is_empty()
            && rules == Rules::default())
        .then(|| t(keys::HEADLINE_OFFSETS_KAAS)),
    }
}

pub fn swept(scene: &Scene) -> Option<String> {
    let brokers = scene
        .brokers
        .iter()
        .filter(|broker| !broker.swept.is_empty());
    let count: usize = brokers.clone().map(|broker| broker.swept.len()).sum();
    let ids: Vec<_> = brokers.map(|broker| broker.id.clone()).collect();
    (count > 0).then(|| {
        say(keys::HEADLINE_SWEPT)
            .count("count", count)
            .arg("brokers", list(&ids, keys::HEADLINE_BROKER_COUNT))
            .text()
    })
}

/// Why the first two groups without a live coordinator have none.
pub fn unavailable(scene: &Scene) -> String {
    sentences(scene.unavailable().take(2).map(|group| {
        let sentence = match &group.coordinator {
            None => say(keys::HEADLINE_UNPLACED),
            Some(id) if scene.broker(id).is_some() => {
                say(keys::HEADLINE_ON_DEAD).name("broker", id)
            }
            Some(id) => say(keys::HEADLINE_ON_UNKNOWN).name("broker", id),
        };
        Some(sentence.name("group", &group.id).text())
    }))
}
