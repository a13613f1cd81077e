//! The actions of a drill, and what the model does for each.

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::EventKind;
use orrery_scenario::Playback;
use orrery_snapshot::VolumeSnapshot;
use serde_json::{Value, json};
use strum::VariantArray;

use super::KaasCause;
use super::evidence::damage;
use super::incident::{
    self, CONSUMERS, EARLIER, GROUP, Incident, OFFSETS_FILE, PARTITIONS, POD_START_MS, TOPIC,
    on_broker,
};
use crate::keys;

/// The time from one action to the next. A consumer that cannot commit needs half of it to close.
pub(super) const ACTION_MS: Millis = 60_000;

/// Every drill offers all of these.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::EnumString, strum::VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum DrillAction {
    DeletePod,
    NewAssignment,
    PutFileBack,
    RepairApi,
    RestoreOffsets,
    StartConsumers,
    StopConsumers,
}

impl DrillAction {
    pub const ALL: &[Self] = Self::VARIANTS;

    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }

    #[must_use]
    pub fn title(self) -> Message {
        Message::new(keys::KAAS_DRILL_ACTION).with("action", self.id())
    }
}

/// A run of the incident with the learner's actions.
pub(super) struct Attempt {
    pub playback: Playback,
    pub scenario: Value,
    /// On actions that did nothing or took a risk, or that the model cannot run.
    pub remarks: Vec<Message>,
}

pub(super) fn run(incident: &Incident, actions: &[DrillAction]) -> Result<Attempt, Message> {
    let (mut steps, mut remarks, mut at) = (incident.steps(), Vec::new(), incident.now);
    let mut loses_lease = incident.cause == KaasCause::KaasNoCurrentController;
    // The last round shows whether the repair lasts.
    for action in actions.iter().copied().map(Some).chain([None]) {
        at += ACTION_MS;
        let playback = incident::play(&steps, at)?;
        if let Some(action) = action {
            match steps_of(action, &playback, at) {
                Some(Ok(own)) => {
                    steps.extend(own);
                    remarks.extend(
                        caution(action, incident.cause, are_running(&playback)).map(Message::new),
                    );
                }
                Some(Err(key)) => remarks.push(Message::new(key)),
                None => {}
            }
            loses_lease &= action != DrillAction::RepairApi;
        }
        if loses_lease {
            let at = at + ACTION_MS * 2 / 3;
            let snapshot = VolumeSnapshot::at(&incident::play(&steps, at)?, at);
            let holder =
                snapshot.as_ref().and_then(|now| Some(now.volume.accepted()?.controller.as_str()));
            steps.push(incident::move_lease(
                at,
                if holder == Some("kaas-0") { "kaas-2" } else { "kaas-0" },
            ));
        }
    }
    let end = at + ACTION_MS;
    Ok(Attempt {
        playback: incident::play(&steps, end)?,
        scenario: incident::file(&steps, end),
        remarks,
    })
}

/// What the counts of records do not show about an action that has run.
fn caution(action: DrillAction, cause: KaasCause, are_running: bool) -> Option<Key> {
    Some(match action {
        DrillAction::PutFileBack if cause != KaasCause::OffsetsFileRefused => {
            keys::KAAS_DRILL_CACHED
        }
        DrillAction::NewAssignment if cause != KaasCause::EntryNamesDeadBroker => {
            keys::KAAS_DRILL_SAME_COORDINATOR
        }
        DrillAction::NewAssignment | DrillAction::DeletePod if are_running => {
            keys::KAAS_DRILL_RISKY_MOVE
        }
        _ => return None,
    })
}

/// Whether the group's consumers run at the end of the playback.
pub(super) fn are_running(playback: &Playback) -> bool {
    runs(playback, CONSUMERS[0].0)
}

fn runs(playback: &Playback, consumer: &str) -> bool {
    let mut own =
        playback.events().iter().rev().filter(|event| event.client.as_deref() == Some(consumer));
    own.find_map(|event| match event.what {
        EventKind::ClientStarted => Some(true),
        EventKind::ClientEnded => Some(false),
        _ => None,
    })
    .unwrap_or(false)
}

/// The error says why the action changes nothing in the model.
fn steps_of(
    action: DrillAction,
    playback: &Playback,
    at: Millis,
) -> Option<Result<Vec<Value>, Key>> {
    let simulation = playback.state_at(playback.len());
    let coordinator = simulation.system().kaas().ok()?.file_view()?.coordinator(GROUP)?;
    let is_ready = VolumeSnapshot::at(playback, at)?.extras.is_ready(coordinator) == Some(true);
    let is_running = simulation
        .snapshot()
        .brokers
        .iter()
        .any(|broker| &*broker.id == coordinator && broker.health != Health::Dead);
    let earlier = playback.state_at(playback.frames_by(EARLIER));
    let saved = earlier.system().kaas().ok()?.file_text(OFFSETS_FILE)?;
    let (running, stopped): (Vec<_>, Vec<_>) =
        CONSUMERS.into_iter().partition(|(id, ..)| runs(playback, id));
    Some(match (action, are_running(playback)) {
        (DrillAction::StopConsumers, _) if running.is_empty() => {
            Err(keys::KAAS_DRILL_ALREADY_STOPPED)
        }
        (DrillAction::StopConsumers, _) => Ok(incident::stop(at, running)),
        (DrillAction::StartConsumers, _) if stopped.is_empty() => {
            Err(keys::KAAS_DRILL_ALREADY_RUNNING)
        }
        (DrillAction::StartConsumers, _) => Ok(incident::start(at, stopped)),
        (DrillAction::RestoreOffsets, true) => Err(keys::KAAS_DRILL_NOT_EMPTY),
        (DrillAction::RestoreOffsets, false) if !is_ready => Err(keys::KAAS_DRILL_NO_COORDINATOR),
        (DrillAction::RestoreOffsets, false) if damage(playback, at).is_some() => {
            Err(keys::KAAS_DRILL_UNREADABLE)
        }
        (DrillAction::RestoreOffsets, false) => Ok(vec![restore(at, coordinator, &saved)?]),
        (DrillAction::PutFileBack, _) => {
            Ok(vec![json!({"at": at, "cluster": "putFile", "path": OFFSETS_FILE, "text": &*saved})])
        }
        (DrillAction::DeletePod, _) if !is_running => Err(keys::KAAS_DRILL_POD_PENDING),
        (DrillAction::DeletePod, _) => Ok(vec![
            on_broker(at, "shutdown", coordinator),
            on_broker(at, "heal", coordinator),
            on_broker(at + POD_START_MS, "restart", coordinator),
        ]),
        (DrillAction::NewAssignment, _) => Ok(vec![json!({"at": at, "cluster": "recompute"})]),
        (DrillAction::RepairApi, _) => Err(keys::KAAS_DRILL_NOT_MODELLED),
    })
}

/// Commits all offsets of a file.
fn restore(at: Millis, broker: &str, file: &str) -> Option<Value> {
    let file: Value = serde_json::from_str(file).ok()?;
    let offset = |index| {
        let stored = file.get("offsets")?.get(format!("{TOPIC}/{index}"))?;
        Some((index, stored.as_u64()?))
    };
    let offsets: Vec<_> = (0..PARTITIONS).map(offset).collect::<Option<_>>()?;
    Some(incident::commit(at, broker, &offsets))
}
