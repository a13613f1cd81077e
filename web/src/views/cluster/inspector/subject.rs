//! The props that the inspector's sections share.

use std::sync::Arc;

use orrery_model::sim::{Simulation, System};
use orrery_scenario::Playback;
use orrery_session::Run;
use yew::prelude::*;

use crate::app::document::DocumentAction;
use crate::widgets::same::SameArc;

/// A group or broker in one system. It stays equal while the clock runs between two frames.
#[derive(Clone, Properties)]
pub struct Subject {
    pub id: Arc<str>,
    pub run: Run,
    /// The virtual time, unless the document is playing.
    pub paused_at: Option<u64>,
    pub on_action: Callback<DocumentAction>,
}

impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
            && Arc::ptr_eq(self.run.simulation(), other.run.simulation())
            && Arc::ptr_eq(self.run.playback(), other.run.playback())
            && self.paused_at == other.paused_at
            && self.on_action == other.on_action
    }
}

impl Subject {
    pub fn system(&self) -> &System {
        self.run.simulation().system()
    }

    /// The dependency of a value that is the same at every position.
    pub fn playback(&self) -> SameArc<Playback> {
        SameArc(self.run.playback().clone())
    }

    /// The simulation including the heartbeats since the last frame, which move session deadlines.
    pub fn up_to_date(&self) -> Arc<Simulation> {
        let at_frame = self.run.simulation();
        let advanced = self.paused_at.filter(|now| *now > at_frame.now()).and_then(|now| {
            let mut simulation = Simulation::clone(at_frame);
            simulation.advance_to(now).ok()?;
            Some(Arc::new(simulation))
        });
        advanced.unwrap_or_else(|| at_frame.clone())
    }

    /// A callback that sends `action` on any event.
    pub fn act<E: 'static>(&self, action: impl Into<DocumentAction>) -> Callback<E> {
        let action = action.into();
        self.on_action.reform(move |_| action.clone())
    }

    /// A callback that pauses at a position of this system's playback.
    pub fn seek(&self, position: u32) -> Callback<MouseEvent> {
        self.act(DocumentAction::SeekFrame(self.run.flavor(), position))
    }
}
