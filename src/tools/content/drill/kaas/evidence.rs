//! What an engineer has of an incident: two snapshots, and log lines in the words of kaas and of the Java consumer.

use std::collections::BTreeSet;

use orrery_model::base::duration::Clock;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::Millis;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::version::Version;
use orrery_scenario::Playback;
use orrery_snapshot::VolumeSnapshot;

use super::incident::{EARLIER, GROUP, OFFSETS_FILE};
use crate::drill::Observation;
use crate::keys;

type Rows = Vec<Vec<String>>;

/// A line that is repeated within this time appears once.
const REPEAT_MS: Millis = 30_000;

pub(super) fn tables(playback: &Playback, locale: Locale) -> Vec<Observation> {
    let table = |id, title, columns: &'static [&'static str], rows: Option<Rows>| Observation {
        id,
        title: Message::new(title).text_in(locale),
        columns,
        rows: rows.unwrap_or_default(),
    };
    let rows = |lines: Vec<Line>| {
        Some(lines.into_iter().map(|line| vec![time(line.at), line.pod, line.text]).collect())
    };
    let snapshots = [EARLIER, playback.end()].into_iter().map(|at| snapshot(playback, at));
    vec![
        table(
            "brokers",
            keys::DRILL_BROKERS,
            &["BROKER", "IN assignment.json", "POD", "IMAGE TAG"],
            brokers(playback),
        ),
        table(
            "groups",
            keys::KAAS_DRILL_GROUPS,
            &["GROUP", "COORDINATOR", "PINNED", "OFFSETS FILE WRITTEN"],
            groups(playback),
        ),
        table(
            "snapshots",
            keys::KAAS_DRILL_SNAPSHOTS,
            &["TAKEN", "CONTROLLER", "EPOCH", "VERSION", "billing.json"],
            snapshots.collect(),
        ),
        table(
            "broker-log",
            keys::KAAS_DRILL_BROKER_LOG,
            &["TIME", "POD", "MESSAGE"],
            rows(broker_lines(playback)),
        ),
        table(
            "consumer-log",
            keys::DRILL_CONSUMER_LOG,
            &["TIME", "CLIENT-ID", "MESSAGE"],
            rows(consumer_lines(playback)),
        ),
    ]
}

/// As `kubectl logs --prefix` prints it.
pub(super) fn broker_log(playback: &Playback) -> String {
    let line = |Line { at, pod, text }| {
        format!("[pod/prod-{pod}/broker] 2026-01-01T{}Z {text}\n", time(at))
    };
    broker_lines(playback).into_iter().map(line).collect()
}

fn time(at: Millis) -> String {
    Clock::TimeOfDay.format(at)
}

fn snapshot(playback: &Playback, at: Millis) -> Option<Vec<String>> {
    let simulation = playback.state_at(playback.frames_by(at));
    let cluster = simulation.system().kaas().ok()?;
    let assignment = cluster.file_view()?.assignment();
    Some(vec![
        time(at),
        assignment.controller.clone(),
        assignment.controller_epoch.to_string(),
        assignment.assignment_version.to_string(),
        cluster.file_text(OFFSETS_FILE)?.to_string(),
    ])
}

fn brokers(playback: &Playback) -> Option<Rows> {
    let now = VolumeSnapshot::at(playback, playback.end())?;
    let rows = now.volume.accepted()?.brokers.iter().map(|broker| {
        let pod = if now.extras.is_ready(&broker.id) == Some(true) { "Ready" } else { "not Ready" };
        vec![
            broker.id.to_string(),
            broker.health.as_str().to_owned(),
            pod.to_owned(),
            format!("{}-preview", Version::default().as_str()),
        ]
    });
    Some(rows.collect())
}

fn groups(playback: &Playback) -> Option<Rows> {
    let simulation = playback.state_at(playback.len());
    let cluster = simulation.system().kaas().ok()?;
    let view = cluster.file_view()?;
    let rows = cluster.file_paths().into_iter().filter_map(|path| {
        let group = &*cluster.design().version.offsets_group(&path)?;
        let is_write = |event: &&Event| matches!(&event.what, EventKind::FileWritten { path: own } if *own == path);
        let written = playback.events().iter().rfind(is_write)?;
        let pinned = if view.entry(group).is_some() { "yes" } else { "no" };
        Some(vec![group.to_owned(), view.coordinator(group)?.to_owned(), pinned.to_owned(), time(written.at)])
    });
    Some(rows.collect())
}

struct Line {
    at: Millis,
    pod: String,
    text: String,
}

fn broker_lines(playback: &Playback) -> Vec<Line> {
    const ELECTION: &str = "kaas_controller::kube_election: lease";
    const TAKEOVER: &str = "INFO kaas_broker::group_takeover: consumer-group coordinator moved";

    let (mut lines, mut holder) = (Vec::new(), Some("kaas-0"));
    let mut refused = BTreeSet::new();
    for event in playback.events().iter().filter(|event| event.at > EARLIER) {
        let (Some(broker), group) =
            (event.broker.as_deref(), event.group.as_deref().unwrap_or_default())
        else {
            continue;
        };
        let mut log =
            |pod: &str, text| lines.push(Line { at: event.at, pod: pod.to_owned(), text });
        match &event.what {
            EventKind::BrokerStarted => log(broker, "INFO kaas: kaas starting".to_owned()),
            EventKind::BrokerStopped => holder = holder.filter(|holder| *holder != broker),
            EventKind::ControllerElected { epoch } => {
                if let Some(former) = holder.replace(broker) {
                    log(
                        former,
                        format!(
                            "WARN {ELECTION} renew kept failing to the deadline; abdicating identity={former} renew_deadline_seconds=10"
                        ),
                    );
                }
                log(broker, format!("INFO {ELECTION} acquired epoch={epoch} identity={broker}"));
            }
            EventKind::GroupGained { from: Some(from), version } => {
                log(
                    broker,
                    format!(
                        "{TAKEOVER} here group_id={group} from=\"{from}\" to={broker} assignment_version={version}"
                    ),
                );
            }
            EventKind::GroupLost { to: Some(to), version } => log(
                broker,
                format!(
                    "{TAKEOVER} away; relinquishing in-memory state group_id={group} from={broker} to=\"{to}\" assignment_version={version}"
                ),
            ),
            EventKind::OffsetsIgnored if refused.insert(event.at / REPEAT_MS) => {
                let reason = damage(playback, event.at).unwrap_or_default();
                log(
                    broker,
                    format!(
                        "WARN kaas_coordinator::manager: offsets: could not load group file group=\"{group}\" err={reason}"
                    ),
                );
            }
            _ => {}
        }
    }
    lines
}

/// Why the group's offsets file is not JSON at that time, in the words of kaas' parser.
pub(super) fn damage(playback: &Playback, at: Millis) -> Option<String> {
    let simulation = playback.state_at(playback.frames_by(at));
    let file = simulation.system().kaas().ok()?.file_text(OFFSETS_FILE)?;
    let error = serde_json::from_str::<serde_json::Value>(&file).err()?;
    Some(error.to_string())
}

fn consumer_lines(playback: &Playback) -> Vec<Line> {
    let mut seen = BTreeSet::new();
    let events = playback
        .events()
        .iter()
        .filter(|event| event.at > EARLIER && event.group.as_deref() == Some(GROUP));
    let lines = events.filter_map(|event| {
        Some(Line {
            at: event.at,
            pod: event.client.as_deref()?.to_owned(),
            text: consumer_line(playback, event)?,
        })
    });
    lines
        .filter(|line| seen.insert((line.at / REPEAT_MS, line.pod.clone(), line.text.clone())))
        .collect()
}

fn consumer_line(playback: &Playback, event: &Event) -> Option<String> {
    let address = |broker| format!("{broker}.kaas-headless:9092");
    Some(match &event.what {
        EventKind::CoordinatorFound { by } => {
            format!("Discovered group coordinator {}", address(by))
        }
        EventKind::CoordinatorLost { by } => {
            format!("Group coordinator {} is unavailable or invalid", address(by))
        }
        EventKind::ClientRefused { error: error @ "UNKNOWN_MEMBER_ID", .. } => {
            format!("Resetting generation and member id due to: encountered {error}")
        }
        EventKind::ClientAssigned { partitions } => {
            let simulation = playback.state_at(playback.frames_by(event.at));
            let file = simulation.system().kaas().ok()?.file_text(OFFSETS_FILE)?;
            // A damaged file gives an error, and not a missing offset.
            serde_json::from_str::<serde_json::Value>(&file).ok()?;
            let first = partitions
                .iter()
                .find(|one| !file.contains(&format!("\"{}/{}\"", one.topic, one.partition)))?;
            format!("Found no committed offset for partition {}-{}", first.topic, first.partition)
        }
        EventKind::ClientEnded => {
            format!("App info kafka.consumer for {} unregistered", event.client.as_deref()?)
        }
        _ => return None,
    })
}
