//! A plan: its placement chart, with a column per step, and what each step costs. A plan has no clock.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_analysis::answer::Answer;
use orrery_analysis::plan::impact::Amount;
use orrery_analysis::plan::{Load, Plan, PlanStep};
use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_session::{LaneChange, Placement, PlacementState, broker_order};

use super::draw::{Area, Colour, PADDING, Text, px, slots};
use super::placement::{self, Track};
use super::timeline::key;
use super::{Figure, Frame, Options, Sheet};
use crate::keys;

/// The most steps in the list below the chart. The chart itself shows all steps.
const LISTED_MAX: usize = 24;
/// The distance between the states of the chart.
const STEP_MS: u64 = 1_000;
const COLUMN_WIDTH_MIN: i32 = 280;
const ENTRY_HEIGHT: i32 = 38;
const LINE_HEIGHT: i32 = 17;
const COLUMN_GAP: i32 = 12;
/// The space above the list, and above the title of each entry.
const TOP_MARGIN: i32 = 8;
/// The least height of the chart, apart from its lanes.
const CHART_BASE_HEIGHT: i32 = 100;
const LANE_HEIGHT_MIN: i32 = 16;
const LEGEND_HEIGHT_MAX: i32 = 200;

/// The figure as a whole image, with the plan's answer around it.
#[doc(hidden)]
#[must_use]
pub fn image(plan: &Plan, answer: &Answer, options: &Options) -> String {
    let text = |message: &Message| message.text_in(options.locale);
    let mut sheet = Sheet::new(
        &text(&answer.conclusion),
        options.width.into(),
        options.palette,
    );
    if let Some(reason) = &answer.reason {
        sheet.note(&text(reason));
    }
    for row in &answer.costs.rows {
        let values = String::from_iter(row.texts().map(text));
        sheet.note(&format!("{}: {values}", text(&row.label)));
    }
    let limits = answer.limits.iter();
    limits.for_each(|limit| sheet.warning(&text(limit)));
    sheet.figures(&[((0, 0), &draw(options.frame(0), plan))]);
    for step in &answer.steps {
        sheet.note(&text(&step.text));
    }
    answer.notes.iter().for_each(|note| sheet.note(&text(note)));
    sheet.finish()
}

/// Draws the figure.
#[must_use]
pub fn draw(frame: Frame, plan: &Plan) -> Figure {
    let placement = Arc::new(placement_of(plan));
    let (_, most) = placement::height_range(frame, &[&placement]);
    let height = most.max(CHART_BASE_HEIGHT + LANE_HEIGHT_MIN * px(placement.brokers.len()));
    let mut figure = placement::draw(
        Frame { height, ..frame },
        &[Track::of_steps(placement)],
        None,
    )
    .figure;
    let bottom = list_steps(frame, plan, height + TOP_MARGIN, &mut figure);
    let later = plan.steps.len().saturating_sub(LISTED_MAX);
    let more =
        (later > 0).then(|| Message::new(keys::FIGURE_PLAN_MORE).with("steps", u64_of(later)));
    let notes = [keys::FIGURE_PLAN_LEGEND.into()].into_iter().chain(more);
    let notes = Vec::from_iter(notes.map(|note: Message| key::Entry::note(frame.say(note))));
    let notes = key::draw(
        &notes,
        Area::new(
            PADDING,
            bottom,
            frame.width - 2 * PADDING,
            LEGEND_HEIGHT_MAX,
        ),
    );
    figure.area.height = notes.area.bottom();
    figure
        .shapes
        .extend(notes.all_shapes().into_iter().cloned());
    figure.description = frame.say(
        Message::new(keys::FIGURE_PLAN)
            .with("steps", u64_of(plan.steps.len()))
            .with("count", plan.moves),
    );
    figure
}

/// Lists the steps in columns, and returns the bottom.
fn list_steps(frame: Frame, plan: &Plan, top: i32, figure: &mut Figure) -> i32 {
    let count = plan.steps.len().min(LISTED_MAX);
    let columns = slots(frame.width, COLUMN_WIDTH_MIN).clamp(1, count.max(1));
    let (rows, width) = (
        count.div_ceil(columns).max(1),
        (frame.width - PADDING) / px(columns),
    );
    for (index, step) in plan.steps.iter().enumerate().take(count) {
        let (x, y) = (
            PADDING + px(index / rows) * width,
            top + px(index % rows) * ENTRY_HEIGHT + TOP_MARGIN,
        );
        let title = Text::new(format!("{}. {}", index + 1, frame.say(step.action.clone()))).bold();
        let colour = if step.unserved > 0 {
            Colour::ERROR
        } else {
            Colour::DIM
        };
        figure.add(title.wrap(width - COLUMN_GAP, 1).at(x, y));
        figure.add(
            Text::new(frame.say(cost(step)))
                .colour(colour)
                .wrap(width - COLUMN_GAP, 1)
                .at(x, y + LINE_HEIGHT),
        );
    }
    top + px(rows) * ENTRY_HEIGHT
}

fn cost(step: &PlanStep) -> Message {
    if step.unserved > 0 {
        return Message::new(keys::FIGURE_PLAN_OUTAGE).with("count", step.unserved);
    }
    let moves = Message::new(keys::FIGURE_MOVES).with("count", u64_of(step.moved.len()));
    let (key, seconds) = match step.bill.unconsumed(step.unserved) {
        Amount::Exact(0) | Amount::Unknown => return moves,
        Amount::Exact(seconds) => (keys::FIGURE_PLAN_COST, seconds),
        Amount::AtLeast(seconds) => (keys::FIGURE_PLAN_COST_AT_LEAST, seconds),
    };
    Message::new(key)
        .with("moves", vec![moves])
        .with("seconds", seconds)
}

/// A state per step. A plan names only the groups that move, so the others have indexes without ids.
fn placement_of(plan: &Plan) -> Placement {
    let loads = plan
        .steps
        .iter()
        .flat_map(|step| &step.load)
        .chain(&plan.load);
    let mut brokers = Vec::from_iter(BTreeSet::from_iter(loads.map(|load| load.broker.clone())));
    brokers.sort_by_cached_key(broker_order);
    let lanes = BTreeMap::from_iter(brokers.iter().cloned().zip(0..));
    let lane = |broker: &Option<Arc<str>>| {
        broker
            .as_ref()
            .and_then(|id| lanes.get(id).copied())
            .unwrap_or(brokers.len())
    };
    let state_of = |loads: &[Load], unserved: Option<u32>| {
        let load_of = |id: &Arc<str>| loads.iter().find(|load| load.broker == *id);
        let mut counts = Vec::from_iter(
            brokers
                .iter()
                .map(|id| load_of(id).map_or(0, |load| usize_of(load.groups()))),
        );
        counts.push(usize_of(plan.groups).saturating_sub(counts.iter().sum()));
        // A load does not say whether its broker is down or draining. Without an outage, one with groups runs.
        let health = |load: &Load| {
            if load.is_alive {
                Health::Alive
            } else if load.groups() > 0 && unserved == Some(0) {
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
        (state_of(&plan.load, None), BTreeMap::new(), Vec::new());
    let mut unnamed = first.counts.clone();
    for step in &plan.steps {
        let mut state = PlacementState {
            at: STEP_MS / 2 + STEP_MS * u64_of(states.len()),
            moves: step.moved.len(),
            ..state_of(&step.load, Some(step.unserved))
        };
        for moved in &step.moved {
            let (from, next) = (lane(&moved.from), indexes.len());
            let group = *indexes.entry(&moved.group_id).or_insert_with(|| {
                if let Some(count) = unnamed.get_mut(from) {
                    *count = count.saturating_sub(1);
                }
                first.changes.push(LaneChange {
                    group: next,
                    from: None,
                    to: Some(from),
                });
                next
            });
            state.changes.push(LaneChange {
                group,
                from: Some(from),
                to: Some(lane(&moved.to)),
            });
        }
        states.push(state);
    }
    let stayers = unnamed
        .into_iter()
        .enumerate()
        .flat_map(|(lane, count)| std::iter::repeat_n(lane, count));
    first.changes.extend(
        (indexes.len()..)
            .zip(stayers)
            .map(|(group, lane)| LaneChange {
                group,
                from: None,
                to: Some(lane),
            }),
    );
    states.insert(0, first);
    Placement {
        brokers,
        end: STEP_MS / 2 + STEP_MS * u64_of(plan.steps.len()),
        states,
        ..Placement::default()
    }
}
