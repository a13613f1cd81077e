//! A drill's ownership chart.

use std::sync::Arc;

use orrery_figure::Frame;
use orrery_figure::chart::{self, Track};
use orrery_measure::ownership::{Ownership, Workload};
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::open;
use crate::app::progress::{Task, TaskResult};
use crate::views::background::use_background;
use crate::widgets::figure::drawing;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

#[derive(PartialEq, Properties)]
pub struct DrillChartProps {
    pub group: AttrValue,
    /// The scenario file of the incident, with or without a fix.
    pub scenario: AttrValue,
    /// Whether the cause is known. Until then, no bracket names the timer that explains a gap.
    pub is_named: bool,
}

#[component]
pub fn DrillChart(DrillChartProps { group, scenario, is_named }: &DrillChartProps) -> Html {
    let room = use_node_ref();
    let frame = use_frame(room.clone()).map(|frame| Frame { height: 300, ..frame });
    let (history, _) = use_background(
        (group.clone(), scenario.clone()),
        async |(group, scenario): &(AttrValue, AttrValue), task| {
            ownership(group, scenario, task).await
        },
    );
    let drawn = use_memo((history, frame, *is_named), |(history, frame, is_named)| {
        let history = Ownership::clone(history.as_ref()?.as_ref().ok()?);
        let has_rows = !history.rows.is_empty();
        let track = Track::new(group.to_string(), Arc::new(history), Workload::default())
            .for_drill(*is_named);
        Some(Same::new(
            chart::draw(frame.filter(|_| has_rows)?, &[track], Workload::default()).figure,
        ))
    });
    html! { <div ref={room} class="drill-chart">{ Option::as_ref(&drawn).map(|drawn| drawing(drawn, &|_, _| None)) }</div> }
}

async fn ownership(group: &str, scenario: &str, task: &Task) -> TaskResult<Ownership> {
    let document = open::computed(Document::of_text(scenario)?, task).await?;
    Ok(Ownership::of(document.primary().playback(), group))
}
