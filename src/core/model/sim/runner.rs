//! Runs a simulation until a time or a condition.
//!
//! The functions are `async` only so that a caller can suspend or cancel them. They need no runtime.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use super::Simulation;
use crate::base::error::ModelError;
use crate::base::time::Millis;

impl Simulation {
    /// Runs the deadlines that are due by `limit` until `is_done` holds, and returns whether it does.
    /// The clock stays at the last deadline.
    pub async fn run_until<P: Progress>(
        &mut self,
        limit: Millis,
        progress: &P,
        mut is_done: impl FnMut(&mut Self) -> Result<bool, ModelError>,
    ) -> Result<bool, P::Error> {
        while !is_done(self)? {
            if !self.step(limit)? {
                return Ok(false);
            }
            progress.step().await?;
        }
        Ok(true)
    }

    /// [`Self::advance_to`], with progress.
    pub async fn run_to<P: Progress>(
        &mut self,
        time: Millis,
        progress: &P,
    ) -> Result<(), P::Error> {
        if !self.clients().is_empty() {
            let never = |simulation: &mut Self| simulation.check_reachable(time).map(|()| false);
            self.run_until(time, progress, never).await?;
        }
        Ok(self.advance_to(time)?)
    }
}

/// Observes a long computation, such as a plan.
pub trait Progress {
    /// Why the computation ends early.
    type Error: From<ModelError>;

    /// Called at each simulated step. The total is not known in advance. An error ends the computation.
    fn step(&self) -> impl Future<Output = Result<(), Self::Error>>;
}

/// Never suspends or cancels.
pub struct Uninterrupted;

impl Progress for Uninterrupted {
    type Error = ModelError;

    async fn step(&self) -> Result<(), ModelError> {
        Ok(())
    }
}

/// Calls a function at each step, and never suspends or cancels.
pub struct Reporting<'f>(pub &'f dyn Fn());

impl Progress for Reporting<'_> {
    type Error = ModelError;

    async fn step(&self) -> Result<(), ModelError> {
        (self.0)();
        Ok(())
    }
}

/// Runs work that never suspends, and so completes in the first poll.
pub fn complete<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Poll::Ready(result) = work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}
