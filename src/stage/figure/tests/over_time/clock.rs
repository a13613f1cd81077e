//! The answer, the chart and the playhead of one screen agree.

use orrery_figure::placement::{self, Track};
use orrery_measure::answer::Metric;

use super::WIDE;
use super::axis::Axis;
use super::judge::{Judge, Rule};
use super::lengths::periods;
use crate::charts::attribute;
use crate::drawing::Drawing;
use crate::simulated_states::Truth;
use crate::support::*;

pub fn check_playhead(judge: &Judge, session: &Session, chart: &Drawing) {
    let (now, lines) = (session.now(), chart.of_class("playhead"));
    let xs = lines.filter_map(|line| attribute(line, "d").split(['M', ' ']).nth(1));
    let xs = Vec::from_iter(xs.map(|x| x.parse::<f64>().unwrap()));
    let axis =
        (chart.count("break") == 0 && session.end() >= 1_000).then(|| Axis::read(judge, chart));
    let axis = axis.flatten();
    let is_right =
        |x: &f64| axis.iter().all(|axis| (axis.edges(&(now..now)).0 - x).abs() <= axis.tolerance);
    let holds = xs.len() == session.runs().len() && xs.iter().all(is_right);
    judge.check(Rule::PlayheadIsOnTheChart, holds, (now, xs));
}

/// For one system, once its last action has had its effect.
pub fn check_measures(judge: &Judge, session: &Session, truth: &Truth) {
    let session = session.answered();
    let ([run], true) = (session.runs(), session.is_at_end()) else {
        return;
    };
    let (answer, stretch) = (session.headline(None).unwrap().answer, session.stretch());
    let track = Track::new(None, &session, run).within(stretch.clone());
    let chart = Drawing::of(&placement::draw(WIDE, &[track], None).figure);
    let cost = |metric| {
        let mut rows = answer.costs.rows.iter().chain(&answer.costs.hidden_rows);
        Some(&rows.find(|row| row.metric == metric)?.values[0])
    };
    for (class, metric) in
        [("outage-time", Metric::LongestOutage), ("pause-time", Metric::LongestPause)]
    {
        let label = chart.of_class(class).find(|label| label.text.contains(char::is_numeric));
        if let Some((label, cost)) = label.zip(cost(metric)) {
            let (label, cost) = (&label.text, format!(" {}", cost.text.text()));
            judge.check(Rule::ChartAndAnswerHaveOneValue, label.contains(&cost), (label, cost));
        }
    }
    let is_served = truth.0.last().unwrap().unserved() == 0;
    let dark = periods(run, truth, |state| state.running.is_empty());
    for time in dark.iter().filter(|time| is_served && time.end >= stretch.start) {
        let (said, outage) = (answer.conclusion.text(), cost(Metric::LongestOutage));
        let is_whole = outage.and_then(|outage| outage.number) >= Some(time.end - time.start);
        judge.check(
            Rule::CostsHaveTheWholeOutage,
            is_whole && stretch.start <= time.start,
            (time, outage),
        );
        judge.check(
            Rule::HeadlineSaysThatNoBrokerRan,
            said.contains("every broker was down"),
            said,
        );
    }
}
