//! A plan beside those that could have been: under wrong variants of the rules, and in other orders.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

use super::kinds::{Groups, Kinds, cycle};
use super::play::play;
use super::{Active, Change, Load, Plan, Which, whole};
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::collect::grouped;
use crate::base::error::ModelError;
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::{Assignment, Health};
use crate::kaas::command::Setup;
use crate::protocol::rules::wrong_variants;

/// What is known before a rollout.
pub struct Known<'a> {
    /// What the brokers start from.
    pub assignment: &'a Assignment,
    /// The groups to look at, besides those with an entry.
    pub groups: &'a BTreeSet<Arc<str>>,
    /// How many partitions a group reads.
    pub partitions: &'a BTreeMap<&'a str, u32>,
    /// Which groups have members.
    pub active: &'a Active,
}

/// A plan and what it is compared with.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Rollout {
    /// The plan.
    #[serde(flatten)]
    pub plan: Plan,
    /// Whose bills its own are made of.
    #[serde(serialize_with = "Message::as_text")]
    pub consumers: Message,
    /// The same changes under each wrong variant of a rule.
    pub wrong: Vec<Wrong>,
    /// The order that moves least; `None` unless the first change restarts several batches, where too many groups fare
    /// differently to play them all, and from [`rollout_as_given`].
    pub order: Option<Order>,
}

/// The same changes under a wrong variant of one rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Wrong {
    /// One of [`RULES`](crate::protocol::rules::RULES).
    pub rule: &'static str,
    /// Its variant.
    pub variant: &'static str,
    /// Moves of all steps together; `None`: too many groups fare differently to play them all.
    pub moves: Option<u32>,
    /// Most groups that nobody serves after any step.
    pub unserved: Option<u32>,
    /// The same as a sentence.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

/// The order of a restart that moves least.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Order {
    /// The brokers; in the order of the plan itself if no other moves less.
    pub brokers: Vec<String>,
    /// Moves of all steps together.
    pub moves: u32,
    /// Whether it is the best of all orders, not only of the simple ones.
    pub exhaustive: bool,
    /// The same as a sentence.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

/// Plays the changes as [`plan`](super::plan) does, and again under other rules and in other orders.
///
/// # Errors
/// Those of a plan.
pub fn rollout(
    known: &Known<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Rollout, ModelError> {
    let groups = &Groups::of(known);
    Ok(Rollout {
        order: order(groups, changes, setup)?,
        ..as_given(groups, changes, setup)?
    })
}

/// The same in the given order alone: others can take a hundred times as long.
///
/// # Errors
/// Those of a plan.
pub fn rollout_as_given(
    known: &Known<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Rollout, ModelError> {
    as_given(&Groups::of(known), changes, setup)
}

fn as_given(groups: &Groups<'_>, changes: &[Change], setup: &Setup) -> Result<Rollout, ModelError> {
    let kinds = Kinds::of(groups, cycle(groups.given, changes, &setup.rules));
    let plan = whole(&kinds, changes, setup)?;
    Ok(Rollout {
        wrong: wrong(&kinds, changes, setup, &plan)?,
        order: None,
        consumers: Message::new(keys::PLAN_CONSUMERS),
        plan,
    })
}

fn wrong(
    own: &Kinds<'_>,
    changes: &[Change],
    setup: &Setup,
    plan: &Plan,
) -> Result<Vec<Wrong>, ModelError> {
    let groups = own.groups;
    let variants = (0..).zip(wrong_variants()).map(|(place, (rule, variant))| {
        let mut setup = setup.clone();
        // It is one of the rule's own.
        let _ = setup.rules.set(rule, variant);
        let cycle = cycle(groups.given, changes, &setup.rules);
        (cycle, (place, rule, variant, setup))
    });
    let mut all = Vec::new();
    for (cycle, alike) in grouped(variants) {
        // Each group is of its own kind without a cycle: too many are not even sorted.
        let is_bearable = |kinds| work(kinds, plan, 1) <= JOINS_MAX;
        let others;
        let kinds = if cycle == own.cycle {
            Some(own)
        } else if cycle.is_some() || is_bearable(groups.len()) {
            others = Kinds::of(groups, cycle);
            Some(&others)
        } else {
            None
        };
        let kinds = kinds.filter(|kinds| is_bearable(kinds.played.len()));
        for (place, rule, variant, setup) in alike {
            let played = kinds.map(|kinds| play(kinds, changes, &setup));
            let played = played.transpose()?;
            let text = match &played {
                Some(played) => {
                    let [unserved, usual] = [played, plan].map(Plan::unserved);
                    let is_same = played.moves == plan.moves;
                    Message::new(keys::PLAN_WRONG)
                        .with("moves", played.moves)
                        .with("than", if is_same { "same" } else { "other" })
                        .with("unserved", unserved)
                        .with("served", if unserved > usual { "some" } else { "all" })
                }
                None => Message::new(keys::PLAN_WRONG_UNKNOWN),
            };
            let wrong = Wrong {
                rule,
                variant,
                moves: played.as_ref().map(|played| played.moves),
                unserved: played.as_ref().map(Plan::unserved),
                text: text
                    .with("instead", plan.moves)
                    .with("rule", rule)
                    .with("variant", variant),
            };
            all.push((place, wrong));
        }
    }
    all.sort_by_key(|left| left.0);
    Ok(all.into_iter().map(|(_, wrong)| wrong).collect())
}

/// Joins that it takes to play a plan so many times.
fn work(kinds: usize, plan: &Plan, times: usize) -> u64 {
    let steps = u64_of(plan.steps.len());
    u64_of(kinds)
        .saturating_mul(steps)
        .saturating_mul(u64_of(times))
}

/// The order that moves least; see [`Rollout::order`].
///
/// # Errors
/// Those of a plan.
pub fn cheapest_order(
    known: &Known<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Option<Order>, ModelError> {
    order(&Groups::of(known), changes, setup)
}

fn order(
    groups: &Groups<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Option<Order>, ModelError> {
    let Some((
        Change::Restart {
            restart,
            how,
            batch,
        },
        later,
    )) = changes.split_first()
    else {
        return Ok(None);
    };
    let given = match restart {
        Which::All(_) => running(groups.given),
        Which::These(ids) => ids.clone(),
    };
    if given.len() <= usize_of(batch.get()) {
        return Ok(None);
    }
    let kinds = Kinds::of(groups, cycle(groups.given, changes, &setup.rules));
    let plan = play(&kinds, changes, setup)?;
    let exhaustive = given.len() <= PERMUTED_MAX;
    let orders = if exhaustive {
        permutations(&given)
    } else {
        simple(&given, &plan.load)
    };
    if work(kinds.played.len(), &plan, orders.len()) > JOINS_MAX {
        return Ok(None);
    }
    let (mut best, mut moves) = (&given, plan.moves);
    for order in &orders {
        let restart = Change::Restart {
            restart: Which::These(order.clone()),
            how: *how,
            batch: *batch,
        };
        let changes = [&[restart], later].concat();
        let played = play(&kinds, &changes, setup)?;
        if played.moves < moves {
            (best, moves) = (order, played.moves);
        }
    }
    let key = if moves < plan.moves {
        keys::PLAN_ORDER_BETTER
    } else {
        keys::PLAN_ORDER_BEST
    };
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

/// Brokers that an assignment does not call dead, in slot order. Of several rows of a broker the last counts.
fn running(assignment: &Assignment) -> Vec<String> {
    let mut running: BTreeMap<&String, bool> = BTreeMap::new();
    for row in &assignment.brokers {
        running.insert(&row.id, row.health != Health::Dead);
    }
    let running = running.iter().filter(|(_, runs)| **runs);
    running.map(|(id, _)| (*id).clone()).collect()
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

/// By slot and by load, either way.
fn simple(ids: &[String], load: &[Load]) -> Vec<Vec<String>> {
    let groups: BTreeMap<&str, u32> = load
        .iter()
        .map(|load| (&*load.broker, load.groups()))
        .collect();
    let (mut by_slot, mut by_load) = (ids.to_vec(), ids.to_vec());
    by_slot.sort();
    by_load.sort_by(|left, right| groups.get(left.as_str()).cmp(&groups.get(right.as_str())));
    let reversed = |ids: &Vec<String>| ids.iter().rev().cloned().collect();
    vec![reversed(&by_slot), reversed(&by_load), by_slot, by_load]
}

/// Brokers up to which all orders are tried: 120 of them.
const PERMUTED_MAX: usize = 5;
/// Groups times steps that are played for one wrong variant, or for all orders.
const JOINS_MAX: u64 = 100_000;
