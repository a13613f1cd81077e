//! A value that background work sets and one component shows.

use std::cell::RefCell;
use std::thread::LocalKey;

use yew::prelude::*;

/// A value with at most one subscriber.
#[derive(Default)]
pub struct Signal<T> {
    value: RefCell<T>,
    subscriber: RefCell<Option<UseForceUpdateHandle>>,
}

impl<T: Clone + PartialEq> Signal<T> {
    pub fn get(&self) -> T {
        self.value.borrow().clone()
    }

    /// Sets the value and, if it changed, renders the subscriber.
    pub fn set(&self, value: T) {
        if self.value.replace(value) != *self.value.borrow()
            && let Some(subscriber) = &*self.subscriber.borrow()
        {
            subscriber.force_update();
        }
    }
}

/// Subscribes the component and returns the current value.
#[hook]
pub fn use_signal<T>(signal: &'static LocalKey<Signal<T>>) -> T
where
    T: Clone + PartialEq + 'static,
{
    let subscriber = use_force_update();
    signal.with(|signal| {
        signal.subscriber.replace(Some(subscriber));
        signal.get()
    })
}
