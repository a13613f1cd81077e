//! Collects the settings of each consumer, by the precedence of its framework.

use std::collections::btree_map::Entry;

use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;

use super::keys::{Fact, Mention};
use super::place::{CHANNEL, Place, SINK, WORKER};
use super::{Setting, Settings, UnresolvedReason};

/// Each profile of a consumer counts.
const CONSUMERS_MAX: usize = 500;
/// The keys whose defaults the checks use.
const DEFAULTED: [Setting; 2] = [Setting::SessionTimeout, Setting::HeartbeatInterval];

/// With `is_overlay`, another file supplies what this one lacks. `None` if there are too many consumers.
pub(super) fn resolve(mentions: &[Mention], is_overlay: bool) -> Option<Vec<Settings>> {
    let mentions = in_context(mentions);
    let mut owners: Vec<Settings> = Vec::new();
    for place in consumers(&mentions)? {
        let mut settings = inherited(&place, &mentions);
        let is_kafka =
            mentions.iter().any(|mention| mention.place.is_kafka && place.inherits(&mention.place));
        if !is_kafka && (settings.lines.len() < 2 || settings.lines.keys().all(|key| key.is_id())) {
            settings.lines.retain(|key, _| !key.is_id());
            settings.unresolved =
                settings.lines.keys().map(|key| (*key, UnresolvedReason::Owner)).into_map();
            settings.values.clear();
        } else if settings.lines.keys().any(|key| key.is_of_consumer() && !key.is_id()) {
            add_missing(&mut settings, &place, &mentions, is_overlay);
        }
        settings.is_profile = is_overlay || !place.profile.is_empty();
        settings.is_replicated = mentions.iter().any(|mention| {
            mention.fact == Fact::Replicated && place.scope.starts_with(&mention.place.scope)
        });
        settings.is_worker = place.role == [WORKER];
        owners.extend((!settings.lines.is_empty()).then_some(settings));
    }
    Some(owners)
}

/// Keeps the keys on lines of unknown syntax from counting as their defaults.
pub(super) fn add_unread(owners: &mut Vec<Settings>, unread: impl Iterator<Item = (Setting, u64)>) {
    let mut alone = Settings::default();
    for (setting, line) in unread {
        add_unresolved(&mut alone, setting, UnresolvedReason::Syntax, line);
    }
    for owner in owners.iter_mut().filter(|owner| owner.is_of_consumer()) {
        for (setting, line) in &alone.lines {
            add_unresolved(owner, *setting, UnresolvedReason::Syntax, *line);
        }
    }
    owners.extend((!alone.lines.is_empty()).then_some(alone));
}

/// Gives the keys their document's profile, and their role in Kafka Connect.
fn in_context(mentions: &[Mention]) -> Vec<Mention> {
    let marks = |fact: Fact, place: &Place| {
        mentions.iter().any(|other| {
            other.place.scope == place.scope
                && (other.fact == fact || fact == Fact::Worker && other.place.is_in_connect)
        })
    };
    let placed = mentions.iter().cloned().filter_map(|mut mention| {
        let mut same_document = mentions.iter().filter(|other| other.document == mention.document);
        let profile = same_document.find_map(|other| match &other.fact {
            Fact::Profile(name) => Some(name.clone()),
            _ => None,
        });
        let place = &mut mention.place;
        place.profile = profile.unwrap_or(std::mem::take(&mut place.profile));
        let Fact::Value(setting, ..) = mention.fact else {
            return Some(mention);
        };
        if !setting.is_of_consumer() || !place.role.is_empty() {
            return Some(mention);
        }
        let is_connector = marks(Fact::Connector, place);
        if is_connector && !place.is_for_consumer {
            // Debezium has a heartbeat.interval.ms of its own. Connect ignores the other keys.
            (setting != Setting::HeartbeatInterval && !setting.is_id()).then_some(())?;
            mention.fact = Fact::Value(setting, None, Some(UnresolvedReason::Unbound));
        }
        let is_in_worker = !is_connector && marks(Fact::Worker, place);
        let has_channels = || {
            let mut places = mentions.iter().map(|other| &other.place);
            places.any(|other| {
                other.scope == place.scope && other.role.first().is_some_and(|role| role == CHANNEL)
            })
        };
        if is_connector && place.is_for_consumer && !place.is_override
            || is_in_worker && place.is_override
            || place.is_kafka_consumer && has_channels()
        {
            mention.fact = Fact::Value(setting, None, Some(UnresolvedReason::Unbound));
            place.is_bound = false;
        }
        if is_connector || is_in_worker {
            let role = if is_connector || place.is_for_consumer { SINK } else { WORKER };
            (place.role, place.is_kafka) = (vec![role.to_owned()], true);
        }
        Some(mention)
    });
    placed.collect()
}

/// The places that are consumers, and not only defaults for others, in each profile that affects them.
fn consumers(mentions: &[Mention]) -> Option<Vec<Place>> {
    let owning = || {
        mentions.iter().filter(|mention| matches!(mention.fact, Fact::Value(..) | Fact::Consumer))
    };
    let mut places: Vec<Place> = Vec::new();
    let mut add = |place: &Place, profile: &str| {
        let place = Place {
            scope: place.scope.clone(),
            role: place.role.clone(),
            profile: profile.to_owned(),
            ..Place::default()
        };
        if places.len() <= CONSUMERS_MAX && !places.contains(&place) {
            places.push(place);
        }
    };
    owning().for_each(|mention| add(&mention.place, &mention.place.profile));
    for changed in owning().filter(|mention| !mention.place.profile.is_empty()) {
        let below = owning().filter(|other| {
            other.place.profile.is_empty()
                && other.place.scope == changed.place.scope
                && other.place.role.len() > changed.place.role.len()
        });
        below.for_each(|other| add(&other.place, &changed.place.profile));
    }
    let has_group = |place: &Place| {
        owning().any(|mention| {
            matches!(mention.fact, Fact::Value(Setting::Group, ..))
                && mention.place.scope == place.scope
                && mention.place.role == place.role
        })
    };
    let is_consumer = |place: &&Place| {
        let mut heirs = places.iter().filter(|other| {
            other.role != place.role && other.profile == place.profile && other.inherits(place)
        });
        heirs.clone().next().is_none() || has_group(place) && heirs.any(has_group)
    };
    (places.len() <= CONSUMERS_MAX).then(|| places.iter().filter(is_consumer).cloned().collect())
}

/// The keys that certainly apply at a place, each with the value of the highest precedence.
fn inherited(place: &Place, mentions: &[Mention]) -> Settings {
    let precedence = |mention: &Mention| {
        let place = &mention.place;
        (place.is_bound, place.role.len(), place.rank, !place.profile.is_empty())
    };
    let mut applying: Vec<_> =
        mentions.iter().filter(|mention| place.inherits(&mention.place)).collect();
    applying.order_by_cached_key(|mention| precedence(mention));
    let mut settings = Settings::default();
    for (index, mention) in applying.iter().enumerate() {
        let Fact::Value(setting, value, reason) = &mention.fact else {
            continue;
        };
        let mut rivals = applying.iter().take(index).filter(|other| {
            precedence(other) == precedence(mention)
                && matches!(other.fact, Fact::Value(own, ..) if own == *setting)
        });
        let is_ambiguous = rivals
            .any(|other| other.fact != mention.fact && !(other.last_wins && mention.last_wins));
        let (value, reason) = match is_ambiguous {
            true => (&None, (!setting.is_id()).then_some(UnresolvedReason::Ambiguous)),
            false
                if *setting == Setting::Group
                    && place.is_binding()
                    && !mention.place.is_binding() =>
            {
                (&None, Some(UnresolvedReason::Unbound))
            }
            false => (value, *reason),
        };
        settings.lines.insert(*setting, mention.line);
        settings.values.remove(setting);
        settings.unresolved.remove(setting);
        settings.values.extend(value.clone().map(|value| (*setting, value)));
        settings.unresolved.extend(reason.map(|reason| (*setting, reason)));
    }
    settings
}

/// Keeps a key that may be set somewhere else from counting as its default.
fn add_missing(settings: &mut Settings, place: &Place, mentions: &[Mention], is_overlay: bool) {
    let own_line = settings.lines.values().copied().min().unwrap_or(1);
    for setting in DEFAULTED {
        for mention in mentions {
            let is_above = place.scope.starts_with(&mention.place.scope);
            let reason = match mention.fact {
                Fact::Value(own, ..) if own == setting && place.may_inherit(&mention.place) => {
                    UnresolvedReason::Inherited
                }
                // A connector's consumer inherits from its worker.
                Fact::Connector if is_above && place.role == [SINK] => UnresolvedReason::Elsewhere,
                Fact::Include if is_above => UnresolvedReason::Elsewhere,
                _ => continue,
            };
            add_unresolved(settings, setting, reason, mention.line);
        }
        if is_overlay {
            add_unresolved(settings, setting, UnresolvedReason::Elsewhere, own_line);
        }
    }
}

/// Adds a doubt about a key that is not set.
fn add_unresolved(settings: &mut Settings, setting: Setting, reason: UnresolvedReason, line: u64) {
    if let Entry::Vacant(entry) = settings.lines.entry(setting) {
        entry.insert(line);
        settings.unresolved.insert(setting, reason);
    }
}
