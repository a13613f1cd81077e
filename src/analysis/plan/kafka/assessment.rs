//! Assesses a plan for Apache Kafka.

use super::{KafkaPlanner, Outcome};
use crate::answer::Answer;
use crate::plan::answer::{Advice, Assessment, Doubt, Harm};
use crate::plan::decision::Outage;
use crate::plan::facts::{Facts, System};

impl KafkaPlanner<'_> {
    pub(super) fn answer(&self, outcome: &Outcome, facts: &Facts) -> Answer {
        let plan = &outcome.plan;
        let unwritable = self.partitions(outcome.unwritable).map(Harm::Unwritable);
        let gap = facts.gaps.first().filter(|_| facts.needs_decision());
        let mut procedure = Vec::new();
        if self.has_restart {
            procedure = vec![
                Advice::Copy(System::Kafka),
                Advice::change(plan, facts, self.is_one_restart, false),
                Advice::WaitForReplicas,
                Advice::Compare(System::Kafka),
            ];
        }
        let assessment = Assessment {
            plan,
            facts,
            harm: Outage::of(plan).map(Harm::Outage).or(unwritable),
            doubt: gap.map(Doubt::Input),
            caveats: facts.gaps.iter().collect(),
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
        } else if self.is_one_restart && self.steps.iter().all(|step| step.brokers.len() == 1) {
            Advice::AddReplicas
        } else {
            Advice::StopFewerBrokers
        }
    }
}
