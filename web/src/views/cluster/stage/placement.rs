//! The placement chart of the shown runs.

use std::sync::Arc;

use orrery::figure::placement::{self, Track};
use orrery::figure::timeline::Tail;
use orrery::figure::{Figure, Frame, Subject};
use yew::prelude::*;

use super::StageProps;
use super::arrangement::Heights;
use super::runs::{ShownRun, placements};
use super::timeline::{Drag, Scrubber, use_axis};
use crate::widgets::figure::{self, Drawing};
use crate::widgets::same::Same;

/// The heights of the chart of all runs.
#[hook]
pub fn use_heights(runs: &[ShownRun], frame: Frame) -> Heights {
    *use_memo((placements(runs), frame.width), |(own, _)| {
        placement::height_range(
            frame,
            &Vec::from_iter(own.iter().map(|placement| &*placement.0)),
        )
    })
}

#[derive(PartialEq, Properties)]
pub struct PlacementChartProps {
    pub stage: StageProps,
    pub runs: Vec<ShownRun>,
    pub frame: Frame,
    /// The group whose line stands out.
    pub traced: Option<Arc<str>>,
}

#[component]
pub fn PlacementChart(
    PlacementChartProps {
        stage,
        runs,
        frame,
        traced,
    }: &PlacementChartProps,
) -> Html {
    let (document, options) = (&stage.document, stage.options);
    let own = placements(runs);
    let preview = stage
        .preview
        .clone()
        .filter(|_| options.comparison.is_none());
    let (margins, (least, most)) = *use_memo((own.clone(), frame.width), |(own, _)| {
        let own = Vec::from_iter(own.iter().map(|placement| &*placement.0));
        (
            placement::margins(*frame, &own),
            placement::height_range(*frame, &own),
        )
    });
    let axis = use_axis(
        stage,
        &own,
        *frame,
        margins,
        preview.as_ref().map_or(Tail::None, |_| Tail::Preview),
    );
    let height = if frame.height > 0 {
        frame.height
    } else {
        most.min(2 * least)
    };
    let titles = Vec::from_iter(
        runs.iter()
            .map(|shown| (runs.len() > 1).then(|| shown.title.clone())),
    );
    let chart = use_memo(
        (
            axis.timeline.clone(),
            titles,
            preview,
            traced.clone(),
            height,
        ),
        |(timeline, titles, preview, traced, height)| {
            let track = |(shown, title): (&ShownRun, &Option<String>)| match preview
                .as_ref()
                .and_then(|edited| edited.run(shown.run.flavor()))
            {
                Some(edited) => Track::with_preview(
                    title.clone(),
                    edited.placement().clone(),
                    document,
                    timeline,
                ),
                None => Track::new(
                    title.clone(),
                    shown.run.placement().clone(),
                    document,
                    timeline,
                ),
            };
            let tracks = Vec::from_iter(runs.iter().zip(titles).map(track));
            let chart = placement::draw(
                Frame {
                    height: *height,
                    ..*frame
                },
                margins,
                &tracks,
                traced.as_deref(),
            );
            (Same::new(chart.figure.clone()), chart)
        },
    );
    let positions = Vec::from_iter(runs.iter().map(|shown| shown.run.position()));
    let playhead = Same::new(chart.1.playhead(axis.timeline.x_of(document), &positions));
    html! {
        <div class="figure-stack cluster-placement">
            <ChartBody figure={chart.0.clone()} on_drag={&axis.on_drag} />
            <Drawing figure={playhead.clone()} class="figure-overlay">{ figure::content(&playhead, &|_, _| None) }</Drawing>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ChartBodyProps {
    figure: Same<Figure>,
    on_drag: Callback<Drag>,
}

#[component]
fn ChartBody(ChartBodyProps { figure, on_drag }: &ChartBodyProps) -> Html {
    figure::drawing(figure, &|part, area| {
        (part.subject == Subject::Track).then(|| html! { <Scrubber key={format!("plot {}", area.y)} {area} class="cluster-lanes" {on_drag} /> })
    })
}
