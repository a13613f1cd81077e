//! What a change of brokers will do.

mod planner;

use orrery_model::sim::{Reporting, complete};
use std::sync::Arc;

use orrery_analysis::evidence::coverage::Coverage;
use orrery_analysis::ignore::{Ignore, Ignored};
use orrery_analysis::judge::Gate;
use orrery_analysis::plan as source;
use orrery_analysis::plan::{AnsweredRollout, Decision, Order, Unavailable, VariantOutcome};
use orrery_analysis::redact::Redaction;
use orrery_measure::plan as played;
use orrery_measure::plan::Change;
use orrery_measure::plan::impact::Impact;
use orrery_model::base::json;
use orrery_model::base::messages::Locale;
use orrery_model::kaas::movement::Move;
use orrery_scenario::Flavor;
use serde::Serialize;

pub use self::planner::{Planned, Planner, Start};
use crate::analyze::ignored;
use crate::{Answer, Error, Snapshot, keys};

/// The options of [`plan`]. The defaults are those of the command.
#[derive(Clone, Debug, Default)]
pub struct PlanOptions {
    /// What is assumed about the consumers, and the limits that fail the gate.
    pub assumptions: source::PlanOptions,
    /// What the plan does not count.
    pub ignore: Ignore,
    /// Replaces all names with pseudonyms.
    pub redact: bool,
    /// The path of a volume's snapshot, for the commands of the answer.
    pub paths: Vec<String>,
    /// The language of the answer.
    pub lang: Locale,
}

/// The changes of a plan, in order.
#[derive(Clone, Debug)]
pub struct Changes(String);

impl Changes {
    /// Takes one change or a list as the package does, such as `{"scale": 4}`. [`plan`] checks them.
    #[must_use]
    pub fn from_json(text: &str) -> Self {
        Self(text.to_owned())
    }
}

impl<const N: usize> From<[Change; N]> for Changes {
    fn from(changes: [Change; N]) -> Self {
        Self::from_iter(changes)
    }
}

impl FromIterator<Change> for Changes {
    fn from_iter<I: IntoIterator<Item = Change>>(changes: I) -> Self {
        Self(serde_json::to_string(&Vec::from_iter(changes)).unwrap_or_default())
    }
}

/// The plan for a cluster of either system.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(untagged)]
pub enum Plan {
    Kaas(Box<KaasPlan>),
    Kafka(Box<KafkaPlan>),
}

/// What the plans for both systems have.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Forecast {
    pub answer: Answer,
    /// Whether the plan may begin at once, and is within its limits.
    pub gate: Gate,
    /// The result of the gate in the words of a restart.
    pub verdict: PlanVerdict,
    /// Present with the option `ignore`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub ignored: Option<Vec<Ignored>>,
    /// The number of groups.
    pub groups: u32,
    /// The groups that end on another broker.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<orrery_model::kaas::movement::MoveReport>"))]
    pub moved: Vec<Move>,
    /// The moves of all steps together. A group that leaves and returns counts twice.
    pub moves: u32,
    /// The groups that move in at least one step.
    pub touched: u32,
    /// Before the first step.
    pub load: Vec<Load>,
    /// The impact of all steps on the consumers.
    pub bill: Impact,
}

/// What a plan decides. Both are null for a plan without a restart.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PlanVerdict {
    /// Whether to go ahead, also if no condition was given.
    pub decision: Option<Decision>,
    /// The first line of the answer, in English.
    pub decision_text: Option<String>,
}

/// The plan for kaas.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasPlan {
    #[cfg_attr(feature = "typescript", ts(type = "\"kaas\""))]
    system: Flavor,
    #[serde(flatten)]
    pub forecast: Forecast,
    pub steps: Vec<KaasPlanStep>,
    /// The same changes under each faulty variant of a rule.
    pub wrong: Vec<VariantOutcome>,
    /// The order of a restart that moves least. Null unless the first change restarts several batches, and if the search is too large.
    pub order: Option<Order>,
}

/// The plan for Apache Kafka.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaPlan {
    #[cfg_attr(feature = "typescript", ts(type = "\"kafka\""))]
    system: Flavor,
    #[serde(flatten)]
    pub forecast: Forecast,
    pub steps: Vec<KafkaPlanStep>,
}

/// One step of a plan.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PlanStep {
    #[cfg_attr(
        feature = "typescript",
        ts(
            type = "\"plan-down\" | \"plan-drain\" | \"plan-back\" | \"plan-add\" | \"plan-remove\" | \"plan-rule\""
        )
    )]
    pub code: &'static str,
    /// What is done.
    pub action: String,
    /// To which brokers. It is empty if a rule changes.
    pub brokers: Vec<String>,
    /// Sorted by the bytes of their ids.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<orrery_model::kaas::movement::MoveReport>"))]
    pub moved: Vec<Move>,
    /// The groups without a working coordinator after it.
    pub unserved: u32,
    /// After it.
    pub load: Vec<Load>,
    /// Its impact on the consumers.
    pub bill: Impact,
}

/// One step in kaas.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasPlanStep {
    #[serde(flatten)]
    pub step: PlanStep,
    /// That of the assignment after it; a decimal string beyond 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    #[cfg_attr(feature = "typescript", ts(type = "number | string | null"))]
    pub version: Option<i64>,
}

/// One step in Apache Kafka.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaPlanStep {
    #[serde(flatten)]
    pub step: PlanStep,
    /// The described partitions that it leaves in a worse state. One is `lost` if all its replicas are removed.
    pub unavailable: Vec<Unavailable>,
}

/// The number of groups that a broker coordinates.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Load {
    pub broker: Arc<str>,
    pub groups: u32,
}

impl Plan {
    /// The answer, the gate and the totals.
    #[must_use]
    pub fn forecast(&self) -> &Forecast {
        match self {
            Self::Kaas(own) => &own.forecast,
            Self::Kafka(own) => &own.forecast,
        }
    }
}

/// Predicts which groups each step moves, and what that costs their consumers.
///
/// # Errors
/// The snapshot does not show the brokers, or a change or an option is invalid.
pub fn plan(snapshot: &Snapshot, changes: &Changes, options: PlanOptions) -> Result<Plan, Error> {
    plan_with(snapshot, changes, options, &|| (), |_| ())
}

/// Like [`plan`]. `inspect` sees the plan before it becomes a result, to draw it.
///
/// # Errors
/// As for [`plan`].
pub fn plan_with(
    snapshot: &Snapshot,
    changes: &Changes,
    options: PlanOptions,
    on_step: &dyn Fn(),
    inspect: impl FnOnce(&AnsweredRollout),
) -> Result<Plan, Error> {
    let planner = Planner::new(snapshot, options.ignore, options.paths, options.redact)?;
    let volume = snapshot.evidence().volume();
    let mut redaction = volume.filter(|_| options.redact).map(|volume| Redaction::of(&[volume]));
    let planned = match complete(planner.plan(
        changes,
        options.assumptions,
        redaction.as_mut(),
        &Reporting(on_step),
    )) {
        Err(error) if volume.is_none() => return Err(Error::of("consumers")(error)),
        planned => planned.unwrap_or_else(|error| Err(error.into())),
    };
    let hidden = |error| redaction.iter().fold(error, |error, names| names.refusal(error));
    let planned = planned.map_err(hidden).map_err(Error::of("changes"))?;
    let (answer, Planned { plan: planned, system, ignore }) =
        (planned.answer(options.lang), planned);
    inspect(&planned);
    let is_damaged = volume.is_some_and(|volume| volume.gaps().iter().any(|gap| gap.is_damage()));
    let rollout = planned.rollout;
    let forecast = Forecast {
        answer,
        gate: planned.gate.unwrap_or_else(|| without_conditions(is_damaged)),
        verdict: PlanVerdict {
            decision: rollout.verdict.decision,
            decision_text: rollout.verdict.decision.map(|_| planned.answer.first_line().text()),
        },
        ignored: ignored(&ignore),
        groups: rollout.plan.groups,
        moved: rollout.plan.moved,
        moves: rollout.plan.moves,
        touched: rollout.plan.touched,
        load: loads(&rollout.plan.load),
        bill: rollout.plan.bill,
    };
    let steps = rollout.plan.steps.into_iter();
    Ok(match system {
        Flavor::Kaas => {
            let steps =
                steps.map(|own| KaasPlanStep { version: own.version, step: own.into() }).collect();
            Plan::Kaas(
                KaasPlan { system, forecast, steps, wrong: rollout.wrong, order: rollout.order }
                    .into(),
            )
        }
        Flavor::Kafka => {
            let mut unavailable = planned.unavailable.into_iter();
            let steps = steps.map(|own| KafkaPlanStep {
                step: own.into(),
                unavailable: unavailable.next().unwrap_or_default(),
            });
            Plan::Kafka(KafkaPlan { system, forecast, steps: steps.collect() }.into())
        }
    })
}

impl From<played::PlanStep> for PlanStep {
    fn from(step: played::PlanStep) -> Self {
        Self {
            code: step.code,
            action: step.action.text(),
            brokers: step.brokers,
            moved: step.moved,
            unserved: step.unserved,
            load: loads(&step.load),
            bill: step.bill,
        }
    }
}

fn loads(all: &[played::Load]) -> Vec<Load> {
    all.iter()
        .map(|own| Load { broker: own.broker.clone(), groups: own.entries + own.hash })
        .collect()
}

/// The gate of a result that only reports. Damaged input still does not pass.
pub(crate) fn without_conditions(is_damaged: bool) -> Gate {
    let missing = Vec::from_iter(is_damaged.then(|| orrery_analysis::keys::GATE_DAMAGED.into()));
    Gate::new(
        Vec::new(),
        Coverage { read: vec![keys::GATE_NO_CONDITION.into()], missing, assumed: Vec::new() },
    )
}
