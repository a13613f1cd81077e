//! Searches for the restart order that moves the fewest groups.

use std::collections::BTreeMap;

use orrery_measure::plan::classes::{GroupClasses, Groups};
use orrery_measure::plan::play::{rollout_order, simulate};
use orrery_measure::plan::{BrokerSelection, Change, Load};
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::{Assignment, Health};
use orrery_model::localize_fields;
use orrery_model::protocol::design::Rules;
use orrery_model::sim::Progress;
use serde::Serialize;

use super::rollout::{JOINS_MAX, estimated_joins};
use crate::keys;

/// The restart order with the fewest moves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PlanOrder"))]
pub struct Order {
    /// The brokers in restart order. The requested order wins ties.
    pub brokers: Vec<String>,
    /// Total moves over all steps.
    pub moves: u32,
    /// Whether all permutations were tried, rather than only the orders by slot and by load.
    pub exhaustive: bool,
    /// A one-sentence summary.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

localize_fields!(Order: text);

/// Finds the restart order with the fewest moves; see [`Rollout::order`](super::Rollout::order).
pub(super) async fn search_orders<P: Progress>(
    groups: &Groups<'_>,
    changes: &[Change],
    design: Rules,
    progress: &P,
) -> Result<Option<Order>, P::Error> {
    let Some((Change::Restart { restart, how, batch }, later)) = changes.split_first() else {
        return Ok(None);
    };
    let given = match restart {
        BrokerSelection::All(_) => running_brokers(&groups.start.assignment),
        BrokerSelection::These(ids) => ids.clone(),
    };
    if given.len() <= usize_of(batch.get()) {
        return Ok(None);
    }
    let classes = GroupClasses::for_changes(groups, changes, design);
    let plan = simulate(&classes, changes, design, progress).await?;
    let exhaustive = given.len() <= PERMUTED_MAX;
    let orders =
        if exhaustive { permutations(&given) } else { heuristic_orders(&given, &plan.load) };
    if estimated_joins(classes.representatives.len(), &plan, orders.len()) > JOINS_MAX {
        return Ok(None);
    }
    let (mut best, mut moves) = (&given, plan.moves);
    for order in &orders {
        let restart = Change::Restart {
            restart: BrokerSelection::These(order.clone()),
            how: *how,
            batch: *batch,
        };
        let changes = [&[restart], later].concat();
        let simulated = simulate(&classes, &changes, design, progress).await?;
        if simulated.moves < moves {
            (best, moves) = (order, simulated.moves);
        }
    }
    let key = if moves < plan.moves { keys::PLAN_ORDER_BETTER } else { keys::PLAN_ORDER_BEST };
    Ok(Some(Order {
        text: Message::new(key)
            .with("order", best.join(", "))
            .with("moves", moves)
            .with("instead", plan.moves)
            .with("orders", u32_of(orders.len()))
            .with("which", if exhaustive { "all" } else { "simple" }),
        brokers: best.clone(),
        moves,
        exhaustive,
    }))
}

/// Alive and draining brokers in rollout order. If a broker is listed more than once, the last record
/// wins.
fn running_brokers(assignment: &Assignment) -> Vec<String> {
    let mut running: BTreeMap<&String, bool> = BTreeMap::new();
    for row in &assignment.brokers {
        running.insert(&row.id, row.health != Health::Dead);
    }
    let running = running.iter().filter(|(_, runs)| **runs);
    rollout_order(running.map(|(id, _)| id.as_str()))
}

fn permutations(ids: &[String]) -> Vec<Vec<String>> {
    if ids.is_empty() {
        return vec![Vec::new()];
    }
    let firsts = ids.iter().enumerate();
    let orders = firsts.flat_map(|(at, first)| {
        let mut others = ids.to_vec();
        others.remove(at);
        let later = permutations(&others).into_iter();
        later.map(move |later| [std::slice::from_ref(first), &later].concat())
    });
    orders.collect()
}

/// The orders by slot and by load, descending and ascending.
fn heuristic_orders(ids: &[String], load: &[Load]) -> Vec<Vec<String>> {
    let groups: BTreeMap<&str, u32> =
        load.iter().map(|load| (&*load.broker, load.groups())).into_map();
    let (mut by_slot, mut by_load) = (ids.to_vec(), ids.to_vec());
    by_slot.order();
    by_load.order_by(|left, right| groups.get(left.as_str()).cmp(&groups.get(right.as_str())));
    let reversed = |ids: &Vec<String>| ids.iter().rev().cloned().collect();
    vec![reversed(&by_slot), reversed(&by_load), by_slot, by_load]
}

/// Up to this many brokers, all permutations (120) are tried.
const PERMUTED_MAX: usize = 5;
