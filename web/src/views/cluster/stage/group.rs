//! One group's figure above its ownership chart or its records. Runs side by side have a chart each.

use std::rc::Rc;
use std::sync::Arc;

use orrery::analysis::ownership::{Observed, Ownership, Workload};
use orrery::assignment::Health;
use orrery::figure::chart::{self, Track};
use orrery::figure::group::{self, GroupOptions, GroupState};
use orrery::figure::records::{self, RecordOptions};
use orrery::figure::{Area, Figure, Frame, Subject};
use orrery::session::Edit;
use orrery::view::inspect;
use web_sys::Element;
use yew::prelude::*;

use super::runs::ShownRun;
use super::{RunState, StageProps};
use crate::app::document::DocumentAction;
use crate::app::lab::Lab;
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::views::cluster::inspector::ConsumerActions;
use crate::widgets::callback::filter_map;
use crate::widgets::figure::{self, Drawing, use_area};
use crate::widgets::same::{Same, SameArc};

/// The least height that the group figure leaves for the chart.
const CHART_HEIGHT: i32 = 235;
const GAP: i32 = 8;
/// The timers of the group figure move in steps of this many ms.
const TICK_MS: u64 = 100;
const OBSERVE_MS: u32 = 500;

#[derive(PartialEq, Properties)]
pub struct GroupFiguresProps {
    pub stage: StageProps,
    pub runs: Vec<ShownRun>,
    pub frame: Frame,
    pub group: Arc<str>,
}

#[component]
pub fn GroupFigures(
    GroupFiguresProps {
        stage,
        runs,
        frame,
        group,
    }: &GroupFiguresProps,
) -> Html {
    let (now, workload) = (stage.document.now(), stage.options.workload);
    let observed = use_observed(stage.document.lab().cloned(), group.clone());
    let playbacks: Vec<_> = runs
        .iter()
        .map(|shown| (shown.title.clone(), SameArc(shown.run.playback().clone())))
        .collect();
    let histories = Same(use_memo(
        (playbacks, group.clone(), observed.clone()),
        |(playbacks, group, observed)| {
            let history = |(title, playback): &(String, SameArc<_>)| {
                let ownership = match observed {
                    Some(observed) => observed.0.clone().into(),
                    None => Ownership::with_recovery(playback, group),
                };
                (title.clone(), Arc::new(ownership))
            };
            playbacks.iter().map(history).collect::<Vec<_>>()
        },
    ));
    let only = runs
        .first()
        .filter(|_| runs.len() == 1)
        .map(|shown| shown.run.clone());
    let state = Same(use_memo(
        (only.clone(), group.clone(), observed),
        |(only, group, observed)| {
            let observed = observed.as_ref().map(|observed| &*observed.0);
            only.as_ref().map(|run| {
                GroupState::observed(run.simulation().clone(), run.events(), group, observed)
                    .in_phase_of(run)
            })
        },
    ));
    let time = if stage.document.is_playing() {
        now - now % TICK_MS
    } else {
        now
    };
    let upper = use_memo(
        (state, histories.clone(), *frame, time, workload),
        |(state, histories, frame, now, workload)| {
            let frame = Frame {
                height: frame.height - CHART_HEIGHT,
                ..*frame
            };
            let options = GroupOptions {
                frame,
                now: *now,
                ownership: &histories[0].1,
                workload: *workload,
                has_controls: true,
            };
            Option::as_ref(state).map(|state| Same::new(group::draw(state, options)))
        },
    );
    let used = Option::as_ref(&upper).map_or(0, |figure| figure.area.height + GAP);
    let has_history = histories
        .iter()
        .any(|(_, ownership)| !ownership.rows.is_empty());
    html! {
        <div class="cluster-group">
            if let Some((figure, run)) = Option::as_ref(&upper).zip(only) {
                <GroupFigure figure={figure.clone()} {run} group={group.clone()} on_action={&stage.on_action} />
            }
            if has_history && stage.options.records {
                <Records {histories} frame={Frame { height: frame.height - used, ..*frame }} now={time} />
            } else if has_history {
                <OwnershipChart {histories} frame={Frame { height: frame.height - used, ..*frame }} {workload} {now} on_action={&stage.on_action} />
            } else {
                <p class="hint">{ t(keys::CLUSTER_NO_HISTORY) }</p>
            }
        </div>
    }
}

/// Keeps asking a running lab what it has seen of the group's real consumers.
#[hook]
fn use_observed(lab: Option<Same<Lab>>, group: Arc<str>) -> Option<SameArc<Observed>> {
    let latest = use_state_eq(|| None);
    let (setter, source) = (latest.setter(), (lab, group));
    use_effect_with(source.clone(), move |source| {
        let is_shown = Rc::new(());
        let (source, still_shown) = (source.clone(), Rc::downgrade(&is_shown));
        wasm_bindgen_futures::spawn_local(async move {
            while let (Some(lab), group) = &source {
                let observed = lab.observed(group).await;
                if still_shown.strong_count() == 0 {
                    return;
                }
                setter.set(observed.map(|observed| (source.clone(), SameArc(Arc::new(observed)))));
                gloo::timers::future::TimeoutFuture::new(OBSERVE_MS).await;
            }
        });
        move || drop(is_shown)
    });
    let (own, observed) = Option::as_ref(&latest)?;
    (*own == source).then(|| observed.clone())
}

#[derive(PartialEq, Properties)]
struct GroupFigureProps {
    figure: Same<Figure>,
    run: RunState,
    group: Arc<str>,
    on_action: Callback<DocumentAction>,
}

#[component]
fn GroupFigure(
    GroupFigureProps {
        figure,
        run,
        group,
        on_action,
    }: &GroupFigureProps,
) -> Html {
    let consumers = use_memo((run.clone(), group.clone()), |(run, group)| {
        inspect::consumers(run.simulation(), group)
    });
    figure::drawing(figure, &|part, area| match &part.subject {
        Subject::ConsumerActions(id) => {
            let consumer = consumers
                .iter()
                .find(|consumer| consumer.id == *id)?
                .clone();
            Some(figure::controls(
                area,
                html! { <ConsumerActions {consumer} {on_action} /> },
            ))
        }
        Subject::CoordinatorActions(id) => {
            let (label, edit) = match run.scene().broker(id)?.health {
                Health::Dead => (t(keys::CLUSTER_START), Edit::Start(id.clone())),
                _ => (t(keys::CLUSTER_KILL), Edit::Kill(id.clone())),
            };
            let (name, onclick) = (
                format!("{label} {}", names::shown(id)),
                on_action.reform(move |_| edit.clone().into()),
            );
            Some(figure::controls(
                area,
                html! { <button type="button" class="btn small" aria-label={name} {onclick}>{ label }</button> },
            ))
        }
        _ => None,
    })
}

#[derive(PartialEq, Properties)]
struct RecordsProps {
    histories: Same<Vec<(String, Arc<Ownership>)>>,
    frame: Frame,
    now: u64,
}

#[component]
fn Records(
    RecordsProps {
        histories,
        frame,
        now,
    }: &RecordsProps,
) -> Html {
    let frame = Frame {
        height: frame.height / histories.len().max(1) as i32,
        ..*frame
    };
    let draw = |(title, ownership): &(String, Arc<Ownership>)| {
        let title = (histories.len() > 1).then_some(title.as_str());
        let drawn = records::draw(
            ownership,
            RecordOptions {
                frame,
                now: *now,
                title,
                parts: None,
            },
        );
        figure::drawing(&Same::new(drawn), &|_, _| None)
    };
    histories.iter().map(draw).collect()
}

#[derive(PartialEq, Properties)]
struct OwnershipChartProps {
    histories: Same<Vec<(String, Arc<Ownership>)>>,
    frame: Frame,
    workload: Workload,
    now: u64,
    on_action: Callback<DocumentAction>,
}

/// Only the playhead is redrawn while the clock runs.
#[component]
fn OwnershipChart(props: &OwnershipChartProps) -> Html {
    let tracks = Same(use_memo(
        (props.histories.clone(), props.workload),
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
    let chart = use_memo((tracks, props.frame), |(tracks, frame)| {
        let chart = chart::draw(*frame, tracks, props.workload);
        (Same::new(chart.figure.clone()), chart)
    });
    let playhead = Same::new(chart.1.playhead(props.frame, props.now));
    html! {
        <div class="figure-stack">
            <ChartBody figure={chart.0.clone()} on_action={&props.on_action} />
            <Drawing figure={playhead.clone()} class="figure-overlay">{ figure::content(&playhead, &|_, _| None) }</Drawing>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ChartBodyProps {
    figure: Same<Figure>,
    on_action: Callback<DocumentAction>,
}

#[component]
fn ChartBody(ChartBodyProps { figure, on_action }: &ChartBodyProps) -> Html {
    figure::drawing(figure, &|part, area| match part.subject {
        Subject::Plot(start, end) => Some(html! {
            <Plot key={format!("plot {}", area.y)} {area} {start} {end} label={part.description.clone()} {on_action}>{ figure::content(part, &|_, _| None) }</Plot>
        }),
        _ => None,
    })
}

#[derive(PartialEq, Properties)]
struct PlotProps {
    area: Area,
    start: u64,
    end: u64,
    label: String,
    on_action: Callback<DocumentAction>,
    children: Html,
}

/// A click seeks. The keyboard does that with the time slider.
#[component]
fn Plot(props: &PlotProps) -> Html {
    let (node, start, end) = (use_area(props.area), props.start, props.end);
    let plot = node.clone();
    let onclick = filter_map(&props.on_action, move |event: MouseEvent| {
        let bounds = plot.cast::<Element>()?.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - bounds.left()) / bounds.width();
        Some(DocumentAction::SeekTime(
            start + ((end - start) as f64 * share) as u64,
        ))
    });
    let label = say(keys::CLUSTER_CHART_OF)
        .arg("summary", &props.label)
        .text();
    html! {
        <div ref={node} class="figure-part cluster-chart" role="img" aria-label={label} data-start={start.to_string()} data-end={end.to_string()} {onclick}>
            { props.children.clone() }
        </div>
    }
}
