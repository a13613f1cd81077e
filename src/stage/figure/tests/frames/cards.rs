//! The rules for the brokers' cards.

use std::collections::BTreeSet;

use orrery_figure::{Element, Figure, Subject};
use orrery_session::{PhaseKind, Run};

use super::judge::{Judge, Rule};
use crate::charts::attribute;
use crate::drawing::{Drawing, text};
use crate::phrases::{Phrase, number};
use crate::sequences::MISSPELT;
use crate::simulated_states::Truth;
use crate::support::*;

const ORANGE: &str = "#7d4300";
const ACCENT: &str = "#3544c4";
const MEMORY: Phrase = "{n} pinned, {n} by hash, {n} in memory";
const ONE_STALE: Phrase = "1 stale group in memory";
const MANY_STALE: Phrase = "{n} stale groups in memory";
const SWEPT: Phrase = "{n} swept from memory";
pub const PHRASES: &[Phrase] = &[MEMORY, ONE_STALE, MANY_STALE, SWEPT];

pub fn check(
    judge: &Judge,
    session: &Session,
    run: &Run,
    truth: &Truth,
    figure: &Figure,
    drawing: &Drawing,
) {
    let (scene, state, texts) = (run.scene(), truth.at(run), &drawing.texts);
    for card in &figure.parts {
        let Subject::Broker(index) = card.subject else {
            continue;
        };
        let (broker, texts) = (&scene.brokers[index].id, Drawing::of(card).texts);
        let drawn = groups_of(card);
        let is_own = |group: &usize| {
            state.coordinators.get(&scene.groups[*group].id) == Some(&Some(broker.clone()))
        };
        let is_exact = drawn.len() == state.count_on(broker) && drawn.iter().all(is_own);
        judge.check(Rule::CardHasItsBrokersGroups, is_exact, (broker, &texts));
        check_memory(judge, run, broker, state.running.contains(broker), &texts);
    }
    for element in &drawing.elements {
        let (label, ink) = (text(element), attribute(element, "fill"));
        if run.phase().is_some_and(|phase| phase.kind == PhaseKind::Sweep)
            && judge.reader.is(SWEPT, &label)
        {
            judge.check(Rule::SweepStandsOutInItsPhase, ink == ACCENT, ink);
        }
        if ["cannot commit", "No broker"].contains(&&*label) {
            judge.check(Rule::NoCoordinatorIsOrange, ink == ORANGE, (&label, ink));
        }
    }
    let trails = drawing.count("trail");
    if trails > 0 {
        let moved = scene.groups.iter().filter(|group| group.moved);
        let ways = BTreeSet::from_iter(moved.map(|group| (&group.moved_from, &group.coordinator)));
        judge.check(Rule::EveryMoveHasATrailIfOneHas, trails == ways.len(), (trails, &ways));
    }
    let curves = Vec::from_iter(drawing.of_class("trail").map(curve));
    for (index, one) in curves.iter().enumerate() {
        for other in &curves[..index] {
            judge.check(Rule::NoTrailCrossesAnother, !crosses(one, other), texts);
        }
    }
    let has_swept = scene
        .groups
        .iter()
        .any(|group| group.swept_from.is_some() && group.swept_from == group.moved_from);
    if run.phase().map_or(has_swept, |phase| phase.kind == PhaseKind::Sweep) {
        let is_shown = judge.reader.count(&[SWEPT], texts) > 0;
        judge.check(Rule::SweepIsDrawn, is_shown, texts);
    }
    let before = run.before().cluster().all_brokers();
    for gone in before.iter().filter(|id| scene.broker(id).is_none()) {
        let is_shown = texts.contains(&crate::simulated_states::broker_name(run, gone));
        judge.check(Rule::RemovedBrokerStays, is_shown, gone);
    }
    if let Some(outcome) = session.outcome(run.flavor()) {
        let groups = state.coordinators.len();
        judge.check(
            Rule::PinAddsNoGroup,
            outcome.groups == groups && scene.group(MISSPELT).is_none(),
            (outcome.groups, groups),
        );
    }
}

/// Points along a path that is one cubic Bézier curve.
fn curve(path: &Element) -> Vec<[f64; 2]> {
    let data = attribute(path, "d");
    let numbers = data.split(['M', 'C', ' ']).skip(1);
    let numbers = Vec::from_iter(numbers.map(|number| number.parse::<f64>().unwrap()));
    let point = |step: u8| {
        let (t, u) = (f64::from(step) / 32.0, 1.0 - f64::from(step) / 32.0);
        let weights = [u * u * u, 3.0 * u * u * t, 3.0 * u * t * t, t * t * t];
        [0, 1].map(|axis| (0..4).map(|n| weights[n] * numbers[2 * n + axis]).sum())
    };
    Vec::from_iter((0..=32).map(point))
}

fn crosses(one: &[[f64; 2]], other: &[[f64; 2]]) -> bool {
    let divides = |line: &[[f64; 2]], ends: &[[f64; 2]]| {
        let ([x, y], [to_x, to_y]) = (line[0], line[1]);
        let side = |end: [f64; 2]| (to_x - x) * (end[1] - y) - (to_y - y) * (end[0] - x);
        side(ends[0]) * side(ends[1]) < 0.0
    };
    (one.windows(2)).any(|a| other.windows(2).any(|b| divides(a, b) && divides(b, a)))
}

/// A group can have both a row and a cell.
pub fn groups_of(card: &Figure) -> BTreeSet<usize> {
    let mut groups = BTreeSet::new();
    for part in &card.parts {
        match &part.subject {
            Subject::Group(group) => _ = groups.insert(*group),
            Subject::Cells(cells) if !cells.is_stale => groups.extend(cells.groups.iter()),
            _ => {}
        }
    }
    groups
}

fn check_memory(judge: &Judge, run: &Run, broker: &str, is_running: bool, texts: &[String]) {
    let Ok(kaas) = run.simulation().system().kaas() else {
        return;
    };
    let (reader, details) = (&judge.reader, (broker, texts));
    let notes = reader.all(MEMORY, texts);
    if is_running {
        judge.check(Rule::RunningKaasBrokerShowsItsMemory, notes.len() == 1, details);
    }
    for [_, _, resident] in notes {
        let (resident, memory) = (number(resident), kaas.resident(broker));
        let is_own = |id: &&Arc<str>| kaas.coordinator(id) == Some(broker);
        let counted = reader.all(MANY_STALE, texts).into_iter();
        let stale =
            reader.count(&[ONE_STALE], texts) + counted.map(|[count]| number(count)).sum::<usize>();
        judge.check(
            Rule::MemoryIncludesTheStaleCopies,
            resident >= memory.iter().filter(is_own).count() + stale,
            details,
        );
        if run.imminent(PhaseKind::Sweep).is_none() {
            judge.check(Rule::MemoryIsThatOfTheBroker, resident == memory.len(), details);
        }
    }
}
