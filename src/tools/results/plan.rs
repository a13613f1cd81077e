//! What a change of brokers will do.

use std::sync::Arc;

use orrery_analysis::evidence::coverage::Coverage;
use orrery_analysis::guard::Contents;
use orrery_analysis::ignore::{Ignore, Ignored};
use orrery_analysis::judge::Gate;
use orrery_analysis::plan as source;
use orrery_analysis::plan::{
    AnsweredRollout, KafkaPlanner, Order, Unavailable, VariantOutcome, Verdict,
};
use orrery_analysis::redact::Redaction;
use orrery_input::copy::Extras;
use orrery_measure::arguments::ArgumentError;
use orrery_measure::plan as played;
use orrery_measure::plan::Change;
use orrery_measure::plan::impact::Impact;
use orrery_model::base::json;
use orrery_model::base::messages::Locale;
use orrery_model::kaas::movement::Move;
use orrery_scenario::Flavor;
use serde::Serialize;

use crate::analyze::ignored;
use crate::snapshot::accepted;
use crate::{Answer, Error, Snapshot, keys, layout};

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
    /// `unknown` is not a go, and a `go` can have a condition, so test `gate`.
    pub verdict: Verdict,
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
    Changes(changes): &Changes,
    options: PlanOptions,
    on_step: &dyn Fn(),
    inspect: impl FnOnce(&AnsweredRollout),
) -> Result<Plan, Error> {
    let (extras, redact) = (snapshot.extras(), options.redact);
    let mut ignore = options.ignore.unless_redacted(redact).map_err(Error::of("ignore"))?;
    let assumptions = options.assumptions.ignoring(&mut ignore);
    let (system, paths, mut planned) = match snapshot.contents() {
        Contents::Volume(volume) => {
            let assignment = accepted(volume, "files")?;
            let mut redaction = redact.then(|| Redaction::of(&[&**volume]));
            let planned = source::parse_changes(changes, &assignment).and_then(|changes| {
                source::answered_rollout(
                    volume,
                    extras,
                    &changes,
                    &assumptions,
                    &mut ignore,
                    redaction.as_mut(),
                    on_step,
                )
            });
            let hidden = |error: ArgumentError| {
                redaction.iter().fold(error, |error, names| names.refusal(error))
            };
            (Flavor::Kaas, options.paths, planned.map_err(hidden).map_err(Error::of("changes"))?)
        }
        Contents::Tables(tables) => {
            let changes = json::parse(changes).map_err(Error::of("changes"))?;
            let [tables] = ignore.filtered([&**tables]);
            let planner = KafkaPlanner::of_copy(&tables, extras, &changes, &mut ignore)
                .map_err(Error::of("changes"))?;
            (
                Flavor::Kafka,
                Vec::new(),
                planner
                    .answered_rollout(&assumptions, redact, on_step)
                    .map_err(Error::of("consumers"))?,
            )
        }
    };
    planned.answer = ignore.noted(
        planned
            .answer
            .at(Extras::target_of(&[extras], paths, ignore.texts()).unless_redacted(redact)),
    );
    inspect(&planned);
    let is_damaged = snapshot
        .evidence()
        .volume()
        .is_some_and(|volume| volume.gaps().iter().any(|gap| gap.is_damage()));
    let (rollout, shown) = (planned.rollout.clone(), planned.rollout);
    let forecast = Forecast {
        answer: Answer::with_document(
            planned.answer,
            options.lang,
            move |answer, layout, names| {
                Box::new(
                    layout::plan::blocks(answer, &shown, system, layout, names.first()).into_iter(),
                )
            },
        ),
        gate: planned.gate.unwrap_or_else(|| without_conditions(is_damaged)),
        verdict: rollout.verdict,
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
