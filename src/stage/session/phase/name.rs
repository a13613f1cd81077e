//! The few words with which a figure names the present phase, and the place where it happens.

use std::sync::Arc;

use orrery_model::base::messages::Message;

use super::PhaseKind;
use crate::{ActionKind, Run, Session};

/// The present phase of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseName {
    /// A few words.
    pub title: Message,
    /// The broker at which it happens. `None` stands for `assignment.json`.
    pub broker: Option<Arc<str>>,
    /// The consumer that acts in it.
    pub consumer: Option<Arc<str>>,
    /// Whether it passes too quickly for anything else to be read.
    pub is_brief: bool,
}

impl Session {
    /// `None` at rest. The steps of a rolling restart play too quickly for their phases, so each is named as a whole.
    #[must_use]
    pub fn phase_name(&self, run: &Run) -> Option<PhaseName> {
        let index = self.actions_started().checked_sub(1)?;
        let is_restarting = self.is_playing() && self.rolling_restart_of(index).is_some();
        let is_brief = is_restarting || self.is_playing_edit();
        let of_action = |kind: &ActionKind, coordinator| PhaseName {
            title: self.label(kind),
            broker: broker_of(kind).cloned().or(coordinator),
            consumer: match kind {
                ActionKind::Consumer { id, .. } => Some(id.clone()),
                _ => None,
            },
            is_brief,
        };
        if is_restarting {
            return Some(of_action(&self.actions().get(index)?.kind, None));
        }
        // Of two systems, only the one in which the present phase happens names it.
        let present = self.phases().get(self.phase_index()?)?;
        let phase = run.phase().filter(|own| own.position == present.position);
        let phase = phase.filter(|_| self.is_within_phases())?;
        let group = (phase.group.as_ref()).and_then(|id| run.scene().group(id));
        let coordinator = group.and_then(|group| group.coordinator.clone());
        let Some(event) = &phase.event else {
            let kind = &self.actions().get(phase.action)?.kind;
            return Some(of_action(kind, coordinator.filter(|_| phase.is_about_members)));
        };
        let broker = match phase.kind {
            PhaseKind::Election | PhaseKind::Notice | PhaseKind::Write | PhaseKind::Sweep => {
                event.broker.clone()
            }
            PhaseKind::Ignore => None,
            _ => coordinator,
        };
        Some(PhaseName {
            title: phase.plain_title()?,
            broker,
            consumer: event.client.clone().filter(|_| phase.kind != PhaseKind::State),
            is_brief,
        })
    }
}

/// The first broker that an action names.
fn broker_of(kind: &ActionKind) -> Option<&Arc<str>> {
    match kind {
        ActionKind::Kill(id)
        | ActionKind::Stop(id)
        | ActionKind::Start(id)
        | ActionKind::Drain(id)
        | ActionKind::MoveController(id) => Some(id),
        ActionKind::AddBrokers(ids) | ActionKind::RemoveBrokers(ids) => ids.first(),
        ActionKind::Pin { broker, .. } | ActionKind::Read(broker) => broker.as_ref(),
        _ => None,
    }
}
