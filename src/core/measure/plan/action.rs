//! The kinds of steps in a plan, which are the same for kaas and Apache Kafka.

use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;

use super::failover::Failover;
use super::{Change, Plan, PlanStep, Start};
use crate::keys;

#[derive(Clone, Copy)]
pub enum StepKind {
    Stop,
    Drain,
    Start,
    Add,
    Remove,
    Rule,
}

impl StepKind {
    /// The stable code, and the description without its arguments.
    pub fn describe(self) -> (&'static str, Message) {
        match self {
            Self::Stop => ("plan-down", keys::PLAN_DOWN.into()),
            Self::Drain => ("plan-drain", keys::PLAN_DRAIN.into()),
            Self::Start => ("plan-back", keys::PLAN_BACK.into()),
            Self::Add => ("plan-add", keys::PLAN_ADD.into()),
            Self::Remove => ("plan-remove", keys::PLAN_REMOVE.into()),
            Self::Rule => ("plan-rule", keys::PLAN_RULE.into()),
        }
    }
}

impl PlanStep {
    #[must_use]
    pub fn is_drain(&self) -> bool {
        self.code == StepKind::Drain.describe().0
    }

    /// Why the failover takes longer than that of another broker.
    #[must_use]
    pub fn delay(&self) -> Option<Message> {
        let mut kinds = self.bill.failovers.keys();
        kinds
            .any(|kind| matches!(kind, Failover::ControllerShutDown | Failover::ControllerKilled))
            .then(|| keys::PLAN_STEP_CONTROLLER.into())
    }
}

impl Start {
    /// The brokers that are draining. A plan's loads do not tell them from those that are down.
    #[must_use]
    pub fn draining(&self) -> Vec<String> {
        let brokers = self.assignment.brokers.iter();
        brokers
            .filter(|broker| broker.health == Health::Draining)
            .map(|broker| broker.id.to_string())
            .collect()
    }
}

impl Plan {
    /// Describes the rule changes with the names that `label` gives to a rule and its variant.
    /// `changes` are those that the plan was made from.
    pub fn label_rules(&mut self, changes: &[Change], label: fn(&str, &str) -> [String; 2]) {
        let mut rule_steps = self.steps.iter_mut().filter(|step| step.brokers.is_empty());
        for change in changes {
            if let Change::Rule { rule, variant } = change
                && let Some(step) = rule_steps.next()
            {
                let [rule, variant] = label(rule, variant);
                step.action =
                    Message::new(keys::PLAN_RULE).with("rule", rule).with("variant", variant);
            }
        }
    }
}
