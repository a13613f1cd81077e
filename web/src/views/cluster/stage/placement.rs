//! The cluster figures above the placement chart and the timeline.

use std::sync::Arc;

use orrery::figure::cluster::{self, ClusterState};
use orrery::figure::placement::{self, Track};
use orrery::figure::timeline::{self, Tail};
use orrery::figure::{Figure, Frame, Subject};
use yew::prelude::*;

use super::cluster::ClusterFigures;
use super::runs::{ShownRun, placements};
use super::timeline::{Drag, Scrubber, TimelineView, use_axis};
use super::{Stacked, StageProps};
use crate::widgets::figure::{self, Drawing};
use crate::widgets::same::Same;

/// A table needs less room than a figure.
const TABLE_HEIGHTS: (i32, i32) = (240, 480);

/// The least height of the figures above the chart of a rolling restart.
const BESIDE_RESTART_MIN: i32 = 120;

/// The chart stays in view if that leaves room for the route and the cards. Otherwise it scrolls with them.
/// Only the chart shows a whole rolling restart, so it then has priority.
#[component]
pub fn ClusterStage(Stacked { stage, runs, frame }: &Stacked) -> Html {
    let (document, options) = (&stage.document, stage.options);
    let (traced, on_point) = use_traced(stage, runs);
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
    let free = frame.height - timeline::height(document.runs().len());
    let rows = *use_memo(
        (own.clone(), document.actions_started()),
        |(own, started)| {
            let last = started.saturating_sub(1)..*started;
            let rows = own
                .iter()
                .map(|placement| placement.0.most_hosted(placement.0.states_of(last.clone())));
            rows.max().unwrap_or_default()
        },
    );
    let (needed, wanted) = if options.table {
        TABLE_HEIGHTS
    } else {
        cluster::height_range(
            *frame,
            options.density,
            runs.len() > 1,
            (document.primary().scene().brokers.len(), rows),
        )
    };
    let last = document.actions_started().checked_sub(1);
    let is_restart = last.is_some_and(|action| document.rolling_restart_of(action).is_some());
    let is_docked = match frame.height {
        0 => is_restart,
        _ => {
            free - least
                >= if is_restart {
                    BESIDE_RESTART_MIN
                } else {
                    needed
                }
        }
    };
    let height = if is_docked {
        (free - wanted).clamp(least, most)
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
    let drawn = html! {
        <div class="figure-stack cluster-placement">
            <ChartBody figure={chart.0.clone()} on_drag={&axis.on_drag} />
            <Drawing figure={playhead.clone()} class="figure-overlay">{ figure::content(&playhead, &|_, _| None) }</Drawing>
        </div>
    };
    let left = (free
        - if is_docked {
            chart.0.area.height + 4
        } else {
            0
        })
    .max(0);
    let upper = html! {
        <>
            <ClusterFigures stage={stage.clone()} runs={runs.clone()} frame={Frame { height: left, ..*frame }} group={traced} {on_point} />
            if !is_docked { { drawn.clone() } }
        </>
    };
    let lower = html! { <>if is_docked { { drawn } }<TimelineView document={document.clone()} {axis} on_action={&stage.on_action} /></> };
    super::stacked(upper, lower)
}

/// The group whose route is drawn in all runs, and the callback that points at one.
///
/// Without a selection, the last group that was pointed at stays, so that its link can be reached.
#[hook]
fn use_traced(
    stage: &StageProps,
    runs: &[ShownRun],
) -> (Option<Arc<str>>, Callback<Option<Arc<str>>>) {
    let selected = stage.selected.groups.first().cloned();
    let (pointed, context) = (
        use_state_eq(|| None),
        (stage.document.actions_started(), selected.clone()),
    );
    let on_point = use_callback(
        (pointed.setter(), context.clone()),
        |group: Option<Arc<str>>, (pointed, context)| {
            if group.is_some() || context.1.is_some() {
                pointed.set(group.map(|group| (group, context.clone())));
            }
        },
    );
    let own = runs.iter().find(|shown| shown.is_own).unwrap_or(&runs[0]);
    let scenes = Vec::from_iter(runs.iter().map(|shown| shown.run.shared_scene()));
    let notable = use_memo((scenes, own.run.phase_group().cloned()), |(scenes, _)| {
        let scenes = Vec::from_iter(scenes.iter().map(|scene| &*scene.0));
        ClusterState::of_run(&own.run)
            .notable_group_among(&scenes)
            .cloned()
    });
    let pointed = (*pointed)
        .clone()
        .filter(|(id, when)| *when == context && own.run.scene().group(id).is_some());
    (
        pointed
            .map(|(id, _)| id)
            .or(selected)
            .or((*notable).clone()),
        on_point,
    )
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
