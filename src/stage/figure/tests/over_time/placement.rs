//! The rules for the placement chart.

use orrery_figure::placement::Chart;
use orrery_figure::timeline::TimeScale;
use orrery_figure::{Figure, Frame};

use orrery_model::base::duration;

use super::judge::{Judge, Rule};
use super::{WIDE, check_texts};
use crate::charts::{attribute, chart_of, drawn};
use crate::drawing::Drawing;
use crate::lettering::lines;
use crate::phrases::{Phrase, number};
use crate::support::*;
use crate::totals::Totals;

const MOVES: Phrase = "In total: {n} move{text}";
const OUTAGE: Phrase = "{text}, and a group cannot commit for up to {n} s.";
const OPEN: Phrase = "{text}, and {n} group{text} still cannot commit.";
pub const PHRASES: &[Phrase] = &[MOVES, OUTAGE, OPEN];

pub fn check(judge: &Judge, session: &Session, totals: &[Totals], frame: Frame) {
    let low = Frame { height: 290, ..frame };
    let Chart { figure: chart, scale, .. } = &chart_of(session, session.runs(), low);
    check_playhead(judge, session, scale);
    check_texts(judge, &Drawing::of(chart));

    let high = Frame { height: 2000, ..WIDE };
    let chart = drawn(session, high);
    check_clearance(judge, &Drawing::of(&chart));
    super::clock::check_playhead(judge, session, &Drawing::of(&chart));

    for (totals, part) in totals.iter().zip(&chart.parts) {
        check_track(judge, totals, part);
    }
}

pub fn check_quiet(judge: &Judge, session: &Session) {
    let texts = Drawing::of(&drawn(session, WIDE)).texts;
    let run = session.primary();
    let names =
        run.placement().brokers.iter().map(|id| crate::simulated_states::broker_name(run, id));
    let is_quiet = texts.iter().skip(1).cloned().eq(names);
    judge.check(Rule::OnlyNamesBeforeTheFirstAction, is_quiet, &texts);
}

fn check_playhead(judge: &Judge, session: &Session, scale: &TimeScale) {
    if session.is_within_phases() {
        let found = scale.position_at(session, scale.x(session.now()));
        judge.check(
            Rule::ClickOnThePlayheadStaysThere,
            found == session.position(),
            (found, session.position()),
        );
    }
}

fn check_clearance(judge: &Judge, chart: &Drawing) {
    let labels = Vec::from_iter(chart.elements.iter().flat_map(lines));
    for piece in chart.of_class("playhead").flat_map(|line| attribute(line, "d").split('M').skip(1))
    {
        let numbers = Vec::from_iter(piece.split([' ', 'V']).map(|value| value.parse().unwrap()));
        let [x, top, bottom]: [i32; 3] = numbers.try_into().unwrap();
        let cut = labels.iter().find(|(_, area)| {
            (area.x..area.right()).contains(&x) && top < area.bottom() + 4 && area.y - 4 < bottom
        });
        judge.check(Rule::PlayheadKeepsClearOfLabels, cut.is_none(), (piece, cut));
    }
}

fn check_track(judge: &Judge, totals: &Totals, part: &Figure) {
    // Only the text equivalent has the totals.
    let texts = &Vec::from_iter(part.description.split(". ").map(|text| format!("{text}.")));
    let peaks = crate::charts::peaks(part);
    let (track, moves) = (Drawing::of(part), totals.moves());
    judge.check(
        Rule::ChartHasEachBrokersPeak,
        peaks.starts_with(&totals.peaks),
        (&peaks, &totals.peaks),
    );
    let said = judge.reader.all(MOVES, texts).pop();
    judge.check(
        Rule::ChartCountsEveryMove,
        said.map_or(0, |[count, _]| number(count)) == moves,
        (moves, texts),
    );
    if moves > 0 {
        let is_drawn = track.count("flow") + track.count("traced") > 0;
        judge.check(Rule::ChartDrawsTheMoves, is_drawn, moves);
    }
    let said = judge.reader.all(OPEN, texts).pop();
    judge.check(
        Rule::ChartCountsTheGroupsLeftUnserved,
        said.map_or(0, |[_, count, _]| number(count)) == totals.unserved,
        texts,
    );
    let said = judge.reader.all(OUTAGE, texts).pop();
    let outage =
        (totals.outage_ms > 0 && totals.unserved == 0).then(|| duration::tenths(totals.outage_ms));
    judge.check(
        Rule::ChartHasTheLongestOutage,
        said.map(|[_, seconds]| seconds) == outage.as_deref(),
        (&outage, texts),
    );
}
