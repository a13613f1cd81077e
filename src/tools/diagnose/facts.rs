//! Collects what the advice and the replay need to know about an incident.

use std::collections::BTreeSet;

use orrery_input::log::{Field, OFFSET_KEEPERS, Program, Setting, Settings, Signal, client_of};
use orrery_model::base::collect::Collect;
use orrery_scenario::Flavor;

use super::Confidence;
use super::finding::{Finding, Quote, SKEW_MS};
use super::group::{Cluster, Group};
use super::names::Names;
use super::timeline::Entry;
use super::timer::over_ms;
use crate::incident::{Cause, ClientLibrary, Detail, Facts, Protocol};

/// `reset_topic` is the topic in which consumers lost their positions.
pub(super) fn collect<'a>(
    finding: &Finding<'a>,
    reset_topic: Option<&'a str>,
    group: &Group<'a>,
    cluster: &Cluster<'a>,
    names: &mut Names<'_>,
) -> Facts {
    let settings = settings_of(finding, group);
    let set = |key| settings?.number(key);
    let logged = |signal, field| {
        let mut lines = finding.evidence.iter().filter(|entry| entry.signal() == signal);
        u32::try_from(lines.find_map(|entry| entry.number(field))?).ok()
    };
    let protocol = protocol(finding, group, settings);
    // Under the consumer protocol, a dump lists defaults that do not apply.
    let classic =
        settings.filter(|settings| protocol != Some(Protocol::Consumer) || !settings.is_dump);
    let instance = finding.evidence.iter().find_map(|entry| entry.event.get(Field::Instance));
    let lines = || finding.evidence.iter().chain(&finding.consequences);
    // A shortened member id would get a pseudonym of its own.
    let shortens = !names.redacts;
    let errors: BTreeSet<_> = lines().filter_map(|entry| entry.signal().error_code()).into_set();
    let max_poll_interval_ms =
        logged(Signal::PollTimeout, Field::Limit).or_else(|| set(Setting::MaxPollInterval));
    Facts {
        flavor: flavor(group, cluster),
        protocol,
        client: library(finding, group),
        detail: finding.detail,
        is_inferred: finding.confidence == Confidence::Low || finding.evidence.is_empty(),
        group: names.optional(Field::Group, group.id),
        member: names.optional(
            Field::Member,
            finding.member().map(|member| client_of(member).filter(|_| shortens).unwrap_or(member)),
        ),
        instance_id: names
            .optional(Field::Instance, instance.or_else(|| settings?.get(Setting::Instance))),
        members: members(finding, group),
        topic: names.optional(
            Field::Topic,
            finding.topic.or(reset_topic).or_else(|| refused_topic(finding)),
        ),
        assignors: assignors(finding, classic, group)
            .iter()
            .map(|name| names.value(Field::Assignor, name))
            .collect(),
        session_timeout_ms: logged(Signal::HeartbeatAboveSession, Field::Limit)
            .or_else(|| classic?.number(Setting::SessionTimeout)),
        heartbeat_interval_ms: logged(Signal::HeartbeatAboveSession, Field::Ms)
            .or_else(|| classic?.number(Setting::HeartbeatInterval)),
        max_poll_interval_ms,
        min_session_timeout_ms: cluster.number(Setting::MinSessionTimeout),
        max_session_timeout_ms: cluster.number(Setting::MaxSessionTimeout),
        group_max_size: logged(Signal::GroupFull, Field::Limit)
            .or_else(|| cluster.number(Setting::GroupMaxSize).filter(|size| *size < 0x7fff_ffff)),
        offsets_retention_minutes: cluster.number(Setting::OffsetsRetention),
        duration_ms: finding.duration_ms.or_else(|| {
            Some(u64::from(max_poll_interval_ms?) + over_ms(finding.evidence.first()?, group)?)
        }),
        errors: errors.into_iter().map(str::to_owned).collect(),
        rebalanced: has_rebalanced(finding, group).then_some(true),
        has_settings: settings.is_some() || finding.detail == Some(Detail::RefusedValue),
        offset_keeper: offset_keeper(finding, group, cluster),
        has_given_up: has_given_up(finding, group),
        ..Facts::default()
    }
}

/// The settings that the finding quotes, else those of its consumer, else any of the group.
fn settings_of<'a>(finding: &Finding<'a>, group: &Group<'a>) -> Option<&'a Settings> {
    if let Some(Quote::Setting(settings, _)) = finding.quotes.first() {
        return Some(settings);
    }
    let client = finding.evidence.iter().find_map(|line| line.event.client());
    let all = group.settings.iter().copied();
    all.min_by_key(|settings| settings.get(Setting::Client) != client)
}

pub(super) fn flavor(group: &Group<'_>, cluster: &Cluster<'_>) -> Option<Flavor> {
    let shown = group.entries.iter().find_map(|entry| match entry.program {
        Program::Kaas => Some(Flavor::Kaas),
        Program::Kafka => Some(Flavor::Kafka),
        _ if entry.has_kaas_member_id() => Some(Flavor::Kaas),
        _ => client_of(entry.member?).map(|_| Flavor::Kafka),
    });
    shown.or(cluster.is_kaas.then_some(Flavor::Kaas))
}

fn protocol(
    finding: &Finding<'_>,
    group: &Group<'_>,
    settings: Option<&Settings>,
) -> Option<Protocol> {
    let shown = |entry: &Entry<'_>| match entry.signal() {
        _ if entry.pattern.is_consumer_protocol => Some(Protocol::Consumer),
        Signal::Joined | Signal::Added | Signal::SessionExpired => Some(Protocol::Classic),
        _ => None,
    };
    let set =
        settings.filter(|settings| settings.uses_consumer_protocol()).map(|_| Protocol::Consumer);
    finding.evidence.iter().find_map(shown).or(set).or_else(|| group.entries.iter().find_map(shown))
}

/// The library of the evidence. Only some lines of a group show a framework, or tell the Python clients apart.
fn library(finding: &Finding<'_>, group: &Group<'_>) -> Option<ClientLibrary> {
    let lines = finding.evidence.iter().chain(&finding.consequences).chain(&group.entries);
    let mut libraries =
        lines.filter(|entry| !entry.is_from_broker()).filter_map(|entry| entry.client);
    let Some(first) = libraries.next() else {
        // A broker's log has only the ids, and another member may use another library.
        let mut ids = finding.evidence.iter().filter_map(|entry| entry.member);
        return ids.find_map(ClientLibrary::of_id);
    };
    let refined = libraries.find(|other| match first {
        ClientLibrary::Java => *other != first && other.client().is_java,
        ClientLibrary::KafkaPython => *other == ClientLibrary::Aiokafka,
        _ => false,
    });
    refined.or(Some(first))
}

/// The framework that the group's id or the log with the evidence shows.
fn offset_keeper(
    finding: &Finding<'_>,
    group: &Group<'_>,
    cluster: &Cluster<'_>,
) -> Option<&'static str> {
    let mut markers = OFFSET_KEEPERS.into_iter();
    let by_id = markers.find(|(marker, _)| group.id.is_some_and(|id| id.starts_with(marker)));
    let mut lines = finding.evidence.iter().filter(|entry| !entry.is_from_broker());
    by_id
        .map(|(_, name)| name)
        .or_else(|| lines.find_map(|entry| cluster.offset_keepers.get(&entry.file).copied()))
}

/// The topic that the consumer may not access, if the evidence names only one. A line without the group may be a producer's.
fn refused_topic<'a>(finding: &Finding<'a>) -> Option<&'a str> {
    let refusals =
        finding.evidence.iter().filter(|entry| entry.signal() == Signal::TopicNotAuthorized);
    let mut of_group = refusals.clone().filter(|entry| entry.get(Field::Group).is_some());
    let topic = of_group.find_map(|entry| entry.event.get(Field::Topic))?;
    let mut topics = refusals.filter_map(|entry| entry.get(Field::Topic));
    (!topic.contains(", ") && topics.all(|other| other == topic)).then_some(topic)
}

/// The size of the group before the fault.
fn members(finding: &Finding<'_>, group: &Group<'_>) -> Option<u32> {
    let start = finding.evidence.first()?.id;
    let mut before = group.index.of(Signal::Stable).iter().rev().filter(|entry| entry.id < start);
    before.find_map(|entry| entry.number(Field::Count))?.try_into().ok()
}

fn assignors(finding: &Finding<'_>, settings: Option<&Settings>, group: &Group<'_>) -> Vec<String> {
    let set = settings.map(Settings::assignors).filter(|names| !names.is_empty());
    // A rejected member has other assignors than the one that the group chose.
    let chosen = group
        .entries
        .iter()
        .find_map(|entry| entry.get(Field::Assignor))
        .filter(|_| finding.cause != Cause::ProtocolMismatch);
    set.unwrap_or_else(|| chosen.into_iter().map(str::to_owned).collect())
}

fn has_rebalanced(finding: &Finding<'_>, group: &Group<'_>) -> bool {
    let is_rebalance = |entry: &Entry<'_>| {
        matches!(
            entry.signal(),
            Signal::Rebalance | Signal::RebalanceInProgress | Signal::UnknownMember
        )
    };
    let mut symptoms = finding.consequences.iter().filter(|entry| is_rebalance(entry));
    symptoms.any(|entry| {
        group.index.has_within(&[Signal::Joined, Signal::Stable], entry.window(0, SKEW_MS))
    })
}

/// Whether a consumer ended on the fault, and did not start again.
fn has_given_up(finding: &Finding<'_>, group: &Group<'_>) -> bool {
    let lines = finding.evidence.iter().chain(&finding.consequences);
    let last = lines.filter(|entry| entry.is_fatal).max_by_key(|entry| entry.id);
    last.is_some_and(|last| group.has_ended_at(last))
}
