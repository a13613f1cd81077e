//! The row of the group's state. A rebalance that takes no time is a mark, which opens at the playhead.

use orrery_model::base::time::Millis;
use orrery_model::protocol::group::GroupState::{self, Dead, Empty, Stable};

use super::Track;
use crate::draw::{Area, CHIP_RADIUS, Colour, LABEL_GAP, PADDING, Shape, Text};
use crate::timeline::key::Entry;
use crate::timeline::{MARK_RADIUS, TimeScale};
use crate::{Figure, Frame, keys};

pub(super) const HEIGHT: i32 = 22;
const BAND_INSET: i32 = 2;
const BAND_MARGINS_HEIGHT: i32 = 2 * BAND_INSET;
const NAME_GAP: i32 = 3;
const DIAMOND: &str = "M0 -7l7 7l-7 7l-7 -7z";

const fn is_rebalancing(state: Option<GroupState>) -> bool {
    !matches!(state, None | Some(Stable | Empty | Dead))
}

/// The times of the rebalances that begin and end within one instant.
pub(super) fn instants(track: &Track) -> impl Iterator<Item = Millis> {
    let history = &track.ownership;
    let runs = || {
        history
            .states
            .chunk_by(|one, next| is_rebalancing(one.1) == is_rebalancing(next.1))
            .flat_map(<[_]>::first)
    };
    let rebalances = runs().zip(runs().skip(1)).filter(|(first, _)| is_rebalancing(first.1));
    rebalances.filter_map(|((start, _), (end, _))| {
        (start == end && track.start <= *start).then_some(*start)
    })
}

pub(super) fn key(frame: Frame, tracks: &[Track]) -> Vec<Entry> {
    let text = |key| Text::new(frame.say(key));
    let mut entries = Vec::new();
    if tracks.iter().any(|one| instants(one).next().is_some()) {
        let mark = |centre| Shape::icon(centre, DIAMOND).fill(Colour::ACCENT);
        entries.push(Entry::new(text(keys::FIGURE_INSTANT_REBALANCE), mark));
    }
    if tracks.iter().any(|one| periods(one).any(|(.., state)| is_rebalancing(Some(state)))) {
        entries
            .push(Entry::swatch(text(keys::FIGURE_REBALANCE), |shape| shape.fill(Colour::ACCENT)));
    }
    entries
}

fn periods(track: &Track) -> impl Iterator<Item = (Millis, Millis, GroupState)> {
    let history = &track.ownership;
    let ends = history.states.iter().skip(1).map(|(at, _)| *at);
    let all = history.states.iter().zip(ends.chain([history.end]));
    all.filter_map(|((at, state), end)| {
        (track.start.max(*at) < end).then_some((*at, end, (*state)?))
    })
}

pub(super) fn draw(frame: Frame, track: &Track, scale: &TimeScale, top: i32, part: &mut Figure) {
    let y = top + HEIGHT / 2;
    part.add(Text::new(frame.say(keys::FIGURE_STATE_ROW)).dim().at(PADDING, y));
    for (start, end, state) in periods(track) {
        let (left, right) = scale.edges(&(start..end));
        let (fill, ink) = match is_rebalancing(Some(state)) {
            true => (Colour::ACCENT, Colour::ON_ACCENT),
            false => (Colour::SUNKEN, Colour::DIM),
        };
        let band = Area::new(left, top + BAND_INSET, right - left, HEIGHT - BAND_MARGINS_HEIGHT);
        part.add(Shape::rect(band, 0).fill(fill).class("state"));
        let (name, x) = (Text::new(state.as_str()).colour(ink), left + MARK_RADIUS + NAME_GAP);
        let gap = scale.gaps(band).find(|gap| left < gap.right());
        if x + name.width() + MARK_RADIUS <= gap.map_or(right, |gap| gap.x.min(right)) {
            part.add(name.at(x, y));
        }
    }
    for at in instants(track) {
        part.add(Shape::icon((scale.x(at), y), DIAMOND).fill(Colour::ACCENT).class("rebalance"));
    }
}

/// Names the states of the mark at this time, on the side that has more room.
pub(super) fn open(track: &Track, scale: &TimeScale, top: i32, now: Millis, part: &mut Figure) {
    if instants(track).all(|at| at != now) {
        return;
    }
    let states = track.ownership.states.iter().filter(|(at, _)| *at == now);
    let names = Vec::from_iter(states.filter_map(|(_, state)| state.map(GroupState::as_str)));
    let text = Text::new(names.join(" → ")).wrap(scale.right - LABEL_GAP, 1);
    let (x, width) = (scale.x(now), text.width() + LABEL_GAP);
    let left = match x + LABEL_GAP + width <= scale.right {
        true => x + LABEL_GAP,
        false => (x - LABEL_GAP - width).max(0),
    };
    let chip = Area::new(left, top + 1, width, HEIGHT - 2);
    part.add(Shape::rect(chip, CHIP_RADIUS).fill(Colour::ACCENT));
    part.add(text.colour(Colour::ON_ACCENT).centred().at(chip.centre_x(), chip.centre_y()));
}
