//! Long work that yields to the browser, shows its progress and can be cancelled.

use std::cell::{Cell, RefCell};
use std::ops::ControlFlow;
use std::rc::Rc;

use gloo::timers::callback::Interval;
use js_sys::Date;
use orrery_model::base::duration;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t};
use crate::app::notice;
use crate::app::signal::{Signal, use_signal};
use crate::platform::browser;
use crate::tools::Steps;
use crate::widgets::same::Same;

/// Why a task ended without a result.
#[derive(Debug, PartialEq, Eq)]
pub enum TaskError {
    Cancelled,
    /// A message for the user.
    Failed(String),
}

impl From<String> for TaskError {
    fn from(message: String) -> Self {
        Self::Failed(message)
    }
}

pub type TaskResult<T> = Result<T, TaskError>;

/// The handle with which running work reports its progress.
#[derive(Default)]
pub struct Task {
    /// When it last yielded. `None` for a task that never does.
    yielded_at: Cell<Option<f64>>,
    is_cancelled: Cell<bool>,
    is_shown: Cell<bool>,
    phase: Cell<Option<Key>>,
    /// Items done and their total, which is 0 if it is unknown.
    counts: Cell<(usize, usize)>,
    details: RefCell<Vec<String>>,
}

thread_local! {
    static RUNNING: Signal<Vec<Same<Task>>> = Signal::default();
}

/// Starts a task and shows its error, if any, as a notice.
pub fn spawn(work: impl AsyncFnOnce(&Task) -> TaskResult<()> + 'static) -> Rc<Task> {
    let task = Same::new(Task::default());
    task.yielded_at.set(Some(Date::now()));
    RUNNING.with(|running| running.set([running.get(), vec![task.clone()]].concat()));
    let handle = task.0.clone();
    wasm_bindgen_futures::spawn_local(async move {
        if let Err(TaskError::Failed(message)) = work(&task).await
            && task.check().is_ok()
        {
            notice::error(message);
        }
        task.unregister();
    });
    handle
}

impl Task {
    /// Names what the task does from now on.
    pub fn begin(&self, phase: Key) {
        self.phase.set(Some(phase));
        self.counts.set((0, 0));
    }

    /// Reports progress, then calls [`Self::pause`].
    pub async fn advance(&self, done: usize, total: usize) -> TaskResult<()> {
        self.counts.set((done, total));
        self.pause().await
    }

    /// Yields if the task has used up its time slice.
    pub async fn pause(&self) -> TaskResult<()> {
        if self.yielded_at.get().is_some_and(|then| Date::now() - then > SLICE_MS) {
            browser::yield_now().await;
            self.yielded_at.set(Some(Date::now()));
        }
        self.check()
    }

    /// Waits until the progress is on screen. For work that takes seconds and cannot pause.
    pub async fn show(&self) -> TaskResult<()> {
        if self.yielded_at.get().is_some() {
            browser::sleep(REFRESH_MS + PAINT_MS).await;
        }
        self.check()
    }

    /// Fails if the task was cancelled.
    pub fn check(&self) -> TaskResult<()> {
        if self.is_cancelled.get() { Err(TaskError::Cancelled) } else { Ok(()) }
    }

    /// Ends the task at its next pause.
    pub fn cancel(&self) {
        self.is_cancelled.set(true);
        self.unregister();
    }

    /// Whether it has run long enough for its progress to be shown.
    pub fn is_shown(&self) -> bool {
        self.is_shown.get()
    }

    /// Runs all steps, with a pause after each.
    pub async fn run<T>(&self, mut steps: Steps<'_, T>) -> TaskResult<T> {
        loop {
            match steps.step() {
                ControlFlow::Break(result) => return Ok(result),
                ControlFlow::Continue(rest) => steps = rest,
            }
            self.pause().await?;
        }
    }

    /// Shows partial results below the progress bar.
    pub fn set_details(&self, lines: Vec<String>) {
        self.details.replace(lines);
    }

    fn unregister(&self) {
        RUNNING.with(|running| {
            let mut tasks = running.get();
            tasks.retain(|task| !std::ptr::eq(&**task, self));
            running.set(tasks);
        });
    }
}

/// Runs a task to its end without a browser.
#[cfg(any(test, fuzzing))]
pub fn block_on<T>(work: impl AsyncFnOnce(&Task) -> TaskResult<T>) -> TaskResult<T> {
    use std::task::{Context, Poll, Waker};

    let task = Task::default();
    match std::pin::pin!(work(&task)).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("the task waits for a browser"),
    }
}

#[derive(PartialEq, Properties)]
pub struct ProgressProps {
    /// The virtual time that the document has reached, while it computes a large edit.
    pub simulated_ms: Option<u64>,
    /// Cancels that computation.
    pub on_cancel: Callback<()>,
}

/// Shows the progress of work that takes more than a moment.
#[component]
pub fn Progress(props: &ProgressProps) -> Html {
    let task = use_signal(&RUNNING).pop();
    let is_busy = task.is_some() || props.simulated_ms.is_some();
    let is_shown = use_state(|| false);
    use_effect_with((is_busy, is_shown.setter()), |(is_busy, is_shown)| {
        is_shown.set(false);
        let is_shown = is_shown.clone();
        let refresh = is_busy.then(|| Interval::new(REFRESH_MS, move || is_shown.set(true)));
        move || drop(refresh)
    });
    html! {
        <div id="progress" aria-busy={is_busy.to_string()}>
            if is_busy && *is_shown {
                <section class="card stack progress-card" aria-label={t(keys::SHELL_PROGRESS)}>
                    if let Some(task) = task {
                        { task_progress(task) }
                    } else if let Some(ms) = props.simulated_ms {
                        <div class="row">
                            <p class="grow">{ say(keys::SHELL_SIMULATING).count("seconds", duration::seconds_passed(ms)).text() }</p>
                            <button type="button" class="btn small" onclick={props.on_cancel.reform(|_| ())}>{ t(keys::COMMON_CANCEL) }</button>
                        </div>
                        <progress aria-label={t(keys::SHELL_PROGRESS)} />
                    }
                </section>
            }
        </div>
    }
}

fn task_progress(task: Same<Task>) -> Html {
    task.is_shown.set(true);
    let phase = t(task.phase.get().unwrap_or(keys::SHELL_OPENING));
    let (done, total) = task.counts.get();
    let details = task.details.borrow().clone();
    html! {
        <>
            <div class="row">
                <b class="grow" role="status">{ &phase }</b>
                if total > 0 {
                    { say(keys::SHELL_DONE_OF).count("done", done).count("total", total).text() }
                } else if done > 0 {
                    { orrery_model::base::messages::grouped(done as u64) }
                }
                <button type="button" class="btn small" onclick={move |_| task.cancel()}>{ t(keys::COMMON_CANCEL) }</button>
            </div>
            <progress aria-label={phase} max={total.max(1).to_string()} value={(total > 0).then(|| done.to_string())} />
            for line in details { <p class="hint">{ line }</p> }
        </>
    }
}

/// How long a task may keep the browser from handling input.
const SLICE_MS: f64 = 15.0;
/// The delay before progress appears, and between its updates.
const REFRESH_MS: u32 = 400;
/// Time for the browser to render a change.
pub const PAINT_MS: u32 = 100;
