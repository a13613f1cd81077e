//! What a title names is what the figure draws when the slide opens.

use orrery_figure::walkthrough::ShownStep;
use orrery_figure::{Element, Figure, Frame, Subject};
use orrery_model::base::messages::Locale;
use orrery_scenario::walkthrough::FigureKind::{Chart, Cluster, Group, Offsets, Placement};
use orrery_scenario::walkthrough::{Part, Text};

use super::Rule::*;
use super::{Judge, has_costs};
use crate::drawing::{Drawing, text};

const ROOM: Frame = Frame {
    width: 1350,
    height: 1000,
    locale: Locale::English,
};
const STATES: [&str; 3] = ["Stable", "PreparingRebalance", "CompletingRebalance"];

pub fn check(judge: &Judge, slide: &ShownStep) {
    let (title, figure) = (slide.title(ROOM.locale), slide.step.figure);
    let drawn = slide.draw(ROOM, &slide.drawn_runs(0));
    let drawings = Vec::from_iter(drawn.figures.iter().map(|(_, part)| Drawing::of(part)));
    let texts =
        Vec::from_iter(drawings.iter().flat_map(|drawing| drawing.texts.clone())).join("\n");
    let is_total = has_costs(&slide.step);
    let words = title.split([' ', ',', ':', ';', '(', ')']);
    for word in words.filter(|_| !is_total) {
        let numbered = word.rsplit_once('-');
        let name = numbered.and_then(|(name, number)| number.parse::<u8>().ok().map(|_| name));
        let is_drawn = |rule| judge.check(rule, texts.contains(word), (&title, word));
        match (name, figure) {
            (Some("kaas" | "broker"), Cluster | Placement | Offsets) => {
                is_drawn(ANamedBrokerIsDrawn)
            }
            (Some("kaas" | "broker"), _)
                if slide.step.phase.is_none() || slide.run_count() == 1 =>
            {
                is_drawn(ANamedBrokerIsDrawn)
            }
            (Some("kaas" | "broker"), _) => {}
            (Some(_), Group | Chart) => is_drawn(ANamedConsumerIsDrawn),
            (None, Group) if STATES.contains(&word) => {
                // The diagram has the current state in bold.
                let all = drawings.iter().flat_map(|drawing| &drawing.elements);
                let bold =
                    all.filter(|element| element.attributes.iter().any(|a| a.0 == "font-weight"));
                let current = Vec::from_iter(bold.map(text));
                let holds = current.iter().any(|state| state == word);
                judge.check(ANamedStateIsTheDrawnOne, holds, (&title, current));
            }
            _ => {}
        }
    }
    check_claims(judge, slide, &drawings, &texts);
    if title.contains("member id") && figure == Group {
        let with_ids = drawings
            .iter()
            .filter(|drawing| drawing.count("member-id") > 0);
        let holds = with_ids.count() == slide.drawn_runs(0).len();
        judge.check(NamedMemberIdsAreDrawnInEachRun, holds, &title);
    }
    let is_compared = !slide.step.compare.is_empty();
    if is_compared {
        let labels = [0, 1].map(|run| slide.label(run, ROOM.locale));
        let holds = labels[0] != labels[1] && labels.iter().all(|label| texts.contains(label));
        judge.check(AComparisonHasBothSides, holds, labels);
    }
    if title.contains("Apache Kafka") && is_compared {
        judge.check(ANamedSystemIsDrawn, texts.contains("Kafka"), &title);
    }
    let moved = title.split_once(" groups moved").and_then(|(before, _)| {
        let (before, _) = before.rsplit_once(" of ")?;
        before.rsplit(' ').next()?.parse::<usize>().ok()
    });
    if let Some(moved) = moved.filter(|_| figure == Cluster && !is_total && !is_compared) {
        let marked = slide.say(&Text::Plain("{moved}".into()), ROOM.locale);
        let holds =
            marked == moved.to_string() && drawn.figures.iter().any(|(_, part)| has_brokers(part));
        judge.check(ACountOfMovedGroupsIsTheDrawnOne, holds, (&title, marked));
    }
}

/// What a caption says has happened is visible.
fn check_claims(judge: &Judge, slide: &ShownStep, drawings: &[Drawing], texts: &str) {
    let (title, figure) = (slide.title(ROOM.locale), slide.step.figure);
    let value = |placeholder: &str| slide.say(&Text::Plain(placeholder.into()), ROOM.locale);
    let of_class = |class: &'static str| {
        drawings
            .iter()
            .flat_map(move |drawing| drawing.of_class(class))
    };
    // If this wording changes, the first rule below never applies, which fails the test.
    let states_pause = title.contains("had no consumer for");
    if states_pause && slide.run_count() == 1 && figure == Group {
        judge.check(ANamedPauseIsDrawn, texts.contains("no consumer"), &title);
    }
    if figure == Cluster && !has_costs(&slide.step) && slide.step.phase.is_none() {
        judge.check(CardsHaveNoTitleAboutAPause, !states_pause, &title);
    }
    let offset = title
        .split_once("ffset ")
        .and_then(|(_, rest)| rest.split([' ', ',', ';']).next());
    if let Some(offset) = offset.filter(|word| word.parse::<u64>().is_ok()) {
        let mut numbers = texts.split(|ch: char| !ch.is_ascii_digit());
        judge.check(
            ANamedOffsetIsDrawn,
            numbers.any(|number| number == offset),
            &title,
        );
    }
    if slide.text(ROOM.locale).contains("lag grows") {
        judge.check(AGrowingLagIsAboveZero, value("{lag}") != "0", &title);
    }
    if title.contains("the only partition") {
        judge.check(
            AnOnlyPartitionIsDrawnAlone,
            !texts.contains("partition 1"),
            &title,
        );
    }
    if figure == Chart {
        let counts = texts
            .to_lowercase()
            .matches("records processed twice")
            .count();
        judge.check(
            TheCostsAloneCountRecords,
            !has_costs(&slide.step) || counts < 2,
            &title,
        );
        judge.check(
            ASumOfLagsSaysSo,
            texts.lines().all(|text| text != "lag"),
            &title,
        );
        let left = |element: &Element| -> i32 {
            let (_, place) = element
                .attributes
                .iter()
                .find(|(name, _)| ["x", "transform"].contains(name))
                .unwrap();
            place
                .split(|ch: char| !ch.is_ascii_digit())
                .find_map(|x| x.parse().ok())
                .unwrap()
        };
        let marks = Vec::from_iter(of_class("action").map(left));
        let is_hidden = of_class("break")
            .map(left)
            .any(|gap| marks.iter().any(|x| (gap + 1..gap + 12).contains(x)));
        judge.check(
            AChartMarksItsActionsOutsideBreaks,
            !marks.is_empty() && !is_hidden,
            &title,
        );
    }
    if slide
        .step
        .parts
        .as_ref()
        .is_some_and(|parts| parts.contains(&Part::Coordinator))
    {
        let holds = of_class("waiting").count() == slide.drawn_runs(0).len();
        judge.check(ACoordinatorIsMoreThanItsName, holds, &title);
    }
    if let Some(warning) = slide.warning(ROOM.locale) {
        judge.check(ARuleHasItsTitle, !warning.contains('='), warning);
    }
}

fn has_brokers(figure: &Figure) -> bool {
    matches!(figure.subject, Subject::Broker(_)) || figure.parts.iter().any(has_brokers)
}
