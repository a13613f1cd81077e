//! Checks a plan against limits. A limit never passes for lack of data.
//!
//! A volume does not show activity, so each limit is checked again with all groups of unknown activity as active.

use std::str::FromStr;

use orrery_measure::answer::GateStatus;
use orrery_measure::plan::Plan;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use serde::Serialize;
use strum::{AsRefStr, EnumString, VariantNames};

use super::PlanOptions;
use crate::evidence::coverage::Coverage;
use crate::keys;
use crate::plan::facts::Lack;

/// A quantity of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, AsRefStr, EnumString, VariantNames)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub enum Metric {
    /// Moves over all steps.
    Moved,
    /// Groups that move at least once.
    Touched,
    /// The most groups without a running coordinator after a step.
    Unserved,
    /// Partition-seconds unconsumed.
    Unowned,
    /// The longest time in seconds until a group is Stable again.
    Recovery,
}

impl Metric {
    pub(super) fn of(self, plan: &Plan) -> u64 {
        match self {
            Self::Moved => plan.moves.into(),
            Self::Touched => plan.touched.into(),
            Self::Unserved => plan.unserved().into(),
            Self::Unowned => plan.bill.unowned_seconds,
            Self::Recovery => plan.bill.recovery_seconds,
        }
    }

    /// Whether the value depends on brokers serving requests, and not only on placement.
    pub(super) fn depends_on_service(self) -> bool {
        !matches!(self, Self::Moved | Self::Touched)
    }
}

/// The largest acceptable value of a metric, written as `moved>100`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Limit {
    /// The metric.
    pub metric: Metric,
    /// Its largest acceptable value.
    pub limit: u64,
}

const NO_GO: &str = "no-go";
const NONE: &str = "none";

impl PlanOptions {
    /// Parses the values of `--fail-on`: limits, `no-go` and `none`.
    ///
    /// # Errors
    /// A value is none of these.
    pub fn failing_on(mut self, conditions: &[String]) -> Result<Self, Message> {
        for text in conditions {
            match text.trim().to_lowercase().as_str() {
                NO_GO => self.requires_go = Some(true),
                NONE => self.requires_go = self.requires_go.or(Some(false)),
                _ => self.limits.push(text.parse()?),
            }
        }
        Ok(self)
    }
}

impl FromStr for Limit {
    type Err = Message;

    fn from_str(text: &str) -> Result<Self, Message> {
        if let Some((name, limit)) = text.split_once('>')
            && let (Ok(metric), Ok(limit)) = (name.trim().parse::<Metric>(), limit.trim().parse())
        {
            return Ok(Self { metric, limit });
        }
        let known = Metric::VARIANTS.iter().map(|name| format!("\"{name}>N\""));
        let known = known.chain([NO_GO, NONE].map(str::to_owned));
        Err(Message::new(keys::PLAN_LIMIT_INVALID)
            .with("value", text)
            .with("known", Vec::from_iter(known).join(", ")))
    }
}

/// The result of checking one limit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Gate {
    /// The limit.
    #[serde(flatten)]
    pub limit: Limit,
    /// The value for the data that is known.
    pub value: u64,
    /// The result.
    pub status: GateStatus,
    /// The result as a sentence, which names any missing data.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
    /// What the result rests on.
    pub coverage: Coverage,
}

/// A limit and its result.
#[derive(PartialEq, Eq)]
pub struct Check {
    pub limit: Limit,
    pub value: u64,
    pub status: GateStatus,
    /// Why the true value may be higher.
    pub missing: Vec<Lack>,
}

impl Check {
    pub fn new(limit: Limit, plan: &Plan, missing: Vec<Lack>) -> Self {
        let value = limit.metric.of(plan);
        let status = coverage(plan, &missing).conclude(value > limit.limit);
        Self { limit, value, status, missing }
    }

    /// The result as scripts get it.
    pub fn gate(&self, plan: &Plan) -> Gate {
        let text = self.about(match self.status {
            GateStatus::Failed => keys::PLAN_LIMIT_EXCEEDED.into(),
            GateStatus::Unknown => Message::new(keys::PLAN_LIMIT_UNKNOWN).with(
                "reason",
                Vec::from_iter(self.missing.first().map(|lack| lack.with_flags.clone())),
            ),
            GateStatus::Passed => keys::PLAN_LIMIT_PASSED.into(),
        });
        Gate {
            limit: self.limit,
            value: self.value,
            status: self.status,
            text,
            coverage: coverage(plan, &self.missing),
        }
    }

    /// Adds the metric, its value and its limit to a sentence.
    pub fn about(&self, text: impl Into<Message>) -> Message {
        let metric = Message::new(keys::PLAN_METRIC).with("metric", self.limit.metric.as_ref());
        text.into()
            .with("metric", vec![metric])
            .with("value", self.value)
            .with("limit", self.limit.limit)
    }
}

/// The coverage of a plan: how many groups and steps were checked, and which input is `missing`.
pub fn coverage(plan: &Plan, missing: &[Lack]) -> Coverage {
    let read = Message::new(keys::COVERAGE_PLAN)
        .with("count", plan.groups)
        .with("steps", u32_of(plan.steps.len()));
    Coverage {
        read: vec![read],
        missing: missing.iter().map(|lack| lack.with_flags.clone()).collect(),
        assumed: Vec::new(),
    }
}
