//! The chart of who consumes each partition of a group, for each shown run.

use std::sync::Arc;

use orrery::analysis::ownership::Ownership;
use orrery::figure::chart::{self, Track};
use orrery::figure::timeline::Tail;
use orrery::figure::{Figure, Frame, Subject};
use yew::prelude::*;

use super::StageProps;
use super::arrangement::Heights;
use super::runs::{ShownRun, placements};
use super::timeline::{Drag, Scrubber, use_axis};
use crate::app::messages::{keys, say, tell};
use crate::widgets::figure::{self, Drawing};
use crate::widgets::same::Same;

/// Each run's title and history.
pub type Histories = Same<Vec<(String, Arc<Ownership>)>>;

pub fn heights(histories: &Histories, _: Frame) -> Heights {
    let count = histories.len() as i32;
    (237 * count, 340 * count)
}

#[derive(PartialEq, Properties)]
pub struct OwnershipChartProps {
    pub stage: StageProps,
    pub runs: Vec<ShownRun>,
    pub histories: Histories,
    pub frame: Frame,
}

/// Only the playhead is redrawn while the clock runs.
#[component]
pub fn OwnershipChart(
    OwnershipChartProps {
        stage,
        runs,
        histories,
        frame,
    }: &OwnershipChartProps,
) -> Html {
    let (document, workload) = (&stage.document, stage.options.workload);
    let tracks = Same(use_memo(
        (histories.clone(), workload),
        |(histories, workload)| {
            let track = |(title, ownership): &(String, Arc<Ownership>)| {
                let title = if histories.len() == 1 {
                    tell(&chart::title())
                } else {
                    title.clone()
                };
                Track::new(title, ownership.clone(), *workload)
            };
            histories.iter().map(track).collect::<Vec<_>>()
        },
    ));
    let end = histories
        .iter()
        .map(|(_, ownership)| ownership.end)
        .max()
        .filter(|end| *end > document.end());
    let margins = *use_memo((tracks.clone(), frame.width), |(tracks, _)| {
        chart::margins(*frame, tracks)
    });
    let axis = use_axis(
        stage,
        &placements(runs),
        *frame,
        margins,
        end.map_or(Tail::None, Tail::Until),
    );
    let chart = use_memo(
        (tracks, *frame, axis.timeline.clone()),
        |(tracks, frame, timeline)| {
            let chart = chart::draw_on(timeline, *frame, tracks, workload);
            (Same::new(chart.figure.clone()), chart)
        },
    );
    let playhead = Same::new(chart.1.playhead_at(
        *frame,
        document.now(),
        axis.timeline.x_of(document),
    ));
    html! {
        <div class="figure-stack">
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
        let label = say(keys::CLUSTER_CHART_OF)
            .arg("summary", &part.description)
            .text();
        matches!(part.subject, Subject::Plot(..)).then(|| html! {
            <Scrubber key={format!("plot {}", area.y)} {area} class="cluster-chart" {label} {on_drag}>{ figure::content(part, &|_, _| None) }</Scrubber>
        })
    })
}
