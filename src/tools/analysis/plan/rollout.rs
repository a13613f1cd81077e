//! Compares a plan with the same changes under incorrect rule variants.

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_measure::answer::Answer;
use orrery_measure::answer::GateStatus;
use orrery_measure::arguments::ArgumentError;
use orrery_measure::plan::classes::{GroupClasses, Groups, hash_period};
use orrery_measure::plan::play::simulate;
use orrery_measure::plan::{Change, Consumers, Plan};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::localize_fields;
use orrery_model::protocol::design::{Rules, faulty_variants};
use orrery_model::sim::{Progress, Uninterrupted, complete};
use serde::Serialize;
use std::borrow::Cow;

use super::facts::Facts;
use super::judgement::Judged;
use super::kaas::predict;
use super::order::{Order, search_orders};
use super::{Gate, PlanInputs, PlanOptions, PlanStart, Verdict};
use crate::evidence::Snapshot;
use crate::ignore::Ignore;
use crate::keys;
use crate::plan::facts::consumers_assumption;
use crate::redact::Redaction;
use crate::volume::assignment_of;

/// A plan and its alternatives.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Rollout {
    /// The summary.
    pub verdict: Verdict,
    /// One result for each limit.
    pub gates: Vec<Gate>,
    /// The plan.
    #[serde(flatten)]
    pub plan: Plan,
    /// Describes the consumers that the impact estimate assumes.
    #[serde(serialize_with = "Message::as_text")]
    pub consumers: Message,
    /// The outcome under each incorrect rule variant.
    pub wrong: Vec<VariantOutcome>,
    /// The restart order with the fewest moves. `None` if the first change is not a restart of
    /// several batches, or if the search would be too expensive.
    pub order: Option<Order>,
}

localize_fields!(Rollout: gates, plan, consumers, wrong, order);

/// A plan with what a front end shows beside it.
#[non_exhaustive]
pub struct AnsweredRollout {
    /// The plan and its alternatives.
    pub rollout: Rollout,
    /// What the plan means.
    pub answer: Answer,
    /// See [`Start::draining`](orrery_measure::plan::Start::draining).
    pub draining: Vec<String>,
    /// For each step in Apache Kafka, the partitions that it makes unavailable.
    pub unavailable: Vec<Vec<super::Unavailable>>,
    /// The result of the decision and all limits. `None` if neither can fail the plan.
    pub gate: Option<crate::judge::Gate>,
}

impl AnsweredRollout {
    pub(super) fn new(rollout: Rollout, facts: &Facts, judged: Judged) -> Self {
        let gates = facts.limits.iter().map(|check| check.gate(&rollout.plan)).collect();
        Self {
            rollout: Rollout { verdict: judged.verdict, gates, ..rollout },
            answer: judged.situation.compose(),
            draining: Vec::new(),
            unavailable: Vec::new(),
            gate: judged.gate,
        }
    }
}

impl Rollout {
    /// A plan that has yet to be judged and compared.
    pub(super) fn of(plan: Plan, consumers: &Consumers) -> Self {
        Self {
            verdict: Verdict { decision: None },
            gates: Vec::new(),
            plan,
            consumers: consumers_assumption(consumers),
            wrong: Vec::new(),
            order: None,
        }
    }
}

/// The outcome of a plan under an incorrect variant of one rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WrongPlan"))]
pub struct VariantOutcome {
    /// One of [`RULES`](orrery_model::protocol::design::RULES).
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

localize_fields!(VariantOutcome: text);

impl VariantOutcome {
    /// Sets the summary, which compares the outcome with `plan` and uses these two names.
    pub fn describe(&mut self, plan: &Plan, [rule, variant]: [String; 2]) {
        let baseline = plan.unserved();
        let text = match self.moves.zip(self.unserved) {
            Some((moves, unserved)) => Message::new(keys::PLAN_WRONG)
                .with("moves", moves)
                .with("than", if moves == plan.moves { "same" } else { "other" })
                .with("unserved", unserved)
                .with("served", if unserved > baseline { "some" } else { "all" }),
            None => Message::new(keys::PLAN_WRONG_UNKNOWN),
        };
        self.text = text.with("instead", plan.moves).with("rule", rule).with("variant", variant);
    }
}

/// Computes a [`plan`](super::plan) and compares it with other rule variants and restart orders.
///
/// # Errors
/// See [`plan`](super::plan).
pub fn rollout(
    start: &PlanStart,
    changes: &[Change],
    options: &PlanOptions,
) -> Result<Rollout, ModelError> {
    Ok(complete(PlanInputs { start, changes, options }.answered(None, &Uninterrupted))?.rollout)
}

/// Like [`rollout()`], from the state of a volume.
///
/// # Errors
/// Also those of [`assignment_of`].
pub fn rollout_of_volume(
    volume: &Volume,
    changes: &[Change],
    options: &PlanOptions,
) -> Result<Rollout, ArgumentError> {
    Ok(answered_rollout(volume, &Extras::default(), changes, options, &mut Ignore::default())?
        .rollout)
}

/// Like [`rollout_of_volume`], with the answer, and without what is exempt.
pub fn answered_rollout(
    volume: &Volume,
    extras: &Extras,
    changes: &[Change],
    options: &PlanOptions,
    ignore: &mut Ignore,
) -> Result<AnsweredRollout, ArgumentError> {
    assignment_of(volume)?;
    let start = &PlanStart::of(Snapshot::of_volume(volume, extras), ignore)
        .ok_or(Message::new(keys::REQUEST_ASSIGNMENT_MISSING))?;
    Ok(complete(PlanInputs { start, changes, options }.answered(None, &Uninterrupted))?)
}

impl PlanInputs<'_> {
    /// The plan and its answer, to both of which `redaction` applies. It can be suspended or cancelled at each step.
    ///
    /// # Errors
    /// Those of [`rollout()`] and of `progress`.
    pub async fn answered<P: Progress>(
        self,
        redaction: Option<&mut Redaction>,
        progress: &P,
    ) -> Result<AnsweredRollout, P::Error> {
        let (mut rollout, mut facts) =
            compare(self.start, self.changes, self.options, progress).await?;
        let (mut start, mut draining, is_redacted) =
            (Cow::Borrowed(self.start), self.start.cluster.draining(), redaction.is_some());
        if let Some(redaction) = redaction {
            redaction.plan(&mut rollout);
            draining.iter_mut().for_each(|id| redaction.replace(id));
            redaction.plan_inputs(start.to_mut(), &mut facts);
        }
        let mut judged = PlanInputs { start: &start, ..self }.judge(&rollout.plan, &facts);
        let own = &mut judged.situation.own;
        own.limits.extend(start.held_pods.clone());
        if !start.accepted.is_empty() && judged.situation.status == GateStatus::Passed {
            own.conclusion =
                Message::new(keys::PLAN_ANSWER_ACCEPTED).with("rest", vec![own.conclusion.clone()]);
        }
        judged.situation.culprits.retain(|_| !is_redacted);
        Ok(AnsweredRollout { draining, ..AnsweredRollout::new(rollout, &facts, judged) })
    }
}

async fn compare<P: Progress>(
    start: &PlanStart,
    changes: &[Change],
    options: &PlanOptions,
    progress: &P,
) -> Result<(Rollout, Facts), P::Error> {
    let rules = options.rules;
    let design = rules;
    let groups = &start.groups(options);
    let (plan, facts) = predict(start, groups, changes, options, progress).await?;
    if options.skips_alternatives {
        return Ok((Rollout::of(plan, &options.consumers), facts));
    }
    let rollout = Rollout {
        wrong: compare_variants(groups, changes, design, &plan, progress).await?,
        order: search_orders(groups, changes, design, progress).await?,
        ..Rollout::of(plan, &options.consumers)
    };
    Ok((rollout, facts))
}

async fn compare_variants<P: Progress>(
    groups: &Groups<'_>,
    changes: &[Change],
    design: Rules,
    plan: &Plan,
    progress: &P,
) -> Result<Vec<VariantOutcome>, P::Error> {
    let variants = (0..).zip(faulty_variants()).map(|(index, (rule, variant))| {
        let mut design = design;
        // Cannot fail: the variant comes from the rule table.
        let _ = design.set(rule, variant);
        let period = hash_period(&groups.start.assignment, changes, design);
        (period, (index, rule, variant, design))
    });
    let mut all = Vec::new();
    for (period, variants) in grouped(variants) {
        // Without a period each group is its own class, so check the limit before classifying.
        let is_affordable = |classes| estimated_joins(classes, plan, 1) <= JOINS_MAX;
        let classes = (period.is_some() || is_affordable(groups.count()))
            .then(|| GroupClasses::of(groups, period));
        let classes = classes.filter(|classes| is_affordable(classes.representatives.len()));
        for (index, rule, variant, design) in variants {
            let simulated = match &classes {
                Some(classes) => Some(simulate(classes, changes, design, progress).await?),
                None => None,
            };
            let mut wrong = VariantOutcome {
                rule,
                variant,
                moves: simulated.as_ref().map(|simulated| simulated.moves),
                unserved: simulated.as_ref().map(Plan::unserved),
                text: keys::PLAN_WRONG_UNKNOWN.into(),
            };
            wrong.describe(plan, [rule, variant].map(str::to_owned));
            all.push((index, wrong));
        }
    }
    all.order_by_key(|(index, _)| *index);
    Ok(all.into_iter().map(|(_, wrong)| wrong).collect())
}

/// An upper bound on the joins needed to simulate a plan `times` times.
pub(super) fn estimated_joins(classes: usize, plan: &Plan, times: usize) -> u64 {
    let steps = u64_of(plan.steps.len());
    u64_of(classes).saturating_mul(steps).saturating_mul(u64_of(times))
}

/// Limit on classes × steps simulated for one rule variant, or for all restart orders together.
pub(super) const JOINS_MAX: u64 = 100_000;
