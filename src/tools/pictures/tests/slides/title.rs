//! What a title names is what the figure draws when the slide opens.

use orrery_figure::{Element, Figure, Frame, Mark, Subject};
use orrery_model::base::messages::Locale;
use orrery_pictures::walkthrough::{ShownStep, show_all};
use orrery_scenario::Flavor;
use orrery_scenario::walkthrough::FigureKind::{Chart, Cluster, Group, Offsets, Placement};
use orrery_scenario::walkthrough::{Part, Text};
use orrery_session::{Session, told_time};

use super::Rule::*;
use super::{Judge, cases, has_costs};
use crate::drawing::{Drawing, text};

const ROOM: Frame = Frame { width: 1350, height: 1000, locale: Locale::English };
const STATES: [&str; 3] = ["Stable", "PreparingRebalance", "CompletingRebalance"];
const REQUESTS: [&str; 5] =
    ["JoinGroup", "SyncGroup", "LeaveGroup", "OffsetCommit", "REBALANCE_IN_PROGRESS"];
/// The placeholders whose value is an offset.
const OFFSETS: [&str; 4] = ["position", "committed", "pending", "stored"];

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
    let is_compared = !slide.step.compare.is_empty();
    if is_compared {
        let labels = [0, 1].map(|run| slide.label(run, ROOM.locale));
        let holds = labels[0] != labels[1] && labels.iter().all(|label| texts.contains(label));
        judge.check(AComparisonHasBothSides, holds, labels);
    }
    if is_compared && title.contains(Flavor::Kafka.name()) {
        judge.check(ANamedSystemIsDrawn, texts.contains("Kafka"), &title);
    }
    check_placeholders(judge, slide, &texts);
    check_parts(judge, slide, &drawings, &texts);
    check_caption(judge, slide, &drawings, &texts);
}

/// What the text below the title names must not be contradicted either.
fn check_caption(judge: &Judge, slide: &ShownStep, drawings: &[Drawing], texts: &str) {
    let caption = [slide.title(ROOM.locale), slide.text(ROOM.locale)].join(" ");
    let requests = drawings.iter().flat_map(|one| one.of_class("request"));
    let responses = drawings.iter().flat_map(|one| one.of_class("response"));
    let drawn = Vec::from_iter(requests.chain(responses).map(text));
    let named = Vec::from_iter(REQUESTS.iter().filter(|name| caption.contains(*name)));
    // A lesson may name a request that is yet to come, while only heartbeats pass.
    let is_quiet = slide.step.phase.is_none()
        && (drawn.iter()).all(|name| name.to_lowercase().contains("heartbeat"));
    if slide.step.figure == Group && !named.is_empty() && !is_quiet {
        let holds = named.iter().any(|name| drawn.concat().contains(*name));
        judge.check(ANamedRequestIsTheDrawnOne, holds, (&caption, drawn));
    }
    if slide.step.figure == Cluster && caption.contains(" has no pin") {
        let is_pinned = ["controller pinned it", "Pinned to", "has pinned it"];
        let holds = !is_pinned.iter().any(|words| texts.contains(words));
        judge.check(AGroupWithoutAPinIsDrawnSo, holds, &caption);
    }
}

/// Checks the slide that Present has made for an action of this session.
pub fn check_action(judge: &Judge, slide: &ShownStep, session: &Session) {
    let (title, figure) = (slide.title(ROOM.locale), slide.step.figure);
    let mut ended = session.clone();
    ended.seek_step(&slide.step);
    ended.seek_action(ended.actions_started());
    let is_compared = slide.run_count() > 1;
    let drawn = slide.draw(ROOM, &[0]);
    let drawings = Vec::from_iter(drawn.figures.iter().map(|(_, part)| Drawing::of(part)));
    let group = slide.step.group.as_deref().filter(|_| figure == Group);
    if let Some(pause) = ended.longest_pause(group) {
        let length = told_time(pause.end - pause.start).text();
        let state = Mark::Unconsumed.label().text();
        let mut texts = drawings.iter().flat_map(|drawing| &drawing.texts);
        match figure {
            Group if !is_compared => {
                let holds = texts.any(|text| text.contains(&state));
                judge.check(ANamedPauseIsDrawn, holds, &title);
            }
            Cluster => judge.check(CardsHaveNoTitleAboutAPause, !title.contains(&length), &title),
            _ => {}
        }
    }
    let scene = ended.primary().scene();
    if figure == Cluster && !is_compared && scene.moved > 0 {
        let marked = value(slide, "moved");
        // A title counts groups as a share of all. While some have no coordinator, it may count only those.
        let counts_moves = has_number(&title, &scene.groups.len().to_string())
            && scene.unavailable().next().is_none();
        let holds = marked == scene.moved.to_string()
            && (!counts_moves || has_number(&title, &marked))
            && drawn.figures.iter().any(|(_, part)| has_brokers(part));
        judge.check(ACountOfMovedGroupsIsTheDrawnOne, holds, (&title, marked));
    }
}

/// What a placeholder is replaced with.
fn value(slide: &ShownStep, placeholder: &str) -> String {
    slide.say(&Text::Plain(format!("{{{placeholder}}}")), ROOM.locale)
}

fn has_number(texts: &str, number: &str) -> bool {
    let mut numbers = texts.split(|ch: char| !ch.is_ascii_digit() && ch != ',');
    numbers.any(|own| own.trim_matches(',') == number)
}

/// The figure shows the values that a written title takes from the run.
fn check_placeholders(judge: &Judge, slide: &ShownStep, texts: &str) {
    let title = slide.step.title.get(ROOM.locale);
    let placeholders = title.split('{').skip(1).filter_map(|rest| rest.split_once('}'));
    for (placeholder, _) in placeholders {
        let name = placeholder.split([' ', '@']).next().unwrap();
        if OFFSETS.contains(&name) {
            let holds = has_number(texts, &value(slide, placeholder));
            judge.check(ANamedOffsetIsDrawn, holds, title);
        }
        if slide.step.figure == Cluster {
            judge.check(CardsHaveNoTitleAboutAPause, name != "longestGap", title);
        }
    }
}

fn check_parts(judge: &Judge, slide: &ShownStep, drawings: &[Drawing], texts: &str) {
    let (title, figure) = (slide.title(ROOM.locale), slide.step.figure);
    let of_class =
        |class: &'static str| drawings.iter().flat_map(move |drawing| drawing.of_class(class));
    if figure == Chart {
        let repeated = value(slide, "repeated");
        if has_costs(&slide.step) && repeated != "0" {
            let holds = of_class("totals").all(|totals| !has_number(&text(totals), &repeated));
            judge.check(TheCostsAloneCountRecords, holds, &title);
        }
        judge.check(ASumOfLagsSaysSo, texts.lines().all(|text| text != "lag"), &title);
        let left = |element: &Element| -> i32 {
            let (_, place) = element
                .attributes
                .iter()
                .find(|(name, _)| ["x", "transform"].contains(name))
                .unwrap();
            place.split(|ch: char| !ch.is_ascii_digit()).find_map(|x| x.parse().ok()).unwrap()
        };
        let marks = Vec::from_iter(of_class("action").map(left));
        let is_hidden = of_class("break")
            .map(left)
            .any(|gap| marks.iter().any(|x| (gap + 1..gap + 12).contains(x)));
        judge.check(AChartMarksItsActionsOutsideBreaks, !marks.is_empty() && !is_hidden, &title);
    }
    if slide.step.parts.as_ref().is_some_and(|parts| parts.contains(&Part::Coordinator)) {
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

/// What a lesson's caption says in words, without a placeholder.
#[derive(Clone, Copy, Debug)]
enum Claim {
    MemberIdsInEachRun,
    LagGrows,
    OnlyOnePartition,
}

/// The lesson, the number of its slide, and what that slide claims.
const CLAIMS: [(&str, usize, Claim); 7] = [
    ("leader-dies-before-it-assigns", 3, Claim::LagGrows),
    ("static-member-restarts", 3, Claim::LagGrows),
    ("shared-member-id", 1, Claim::MemberIdsInEachRun),
    ("shared-member-id", 5, Claim::MemberIdsInEachRun),
    ("killed-consumer", 3, Claim::LagGrows),
    ("heartbeats", 3, Claim::LagGrows),
    ("added-partitions", 1, Claim::OnlyOnePartition),
];

#[test]
fn a_lesson_draws_what_its_caption_claims() {
    let lessons = cases::built_in();
    for (lesson, number, claim) in CLAIMS {
        let (_, session) = lessons.iter().find(|(name, _)| name == lesson).unwrap();
        let slide = &show_all(session).unwrap()[number - 1];
        let runs = slide.drawn_runs(0);
        let figures = slide.draw(ROOM, &runs).figures;
        let drawings = figures.iter().map(|(_, part)| Drawing::of(part));
        let holds = match claim {
            Claim::MemberIdsInEachRun => {
                drawings.filter(|own| own.count("member-id") > 0).count() == runs.len()
            }
            Claim::LagGrows => value(slide, "lag").replace(',', "").parse::<u64>().unwrap() > 0,
            Claim::OnlyOnePartition => value(slide, "partitions") == "1",
        };
        assert!(holds, "{lesson}, slide {number}: {claim:?}");
    }
}
