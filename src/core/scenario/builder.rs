//! Builds a scenario in memory, one step at a time and without the size limits of a file.

use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::sim::Simulation;

use super::check::Context;
use super::error::Path;
use super::write::with_at;
use super::{Head, RunError, Scenario, ScenarioError, Step, syntax};

#[derive(Clone)]
pub struct ScenarioBuilder {
    pub context: Context,
    scenario: Scenario,
}

impl ScenarioBuilder {
    pub fn new(head: Head) -> Self {
        Self {
            context: Context::new(&head),
            scenario: Scenario { added: Vec::new(), head, steps: Vec::new(), source: None },
        }
    }

    /// Appends the step if it is valid after the earlier ones.
    pub fn push(&mut self, at: Millis, step: &Json) -> Result<(), ScenarioError> {
        let source = with_at(at, step);
        let step = syntax::step(&source, self.context.flavor, &Path::Root)?;
        let action = self.context.step(step, &source, at, &Path::Root)?;
        self.scenario.steps.push(Step { at, action, source });
        Ok(())
    }

    /// Removes the steps so far. Later steps may still refer to them.
    pub fn take_steps(&mut self) -> Vec<Step> {
        std::mem::take(&mut self.scenario.steps)
    }

    /// Applies further steps at the simulation's time, and keeps only those. After an error, the
    /// steps before it may have taken effect.
    pub fn apply(&mut self, steps: &[Json], simulation: &mut Simulation) -> Result<(), RunError> {
        self.scenario.steps.clear();
        for step in steps {
            self.push(simulation.now(), step)?;
        }
        Ok(self.scenario.apply_now(simulation)?)
    }

    pub fn steps(&self) -> &[Step] {
        &self.scenario.steps
    }

    #[expect(clippy::len_without_is_empty, reason = "no caller needs it")]
    pub const fn len(&self) -> usize {
        self.scenario.steps.len()
    }

    pub fn finish(self) -> Scenario {
        self.scenario
    }
}
