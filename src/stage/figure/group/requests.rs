//! The requests between the consumers and their coordinator.

use std::sync::Arc;

use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;
use orrery_session::{Phase, PhaseKind, Trigger};

use super::Canvas;
use super::state::Member;
use crate::draw::{Area, CHIP_RADIUS, Colour, Line, Shape, px, scaled};
use crate::{Figure, Subject, keys};

/// A request takes no time in the model. Its mark is shown for this long, so that it can be seen.
pub(super) const TRAVEL_MS: Millis = 1_200;
/// The room that a consumer needs for a FindCoordinator above another request.
const LOOKUP_HEIGHT: i32 = 100;
const LOOKUP_SHIFT: i32 = 22;
const BADGE_RADIUS: i32 = 8;
const DOT_RADIUS: i32 = 3;
const LABEL_LIFT: i32 = 12;
const CHIP_HEIGHT: i32 = 18;
const DOT_INSET: i32 = 8;
/// The part of the lane that the dot does not travel, at both ends together.
const DOT_MARGINS_WIDTH: i32 = 24;
const API_NAME_MARGINS_WIDTH: i32 = 8;
const LABEL_MARGINS_WIDTH: i32 = 4;
const CHIP_EXTRA_WIDTH: i32 = 12;
const CHIP_INSET: i32 = 10;
const CHIP_DROP: i32 = 4;
const LOOKUP_LABEL_LIFT: i32 = 14;

/// What passes between one consumer and the coordinator.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Traffic {
    /// The request that the present phase is about.
    Traced(ApiKey),
    /// A request, and its age while its mark travels.
    Routine(ApiKey, Option<Millis>),
    /// A request whose response the coordinator holds back.
    Held(ApiKey),
    Error(&'static str),
    /// The time since the last heartbeat.
    Silent(Option<Millis>),
    NoCoordinator,
    Nothing,
}

pub(super) fn held(api: ApiKey) -> Message {
    Message::new(keys::FIGURE_HELD).with("api", api.as_str())
}

pub(super) fn draw(canvas: &Canvas<'_>, cards: &[(&Member, Area)], coordinator: Area) -> Figure {
    let (pen, now) = (canvas.pen, canvas.options.now);
    let left = cards.first().map_or(coordinator.x, |(_, card)| card.right());
    let lane = Area::new(left, coordinator.y, coordinator.x - left, coordinator.height);
    let mut figure = Figure::new(Subject::Picture, lane);
    let is_roomy = lane.height >= px(cards.len()) * pen.px(LOOKUP_HEIGHT);
    for (member, card) in cards {
        let (y, Some(traffic)) = (card.centre_y(), traffic(canvas, member)) else {
            continue;
        };
        let lookup = member.last_lookup.as_ref().filter(|(_, at)| now < at + TRAVEL_MS);
        let is_quiet = matches!(traffic, Traffic::Nothing | Traffic::NoCoordinator);
        match lookup.map(|(broker, _)| broker) {
            _ if !canvas.state.shows(Part::Requests) => {
                draw_traffic(canvas, Traffic::Nothing, y, &mut figure);
            }
            Some(broker) if is_quiet => draw_lookup(canvas, broker, y, &mut figure),
            Some(broker) if is_roomy && member.held.is_some() => {
                draw_lookup(canvas, broker, y - pen.px(LOOKUP_SHIFT), &mut figure);
                draw_traffic(canvas, traffic, y + pen.px(LOOKUP_SHIFT), &mut figure);
            }
            _ => draw_traffic(canvas, traffic, y, &mut figure),
        }
    }
    figure
}

/// The traffic to draw for a consumer, or `None` if it has ended and is no longer a member.
fn traffic(canvas: &Canvas<'_>, member: &Member) -> Option<Traffic> {
    let (state, now) = (canvas.state, canvas.options.now);
    let request = member.last_request.filter(|request| now < request.arrives_at + TRAVEL_MS);
    let error = request.and_then(|request| request.error);
    let has_ended = member.activity.has_ended();
    if !state.coordinator.as_ref().is_some_and(|(_, is_running)| *is_running) {
        if has_ended {
            return None;
        }
        let is_lookup = request.is_some_and(|request| request.api == ApiKey::FindCoordinator);
        return Some(match error {
            Some(code) if is_lookup && state.coordinator.is_none() => Traffic::Error(code),
            _ => Traffic::NoCoordinator,
        });
    }
    let is_own = |client: &Option<Arc<str>>| client.as_ref() == Some(&member.id);
    if let Some(phase) = state.focus.phase.as_ref().filter(|phase| now < phase.at + TRAVEL_MS) {
        match (phase.kind, &phase.trigger, &phase.event) {
            (PhaseKind::Request | PhaseKind::Commit, Some(Trigger::Request { api, client }), _)
                if is_own(client) =>
            {
                return Some(Traffic::Traced(*api));
            }
            (PhaseKind::Heartbeat, _, Some(event)) if is_own(&event.client) => {
                return Some(Traffic::Error(ErrorCode::RebalanceInProgress.as_str()));
            }
            _ => {}
        }
    }
    if has_ended || member.is_cut_off || member.activity == Activity::Frozen {
        let session = member.session.filter(|_| member.held.is_none());
        let since =
            session.and_then(|session| Some(session.timeout?.saturating_sub(session.left(now))));
        return match member.session {
            None if has_ended => error.map(Traffic::Error),
            _ => Some(Traffic::Silent(since)),
        };
    }
    let heartbeat = match state.group_type {
        GroupType::Classic => ApiKey::Heartbeat,
        GroupType::Consumer => ApiKey::ConsumerGroupHeartbeat,
    };
    let since = member.session.and_then(|session| session.since_heartbeat(now));
    Some(match (member.held, error, request, since) {
        _ if is_own(&state.focus.next_sender) => Traffic::Nothing,
        (Some(api), ..) => Traffic::Held(api),
        (_, Some(error), ..) => Traffic::Error(error),
        // A phase draws the request that its caption is about, and no other.
        _ if state
            .focus
            .phase
            .as_ref()
            .is_some_and(|phase| phase.at == now && !is_sender(phase, member)) =>
        {
            Traffic::Nothing
        }
        _ if state.focus.is_at_rest && member.is_simulated && canvas.options.has_controls => {
            Traffic::Nothing
        }
        (_, _, Some(request), _) if request.api != ApiKey::FindCoordinator => {
            Traffic::Routine(request.api, Some(now.saturating_sub(request.arrives_at)))
        }
        (.., Some(age)) => Traffic::Routine(heartbeat, Some(age).filter(|age| *age < TRAVEL_MS)),
        _ => Traffic::Nothing,
    })
}

/// Whether a request of this consumer has caused the phase.
fn is_sender(phase: &Phase, member: &Member) -> bool {
    matches!(&phase.trigger, Some(Trigger::Request { client: Some(id), .. }) if *id == member.id)
}

fn draw_traffic(canvas: &Canvas<'_>, traffic: Traffic, y: i32, figure: &mut Figure) {
    let (pen, lane) = (canvas.pen, figure.area);
    let (from, to) = ((lane.x + 1, y), (lane.right() - 2, y));
    let line = |colour, width| Line::straight(from, to).style(colour, width);
    let (label, ink, class) = match traffic {
        Traffic::Nothing => return figure.add(line(Colour::HATCH, 1).shape()),
        Traffic::Traced(api) => {
            figure.shapes.extend(line(Colour::ACCENT, 2).arrow(""));
            (api.as_str().to_owned(), Colour::ACCENT, "request")
        }
        Traffic::Routine(api, age) => {
            figure.shapes.extend(line(Colour::OUTLINE, 1).arrow(""));
            if let Some(age) = age {
                let x = lane.x + DOT_INSET + scaled(age, TRAVEL_MS, lane.width - DOT_MARGINS_WIDTH);
                figure.add(Shape::circle((x, y), pen.px(DOT_RADIUS)).fill(Colour::OUTLINE));
            }
            let is_long = pen.text(api.as_str()).width() > lane.width - API_NAME_MARGINS_WIDTH;
            let name = match api {
                ApiKey::ConsumerGroupHeartbeat if is_long => pen.frame.say(keys::FIGURE_HEARTBEAT),
                _ => api.as_str().to_owned(),
            };
            (name, Colour::DIM, "request")
        }
        Traffic::Held(api) => {
            let centre = (lane.right(), y);
            figure.add(line(Colour::WARNING_LINE, 2).shape());
            let badge = Shape::circle(centre, BADGE_RADIUS).fill(Colour::WARNING_SOFT);
            figure.add(badge.stroke(Colour::WARNING_LINE, 2));
            figure.add(Shape::icon(centre, "M-2 -4v8M2 -4v8").stroke(Colour::WARNING, 2));
            (pen.frame.say(held(api)), Colour::WARNING, "request")
        }
        Traffic::Error(code) => {
            // Without a coordinator, the answer comes from another broker.
            let has_coordinator = canvas.state.coordinator.is_some();
            let short = if has_coordinator { 0 } else { lane.width / 4 };
            let back = Line::straight((to.0 - short, y), from).style(Colour::ERROR_LINE, 2);
            figure.shapes.extend(back.arrow(""));
            (code.to_owned(), Colour::ERROR, "response")
        }
        Traffic::Silent(_) | Traffic::NoCoordinator => {
            let (stroke, ink) = match traffic {
                Traffic::NoCoordinator => (Colour::WARNING_LINE, Colour::WARNING),
                _ => (Colour::ERROR_LINE, Colour::ERROR),
            };
            figure.add(line(stroke, 1).dashed_if(true).shape());
            let message = match traffic {
                Traffic::Silent(Some(ms)) => Message::new(keys::GROUP_FIGURE_SILENT_FOR)
                    .with("seconds", duration::seconds_passed(ms)),
                Traffic::Silent(None) => keys::GROUP_FIGURE_SILENT.into(),
                _ => keys::FIGURE_NO_COORDINATOR.into(),
            };
            (pen.frame.say(message), ink, "silence")
        }
    };
    let is_strong = !matches!(traffic, Traffic::Routine(..) | Traffic::Error(_));
    let text = |label: &str| pen.text(label).colour(ink).bold_if(is_strong).centred();
    // An error code or API name that is too long continues below the line.
    let breaks = label.match_indices('_').map(|(index, _)| index + 1);
    let breaks = [label.len()].into_iter().chain(breaks).chain(label.find("Heartbeat"));
    let mut halves = breaks.filter_map(|index| label.split_at_checked(index));
    let fits = |half: &str| text(half).width() <= lane.width - LABEL_MARGINS_WIDTH;
    let fallback = match traffic {
        Traffic::Error(_) => &pen.frame.say(keys::GROUP_FIGURE_ERROR),
        _ => &label,
    };
    let (above, below) =
        halves.find(|(above, below)| fits(above) && fits(below)).unwrap_or((fallback.as_str(), ""));
    for (half, side) in [(above, -1), (below, 1)] {
        let shape = text(half).at(lane.centre_x(), y + side * pen.px(LABEL_LIFT));
        if !half.is_empty() {
            figure.add(shape.class(class));
        }
    }
}

/// A FindCoordinator goes to any running broker, and not to the coordinator.
fn draw_lookup(canvas: &Canvas<'_>, broker: &str, y: i32, figure: &mut Figure) {
    let (pen, lane) = (canvas.pen, figure.area);
    let name = pen.name(&canvas.state.source.broker_name(broker));
    let name = name.centred().fit(lane.width * 2 / 3);
    let (width, height) = (name.width() + pen.px(CHIP_EXTRA_WIDTH), pen.px(CHIP_HEIGHT));
    let chip = Area::new(
        lane.right() - width - pen.px(CHIP_INSET),
        y + pen.px(CHIP_DROP) - height / 2,
        width,
        height,
    );
    let line = Line::straight((lane.x + 1, chip.centre_y()), (chip.x - 2, chip.centre_y()));
    figure.shapes.extend(line.style(Colour::ACCENT, 2).arrow("lookup"));
    figure.add(Shape::rect(chip, CHIP_RADIUS).fill(Colour::ACCENT_SOFT));
    figure.add(name.at(chip.centre_x(), chip.centre_y()));
    let label = pen.text(ApiKey::FindCoordinator.as_str()).colour(Colour::ACCENT);
    figure.add(label.centred().at(lane.centre_x(), y - pen.px(LOOKUP_LABEL_LIFT)));
}
