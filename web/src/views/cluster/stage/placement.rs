//! The placement chart of the shown runs.

use std::sync::Arc;

use orrery_figure::Frame;
use orrery_figure::cluster::Density;
use orrery_figure::placement::{self, Track};
use yew::prelude::*;

use super::StageProps;
use super::arrangement::Heights;
use super::runs::{ShownRun, placements, shown_time};
use super::timeline::SeekableChart;
use crate::widgets::same::Same;

/// The heights of the chart of all runs.
#[hook]
pub fn use_heights(stage: &StageProps, runs: &[ShownRun], frame: Frame) -> Heights {
    *use_memo(
        (placements(runs), stage.document.has_several_actions(), frame.width),
        |(own, is_several, _)| match is_several {
            true => placement::height_range(
                frame,
                &Vec::from_iter(own.iter().map(|placement| &*placement.0)),
            ),
            false => placement::bars_height_range(own.len()),
        },
    )
}

#[derive(PartialEq, Properties)]
pub struct PlacementChartProps {
    pub stage: StageProps,
    pub runs: Vec<ShownRun>,
    pub frame: Frame,
    /// The group whose line stands out.
    pub traced: Option<Arc<str>>,
    /// Whether no figure above the chart marks the groups that can lose offsets.
    pub marks_risk: bool,
}

#[component]
pub fn PlacementChart(
    PlacementChartProps { stage, runs, frame, traced, marks_risk }: &PlacementChartProps,
) -> Html {
    let document = &stage.document;
    let preview = stage.preview.clone().filter(|_| stage.options.comparison.is_none());
    let titles =
        Vec::from_iter(runs.iter().map(|shown| (runs.len() > 1).then(|| shown.title.clone())));
    // Among many groups, the line of one that the user has not chosen would only hide the bands.
    let has_few = document.primary().scene().groups.len() <= Density::NAMED_GROUPS_MAX;
    let traced = traced.clone().filter(|id| has_few || stage.selected.groups.contains(id));
    let chart = use_memo(
        (placements(runs), titles, preview, traced, *frame, stage.stretch(), *marks_risk),
        |(_, titles, preview, traced, frame, stretch, marks_risk)| {
            let track = |(shown, title): (&ShownRun, &Option<String>)| match preview
                .as_ref()
                .and_then(|edited| Some((&**edited, edited.run(shown.run.flavor())?)))
            {
                Some(edited) => Track::with_preview(title.clone(), document, edited),
                None => match &shown.other {
                    Some(other) => Track::compared(title.clone(), document, other),
                    None => Track::new(title.clone(), document, &shown.run),
                }
                .within(stretch.clone().unwrap_or(0..u64::MAX)),
            };
            let tracks = runs.iter().zip(titles).map(track);
            let tracks = Vec::from_iter(
                tracks.map(|track| if *marks_risk { track } else { track.without_risk() }),
            );
            let chart = placement::over_time(*frame, &tracks, traced.as_deref());
            (Same::new(chart.figure.clone()), chart)
        },
    );
    let positions = Vec::from_iter(runs.iter().map(|shown| shown.run.position()));
    let now = Some(shown_time(document, runs)).filter(|now| *now == document.now());
    let playhead = now.map(|now| Same::new(chart.1.playhead(now, &positions)));
    html! { <SeekableChart stage={stage.clone()} figure={chart.0.clone()} {playhead} scale={chart.1.scale.clone()} class="cluster-placement" /> }
}
