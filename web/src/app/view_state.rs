//! What a link and a closed tab remember of the view, apart from the cluster.

use std::rc::Rc;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Map, Value};

use crate::app::state::{Panel, Selected, State, View};
use crate::views::cluster::model::density::Density;

/// The view: what is selected, and which parts of the page are open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewState {
    /// The group or the broker that the inspector shows.
    pub selected: Option<Selected>,
    /// The view.
    pub view: View,
    /// Whether the stage is a table.
    pub table: bool,
    /// How somebody wants groups to be drawn.
    pub density: Option<Density>,
    /// What stands beside the steps.
    pub panel: Panel,
    /// The scenario that the Run view shows, and the virtual ms.
    pub story: Option<(Rc<str>, u64)>,
}

impl ViewState {
    /// That of the page.
    pub fn of(state: &State) -> Self {
        Self {
            selected: state.selected.clone(),
            view: state.view,
            table: state.table,
            density: state.density,
            panel: state.panel,
            // Whoever looks at something else has no use for it.
            story: state.told.clone().filter(|_| state.view == View::Run),
        }
    }

    /// The stored form, without the fields that have their default value.
    pub fn stored(&self) -> StoredView {
        let mut stored = StoredView {
            view: (self.view != View::default()).then_some(Lenient::Known(self.view)),
            layout: self.table.then_some(Lenient::Known(Layout::Table)),
            groups: self.density.map(Lenient::Known),
            panel: (self.panel != Panel::default()).then_some(Lenient::Known(self.panel)),
            ..StoredView::default()
        };
        match &self.selected {
            Some(Selected::Group(id)) => stored.group = Some(Lenient::Known(id.clone())),
            Some(Selected::Broker(id)) => stored.broker = Some(Lenient::Known(id.clone())),
            // A selection of several groups is temporary.
            None | Some(Selected::Several(_)) => {}
        }
        if let Some((scenario, at)) = &self.story {
            stored.story = serde_json::from_str(scenario.trim_start_matches('\u{feff}')).ok();
            stored.at = Some(Lenient::Known(*at));
        }
        stored
    }

    /// The inverse of [`Self::stored`]. Adds the names of unknown fields, and of fields with unknown values, to `unknown`.
    pub fn read(stored: StoredView, unknown: &mut Vec<String>) -> Self {
        unknown.extend(stored.unknown.keys().cloned());
        let group = known("group", stored.group, unknown).map(Selected::Group);
        let broker = known("broker", stored.broker, unknown).map(Selected::Broker);
        let at = known("at", stored.at, unknown).unwrap_or_default();
        Self {
            selected: broker.or(group),
            view: known("view", stored.view, unknown).unwrap_or_default(),
            table: known("as", stored.layout, unknown) == Some(Layout::Table),
            density: known("groups", stored.groups, unknown),
            panel: known("panel", stored.panel, unknown).unwrap_or_default(),
            story: stored.story.map(|scenario| (Rc::from(scenario.get()), at)),
        }
    }

    /// Makes the page look like this, as far as what it names is there.
    pub fn show(&self, state: &mut State) {
        state.selected = self.selected.clone();
        state.view = match self.view {
            View::Snapshot if state.volume.is_none() => View::Stage,
            view => view,
        };
        state.table = self.table;
        state.density = self.density;
        state.panel = self.panel;
        if let Some((text, at)) = &self.story {
            state.tell(text.clone(), Some(*at));
        }
    }
}

/// The `look` object of links and browser storage; see docs/LINKS.md.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct StoredView {
    #[serde(skip_serializing_if = "Option::is_none")]
    group: Option<Lenient<Arc<str>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    broker: Option<Lenient<Arc<str>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    view: Option<Lenient<View>>,
    #[serde(rename = "as", skip_serializing_if = "Option::is_none")]
    layout: Option<Lenient<Layout>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    groups: Option<Lenient<Density>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    panel: Option<Lenient<Panel>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    story: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    at: Option<Lenient<u64>>,
    #[serde(flatten)]
    unknown: Map<String, Value>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Layout {
    Chips,
    Table,
}

/// A value that a newer page may have written.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
enum Lenient<T> {
    Known(T),
    Unknown(Value),
}

fn known<T>(name: &str, field: Option<Lenient<T>>, unknown: &mut Vec<String>) -> Option<T> {
    match field? {
        Lenient::Known(value) => Some(value),
        Lenient::Unknown(_) => {
            unknown.push(name.to_owned());
            None
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_view_comes_back_and_what_is_not_known_is_named() {
        let looks = [
            ViewState::default(),
            ViewState {
                selected: Some(Selected::Group(Arc::from("\"__proto__\"\n\u{202e}"))),
                view: View::Snapshot,
                table: true,
                density: Some(Density::Field),
                panel: Panel::Requests,
                story: Some((Rc::from("{\"scenario\":1}"), 7)),
            },
            ViewState {
                selected: Some(Selected::Broker(Arc::from("kaas-1"))),
                ..ViewState::default()
            },
        ];
        for look in looks {
            let mut unknown = Vec::new();
            let json =
                serde_json::from_str(&serde_json::to_string(&look.stored()).unwrap()).unwrap();
            assert_eq!(ViewState::read(json, &mut unknown), look);
            assert_eq!(unknown, [""; 0]);
        }
        let mut unknown = Vec::new();
        let json = serde_json::from_str(r#"{"lens":"x","view":"dreams","as":"table"}"#).unwrap();
        let look = ViewState::read(json, &mut unknown);
        assert_eq!((look.table, look.view), (true, View::Stage));
        assert_eq!(unknown, ["lens", "view"]);
    }
}
