//! Compares a plan with the same changes under incorrect rule variants.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

use super::classes::{GroupClasses, Groups, hash_period};
use super::order::{Order, search_orders};
use super::play::simulate;
use super::{Active, Change, Plan, full_plan};
use crate::base::cast::u64_of;
use crate::base::collect::grouped;
use crate::base::error::ModelError;
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::Assignment;
use crate::kaas::command::Setup;
use crate::protocol::rules::faulty_variants;

/// The cluster state that a plan starts from.
pub struct PlanInput<'a> {
    /// The initial assignment.
    pub assignment: &'a Assignment,
    /// Groups to consider in addition to those with an entry.
    pub groups: &'a BTreeSet<Arc<str>>,
    /// Number of partitions consumed, by group id.
    pub partitions: &'a BTreeMap<&'a str, u32>,
    /// Which groups have members.
    pub active: &'a Active,
}

/// A plan and its alternatives.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Rollout {
    /// The plan.
    #[serde(flatten)]
    pub plan: Plan,
    /// Describes the consumers that the impact estimate assumes.
    #[serde(serialize_with = "Message::as_text")]
    pub consumers: Message,
    /// The outcome under each incorrect rule variant.
    pub wrong: Vec<VariantOutcome>,
    /// The restart order with the fewest moves. `None` if the first change is not a restart of
    /// several batches, if the search would be too expensive, and from [`rollout_as_given`].
    pub order: Option<Order>,
}

/// The outcome of a plan under an incorrect variant of one rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VariantOutcome {
    /// One of [`RULES`](crate::protocol::rules::RULES).
    pub rule: &'static str,
    /// Its variant.
    pub variant: &'static str,
    /// Total moves; `None` if there are too many group classes to simulate.
    pub moves: Option<u32>,
    /// The peak number of groups without a running coordinator.
    pub unserved: Option<u32>,
    /// A one-sentence summary.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

/// Computes a [`plan`](super::plan) and compares it with other rule variants and restart orders.
///
/// # Errors
/// See [`plan`](super::plan).
pub fn rollout(
    known: &PlanInput<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Rollout, ModelError> {
    let groups = &Groups::of(known);
    Ok(Rollout {
        order: search_orders(groups, changes, setup)?,
        ..as_given(groups, changes, setup)?
    })
}

/// Like [`rollout`], without the search for a better order, which simulates up to 120 more plans.
///
/// # Errors
/// See [`plan`](super::plan).
pub fn rollout_as_given(
    known: &PlanInput<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Rollout, ModelError> {
    as_given(&Groups::of(known), changes, setup)
}

fn as_given(groups: &Groups<'_>, changes: &[Change], setup: &Setup) -> Result<Rollout, ModelError> {
    let classes = GroupClasses::of(groups, hash_period(groups.given, changes, &setup.rules));
    let plan = full_plan(&classes, changes, setup)?;
    Ok(Rollout {
        wrong: compare_variants(&classes, changes, setup, &plan)?,
        order: None,
        consumers: Message::new(keys::PLAN_CONSUMERS),
        plan,
    })
}

fn compare_variants(
    own: &GroupClasses<'_>,
    changes: &[Change],
    setup: &Setup,
    plan: &Plan,
) -> Result<Vec<VariantOutcome>, ModelError> {
    let groups = own.groups;
    let variants = (0..)
        .zip(faulty_variants())
        .map(|(index, (rule, variant))| {
            let mut setup = setup.clone();
            // Cannot fail: the variant comes from the rule table.
            let _ = setup.rules.set(rule, variant);
            let period = hash_period(groups.given, changes, &setup.rules);
            (period, (index, rule, variant, setup))
        });
    let mut all = Vec::new();
    for (period, variants) in grouped(variants) {
        // Without a period each group is its own class, so check the limit before classifying.
        let is_affordable = |classes| estimated_joins(classes, plan, 1) <= JOINS_MAX;
        let others;
        let classes = if period == own.period {
            Some(own)
        } else if period.is_some() || is_affordable(groups.len()) {
            others = GroupClasses::of(groups, period);
            Some(&others)
        } else {
            None
        };
        let classes = classes.filter(|classes| is_affordable(classes.representatives.len()));
        for (index, rule, variant, setup) in variants {
            let simulated = classes.map(|classes| simulate(classes, changes, &setup));
            let simulated = simulated.transpose()?;
            let text = match &simulated {
                Some(simulated) => {
                    let [unserved, baseline] = [simulated, plan].map(Plan::unserved);
                    let is_same = simulated.moves == plan.moves;
                    Message::new(keys::PLAN_WRONG)
                        .with("moves", simulated.moves)
                        .with("than", if is_same { "same" } else { "other" })
                        .with("unserved", unserved)
                        .with("served", if unserved > baseline { "some" } else { "all" })
                }
                None => Message::new(keys::PLAN_WRONG_UNKNOWN),
            };
            let wrong = VariantOutcome {
                rule,
                variant,
                moves: simulated.as_ref().map(|simulated| simulated.moves),
                unserved: simulated.as_ref().map(Plan::unserved),
                text: text
                    .with("instead", plan.moves)
                    .with("rule", rule)
                    .with("variant", variant),
            };
            all.push((index, wrong));
        }
    }
    all.sort_by_key(|(index, _)| *index);
    Ok(all.into_iter().map(|(_, wrong)| wrong).collect())
}

/// An upper bound on the joins needed to simulate a plan `times` times.
pub(super) fn estimated_joins(classes: usize, plan: &Plan, times: usize) -> u64 {
    let steps = u64_of(plan.steps.len());
    u64_of(classes)
        .saturating_mul(steps)
        .saturating_mul(u64_of(times))
}

/// Limit on classes × steps simulated for one rule variant, or for all restart orders together.
pub(super) const JOINS_MAX: u64 = 100_000;
