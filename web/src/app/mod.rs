//! The document, its links and storage, and the state that all views share.

pub mod demo;
pub mod events;
pub mod examples;
pub mod keep;
pub mod link;
pub mod messages;
pub mod model;
pub mod names;
pub mod open;
pub mod player;
pub mod share;
pub mod shell;
pub mod state;
pub mod text;
pub mod view_state;

use yew::prelude::*;

use crate::app::state::{Action, State};
use crate::widgets::same::Same;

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
