//! Feeds a whole scenario to a simulation. See docs/SCENARIO.md, Time.

use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::sim::{Observer, Simulation};

use super::apply::AppliedStep;
use crate::Scenario;
use crate::step::{Action, Step};

/// Observes a scenario step by step.
pub(super) trait StepObserver<'s>: Observer {
    /// Whether it must see the cluster after every single change.
    fn needs_intermediate_states(&self) -> bool;

    /// Whether it reads the state or the response as part of this step.
    fn reads_result(&self, step: &Step) -> bool {
        matches!(&step.action, Action::Request(request) if request.expected.is_some())
    }

    /// The next time between steps at which it wants [`StepObserver::sample`] to be called.
    fn next_sample(&self, _simulation: &Simulation) -> Option<Millis> {
        None
    }

    /// Called once everything that is due at the requested time has run.
    fn sample(&mut self, _simulation: &Simulation) {}

    /// Called after each step. An error ends the run.
    fn after_step(
        &mut self,
        index: usize,
        step: &'s Step,
        applied: AppliedStep,
        simulation: &Simulation,
    ) -> Result<(), Message>;

    /// The time up to which it wants to observe, if that may be after the last step.
    fn observes_until(&self) -> Option<Millis> {
        None
    }
}

/// Why a run ended early.
pub(super) struct Aborted {
    pub(super) step: usize,
    pub(super) reason: Message,
}

/// Applies every step at its time.
pub(super) fn play<'s>(
    scenario: &'s Scenario,
    simulation: &mut Simulation,
    observer: &mut impl StepObserver<'s>,
) -> Result<(), Aborted> {
    let aborted = |step| move |error: ModelError| Aborted { step, reason: error.message() };
    let mut index = 0;
    while let Some(step) = scenario.steps.get(index) {
        advance(step.at, simulation, observer).map_err(aborted(index))?;
        let applied = scenario.apply_step(index, simulation, Some(observer));
        // A limit stops the run, where another error only rejects its step.
        simulation.check_size().map_err(aborted(index))?;
        let consumed = applied.steps;
        if observer.reads_result(step) {
            // Reading the result counts as a step of its own, so timers that are due run first.
            simulation.advance_observed(step.at, Some(observer)).map_err(aborted(index))?;
        }
        observer
            .after_step(index, step, applied, simulation)
            .map_err(|reason| Aborted { step: index, reason })?;
        index += consumed;
    }
    match observer.observes_until() {
        Some(end) if end > simulation.now() => {
            advance(end, simulation, observer).map_err(aborted(index))
        }
        _ => Ok(()),
    }
}

fn advance<'s>(
    time: Millis,
    simulation: &mut Simulation,
    observer: &mut impl StepObserver<'s>,
) -> Result<(), ModelError> {
    simulation.keep_intermediate_states(observer.needs_intermediate_states());
    while let Some(next) = observer.next_sample(simulation).filter(|next| *next <= time) {
        simulation.advance_observed(next, Some(observer))?;
        observer.sample(simulation);
    }
    simulation.advance_observed(time, Some(observer))
}
