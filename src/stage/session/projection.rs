//! Turns the actions of a session into a scenario for one system.

use std::ops::Range;

use orrery_model::base::messages::Message;
use orrery_scenario::written::{ClusterStep, WrittenStep};
use orrery_scenario::{Flavor, Scenario, ScenarioBuilder, ScenarioError, equivalent_step};

use super::action::is_mode_switch;
use super::origin::Origin;
use super::real_members::Stopped;
use super::script::Script;
use super::{ActionKind, SessionError};
use crate::keys;

/// Relates actions to the steps of their scenario.
#[derive(Debug, Default)]
pub(super) struct Projection {
    /// The steps of each action.
    pub(super) steps: Vec<Range<usize>>,
    /// The index of each action that has an invalid step, with the reason.
    pub(super) invalid: Vec<(usize, Message)>,
    /// The indexes of the edits that write `assignment.json`.
    pub(super) manual_writes: Vec<usize>,
    /// Whether the run follows a lab. Its requests then belong to no action.
    pub(super) is_live: bool,
    /// Whether it is a running or saved lab.
    pub(super) has_real_clients: bool,
    pub(super) stopped: Stopped,
}

/// Leaves out steps that the system does not have, or that an edit before them has made invalid.
pub(super) fn project(
    origin: &Origin,
    script: &Script,
    flavor: Flavor,
) -> Result<(Scenario, Projection), SessionError> {
    let is_other = flavor != origin.head.flavor;
    let head = origin.head_for(flavor, script.design);
    let mut builder = ScenarioBuilder::new(head);
    if is_other && !origin.head.setup.volume.is_empty() {
        let step = ClusterStep::add_groups(origin.start.cluster().all_groups());
        builder.push(0, &WrittenStep::from(step).into_json())?;
    }
    let mut projection = Projection::default();
    for (index, action) in script.actions.iter().enumerate() {
        projection.has_real_clients |= action.is_recorded();
        if action.is_edit
            && matches!(action.kind, ActionKind::WriteAssignment | ActionKind::Pin { .. })
        {
            projection.manual_writes.push(index);
        }
        let first = builder.len();
        let mut problem = None;
        for step in &action.steps {
            let Some(step) = equivalent_step(step, flavor, is_other) else {
                continue;
            };
            if let Err(error) = builder.push(action.at, &step)
                && (!is_mode_switch(&step) || action.steps.len() == 1)
            {
                problem.get_or_insert(reason(error, flavor));
            }
        }
        projection.invalid.extend(problem.map(|reason| (index, reason)));
        projection.steps.push(first..builder.len());
    }
    Ok((builder.finish(), projection))
}

/// Why a step is invalid. The user has not written the step, so the reason names neither its
/// command nor the field `flavor`.
fn reason(error: ScenarioError, flavor: Flavor) -> Message {
    if needs_other_system(&error) {
        Message::new(keys::SESSION_OTHER_SYSTEM)
            .with("system", flavor.name())
            .with("other", flavor.other().name())
    } else {
        SessionError::from(error).0
    }
}

impl Projection {
    pub(super) fn steps_of(&self, action: usize) -> Range<usize> {
        self.steps.get(action).cloned().unwrap_or_default()
    }
}

/// Whether a step is invalid because only the other system has it.
#[expect(clippy::disallowed_fields, reason = "the id of the key is the code of the error")]
fn needs_other_system(error: &ScenarioError) -> bool {
    let mut problems = error.problems.iter();
    problems.any(|problem| problem.message.key == keys::SCENARIO_FLAVOR_ONLY)
}
