//! The state that all views share: document, route and preferences.

use orrery_session::Edit;
use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::app::history::Source;
use crate::app::notice;
use crate::app::preferences::Preferences;
use crate::app::route::{Navigation, Route, View};
use crate::app::storage::{DocumentKey, Loaded};

#[derive(Clone, PartialEq)]
pub struct State {
    pub document: Document,
    /// Names the document in history entries and in storage.
    pub key: DocumentKey,
    /// What the URL was opened with, for as long as it describes the document.
    pub source: Option<Source>,
    pub route: Route,
    pub preferences: Preferences,
}

pub enum Action {
    Document(DocumentAction),
    Navigate(Navigation),
    Show(Box<Loaded>),
    SetPreferences(Preferences),
}

/// What an action causes outside the state.
enum Effect {
    ClearNotice,
    ShowError(String),
    EditInLab(Document, Edit),
}

impl State {
    pub fn new(loaded: Loaded, preferences: Preferences) -> Self {
        let Loaded { document, key, source, route, .. } = loaded;
        Self { document, key, source, route, preferences }
    }

    /// The reducer. It returns its effects and performs none.
    fn after(&self, action: Action) -> (Self, Vec<Effect>) {
        let (mut next, mut effects) = (self.clone(), Vec::new());
        match action {
            // The other views would compute their results again for each update of a lab.
            Action::Document(DocumentAction::Follow(_)) if self.route.view != View::Cluster => {}
            Action::Document(action) => next.apply(action, &mut effects),
            Action::Navigate(navigation) => next.navigate(navigation, &mut effects),
            Action::Show(loaded) => next = Self::new(*loaded, self.preferences),
            Action::SetPreferences(preferences) => next.preferences = preferences,
        }
        (next, effects)
    }

    fn apply(&mut self, action: DocumentAction, effects: &mut Vec<Effect>) {
        let is_slice = matches!(action, DocumentAction::Continue);
        if !is_slice && !self.document.is_live() {
            self.source = None;
        }
        if matches!(action, DocumentAction::Edit(_) | DocumentAction::Undo | DocumentAction::Redo) {
            effects.push(Effect::ClearNotice);
        }
        if let (Some(_), DocumentAction::Edit(edit)) = (self.document.lab(), &action) {
            effects.push(Effect::EditInLab(self.document.clone(), edit.clone()));
            return self.apply(DocumentAction::SeekTime(u64::MAX), effects);
        }
        match self.document.apply(action) {
            Ok(document) => self.document = document,
            Err(message) if is_slice => {
                self.apply(DocumentAction::Cancel, effects);
                // A stopped document shows its reason in place of the cluster.
                if self.document.stopped().is_none() {
                    effects.push(Effect::ShowError(message));
                }
            }
            Err(message) => effects.push(Effect::ShowError(message)),
        }
    }

    fn navigate(&mut self, navigation: Navigation, effects: &mut Vec<Effect>) {
        let route = self.route.after(navigation);
        if route.view != self.route.view {
            effects.push(Effect::ClearNotice);
        }
        if route != self.route {
            // A link holds its own route.
            self.source.take_if(|source| matches!(source, Source::Link(_)));
        }
        self.route = route;
    }
}

impl Effect {
    fn perform(self) {
        match self {
            Self::ClearNotice => notice::clear(),
            Self::ShowError(message) => notice::error(message),
            Self::EditInLab(document, edit) => {
                if let Some(lab) = document.lab() {
                    lab.edit(&document, &edit);
                }
            }
        }
    }
}

/// The current state, and a callback that applies an action and performs its effects.
#[hook]
pub fn use_app_state<F>(initial: F) -> (State, Callback<Action>)
where
    F: FnOnce() -> State,
{
    let state = use_mut_ref(initial);
    let current = state.borrow().clone();
    let render = use_force_update();
    let dispatch = use_callback((), move |action, ()| {
        let (next, effects) = state.borrow().after(action);
        let is_changed = state.replace(next) != *state.borrow();
        effects.into_iter().for_each(Effect::perform);
        if is_changed {
            render.force_update();
        }
    });
    (current, dispatch)
}
