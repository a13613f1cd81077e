//! Assesses a plan for Apache Kafka.

use super::{KafkaPlanner, Outcome};
use crate::answer::Answer;
use crate::plan::answer::{Advice, Assessment, Doubt, Harm};
use crate::plan::decision::Outage;
use crate::plan::facts::Facts;

impl KafkaPlanner<'_> {
    pub(super) fn answer(&self, outcome: &Outcome, facts: &Facts) -> Answer {
        let plan = &outcome.plan;
        let unwritable = self.partitions(outcome.unwritable).map(Harm::Unwritable);
        let replicas = self.under_replicated.clone().map(Doubt::Replicas);
        let doubt = facts.gaps.first().map(Doubt::Input).or(replicas);
        let mut procedure = Vec::new();
        if self.has_restart {
            procedure = Advice::changes(plan, facts, self.has_only_restarts, false);
        }
        let assessment = Assessment {
            plan,
            facts,
            harm: Outage::of(plan).map(Harm::Outage).or(unwritable),
            doubt: doubt.filter(|_| facts.needs_decision()),
            caveats: facts.gaps.iter().chain(&self.under_replicated).collect(),
            has_all_groups: self.tables.has_all_groups,
            has_all_times: outcome.unwritable == 0,
            outage_remedy: self.outage_remedy(),
            procedure,
        };
        assessment.answer()
    }

    fn outage_remedy(&self) -> Advice<'static> {
        if self.degraded().is_some() {
            Advice::SyncReplicas
        } else if self.has_only_restarts && self.steps.iter().all(|step| step.brokers.len() == 1) {
            Advice::AddReplicas
        } else {
            Advice::StopFewerBrokers
        }
    }
}
