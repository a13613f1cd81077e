//! The Cluster view's options in the route.

use orrery::protocol::rules::Rules;
use serde::de::{DeserializeOwned, value};
use serde::{Deserialize, Serialize};

use super::drawer::DrawerTab;
use crate::app::document::Document;
pub use crate::app::route::Selection;
use crate::app::route::{Navigation, Options, View};

/// What the view shows of the document. Invalid URL parameters are ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViewOptions {
    /// The open editor. It takes the inspector's place.
    pub editor: Option<Editor>,
    pub drawer: Option<DrawerTab>,
    pub density: Density,
    pub table: bool,
    /// Whether broker memory and stale copies are shown.
    pub memory: bool,
    /// The current page of the tour, from 1.
    pub tour: Option<usize>,
}

impl ViewOptions {
    /// Reads the options. The document decides those that are not set.
    pub fn new(options: &Options, document: &Document) -> Self {
        let scene = document.primary().scene();
        let is_about_memory = document.is_manual()
            || document.rules() != Rules::default()
            || (scene.stale_copies > 0 && !document.is_playing());
        Self {
            editor: variant(options, "panel"),
            drawer: options.get("drawer").and_then(DrawerTab::parse),
            density: Density::of(scene.groups.len(), variant(options, "density")),
            table: options.get("layout") == Some("table"),
            memory: options
                .get("memory")
                .map_or(is_about_memory, |value| value == "1"),
            tour: options.parse("tour"),
        }
    }
}

/// A change of one of the [`ViewOptions`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    Editor(Option<Editor>),
    Drawer(Option<DrawerTab>),
    Density(Density),
    Table(bool),
    Memory(bool),
    Tour(Option<usize>),
}

impl From<Setting> for Navigation {
    fn from(setting: Setting) -> Self {
        let (name, value) = match setting {
            Setting::Editor(editor) => ("panel", editor.and_then(variant_name)),
            Setting::Drawer(tab) => ("drawer", tab.map(|tab| tab.as_str().to_owned())),
            Setting::Density(density) => ("density", variant_name(density)),
            Setting::Table(is_on) => ("layout", is_on.then(|| "table".to_owned())),
            Setting::Memory(is_on) => ("memory", Some(u8::from(is_on).to_string())),
            Setting::Tour(page) => ("tour", page.map(|page| page.to_string())),
        };
        Self::SetOption(View::Cluster, name, value)
    }
}

fn variant<T: DeserializeOwned>(options: &Options, name: &str) -> Option<T> {
    T::deserialize(value::StrDeserializer::<value::Error>::new(
        options.get(name)?,
    ))
    .ok()
}

fn variant_name(variant: impl Serialize) -> Option<String> {
    Some(serde_json::to_value(variant).ok()?.as_str()?.to_owned())
}

/// An editor in the side panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Editor {
    Brokers,
    Groups,
    Topics,
    Rules,
    Assignment,
}

/// How groups are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Density {
    /// A named row per group.
    Chips,
    /// A dot per group.
    Dots,
    /// A few pixels per group.
    Field,
}

impl Density {
    /// The requested density if it can show this many groups, or else the one that suits them.
    fn of(groups: usize, requested: Option<Self>) -> Self {
        requested
            .filter(|density| groups <= density.max_groups())
            .unwrap_or(match groups {
                0..=60 => Self::Chips,
                61..=2000 => Self::Dots,
                _ => Self::Field,
            })
    }

    pub const fn max_groups(self) -> usize {
        match self {
            Self::Chips => 250,
            Self::Dots => 5000,
            Self::Field => usize::MAX,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_requested_density_applies_up_to_its_limit() {
        for (groups, requested, expected) in [
            (60, None, Density::Chips),
            (61, None, Density::Dots),
            (2000, None, Density::Dots),
            (2001, None, Density::Field),
            (3, Some(Density::Field), Density::Field),
            (250, Some(Density::Chips), Density::Chips),
            (251, Some(Density::Chips), Density::Dots),
            (5000, Some(Density::Dots), Density::Dots),
            (5001, Some(Density::Dots), Density::Field),
        ] {
            assert_eq!(
                Density::of(groups, requested),
                expected,
                "{groups} {requested:?}"
            );
        }
    }
}
