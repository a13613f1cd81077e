//! The Cluster view's options in the route.

pub use orrery_figure::cluster::Density;
use orrery_measure::ownership::Workload;
use orrery_session::Variation;
use serde::de::{DeserializeOwned, value};
use serde::{Deserialize, Serialize};

use super::drawer::DrawerTab;
use crate::app::document::Document;
pub use crate::app::route::Selection;
use crate::app::route::{Navigation, Options, Route, View};

pub const TAKEOVERS_MS: [u32; 7] = [0, 50, 100, 250, 500, 1_000, 2_000];

/// What the view shows of the document. Invalid URL parameters are ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViewOptions {
    /// The open editor. It takes the inspector's place.
    pub editor: Option<Editor>,
    /// The version with which the editor of `assignment.json` starts to compare.
    pub version: Option<i64>,
    pub drawer: Option<DrawerTab>,
    pub density: Density,
    pub table: bool,
    /// Whether cards say what each broker has in memory.
    pub memory: bool,
    /// Whether the selected group's figure takes the place of the cluster's.
    pub group_figure: bool,
    /// Whether the inspector is open beside the group figure.
    pub details: bool,
    /// Whether the group's records take the place of its ownership chart.
    pub records: bool,
    pub comparison: Option<Comparison>,
    /// The user's choice, for a stage that has no room for both.
    pub shown: Option<Shown>,
    pub workload: Workload,
    /// The ms that compared consumers need to take over a partition, in place of their own setting.
    pub takeover: Option<u32>,
}

impl ViewOptions {
    /// Reads the options. The document decides those that are not set.
    pub fn new(options: &Options, document: &Document) -> Self {
        let scene = document.primary().scene();
        let own = document.workload().unwrap_or_default();
        let rate = |name, default| {
            options.parse(name).filter(|rate| *rate <= Workload::RATE_MAX).unwrap_or(default)
        };
        Self {
            group_figure: options.get("figure") == Some("group"),
            details: options.has("details"),
            records: options.has("records"),
            comparison: variant(options, "compare")
                .filter(|_| document.runs().len() == 1 && !document.is_live()),
            workload: Workload {
                produced: rate("produced", own.produced),
                processed: rate("processed", own.processed),
            },
            // Records take the chart's place.
            shown: variant(options, "show").or(options
                .has("records")
                .then_some(Shown::Time)
                .filter(|_| options.has("figure"))),
            takeover: options.parse("takeover").filter(|ms| TAKEOVERS_MS.contains(ms)),
            editor: variant(options, "panel"),
            version: options.parse("version"),
            drawer: options.get("drawer").and_then(DrawerTab::parse),
            density: Density::of(scene.groups.len(), variant(options, "density")),
            table: options.get("layout") == Some("table"),
            memory: options.get("memory").map_or(document.is_manual(), |value| value == "1"),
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
    GroupFigure(bool),
    Details(bool),
    Records(bool),
    Comparison(Option<Comparison>),
    Shown(Option<Shown>),
    Takeover(Option<u32>),
    Produced(Option<u32>),
    Processed(Option<u32>),
}

impl From<Setting> for Navigation {
    fn from(setting: Setting) -> Self {
        let (name, value) = match setting {
            Setting::Editor(editor) => ("panel", editor.and_then(variant_name)),
            Setting::Drawer(tab) => ("drawer", tab.map(|tab| tab.as_str().to_owned())),
            Setting::Density(density) => ("density", variant_name(density)),
            Setting::Table(is_on) => ("layout", is_on.then(|| "table".to_owned())),
            Setting::Memory(is_on) => ("memory", Some(u8::from(is_on).to_string())),
            Setting::GroupFigure(is_on) => ("figure", is_on.then(|| "group".to_owned())),
            Setting::Details(is_on) => ("details", is_on.then(|| "1".to_owned())),
            Setting::Records(is_on) => ("records", is_on.then(|| "1".to_owned())),
            Setting::Comparison(comparison) => ("compare", comparison.and_then(variant_name)),
            Setting::Shown(shown) => ("show", shown.and_then(variant_name)),
            Setting::Takeover(ms) => ("takeover", ms.map(|ms| ms.to_string())),
            Setting::Produced(rate) => ("produced", rate.map(|rate| rate.to_string())),
            Setting::Processed(rate) => ("processed", rate.map(|rate| rate.to_string())),
        };
        Self::SetOption(View::Cluster, name, value)
    }
}

fn variant<T: DeserializeOwned>(options: &Options, name: &str) -> Option<T> {
    T::deserialize(value::StrDeserializer::<value::Error>::new(options.get(name)?)).ok()
}

fn variant_name(variant: impl Serialize) -> Option<String> {
    Some(serde_json::to_value(variant).ok()?.as_str()?.to_owned())
}

/// A figure or its chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Shown {
    /// The brokers, or a group's consumers, at the position.
    State,
    /// The whole run.
    Time,
}

/// An editor in the column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Editor {
    Brokers,
    Groups,
    Topics,
    /// The comparison of designs, which also takes the stage.
    Rules,
    Assignment,
}

/// The runs that play beside the document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Comparison {
    /// The same actions under kaas' real rules.
    Rules,
    Protocols,
    /// The same actions with static members, or else with dynamic ones.
    Membership,
    Branches,
}

impl Comparison {
    pub const fn is_of_consumers(self) -> bool {
        matches!(self, Self::Protocols | Self::Membership)
    }

    /// The variations of a group's consumers, starting with their own.
    pub fn variations(self, document: &Document, group: Option<&str>) -> Vec<Variation> {
        match self {
            Self::Protocols => document.protocol_variations(group),
            Self::Membership => document.membership_variations(group),
            Self::Rules | Self::Branches => Vec::new(),
        }
    }
}

/// The route that shows a group's figure.
pub fn group_route(route: &Route, group: &str) -> Route {
    route
        .after(Navigation::Inspect(Selection::Group(group.into())))
        .after(Setting::GroupFigure(true).into())
}
