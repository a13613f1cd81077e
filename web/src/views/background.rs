//! Calculations that yield to the browser, show their progress and can be cancelled.

use std::cell::Cell;
use std::rc::Rc;

use orrery_model::base::error::ModelError;
use orrery_model::sim::Progress;
use yew::prelude::*;

use crate::app::messages::{keys, t, tell};
use crate::app::progress::{self, Task, TaskError, TaskResult};
use crate::platform::browser;
use crate::widgets::same::Same;

/// A value, or the message that says why there is none.
type Outcome<T> = Result<Same<T>, String>;

/// Computes a value whenever `inputs` change. Returns the latest outcome, and whether a newer one
/// is pending.
#[hook]
pub fn use_background<I, T, F>(inputs: I, compute: F) -> (Option<Outcome<T>>, bool)
where
    I: Clone + PartialEq + 'static,
    T: 'static,
    F: AsyncFnOnce(&I, &Task) -> TaskResult<T> + 'static,
{
    let latest = use_state(|| None::<(I, Outcome<T>)>);
    let is_pending = latest.as_ref().is_none_or(|(used, _)| *used != inputs);
    let setter = latest.setter();
    use_effect_with(inputs, move |inputs| {
        let inputs = inputs.clone();
        let setter = Rc::new(setter);
        let while_current = Rc::downgrade(&setter);
        let task = progress::spawn(async move |task| {
            task.begin(keys::PLAN_WORKING);
            browser::yield_now().await;
            let outcome = compute(&inputs, task).await;
            if let Some(setter) = while_current.upgrade() {
                setter.set(Some((inputs, outcome.map(Same::new).map_err(describe))));
            }
            Ok(())
        });
        move || {
            drop(setter);
            task.cancel();
        }
    });
    (latest.as_ref().map(|(_, outcome)| outcome.clone()), is_pending)
}

fn describe(error: TaskError) -> String {
    match error {
        TaskError::Cancelled => t(keys::PLAN_CANCELLED),
        TaskError::Failed(message) => message,
    }
}

/// Reports the number of simulated steps to a task.
pub struct StepCounter<'a> {
    task: &'a Task,
    steps: Cell<usize>,
}

impl<'a> StepCounter<'a> {
    pub fn new(task: &'a Task) -> Self {
        task.begin(keys::PLAN_SIMULATING);
        Self { task, steps: Cell::new(0) }
    }
}

impl Progress for StepCounter<'_> {
    type Error = TaskError;

    async fn step(&self) -> TaskResult<()> {
        self.steps.set(self.steps.get() + 1);
        self.task.advance(self.steps.get(), 0).await
    }
}

impl From<ModelError> for TaskError {
    fn from(error: ModelError) -> Self {
        Self::Failed(tell(&error.message()))
    }
}
