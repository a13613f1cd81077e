//! The judge's rules for the placement chart and the timeline.

use orrery_figure::placement::{self, Track};
use orrery_figure::timeline::{self, Timeline, TimelineOptions};
use orrery_figure::{Figure, Frame, Subject};
use orrery_model::base::duration;
use orrery_model::base::messages::grouped;

use crate::figures::{count, elements, texts};
use crate::frames::{Faults, WIDE, number_before};
use crate::support::*;
use crate::truth::Truth;

/// The timeline, and the charts with their playhead, as the page draws them.
pub fn drawn(session: &Session, frame: Frame) -> (Timeline, Figure) {
    let placements = Vec::from_iter(session.runs().iter().map(|run| &**run.placement()));
    let margins = placement::margins(frame, &placements);
    let timeline = Timeline::new(
        session,
        &placements,
        TimelineOptions::new(frame, margins, session),
    );
    let tracks = session.runs().iter().map(|run| {
        Track::new(
            (session.runs().len() > 1)
                .then(|| format!("{}, with a long name for its run", run.flavor().name())),
            run.placement().clone(),
            session,
            &timeline,
        )
    });
    let mut chart = placement::draw(frame, margins, &Vec::from_iter(tracks), Some("billing"));
    let positions = Vec::from_iter(session.runs().iter().map(|run| run.position()));
    let playhead = chart.playhead(timeline.x_of(session), &positions);
    chart.figure.parts.push(playhead);
    (timeline, chart.figure)
}

pub fn numbers(figure: &Figure, class: &str) -> Vec<usize> {
    let own = elements(figure)
        .into_iter()
        .filter(|element| element.attributes.contains(&("class", class.to_owned())));
    own.map(|element| element.text.replace(',', "").parse().unwrap())
        .collect()
}

pub fn check(faults: &mut Faults, session: &Session, truths: &[Truth], frame: Frame) {
    let (timeline, chart) = drawn(
        session,
        Frame {
            height: 130,
            ..frame
        },
    );
    let axis = timeline.draw(session);
    faults.check_lettering(&chart);
    faults.check_lettering(&axis);
    for ((run, truth), part) in session.runs().iter().zip(truths).zip(&chart.parts) {
        let texts = texts(part);
        let total = texts
            .iter()
            .find(|text| text.starts_with("In total") || text.starts_with("总计"));
        let has = |words: String| total.is_some_and(|total| total.contains(&words));
        let (moves, outage): (usize, _) = (
            truth.moves().map(|(.., count)| count).sum(),
            truth.longest_outage(run),
        );
        let is_whole = (moves == 0 || has(grouped(moves as u64)))
            && (outage == 0 || has(duration::tenths(outage)));
        faults.check(
            "the totals are whole at every width",
            is_whole,
            (frame.width, &texts),
        );
    }
    let is_roomy = frame.width >= 1240 && session.phases().len() <= 14
        || frame.width >= 820 && session.phases().len() <= 7;
    let mut phases = axis
        .parts
        .iter()
        .filter(|part| matches!(part.subject, Subject::Segment { is_phase: true, .. }));
    let is_named = |part: &Figure| texts(part).concat().chars().any(char::is_alphabetic);
    // The first is the action, whose name can be a long id.
    phases.next();
    let later =
        timeline::open_action(session).map_or(0, |action| session.phases_of(action).len() - 1);
    faults.check(
        "phases keep their names",
        !is_roomy || phases.filter(|part| is_named(part)).count() == later,
        (frame.width, texts(&axis)),
    );
    let current = axis.parts.iter().filter(|part| {
        matches!(
            part.subject,
            Subject::Segment {
                is_current: true,
                ..
            }
        )
    });
    faults.check("at most one phase is current", current.count() <= 1, ());

    let (timeline, chart) = drawn(
        session,
        Frame {
            height: 2000,
            ..WIDE
        },
    );
    let x = timeline.x_of(session);
    if session.is_within_phases() {
        let found = timeline.position_at(session, x);
        faults.check(
            "a click on the playhead stays there",
            found == session.position(),
            (found, session.position()),
        );
    }
    let mut now = numbers(chart.parts.last().unwrap(), "now").into_iter();
    for ((run, truth), part) in session.runs().iter().zip(truths).zip(&chart.parts) {
        let (brokers, peaks) = (&run.placement().brokers, numbers(part, "peak"));
        let shown = Vec::from_iter(now.by_ref().take(peaks.len()));
        let expected = Vec::from_iter(brokers.iter().map(|id| truth.at(run).count_on(id)));
        faults.check(
            "the chart has each broker's groups",
            shown.starts_with(&expected),
            (&shown, &expected),
        );
        let peak = |id| {
            truth
                .0
                .iter()
                .map(|state| state.count_on(id))
                .max()
                .unwrap()
        };
        let expected = Vec::from_iter(brokers.iter().map(|id| peak(id)));
        faults.check(
            "the chart has each broker's peak",
            peaks.starts_with(&expected),
            (&peaks, &expected),
        );
        let moves: usize = truth.moves().map(|(.., count)| count).sum();
        let said = texts(part)
            .iter()
            .find_map(|text| number_before(text.strip_prefix("In total:")?, " move"));
        faults.check(
            "the chart counts every move",
            said.unwrap_or_default() == moves,
            (said, moves),
        );
        let is_drawn = count(part, "flow") + count(part, "traced") > 0;
        faults.check("the chart draws the moves", moves == 0 || is_drawn, moves);
        let outage = truth.longest_outage(run);
        let words = format!("no coordinator for up to {} s", duration::tenths(outage));
        let has = |words: &str| texts(part).iter().any(|text| text.contains(words));
        faults.check(
            "the chart has the longest outage",
            if outage > 0 {
                has(&words)
            } else {
                !has("for up to")
            },
            (outage, texts(part)),
        );
    }
}
