//! Turns the steps of a scenario into edits.

use std::ops::Range;

use super::{Edit, EditHistory, request_edit};
use crate::base::error::ModelError;
use crate::scenario::play::apply::is_unreachable_broker;
use crate::scenario::{Action, Scenario};

impl EditHistory {
    /// Applies a range of steps as edits. Touches of one time become one edit, and expectations
    /// are skipped. Returns the number of other steps that have no edit, such as network faults.
    ///
    /// # Errors
    /// The simulation rejects a step. The edits before it stay.
    pub fn import(
        &mut self,
        scenario: &Scenario,
        mut steps: Range<usize>,
    ) -> Result<usize, ModelError> {
        let mut left_out = 0;
        while let Some(step) = scenario
            .steps
            .get(steps.start)
            .filter(|_| !steps.is_empty())
        {
            let edit = match &step.action {
                Action::Cluster(command) => Some(Edit::Command {
                    command: command.clone(),
                }),
                _ => request_edit(step),
            };
            let Some(edit) = edit else {
                left_out += usize::from(!matches!(
                    step.action,
                    Action::Expect(_) | Action::Answer(_)
                ));
                steps.start += 1;
                continue;
            };
            let ms = step.at.saturating_sub(self.cluster().now());
            if ms > 0 {
                self.push(Edit::Advance { ms })?;
            }
            let groups = self.touched_groups(scenario, steps.clone());
            let touch = scenario.touch_command(steps.start, self.cluster());
            if !groups.is_empty() {
                steps.start += 2 * groups.len();
                self.push(Edit::Touch { groups })?;
            } else if let Some(command) = touch.filter(|_| steps.len() >= 2) {
                steps.start += 2;
                match self.push(Edit::Command { command }) {
                    Err(error) if is_unreachable_broker(&error) => {}
                    result => result?,
                }
            } else {
                steps.start += 1;
                self.push(edit)?;
            }
        }
        Ok(left_out)
    }

    /// The groups of the due touches at the start of the range. A touch takes two steps.
    fn touched_groups(&self, scenario: &Scenario, steps: Range<usize>) -> Vec<String> {
        let cluster = self.cluster();
        steps
            .step_by(2)
            .take_while(|index| {
                scenario
                    .steps
                    .get(*index)
                    .is_some_and(|step| step.at <= cluster.now())
            })
            .map_while(|index| scenario.touch_at(index))
            .take_while(|touch| {
                touch.is_first(cluster)
                    && cluster.discover_coordinator(touch.group).as_deref() == Some(touch.broker)
            })
            .map(|touch| touch.group.to_owned())
            .collect()
    }
}
