//! Every slide is whole, fills its window and agrees with its title: those that Present makes of generated
//! histories, and those of the lessons.

mod cases;
mod code;
mod figure;
mod following;
mod making;
mod title;
mod truth;

use orrery_model::base::messages::Locale;
use orrery_pictures::walkthrough::{ShownStep, add_slides, show_all};
use orrery_scenario::walkthrough::{Step, TEXT_MAX};
use orrery_session::Session;
use strum::VariantArray;

use self::Rule::*;
use self::cases::History;

const LOCALES: [Locale; 2] = [Locale::English, Locale::Chinese];

/// The rules for every slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
enum Rule {
    TheFigureIsWholeAtReadingSize,
    TheFigureFillsMostOfItsRoom,
    NoTextOverlapsOrLeavesTheFigure,
    NoTextIsCut,
    ANamedBrokerIsDrawn,
    ANamedConsumerIsDrawn,
    ANamedStateIsTheDrawnOne,
    ANamedSystemIsDrawn,
    ACountOfMovedGroupsIsTheDrawnOne,
    ANamedPauseIsDrawn,
    CardsHaveNoTitleAboutAPause,
    ANamedOffsetIsDrawn,
    ANamedRequestIsTheDrawnOne,
    AGroupWithoutAPinIsDrawnSo,
    ASumOfLagsSaysSo,
    TheCostsAloneCountRecords,
    AChartMarksItsActionsOutsideBreaks,
    ACoordinatorIsMoreThanItsName,
    ARuleHasItsTitle,
    TheFirstSlidePrecedesEveryAction,
    AComparisonHasBothSides,
    EachActionHasOneSlideAndTheCostsAreLast,
    NoTitleOccursTwice,
    AWrittenSlideHasAboutFortyWords,
    NoCaptionIsCutAtTheLimitOfTheFormat,
}

type Judge = crate::judge::Judge<Rule>;

#[test]
fn no_slide_is_cut_or_disagrees_with_its_title() {
    let mut judge = Judge::new(&[]);
    for (name, session) in cases::built_in() {
        let slides = show_all(&session).unwrap();
        check_all(&mut judge, &name, &slides);
        for slide in slides {
            let caption = [slide.title(Locale::English), slide.text(Locale::English)].join(" ");
            let words = caption.split_whitespace().count();
            judge.check(AWrittenSlideHasAboutFortyWords, words < 50, caption);
        }
    }
    for (index, history) in cases::histories().into_iter().enumerate() {
        let (mut steps, show) = presented(&history);
        judge.place.clone_from(&history.name);
        let (count, costs) = (steps.len(), steps.iter().position(has_costs));
        let rebalances = steps.iter().filter(|step| step.phase.is_some()).count();
        let holds = count - rebalances == 1 + history.actions + usize::from(history.actions > 0)
            && costs == (count > 1).then(|| count - 1);
        judge.check(EachActionHasOneSlideAndTheCostsAreLast, holds, count);
        let holds = steps.iter().all(|step| step.compare == history.view.compare);
        judge.check(AComparisonHasBothSides, holds, "a slide lacks a run");
        let mut start = history.session.clone();
        start.seek_step(&steps[0]);
        let holds = start.presented_actions().all(|action| action >= start.actions_started());
        judge.check(TheFirstSlidePrecedesEveryAction, holds, steps[0].at);
        // One action is opened into its phases.
        let opened = index.checked_rem(history.actions).map_or(0, |action| action + 1);
        let details = show(&steps[opened]).details().collect();
        add_slides(&mut steps, opened, details);
        let slides = Vec::from_iter(steps.iter().map(show));
        check_all(&mut judge, &history.name, &slides);
        for (number, slide) in (1..).zip(&slides) {
            let is_of_action = slide.step.from.is_some() && slide.step.phase.is_none();
            if is_of_action {
                judge.place = format!("{}, slide {number}", history.name);
                title::check_action(&judge, slide, &history.session);
            }
        }
    }
    judge.assert_no_fault();
}

fn has_costs(step: &Step) -> bool {
    let text = step.text.get(Locale::English);
    text.contains("{costs}") || text.contains("{groupCosts}")
}

/// The slides, and a way to show any step of the history.
fn presented(history: &History) -> (Vec<Step>, impl Fn(&Step) -> ShownStep) {
    let simulate = |other| history.session.compared(other).unwrap().finish().unwrap();
    let others: Vec<Session> = history.view.compare.iter().map(simulate).collect();
    let show = move |step: &Step| {
        let mut others = others.iter().cloned();
        let mut next = |_: &_| Ok(others.next().unwrap());
        ShownStep::new(&history.session, 0, step, &mut next).unwrap()
    };
    let mut steps = Vec::new();
    add_slides(&mut steps, 0, show(&history.view).slides().collect());
    (steps, show)
}

fn check_all(judge: &mut Judge, name: &str, slides: &[ShownStep]) {
    for (index, slide) in slides.iter().enumerate() {
        judge.place = format!("{name}, slide {}", index + 1);
        for locale in LOCALES {
            let title = slide.title(locale);
            let is_same = |other: &ShownStep| other.title(locale) == title;
            let is_new = !slides[..index].iter().any(is_same);
            judge.check(NoTitleOccursTwice, is_new, &title);
            let text = slide.step.text.get(locale);
            let is_whole = text.chars().count() < TEXT_MAX;
            judge.check(NoCaptionIsCutAtTheLimitOfTheFormat, is_whole, text);
        }
        if slide.has_figure() {
            figure::check(judge, slide, index);
            title::check(judge, slide);
        }
    }
}

#[test]
fn the_total_of_protocols_has_the_ranking_of_the_page() {
    let is_of_protocols = |own: &History| own.view.compare.iter().any(|run| run.protocol.is_some());
    let history = cases::histories().into_iter().find(is_of_protocols).unwrap();
    let (suggested, show) = presented(&history);
    let mut steps = Vec::new();
    show(&history.view).follow(&mut steps, suggested);
    let group = steps.last().unwrap().group.clone().unwrap();
    let mut session = history.session.clone();
    session.set_walkthrough(steps);
    let variations = session.protocol_variations(Some(&group));
    let ranking =
        session.ranking(&group, &variations, async |job| job.and_then(orrery_session::Job::finish));
    let conclusion = orrery_model::sim::complete(ranking).unwrap().answer.conclusion;
    let total = show_all(&session).unwrap().pop().unwrap();
    assert_eq!(total.title(Locale::English), conclusion.text());
}
