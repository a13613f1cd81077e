//! The coordinator: its name, the group's generation, and what it waits for.

use orrery_model::base::messages::Message;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState::Stable;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;

use super::state::{Member, Source};
use super::{GroupOptions, GroupState, diagram};
use crate::draw::{Area, Colour, Pattern, Shape, Text, slots};
use crate::keys;
use crate::{Figure, Subject};

pub(super) const HEIGHT: i32 = 186;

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
        area.width - 124 - if options.has_controls { 66 } else { 0 }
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
        (state.coordinator.is_some()
            && !state.is_described()
            && (state.shows(Part::States) || !is_running))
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
    let below = match state.shows(Part::States) {
        true => {
            let room = Area::new(x, top, area.width - 24, diagram::HEIGHT);
            figure.parts.push(diagram::draw(state, frame, room));
            room.bottom() + 15
        }
        false => top + 10,
    };
    let is_silent =
        |member: &Member| member.session.is_some() && member.activity >= Activity::Stalled;
    let has_failure = !is_running || state.members.iter().any(is_silent);
    let is_quiet =
        !has_failure && (state.is_described() || state.states.last() == Some(&Some(Stable)));
    if state.focus.is_state_imminent || (is_quiet && !state.shows(Part::States)) {
        return;
    }
    let waiting = Text::new(frame.say(state.waiting_for(options.now))).bold_if(!is_quiet);
    let waiting = waiting.colour(if has_failure {
        Colour::ERROR
    } else {
        Colour::INK
    });
    figure.add(
        waiting
            .wrap(area.width - 24, slots(area.bottom() - below + 9, 17))
            .at(x, below)
            .class("waiting"),
    );
}
