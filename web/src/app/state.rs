//! The state that all views share: document, route and preferences.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::app::preferences::Preferences;
use crate::app::route::{Navigation, Route};
use crate::app::{Open, notice};

#[derive(Clone, PartialEq)]
pub struct State {
    pub document: Document,
    pub route: Route,
    pub preferences: Preferences,
}

pub enum Action {
    Document(DocumentAction),
    Navigate(Navigation),
    Open(Open),
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            Action::Document(action) => match self.document.apply(action) {
                Ok(document) => next.document = document,
                Err(message) => notice::error(message),
            },
            Action::Navigate(navigation) => next.route = self.route.after(navigation),
            Action::Open(open) => (next.document, next.route) = (open.document, open.route),
        }
        if next == *self { self } else { Rc::new(next) }
    }
}
