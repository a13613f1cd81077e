//! Reports consumer settings that contradict each other, the broker's, or those of another consumer of the group.

use std::collections::BTreeSet;

use orrery_input::log::Setting::{
    self, Assignors, BrokerProtocols, HeartbeatInterval, Instance, MaxPollInterval,
    MaxSessionTimeout, MinSessionTimeout, Protocol, SessionTimeout,
};
use orrery_input::log::{Settings, Signal};
use orrery_input::settings::{Expected, RefusedValue};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Key;

use super::common::WORKING;
use crate::Confidence::{self, High, Low, Medium};
use crate::finding::{Finding, Quote};
use crate::group::{Cluster, Group};
use crate::incident::{Case, Cause, Detail};
use crate::keys;

// Apache Kafka's defaults since 3.0.
pub(super) const SESSION_MS: u32 = 45_000;
const WORKER_SESSION_MS: u32 = 10_000;
const HEARTBEAT_MS: u32 = 3_000;
const MIN_SESSION_MS: u32 = 6_000;
const MAX_SESSION_MS: u32 = 1_800_000;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let has_joined = group.index.has(WORKING);
    let joined_in: BTreeSet<_> =
        group.index.of(Signal::Joined).iter().map(|entry| entry.file).into_set();
    let is_rejected = group.index.has(&[Signal::InvalidSessionTimeout]);
    let mut findings = Vec::new();
    for &consumer in &group.settings {
        // A client refuses to start with conflicting settings, so those in the log of one that joined
        // are defaults, or lines of several dumps.
        let is_running = joined_in.contains(&consumer.file);
        findings.extend([replicated_instance(consumer), ignored(consumer)]);
        if consumer.uses_consumer_protocol() {
            findings.extend([
                classic_settings(consumer).filter(|_| !is_running),
                broker_protocols(consumer, cluster),
            ]);
        } else {
            // A consumer that joined disproves a guess from defaults.
            let range = session_range(consumer, cluster)
                .filter(|found| found.confidence == High || is_rejected || !has_joined);
            findings.extend([
                heartbeat(consumer).filter(|_| !is_running),
                range,
                poll_interval(consumer).filter(|_| !has_joined),
            ]);
        }
    }
    // Dumps may be those of one consumer before and after a restart.
    let files: Vec<_> = group
        .settings
        .iter()
        .copied()
        .filter(|settings| !settings.is_dump && !settings.is_profile && group.id.is_some())
        .collect();
    for (index, one) in files.iter().enumerate() {
        let others = || files.iter().skip(index + 1).take(100);
        findings.push(others().find_map(|other| same_instance(one, other)));
        findings.push(others().find_map(|other| disjoint_assignors(one, other)));
    }
    findings.into_iter().flatten().for_each(|finding| group.report(finding));
}

/// One finding for the values that Java refuses in any file. Its summary is about the first.
pub(crate) fn refused_values<'a>(values: &[(u32, RefusedValue)]) -> Option<Finding<'a>> {
    let (_, first) = values.first()?;
    let allowed = match first.expected {
        Expected::Integer(..-1, max) => format!("≤ {max}"),
        Expected::Integer(min, max) => format!("{min} – {max}"),
        Expected::Fraction(min, max) => format!("{min} – {max}"),
        Expected::Word(words) | Expected::WordInAnyCase(words) => words.to_owned(),
        _ => String::new(),
    };
    let finding =
        Finding::of_case(&Case::REFUSED_VALUE, High, Vec::new()).detailed(Detail::RefusedValue);
    let summary = finding.summary.clone().with("key", first.key).with("allowed", allowed);
    Some(Finding {
        summary: summary.with("expected", <&str>::from(first.expected)),
        quotes: values.iter().map(|&(file, value)| Quote::Refused(file, value)).collect(),
        ..finding
    })
}

/// A finding that quotes those of the keys that are set.
fn quoting<'a>(
    cause: Cause,
    confidence: Confidence,
    summary: Key,
    sources: &[(&'a Settings, Setting)],
) -> Finding<'a> {
    let set = sources.iter().filter(|(settings, key)| settings.get(*key).is_some());
    // The environment may replace a placeholder's fallback.
    let is_assumed = set.clone().any(|(settings, key)| settings.unresolved.contains_key(key));
    let confidence = if is_assumed && confidence == High { Medium } else { confidence };
    Finding {
        quotes: set.map(|&(settings, key)| Quote::Setting(settings, key)).collect(),
        ..Finding::new(cause, confidence, summary, Vec::new())
    }
}

/// The default if the key is absent, and `None` if its value is no number or is not resolved.
fn effective(settings: &Settings, key: Setting, default: u32) -> Option<u32> {
    if settings.lines.contains_key(&key) { settings.number(key) } else { Some(default) }
}

fn session_timeout(consumer: &Settings) -> Option<u32> {
    let default = if consumer.is_worker { WORKER_SESSION_MS } else { SESSION_MS };
    effective(consumer, SessionTimeout, default)
}

fn heartbeat(consumer: &Settings) -> Option<Finding<'_>> {
    let heartbeat = effective(consumer, HeartbeatInterval, HEARTBEAT_MS)?;
    let session = session_timeout(consumer)?;
    let is_chosen = !consumer.is_dump && consumer.get(HeartbeatInterval).is_some();
    let (confidence, summary) = match heartbeat {
        _ if heartbeat >= session => (High, keys::HEARTBEAT_ABOVE_SESSION),
        _ if heartbeat > session / 2 && is_chosen => (Low, keys::HEARTBEAT_NEAR_SESSION),
        _ => return None,
    };
    let sources = [(consumer, HeartbeatInterval), (consumer, SessionTimeout)];
    let finding = quoting(Cause::ConflictingSettings, confidence, summary, &sources);
    Some(finding.with("heartbeat", heartbeat).with("session", session))
}

/// Only librdkafka refuses this, and only the Java client logs dumps.
fn poll_interval(consumer: &Settings) -> Option<Finding<'_>> {
    let (poll, session) = (consumer.number(MaxPollInterval)?, consumer.number(SessionTimeout)?);
    let sources = [(consumer, MaxPollInterval), (consumer, SessionTimeout)];
    let finding = quoting(Cause::ConflictingSettings, Low, keys::POLL_BELOW_SESSION, &sources);
    (poll < session && !consumer.is_dump).then(|| {
        finding.detailed(Detail::PollBelowSession).with("poll", poll).with("session", session)
    })
}

fn session_range<'a>(consumer: &'a Settings, cluster: &Cluster<'a>) -> Option<Finding<'a>> {
    let session = session_timeout(consumer).filter(|_| !cluster.is_kaas)?;
    let limit = |key, default| {
        cluster.settings.get(&key).map_or(Some(default), |broker| broker.number(key))
    };
    let (min, max) =
        (limit(MinSessionTimeout, MIN_SESSION_MS)?, limit(MaxSessionTimeout, MAX_SESSION_MS)?);
    let key = match session {
        _ if session < min => MinSessionTimeout,
        _ if session > max => MaxSessionTimeout,
        _ => return None,
    };
    let (confidence, summary, broker) = match cluster.settings.get(&key) {
        Some(broker) => (High, keys::SESSION_OUT_OF_RANGE, *broker),
        None => (Medium, keys::SESSION_OUT_OF_DEFAULT_RANGE, consumer),
    };
    let finding = quoting(
        Cause::InvalidSessionTimeout,
        confidence,
        summary,
        &[(consumer, SessionTimeout), (broker, key)],
    );
    Some(finding.with("session", session).with("min", min).with("max", max))
}

fn classic_settings(consumer: &Settings) -> Option<Finding<'_>> {
    let sources =
        [Protocol, SessionTimeout, HeartbeatInterval, Assignors].map(|key| (consumer, key));
    let finding = quoting(Cause::ConflictingSettings, High, keys::CLASSIC_SETTINGS, &sources);
    (finding.quotes.len() > 1 && !consumer.is_dump)
        .then(|| finding.detailed(Detail::ClassicSettings))
}

fn broker_protocols<'a>(consumer: &'a Settings, cluster: &Cluster<'a>) -> Option<Finding<'a>> {
    let broker = cluster.settings.get(&BrokerProtocols).copied().unwrap_or(consumer);
    let is_disabled =
        broker.get(BrokerProtocols).is_some_and(|list| !list.to_lowercase().contains("consumer"));
    let sources = [(consumer, Protocol), (broker, BrokerProtocols)];
    let finding = quoting(Cause::ProtocolMismatch, High, keys::UNSUPPORTED_PROTOCOL, &sources);
    (is_disabled || cluster.is_kaas).then(|| finding.detailed(Detail::UnsupportedProtocol))
}

fn same_instance<'a>(one: &'a Settings, other: &'a Settings) -> Option<Finding<'a>> {
    let sources = [(one, Instance), (other, Instance)];
    (one.get(Instance)? == other.get(Instance)?)
        .then(|| quoting(Cause::DuplicateInstanceId, Medium, keys::SAME_INSTANCE, &sources))
}

/// The value is not held, so the evidence has only the key.
fn ignored(consumer: &Settings) -> Option<Finding<'_>> {
    let quotes = Vec::from_iter(consumer.ignored().map(|key| Quote::Setting(consumer, *key)));
    let finding =
        Finding::new(Cause::ConflictingSettings, Medium, keys::SETTING_IGNORED, Vec::new());
    (!quotes.is_empty()).then(|| Finding { quotes, ..finding.detailed(Detail::IgnoredSetting) })
}

fn replicated_instance(consumer: &Settings) -> Option<Finding<'_>> {
    (consumer.is_replicated && consumer.get(Instance).is_some()).then(|| {
        quoting(
            Cause::DuplicateInstanceId,
            Medium,
            keys::REPLICATED_INSTANCE,
            &[(consumer, Instance)],
        )
    })
}

fn disjoint_assignors<'a>(one: &'a Settings, other: &'a Settings) -> Option<Finding<'a>> {
    let (ours, theirs) = (one.assignors(), other.assignors());
    let is_disjoint =
        !ours.is_empty() && !theirs.is_empty() && !ours.iter().any(|name| theirs.contains(name));
    is_disjoint.then(|| {
        quoting(
            Cause::ProtocolMismatch,
            Medium,
            keys::DISJOINT_ASSIGNORS,
            &[(one, Assignors), (other, Assignors)],
        )
    })
}
