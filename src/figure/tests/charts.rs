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
    chart
        .figure
        .parts
        .push(chart.playhead(session.now(), &positions));
    chart.figure
}

pub fn attribute<'e>(element: &'e Element, name: &str) -> &'e str {
    let found = element
        .attributes
        .iter()
        .find(|(attribute, _)| *attribute == name);
    found.map_or("", |(_, value)| value)
}
