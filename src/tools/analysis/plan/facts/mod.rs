//! What a planner concludes from its plan. The answer, the verdict and the gates are made from it.

mod proposal;

use std::collections::BTreeSet;

use orrery_measure::answer::{GateStatus, counted};
use orrery_measure::plan::action::StepKind;
use orrery_measure::plan::{Consumers, Plan, PlanStep};
use orrery_model::base::messages::{Key, Message};

use super::gate::Check;
use crate::keys;

pub use self::proposal::Proposal;
pub use orrery_measure::answer::System;

/// The facts about one [`Plan`], which has the numbers that they refer to.
pub struct Facts {
    pub system: System,
    /// The changed rules of kaas, if the plan has any.
    pub proposal: Option<Proposal>,
    pub has_restart: bool,
    /// Whether the ids of brokers are pseudonyms, which must not appear in a command.
    pub hides_brokers: bool,
    /// Whether a step acts on a dedicated controller of Kafka.
    pub has_controller: bool,
    /// The controllers that a step stops without starting them again.
    pub stopped_controllers: Vec<u32>,
    /// The kaas groups that can move, and so lose offsets.
    pub exposed: Vec<String>,
    /// The groups that must not run: those, and all that the steps or `guard` take for exposed.
    pub at_risk: Vec<String>,
    /// Whether one of them may be committing.
    pub is_any_running: bool,
    /// How they can lose them.
    pub risk: Option<Message>,
    /// The transactional ids that can end up on another broker than one of their groups, each with that group.
    pub separated: BTreeSet<(String, String)>,
    /// One for each step of the plan.
    pub step_kinds: Vec<StepKind>,
    /// The conclusion if no group moves and nothing is harmed.
    pub without_moves: Message,
    /// Whether a broker is killed, so that records pause for longer than the figures say.
    pub has_kill: bool,
    /// What the input lacks for a go, most important first.
    pub gaps: Vec<Lack>,
    /// What else could change a go.
    pub caveats: Vec<Lack>,
    /// The further effects, and what the numbers depend on.
    pub notes: Vec<Message>,
    /// One for each limit in the options.
    pub limits: Vec<Check>,
    /// Whether the plan fails unless it may begin at once.
    pub requires_go: bool,
}

/// What a plan cannot know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lack {
    /// The sentence that also suits the page.
    pub text: Message,
    /// The sentence that names the flag which supplies it.
    pub with_flags: Message,
}

impl Lack {
    pub fn new(text: impl Into<Message>) -> Self {
        let text = text.into();
        Self { with_flags: text.clone(), text }
    }

    pub fn counted([text, with_flags]: [Key; 2], count: u32) -> Option<Self> {
        Some(Self { text: counted(text, count)?, with_flags: counted(with_flags, count)? })
    }

    /// The rebalances of groups whose partitions are unknown.
    pub fn unmeasured(plan: &Plan) -> Option<Self> {
        Self::counted(
            [keys::PLAN_NOTE_PARTITIONS, keys::PLAN_MISSING_PARTITIONS],
            plan.bill.unmeasured_rebalances,
        )
    }
}

/// A sentence with the numbers of the moves.
pub fn about_moves(key: Key, plan: &Plan) -> Message {
    Message::new(key)
        .with("touched", plan.touched)
        .with("repeats", plan.moves - plan.touched)
        .with("groups", plan.groups)
        .with("moves", plan.moves)
}

pub fn ends_elsewhere(plan: &Plan) -> Option<Message> {
    counted(keys::PLAN_ENDS_ELSEWHERE, plan.moved.len())
}

pub fn consumers_assumption(consumers: &Consumers) -> Message {
    Message::new(keys::PLAN_CONSUMERS)
        .with("count", consumers.count)
        .with("heartbeat", consumers.heartbeat_interval_ms.to_string())
        .with("session", consumers.session_timeout_ms.to_string())
        .with("poll", consumers.max_poll_interval_ms.to_string())
}

/// Some of the partitions of Kafka's offsets topic.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Partitions {
    pub count: u32,
    pub total: u32,
}

impl Facts {
    /// The limits with this result.
    pub fn checks(&self, status: GateStatus) -> impl Iterator<Item = &Check> {
        self.limits.iter().filter(move |check| check.status == status)
    }

    /// Whether every limit is known to hold.
    pub fn is_within_limits(&self) -> bool {
        self.limits.iter().all(|check| check.status == GateStatus::Passed)
    }

    /// The steps in which brokers start, whether they are new or restarted.
    pub fn starts<'p>(&self, plan: &'p Plan) -> impl Iterator<Item = &'p PlanStep> {
        let steps = plan.steps.iter().zip(&self.step_kinds);
        steps
            .filter(|(_, kind)| matches!(kind, StepKind::Start | StepKind::Add))
            .map(|(step, _)| step)
    }
}

impl Partitions {
    pub fn message(self, key: Key) -> Message {
        Message::new(key).with("count", self.count).with("total", self.total)
    }
}
