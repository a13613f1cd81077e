//! Turns the steps of a scenario into commands of the simulation engine.

use std::sync::Arc;

use orrery_model::assignor::Assignor;
use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::leader;
use orrery_model::kaas::{self, versions};
use orrery_model::kafka;
use orrery_model::protocol::api::{self, Bytes, Response};
use orrery_model::protocol::handler;
use orrery_model::sim::{
    Command, Exchange, Observer, Progress, Retention, ScriptedRequest, Setup, Simulation, System,
};

use super::resolve::{Usage, resolve};
use crate::step::{Action, Lost, Request, Step};
use crate::value::text_of;
use crate::written::poll_variation_percent;
use crate::{Flavor, Head, Scenario, keys, wire};

/// The outcome of [`Scenario::apply_step`].
pub(super) struct AppliedStep {
    /// The number of steps consumed: two for a touch, otherwise one.
    pub(super) steps: usize,
    /// The command that took effect, if any.
    pub(super) result: Result<Option<Command>, ModelError>,
}

impl Head {
    /// Starts the cluster that this head describes. The seed defaults to the head's, then to 0.
    ///
    /// # Errors
    /// As [`Simulation::new`].
    pub fn start(&self, seed: Option<u64>) -> Result<Simulation, ModelError> {
        let seed = seed.or(self.seed).unwrap_or_default();
        let setup = match self.flavor {
            Flavor::Kaas => Setup::Kaas(kaas::command::Setup { seed, ..self.setup.clone() }),
            Flavor::Kafka => Setup::Kafka(kafka::cluster::Setup { seed, ..self.kafka.clone() }),
        };
        Simulation::new(&setup)
    }
}

async fn play<P: Progress>(
    steps: &[Step],
    simulation: &mut Simulation,
    progress: &P,
) -> Result<(), P::Error> {
    for step in steps {
        simulation.run_to(step.at, progress).await?;
        step.apply(simulation, None)?;
    }
    Ok(())
}

impl Scenario {
    /// Starts the cluster that the head describes, under all of its rules.
    pub fn start(&self, seed: Option<u64>) -> Result<Simulation, ModelError> {
        self.head.start(seed)
    }

    /// Plays all steps. Returns the state at `time`, before the steps of that time, and the final
    /// state. Each holds the events of its own part of the run.
    pub async fn play_across<P: Progress>(
        &self,
        time: Millis,
        retention: Retention,
        progress: &P,
    ) -> Result<[Simulation; 2], P::Error> {
        let mut simulation = self.start(None)?;
        simulation.set_retention(retention);
        let (earlier, later) =
            self.steps.split_at(self.steps.partition_point(|step| step.at < time));
        play(earlier, &mut simulation, progress).await?;
        simulation.run_to(time, progress).await?;
        let before = simulation.clone();
        simulation.drain_events();
        play(later, &mut simulation, progress).await?;
        Ok([before, simulation])
    }

    /// Applies all steps at the simulation's current time, each with the timers that it makes due.
    pub(crate) fn apply_now(&self, simulation: &mut Simulation) -> Result<(), ModelError> {
        let mut index = 0;
        while index < self.steps.len() {
            let applied = self.apply_step(index, simulation, None);
            index += applied.steps;
            applied.result?;
            simulation.advance_to(simulation.now())?;
        }
        Ok(())
    }

    /// Applies the step at `index` at the simulation's current time.
    pub(super) fn apply_step(
        &self,
        index: usize,
        simulation: &mut Simulation,
        observer: Option<&mut (dyn Observer + '_)>,
    ) -> AppliedStep {
        if let Ok(cluster) = simulation.system().kaas()
            && let Some(touch) = self.touch_command(index, cluster).map(Command::Kaas)
        {
            let result = match simulation.apply_observed(&touch, observer) {
                Err(error) if is_unreachable_broker(&error) => Ok(None),
                result => result.map(|()| Some(touch)),
            };
            return AppliedStep { steps: 2, result };
        }
        let step = self.steps.get(index);
        let result = step.map_or(Ok(None), |step| step.apply(simulation, observer));
        AppliedStep { steps: 1, result }
    }

    /// The command for the two steps from `index`, if they are a touch that no member can notice.
    pub(super) fn touch_command(
        &self,
        index: usize,
        cluster: &kaas::cluster::Cluster,
    ) -> Option<kaas::command::Command> {
        let touch = self.touch_at(index).filter(|touch| touch.is_first(cluster))?;
        Some(kaas::command::Command::Touch {
            group: touch.group.to_owned(),
            broker: Some(touch.broker.to_owned()),
        })
    }
}

/// Whether a touch failed only because its broker is down. In a scenario that is a closed
/// connection and not an error.
pub(super) const fn is_unreachable_broker(error: &ModelError) -> bool {
    matches!(error, ModelError::BrokerDown { .. } | ModelError::UnknownBroker { .. })
}

impl Step {
    /// Applies the step at the simulation's time, and returns its command.
    pub fn apply(
        &self,
        simulation: &mut Simulation,
        observer: Option<&mut (dyn Observer + '_)>,
    ) -> Result<Option<Command>, ModelError> {
        (self.action).apply(poll_variation_percent(&self.source), simulation, observer)
    }
}

impl Action {
    /// Applies the action and returns its command. An expectation has none. A `start` step
    /// gives its [`poll_variation_percent`].
    pub fn apply(
        &self,
        percent: u32,
        simulation: &mut Simulation,
        observer: Option<&mut (dyn Observer + '_)>,
    ) -> Result<Option<Command>, ModelError> {
        let command = match self {
            Self::Cluster(command) => Command::Kaas(command.clone()),
            Self::Kafka(command) => Command::Kafka(command.clone()),
            Self::Client { id, command } => {
                Command::Client { id: id.clone(), command: command.clone() }
            }
            Self::NetworkFault(fault) => Command::NetworkFault(fault.clone()),
            Self::Heal(between) => Command::Heal(between.clone()),
            Self::Request(request) => {
                let request = scripted_request(request, simulation)
                    .map_err(|reason| ModelError::InvalidRequestStep { reason })?;
                Command::Request(Box::new(request))
            }
            Self::Expect(_) | Self::Answer(_) => return Ok(None),
        };
        simulation.apply_varying(&command, percent, observer)?;
        Ok(Some(command))
    }
}

/// Builds the typed request, with values from earlier responses in place of its references.
fn scripted_request(step: &Request, simulation: &Simulation) -> Result<ScriptedRequest, Message> {
    let body = resolve(&step.body, Usage::RequestBody, simulation)?;
    crate::check_resolved(step, &body)?;
    let mut request = wire::request(&step.rpc, step.version, &body).ok_or_else(|| {
        Message::new(keys::REQUEST_COMMAND_LATER).with("command", step.rpc.as_str())
    })?;
    if let (api::Request::SyncGroup(sync), Some((assignor, join))) =
        (&mut request, &step.leader_assignor)
    {
        sync.assignments = leader_assignments(*assignor, join, simulation)?;
    }
    let version = i16::try_from(step.version).unwrap_or(i16::MAX);
    let negotiates = step.negotiates_version && matches!(simulation.system(), System::Kaas(_));
    Ok(ScriptedRequest {
        negotiated_version: negotiates.then(|| versions::negotiate(&request, version)),
        message: handler::RequestEnvelope {
            broker: Arc::from(step.broker.as_str()),
            name: step.name.as_deref().map(Arc::from),
            version,
            client_id: Arc::from(step.client_id.as_str()),
            request,
            delay_ms: step.request_delay_ms,
        },
        group: text_of(&body, "groupId").map(Arc::from),
        drop_request: step.lose == Some(Lost::Request),
        drop_response: step.lose == Some(Lost::Answer),
        response_delay_ms: step.answer_delay_ms,
    })
}

/// Runs the assignor on the named JoinGroup's response, as the group leader does.
fn leader_assignments(
    assignor: Assignor,
    join: &str,
    simulation: &Simulation,
) -> Result<Vec<(Arc<str>, Bytes)>, Message> {
    let response = simulation.network().exchange(join).and_then(Exchange::response);
    let Some(Response::JoinGroup(joined)) = response else {
        return Ok(Vec::new());
    };
    leader::assignments(assignor, joined, simulation.cluster().partition_counts()).map_err(
        |exception| {
            Message::new(keys::SCENARIO_RUN_LEADER_FAILS).with("exception", exception.as_str())
        },
    )
}
