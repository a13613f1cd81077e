//! Draws the placement chart and the timeline of a session.

use orrery_figure::placement::{self, Track};
use orrery_figure::timeline::{Timeline, TimelineOptions};
use orrery_figure::{Figure, Frame};

use crate::support::*;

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
