//! Hand-written requests: defaults for their fields, validation and the predicted response.

mod defaults;
mod form;
mod members;
mod script;

use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::Response;
use orrery_model::protocol::handler::ResponseEnvelope;
use orrery_model::sim::{Simulation, System, Uninterrupted, complete};
use orrery_scenario::{Action, Flavor, Playback, Request, StepParser};

pub use form::{Draft, FieldError, Form, FormField};
pub use members::Member;
pub use script::Script;

use crate::keys;

const GROUP_HEARTBEAT: &str = "ConsumerGroupHeartbeat";
/// How far ahead a prediction looks: twice the default rebalance timeout.
const PREDICTION_MS: Millis = 600_000;
/// Bounds the work of one prediction in a cluster with thousands of consumers.
const PREDICTION_DEADLINES_MAX: u32 = 20_000;

/// A copy of a simulation at the position where a request is to be sent.
#[derive(Clone, Debug)]
pub struct Composer {
    flavor: Flavor,
    simulation: Simulation,
    parser: StepParser,
    /// The requests of earlier steps.
    sent: Vec<Arc<Request>>,
    /// The highest N of any request named `rN`, including later ones.
    last_number: u32,
}

/// What a request would get if no other step followed.
#[derive(Clone, Debug)]
pub enum Prediction {
    /// The response, and the cluster after it.
    Response(Box<ResponseEnvelope>, System),
    /// No response by this virtual time.
    Pending(Millis),
    /// The network drops the request.
    Lost,
}

impl Composer {
    /// Prepares to send requests after `frames` frames, at time `now`.
    ///
    /// # Errors
    /// Reaching `now` exceeds a limit.
    pub fn new(playback: &Playback, frames: u32, now: Millis) -> Result<Self, Message> {
        let scenario = playback.scenario();
        let mut simulation = playback.state_at(frames);
        simulation.advance_to(now.max(simulation.now())).map_err(|error| error.message())?;
        let mut parser = StepParser::new(&scenario.head);
        parser.add_brokers(simulation.cluster().all_brokers());
        parser.set_topics(
            simulation.cluster().partition_counts().iter().map(|(topic, count)| (topic, *count)),
        );
        let mut composer = Self {
            flavor: scenario.head.flavor,
            simulation,
            parser,
            sent: Vec::new(),
            last_number: 0,
        };
        for (index, frame) in (0..).zip(playback.frames()) {
            let step = frame.step.and_then(|step| scenario.steps.get(usize_of(step)));
            if let Some(Action::Request(request)) = step.map(|step| &step.action) {
                composer.reserve_name(request);
                if index < frames {
                    composer.remember(request);
                }
            }
        }
        Ok(composer)
    }

    /// The system that receives the requests.
    #[must_use]
    pub const fn flavor(&self) -> Flavor {
        self.flavor
    }

    /// The state before the next request.
    #[must_use]
    pub const fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    /// Tries a request on a copy of the simulation.
    ///
    /// # Errors
    /// The simulation rejects the request, for example for a reference without a value.
    pub fn predict(&self, request: &Request) -> Result<Prediction, Message> {
        let mut trial = self.simulation.clone();
        let Some(id) = send(&mut trial, request)? else {
            return Ok(Prediction::Lost);
        };
        let waited_until = run_until_response(&mut trial, id)?;
        let response = trial.drain_responses().into_iter().find(|envelope| envelope.request == id);
        Ok(response.map_or(Prediction::Pending(waited_until), |response| {
            Prediction::Response(Box::new(response), trial.system().clone())
        }))
    }

    /// When the latest pending hand-written request gets its response, if it does.
    #[must_use]
    pub fn next_response_at(&self) -> Option<Millis> {
        let id = self
            .simulation
            .network()
            .requests()
            .rfind(|sent| sent.is_scripted && sent.error.is_none())?
            .id;
        let mut trial = self.simulation.clone();
        let at = run_until_response(&mut trial, id).ok()?;
        has_response(&trial, id).then_some(at)
    }

    fn reserve_name(&mut self, request: &Request) {
        let number = request.name.as_ref().and_then(|name| name.strip_prefix('r')?.parse().ok());
        self.last_number = self.last_number.max(number.unwrap_or_default());
    }

    fn remember(&mut self, request: &Request) {
        self.parser.remember(request);
        self.sent.push(Arc::new(request.clone()));
    }

    fn response_to(&self, request: &Request) -> Option<&Response> {
        self.simulation.network().exchange(request.name.as_ref()?)?.response()
    }

    fn parse(&self, step: &Json) -> Result<Request, Vec<FieldError>> {
        let error = |path: String, message| Err(vec![FieldError { path, position: None, message }]);
        if let Some(field) =
            ["at", "response", "pending"].into_iter().find(|field| step.get(field).is_some())
        {
            return error(
                format!("$.{field}"),
                Message::new(keys::REQUEST_SENT_NOW).with("field", field),
            );
        }
        match self.parser.parse(step).map_err(FieldError::all)? {
            Action::Request(request) => Ok(*request),
            _ => error(
                "$".to_owned(),
                Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "request"),
            ),
        }
    }
}

/// Sends a request and returns its id, or `None` if the network drops it.
fn send(simulation: &mut Simulation, request: &Request) -> Result<Option<u64>, Message> {
    let last = |simulation: &Simulation| {
        Some(simulation.network().requests().rfind(|sent| sent.is_scripted)?.id)
    };
    let before = last(simulation);
    Action::Request(Box::new(request.clone()))
        .apply(0, simulation, None)
        .map_err(|error| error.message())?;
    Ok(last(simulation).filter(|id| Some(*id) != before))
}

fn has_response(simulation: &Simulation, id: u64) -> bool {
    simulation.network().request(id).is_some_and(|sent| sent.error.is_some())
}

/// Runs until a request has its response or a limit is reached. Returns the time covered.
fn run_until_response(simulation: &mut Simulation, id: u64) -> Result<Millis, Message> {
    let horizon = simulation.now().saturating_add(PREDICTION_MS);
    let mut budget = 0..PREDICTION_DEADLINES_MAX;
    let is_done = |simulation: &mut Simulation| {
        simulation.drain_events();
        Ok(has_response(simulation, id) || budget.next().is_none())
    };
    let stopped = complete(simulation.run_until(horizon, &Uninterrupted, is_done));
    if !stopped.map_err(|error| error.message())? {
        return Ok(horizon);
    }
    Ok(simulation.now())
}
