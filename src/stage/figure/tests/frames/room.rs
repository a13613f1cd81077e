//! The rules for a figure in the room that a window or a slide gives it.

use std::collections::BTreeSet;

use orrery_figure::{Area, Element, Figure, Frame, Subject};
use orrery_model::base::names::shown;
use orrery_session::{Run, Scene};

use super::cards::groups_of;
use super::judge::{Judge, Rule};
use crate::drawing::{Drawing, text};
use crate::lettering::lines;
use crate::simulated_states::State;

/// Sentences have room for names of this many bytes.
const ORDINARY_NAME: usize = 14;
/// The width that a chip needs beside its name for the shortest origin and a symbol.
const ORIGIN_ROOM: i32 = 76;
/// A card of this height has room for more than its header.
const ROOMY_CARD: i32 = 120;

pub fn check(
    judge: &Judge,
    run: &Run,
    state: &State,
    frame: Frame,
    figure: &Figure,
    drawing: &Drawing,
) {
    let (scene, size) = (run.scene(), (frame.width, frame.height));
    if frame.height > 0 {
        let is_exact = (figure.area.width, figure.area.height) == size;
        judge.check(Rule::FigureFillsItsFrame, is_exact, (size, figure.area));
    }
    check_bounds(judge, figure, drawing, size);
    let names = scene.groups.iter().map(|group| &group.id);
    let brokers = run.before().cluster().all_brokers();
    let mut names = names.chain(&brokers).chain(scene.brokers.iter().map(|broker| &broker.id));
    if names.all(|id| id.len() <= ORDINARY_NAME) {
        let sentences = drawing.elements.iter().filter(|element| text(element).contains(' '));
        for sentence in sentences {
            let spans = sentence.children.iter().rev().skip(1);
            let breaks_word =
                spans.into_iter().any(|line| line.text.ends_with(|c: char| c.is_ascii_graphic()));
            let is_whole = !breaks_word && !text(sentence).contains('…');
            judge.check(Rule::SentenceIsWhole, is_whole, (size, lines(sentence)));
        }
    }
    check_forms(judge, drawing, size);
    let card_of = |index| figure.parts.iter().find(|part| part.subject == Subject::Broker(index));
    for (index, broker) in scene.brokers.iter().enumerate() {
        if broker.gained + broker.lost > 0 {
            judge.check(Rule::ChangedBrokerHasACard, card_of(index).is_some(), (size, &broker.id));
        }
        let Some(card) = card_of(index) else {
            continue;
        };
        if card.area.height >= ROOMY_CARD {
            let (drawn, wanted) = (groups_of(card).len(), state.count_on(&broker.id));
            judge.check(Rule::EveryGroupIsWithinReach, drawn == wanted, (size, &broker.id, drawn));
        }
        let drawing = Drawing::of(card);
        check_bounds(judge, card, &drawing, size);
        check_rows(judge, run, card, size);
    }
    // Consumers ask a running broker, and the answer is where the arrow ends.
    for arrow in drawing.of_class("find") {
        let broker = super::route::broker_at(figure, scene, arrow);
        let is_running =
            broker.is_some_and(|broker| state.running.contains(&broker.id) && broker.gained > 0);
        judge.check(Rule::FindCoordinatorLeadsToTheNewCoordinator, is_running, size);
    }
}

/// Texts and parts stay within the figure, and those of a card within the card.
fn check_bounds(judge: &Judge, figure: &Figure, drawing: &Drawing, size: (i32, i32)) {
    let outer = figure.area;
    let is_outside = |area: &Area| {
        area.x < outer.x
            || area.y < outer.y
            || area.right() > outer.right() + 1
            || area.bottom() > outer.bottom()
    };
    let parts = figure.parts.iter().map(|part| (part.description.clone(), part.area));
    let mut all = drawing.elements.iter().flat_map(lines).chain(parts);
    let outside = all.find(|(_, area)| is_outside(area));
    judge.check(Rule::NothingLeavesItsFigureOrCard, outside.is_none(), (size, outer, outside));
}

fn check_forms(judge: &Judge, drawing: &Drawing, size: (i32, i32)) {
    let form = |text: &String| {
        ["from ", "来自 ", "← #", "← "].into_iter().find(|prefix| text.starts_with(prefix))
    };
    let origins = BTreeSet::from_iter(drawing.texts.iter().filter_map(form));
    let slots =
        drawing.texts.iter().filter(|text| text.starts_with("slot ") && !text.contains(" mod "));
    let slots = BTreeSet::from_iter(slots.map(|text| text.contains(':')));
    if origins.len() + slots.len() > 0 {
        let is_one = origins.len() <= 1 && slots.len() <= 1;
        judge.check(Rule::LabelsHaveOneForm, is_one, (size, &drawing.texts));
    }
}

fn check_rows(judge: &Judge, run: &Run, card: &Figure, size: (i32, i32)) {
    for row in &card.parts {
        let Subject::Group(index) = row.subject else {
            continue;
        };
        let (group, drawing) = (&run.scene().groups[index], Drawing::of(row));
        let name = drawing.elements.iter().find(|element| element.tag == "text").unwrap();
        let whole = Element {
            text: shown(&group.id),
            attributes: vec![("font-size", "13".to_owned())],
            ..name.clone()
        };
        let width = lines(&whole).first().map_or(0, |(_, area)| area.width);
        if whole.text.is_ascii() && width + 16 <= row.area.width {
            judge.check(Rule::NameThatFitsIsWhole, name.text == whole.text, (size, &name.text));
        }
        // A harm takes the origin's place, and so does the symbol of a phase.
        let has_symbol = row.shapes.len() > 2 + drawing.count("origin");
        let is_taken = drawing.count("harmed") > 0 || (has_symbol && run.phase().is_some());
        let from = group.moved_from.as_ref().filter(|id| id.len() <= ORDINARY_NAME && !is_taken);
        if let Some(from) =
            from.filter(|_| whole.text.is_ascii() && width + ORIGIN_ROOM <= row.area.width)
        {
            let name = crate::simulated_states::broker_name(run, from);
            let number = format!("#{}", name.rsplit('-').next().unwrap());
            let is_said = drawing
                .of_class("origin")
                .any(|own| own.text.ends_with(&name) || own.text.ends_with(&number));
            judge.check(Rule::MovedGroupHasItsOrigin, is_said, (size, &group.id, &drawing.texts));
        }
    }
}

/// For a figure without the brokers' memory. Stale groups and groups without a row are counted as well.
pub fn check_counts(judge: &Judge, scene: &Scene, figure: &Figure) {
    if scene.brokers.len() <= 6 && scene.groups.len() <= 60 {
        return;
    }
    for card in figure.parts.iter().filter(|part| matches!(part.subject, Subject::Broker(_))) {
        let bare_card = Figure { parts: Vec::new(), ..card.clone() };
        let texts = Drawing::of(&bare_card).texts;
        let phrases = texts.iter().flat_map(|text| text.split(", "));
        let counts = phrases.filter(|text| {
            text.starts_with(|c: char| c.is_ascii_digit()) && !text.contains("stale")
        });
        let is_brief = counts.count() <= 1 && !texts.iter().any(|text| text.ends_with('.'));
        judge.check(Rule::CrowdedCardHasOneCount, is_brief, &texts);
    }
}
