//! Lets a caller interrupt the reading of an archive.
//!
//! The readers are `async` only so that they can stop at a [`pause`] with their nested decoders
//! intact. They never wait for anything, so they need no runtime.

use std::future::poll_fn;
use std::ops::ControlFlow;
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

/// Work that runs one step at a time. Dropping it cancels the rest.
#[must_use]
pub struct Steps<'a, T>(Pin<Box<dyn Future<Output = T> + 'a>>);

impl<'a, T> Steps<'a, T> {
    pub(super) fn new(work: impl Future<Output = T> + 'a) -> Self {
        Self(Box::pin(work))
    }

    /// Runs one step. Returns the result or the remaining steps.
    pub fn step(mut self) -> ControlFlow<T, Self> {
        let mut context = Context::from_waker(Waker::noop());
        match self.0.as_mut().poll(&mut context) {
            Poll::Ready(result) => ControlFlow::Break(result),
            Poll::Pending => ControlFlow::Continue(self),
        }
    }

    /// Runs the remaining steps.
    pub fn finish(mut self) -> T {
        loop {
            match self.step() {
                ControlFlow::Break(result) => return result,
                ControlFlow::Continue(rest) => self = rest,
            }
        }
    }
}

/// Ends the current step.
pub(super) fn pause() -> impl Future<Output = ()> {
    let mut next = Poll::Pending;
    poll_fn(move |_| std::mem::replace(&mut next, Poll::Ready(())))
}
