//! The rules for the brokers' cards.

use std::collections::BTreeSet;

use orrery_figure::{Figure, Subject};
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
const SWEPT: Phrase = "Swept {n} {text}";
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
        let feet = Drawing::of(card)
            .of_class("foot")
            .map(text)
            .filter(|text| !judge.reader.is(MEMORY, text) && !text.starts_with("loaded "))
            .count();
        judge.check(Rule::CardHasOneLineAtItsFoot, feet <= 1, (broker, &texts));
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
