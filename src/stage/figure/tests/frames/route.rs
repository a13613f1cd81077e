//! The rules for the route from a group to its coordinator.

use orrery_figure::{Element, Figure, Subject};
use orrery_model::base::names::shown;
use orrery_session::{Run, Scene, SceneBroker};

use super::judge::{Judge, Rule};
use crate::drawing::Drawing;
use crate::phrases::Phrase;
use crate::simulated_states::State;

const DEAD: Phrase = "No, {id} is dead. {text}";
const ALIVE: Phrase = "Yes, {id} is alive.";
const MOVED: Phrase = "It had no pin when it moved. {text}";
const FALLBACK: Phrase = "No, {text}. The fallback is {id}.";
const DECISIONS: [Phrase; 4] =
    [ALIVE, "Yes, to {id}.", "{id} leads it.", "{id}, its preferred leader, leads it again."];
pub const PHRASES: &[Phrase] =
    &[DEAD, ALIVE, MOVED, FALLBACK, DECISIONS[1], DECISIONS[2], DECISIONS[3]];

/// The drawn texts, and the answer to the last question, which only the route's line and its description have.
fn with_last_answer(figure: &Figure, drawing: &Drawing) -> Vec<String> {
    let last = figure.parts.iter().filter_map(|part| {
        let (_, answer) = part.description.strip_prefix("How ")?.rsplit_once("? ")?;
        Some(answer.split(" Coordinator: ").next()?.to_owned())
    });
    drawing.texts.iter().cloned().chain(last).collect()
}

/// The broker above or below whose card an arrow ends.
pub fn broker_at<'s>(
    figure: &Figure,
    scene: &'s Scene,
    arrow: &Element,
) -> Option<&'s SceneBroker> {
    let (_, path) = arrow.attributes.iter().find(|(name, _)| *name == "d")?;
    let x: i32 = path.rsplit_once('L')?.1.split(' ').next()?.parse().ok()?;
    figure.parts.iter().find_map(|card| match card.subject {
        Subject::Broker(index) if (card.area.x..card.area.right()).contains(&x) => {
            Some(&scene.brokers[index])
        }
        _ => None,
    })
}

pub fn check(judge: &Judge, run: &Run, state: &State, figure: &Figure, drawing: &Drawing) {
    let (reader, texts) = (&judge.reader, &with_last_answer(figure, drawing));
    for [broker, _] in reader.all(DEAD, texts) {
        let is_running = state.running.contains(&broker.into());
        judge.check(Rule::RunningBrokerIsNotCalledDead, !is_running, broker);
    }
    for [broker] in reader.all(ALIVE, texts) {
        let is_running = state.running.contains(&broker.into());
        judge.check(Rule::DeadBrokerIsNotCalledAlive, is_running, broker);
    }

    let count = |word: &str| texts.iter().filter(|text| *text == word).count();
    let stopped = run.scene().brokers.len() - state.running.len();
    judge.check(Rule::RunningBrokerIsNotCalledDead, count("not alive") <= stopped, texts);
    let in_file = drawing.of_class("entry").filter(|entry| entry.text == "alive").count();
    judge.check(Rule::OnlyTheAssignmentSaysAlive, count("alive") == in_file, texts);
    if drawing.count("entry") > 0 {
        let titles = ["Pins", "Broker set", "Alive set"].map(count);
        judge.check(
            Rule::EveryRowHasATitle,
            titles == [1; 3] || count("Offsets partition") == 1,
            texts,
        );
    }

    let fallback = reader.all(FALLBACK, texts).pop().map(|[_, broker]| broker);
    if let Some((arrow, broker)) = drawing.of_class("route-fallback").next().zip(fallback) {
        let brokers = &run.scene().brokers;
        let mut alive_set = drawing.of_class("entry").skip(brokers.len()).zip(brokers);
        let is_listed = alive_set.any(|(entry, above)| {
            entry.text.ends_with("alive")
                && shown(&above.id) == broker
                && broker_at(figure, run.scene(), arrow) == Some(above)
        });
        judge.check(Rule::FallbackIsInTheAliveSet, is_listed, texts);
    }

    let says_moved = reader.count(&[MOVED], texts) > 0;
    let name = drawing.of_class("route-group").next();
    let mut groups = state.coordinators.iter();
    let traced = groups.find(|(id, _)| name.is_some_and(|name| name.text == shown(id)));
    if traced
        .is_some_and(|(_, broker)| broker.as_ref().is_none_or(|id| !state.running.contains(id)))
    {
        judge.check(Rule::GroupWithoutBrokerHasNotMoved, !says_moved, texts);
    }
    let Some((_, Some(coordinator))) = traced else {
        return;
    };
    let decisions = DECISIONS.iter().flat_map(|phrase| reader.all(phrase, texts));
    for broker in decisions.map(|[broker]| broker).chain(fallback) {
        judge.check(
            Rule::WordsNameTheCoordinator,
            broker == crate::simulated_states::broker_name(run, coordinator),
            texts,
        );
    }
    let arrow = drawing.of_class("route-end").chain(drawing.of_class("route-pin")).next();
    let end = arrow.and_then(|arrow| broker_at(figure, run.scene(), arrow));
    judge.check(
        Rule::RouteEndsAtTheCoordinator,
        end.map(|broker| &broker.id) == Some(coordinator),
        texts,
    );
}
