//! The group figure: who consumes each partition, and what the coordinator waits for.

mod consumers;
mod coordinator;
mod diagram;
pub mod focus;
mod layout;
mod observed;
mod partitions;
mod pen;
mod requests;
pub mod state;

use std::sync::Arc;

use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::base::messages::Key;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::Part;

use self::layout::Layout;
pub(crate) use self::pen::{Pen, around, whole};
pub use self::state::GroupState;
use super::draw::{Area, HEADING_SIZE, LABEL_GAP, Point, Shape};
use super::legend::legend;
use super::{Figure, Frame, Mark, Subject};
use crate::phase_name;

const COORDINATOR_WIDTH: i32 = 400;
const LEGEND_GAP: i32 = 4;
const HEADING_LIFT: i32 = 18;
/// The place of the coordinator's heading where it stands inside the coordinator's box.
const INNER_HEADING_X: i32 = 110;
const INNER_HEADING_Y: i32 = 33;
const INNER_HEADING_MARGINS_WIDTH: i32 = 210;

/// What to show of a group.
#[derive(Clone, Copy, Debug)]
pub struct GroupOptions<'a> {
    /// The room and the language.
    pub frame: Frame,
    /// The virtual time, which may be later than the state's last event.
    pub now: Millis,
    /// The group's history, from which lag and colours come.
    pub ownership: &'a Ownership,
    /// The rates that the lag assumes.
    pub workload: Workload,
    /// Whether to leave room for buttons.
    pub has_controls: bool,
}

/// Draws the figure at the height of its frame. If that is 0, it takes the height that it needs.
#[must_use]
pub fn draw(state: &GroupState, options: GroupOptions<'_>) -> Figure {
    let layout = Layout::new(state, options);
    let (pen, state) = (layout.pen, &state.within(&layout));
    let mut colours = options.ownership.consumers.clone();
    sort_for_colours(&mut colours);
    let canvas = Canvas { state, options, pen, colours };
    let area = Area::new(0, 0, options.frame.width, layout.height);
    let mut figure = Figure::new(Subject::Picture, area);
    figure.add(Shape::panel(area));
    let beside = layout.coordinator.filter(|column| column.y == layout.members.y);
    let lane = beside.filter(|_| !state.is_described());
    let cards = consumers::draw(&canvas, layout.members, lane, &mut figure);
    partitions::draw(&canvas, layout.partitions, &cards, &mut figure);
    if let Some(area) = layout.coordinator {
        coordinator::draw(&canvas, area, area, &mut figure);
    }
    let requests = lane.map(|coordinator| requests::draw(&canvas, &cards, coordinator));
    figure.parts.extend(requests);
    if let Some(name) = &state.focus.phase_name {
        let actor = name.consumer.clone().map(Subject::Consumer);
        let card = (figure.parts.iter()).find(|part| Some(&part.subject) == actor.as_ref());
        // The coordinator's name stands above its panel, so the label goes inside.
        let panel = layout.coordinator.map(phase_name::inside);
        let place = card.map(|card| card.area).or(panel);
        let label = phase_name::draw(options.frame, name, place.unwrap_or(layout.members));
        figure.parts.push(label);
    }
    figure.description = options.frame.say(state.waiting_for(options.now));
    figure
}

/// The least height at which the figure has all its rows at any time, and the most that it can use.
#[must_use]
pub fn heights(ownership: &Ownership, width: i32) -> (i32, i32) {
    let rows = ownership.rows.len().min(state::PARTITION_ROWS_MAX);
    let cards = ownership.consumers.len().min(state::MEMBER_ROWS_MAX);
    layout::heights(width, rows, cards, true)
}

/// Like [`draw`], with a legend that states the workload which the lag assumes.
#[must_use]
pub fn draw_with_legend(state: &GroupState, mut options: GroupOptions<'_>) -> Figure {
    if !state.shows(Part::Lag) {
        return draw(state, options);
    }
    let frame = options.frame;
    let notes = [frame.say(options.ownership.lag_source(options.workload))];
    let legend = |top| legend(frame, top, &[], Mark::symbol, &notes);
    options.frame.height -= legend(LEGEND_GAP).area.bottom().min(frame.height);
    let mut figure = draw(state, options);
    let legend = legend(figure.area.bottom() + LEGEND_GAP);
    figure.area.height = legend.area.bottom();
    figure.parts.push(legend);
    figure
}

/// Draws only the coordinator with the state diagram.
#[must_use]
pub fn draw_coordinator(state: &GroupState, frame: Frame, now: Millis) -> Figure {
    let area = Area::new(0, 0, frame.width.min(COORDINATOR_WIDTH), diagram::HEIGHT);
    let mut figure = Figure::new(Subject::Picture, area);
    let canvas = Canvas {
        state,
        options: GroupOptions {
            frame,
            now,
            ownership: &Ownership::default(),
            workload: Workload::default(),
            has_controls: false,
        },
        pen: Pen { frame, zoom: 100 },
        colours: Vec::new(),
    };
    // The heading stands inside, between the first label and the generation.
    let headed =
        Area::new(INNER_HEADING_X, INNER_HEADING_Y, area.width - INNER_HEADING_MARGINS_WIDTH, 0);
    coordinator::draw(&canvas, area, headed, &mut figure);
    figure
}

/// What every column is drawn from.
struct Canvas<'a> {
    state: &'a GroupState,
    options: GroupOptions<'a>,
    pen: Pen,
    colours: Vec<Arc<str>>,
}

impl Canvas<'_> {
    fn colour_of(&self, id: &str) -> usize {
        let position = self.colours.iter().position(|consumer| **consumer == *id);
        position.unwrap_or_default()
    }

    /// Adds the heading above a column, and returns the place after it.
    fn heading(&self, key: Key, column: Area, figure: &mut Figure) -> Point {
        let text = self.pen.say(key).size(self.pen.px(HEADING_SIZE)).bold();
        let (x, y) = (column.x, column.y - self.pen.px(HEADING_LIFT));
        let after = x + text.width() + self.pen.px(LABEL_GAP);
        figure.add(text.at(x, y));
        (after, y)
    }
}

/// Gives each consumer its position, and so its colour, in all figures.
pub(super) fn sort_for_colours(consumers: &mut Vec<Arc<str>>) {
    consumers.order_by_cached_key(|id| natural_key(id));
    consumers.dedup();
}
