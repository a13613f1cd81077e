//! The cluster figure: which broker coordinates each group, and why.

mod card;
mod cells;
mod entries;
mod exchange;
mod header;
mod layout;
mod slots;
mod state;
mod storage;
mod trails;
mod travel;

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_scenario::walkthrough::Part;
use orrery_session::{Scene, SceneBroker};
use serde::{Deserialize, Serialize};

use self::card::Card;
pub use self::cells::Cells;
use self::layout::Layout;
pub use self::state::ClusterState;
pub(super) use self::state::Source;
use super::draw::{Area, Colour, Text, px};
use super::legend::legend;
use super::{Figure, Frame, Mark, Subject};
use crate::keys;

/// The room for the link to the group figure.
const LINK_WIDTH: i32 = 330;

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

/// What to show of a cluster.
#[derive(Clone, Copy, Debug)]
pub struct ClusterOptions<'a> {
    /// The room and the language.
    pub frame: Frame,
    /// How groups are drawn.
    pub density: Density,
    /// The group whose route is drawn. By default it is one that has moved, if there is one.
    pub group: Option<&'a str>,
    /// The selected groups, sorted.
    pub selected: &'a [Arc<str>],
    /// Whether each group of the scene is shown. Empty to show all.
    pub matches: &'a [bool],
    /// Whether to say what each broker has in memory.
    pub memory: bool,
    /// Whether to leave room for buttons.
    pub has_controls: bool,
    /// A title and a summary above the figure.
    pub caption: Option<(&'a str, &'a str)>,
    /// The same system in another run. A move from a healthy broker that it lacks is needless.
    pub baseline: Option<&'a Scene>,
    /// The least height of a card's content, so that figures side by side line up.
    pub content_height: i32,
    /// Further entries of the legend.
    pub notes: &'a [String],
}

/// What the parts of the figure share.
struct Context<'a> {
    state: &'a ClusterState<'a>,
    scene: &'a Scene,
    options: ClusterOptions<'a>,
    frame: Frame,
    /// The group whose route is drawn.
    group: Option<&'a str>,
    removed: Vec<SceneBroker>,
    unswept: BTreeSet<&'a str>,
}

impl Density {
    /// Up to this many groups have their names by default.
    #[doc(hidden)]
    pub const NAMED_GROUPS_MAX: usize = 60;

    /// The requested density if it can show this many groups, or else the one that suits them.
    #[must_use]
    pub fn of(groups: usize, requested: Option<Self>) -> Self {
        requested
            .filter(|density| groups <= density.max_groups())
            .unwrap_or(match groups {
                _ if groups <= Self::NAMED_GROUPS_MAX => Self::Chips,
                ..=2000 => Self::Dots,
                _ => Self::Field,
            })
    }

    /// The most groups that it can show.
    #[must_use]
    pub const fn max_groups(self) -> usize {
        match self {
            Self::Chips => 250,
            Self::Dots => 5000,
            Self::Field => usize::MAX,
        }
    }
}

impl ClusterOptions<'_> {
    /// All groups, without controls.
    #[must_use]
    pub fn new(frame: Frame, scene: &Scene) -> Self {
        Self {
            frame,
            density: Density::of(scene.groups.len(), None),
            group: None,
            selected: &[],
            matches: &[],
            memory: false,
            has_controls: false,
            caption: None,
            baseline: None,
            content_height: 0,
            notes: &[],
        }
    }
}

/// The height of the fullest card's content, for [`ClusterOptions::content_height`].
#[must_use]
pub fn content_height(state: &ClusterState<'_>, options: ClusterOptions<'_>) -> i32 {
    let context = Context::new(state, options);
    let layout = Layout::new(&context);
    let cards = Card::all(&context, &layout);
    cards
        .iter()
        .map(|card| card.content_height(&layout))
        .max()
        .unwrap_or_default()
}

/// The height that the route and the cards need, and that at which the whole figure is comfortable.
/// The fullest card has `rows` groups, and the cards of `brokers` share the frame's width.
#[doc(hidden)]
#[must_use]
pub fn height_range(
    frame: Frame,
    density: Density,
    is_compared: bool,
    (brokers, rows): (usize, usize),
) -> (i32, i32) {
    let rows = 26 * px(rows.clamp(3, 7));
    match (density, is_compared) {
        (Density::Chips, false) => ((232 + rows).max(380), 320 + rows),
        (Density::Chips, true) => (420, 430 + rows),
        (_, false) if brokers > layout::columns_max(frame.width) => (430, 600),
        (_, false) => (300, 470),
        (_, true) => (220, 400),
    }
}

/// Draws the figure.
#[must_use]
pub fn draw(state: &ClusterState<'_>, options: ClusterOptions<'_>) -> Figure {
    let context = Context::new(state, options);
    let (frame, mut layout) = (options.frame, Layout::new(&context));
    let cards = Card::all(&context, &layout);
    layout.place(&context, &cards);
    let route = context.group.map(|group| state.route(group));
    let mut figure = Figure {
        description: context.description(),
        ..Figure::default()
    };
    context.draw_caption(&mut figure);
    if state.parts.has(Part::Route) {
        slots::draw(&context, &layout, route.as_ref(), &mut figure);
    }
    let mut marks = BTreeSet::new();
    let drawn = cards
        .iter()
        .zip(&layout.cards)
        .map(|(card, area)| card.draw(&context, &layout, *area, &mut marks));
    let drawn: Vec<_> = drawn.collect();
    let trails = trails::draw(&context, &layout, &drawn);
    figure.parts.extend(drawn);
    let bottom = match state.parts.has(Part::Storage) {
        true => storage::draw(&context, &layout, &mut figure),
        false => layout.bottom(),
    };
    figure.parts.push(trails);
    context.draw_legend(bottom + 6, &marks, &mut figure);
    let height = figure
        .parts
        .iter()
        .map(|part| part.area.bottom())
        .max()
        .unwrap_or_default();
    Figure {
        area: Area::new(0, 0, frame.width, height),
        ..figure
    }
}

/// The number of groups that have left a healthy broker in `scene` but not in `baseline`.
#[must_use]
pub fn needless_moves(scene: &Scene, baseline: &Scene) -> usize {
    let groups = scene.groups.iter();
    groups
        .filter(|group| state::is_needless(scene, baseline, group))
        .count()
}

/// A run's moves and stale copies, for its caption beside others.
#[must_use]
pub fn run_summary(scene: &Scene, baseline: Option<&Scene>) -> Message {
    let needless = baseline.map_or(0, |baseline| needless_moves(scene, baseline));
    Message::new(keys::FIGURE_RUN_MOVES)
        .with("count", u64_of(scene.moved))
        .with("needless", u64_of(needless))
        .with("stale", u64_of(scene.stale_copies))
}

impl<'a> Context<'a> {
    fn new(state: &'a ClusterState<'a>, options: ClusterOptions<'a>) -> Self {
        let scene = state.scene;
        let group = options
            .group
            .or_else(|| state.notable_group().map(|id| &**id));
        Self {
            state,
            scene,
            options,
            frame: options.frame,
            group,
            removed: state.removed_brokers(),
            unswept: state.unswept(),
        }
    }

    /// The brokers that have a card: those of the scene, and then the removed ones.
    fn brokers(&self) -> impl Iterator<Item = &SceneBroker> {
        self.scene.brokers.iter().chain(&self.removed)
    }

    /// The groups that a broker has swept, divided into those that are still drawn in memory and the others.
    fn sweeps_of(&self, broker: &SceneBroker) -> (Vec<usize>, Vec<usize>) {
        let is_unswept = |index: &usize| {
            self.scene
                .groups
                .get(*index)
                .is_some_and(|group| self.unswept.contains(&*group.id))
        };
        broker.swept.iter().copied().partition(is_unswept)
    }

    fn broker_ids(&self) -> impl Iterator<Item = &'a str> {
        self.scene.brokers.iter().map(|broker| &*broker.id)
    }

    fn is_shown(&self, group: usize) -> bool {
        self.options.matches.get(group) != Some(&false)
    }

    /// Marks a group that has moved.
    fn move_mark(&self, group: &orrery_session::SceneGroup) -> Option<Mark> {
        let is_needless = |baseline| state::is_needless(self.scene, baseline, group);
        group
            .moved
            .then(|| match self.options.baseline.is_some_and(is_needless) {
                true => Mark::Needless,
                false => Mark::Moved,
            })
    }

    fn description(&self) -> String {
        let share =
            |broker: &SceneBroker| format!("{}: {}", shown(&broker.id), broker.groups.len());
        let shares: Vec<_> = self.scene.brokers.iter().map(share).collect();
        self.frame.say(
            Message::new(keys::FIGURE_CLUSTER)
                .with("shares", shares.join(", "))
                .with("moved", u64_of(self.scene.moved)),
        )
    }

    fn draw_caption(&self, figure: &mut Figure) {
        let Some((title, summary)) = self.options.caption else {
            return;
        };
        let width = self.frame.width;
        let title = Text::new(title).size(15).bold().wrap(width * 2 / 3, 1);
        let is_worse = self
            .options
            .baseline
            .is_some_and(|baseline| needless_moves(self.scene, baseline) > 0);
        let summary = match is_worse {
            true => Text::new(summary).size(15).bold().colour(Colour::ERROR),
            false => Text::new(summary).dim(),
        };
        let x = title.width() + 12;
        let summary = summary.wrap(width - x, 2);
        let y = 26 - summary.height() / 2;
        figure.add(title.at(0, 18));
        figure.add(summary.at(x, y));
    }

    fn draw_legend(&self, top: i32, marks: &BTreeSet<Mark>, figure: &mut Figure) {
        let consumers = self.state.consumers.values().flatten();
        let consumers: BTreeSet<_> = consumers
            .map(|consumer| Mark::Consumer(consumer.activity))
            .collect();
        let marks: Vec<_> = consumers.union(marks).copied().collect();
        let link = self
            .group
            .filter(|group| self.options.has_controls && self.scene.group(group).is_some());
        let is_beside = link.is_some() && self.frame.width > 2 * LINK_WIDTH;
        let width = self.frame.width - if is_beside { LINK_WIDTH } else { 0 };
        let symbol = match self.options.density {
            Density::Chips => Mark::symbol,
            Density::Dots | Density::Field => cells::symbol,
        };
        let legend = legend(
            Frame {
                width,
                ..self.frame
            },
            top,
            &marks,
            symbol,
            self.options.notes,
        );
        let area = match is_beside {
            true => Area::new(width, top - 1, LINK_WIDTH, 24),
            false => Area::new(0, legend.area.bottom(), width, 24),
        };
        figure.parts.push(legend);
        figure
            .parts
            .extend(link.map(|group| Figure::new(Subject::OpenGroup(group.into()), area)));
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
