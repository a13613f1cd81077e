//! The part of the page's state that the URL holds: view, selection, walkthrough and each view's options.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::str::FromStr;
use std::sync::Arc;

use yew::AttrValue;

use crate::tools::{BuiltIn, TOUR};

/// The name of the slides of a design review. They are made whenever they are presented.
pub const REVIEW: &str = "review";
/// The same for the slides of Verify.
pub const GUARANTEES: &str = "guarantees";
/// The option of the Cluster view that shows a counterexample: `kaas:ID` or `design:ID`.
pub const COUNTEREXAMPLE: &str = "how";

/// The option of the Learn view that has the query of the runbook.
pub const QUERY: &str = "query";

/// A top-level view of the document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Cluster,
    Diagnose,
    Plan,
    Learn,
    Verify,
}

impl View {
    /// The views in the order of the header.
    pub const ALL: [Self; 5] =
        [Self::Cluster, Self::Diagnose, Self::Plan, Self::Learn, Self::Verify];

    /// The name in URLs.
    pub fn name(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Diagnose => "diagnose",
            Self::Plan => "plan",
            Self::Learn => "learn",
            Self::Verify => "verify",
        }
    }

    /// Also accepts the names in older links.
    fn from_name(name: &str) -> Option<Self> {
        match name {
            "stage" | "run" => Some(Self::Cluster),
            "snapshot" => Some(Self::Diagnose),
            "compare" => Some(Self::Plan),
            "lessons" => Some(Self::Learn),
            "prove" => Some(Self::Verify),
            _ => Self::ALL.into_iter().find(|view| view.name() == name),
        }
    }
}

/// The selected group or broker. It need not exist in the document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    Group(Arc<str>),
    Broker(Arc<str>),
}

impl Selection {
    pub fn name_in(&self, run: &orrery_session::Run) -> String {
        match self {
            Self::Group(id) => super::names::shown(id),
            Self::Broker(id) => run.broker_name(id),
        }
    }
}

/// The URL parameters of one view. The view defines their names and validates their values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options(Rc<BTreeMap<String, String>>);

impl Options {
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    /// The value, if it is present and valid.
    pub fn parse<T: FromStr>(&self, name: &str) -> Option<T> {
        self.get(name)?.parse().ok()
    }

    pub fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    #[must_use]
    pub fn with(mut self, name: &str, value: impl ToString) -> Self {
        Rc::make_mut(&mut self.0).insert(name.to_owned(), value.to_string());
        self
    }

    #[must_use]
    pub fn without(mut self, name: &str) -> Self {
        Rc::make_mut(&mut self.0).remove(name);
        self
    }
}

/// What the page shows of its document.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Route {
    pub view: View,
    pub selection: Option<Selection>,
    /// The name of a built-in walkthrough, [`REVIEW`] or [`GUARANTEES`].
    pub lesson: Option<AttrValue>,
    /// The presented step of that walkthrough, or else of the document's, from 1.
    pub step: Option<usize>,
    /// Whether the step's editor is open.
    pub edits_step: bool,
    options: [Options; View::ALL.len()],
}

/// A change of the route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Navigation {
    Show(View),
    Select(Option<Selection>),
    /// Selects, and shows the Cluster view.
    Inspect(Selection),
    /// Shows a lesson, or the list of lessons.
    Lesson(Option<AttrValue>),
    /// Presents a built-in walkthrough, or the document's, over the current view.
    Present(Option<&'static str>),
    /// Goes to a step, from 1.
    Step(usize),
    EditStep(bool),
    /// Ends the presentation.
    Leave,
    /// Replaces all options of a view.
    Options(View, Options),
    /// Sets or removes one option of a view.
    SetOption(View, &'static str, Option<String>),
}

impl Route {
    /// A view with no selection and default options.
    pub fn of(view: View) -> Self {
        Self { view, ..Self::default() }
    }

    pub fn options(&self, view: View) -> Options {
        self.options[view as usize].clone()
    }

    #[must_use]
    pub fn after(&self, navigation: Navigation) -> Self {
        let mut next = self.clone();
        match navigation {
            Navigation::Show(view) => {
                next = next.after(Navigation::Leave);
                next.view = view;
            }
            Navigation::Select(selection) => next.selection = selection,
            Navigation::Inspect(selection) => {
                next = next.after(Navigation::Leave);
                (next.view, next.selection) = (View::Cluster, Some(selection));
            }
            Navigation::Lesson(lesson) => {
                next = next.after(Navigation::Leave);
                (next.view, next.lesson) = (View::Learn, lesson);
            }
            Navigation::Present(name) => {
                (next.lesson, next.step, next.edits_step) = (name.map(Into::into), Some(1), false)
            }
            Navigation::Step(step) => next.step = Some(step),
            Navigation::EditStep(edits) => next.edits_step = edits,
            Navigation::Leave => (next.lesson, next.step, next.edits_step) = (None, None, false),
            Navigation::Options(view, options) => next.options[view as usize] = options,
            Navigation::SetOption(view, name, value) => next.set_option(view, name, value),
        }
        next
    }

    /// Whether the routes differ at most in options other than the figure and the runbook's entry, and so share a history entry.
    pub fn is_same_page(&self, other: &Self) -> bool {
        let figure = |route: &Self| route.options(View::Cluster).has("figure");
        let entry = |route: &Self| route.options(View::Learn).parse::<String>("entry");
        figure(self) == figure(other)
            && entry(self) == entry(other)
            && self.view == other.view
            && self.selection == other.selection
            && self.lesson == other.lesson
            && (self.built_in().is_some() || self.step.is_some() == other.step.is_some())
    }

    /// The built-in walkthrough that is presented.
    pub fn built_in(&self) -> Option<BuiltIn> {
        let name =
            self.lesson.as_deref().filter(|_| self.view == View::Learn || self.step.is_some());
        BuiltIn::named(name?)
    }

    /// Whether the review of the document's design is presented, or its guarantees.
    pub fn presents_review(&self) -> bool {
        self.step.is_some() && matches!(self.lesson.as_deref(), Some(REVIEW | GUARANTEES))
    }

    /// Whether the view has tables in place of the document's runs, as Verify and the review of a design have.
    pub fn shows_tables(&self) -> bool {
        let is_review = self.options(View::Cluster).get("panel") == Some("rules");
        self.step.is_none()
            && (self.view == View::Verify || (self.view == View::Cluster && is_review))
    }

    /// The route of an address, a link or a file. It has the runbook's query only while that is on screen.
    #[must_use]
    pub fn shared(&self) -> Self {
        let is_shown = self.view == View::Learn
            && self.lesson.is_none()
            && self.options(View::Learn).get("tab") == Some("runbook");
        match is_shown {
            true => self.clone(),
            false => self.after(Navigation::SetOption(View::Learn, QUERY, None)),
        }
    }

    /// The route as names and values, without defaults.
    pub fn parameters(&self) -> Vec<(String, String)> {
        let view = (self.view != View::default()).then(|| ("view", self.view.name()));
        let selection = self.selection.as_ref().map(|selection| match selection {
            Selection::Group(id) => ("group", &**id),
            Selection::Broker(id) => ("broker", &**id),
        });
        let lesson = self.lesson.as_deref().map(|name| ("lesson", name));
        let step = self.step.map(|step| step.to_string());
        let step = step.as_deref().map(|step| ("step", step));
        let edit = self.edits_step.then_some(("edit", "1"));
        let common = [view, selection, lesson, step, edit].into_iter().flatten();
        let options = View::ALL.iter().zip(&self.options).flat_map(|(view, options)| {
            let options = options.0.iter();
            options.map(|(name, value)| (format!("{}.{name}", view.name()), value.clone()))
        });
        common.map(|(name, value)| (name.to_owned(), value.to_owned())).chain(options).collect()
    }

    /// Applies one of [`Self::parameters`]. Returns `None` for an unknown parameter or view.
    pub fn set_parameter(&mut self, name: &str, value: &str) -> Option<()> {
        match name {
            "view" if value == "compare" => {
                self.view = View::Plan;
                self.set_parameter("plan.compare", "versions")?;
            }
            "view" => self.view = View::from_name(value)?,
            "group" => self.selection = Some(Selection::Group(value.into())),
            "broker" => self.selection = Some(Selection::Broker(value.into())),
            // Older links present a counterexample as slides.
            "lesson" if value.contains(':') => {
                self.set_option(View::Cluster, COUNTEREXAMPLE, Some(value.to_owned()))
            }
            "step" if self.options(View::Cluster).has(COUNTEREXAMPLE) => {}
            "lesson" => self.lesson = Some(value.to_owned().into()),
            "step" => self.step = Some(value.parse().ok()?),
            "edit" => self.edits_step = value == "1",
            // The names in older links.
            "cluster.tour" => (self.lesson, self.step) = (Some(TOUR.into()), value.parse().ok()),
            "as" => self.set_parameter("cluster.layout", value)?,
            "groups" => self.set_parameter("cluster.density", value)?,
            "panel" => self.set_parameter("cluster.drawer", value)?,
            _ => {
                let (view, name) = name.split_once('.')?;
                self.set_option(View::from_name(view)?, name, Some(value.to_owned()));
            }
        }
        Some(())
    }

    fn set_option(&mut self, view: View, name: &str, value: Option<String>) {
        let options = std::mem::take(&mut self.options[view as usize]);
        self.options[view as usize] = match value {
            Some(value) => options.with(name, value),
            None => options.without(name),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameters_restore_the_route() {
        assert_eq!(Route::default().parameters(), []);
        for view in View::ALL {
            let route = Route::default()
                .after(Navigation::Lesson(Some("a".into())))
                .after(Navigation::Inspect(Selection::Group("\"&=\n".into())))
                .after(Navigation::SetOption(view, "a.b", Some(String::new())))
                .after(Navigation::Show(view));
            let mut restored = Route::default();
            for (name, value) in route.parameters() {
                restored.set_parameter(&name, &value).unwrap();
            }
            assert_eq!(restored, route);
        }
    }

    #[test]
    fn older_names_are_translated_and_unknown_ones_rejected() {
        let mut route = Route::default();
        route.set_parameter("view", "compare").unwrap();
        route.set_parameter("as", "table").unwrap();
        assert_eq!(route.set_parameter("view", "other"), None);
        assert_eq!(route.set_parameter("other.name", "1"), None);
        assert_eq!(route.view, View::Plan);
        assert_eq!(route.options(View::Cluster).get("layout"), Some("table"));
    }
}
