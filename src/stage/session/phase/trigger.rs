//! The timer or request behind an event.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::event::{Cause, Event, EventKind};

use crate::keys;

/// What caused an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// A timer expired.
    Timer(Timer),
    /// A request arrived.
    Request {
        /// Its API.
        api: ApiKey,
        /// The simulated consumer that sent it, if any.
        client: Option<Arc<str>>,
    },
}

impl Trigger {
    /// The cause of the event with this index.
    #[must_use]
    pub fn of(events: &[Event], index: usize) -> Option<Self> {
        let (earlier, later) = events.split_at_checked(index)?;
        let event = later.first()?;
        let Cause::Request { request } = &event.because else {
            return event.because.timer().map(Self::Timer);
        };
        let api = |other: &Event| match &other.what {
            EventKind::Answered { request: id, api, .. } if id == request => *api,
            EventKind::Parked { request: id, api } if id == request => Some(*api),
            _ => None,
        };
        let is_simultaneous = |other: &&Event| other.at == event.at;
        let later = later.iter().take_while(is_simultaneous);
        let earlier = earlier.iter().rev().take_while(is_simultaneous);
        Some(Self::Request {
            api: later.chain(earlier).find_map(api)?,
            client: request.rsplit_once('/').map(|(client, _)| client.into()),
        })
    }

    /// The name of the request, or of the timer.
    #[must_use]
    pub fn label(&self) -> Message {
        match self {
            Self::Timer(timer) => {
                Message::new(keys::PHASE_TRIGGER_TIMER).with("timer", timer.as_str())
            }
            Self::Request { api, .. } => {
                Message::new(keys::PHASE_TRIGGER_REQUEST).with("api", api.as_str())
            }
        }
    }
}
