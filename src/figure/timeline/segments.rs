//! The knots of a session, and the segments that name them.

use std::collections::BTreeSet;
use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;

use orrery_session::{
    Phase, PhaseKind, Placement, PlacementState, Position, Session, restarted_broker,
};

use super::{Knot, Segment, TimelineOptions};
use crate::{broker_number, keys};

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
        names.extend(of_actions(session, placements, action..end, options));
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
///
/// Apache Kafka's preferred leaders return minutes after a restart, so they have a segment of their own.
fn of_actions(
    session: &Session,
    placements: &[&Placement],
    actions: Range<usize>,
    options: TimelineOptions,
) -> Vec<Name> {
    let start = session.start_of(actions.start);
    let names = |label: Message, times: Range<Millis>| {
        let states = match placements {
            [only] => only.states.get(only.states_of(actions.clone())),
            _ => None,
        };
        let own = states
            .into_iter()
            .flatten()
            .filter(|state| times.contains(&state.at));
        let moves: usize = own.map(|state| state.moves).sum();
        let with_moves = (moves > 0).then(|| {
            let moves = Message::new(keys::FIGURE_MOVES).with("count", u64_of(moves));
            Message::new(keys::TIMELINE_ACTION)
                .with("action", vec![label.clone()])
                .with("moves", vec![moves])
        });
        Vec::from_iter(with_moves.into_iter().chain([label]))
    };
    let Some(broker) = restarted(session, actions.clone()) else {
        let action = session.actions().get(actions.start);
        let names = action.map(|action| names(action.kind.label(), 0..Millis::MAX));
        let target = session.position_at(actions.end, u64::MAX);
        return vec![named(start, target, names.unwrap_or_default(), options)];
    };
    let mut phases = session.phases_of(actions.end - 1).iter();
    let election = phases.find(|phase| phase.is_preferred_election());
    let label = Message::new(keys::TIMELINE_RESTART).with("broker", shown(broker));
    let until = election.map_or(Millis::MAX, |phase| phase.at);
    let mut restart = named(start, start, names(label, 0..until), options);
    restart.segment.names.push(shown(broker));
    restart
        .segment
        .names
        .extend(broker_number(broker).map(str::to_owned));
    let election = election.map(|phase| {
        let mut label = Message::new(keys::TIMELINE_ELECTION);
        if let Some(flavor) = phase.flavor.filter(|_| session.runs().len() > 1) {
            label = Message::new(keys::TIMELINE_IN_SYSTEM)
                .with("system", flavor.name())
                .with("text", vec![label]);
        }
        let mut names = names(label, until..Millis::MAX);
        names.push(keys::TIMELINE_ELECTION_SHORT.into());
        named(phase.position(), phase.position(), names, options)
    });
    [restart].into_iter().chain(election).collect()
}
