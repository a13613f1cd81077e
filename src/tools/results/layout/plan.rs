//! The document of a plan.

use orrery_analysis::plan::Rollout;
use orrery_measure::answer::{Answer, Layout, count};
use orrery_measure::plan::impact::Amount;
use orrery_measure::plan::{Load, Plan};
use orrery_model::base::doc::{Block, Style};
use orrery_model::base::list::List;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::kaas::movement::Move;
use orrery_scenario::Flavor;

use super::diff::{move_columns, move_row};
use crate::keys;

/// Unless all is wanted, a table has this many moves.
const MOVES_MAX: usize = 10;

pub fn blocks(
    answer: &Answer,
    rollout: &Rollout,
    system: Flavor,
    layout: Layout,
    name: Option<&String>,
) -> Vec<Block> {
    let (plan, text) = (&rollout.plan, |message: &Message| message.text_in(layout.locale));
    let moves = |moved: &[Move]| {
        let rows = List::from(moved.to_vec()).map(move |one| move_row(&one, layout));
        layout.short_table(move_columns(layout), &rows, MOVES_MAX)
    };
    let overview = layout.section(keys::PLAN_STEPS, step_table(plan, answer, system, layout));
    if !layout.has_sections() {
        // A restart brings most groups back, so its moves are those of its steps.
        let is_restart = rollout.verdict.decision.is_some();
        let table = if is_restart {
            overview
        } else {
            layout.section(keys::PLAN_NET_MOVES, moves(&plan.moved))
        };
        // Above repairs, the steps of a restart could be taken for instructions.
        let is_held = is_restart && answer.lead.is_some() && answer.urgency.is_none();
        let table = if plan.moves > 0 && !is_held { table } else { Vec::new() };
        // The first row is the time that a group cannot consume, which no step avoids.
        let mut answer = answer.clone();
        answer.costs.rows.truncate(usize::from(plan.moves > 0 && answer.harms.is_empty()));
        answer.costs.scope = None;
        let mut blocks = answer.blocks_around(table, layout, name.map(String::as_str));
        blocks.extend([keys::PLAN_COSTS, keys::PLAN_ASSUMPTIONS].map(|key| layout.withheld(key)));
        return blocks;
    }
    let mut blocks = Answer { notes: Vec::new(), ..answer.clone() }
        .blocks(Layout { all: true, ..layout }, name.map(String::as_str));
    blocks.extend(
        layout.section(keys::PLAN_ASSUMPTIONS, [Block::items(answer.notes.iter().map(text))]),
    );
    blocks.extend(overview);
    let errors = Vec::from_iter(
        plan.bill.refusals.iter().map(|own| format!("{} {}", grouped(own.count), own.error)),
    );
    blocks.extend(
        Message::new(keys::PLAN_ERRORS)
            .naming("errors", errors.join(", "))
            .map(|own| layout.line(own, None)),
    );
    blocks.extend(rollout.order.iter().map(|order| Block::line(text(&order.text), None)));
    for (step, number) in plan.steps.iter().zip(1..) {
        blocks.extend(orrery_model::base::doc::section(
            format!("{number}. {}", text(&step.action)),
            moves(&step.moved),
        ));
    }
    if plan.steps.len() > 1 {
        blocks.extend(layout.section(keys::PLAN_NET_MOVES, moves(&plan.moved)));
    }
    let differing = rollout
        .wrong
        .iter()
        .filter(|own| (own.moves, own.unserved) != (Some(plan.moves), Some(plan.unserved())));
    blocks.extend(layout.section(
        keys::PLAN_VARIANTS,
        layout.items(&differing.map(|own| text(&own.text)).collect()),
    ));
    blocks
}

/// A short document has only the moves.
fn step_table(plan: &Plan, answer: &Answer, system: Flavor, layout: Layout) -> Vec<Block> {
    let (mut brokers, is_whole) = (Vec::new(), layout.has_sections());
    for load in
        plan.load.iter().chain(plan.steps.iter().flat_map(|step| &step.load)).filter(|_| is_whole)
    {
        if !brokers.contains(&&*load.broker) {
            brokers.push(&*load.broker);
        }
    }
    let groups = |loads: &[Load]| {
        let of = |id: &&str| {
            count(
                loads.iter().find(|load| *load.broker == **id).map(|load| load.entries + load.hash),
            )
        };
        Vec::from_iter(brokers.iter().map(of))
    };
    let figures = Vec::from_iter(plan.steps.iter().map(|step| {
        let moved = orrery_model::base::cast::u64_of(step.moved.len());
        let [moves, rebalances, unserved, _, unconsumed] =
            step.bill.figures(moved, step.unserved, &answer.costs);
        [moves, rebalances, unserved, unconsumed]
    }));
    // Zeros would suggest that no record waits for a new leader, which is not counted.
    let has_unconsumed = figures.iter().any(|[.., own]| !matches!(own, Amount::Exact(0)));
    let shown = if is_whole { 3 + usize::from(has_unconsumed) } else { 1 };
    let unserved =
        if system == Flavor::Kafka { keys::COLUMN_CANNOT_COMMIT } else { keys::COLUMN_UNSERVED };
    let costs = layout.columns(
        &[],
        &[keys::COLUMN_MOVES, keys::COLUMN_REBALANCES, unserved, keys::COLUMN_UNCONSUMED],
    );
    let names = brokers.iter().map(|id| format!(">{}", layout.named(*id)));
    let columns = [layout.say(keys::COLUMN_STEP), String::new()]
        .into_iter()
        .chain(costs.into_iter().take(shown))
        .chain(names);
    let amount = |amount: Amount| match amount {
        Amount::Exact(number) => grouped(number),
        Amount::AtLeast(number) => grouped(number) + "+",
        Amount::Unknown => layout.say(keys::PLAN_UNKNOWN),
    };
    let start = [
        vec![String::new(), layout.say(keys::PLAN_START)],
        vec![String::new(); shown],
        groups(&plan.load),
    ]
    .concat();
    let rows = plan.steps.iter().zip(figures).zip(1_usize..).map(|((step, figures), number)| {
        let cells = [number.to_string(), step.action.text_in(layout.locale)].into_iter();
        cells.chain(figures.map(amount).into_iter().take(shown)).chain(groups(&step.load)).collect()
    });
    let mut blocks = layout
        .table(columns.collect(), &is_whole.then_some(start).into_iter().chain(rows).collect());
    let legend = Message::new(keys::PLAN_LEGEND).with("unconsumed", has_unconsumed.to_string());
    blocks.extend(is_whole.then(|| layout.line(legend, Style::Dim)));
    blocks
}
