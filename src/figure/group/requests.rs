//! The requests between the consumers and their coordinator.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;
use orrery_session::{PhaseKind, Trigger};

use super::state::Member;
use super::{GroupOptions, GroupState};
use crate::draw::{Area, Colour, Line, Shape, Text, scaled};
use crate::keys;
use crate::{Figure, Subject};

/// A request takes no time in the model. Its mark is shown for this long, so that it can be seen.
pub(super) const TRAVEL_MS: Millis = 1_200;
/// The room that a FindCoordinator needs below a consumer.
const LOOKUP_HEIGHT: i32 = 44;

pub(super) fn held(api: ApiKey) -> Message {
    Message::new(keys::FIGURE_HELD).with("api", api.as_str())
}

pub(super) fn draw(
    state: &GroupState,
    options: GroupOptions<'_>,
    cards: &[(&Member, Area)],
    coordinator: Area,
    colour_of: &dyn Fn(&str) -> usize,
) -> Figure {
    let left = cards
        .first()
        .map_or(coordinator.x, |(_, card)| card.right());
    let lane = Area::new(
        left,
        coordinator.y,
        coordinator.x - left,
        coordinator.height,
    );
    let mut figure = Figure::new(Subject::Picture, lane);
    for (member, card) in cards.iter().filter(|(member, _)| {
        member.session.is_some()
            || !member.activity.has_ended()
            || phase_mark(state, member, options).is_some()
    }) {
        let y = card.centre_y() + 8;
        let is_silent =
            member.is_cut_off || member.activity.has_ended() || member.activity == Activity::Frozen;
        figure.add(
            Line::straight((lane.x, y), (lane.right(), y))
                .dashed_if(is_silent)
                .shape(),
        );
        let is_next = state.focus.next_sender.as_ref() == Some(&member.id);
        let (phased, is_routine) = (phase_mark(state, member, options), !is_silent && !is_next);
        let is_strong = phased.is_some() || member.held.is_some();
        let mark = phased.or_else(|| mark(state, member, options).filter(|_| is_routine));
        let Some((label, colour, age)) = mark.filter(|_| state.shows(Part::Requests)) else {
            continue;
        };
        let x = lane.x + 8 + scaled(age, TRAVEL_MS, lane.width - 16);
        let dot = if member.held.is_some() {
            Shape::rect(Area::around((x, y), 6), 1)
        } else {
            Shape::circle((x, y), 5)
        };
        figure.add(dot.fill(Colour::owner_line(colour_of(&member.id))));
        let text = |label: &str| Text::new(label).colour(colour).bold_if(is_strong).centred();
        // An error code or API name that is too long continues below the lane.
        let split = label
            .find('_')
            .map(|index| index + 1)
            .or_else(|| label.find(ApiKey::Heartbeat.as_str()))
            .filter(|index| *index > 0 && text(&label).width() > lane.width - 6);
        let (above, below) = label.split_at(split.unwrap_or(label.len()));
        for (line, y) in [(above, y - 14), (below, y + 14)]
            .into_iter()
            .filter(|(line, _)| !line.is_empty())
        {
            figure.add(
                text(line)
                    .fit(lane.width - 6)
                    .at(lane.centre_x(), y)
                    .class("request"),
            );
        }
    }
    let limits = cards
        .iter()
        .skip(1)
        .map(|(_, next)| next.y)
        .chain([coordinator.bottom()]);
    for ((member, card), limit) in cards.iter().zip(limits) {
        if let Some((broker, at)) = &member.last_lookup
            && options.now < at + TRAVEL_MS
            && limit - card.bottom() >= LOOKUP_HEIGHT
            && state.shows(Part::Requests)
        {
            lookup(options, broker, *card, coordinator.x, &mut figure);
        }
    }
    figure
}

/// Below a consumer: its FindCoordinator to any broker, whose answer points at the coordinator.
fn lookup(options: GroupOptions<'_>, broker: &str, card: Area, right: i32, figure: &mut Figure) {
    let (left, y) = (card.x + 14, card.bottom() + 26);
    let text = |text: &str| Text::new(text).bold().colour(Colour::ACCENT).centred();
    let request = text(ApiKey::FindCoordinator.as_str());
    let asked = Area::new(left + request.width() + 20, y - 12, 92, 24);
    let line = |from, to| Line::straight(from, to).style(Colour::ACCENT, 2);
    figure.add(line((left, card.bottom()), (left, y + 1)).shape());
    figure
        .shapes
        .extend(line((left, y), (asked.x - 1, y)).arrow("lookup"));
    figure.add(request.at(left.midpoint(asked.x) - 2, y - 12));
    figure.add(
        Shape::rect(asked, 6)
            .fill(Colour::RAISED)
            .stroke(Colour::OUTLINE, 1),
    );
    figure.add(
        Text::name(broker)
            .bold()
            .centred()
            .fit(asked.width - 4)
            .at(asked.centre_x(), y),
    );
    figure.shapes.extend(
        line((asked.right(), y), (right - 1, y))
            .dashed_if(true)
            .arrow(""),
    );
    let answer = text(&options.frame.say(keys::FIGURE_NAMES_COORDINATOR));
    let fits = answer.width() < right - asked.right();
    figure
        .shapes
        .extend(fits.then(|| answer.at(asked.right().midpoint(right), y + 13)));
}

/// Like [`mark`], for the request or response that the present phase is about.
fn phase_mark(
    state: &GroupState,
    member: &Member,
    options: GroupOptions<'_>,
) -> Option<(String, Colour, Millis)> {
    let phase = state
        .focus
        .phase
        .as_ref()
        .filter(|phase| options.now < phase.at + TRAVEL_MS)?;
    let is_own = |client: &Option<Arc<str>>| client.as_ref() == Some(&member.id);
    match (phase.kind, &phase.trigger) {
        (PhaseKind::Request | PhaseKind::Commit, Some(Trigger::Request { api, client }))
            if is_own(client) =>
        {
            Some((api.as_str().to_owned(), Colour::ACCENT, TRAVEL_MS * 3 / 4))
        }
        (PhaseKind::Heartbeat, _) if is_own(&phase.event.as_ref()?.client) => Some((
            ErrorCode::RebalanceInProgress.as_str().to_owned(),
            Colour::ERROR,
            TRAVEL_MS / 4,
        )),
        _ => None,
    }
}

/// The label of a member's current request, and how far its mark has travelled.
fn mark(
    state: &GroupState,
    member: &Member,
    options: GroupOptions<'_>,
) -> Option<(String, Colour, Millis)> {
    if let Some(api) = member.held {
        return Some((options.frame.say(held(api)), Colour::MOVE, TRAVEL_MS));
    }
    if let Some(request) = member
        .last_request
        .filter(|request| options.now < request.arrives_at + TRAVEL_MS)
    {
        let age = options.now.saturating_sub(request.arrives_at);
        return Some(match request.error {
            // An error travels back.
            Some(error) => (error.to_owned(), Colour::ERROR, TRAVEL_MS - age),
            None => (request.api.as_str().to_owned(), Colour::DIM, age),
        });
    }
    let age = member
        .session?
        .since_heartbeat(options.now)
        .filter(|age| *age < TRAVEL_MS)?;
    let api = if state.group_type == GroupType::Classic {
        ApiKey::Heartbeat
    } else {
        ApiKey::ConsumerGroupHeartbeat
    };
    Some((api.as_str().to_owned(), Colour::DIM, age))
}
