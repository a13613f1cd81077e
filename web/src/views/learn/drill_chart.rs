//! A drill's ownership chart.

use std::sync::Arc;

use orrery::analysis::ownership::{Ownership, Workload};
use orrery::content::Drill;
use orrery::figure::Frame;
use orrery::figure::chart::{self, Track};
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::open;
use crate::views::background::use_background;
use crate::widgets::figure::drawing;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

#[derive(PartialEq, Properties)]
pub struct DrillChartProps {
    pub drill: Same<Drill>,
    /// The scenario file of the incident, with or without a fix.
    pub scenario: AttrValue,
    /// Whether the cause is known. Until then, no bracket names the timer that explains a gap.
    pub is_named: bool,
}

#[component]
pub fn DrillChart(
    DrillChartProps {
        drill,
        scenario,
        is_named,
    }: &DrillChartProps,
) -> Html {
    let room = use_node_ref();
    let frame = use_frame(room.clone()).map(|frame| Frame {
        height: 190,
        ..frame
    });
    let (history, _) = use_background(
        (drill.clone(), scenario.clone()),
        async |(drill, scenario): &(Same<Drill>, AttrValue), task| {
            let document = open::computed(Document::of_text(scenario)?, task).await?;
            Ok(Ownership::of(document.primary().playback(), drill.group()))
        },
    );
    let drawn = use_memo((history, frame, *is_named), |(history, frame, is_named)| {
        let mut history = Ownership::clone(history.as_ref()?.as_ref().ok()?);
        history.waits.retain(|_| *is_named);
        let has_rows = !history.rows.is_empty();
        let track = Track::new(
            drill.group().to_owned(),
            Arc::new(history),
            Workload::default(),
        )
        .with_repeats_only();
        Some(Same::new(
            chart::draw(frame.filter(|_| has_rows)?, &[track], Workload::default()).figure,
        ))
    });
    html! { <div ref={room} class="drill-chart">{ Option::as_ref(&drawn).map(|drawn| drawing(drawn, &|_, _| None)) }</div> }
}
