//! Redacts a plan and the facts of its answer.

use orrery_measure::plan::Load;
use orrery_model::base::collect::Collect;

use super::facts::Facts;
use super::{PlanStart, Rollout};
use crate::redact::Redaction;
use crate::registry;
use crate::remedy::Remedy;

impl Redaction {
    /// Redacts a plan. Brokers and groups that are not in the volume get new pseudonyms.
    pub fn plan(&mut self, rollout: &mut Rollout) {
        let plan = &mut rollout.plan;
        let groups = plan.steps.iter().flat_map(|step| &step.moved);
        self.add("group", groups.map(|moved| moved.group_id.to_string()).collect::<Vec<_>>());
        self.add(
            "broker",
            plan.steps
                .iter()
                .flat_map(|step| &step.load)
                .map(|load| load.broker.to_string())
                .collect::<Vec<_>>(),
        );
        self.moves(&mut plan.moved);
        self.loads(&mut plan.load);
        for step in &mut plan.steps {
            self.message(&mut step.action);
            for broker in &mut step.brokers {
                self.replace(broker);
            }
            self.moves(&mut step.moved);
            self.loads(&mut step.load);
        }
        let gates = rollout
            .gates
            .iter_mut()
            .flat_map(|gate| gate.coverage.messages_mut().chain([&mut gate.text]));
        gates.for_each(|text| self.message(text));
        if let Some(order) = &mut rollout.order {
            self.message(&mut order.text);
            for broker in &mut order.brokers {
                self.replace(broker);
            }
        }
    }

    fn loads(&self, loads: &mut [Load]) {
        for load in loads {
            load.broker = self.pseudonym(&load.broker);
        }
    }

    /// Redacts all that the answer of a plan for kaas takes names from, except the plan.
    pub(crate) fn plan_inputs(&self, start: &mut PlanStart, facts: &mut Facts) {
        facts.hides_brokers = true;
        for problem in &mut start.problems {
            self.finding(problem);
            // These steps can have entries of `--ignore` with real names.
            if problem.kind == registry::BROKER_NOT_BACK {
                problem.repair = Some(vec![Remedy::CheckPods.step()]);
            }
        }
        facts.exposed.iter_mut().chain(&mut facts.at_risk).for_each(|id| self.replace(id));
        let pairs = facts.separated.iter();
        facts.separated = pairs.map(|(id, group)| (self.name(id), self.name(group))).into_set();
        for lack in facts
            .limits
            .iter_mut()
            .flat_map(|check| &mut check.missing)
            .chain(&mut facts.gaps)
            .chain(&mut facts.caveats)
        {
            self.message(&mut lack.text);
            self.message(&mut lack.with_flags);
        }
    }
}
