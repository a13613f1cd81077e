//! Checks a plan against limits. A limit never passes for lack of data.

use std::str::FromStr;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::sim::Progress;
use serde::Serialize;
use strum::{AsRefStr, EnumString, VariantNames};

use super::classes::Groups;
use super::decision::{Decided, Decision, has_restart, of_kaas};
use super::verdict::{missing_activity, missing_files, missing_partitions};
use super::{Active, Change, Plan, PlanOptions, PlanStart, impact, totals};
use crate::coverage::{Conclusion, Coverage};
use crate::keys;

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
    /// 1 if the plan is a no-go. Its limit is written `no-go`.
    #[serde(rename = "no-go")]
    #[strum(serialize = "no-go")]
    NoGo,
}

impl Metric {
    pub(super) fn of(self, plan: &Plan) -> u64 {
        match self {
            Self::Moved => plan.moves.into(),
            Self::Touched => plan.touched.into(),
            Self::Unserved => plan.unserved().into(),
            Self::Unowned => plan.bill.unowned_seconds,
            Self::Recovery => plan.bill.recovery_seconds,
            Self::NoGo => (plan.unserved() > 0).into(),
        }
    }

    /// Why the plan's value is only a lower bound.
    fn missing(self, plan: &Plan, start: &PlanStart) -> Option<Message> {
        match self {
            Self::Unowned | Self::Recovery if plan.unserved() > 0 => {
                Some(Message::new(keys::PLAN_MISSING_OUTAGE))
            }
            Self::Unowned => frozen_brokers(start).or_else(|| missing_partitions(plan)),
            Self::Unserved | Self::Recovery => frozen_brokers(start),
            Self::Moved | Self::Touched | Self::NoGo => None,
        }
    }

    /// A check that could not run and that does not keep the limit from passing.
    fn unchecked(self, start: &PlanStart) -> Option<Message> {
        let needs_service = !matches!(self, Self::Moved | Self::Touched);
        (needs_service && start.frozen_brokers.is_none())
            .then(|| Message::new(keys::VERDICT_NO_FILE_TIMES))
    }
}

fn frozen_brokers(start: &PlanStart) -> Option<Message> {
    let brokers = start
        .frozen_brokers
        .as_ref()
        .filter(|ids| !ids.is_empty())?;
    Some(Message::new(keys::GATE_FROZEN_BROKERS).with("items", brokers.join(", ")))
}

/// Why the plan's groups may not be those of the cluster.
pub(super) fn missing_groups(start: &PlanStart, active: &Active) -> Option<Message> {
    if start.groups.is_empty() {
        return Some(Message::new(keys::GATE_NO_OFFSETS));
    }
    let Active::These(listed) = active else {
        return None;
    };
    let pinned = start
        .assignment
        .consumer_groups
        .iter()
        .map(|entry| &entry.group_id);
    let is_any_known = start
        .groups
        .keys()
        .chain(pinned)
        .any(|id| listed.contains(id));
    (!listed.is_empty() && !is_any_known).then(|| Message::new(keys::GATE_NO_LISTED_GROUP))
}

/// The largest acceptable value of a metric, written as `moved>100`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Limit {
    /// The metric.
    pub metric: Metric,
    /// Its largest acceptable value.
    pub limit: u64,
}

impl Limit {
    const NO_GO: Self = Self {
        metric: Metric::NoGo,
        limit: 0,
    };
}

impl FromStr for Limit {
    type Err = Message;

    fn from_str(text: &str) -> Result<Self, Message> {
        if text.trim().parse() == Ok(Metric::NoGo) {
            return Ok(Self::NO_GO);
        }
        let parsed = text.split_once('>').and_then(|(name, limit)| {
            Some(Self {
                metric: name
                    .trim()
                    .parse()
                    .ok()
                    .filter(|own| *own != Metric::NoGo)?,
                limit: limit.trim().parse().ok()?,
            })
        });
        parsed.ok_or_else(|| {
            let known: Vec<_> = Metric::VARIANTS
                .iter()
                .map(|name| match *name == Metric::NoGo.as_ref() {
                    true => (*name).to_owned(),
                    false => format!("\"{name}>N\""),
                })
                .collect();
            Message::new(keys::PLAN_LIMIT_INVALID)
                .with("value", text)
                .with("known", known.join(", "))
        })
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

/// Whether a plan stays within a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum GateStatus {
    /// It does.
    Passed,
    /// The known data alone exceeds the limit.
    Exceeded,
    /// Missing data could exceed the limit.
    Unknown,
}

pub(super) async fn check<P: Progress>(
    plan: &Plan,
    groups: &Groups<'_>,
    changes: &[Change],
    options: &PlanOptions,
    progress: &P,
) -> Result<Vec<Gate>, P::Error> {
    // A limit must also hold if the groups of doubtful activity do have members.
    let mut cautious = None;
    if !options.limits.is_empty() && groups.doubtful() > 0 {
        let plan = totals(
            &groups.with_doubtful_active(),
            changes,
            options.rules,
            progress,
        )
        .await?;
        impact::estimate(cautious.insert(plan), &options.consumers, progress).await?;
    }
    let start = groups.start;
    let gates = options.limits.iter().map(|limit| {
        let metric = limit.metric;
        if metric == Metric::NoGo {
            return Gate::of_decision(of_kaas(plan, start, &options.active, has_restart(changes)));
        }
        let may_fail =
            |plan: &Plan| metric.of(plan) > limit.limit || metric.missing(plan, start).is_some();
        let activity = missing_activity(groups, &options.active);
        let missing = [
            missing_files(start),
            missing_groups(start, &options.active),
            metric.missing(plan, start),
            activity.filter(|_| cautious.as_ref().is_some_and(may_fail)),
        ];
        let coverage = Coverage {
            assumed: metric.unchecked(start).into_iter().collect(),
            ..coverage(plan, missing)
        };
        Gate::new(*limit, metric.of(plan), coverage)
    });
    Ok(gates.collect())
}

/// The account of a plan that lacks these things.
pub(super) fn coverage(
    plan: &Plan,
    missing: impl IntoIterator<Item = Option<Message>>,
) -> Coverage {
    let read = Message::new(keys::COVERAGE_PLAN)
        .with("count", plan.groups)
        .with("steps", u32_of(plan.steps.len()));
    Coverage {
        read: vec![read],
        missing: missing.into_iter().flatten().collect(),
        assumed: Vec::new(),
    }
}

impl Gate {
    pub(super) fn new(limit: Limit, value: u64, coverage: Coverage) -> Self {
        let first = |reasons: &[Message]| Vec::from_iter(reasons.first().cloned());
        let (status, text) = match coverage.conclude(value > limit.limit) {
            Conclusion::Failed => (
                GateStatus::Exceeded,
                Message::new(keys::PLAN_LIMIT_EXCEEDED),
            ),
            Conclusion::Unknown => (
                GateStatus::Unknown,
                Message::new(keys::PLAN_LIMIT_UNKNOWN).with("reason", first(&coverage.missing)),
            ),
            Conclusion::Passed(_) => (GateStatus::Passed, Message::new(keys::PLAN_LIMIT_PASSED)),
        };
        let metric = Message::new(keys::PLAN_METRIC).with("metric", limit.metric.as_ref());
        let mut text = text
            .with("metric", vec![metric])
            .with("value", value)
            .with("limit", limit.limit);
        if status == GateStatus::Passed && !coverage.assumed.is_empty() {
            text = Message::new(keys::GATE_UNCHECKED)
                .with("result", vec![text])
                .with("reason", first(&coverage.assumed));
        }
        Self {
            limit,
            value,
            status,
            text,
            coverage,
        }
    }

    pub(super) fn of_decision(decided: Decided) -> Self {
        let value = (decided.decision == Decision::NoGo).into();
        Self {
            text: decided.text,
            ..Self::new(Limit::NO_GO, value, decided.coverage)
        }
    }

    /// Its sentences, for redaction.
    pub(crate) fn messages_mut(&mut self) -> impl Iterator<Item = &mut Message> {
        self.coverage.messages_mut().chain([&mut self.text])
    }
}

/// The limits of a plan together. `None` without a limit.
#[doc(hidden)]
pub fn overall_gate(limits: &[Gate]) -> Option<crate::gate::Gate> {
    let mut coverage = limits.first()?.coverage.clone();
    for limit in limits {
        for (all, own) in [
            (&mut coverage.missing, &limit.coverage.missing),
            (&mut coverage.assumed, &limit.coverage.assumed),
        ] {
            let new = Vec::from_iter(own.iter().filter(|message| !all.contains(message)).cloned());
            all.extend(new);
        }
    }
    let texts = |status| {
        let own = limits.iter().filter(move |limit| limit.status == status);
        own.map(|limit| limit.text.clone())
    };
    let failures = Vec::from_iter(texts(GateStatus::Exceeded));
    Some(crate::gate::Gate {
        reasons: failures
            .iter()
            .cloned()
            .chain(texts(GateStatus::Unknown))
            .collect(),
        ..crate::gate::Gate::new(failures, coverage, false)
    })
}
