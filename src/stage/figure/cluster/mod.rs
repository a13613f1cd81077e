//! The cluster figure: which broker coordinates each group, and why.

mod card;
mod cells;
mod chip;
mod entries;
mod exchange;
mod foot;
mod harm;
mod header;
mod inputs;
mod layout;
mod risk;
mod route_line;
mod rows;
mod state;
mod sweep;
mod symbol;

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_scenario::Flavor;
use orrery_session::{Decider, Scene, SceneBroker, SceneGroup};
use serde::{Deserialize, Serialize};

use self::card::Card;
pub use self::cells::Cells;
pub use self::inputs::{FileControl, Input};
pub use self::layout::fits_full;
use self::layout::{AIRY_HEIGHT_MIN, FULL_HEIGHT_MIN, Layout, MEDIUM_TEXT_WIDTH_MIN};
pub use self::state::ClusterState;
pub(super) use self::state::Source;
use self::symbol::Symbol;
use super::draw::{Area, Colour, GAP_AFTER_TITLE, LINE_HEIGHT, RUN_TITLE_SIZE, Shape, Text, px};
use super::legend::legend_in;
use super::{Figure, Frame, Mark, Subject};
use crate::route::naming;
use crate::{keys, phase_name};

/// With more brokers than this, a card has one count and no sentences.
const DETAILED_BROKERS_MAX: usize = 6;
const PHONE_WIDTH: i32 = 520;
const GRID_HEIGHT_MIN: i32 = 440;
const DOTTED_GROUPS_MAX: usize = 2000;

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
    /// In a frame of height 0, the least height of a card's content, so that figures side by side line up.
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
    /// The width of the longest group id. Among cells, a name has the whole width.
    longest_name: i32,
    is_crowded: bool,
}

impl Density {
    /// Up to this many groups have their names by default.
    pub const NAMED_GROUPS_MAX: usize = 60;

    /// The requested density if it can show this many groups, or else the one that suits them.
    #[must_use]
    pub fn of(groups: usize, requested: Option<Self>) -> Self {
        match requested {
            Some(density) if groups <= density.max_groups() => density,
            _ if groups <= Self::NAMED_GROUPS_MAX => Self::Chips,
            _ if groups <= DOTTED_GROUPS_MAX => Self::Dots,
            _ => Self::Field,
        }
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
    let frame = Frame { height: 0, ..options.frame };
    let context = Context::new(state, ClusterOptions { frame, ..options });
    let layout = Layout::new(&context, &Card::all(&context), None);
    let heights = layout.cards.iter().map(|(_, area)| area.height);
    heights.max().map_or(0, |most| most - layout.form.header.height)
}

/// The least height at which one run's figure has its best form, and the most that it can use.
/// The fullest card has `rows` groups.
#[must_use]
pub fn height_range(frame: Frame, brokers: usize, rows: usize) -> (i32, i32) {
    /// Every card has room for this many rows of groups.
    const ROWS_MIN: usize = 7;
    /// Further rows add to the least height up to the first number, and to the most useful height up to the second.
    const ROWS_NEEDED_MAX: usize = 9;
    const ROWS_USEFUL_MAX: usize = 14;
    const NEEDED_ROW_HEIGHT: i32 = 24;
    const USEFUL_ROW_HEIGHT: i32 = 20;
    const FULL_EXTRA_HEIGHT: i32 = 54;
    const USEFUL_EXTRA_HEIGHT: i32 = 50;
    const GRID_HEIGHT_PER_BROKER: i32 = 4;

    let further_rows = |most| px(rows.clamp(ROWS_MIN, most) - ROWS_MIN);
    let least = if fits_full(frame, brokers) {
        let is_wide = frame.width >= MEDIUM_TEXT_WIDTH_MIN;
        let base = if is_wide { AIRY_HEIGHT_MIN } else { FULL_HEIGHT_MIN + FULL_EXTRA_HEIGHT };
        base + NEEDED_ROW_HEIGHT * further_rows(ROWS_NEEDED_MAX)
    } else {
        GRID_HEIGHT_MIN + GRID_HEIGHT_PER_BROKER * px(brokers)
    };
    (least, least + USEFUL_EXTRA_HEIGHT + USEFUL_ROW_HEIGHT * further_rows(ROWS_USEFUL_MAX))
}

/// Draws the figure. It has the frame's height, or as much as it needs if that is 0.
#[must_use]
pub fn draw(state: &ClusterState<'_>, options: ClusterOptions<'_>) -> Figure {
    let context = Context::new(state, options);
    let cards = Card::all(&context);
    let (mut figure, mut footer) = context.draw(&cards, None);
    // The legend lists what the cards show, so only the drawing tells whether it fits.
    for _ in 0..2 {
        if footer.is_some() {
            (figure, footer) = context.draw(&cards, footer);
        }
    }
    figure
}

/// The number of groups that have left a healthy broker in `scene` but not in `baseline`.
#[must_use]
pub fn needless_moves(scene: &Scene, baseline: &Scene) -> usize {
    let groups = scene.groups.iter();
    groups.filter(|group| state::is_needless(scene, baseline, group)).count()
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

/// Names what has decided, as in "by fallback".
#[must_use]
pub fn decided_by(decider: Decider) -> Message {
    Message::new(keys::FIGURE_DECIDED_BY).with("decider", decider.as_str())
}

/// Where a group has moved from, as its chip says it.
#[must_use]
pub fn move_label(flavor: Flavor, group: &SceneGroup) -> Option<Message> {
    Some(naming(keys::FIGURE_FROM, &flavor.broker_name(group.moved_from.as_ref()?)))
}

/// What the mark of [`ClusterState::marking_risk`] means.
#[must_use]
pub fn risk_label() -> Message {
    keys::FIGURE_CAN_LOSE.into()
}

impl<'a> Context<'a> {
    fn new(state: &'a ClusterState<'a>, options: ClusterOptions<'a>) -> Self {
        let scene = state.scene;
        let group = options.group.or_else(|| state.notable_group().map(|id| &**id));
        Self {
            state,
            scene,
            options,
            frame: options.frame,
            group,
            removed: state.removed_brokers(),
            unswept: state.unswept(),
            longest_name: match options.density {
                Density::Chips => (scene.groups.iter())
                    .map(|group| Text::name(&group.id).width())
                    .fold(0, i32::max),
                Density::Dots | Density::Field => options.frame.width,
            },
            is_crowded: scene.brokers.len() > DETAILED_BROKERS_MAX
                || scene.groups.len() > Density::NAMED_GROUPS_MAX,
        }
    }

    /// The brokers that have a card: those of the scene, and then the removed ones.
    fn brokers(&self) -> impl Iterator<Item = &SceneBroker> {
        self.scene.brokers.iter().chain(&self.removed)
    }

    /// The groups that a broker has swept, divided into those that are still drawn in memory and the others.
    fn sweeps_of(&self, broker: &SceneBroker) -> (Vec<usize>, Vec<usize>) {
        let is_unswept = |index: &usize| {
            self.scene.groups.get(*index).is_some_and(|group| self.unswept.contains(&*group.id))
        };
        broker.swept.iter().copied().partition(is_unswept)
    }

    fn can_edit_file(&self) -> bool {
        self.options.has_controls && !self.state.is_kafka()
    }

    fn has_names(&self) -> bool {
        self.options.density == Density::Chips
    }

    fn has_counts(&self) -> bool {
        self.is_crowded || !self.has_names()
    }

    /// Whether the page scrolls, so that what has changed must come first.
    const fn is_phone(&self) -> bool {
        self.frame.height <= 0
            && self.frame.width < PHONE_WIDTH
            && (self.options.has_controls || self.state.compared_rows > 0)
    }

    fn is_selected(&self, group: usize) -> bool {
        let group = self.scene.groups.get(group);
        group.is_some_and(|group| self.options.selected.binary_search(&group.id).is_ok())
    }

    /// Whether a group has no running coordinator.
    fn is_down(&self, group: &SceneGroup) -> bool {
        let id = group.coordinator.as_ref();
        let broker = id.and_then(|id| self.scene.broker(id));
        broker.is_none_or(|broker| broker.health == Health::Dead)
    }

    fn is_shown(&self, group: usize) -> bool {
        self.options.matches.get(group) != Some(&false)
    }

    /// Marks a group that has moved.
    fn move_mark(&self, group: &SceneGroup) -> Option<Mark> {
        let is_needless = |baseline| state::is_needless(self.scene, baseline, group);
        if !group.moved {
            None
        } else if self.options.baseline.is_some_and(is_needless) {
            Some(Mark::Needless)
        } else {
            Some(Mark::Moved)
        }
    }

    fn description(&self) -> String {
        let share = |broker: &SceneBroker| {
            let name = self.state.broker_name(&broker.id);
            format!("{}: {}", shown(&name), broker.groups.len())
        };
        let shares: Vec<_> = self.scene.brokers.iter().map(share).collect();
        self.frame.say(
            Message::new(keys::FIGURE_CLUSTER)
                .with("shares", shares.join(", "))
                .with("moved", u64_of(self.scene.moved)),
        )
    }

    /// The figure, and the height of a footer for its legend if that does not fit.
    fn draw(&self, cards: &[Card<'_>], footer: Option<i32>) -> (Figure, Option<i32>) {
        let layout = Layout::new(self, cards, footer);
        let area = Area::new(0, 0, self.frame.width, layout.height);
        let mut figure =
            Figure { description: self.description(), ..Figure::new(Subject::Picture, area) };
        figure.add(Shape::panel(area));
        self.draw_caption(layout.caption, &mut figure);
        let mut symbols = BTreeSet::new();
        let drawn = card::draw(self, cards, &layout, &mut symbols);
        if drawn.iter().any(risk::is_drawn_in) {
            symbols.insert(Symbol::AtRisk);
        }
        if !self.is_phone() {
            inputs::draw(self, &layout, &mut figure);
        }
        figure.parts.extend(drawn);
        if self.is_phone() {
            inputs::draw(self, &layout, &mut figure);
        }
        exchange::draw(self, &layout, &mut figure);
        let left_out = cards.len() - layout.cards.len();
        let legend = self.legend(layout.legend, &symbols, left_out);
        let missing = (legend.area.height > layout.legend.height).then(|| {
            let room = Area::new(0, 0, area.width - 2 * layout.caption.x, 0);
            self.legend(room, &symbols, left_out).area.height
        });
        if !legend.parts.is_empty() {
            figure.parts.push(legend);
        }
        if let (Some(id), Some(area)) = (self.group, layout.link)
            && self.options.has_controls
            && self.scene.group(id).is_some()
        {
            let link = Figure::new(Subject::OpenGroup(id.into()), area);
            figure.parts.push(link);
        }
        if let Some(name) = self.state.phase_name {
            let card = (name.broker.as_ref()).and_then(|id| layout.card(self, id));
            let place = card.unwrap_or_else(|| layout.file_place());
            figure.parts.push(phase_name::draw(self.frame, name, place));
        }
        (figure, missing)
    }

    fn draw_caption(&self, area: Area, figure: &mut Figure) {
        let Some((title, summary)) = self.options.caption else {
            return;
        };
        let (small, room) = (Text::new(title).bold(), area.width * 2 / 3);
        let large = Some(small.clone().size(RUN_TITLE_SIZE)).filter(|text| text.width() <= room);
        let wrapped = small.wrap(room, 2);
        let lift = (wrapped.height() - LINE_HEIGHT) / 2;
        let title = large.unwrap_or(wrapped);
        let summary = match self.options.baseline {
            Some(baseline) if needless_moves(self.scene, baseline) > 0 => {
                Text::new(summary).bold().colour(Colour::MOVE)
            }
            _ => Text::new(summary).dim(),
        };
        let x = area.x + title.width() + GAP_AFTER_TITLE;
        let summary = summary.wrap(area.right() - x, 2);
        let y = area.centre_y() - (summary.height() - LINE_HEIGHT) / 2;
        figure.add(title.at(area.x, area.centre_y() - lift));
        figure.add(summary.at(x, y));
    }

    fn legend(&self, room: Area, symbols: &BTreeSet<Symbol>, left_out: usize) -> Figure {
        let labels = symbol::labelled(symbols, self.state.is_kafka());
        let labels = labels.map(|(symbols, label)| (symbols, self.frame.say(label)));
        let more = Message::new(keys::FIGURE_MORE_BROKERS).with("count", u64_of(left_out));
        let more = (left_out > 0).then(|| self.frame.say(more));
        let notes = more.into_iter().chain(self.options.notes.iter().cloned());
        legend_in(room, labels.chain(notes.map(|note| (Vec::new(), note))), Symbol::draw)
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
            assert_eq!(Density::of(groups, requested), expected, "{groups} {requested:?}");
        }
    }
}
