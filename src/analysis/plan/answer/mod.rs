//! The answer of a plan. Each planner makes an [`Assessment`], from which the rest follows.

mod costs;
mod gated;
pub(super) mod kaas;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use super::decision::brokers_out_of_service;
use super::{Decision, Gate, GateStatus, Metric, Plan, Verdict};
use crate::answer::{Answer, Step, Tone, sentence};
use crate::keys;

const BROKERS_SHOWN: usize = 12;

/// The sentences of a verdict that name a flag or a command, and those that suit the page too.
const WITHOUT_FLAGS: [(Key, Key); 8] = [
    (keys::PLAN_IF_REPLACED, keys::PLAN_NOTE_REPLACED),
    (keys::PLAN_MISSING_ACTIVITY, keys::PLAN_NOTE_INACTIVE),
    (keys::PLAN_EXCLUDED_ACTIVITY, keys::PLAN_NOTE_EXCLUDED),
    (keys::PLAN_MISSING_PARTITIONS, keys::PLAN_NOTE_PARTITIONS),
    (keys::PLAN_FINDINGS, keys::PLAN_NOTE_FINDINGS),
    (keys::PLAN_FROZEN_BROKER, keys::PLAN_NOTE_FROZEN),
    (keys::PLAN_INACTIVE_BROKER, keys::PLAN_NOTE_NO_COMMITS),
    (keys::PLAN_MISSING_FILES, keys::PLAN_NOTE_FILES),
];

/// What a planner knows beside its plan and its verdict. It disregards the limits.
pub(super) struct Assessment {
    /// The worst effect on consumers, and its reason.
    pub harm: Option<(Message, Message)>,
    /// Why the input does not show that the plan is safe.
    pub doubt: Option<Message>,
    /// The warnings of the verdict that could change a conclusion without harm or doubt.
    pub limits: Vec<Message>,
    /// Whether the counts cover every group.
    pub has_all_groups: bool,
    /// Whether the times are known, and not only lower bounds.
    pub has_all_times: bool,
    /// What to do first. It applies even if the plan exceeds a limit.
    pub preparation: Vec<Step>,
    /// How to make the changes. Empty if they cause an outage.
    pub rollout: Vec<Step>,
}

impl Assessment {
    pub fn answer(self, plan: &Plan, verdict: &Verdict, gates: &[Gate]) -> Answer {
        let decision = match (&self.harm, &self.doubt) {
            (Some(_), _) => Decision::NoGo,
            (None, Some(_)) => Decision::Unknown,
            (None, None) => Decision::Go,
        };
        let states_recovery = decision == Decision::Go
            && self.has_all_times
            && plan.moves > 0
            && plan.bill.recovery_seconds > 0;
        let mut answer = match self.harm.clone() {
            Some((effect, reason)) => Answer {
                reason: Some(reason),
                ..Answer::new(Tone::Error, effect)
            },
            None => self.without_harm(plan, verdict, states_recovery),
        };
        answer.costs = costs::of(plan, &self, states_recovery);
        answer.steps = self.preparation;
        let has_step = |key| answer.steps.iter().any(|step| step.text.key == key);
        let lacks_input = has_step(keys::PLAN_DO_WHOLE_INPUT);
        let plans_again = lacks_input || has_step(keys::PLAN_DO_RESOLVE);
        // A gate on the decision passes or fails with it.
        let holds =
            |gate: &Gate| gate.status == GateStatus::Passed || gate.limit.metric == Metric::NoGo;
        let can_proceed = !self.rollout.is_empty()
            && decision != Decision::NoGo
            && !plans_again
            && gates.iter().all(holds);
        if can_proceed {
            answer.steps.extend(self.rollout);
        } else if decision == Decision::NoGo && !self.rollout.is_empty() && !plans_again {
            answer.steps.push(Step::new(keys::PLAN_DO_AGAIN));
        }
        if decision == Decision::NoGo && lacks_input {
            answer.limits.extend(self.doubt.as_ref().map(without_flags));
        }
        if decision == Decision::Go {
            answer.limits = self.limits.iter().map(without_flags).collect();
        }
        answer.notes = notes(verdict, &answer, can_proceed);
        let decided = match verdict.decision {
            Some(_) => with_decision(decision, answer.conclusion.clone()),
            None => answer.conclusion.clone(),
        };
        gated::apply(answer, decided, decision, gates)
    }

    fn without_harm(&self, plan: &Plan, verdict: &Verdict, states_recovery: bool) -> Answer {
        let moves = match states_recovery {
            true => keys::PLAN_ANSWER_RECOVERY,
            false => keys::PLAN_ANSWER_MOVES,
        };
        let effect = match plan.moves {
            0 => verdict.headline.clone(),
            _ => Message::new(moves)
                .with("touched", plan.touched)
                .with("groups", plan.groups)
                .with("seconds", plan.bill.recovery_seconds),
        };
        let mut effects = verdict.effects.iter();
        let delay = effects.find(|effect| effect.key == keys::PLAN_CONTROLLER_KILLED);
        let served =
            Message::new(keys::PLAN_REASON_SERVED).with("count", brokers_out_of_service(plan));
        let (tone, reason) = match (&self.doubt, verdict.decision) {
            (Some(doubt), _) => (Tone::Warning, without_flags(doubt)),
            (None, Some(_)) => (Tone::Ok, delay.cloned().unwrap_or(served)),
            (None, None) => (Tone::Neutral, delay.cloned().unwrap_or(served)),
        };
        Answer {
            reason: Some(reason),
            ..Answer::new(tone, effect)
        }
    }
}

fn with_decision(decision: Decision, effect: Message) -> Message {
    let key = match decision {
        Decision::Go => keys::PLAN_ANSWER_GO,
        Decision::NoGo => keys::PLAN_ANSWER_NO_GO,
        Decision::Unknown => keys::PLAN_ANSWER_UNKNOWN,
    };
    Message::new(key).with("rest", vec![effect])
}

fn without_flags(message: &Message) -> Message {
    let mut message = message.clone();
    if let Some((_, key)) = WITHOUT_FLAGS.iter().find(|(key, _)| *key == message.key) {
        message.key = *key;
    }
    message
}

/// What the verdict says and the other parts of the answer do not.
fn notes(verdict: &Verdict, answer: &Answer, can_proceed: bool) -> Vec<Message> {
    let effects = verdict
        .effects
        .iter()
        .filter_map(|effect| match effect.key {
            key if key == keys::TABLES_PLAN_LEADERS => Some(sentence(effect.clone())),
            key if key == keys::PLAN_OFFSETS_CAN_BE_LOST => (!can_proceed).then(|| effect.clone()),
            key => [
                keys::PLAN_CONTROLLER_KILLED,
                keys::PLAN_ENDS_ELSEWHERE,
                keys::PLAN_IF_REPLACED,
            ]
            .contains(&key)
            .then(|| without_flags(effect)),
        });
    let is_said = |key: Key| match key == keys::PLAN_CORRUPT_OFFSETS {
        true => answer.conclusion.key == keys::PLAN_ANSWER_OFFSETS,
        false => [keys::PLAN_MISSING_OUTAGE, keys::TABLES_PLAN_OUTAGE_TIME].contains(&key),
    };
    let warnings = verdict.warnings.iter().filter(|own| !is_said(own.key));
    warnings
        .map(without_flags)
        .chain(effects)
        .chain(verdict.assumptions.iter().cloned())
        .filter(|note| answer.reason.as_ref() != Some(note) && !answer.limits.contains(note))
        .collect()
}

/// The effect of the first step that leaves the most groups unserved, and `reason` with its action.
pub(super) fn outage(plan: &Plan, reason: Key) -> Option<(Message, Message)> {
    let count = Some(plan.unserved()).filter(|count| *count > 0)?;
    let mut steps = (1_u32..).zip(&plan.steps);
    let (number, step) = steps.find(|(_, step)| step.unserved == count)?;
    let effect = Message::new(keys::PLAN_ANSWER_OUTAGE)
        .with("count", count)
        .with("groups", plan.groups)
        .with("step", number);
    let reason = Message::new(reason).with("action", vec![step.action.clone()]);
    Some((effect, reason))
}

/// The instruction for the changes themselves. With `is_restart`, the plan does nothing else.
pub(super) fn change_step(plan: &Plan, is_restart: bool) -> Step {
    if !is_restart {
        let changes = Message::new(keys::PLAN_DO_CHANGES).with("count", u32_of(plan.steps.len()));
        return Step::new(changes);
    }
    let starts = plan.steps.iter();
    let starts = starts.filter(|step| step.code == keys::PLAN_BACK.id);
    let batch = starts.clone().map(|step| step.brokers.len()).max();
    let brokers = starts.flat_map(|step| &step.brokers);
    let restart = Message::new(keys::PLAN_DO_RESTART)
        .with("count", u32_of(brokers.clone().count()))
        .with("batch", u32_of(batch.unwrap_or(1)))
        .with("brokers", first_few(brokers, BROKERS_SHOWN));
    Step::new(restart)
}

/// The step after each change. BEFORE and AFTER stand for two copies, and `flags` begins with a blank.
pub(super) fn check_step(text: Key, flags: &str) -> Step {
    Step::new(text).running(format!(
        "kaas-orrery diff BEFORE AFTER --fail-on worse{flags}"
    ))
}
