//! The group figure: who consumes each partition, and what the coordinator waits for.

mod consumers;
mod coordinator;
mod described;
mod diagram;
mod focus;
mod observed;
mod partitions;
mod requests;
mod state;

use std::sync::Arc;

use orrery_analysis::ownership::{Ownership, Workload};
use orrery_model::base::names::natural_key;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::Part;

pub use self::described::draw_described;
pub use self::state::GroupState;
use super::draw::{Area, Shape, Text, px};
use super::legend::legend;
use super::{Figure, Frame, Mark, Subject};
use crate::keys;

const PADDING: i32 = 14;
const HEADING_HEIGHT: i32 = 34;
const COORDINATOR_WIDTH: i32 = 346;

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

/// Draws the figure.
#[must_use]
pub fn draw(state: &GroupState, options: GroupOptions<'_>) -> Figure {
    let (frame, width) = (options.frame, options.frame.width);
    let mut colours = options.ownership.consumers.clone();
    sort_for_colours(&mut colours);
    let colour_of = |id: &str| {
        colours
            .iter()
            .position(|own| **own == *id)
            .unwrap_or_default()
    };
    let (rows, cards) = (state.partition_rows(), state.member_rows());
    let (rows_height, cards_height) = (
        px(rows) * partitions::ROW_HEIGHT,
        px(cards).max(1) * consumers::ROW_HEIGHT,
    );
    let side_by_side = rows_height.max(cards_height);
    let top = HEADING_HEIGHT;
    // On the page, the chart takes the rest.
    let most = if options.has_controls { 300 } else { 480 };
    let has_coordinator = state.shows(Part::Coordinator);
    let coordinator_height = match (has_coordinator, state.shows(Part::States)) {
        (false, _) => 0,
        (true, false) => 110,
        (true, true) => coordinator::HEIGHT,
    };
    let (partitions, members, coordinator) = match width {
        560.. if !has_coordinator => {
            let height = side_by_side.max((frame.height - top - PADDING).min(most));
            let column = |x, share: i32| Area::new(x, top, width * share / 100 - PADDING, height);
            (
                column(PADDING, 44),
                column(width * 60 / 100, 40),
                column(width, 0),
            )
        }
        900.. => {
            let height =
                side_by_side.max((frame.height - top - PADDING).clamp(coordinator::HEIGHT, most));
            let coordinator = Area::new(
                width - PADDING - COORDINATOR_WIDTH,
                top,
                COORDINATOR_WIDTH,
                height,
            );
            // Tables show no requests, so their lane goes to the long member ids.
            let left =
                (coordinator.x - PADDING) * if state.is_described() { 122 } else { 100 } / 100;
            let partitions = Area::new(PADDING, top, left * 38 / 100, height);
            (
                partitions,
                Area::new(
                    PADDING + left * 48 / 100,
                    top,
                    (left * 32 / 100).max(210),
                    height,
                ),
                coordinator,
            )
        }
        560.. => (
            Area::new(PADDING, top, width * 42 / 100, side_by_side),
            Area::new(
                width * 58 / 100,
                top,
                width * 42 / 100 - PADDING,
                side_by_side,
            ),
            Area::new(
                PADDING,
                2 * top + side_by_side,
                width - 2 * PADDING,
                coordinator_height,
            ),
        ),
        _ => {
            let below = |y, height| Area::new(PADDING, y + top, width - 2 * PADDING, height);
            let partitions = below(0, rows_height);
            let members = below(partitions.bottom(), cards_height);
            (
                partitions,
                members,
                below(members.bottom(), coordinator_height),
            )
        }
    };
    let mut figure = Figure::new(
        Subject::Picture,
        Area::new(
            0,
            0,
            width,
            if has_coordinator {
                coordinator
            } else {
                members
            }
            .bottom()
                + PADDING
                - 2,
        ),
    );
    figure.add(Shape::panel(figure.area));
    let headings = [
        (partitions, keys::FIGURE_PARTITIONS),
        (members, keys::FIGURE_CONSUMERS),
        (coordinator, keys::FIGURE_COORDINATOR),
    ];
    for (area, key) in headings.into_iter().take(2 + usize::from(has_coordinator)) {
        let heading = Text::new(frame.say(key)).size(14).bold();
        let x = area.x + heading.width() + 10;
        figure.add(heading.at(area.x, area.y - 16));
        let hint = Text::new(frame.say(keys::FIGURE_RING)).dim();
        let has_hint = area == members
            && !state.is_described()
            && state.shows(Part::Sessions)
            && x + hint.width()
                < if members.y == coordinator.y {
                    coordinator.x
                } else {
                    width
                };
        figure
            .shapes
            .extend(has_hint.then(|| hint.at(x, area.y - 16)));
    }
    let has_lane = members.y == coordinator.y && !state.is_described() && has_coordinator;
    let cards = consumers::draw(state, options, members, &colour_of, has_lane, &mut figure);
    partitions::draw(state, options, partitions, &colour_of, &cards, &mut figure);
    if has_coordinator {
        coordinator::draw(state, options, coordinator, &mut figure);
    }
    if has_lane {
        figure.parts.push(requests::draw(
            state,
            options,
            &cards,
            coordinator,
            &colour_of,
        ));
    }
    figure.description = frame.say(state.waiting_for(options.now));
    figure
}

/// Like [`draw`], without a chart below it that would state the workload.
#[must_use]
pub fn draw_with_legend(state: &GroupState, options: GroupOptions<'_>) -> Figure {
    let (frame, mut figure) = (options.frame, draw(state, options));
    if !state.shows(Part::Lag) {
        return figure;
    }
    let notes = [frame.say(options.ownership.lag_source(options.workload))];
    let legend = legend(frame, figure.area.bottom() + 4, &[], Mark::symbol, &notes);
    figure.area.height = legend.area.bottom();
    figure.parts.push(legend);
    figure
}

/// Draws only the coordinator with the state diagram.
#[must_use]
pub fn draw_coordinator(state: &GroupState, frame: Frame, now: Millis) -> Figure {
    let area = Area::new(
        0,
        0,
        frame.width.min(COORDINATOR_WIDTH),
        coordinator::HEIGHT,
    );
    let mut figure = Figure::new(Subject::Picture, area);
    let options = GroupOptions {
        frame,
        now,
        ownership: &Ownership::default(),
        workload: Workload::default(),
        has_controls: false,
    };
    coordinator::draw(state, options, area, &mut figure);
    figure
}

/// Gives each consumer its position, and so its colour, in all figures.
pub(super) fn sort_for_colours(consumers: &mut Vec<Arc<str>>) {
    consumers.sort_by_cached_key(|id| natural_key(id));
    consumers.dedup();
}

/// Divides an area into rows of at most `height`, with equal room around each.
fn spread(area: Area, count: usize, height: i32) -> impl Iterator<Item = Area> {
    let pitch = (area.height / px(count).max(1)).min((2 * height).max(area.height / 4));
    let (top, height) = (
        area.y + (area.height - pitch * px(count)) / 2,
        height.min(pitch - 4),
    );
    (0..count).map(move |index| {
        Area::new(
            area.x,
            top + px(index) * pitch + (pitch - height) / 2,
            area.width,
            height,
        )
    })
}
