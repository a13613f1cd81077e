//! A plan: its placement chart, with a column per step. A plan has no clock.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_figure::draw::px;
use orrery_figure::placement::{STEP_AXIS_HEIGHT, Track};
use orrery_figure::{Figure, Frame, Options, Sheet, placement};
use orrery_measure::answer::Answer;
use orrery_measure::plan::{Load, Plan};
use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_session::{LaneChange, Placement, PlacementState, broker_order};

use crate::keys;

/// The distance between the states of the chart.
const STEP_MS: u64 = 1_000;
/// The least height of the chart, apart from its lanes.
const CHART_BASE_HEIGHT: i32 = 100;
const LANE_HEIGHT_MIN: i32 = 16;

/// The figure as a whole image, with the plan's answer around it.
#[must_use]
pub fn image(plan: &Plan, draining: &[String], answer: &Answer, options: &Options) -> String {
    let text = |message: &Message| message.text_in(options.locale);
    let figures = [((0, 0), &draw_from(options.frame(0), plan, draining))];
    let width = options.width.into();
    let mut sheet = Sheet::of_answer(answer, &figures, width, options.palette, options.locale);
    answer.notes.iter().for_each(|note| sheet.note(&text(note)));
    sheet.finish()
}

/// Draws the figure.
#[must_use]
pub fn draw(frame: Frame, plan: &Plan) -> Figure {
    // Without an outage, a broker that has groups is running.
    let loads =
        plan.steps.iter().filter(|step| step.unserved == 0).take(1).flat_map(|step| &step.load);
    let draining = loads.filter(|load| !load.is_alive && load.groups() > 0);
    draw_from(frame, plan, &Vec::from_iter(draining.map(|load| load.broker.to_string())))
}

/// Like [`draw`], with the brokers that are draining before the first step.
#[must_use]
pub fn draw_from(frame: Frame, plan: &Plan, draining: &[String]) -> Figure {
    let placement = Arc::new(placement_of(plan, draining));
    let (_, most) = placement::height_range(frame, &[&placement]);
    let height = STEP_AXIS_HEIGHT
        + most.max(CHART_BASE_HEIGHT + LANE_HEIGHT_MIN * px(placement.brokers.len()));
    let mut figure = placement::draw(
        Frame { height, ..frame },
        &[Track::of_steps(placement, &plan.steps)],
        None,
    )
    .figure;
    figure.description = frame.say(
        Message::new(keys::FIGURE_PLAN)
            .with("steps", u64_of(plan.steps.len()))
            .with("count", plan.moves),
    );
    figure
}

/// A state per step. A plan names only the groups that move, so the others have indexes without ids.
fn placement_of(plan: &Plan, draining: &[String]) -> Placement {
    let mut draining = draining.iter().map(String::as_str).into_set();
    let loads = plan.steps.iter().flat_map(|step| &step.load).chain(&plan.load);
    let mut brokers = Vec::from_iter(loads.map(|load| load.broker.clone()).into_set());
    brokers.order_by_cached_key(broker_order);
    let lanes = brokers.iter().cloned().zip(0..).into_map();
    let lane = |broker: &Option<Arc<str>>| {
        broker.as_ref().and_then(|id| lanes.get(id).copied()).unwrap_or(brokers.len())
    };
    let state_of = |loads: &[Load], draining: &BTreeSet<&str>| {
        let load_of = |id: &Arc<str>| loads.iter().find(|load| load.broker == *id);
        let mut counts = Vec::from_iter(
            brokers.iter().map(|id| load_of(id).map_or(0, |load| usize_of(load.groups()))),
        );
        counts.push(usize_of(plan.groups).saturating_sub(counts.iter().sum()));
        let health = |load: &Load| {
            if load.is_alive {
                Health::Alive
            } else if draining.contains(&*load.broker) {
                Health::Draining
            } else {
                Health::Dead
            }
        };
        PlacementState {
            health: brokers.iter().map(|id| load_of(id).map(health)).collect(),
            counts,
            ..PlacementState::default()
        }
    };
    let (mut first, mut indexes, mut states) =
        (state_of(&plan.load, &draining), BTreeMap::new(), Vec::new());
    let mut unnamed = first.counts.clone();
    for step in &plan.steps {
        for id in &step.brokers {
            if step.is_drain() {
                draining.insert(id);
            } else {
                draining.remove(id.as_str());
            }
        }
        let mut state = PlacementState {
            at: STEP_MS / 2 + STEP_MS * u64_of(states.len()),
            moves: step.moved.len(),
            ..state_of(&step.load, &draining)
        };
        for moved in &step.moved {
            let (from, next) = (lane(&moved.from), indexes.len());
            let group = *indexes.entry(&moved.group_id).or_insert_with(|| {
                if let Some(count) = unnamed.get_mut(from) {
                    *count = count.saturating_sub(1);
                }
                first.changes.push(LaneChange { group: next, from: None, to: Some(from) });
                next
            });
            state.changes.push(LaneChange { group, from: Some(from), to: Some(lane(&moved.to)) });
        }
        states.push(state);
    }
    let stayers =
        unnamed.into_iter().enumerate().flat_map(|(lane, count)| std::iter::repeat_n(lane, count));
    first.changes.extend((indexes.len()..).zip(stayers).map(|(group, lane)| LaneChange {
        group,
        from: None,
        to: Some(lane),
    }));
    states.insert(0, first);
    Placement {
        brokers,
        end: STEP_MS / 2 + STEP_MS * u64_of(plan.steps.len()),
        states,
        ..Placement::default()
    }
}
