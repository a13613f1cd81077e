//! The coordinator: the group's state machine, and what it waits for.

use orrery_model::base::messages::Message;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState::{
    self as State, Assigning, CompletingRebalance, Empty, PreparingRebalance, Reconciling, Stable,
};
use orrery_session::view::inspect::Activity;

use super::state::{Member, Source};
use super::{GroupOptions, GroupState};
use crate::draw::{Area, Colour, Line, Pattern, Point, Shape, Text, slots};
use crate::keys;
use crate::{Figure, Subject};

pub(super) const HEIGHT: i32 = 186;

/// The x, y and width of each state, clockwise from the top left.
const BOXES: [(i32, i32, i32); 4] = [(0, 0, 80), (120, 0, 176), (120, 52, 176), (0, 52, 80)];

/// The indexes of two boxes, and the line between them.
type Transition = (usize, usize, Point, Point);

const TRANSITIONS: [Transition; 12] = [
    (0, 1, (83, 8), (117, 8)),
    (1, 0, (117, 18), (83, 18)),
    (1, 2, (198, 29), (198, 49)),
    (2, 1, (218, 49), (218, 29)),
    (2, 3, (117, 70), (83, 70)),
    (3, 2, (83, 60), (117, 60)),
    (3, 1, (78, 52), (121, 25)),
    (1, 3, (128, 30), (86, 56)),
    (3, 0, (50, 49), (50, 29)),
    (0, 3, (30, 29), (30, 49)),
    (0, 2, (78, 26), (121, 53)),
    (2, 0, (121, 53), (78, 26)),
];
/// The usual transitions. The others are drawn only when they are taken.
const CLASSIC: [(usize, usize); 6] = [(0, 1), (1, 0), (1, 2), (2, 1), (2, 3), (3, 1)];
const CONSUMER: [(usize, usize); 7] = [(0, 1), (1, 2), (2, 1), (2, 3), (3, 2), (3, 1), (3, 0)];

pub(super) fn draw(state: &GroupState, options: GroupOptions<'_>, area: Area, figure: &mut Figure) {
    let frame = options.frame;
    let is_unknown = matches!(
        state.source,
        Source::Described {
            shows_coordinator: false,
            ..
        }
    );
    let is_running = state
        .coordinator
        .as_ref()
        .map_or(is_unknown, |(_, is_running)| *is_running);
    figure.add(match is_running {
        true => Shape::rect(area, 8)
            .fill(Colour::RAISED)
            .stroke(Colour::LINE, 1),
        false => Shape::rect(area, 8)
            .pattern(Pattern::Dead)
            .stroke(Colour::ERROR_LINE, 1)
            .dashed(),
    });
    let (x, y) = (area.x + 12, area.y + 21);
    let name = match &state.coordinator {
        Some((broker, _)) => Text::name(broker),
        None if is_unknown => Text::new(frame.say(keys::FIGURE_NOT_SHOWN)).dim(),
        None => Text::new(frame.say(keys::FIGURE_NO_COORDINATOR)),
    };
    let name = name.size(16).bold().fit(if state.is_described() {
        area.width - 24
    } else {
        130
    });
    let status = match (is_running, state.generation, state.group_type) {
        (false, ..) => Message::new(keys::FIGURE_HEALTH).with("health", "dead"),
        (true, None, _) => Message::new(keys::FIGURE_STATE).with("state", "none"),
        (true, Some(number), GroupType::Classic) => {
            Message::new(keys::FIGURE_GENERATION).with("number", number.to_string())
        }
        (true, Some(number), GroupType::Consumer) => {
            Message::new(keys::FIGURE_EPOCH).with("number", number.to_string())
        }
    };
    let status = Text::new(frame.say(status)).colour(if is_running {
        Colour::DIM
    } else {
        Colour::ERROR
    });
    figure.shapes.extend(
        (state.coordinator.is_some() && !state.is_described())
            .then(|| status.at(x + name.width() + 10, y + 1)),
    );
    figure.add(name.at(x, y));
    if let Some((broker, _)) = state.coordinator.as_ref().filter(|_| options.has_controls) {
        figure.parts.push(Figure::new(
            Subject::CoordinatorActions(broker.clone()),
            Area::new(area.right() - 72, area.y + 6, 64, 30),
        ));
    }
    let top = area.y + 44 + (area.height - HEIGHT).clamp(0, 40) / 2;
    figure.parts.push(diagram(state, options, (x, top)));
    let is_silent =
        |member: &Member| member.session.is_some() && member.activity >= Activity::Stalled;
    let has_failure = !is_running || state.members.iter().any(is_silent);
    let is_quiet =
        !has_failure && (state.is_described() || state.states.last() == Some(&Some(Stable)));
    let waiting = Text::new(frame.say(state.waiting_for(options.now))).bold_if(!is_quiet);
    let waiting = waiting.colour(if has_failure {
        Colour::ERROR
    } else {
        Colour::INK
    });
    figure.add(
        waiting
            .wrap(area.width - 24, slots(area.bottom() - top - 88, 17))
            .at(x, top + 97)
            .class("waiting"),
    );
}

fn diagram(state: &GroupState, options: GroupOptions<'_>, (left, top): Point) -> Figure {
    let (states, usual): ([State; 4], &[_]) = match state.group_type {
        GroupType::Classic => (
            [Empty, PreparingRebalance, CompletingRebalance, Stable],
            &CLASSIC,
        ),
        GroupType::Consumer => ([Empty, Assigning, Reconciling, Stable], &CONSUMER),
    };
    let [previous, current] = state
        .states
        .map(|wanted| states.iter().position(|state| Some(*state) == wanted));
    let mut figure = Figure::new(Subject::Picture, Area::new(left, top, 296, 78));
    for (from, to, start, end) in TRANSITIONS {
        let line = Line::straight((left + start.0, top + start.1), (left + end.0, top + end.1));
        if (Some(from), Some(to)) == (previous, current) {
            figure
                .shapes
                .extend(line.style(Colour::ACCENT, 2).arrow("taken"));
        } else if usual.contains(&(from, to)) {
            figure.shapes.extend(line.arrow(""));
        }
    }
    for (index, (own, (x, y, width))) in states.into_iter().zip(BOXES).enumerate() {
        let (area, is_current) = (
            Area::new(left + x, top + y, width, 26),
            Some(index) == current,
        );
        let (fill, line, ink) = match is_current {
            true => (Colour::ACCENT, Colour::ACCENT, Colour::ON_ACCENT),
            false => (Colour::SURFACE, Colour::OUTLINE, Colour::INK),
        };
        figure.add(Shape::rect(area, 13).fill(fill).stroke(line, 1));
        figure.add(
            Text::new(own.as_str())
                .bold_if(is_current)
                .colour(ink)
                .centred()
                .at(area.centre_x(), area.centre_y()),
        );
    }
    let [_, current] = state.states;
    let name = match current {
        None if state.is_described() => keys::FIGURE_NOT_SHOWN.into(),
        _ => Message::new(keys::FIGURE_STATE).with("state", current.map_or("none", State::as_str)),
    };
    Figure {
        description: options
            .frame
            .say(Message::new(keys::FIGURE_DIAGRAM).with("state", vec![name])),
        ..figure
    }
}
