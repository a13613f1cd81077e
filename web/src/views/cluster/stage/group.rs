//! One group's figure above its ownership chart or its records. Runs side by side have a chart each.

use std::rc::Rc;
use std::sync::Arc;

use orrery_figure::group::{self, GroupOptions, GroupState};
use orrery_figure::records::{self, RecordOptions};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::ownership::{Observed, Ownership};
use orrery_model::kaas::assignment::Health;
use orrery_session::Edit;
use orrery_session::view::inspect;
use yew::prelude::*;

use super::arrangement::{GAP, Heights, use_arrangement};
use super::ownership::{self, OwnershipChart};
use super::runs::shown_time;
use super::{RunState, Stacked};
use crate::app::document::DocumentAction;
use crate::app::lab::Lab;
use crate::app::messages::{keys, t};
use crate::platform::browser;
use crate::views::cluster::inspector::ConsumerActions;
use crate::views::cluster::state::Shown;
use crate::widgets::figure;
use crate::widgets::same::{Same, SameArc};

/// The least height of one run's records, and the most that they can use.
const RECORDS_HEIGHTS: Heights = (260, 480);
/// The timers of the group figure move in steps of this many ms.
const TICK_MS: u64 = 100;
const OBSERVE_MS: u32 = 500;

#[component]
pub fn GroupStage(Stacked { stage, runs, frame }: &Stacked) -> Html {
    let group = &stage.group.clone().unwrap_or_default();
    let (now, workload) = (shown_time(&stage.document, runs), stage.options.workload);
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
                    None => Ownership::of(playback, group),
                };
                (title.clone(), Arc::new(ownership))
            };
            playbacks.iter().map(history).collect::<Vec<_>>()
        },
    ));
    let only = runs.first().filter(|_| runs.len() == 1).map(|shown| shown.run.clone());
    let phase_name = runs.first().and_then(|shown| shown.phase_name.clone());
    let state = Same(use_memo(
        (only.clone(), group.clone(), observed, phase_name),
        |(only, group, observed, phase_name)| {
            let observed = observed.as_ref().map(|observed| &*observed.0);
            only.as_ref().map(|run| {
                GroupState::observed(run.simulation().clone(), run.events(), group, observed)
                    .in_phase_of(run)
                    .naming(phase_name.clone())
            })
        },
    ));
    let time = if stage.document.is_playing() { now - now % TICK_MS } else { now };
    let (of_figure, of_chart) = match (&only, stage.options.records) {
        // Compared runs have no figure, so their charts take the stage and there is no switch.
        (None, _) => ((-GAP, -GAP), (0, frame.height)),
        (Some(_), records) => (
            group::heights(&histories[0].1, frame.width),
            match records {
                true => RECORDS_HEIGHTS,
                false => ownership::heights(&histories, *frame),
            },
        ),
    };
    let (above, below) =
        use_arrangement(stage, frame.height, of_figure, of_chart, Some(Shown::State));
    let sized = |height| Frame { height, ..*frame };
    let upper = use_memo(
        (state, histories.clone(), above.map(sized), time, workload),
        |(state, histories, frame, now, workload)| {
            let options = GroupOptions {
                frame: (*frame)?,
                now: *now,
                ownership: &histories[0].1,
                workload: *workload,
                has_controls: true,
            };
            Option::as_ref(state).map(|state| Same::new(group::draw(state, options)))
        },
    );
    let has_history = histories.iter().any(|(_, ownership)| !ownership.rows.is_empty());
    html! {
        <>
            if let Some((figure, run)) = Option::as_ref(&upper).zip(only) {
                <GroupFigure figure={figure.clone()} {run} group={group.clone()} on_action={&stage.on_action} />
            }
            if let Some(frame) = below.map(sized) {
                if has_history && stage.options.records {
                    <Records {histories} {frame} now={time} />
                } else if has_history {
                    <OwnershipChart stage={stage.clone()} {histories} {frame} group={group.clone()} {now} />
                } else {
                    <p class="hint">{ t(keys::CLUSTER_NO_HISTORY) }</p>
                }
            }
        </>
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
                browser::sleep(OBSERVE_MS).await;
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
fn GroupFigure(GroupFigureProps { figure, run, group, on_action }: &GroupFigureProps) -> Html {
    let consumers = use_memo((run.clone(), group.clone()), |(run, group)| {
        inspect::consumers(run.simulation(), group)
    });
    figure::drawing(figure, &|part, area| match &part.subject {
        Subject::ConsumerActions(id) => {
            let consumer = consumers.iter().find(|consumer| consumer.id == *id)?.clone();
            Some(figure::controls(area, html! { <ConsumerActions {consumer} {on_action} /> }))
        }
        Subject::CoordinatorActions(id) => {
            let (label, edit) = match run.scene().broker(id)?.health {
                Health::Dead => (t(keys::CLUSTER_START), Edit::Start(id.clone())),
                _ => (t(keys::CLUSTER_KILL), Edit::Kill(id.clone())),
            };
            let (name, onclick) = (
                format!("{label} {}", run.broker_name(id)),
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
fn Records(RecordsProps { histories, frame, now }: &RecordsProps) -> Html {
    let count = histories.len().max(1) as i32;
    let frame = Frame { height: (frame.height - GAP * (count - 1)).max(0) / count, ..*frame };
    let draw = |(title, ownership): &(String, Arc<Ownership>)| {
        let title = (histories.len() > 1).then_some(title.as_str());
        let drawn =
            records::draw(ownership, RecordOptions { frame, now: *now, title, parts: None });
        figure::drawing(&Same::new(drawn), &|_, _| None)
    };
    histories.iter().map(draw).collect()
}
