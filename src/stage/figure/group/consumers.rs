//! A card per consumer, with the time left in its session.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use orrery_measure::ownership::{Consumption, Ownership};
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::{self, Clock};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;

use super::layout::{CONSUMER, spread};
use super::state::{Member, PARTITION_ROWS_MAX, Source};
use super::{Canvas, requests};
use crate::draw::{
    Area, CARD_RADIUS, Colour, HEADING_SIZE, LABEL_GAP, LINE_HEIGHT, Point, Shape, TARGET_SIZE,
    Text, px, scaled, slots,
};
use crate::{Figure, Mark, Subject, keys};

const RING_RADIUS: i32 = 19;
const CARD_GAP: i32 = 8;
const MENU_WIDTH: i32 = 30;
/// 2π in hundredths, rounded up.
const TAU_HUNDREDTHS: i32 = 629;
const RING_INSET: i32 = 7;
/// The space on both sides of the ring together.
const RING_MARGINS_WIDTH: i32 = 15;
const TEXT_RIGHT_MARGIN: i32 = 4;
const TEXT_MARGINS_HEIGHT: i32 = 6;
const ROLE_GAP: i32 = 6;
const MENU_INSET: i32 = 3;
/// The distance from the top of the menu button to the middle of the consumer's name.
const MENU_LIFT: i32 = 15;
/// The ring of the poll interval lies this far outside the ring of the session.
const POLL_RING_OFFSET: i32 = 4;
/// From this many seconds on, the countdown also shows minutes.
const CLOCK_SECONDS_MIN: u64 = 100;

/// Returns each member's card. Without a lane to the `coordinator`, a card names its held request.
pub(super) fn draw<'s>(
    canvas: &Canvas<'s>,
    area: Area,
    coordinator: Option<Area>,
    figure: &mut Figure,
) -> Vec<(&'s Member, Area)> {
    let (state, pen) = (canvas.state, canvas.pen);
    let (x, y) = canvas.heading(keys::FIGURE_CONSUMERS, area, figure);
    let hint = pen.say(keys::FIGURE_RING).dim();
    let has_rings =
        state.shows(Part::Sessions) && state.members.iter().any(|member| member.session.is_some());
    let fits = x + hint.width() + LABEL_GAP < coordinator.map_or(area.right(), |column| column.x);
    if has_rings && fits {
        figure.add(hint.at(x, y));
    }
    let (others, troubled) = state.other_members;
    let rows = (state.members.len(), others > 0);
    let (areas, rest) = spread(pen, area, rows, |pitch| {
        (pitch - pen.px(CARD_GAP)).clamp(pen.px(CONSUMER.0), pen.px(CONSUMER.1))
    });
    let mut members = Vec::from_iter(&state.members);
    let order = order(canvas.options.ownership);
    members.order_by_key(|member| order.iter().take_while(|id| ***id != *member.id).count());
    let cards: Vec<_> = members.into_iter().zip(areas).collect();
    let names_held = coordinator.is_none() && state.shows(Part::Requests);
    let drawn = cards.iter().map(|(member, area)| card(canvas, member, *area, names_held));
    figure.parts.extend(drawn);
    let message = match state.source {
        _ if others > 0 => Message::new(keys::FIGURE_MORE_CONSUMERS)
            .with("count", u64_of(others))
            .with("troubled", u64_of(troubled)),
        _ if !cards.is_empty() => return cards,
        Source::Simulated(..) => keys::FIGURE_NO_CONSUMERS.into(),
        Source::Described { shows_members, .. } if shows_members => keys::FIGURE_NO_MEMBERS.into(),
        Source::Described { .. } => keys::FIGURE_NOT_SHOWN.into(),
    };
    figure.add(pen.say(message).dim().at(area.x, rest));
    cards
}

/// The consumers by the first partition that each has last owned in the whole run, so that few lines cross.
fn order(history: &Ownership) -> Vec<&str> {
    let mut last = BTreeMap::new();
    for (number, row) in history.rows.iter().take(PARTITION_ROWS_MAX).enumerate() {
        for interval in history.intervals(row) {
            if let Consumption::Consumed(owner) | Consumption::Stalled(owner) = interval.consumption
            {
                let place = (Reverse(interval.end), number);
                let known = last.entry(owner).or_insert(place);
                *known = place.min(*known);
            }
        }
    }
    let mut owners = Vec::from_iter(last);
    owners.order_by_key(|(_, (_, number))| *number);
    let ids = owners.into_iter().filter_map(|(owner, _)| history.consumers.get(owner));
    ids.map(|id| &**id).collect()
}

fn card(canvas: &Canvas<'_>, member: &Member, area: Area, names_held: bool) -> Figure {
    let (state, pen, frame) = (canvas.state, canvas.pen, canvas.pen.frame);
    let mut card = Figure::new(Subject::Consumer(member.id.clone()), area);
    let shape = Shape::rect(area, pen.px(CARD_RADIUS)).fill(Colour::RAISED);
    card.add(match member.activity {
        _ if member.is_gone() => shape.fill(Colour::SURFACE).stroke(Colour::OUTLINE, 1).dashed(),
        Activity::Stalled | Activity::Frozen => shape.stroke(Colour::WARNING_LINE, 2).dashed(),
        Activity::Stopped | Activity::Fenced => shape.stroke(Colour::ERROR_LINE, 1).dashed(),
        _ => shape,
    });
    let centre = (area.x + pen.px(RING_RADIUS + RING_INSET), area.centre_y());
    let left = ring(canvas, member, centre, &mut card);
    let x = area.x + pen.px(2 * RING_RADIUS + RING_MARGINS_WIDTH);
    let (room, line) = (area.right() - x - TEXT_RIGHT_MARGIN, pen.px(LINE_HEIGHT));
    let has_menu = canvas.options.has_controls && member.is_simulated;
    let beside_menu = room - if has_menu { MENU_WIDTH } else { 0 };
    let name = pen.name(&member.id).size(pen.px(HEADING_SIZE)).bold();
    let name = name.fit_among(beside_menu, state.members.iter().map(|other| &*other.id));
    let roles = [
        (member.is_leader && state.shows(Part::States)).then_some(keys::FIGURE_GROUP_LEADER),
        member.is_static.then_some(keys::FIGURE_STATIC),
    ];
    let roles = Vec::from_iter(roles.into_iter().flatten().map(|key| frame.say(key)));
    let facts = status(canvas, member, names_held);
    let ink = match member.activity {
        _ if member.described.is_some() => Colour::INK,
        Activity::Joining => Colour::WARNING,
        activity => Mark::colour_of(activity),
    };
    let joined = pen.text(facts.join(", "));
    let mut lines = if joined.width() <= room {
        vec![joined]
    } else {
        facts.iter().map(|fact| pen.text(fact)).collect()
    };
    lines.retain(|text| text.width() <= room);
    let mut lines = Vec::from_iter(lines.into_iter().map(|text| (text.colour(ink), "activity")));
    let mut capacity = slots(area.height - TEXT_MARGINS_HEIGHT, line).max(2) - 1;
    let member_id = member_id(canvas, member);
    if let Some(id) = &member_id {
        lines.insert(0, (id.clone().fit(room), "member-id"));
        capacity = capacity.min(2);
    }
    let role = pen.text(roles.join(", ")).dim();
    let role_x = x + name.width() + pen.px(ROLE_GAP);
    let is_beside = role_x + role.width() <= x + beside_menu;
    if !is_beside && role.width() <= room && !roles.is_empty() {
        lines.push((role.clone(), ""));
    }
    lines.truncate(capacity);
    let top = area.centre_y() - px(lines.len()) * line / 2;
    card.add(name.at(x, top).class(if member.id == member.member_id { "member-id" } else { "" }));
    if is_beside && !roles.is_empty() {
        card.add(role.at(role_x, top));
    }
    for (index, (text, class)) in (1..).zip(lines) {
        card.add(text.at(x, top + 1 + index * line).class(class));
    }
    let all = [shown(&member.id)].into_iter().chain(facts).chain(roles);
    let all = all.chain(member_id.map(|id| id.plain())).chain(left);
    card.description = Vec::from_iter(all).join(", ");
    if has_menu {
        let left = area.right() - MENU_WIDTH - MENU_INSET;
        let menu = Area::new(left, (top - MENU_LIFT).max(area.y), MENU_WIDTH, TARGET_SIZE);
        let subject = Subject::ConsumerActions(member.id.clone());
        card.parts.push(Figure::new(subject, menu));
    }
    card
}

/// A consumer's member id, which stands out if another consumer has it too.
fn member_id(canvas: &Canvas<'_>, member: &Member) -> Option<Text> {
    let (state, id) = (canvas.state, &member.member_id);
    if !state.shows_member_ids || id.is_empty() || *id == member.id {
        return None;
    }
    let running = state.members.iter().filter(|other| !other.activity.has_ended());
    let is_shared = running.filter(|other| other.member_id == *id).count() > 1;
    let text = canvas.pen.say(Message::new(keys::GROUP_FIGURE_MEMBER_ID).with("id", shown(id)));
    Some(if is_shared { text.bold().colour(Colour::ERROR) } else { text.dim() })
}

/// A consumer's activity, followed by at most one detail.
fn status(canvas: &Canvas<'_>, member: &Member, names_held: bool) -> Vec<String> {
    let poll_left = member
        .poll_deadline
        .and_then(|(end, _)| end.checked_sub(canvas.options.now))
        .filter(|left| *left > 0);
    let detail = match (member.activity, member.session, poll_left) {
        (_, _, Some(left)) => {
            Some(Message::new(keys::FIGURE_POLL_LEFT).with("seconds", duration::seconds_left(left)))
        }
        (Activity::Stopped, Some(_), _) => Some(keys::FIGURE_STILL_MEMBER.into()),
        (Activity::Stalled | Activity::Frozen, None, _) => Some(keys::FIGURE_NOT_MEMBER.into()),
        _ if member.is_cut_off => Some(keys::FIGURE_CUT_OFF.into()),
        _ if names_held => member.held.map(requests::held),
        _ => None,
    };
    let activity = match &member.described {
        Some(described) => described.clone(),
        None if member.has_crashed => keys::GROUP_FIGURE_CRASHED.into(),
        None => member.activity.label(),
    };
    let parts = [activity].into_iter().chain(detail);
    parts.map(|part| canvas.pen.frame.say(part)).collect()
}

/// Draws the ring of a consumer's session, and returns the time left in words.
fn ring(canvas: &Canvas<'_>, member: &Member, (x, y): Point, card: &mut Figure) -> Option<String> {
    let (pen, now, colour) = (canvas.pen, canvas.options.now, canvas.colour_of(&member.id));
    let radius = pen.px(RING_RADIUS);
    card.add(Shape::circle((x, y), radius).fill(Colour::owner(colour)));
    let session = member.session.filter(|_| member.held.is_none());
    if session.is_none() && member.activity > Activity::Idle && member.described.is_none() {
        card.shapes.extend(Mark::Consumer(member.activity).symbol((x, y)));
    }
    if !canvas.state.shows(Part::Sessions) {
        return None;
    }
    // An arc is a circle that starts at the top, with one dash.
    let arc = |radius: i32, left, whole, colour, width| {
        let half = |dy| format!("a{radius} {radius} 0 1 1 0 {dy}");
        let data = format!("M0 -{radius}{}{}", half(2 * radius), half(-2 * radius));
        let length = radius * TAU_HUNDREDTHS / 100 + 1;
        let shape = Shape::icon((x, y), data).stroke(colour, pen.px(width));
        shape.dashes(scaled(left, whole, length), length)
    };
    if let Some((end, interval)) = member.poll_deadline {
        let left = end.saturating_sub(now);
        card.add(
            arc(radius + pen.px(POLL_RING_OFFSET), left, interval, Colour::WARNING_LINE, 2)
                .class("poll"),
        );
    }
    let session = session?;
    let left = session.left(now);
    let is_expiring = session.heartbeat_interval.is_none()
        && member.activity > Activity::Idle
        && member.activity != Activity::Joining;
    let (line, ink) = if is_expiring {
        (Colour::ERROR_LINE, Colour::ERROR)
    } else {
        (Colour::owner_line(colour), Colour::INK)
    };
    let remaining = |timeout| arc(radius, left, timeout, line, 3).class("session");
    card.shapes.extend(session.timeout.map(remaining));
    let seconds = duration::seconds_left(left);
    let text = match seconds {
        ..CLOCK_SECONDS_MIN => format!("{seconds} s"),
        _ => Clock::Seconds.format(seconds * 1000),
    };
    // While heartbeats renew the session, a pulse replaces the countdown.
    card.add(match session.heartbeat_interval {
        Some(_) => Shape::icon((x, y), "M-10 0h5l3 -7l4 14l3 -7h5").stroke(line, 2),
        None => pen.text(text).bold().colour(ink).centred().at(x, y),
    });
    let words = Message::new(keys::FIGURE_SESSION_LEFT).with("seconds", seconds);
    Some(pen.frame.say(words))
}
