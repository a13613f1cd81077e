//! One component a file. Each gets the shared state and the dispatcher, nothing else.

pub mod app;
mod card;
mod chart;
mod chip;
mod choice;
mod claims;
mod compare;
mod dense;
mod editors;
mod flights;
mod header;
mod health;
mod help;
mod inspector;
mod keyboard;
mod lessons;
mod menu;
mod more;
mod palette;
mod prove;
mod requests;
mod rows;
mod scenarios;
mod selection;
mod send;
mod several;
mod share;
mod snapshot;
mod stage;
mod story;
mod table;
mod timeline;
mod trails;

use yew::prelude::*;

use crate::same::Same;
use crate::state::{Action, State};

/// What every component gets.
#[derive(Clone, PartialEq, Properties)]
pub struct Shared {
    /// The state of the page.
    pub state: Handle,
    /// Where actions go; never changes.
    pub dispatch: UseReducerDispatcher<State>,
}

/// The state, compared by pointer.
pub type Handle = Same<State>;

impl Shared {
    /// A callback that dispatches one action, whatever the event says.
    pub fn on<E: 'static>(&self, action: Action) -> Callback<E> {
        let dispatch = self.dispatch.clone();
        Callback::from(move |_| dispatch.dispatch(action.clone()))
    }

    /// A callback that makes an action out of the event.
    pub fn map<E: 'static>(&self, action: impl Fn(E) -> Action + 'static) -> Callback<E> {
        let dispatch = self.dispatch.clone();
        Callback::from(move |event| dispatch.dispatch(action(event)))
    }
}
