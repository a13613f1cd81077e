//! A card per consumer, with the time left in its session.

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::{self, Clock};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;

use super::state::{Member, Source};
use super::{GroupOptions, GroupState, requests, spread};
use crate::draw::{Area, Colour, Point, Shape, Text, scaled};
use crate::keys;
use crate::{Figure, Mark, Subject};

pub(super) const ROW_HEIGHT: i32 = 50;
const RING_RADIUS: i32 = 19;

/// Returns each member's card. Without `has_lane`, a card also names its held request.
pub(super) fn draw<'s>(
    state: &'s GroupState,
    options: GroupOptions<'_>,
    area: Area,
    colour_of: &dyn Fn(&str) -> usize,
    has_lane: bool,
    figure: &mut Figure,
) -> Vec<(&'s Member, Area)> {
    let mut areas = spread(area, state.member_rows().max(1), 60);
    let cards: Vec<_> = state.members.iter().zip(areas.by_ref()).collect();
    for (member, area) in &cards {
        figure.parts.push(card(
            state,
            member,
            options,
            *area,
            colour_of(&member.id),
            has_lane,
        ));
    }
    if let Some(rest) = areas.next() {
        let (others, troubled) = state.other_members;
        let message = match others {
            0 => match state.source {
                Source::Simulated(..) => keys::FIGURE_NO_CONSUMERS.into(),
                Source::Described {
                    shows_members: true,
                    ..
                } => keys::FIGURE_NO_MEMBERS.into(),
                Source::Described { .. } => keys::FIGURE_NOT_SHOWN.into(),
            },
            _ => Message::new(keys::FIGURE_MORE_CONSUMERS)
                .with("count", u64_of(others))
                .with("troubled", u64_of(troubled)),
        };
        figure.add(
            Text::new(options.frame.say(message))
                .dim()
                .wrap(rest.width, 2)
                .at(rest.x, rest.y + 14),
        );
    }
    cards
}

fn card(
    state: &GroupState,
    member: &Member,
    options: GroupOptions<'_>,
    area: Area,
    colour: usize,
    has_lane: bool,
) -> Figure {
    let (frame, activity) = (options.frame, member.activity);
    let mut card = Figure::new(Subject::Consumer(member.id.clone()), area);
    let shape = Shape::rect(area, 8);
    card.add(match activity {
        Activity::Reading => shape
            .fill(Colour::SURFACE)
            .stroke(Colour::owner_line(colour), 2),
        Activity::Idle => shape.fill(Colour::SUNKEN).stroke(Colour::OUTLINE, 1),
        Activity::Stalled | Activity::Frozen => shape
            .fill(Colour::WARNING_SOFT)
            .stroke(Colour::WARNING, 2)
            .dashes(2, 2),
        Activity::Stopped if member.session.is_none() => shape
            .fill(Colour::RAISED)
            .stroke(Colour::OUTLINE, 1)
            .dashed(),
        Activity::Stopped | Activity::Fenced => shape
            .fill(Colour::ERROR_SOFT)
            .stroke(Colour::ERROR_LINE, 1)
            .dashed(),
        _ => shape
            .fill(Colour::SURFACE)
            .stroke(Mark::colour_of(activity), 1),
    });
    let middle = area.centre_y();
    let centre = (area.x + RING_RADIUS + 8, middle);
    let left = match state.shows(Part::Sessions) {
        true => ring(member, options, centre, colour, &mut card),
        false => {
            card.add(Shape::circle(centre, RING_RADIUS).fill(Colour::owner(colour)));
            None
        }
    };
    let has_menu = options.has_controls && member.is_simulated;
    let (x, right) = (
        area.x + 2 * RING_RADIUS + 18,
        area.right() - if has_menu { 38 } else { 6 },
    );
    let name = Text::name(&member.id).size(14).bold().fit(right - x);
    let roles = [
        (
            member.is_leader && state.shows(Part::States),
            keys::FIGURE_GROUP_LEADER,
        ),
        (member.is_static, keys::FIGURE_STATIC),
    ];
    let roles: Vec<_> = roles
        .into_iter()
        .filter(|(has, _)| *has)
        .map(|(_, key)| frame.say(key))
        .collect();
    let (roles_x, roles_text) = (x + name.width() + 6, Text::new(roles.join(", ")).dim());
    card.shapes.extend(
        (!roles.is_empty() && roles_x + roles_text.width() <= right + 4)
            .then(|| roles_text.at(roles_x, middle - 9)),
    );
    card.add(name.at(x, middle - 9));
    let status = status(member, options, has_lane || !state.shows(Part::Requests));
    let (indent, ink) = match member.described {
        Some(_) => (0, Colour::INK),
        None => {
            card.shapes
                .extend(Mark::Consumer(activity).symbol((x + 6, middle + 10)));
            (16, Mark::colour_of(activity))
        }
    };
    card.add(
        Text::new(&status)
            .colour(ink)
            .wrap(area.right() - x - indent - 4, 1)
            .at(x + indent, middle + 10)
            .class("activity"),
    );
    let facts = [shown(&member.id), status]
        .into_iter()
        .chain(roles)
        .chain(left);
    card.description = facts.collect::<Vec<_>>().join(", ");
    if has_menu {
        card.parts.push(Figure::new(
            Subject::ConsumerActions(member.id.clone()),
            Area::new(right + 4, middle - 22, 30, 26),
        ));
    }
    card
}

fn status(member: &Member, options: GroupOptions<'_>, has_lane: bool) -> String {
    let poll_left = member
        .poll_deadline
        .and_then(|(end, _)| end.checked_sub(options.now))
        .filter(|left| *left > 0);
    let detail = match (member.activity, member.session, poll_left) {
        (_, _, Some(left)) => {
            Some(Message::new(keys::FIGURE_POLL_LEFT).with("seconds", duration::seconds_left(left)))
        }
        (Activity::Stopped, Some(_), _) => Some(keys::FIGURE_STILL_MEMBER.into()),
        (Activity::Stalled | Activity::Frozen, None, _) => Some(keys::FIGURE_NOT_MEMBER.into()),
        _ if member.is_cut_off => Some(keys::FIGURE_CUT_OFF.into()),
        _ => member.held.filter(|_| !has_lane).map(requests::held),
    };
    let activity = member
        .described
        .clone()
        .unwrap_or_else(|| member.activity.label());
    let parts = [activity].into_iter().chain(detail);
    parts
        .map(|part| options.frame.say(part))
        .collect::<Vec<_>>()
        .join(", ")
}

/// Returns the time left in words.
fn ring(
    member: &Member,
    options: GroupOptions<'_>,
    (x, y): Point,
    colour: usize,
    card: &mut Figure,
) -> Option<String> {
    card.add(
        Shape::circle((x, y), RING_RADIUS)
            .fill(Colour::owner(colour))
            .stroke(Colour::LINE, 4),
    );
    // An arc is a circle that starts at the top, with one dash.
    let arc = |radius: i32, left, whole, colour, width| {
        let (data, length) = (
            format!(
                "M0 -{radius}a{radius} {radius} 0 1 1 0 {0}a{radius} {radius} 0 1 1 0 -{0}",
                2 * radius
            ),
            radius * 629 / 100 + 1,
        );
        Shape::icon((x, y), data)
            .stroke(colour, width)
            .dashes(scaled(left, whole, length), length)
    };
    if let Some((end, interval)) = member.poll_deadline {
        card.add(
            arc(
                RING_RADIUS + 4,
                end.saturating_sub(options.now),
                interval,
                Colour::WARNING,
                2,
            )
            .class("poll"),
        );
    }
    let session = member.session.filter(|_| member.held.is_none())?;
    let left = session.left(options.now);
    let is_expiring = session.heartbeat_interval.is_none()
        && member.activity > Activity::Idle
        && member.activity != Activity::Joining;
    let line = if is_expiring {
        Colour::ERROR_LINE
    } else {
        Colour::owner_line(colour)
    };
    card.shapes.extend(
        session
            .timeout
            .map(|timeout| arc(RING_RADIUS, left, timeout, line, 4).class("session")),
    );
    let seconds = duration::seconds_left(left);
    let text = if seconds < 100 {
        format!("{seconds} s")
    } else {
        Clock::Seconds.format(seconds * 1000)
    };
    card.add(Text::new(text).bold().centred().at(x, y));
    Some(
        options
            .frame
            .say(Message::new(keys::FIGURE_SESSION_LEFT).with("seconds", seconds)),
    )
}
