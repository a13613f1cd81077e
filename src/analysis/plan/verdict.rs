//! A plan in words: its result, what is unknown and what was assumed.

use orrery_input::volume::Gap;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::localize_fields;
use serde::{Serialize, Serializer};

use super::classes::Groups;
use super::decision::{Decision, has_restart, of_kaas};
use super::failover::{Consumers, Failover};
use super::impact::Amount;
use super::{Active, Change, Plan, PlanOptions, PlanStart, ShutdownMode, VolumeHealth};
use crate::keys;
pub(super) use crate::wording::counted;

/// The sentences that summarize a plan. They contain no names and need no redaction.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Whether to go ahead. `None` for a plan without a restart.
    pub decision: Option<Decision>,
    /// The decision and its reason in one sentence.
    #[serde(serialize_with = "optional_text")]
    pub decision_text: Option<Message>,
    /// How many groups are left without a coordinator or, if none is, how many move.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// What consumers and operators will notice.
    #[serde(serialize_with = "Message::as_texts")]
    pub effects: Vec<Message>,
    /// The volume's findings, and the data that the plan lacks.
    #[serde(serialize_with = "Message::as_texts")]
    pub warnings: Vec<Message>,
    /// What the numbers depend on.
    #[serde(serialize_with = "Message::as_texts")]
    pub assumptions: Vec<Message>,
}

localize_fields!(Verdict: decision_text, headline, effects, warnings, assumptions);

#[allow(clippy::ref_option, reason = "serde passes a reference to the field")]
fn optional_text<S: Serializer>(
    message: &Option<Message>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    message.as_ref().map(Message::text).serialize(serializer)
}

impl Verdict {
    /// `replaced` is the number of moves if restarted pods leave the broker list.
    pub(super) fn of(
        plan: &Plan,
        groups: &Groups<'_>,
        changes: &[Change],
        options: &PlanOptions,
        replaced: Option<u32>,
    ) -> Self {
        let moves = match plan.moves {
            0 if groups.start.gaps.is_empty() => keys::PLAN_VERDICT_NONE,
            0 => keys::PLAN_VERDICT_UNKNOWN,
            _ => keys::PLAN_VERDICT,
        };
        let moves = Message::new(moves)
            .with("touched", plan.touched)
            .with("repeats", plan.moves - plan.touched)
            .with("groups", plan.groups)
            .with("moves", plan.moves);
        let (headline, moves) = match counted(keys::PLAN_VERDICT_OUTAGE, plan.unserved()) {
            Some(outage) => (
                outage.with("groups", plan.groups),
                (plan.moves > 0).then_some(moves),
            ),
            None => (moves, None),
        };
        let health = groups.start.health;
        let replaced = replaced.filter(|moves| *moves != plan.moves);
        let replaced =
            replaced.map(|moves| Message::new(keys::PLAN_IF_REPLACED).with("moves", moves));
        let missing = [
            (plan.unserved() > 0).then(|| Message::new(keys::PLAN_MISSING_OUTAGE)),
            missing_files(groups.start),
            missing_activity(groups, &options.active),
            missing_partitions(plan),
        ];
        let (decision, decision_text) = has_restart(changes)
            .then(|| of_kaas(plan, groups.start, &options.active, true))
            .map(|decided| (decided.decision, decided.text))
            .unzip();
        Self {
            decision,
            decision_text,
            headline,
            effects: moves
                .into_iter()
                .chain(effects(plan, health))
                .chain(replaced)
                .collect(),
            warnings: health
                .warnings()
                .into_iter()
                .chain(missing)
                .flatten()
                .collect(),
            assumptions: assumptions(plan, changes, &options.consumers),
        }
    }
}

fn effects(plan: &Plan, health: VolumeHealth) -> impl Iterator<Item = Message> {
    let impact = &plan.bill;
    let is_served = plan.unserved() == 0 && health.frozen_broker().is_none();
    let rebalances = if is_served {
        keys::PLAN_REBALANCES
    } else {
        keys::PLAN_REBALANCES_AT_LEAST
    };
    let restarts_or_moves = plan.moves > 0 || plan.unserved() > 0;
    let unconsumed = match impact.unconsumed(plan.unserved()) {
        _ if impact.unmeasured_rebalances == impact.rebalances => None,
        Amount::Exact(_) if is_served => Some(keys::PLAN_UNCONSUMED),
        _ => Some(keys::PLAN_UNCONSUMED_AT_LEAST),
    };
    let kills_controller = impact.failovers.contains_key(&Failover::ControllerKilled);
    [
        counted(rebalances, impact.rebalances)
            .map(|message| message.with("seconds", impact.recovery_seconds)),
        unconsumed.map(|key| Message::new(key).with("seconds", impact.unowned_seconds)),
        kills_controller.then(|| Message::new(keys::PLAN_CONTROLLER_KILLED)),
        counted(keys::PLAN_ENDS_ELSEWHERE, u32_of(plan.moved.len())),
        (restarts_or_moves && health.corrupt_groups == 0)
            .then(|| Message::new(keys::PLAN_OFFSETS_CAN_BE_LOST)),
    ]
    .into_iter()
    .flatten()
}

pub(super) fn missing_files(start: &PlanStart) -> Option<Message> {
    Some(match start.gaps.first()? {
        Gap::AssignmentOnly => Message::new(keys::PLAN_MISSING_VOLUME),
        gap if gap.is_damage() => Message::new(keys::PLAN_MISSING_FILES),
        gap => gap.clone().redacted().message(),
    })
}

pub(super) fn missing_activity(groups: &Groups<'_>, active: &Active) -> Option<Message> {
    let key = match active {
        Active::Inferred => keys::PLAN_MISSING_ACTIVITY,
        _ => keys::PLAN_EXCLUDED_ACTIVITY,
    };
    counted(key, groups.doubtful())
}

pub(super) fn missing_partitions(plan: &Plan) -> Option<Message> {
    counted(
        keys::PLAN_MISSING_PARTITIONS,
        plan.bill.unmeasured_rebalances,
    )
}

pub(super) fn consumers_assumption(consumers: &Consumers) -> Message {
    Message::new(keys::PLAN_CONSUMERS)
        .with("count", consumers.count)
        .with("heartbeat", consumers.heartbeat_interval_ms.to_string())
        .with("session", consumers.session_timeout_ms.to_string())
        .with("poll", consumers.max_poll_interval_ms.to_string())
}

fn assumptions(plan: &Plan, changes: &[Change], consumers: &Consumers) -> Vec<Message> {
    let mut all = vec![plan.assumption.clone(), consumers_assumption(consumers)];
    all.extend(counted(keys::PLAN_ASSUME_PARTITIONS, consumers.partitions));
    for assumption in changes
        .iter()
        .filter_map(change_assumption)
        .map(Message::new)
    {
        if !all.contains(&assumption) {
            all.push(assumption);
        }
    }
    all.push(Message::new(keys::PLAN_ASSUME_SETTLED));
    all
}

fn change_assumption(change: &Change) -> Option<Key> {
    Some(match change {
        Change::Restart { how, .. } => match how {
            ShutdownMode::Crash => keys::PLAN_ASSUME_SIGTERM,
            ShutdownMode::Replace => keys::PLAN_ASSUME_REPLACED,
            ShutdownMode::Kill => keys::PLAN_ASSUME_SIGKILL,
            ShutdownMode::Drain => keys::PLAN_ASSUME_DRAIN,
        },
        Change::Down { .. } => keys::PLAN_ASSUME_DOWN,
        Change::Drain { .. } => keys::PLAN_ASSUME_DRAIN,
        Change::Remove { .. } => keys::PLAN_ASSUME_REMOVED,
        Change::Add { .. } | Change::Rule { .. } => return None,
    })
}
