//! What admin tools and logs would show of a drill's incident. The injected fault is left out.

use std::collections::BTreeSet;

use orrery_diagnose::incident::{Incident, Protocol, Run, timer};
use orrery_model::base::duration::Clock;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::{Event, EventKind, PartitionOffset};
use serde::Serialize;

use crate::keys;

/// One source of evidence, as a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Observation {
    /// A stable kebab-case id.
    pub id: &'static str,
    /// The heading.
    pub title: String,
    /// The column names, in the style of Kafka's admin tools.
    #[cfg_attr(feature = "typescript", ts(type = "string[]"))]
    pub columns: &'static [&'static str],
    /// The cells.
    pub rows: Vec<Vec<String>>,
}

pub(super) fn observe(incident: &Incident, run: &Run, locale: Locale) -> Vec<Observation> {
    let table = |id, title, columns: &'static [&'static str], rows| Observation {
        id,
        title: Message::new(title).text_in(locale),
        columns,
        rows,
    };
    vec![
        table(
            "group",
            keys::DRILL_GROUP,
            &["GROUP", "COORDINATOR", "STATE", "#MEMBERS"],
            group(run),
        ),
        table(
            "consumers",
            keys::DRILL_CONSUMERS,
            &["CLIENT-ID", "STATE", "PARTITIONS", "CONSUMER-ID"],
            consumers(run),
        ),
        table("brokers", keys::DRILL_BROKERS, &["BROKER", "STATE"], brokers(run)),
        table("settings", keys::DRILL_SETTINGS, &["SCOPE", "SETTING"], settings(incident, run)),
        table(
            "consumer-log",
            keys::DRILL_CONSUMER_LOG,
            &["TIME", "CLIENT-ID", "MESSAGE"],
            log(run, consumer_line, locale),
        ),
        table(
            "broker-log",
            keys::DRILL_BROKER_LOG,
            &["TIME", "BROKER", "MESSAGE"],
            log(run, broker_line, locale),
        ),
    ]
}

fn group(run: &Run) -> Vec<Vec<String>> {
    let groups = run.simulation.snapshot().groups.into_iter();
    groups
        .map(|group| {
            let members = group.state.map(|_| group.members.to_string());
            row([
                &group.id,
                group.coordinator.as_deref().unwrap_or_default(),
                group.state.unwrap_or_default(),
                &members.unwrap_or_default(),
            ])
        })
        .collect()
}

fn consumers(run: &Run) -> Vec<Vec<String>> {
    let clients = run.simulation.clients().iter();
    clients
        .map(|(id, client)| {
            let partitions = numbers(client.positions().partitions().map(|each| each.partition));
            row([id, client.state().as_str(), &partitions, client.member_id()])
        })
        .collect()
}

fn brokers(run: &Run) -> Vec<Vec<String>> {
    let brokers = run.simulation.snapshot().brokers.into_iter();
    brokers
        .map(|broker| row([&broker.id, if broker.health == Health::Dead { "down" } else { "up" }]))
        .collect()
}

fn settings(incident: &Incident, run: &Run) -> Vec<Vec<String>> {
    let mut rows: Vec<_> =
        incident.properties().iter().map(|property| row(["*", property])).collect();
    for (id, client) in run.simulation.clients().iter() {
        let settings = client.settings();
        let assignors: Vec<_> = settings.assignors.iter().map(|each| each.as_str()).collect();
        let protocol = match incident.protocol() {
            Protocol::Classic => format!("partition.assignment.strategy={}", assignors.join(",")),
            Protocol::Consumer => "group.protocol=consumer".to_owned(),
        };
        rows.push(row([id, &protocol]));
        rows.extend(
            settings
                .instance
                .iter()
                .map(|instance| row([id, &format!("group.instance.id={instance}")])),
        );
    }
    rows
}

/// The lines of a log. A line that a process repeats within a few seconds appears once.
fn log(run: &Run, line: fn(&Event) -> Option<Message>, locale: Locale) -> Vec<Vec<String>> {
    const REPEAT_MS: Millis = 15_000;
    let mut seen = BTreeSet::new();
    let lines = run.events.iter().filter_map(|event| {
        let (source, text) = (event.client.as_ref().or(event.broker.as_ref())?, line(event)?);
        seen.insert((event.at / REPEAT_MS, source, text.clone()))
            .then(|| row([&Clock::TimeOfDay.format(event.at), source, &text.text_in(locale)]))
    });
    lines.collect()
}

fn consumer_line(event: &Event) -> Option<Message> {
    let listing = |key, partitions: &[PartitionOffset]| {
        Message::new(key).with("partitions", numbers(partitions.iter().map(|each| each.partition)))
    };
    Some(match &event.what {
        EventKind::ClientStarted => Message::new(keys::DRILL_LOG_STARTED),
        EventKind::ClientEnded | EventKind::ClientFenced => Message::new(keys::DRILL_LOG_EXITED),
        EventKind::ClientLeft => Message::new(keys::DRILL_LOG_LEAVING).with("timer", timer(event)),
        EventKind::CoordinatorFound { by } => {
            Message::new(keys::DRILL_LOG_FOUND).with("broker", &**by)
        }
        EventKind::CoordinatorLost { by } => {
            Message::new(keys::DRILL_LOG_LOST).with("broker", &**by)
        }
        EventKind::ClientRefused { api, error, .. } => {
            Message::new(keys::DRILL_LOG_FAILED).with("api", api.as_str()).with("error", *error)
        }
        EventKind::ClientAssigned { partitions } => listing(keys::DRILL_LOG_ASSIGNED, partitions),
        EventKind::PartitionsGivenUp { partitions } => listing(keys::DRILL_LOG_REVOKED, partitions),
        _ => return None,
    })
}

fn broker_line(event: &Event) -> Option<Message> {
    Some(match &event.what {
        EventKind::BrokerStopped => Message::new(keys::DRILL_LOG_EXITED),
        EventKind::MemberAdded { member } | EventKind::MemberReplaced { member, .. } => {
            Message::new(keys::DRILL_LOG_ADDED).with("member", &**member)
        }
        EventKind::MemberRemoved { member } => Message::new(keys::DRILL_LOG_REMOVED)
            .with("member", &**member)
            .with("timer", timer(event)),
        EventKind::StateChanged { to, generation, .. } => Message::new(keys::DRILL_LOG_STATE)
            .with("state", to.as_str())
            .with("generation", generation.to_string()),
        EventKind::GroupUnloaded => Message::new(keys::DRILL_LOG_UNLOADED),
        EventKind::GroupLoaded { .. } => Message::new(keys::DRILL_LOG_LOADED),
        EventKind::OffsetsRemoved { offsets, .. } => {
            Message::new(keys::DRILL_LOG_OFFSETS).with("count", offsets.len().to_string())
        }
        _ => return None,
    })
}

fn row<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(|cell| if cell.is_empty() { "-" } else { cell }.to_owned()).into()
}

fn numbers(partitions: impl Iterator<Item = i32>) -> String {
    partitions.map(|number| number.to_string()).collect::<Vec<_>>().join(",")
}
