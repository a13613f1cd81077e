//! The knots of a session, and the segments that name them.

use std::collections::BTreeSet;
use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_session::{
    Phase, PhaseKind, Placement, PlacementState, Position, Session, restarted_broker,
};

use super::{Knot, Segment, TimelineOptions};
use crate::keys;

/// A segment before the knots are known.
struct Name {
    position: Position,
    segment: Segment,
}

pub(super) fn of(
    session: &Session,
    placements: &[&Placement],
    options: TimelineOptions,
) -> (Vec<Knot>, Vec<Segment>) {
    let actions = session.actions().iter().enumerate().take(options.actions);
    let own = Vec::from_iter(
        actions
            .filter(|(_, action)| !action.is_setup() && !action.is_recorded())
            .map(|(index, _)| index),
    );
    let phases = options
        .open
        .map_or(&[][..], |action| session.phases_of(action));
    let knots = knots(session, placements, &own, phases, options.actions);
    let mut names = vec![opening(session, own.first().copied(), options)];
    let mut later = own.iter().copied().peekable();
    while let Some(action) = later.next() {
        if Some(action) == options.open {
            names.extend(
                phases
                    .iter()
                    .enumerate()
                    .map(|(index, phase)| of_phase(session, index, phase, options)),
            );
            continue;
        }
        let restarts = |next: &usize| {
            Some(*next) != options.open && restarted(session, action..*next + 1).is_some()
        };
        later.next_if(restarts);
        let end = later.peek().copied().unwrap_or(options.actions);
        names.push(of_actions(session, placements, action..end, options));
    }
    let index_of = |position| knots.partition_point(|knot: &Knot| knot.position < position);
    let segments = names.iter().enumerate().map(|(index, name)| {
        let shares_row = |next: &&Name| {
            name.segment
                .row
                .zip(next.segment.row)
                .is_none_or(|(own, other)| own == other)
        };
        let next = names.iter().skip(index + 1).find(shares_row);
        Segment {
            knots: index_of(name.position)
                ..next.map_or(knots.len() - 1, |next| index_of(next.position)),
            ..name.segment.clone()
        }
    });
    let segments = segments.collect();
    (knots, segments)
}

/// The start, each action, each of the open action's phases, each other moment with moves, and the end.
fn knots(
    session: &Session,
    placements: &[&Placement],
    actions: &[usize],
    phases: &[Phase],
    count: usize,
) -> Vec<Knot> {
    let knot = |position: Position, action| Knot {
        position,
        at: position.time(),
        action,
        has_moves: false,
        start: 0,
        end: 0,
    };
    let mut knots = vec![knot(Position::default(), None)];
    knots.extend(
        actions
            .iter()
            .map(|action| knot(session.start_of(*action), Some(*action))),
    );
    let end = session.position_at(count, u64::MAX);
    let states = placements.iter().flat_map(|placement| &placement.states);
    let moving = states.filter(|state| changes_lanes(state) && state.at <= end.time());
    let mut moments =
        BTreeSet::from_iter(moving.map(|state| (state.at, action_of(session, state))));
    for phase in phases.iter().skip(1) {
        let moment = (phase.at, Some(phase.action));
        let moves = matches!(phase.kind, PhaseKind::Load | PhaseKind::Leaders);
        knots.push(Knot {
            has_moves: moves && moments.remove(&moment),
            ..knot(phase.position(), Some(phase.action))
        });
    }
    for knot in &mut knots {
        knot.has_moves |= moments.remove(&(knot.at, knot.action));
    }
    for (at, action) in moments {
        let next = actions.get(actions.partition_point(|next| Some(*next) <= action));
        let position = session.position_at(next.copied().unwrap_or(count), at);
        knots.push(Knot {
            has_moves: true,
            ..knot(position, action)
        });
    }
    knots.sort_by_key(|knot| knot.position);
    let last = knots.last().map_or(end, |last| last.position.max(end));
    knots.push(knot(last, actions.last().copied()));
    knots
}

/// Whether a group that existed before is somewhere else.
pub(super) fn changes_lanes(state: &PlacementState) -> bool {
    let mut changes = state.changes.iter();
    changes.any(|change| change.from.is_some() && change.to.is_some())
}

/// The action whose segment has a state. A branch has other actions than the session, so its time decides.
pub(super) fn action_of(session: &Session, state: &PlacementState) -> Option<usize> {
    let actions = session.actions();
    let least = actions.partition_point(|action| action.at < state.at);
    let most = actions.partition_point(|action| action.at <= state.at);
    let started = state
        .action
        .map_or(0, |action| action + 1)
        .clamp(least, most);
    let mut started = actions.iter().take(started);
    started.rposition(|action| !action.is_setup() && !action.is_recorded())
}

fn named(
    position: Position,
    target: Position,
    names: Vec<Message>,
    options: TimelineOptions,
) -> Name {
    let names = names.into_iter().map(|name| options.frame.say(name));
    let segment = Segment {
        knots: 0..0,
        names: names.collect(),
        row: None,
        phase: None,
        target,
        left: 0,
        right: 0,
    };
    Name { position, segment }
}

fn opening(session: &Session, first: Option<usize>, options: TimelineOptions) -> Name {
    let target = session.position_at(first.unwrap_or(options.actions), u64::MAX);
    named(
        Position::default(),
        target,
        vec![keys::TIMELINE_START.into()],
        options,
    )
}

fn of_phase(session: &Session, index: usize, phase: &Phase, options: TimelineOptions) -> Name {
    let action = || Some(session.actions().get(phase.action)?.kind.label());
    let title = session.phase_title(phase).or_else(action);
    let mut name = named(
        phase.position(),
        phase.position(),
        Vec::from_iter(title),
        options,
    );
    let mut runs = session.runs().iter();
    name.segment.row = runs.position(|run| Some(run.flavor()) == phase.flavor);
    name.segment.phase = Some(index);
    name
}

/// The broker that these two actions of a rolling restart stop and start.
fn restarted(session: &Session, actions: Range<usize>) -> Option<&str> {
    session.rolling_restart_of(actions.start)?;
    restarted_broker(session.actions().get(actions)?)
}

/// A closed action, or one broker's restart. The moves are named only where one run is shown.
fn of_actions(
    session: &Session,
    placements: &[&Placement],
    actions: Range<usize>,
    options: TimelineOptions,
) -> Name {
    let start = session.start_of(actions.start);
    let (label, target) = match restarted(session, actions.clone()) {
        Some(broker) => (
            Some(Message::new(keys::TIMELINE_RESTART).with("broker", shown(broker))),
            start,
        ),
        None => (
            session
                .actions()
                .get(actions.start)
                .map(|action| action.kind.label()),
            session.position_at(actions.end, u64::MAX),
        ),
    };
    let moves = match placements {
        [only] => only.moves(only.states_of(actions)),
        _ => 0,
    };
    let with_moves = label.clone().filter(|_| moves > 0).map(|label| {
        let moves = Message::new(keys::FIGURE_MOVES).with("count", u64_of(moves));
        Message::new(keys::TIMELINE_ACTION)
            .with("action", vec![label])
            .with("moves", vec![moves])
    });
    named(
        start,
        target,
        with_moves.into_iter().chain(label).collect(),
        options,
    )
}
