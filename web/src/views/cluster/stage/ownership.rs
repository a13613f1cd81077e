//! The chart of who consumes each partition of a group, for each shown run.

use std::sync::Arc;

use orrery_figure::Frame;
use orrery_figure::chart::{self, Track};
use orrery_measure::ownership::Ownership;
use yew::prelude::*;

use super::StageProps;
use super::arrangement::Heights;
use super::timeline::SeekableChart;
use crate::app::messages::tell;
use crate::widgets::same::Same;

/// Each run's title and history.
pub type Histories = Same<Vec<(String, Arc<Ownership>)>>;

pub fn heights(histories: &Histories, frame: Frame) -> Heights {
    let partitions = histories.iter().map(|(_, ownership)| ownership.rows.len());
    chart::height_range(frame, &Vec::from_iter(partitions))
}

#[derive(PartialEq, Properties)]
pub struct OwnershipChartProps {
    pub stage: StageProps,
    pub histories: Histories,
    pub frame: Frame,
    pub group: Arc<str>,
    pub now: u64,
}

#[component]
pub fn OwnershipChart(
    OwnershipChartProps { stage, histories, frame, group, now }: &OwnershipChartProps,
) -> Html {
    let workload = stage.options.workload;
    let tracks = Same(use_memo(
        (histories.clone(), workload, stage.stretch(), stage.document.first_action()),
        |(histories, workload, stretch, first_action)| {
            let track = |(title, ownership): &(String, Arc<Ownership>)| {
                let title = if histories.len() == 1 {
                    tell(&chart::title_of(group))
                } else {
                    title.clone()
                };
                Track::new(title, ownership.clone(), *workload)
                    .within(stretch.clone())
                    .since(first_action.clone())
            };
            histories.iter().map(track).collect::<Vec<_>>()
        },
    ));
    let chart = use_memo((tracks, *frame), |(tracks, frame)| {
        let chart = chart::draw(*frame, tracks, workload);
        (Same::new(chart.figure.clone()), chart)
    });

    let playhead =
        (*now == stage.document.now()).then(|| Same::new(chart.1.playhead(*frame, *now)));
    html! { <SeekableChart stage={stage.clone()} figure={chart.0.clone()} {playhead} scale={chart.1.scale().clone()} /> }
}
