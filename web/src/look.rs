//! What a link and a closed tab remember of the view, apart from the cluster.

use std::rc::Rc;
use std::sync::Arc;

use orrery::base::json::{Json, quoted};

use crate::density::Density;
use crate::state::{Panel, Selected, State, View};

/// The view: what is selected, and which parts of the page are open.
///
/// A field that is added gets its line in [`Look::of`], [`Look::to_json`], [`Look::read`] and
/// [`Look::show`], and in docs/LINKS.md. Older pages ignore it and say so.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Look {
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

impl Look {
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

    /// As a JSON object, without what is as usual.
    pub fn to_json(&self) -> String {
        let mut fields = Vec::new();
        match &self.selected {
            Some(Selected::Group(id)) => fields.push(format!("\"group\":{}", quoted(id))),
            Some(Selected::Broker(id)) => fields.push(format!("\"broker\":{}", quoted(id))),
            // Several are chosen to look at them once.
            None | Some(Selected::Several(_)) => {}
        }
        let mut word = |field: &str, word: &str, usual: bool| {
            if !usual {
                fields.push(format!("\"{field}\":\"{word}\""));
            }
        };
        word("view", name(VIEWS, self.view), self.view == View::default());
        word("as", "table", !self.table);
        let density = self.density.map_or("", |density| name(DENSITIES, density));
        word("groups", density, self.density.is_none());
        let panel = name(PANELS, self.panel);
        word("panel", panel, self.panel == Panel::default());
        if let Some((text, at)) = &self.story {
            fields.push(format!("\"story\":{},\"at\":{at}", text.trim()));
        }
        format!("{{{}}}", fields.join(","))
    }

    /// Reads what [`Self::to_json`] writes. Fields and words that this page does not know go to `unknown`.
    pub fn read(json: &Json, unknown: &mut Vec<String>) -> Self {
        let mut look = Self::default();
        for field in json.as_object().unwrap_or_default() {
            let text = field.value.as_str().unwrap_or_default();
            let known = match field.key.as_str() {
                "group" => {
                    look.selected = Some(Selected::Group(Arc::from(text)));
                    true
                }
                "broker" => {
                    look.selected = Some(Selected::Broker(Arc::from(text)));
                    true
                }
                "view" => set(&mut look.view, VIEWS, text),
                "as" => set(&mut look.table, &[(true, "table"), (false, "chips")], text),
                "groups" => {
                    let density = DENSITIES.iter().find(|(_, word)| *word == text);
                    look.density = density.map(|(density, _)| *density);
                    density.is_some()
                }
                "story" => {
                    look.story = Some((Rc::from(field.value.to_text()), 0));
                    true
                }
                "at" => {
                    let at = field.value.as_integer();
                    if let (Some((_, now)), Some(at)) = (&mut look.story, at) {
                        *now = at;
                    }
                    at.is_some()
                }
                "panel" => set(&mut look.panel, PANELS, text),
                _ => false,
            };
            if !known {
                unknown.push(field.key.clone());
            }
        }
        look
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

fn name<T: Copy + PartialEq>(words: &[(T, &'static str)], value: T) -> &'static str {
    let word = words.iter().find(|(known, _)| *known == value);
    word.map_or("", |(_, word)| word)
}

fn set<T: Copy>(value: &mut T, words: &[(T, &str)], text: &str) -> bool {
    let known = words.iter().find(|(_, word)| *word == text);
    if let Some((known, _)) = known {
        *value = *known;
    }
    known.is_some()
}

const VIEWS: &[(View, &str)] = &[
    (View::Stage, "stage"),
    (View::Run, "run"),
    (View::Snapshot, "snapshot"),
    (View::Compare, "compare"),
    (View::Lessons, "lessons"),
    (View::Prove, "prove"),
];
const DENSITIES: &[(Density, &str)] = &[
    (Density::Chips, "chips"),
    (Density::Dots, "dots"),
    (Density::Field, "field"),
];
const PANELS: &[(Panel, &str)] = &[(Panel::Events, "events"), (Panel::Requests, "requests")];

#[cfg(test)]
mod tests {
    use orrery::base::json;

    use super::*;

    #[test]
    fn every_view_comes_back_and_what_is_not_known_is_named() {
        let looks = [
            Look::default(),
            Look {
                selected: Some(Selected::Group(Arc::from("\"__proto__\"\n\u{202e}"))),
                view: View::Snapshot,
                table: true,
                density: Some(Density::Field),
                panel: Panel::Requests,
                story: Some((Rc::from("{\"scenario\":1}"), 7)),
            },
            Look {
                selected: Some(Selected::Broker(Arc::from("kaas-1"))),
                ..Look::default()
            },
        ];
        for look in looks {
            let mut unknown = Vec::new();
            let json = json::parse(&look.to_json()).unwrap();
            assert_eq!(Look::read(&json, &mut unknown), look);
            assert_eq!(unknown, [""; 0]);
        }
        let mut unknown = Vec::new();
        let json = json::parse(r#"{"lens":"x","view":"dreams","as":"table"}"#).unwrap();
        let look = Look::read(&json, &mut unknown);
        assert_eq!((look.table, look.view), (true, View::Stage));
        assert_eq!(unknown, ["lens", "view"]);
    }
}
