//! Draws the placement chart of a session, and measures times in any chart.

use orrery_figure::placement::{self, Chart, Track};
use orrery_figure::{Element, Figure, Frame};
use orrery_session::Run;

use crate::support::*;

/// The chart of some runs, as the page draws it.
pub fn chart_of(session: &Session, runs: &[Run], frame: Frame) -> Chart {
    let tracks = runs.iter().map(|run| {
        let title = format!("{}, with a long name for its run", run.flavor().name());
        Track::new((runs.len() > 1).then_some(title), session, run)
    });
    placement::draw(frame, &Vec::from_iter(tracks), Some("billing"))
}

/// The chart of a session's systems. Its last part is the playhead.
pub fn drawn(session: &Session, frame: Frame) -> Figure {
    let mut chart = chart_of(session, session.runs(), frame);
    let positions = Vec::from_iter(session.runs().iter().map(Run::position));
    chart.figure.parts.push(chart.playhead(session.now(), &positions));
    chart.figure
}

pub fn attribute<'e>(element: &'e Element, name: &str) -> &'e str {
    let found = element.attributes.iter().find(|(attribute, _)| *attribute == name);
    found.map_or("", |(_, value)| value)
}

/// The most groups of each row, according to the text equivalent of a run.
pub fn peaks(run: &Figure) -> Vec<usize> {
    let listed = run.description.split(". ").filter(|text| text.trim().starts_with("Peak"));
    let rows = listed.flat_map(|text| text.split(", "));
    rows.map(|row| crate::phrases::number(row.rsplit(' ').next().unwrap())).collect()
}
