//! The coordinator: its name, the group's state and generation, and what it waits for.

use orrery_measure::answer::then;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState::Stable;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;

use super::state::{Member, Source};
use super::{Canvas, GroupState, around, diagram, whole};
use crate::draw::{
    Area, BUTTON_HEIGHT, CARD_RADIUS, Colour, HEADING_SIZE, LEADING, Shape, TEXT_SIZE, Text, slots,
};
use crate::{Figure, Subject, keys};

/// From this width on, the sentence stands beside the diagram.
const WIDE: i32 = 400;
const BUTTON_WIDTH: i32 = 64;
const MARGIN: i32 = 12;
pub(super) const SENTENCE_HEIGHT: i32 = 62;
pub(super) const HEIGHT_MIN: i32 = 40;
const BUTTON_GAP: i32 = 4;
/// The distance from the top of the button to the middle of the heading.
const BUTTON_LIFT: i32 = 15;
const DIAGRAM_WIDTH_PERCENT: i32 = 62;
/// The font sizes of the broker's name where no diagram is drawn.
const TALL_NAME_SIZE: i32 = 24;
const NAME_SIZE: i32 = 16;
const TALL_STATUS_Y: i32 = 15;
const STATUS_Y: i32 = 20;
const SENTENCE_MARGINS_HEIGHT: i32 = 4;

/// Draws the coordinator in `area`, and its heading above `headed`.
pub(super) fn draw(canvas: &Canvas<'_>, area: Area, headed: Area, figure: &mut Figure) {
    let (state, pen) = (canvas.state, canvas.pen);
    let is_unknown =
        matches!(state.source, Source::Described { shows_coordinator, .. } if !shows_coordinator);
    let coordinator = state.coordinator.as_ref();
    let is_running = coordinator.map_or(is_unknown, |(_, is_running)| *is_running);
    let ground = Shape::rect(area, pen.px(CARD_RADIUS)).fill(Colour::RAISED);
    figure.add(if is_running { ground } else { ground.stroke(Colour::ERROR_LINE, 1).dashed() });
    let (x, y) = canvas.heading(keys::FIGURE_COORDINATOR, headed, figure);
    let mut right = headed.right();
    if let Some((broker, _)) = coordinator
        && canvas.options.has_controls
    {
        right -= BUTTON_WIDTH + BUTTON_GAP;
        let subject = Subject::CoordinatorActions(broker.clone());
        let button = Area::new(right + BUTTON_GAP, y - BUTTON_LIFT, BUTTON_WIDTH, BUTTON_HEIGHT);
        figure.parts.push(Figure::new(subject, button));
    }
    let name = match coordinator {
        Some((broker, _)) => pen.name(&state.source.broker_name(broker)),
        None if is_unknown => pen.say(keys::FIGURE_NOT_SHOWN),
        None => pen.say(keys::GROUP_FIGURE_NONE),
    };
    let ink = if is_running { Colour::INK } else { Colour::ERROR };
    let name = name.size(pen.px(HEADING_SIZE)).bold().colour(ink);
    let (margin, has_states) = (pen.px(MARGIN), state.shows(Part::States));
    let is_tall = area.height >= pen.px(diagram::HEIGHT);
    let is_wide = has_states && is_tall && area.width >= pen.px(WIDE);
    let upper = match (has_states && is_tall, is_wide) {
        (true, true) => Area { width: area.width * DIAGRAM_WIDTH_PERCENT / 100, ..area },
        (true, false) => Area {
            height: (area.height - pen.px(SENTENCE_HEIGHT)).max(pen.px(diagram::HEIGHT)),
            ..area
        },
        (false, _) => {
            Area { height: if is_tall { area.height * 3 / 5 } else { pen.px(HEIGHT_MIN) }, ..area }
        }
    };
    if has_states {
        figure.add(name.fit(right - x).at(x, y));
        figure.parts.push(diagram::draw(state, pen, upper));
    } else {
        let name = name.size(pen.px(if is_tall { TALL_NAME_SIZE } else { NAME_SIZE })).centred();
        let y = if is_tall { area.centre_y() } else { upper.centre_y() };
        figure.add(name.fit(area.width - 2 * margin).at(area.centre_x(), y));
    }
    let y = area.y + pen.px(if is_tall { TALL_STATUS_Y } else { STATUS_Y });
    let room = if is_wide {
        Area::new(upper.right(), y + margin, area.width - upper.width, area.height - 4 * margin)
    } else {
        Area::new(area.x, upper.bottom(), area.width, area.height - upper.height)
    };
    let lines = slots(room.height - SENTENCE_MARGINS_HEIGHT, pen.px(TEXT_SIZE) + LEADING);
    let waiting =
        waiting(canvas, is_running).and_then(|text| whole(text, room.width - 2 * margin, lines));
    // The sentence about a stable classic group already states its generation.
    let is_said = waiting.is_some() && is_quiet(state) && state.group_type == GroupType::Classic;
    let is_shown = coordinator.is_some() && !state.is_described() && (has_states || !is_running);
    if is_shown && !is_said {
        let status = status(canvas, is_running).right();
        figure.add(status.at(area.right() - margin, y));
    }
    if let Some(text) = waiting {
        figure.add(around(text.centred(), room.centre_x(), room.centre_y() - 2).class("waiting"));
    }
}

fn status(canvas: &Canvas<'_>, is_running: bool) -> Text {
    let (state, pen) = (canvas.state, canvas.pen);
    let message = match (state.generation, state.group_type) {
        _ if !is_running => {
            return pen.say(keys::GROUP_FIGURE_DOWN).bold().colour(Colour::ERROR);
        }
        (None, _) => Message::new(keys::FIGURE_STATE).with("state", "none"),
        (Some(number), GroupType::Classic) => {
            Message::new(keys::FIGURE_GENERATION).with("number", number.to_string())
        }
        (Some(number), GroupType::Consumer) => {
            Message::new(keys::FIGURE_EPOCH).with("number", number.to_string())
        }
    };
    pen.say(message).dim()
}

fn has_silent_member(state: &GroupState) -> bool {
    let is_silent =
        |member: &Member| member.session.is_some() && member.activity >= Activity::Stalled;
    state.members.iter().any(is_silent)
}

fn is_quiet(state: &GroupState) -> bool {
    matches!(state.states, [_, Some(Stable)]) && !has_silent_member(state)
}

/// What the coordinator waits for.
fn waiting(canvas: &Canvas<'_>, is_running: bool) -> Option<Text> {
    let state = canvas.state;
    let mut words = state.waiting_for(canvas.options.now);
    if let Some(lost) = state.lost_generation.filter(|_| is_quiet(state)) {
        let reset = Message::new(keys::FIGURE_GENERATION_RESET).with("number", lost.to_string());
        words = then(words, reset);
    }
    let text = canvas.pen.say(words);
    if state.focus.is_state_imminent {
        None
    } else if !is_running || has_silent_member(state) {
        Some(text.colour(Colour::ERROR))
    } else if is_quiet(state) {
        let members = state.members.iter().filter(|member| member.session.is_some());
        let duty =
            Message::new(keys::FIGURE_COORDINATOR_DUTY).with("count", u64_of(members.count()));
        Some(if state.shows(Part::States) { text.dim() } else { canvas.pen.say(duty) })
    } else {
        Some(text)
    }
}
