//! Lays out the figures of a cluster and a group as shapes. The page renders the shapes, and [`Sheet`] writes them as SVG.
//!
//! It only lays out and words what the other crates compute. It has no DOM, and measures text with a table of glyph widths.
//!
//! ```
//! use orrery_figure::{Options, of_scenario};
//!
//! let scenario = orrery_scenario::parse(r#"{"scenario":1,"name":"s","title":"A crash","flavor":"kafka",
//!     "steps":[{"client":"start","id":"c1","group":"g"},{"at":20000,"client":"crash","id":"c1"}]}"#)?;
//! let svg = of_scenario(scenario, &Options::default()).map_err(|error| error.text())?;
//! assert!(svg.contains("no consumer"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

pub mod chart;
pub mod cluster;
pub mod draw;
pub mod group;
mod legend;
mod marks;
pub mod offsets;
mod options;
mod phase_name;
pub mod placement;
pub mod records;
pub mod route;
mod sheet;
mod standalone;
pub mod timeline;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

use std::sync::Arc;

use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::walkthrough::Part;

pub use self::draw::{Area, Element, Palette, Shape, patterns};
pub use self::marks::Mark;
pub use self::options::{Options, parse_options};
pub use self::sheet::Sheet;
pub use self::standalone::{changed_rules, image_with_lead, of_deployment, of_scenario};

/// A figure, or a part of one. All coordinates are pixels from the top left of the whole figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figure {
    /// What it shows, so that a page can make it interactive.
    pub subject: Subject,
    /// The rectangle that the figure occupies.
    pub area: Area,
    /// What it shows, in words. Empty if its shapes or parts say so.
    pub description: String,
    /// Its own shapes, back to front.
    pub shapes: Vec<Shape>,
    /// Its parts, which are drawn over its shapes.
    pub parts: Vec<Figure>,
}

/// What a [`Figure`] shows. Brokers and groups are indexes into the scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Subject {
    /// Nothing that a user can act on.
    #[default]
    Picture,
    /// A broker's card.
    Broker(usize),
    /// The card of the groups without a coordinator.
    Unplaced,
    /// A broker's name.
    BrokerName(usize),
    /// Room for a broker's buttons.
    BrokerActions(usize),
    /// A group at its coordinator.
    Group(usize),
    /// A group on a broker that is not its coordinator.
    GroupCopy(usize),
    /// Groups as cells.
    Cells(cluster::Cells),
    /// Room for a link to the group whose route is drawn.
    OpenGroup(Arc<str>),
    /// A consumer's card.
    Consumer(Arc<str>),
    /// Room for a simulated consumer's menu.
    ConsumerActions(Arc<str>),
    /// Room for the button that kills or starts the coordinator.
    CoordinatorActions(Arc<str>),
    /// The plot of an ownership chart, whose width spans this virtual time.
    Plot(u64, u64),
    /// Room for a link to the run with this index.
    OpenRun(usize),
    /// The legend.
    Legend,
    /// One entry of the legend.
    LegendItem,
    /// A broker's entry in the broker set, which has the button that removes it.
    SlotAction(usize),
    /// Room for the button that takes a broker out of the alive set, or puts it back.
    AliveAction(usize),
    /// Room for another control that edits `assignment.json`.
    EditAssignment(cluster::FileControl),
    /// An area whose horizontal axis is the timeline.
    Track,
    /// An action or a phase on the timeline.
    Segment { index: usize, is_phase: bool, is_current: bool },
}

/// The room for a figure, and its language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The width, which the figure fills.
    pub width: i32,
    /// The height that the figure tries to stay within.
    pub height: i32,
    /// The language.
    pub locale: Locale,
}

/// The optional parts that a figure shows. `None` stands for all.
#[derive(Clone, Copy, Debug)]
pub struct Parts<'a>(pub Option<&'a [Part]>);

impl Parts<'_> {
    const ALL: Self = Self(None);

    pub fn has(self, part: Part) -> bool {
        self.0.is_none_or(|parts| parts.contains(&part))
    }
}

impl Figure {
    pub fn new(subject: Subject, area: Area) -> Self {
        Self { subject, area, ..Self::default() }
    }

    /// The name of a run, above a figure that has no room for it.
    #[must_use]
    pub fn heading(text: &str, width: i32) -> Self {
        let mut heading =
            Self::new(Subject::Picture, Area::new(0, 0, width, draw::RUN_TITLE_HEIGHT));
        heading
            .add(draw::Text::new(text).size(draw::RUN_TITLE_SIZE).bold().wrap(width, 1).at(0, 12));
        heading
    }

    pub fn add(&mut self, shape: Shape) {
        self.shapes.push(shape);
    }

    /// The shapes of the figure and of all its parts, back to front.
    #[must_use]
    pub fn all_shapes(&self) -> Vec<&Shape> {
        let parts = self.parts.iter().flat_map(Self::all_shapes);
        self.shapes.iter().chain(parts).collect()
    }
}

impl Frame {
    pub fn say(self, message: impl Into<Message>) -> String {
        message.into().text_in(self.locale)
    }
}
