//! The cluster figures, the placement chart, or both.

use orrery_figure::Frame;
use orrery_session::ActionKind;
use yew::prelude::*;

use super::arrangement::{GAP, use_arrangement};
use super::cluster::{self, ClusterFigures};
use super::placement::{self, PlacementChart};
use super::runs::{ShownRun, placements};
use super::traced::use_traced;
use super::{RunState, Stacked, StageProps};
use crate::views::cluster::filter::{self, FilterBar};
use crate::views::cluster::state::{Density, Shown};

#[component]
pub fn ClusterStage(Stacked { stage, runs, frame }: &Stacked) -> Html {
    let (traced, on_point) = use_traced(stage, runs);
    let has_filter = stage.filter.is_open
        || stage.options.table
        || filter::is_crowded(stage.document.primary().scene());
    let filter_height = use_state_eq(|| filter::LINE_HEIGHT);
    let on_height = use_callback(filter_height.setter(), |height, setter| setter.set(height));
    // A second line takes its room from the figure, and never from the chart.
    let [above, taken] = [filter::LINE_HEIGHT, *filter_height]
        .map(|height| if has_filter { height + GAP } else { 0 });
    let (least, most) = cluster::use_heights(stage, runs, *frame);
    let of_chart = placement::use_heights(stage, runs, *frame);
    let (figure, chart) = use_arrangement(
        stage,
        frame.height,
        (least + above, most + above),
        of_chart,
        has_history(stage, runs).then(|| default(stage)),
    );
    let sized = |height: i32| Frame { height: height.max(0), ..*frame };
    html! {
        <>
            if let Some(height) = figure {
                if has_filter {
                    <FilterBar runs={Vec::from_iter(stage.document.runs().iter().map(RunState::new))} moves_period={stage.document.moves_period()}
                        is_playing={stage.document.is_playing()} {on_height} filter={stage.filter.clone()} on_filter={&stage.on_filter} on_select={&stage.on_change} />
                }
                <ClusterFigures stage={stage.clone()} runs={runs.clone()} frame={sized(height - taken)} traced={traced.clone()} {on_point} />
            }
            if let Some(height) = chart {
                <PlacementChart stage={stage.clone()} runs={runs.clone()} frame={sized(height)} traced={traced.drawn().cloned()} marks_risk={figure.is_none()} />
            }
        </>
    }
}

/// Whether anything has happened. Until then the chart would be flat lines, like a page that is loading.
fn has_history(stage: &StageProps, runs: &[ShownRun]) -> bool {
    let document = &stage.document;
    document.is_live()
        || document.actions().iter().any(|action| !action.is_setup())
        || (placements(runs).iter()).any(|own| own.0.moves(0..own.0.states.len()) > 0)
}

/// Only the chart shows a whole rolling restart, or what a broker's failure does to many groups.
/// A card whose button was just pressed stays in view.
fn default(stage: &StageProps) -> Shown {
    let document = &stage.document;
    let last = document.actions().len().checked_sub(1);
    let is_restart = last.is_some_and(|last| document.rolling_restart_of(last).is_some());
    let is_failover = document.actions().last().is_some_and(|last| {
        !last.is_edit
            && matches!(last.kind, ActionKind::Kill(_) | ActionKind::Stop(_) | ActionKind::Start(_))
    });
    let has_many = document.primary().scene().groups.len() > Density::NAMED_GROUPS_MAX;
    let needs_cards = stage.options.table
        || stage.filter.is_open
        || stage.selected.broker.is_some()
        || !stage.selected.groups.is_empty();
    let needs_chart = match &stage.contrast {
        Some(contrast) if contrast.is_past() || contrast.is_within_brokers() => contrast.is_past(),
        _ => is_restart || (is_failover && has_many),
    };
    match !needs_cards && needs_chart {
        true => Shown::Time,
        false => Shown::State,
    }
}
