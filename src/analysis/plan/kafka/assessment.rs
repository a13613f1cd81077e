//! Assesses a plan for Apache Kafka.

use orrery_model::base::messages::Message;

use super::{KafkaPlanner, Outcome};
use crate::answer::Step;
use crate::keys;
use crate::plan::answer::{Assessment, change_step, check_step, outage};
use crate::plan::verdict::counted;
use crate::plan::{Metric, PlanOptions, Verdict};
use crate::tables::unread;
use crate::volume::describe_offsets_topic;

impl KafkaPlanner<'_> {
    pub(super) fn assess(
        &self,
        outcome: &Outcome,
        verdict: &Verdict,
        options: &PlanOptions,
    ) -> Assessment {
        let plan = &outcome.plan;
        let unwritable = counted(keys::TABLES_PLAN_UNWRITABLE, outcome.unwritable).map(|effect| {
            let effect = effect.with("total", self.tables.partition_count().get());
            (effect, Message::new(keys::TABLES_PLAN_REASON_UNWRITABLE))
        });
        let harm = outage(plan, keys::TABLES_PLAN_REASON_OUTAGE).or(unwritable);
        let mut limits = options.limits.iter();
        let decides = self.has_restart || limits.any(|limit| limit.metric == Metric::NoGo);
        let doubts = (self.replaced_topic().into_iter())
            .chain(unread(self.tables))
            .chain(self.missing_min_isr())
            .chain(self.missing_groups());
        let doubts = Vec::from_iter(doubts);
        let mut warnings = verdict.warnings.iter();
        let is_degraded = warnings.any(|warning| warning.key == keys::TABLES_PLAN_DEGRADED);
        let in_sync = |key| {
            Step::new(key).running(describe_offsets_topic() + " --under-replicated-partitions")
        };
        let is_one_at_a_time =
            self.is_one_restart && plan.steps.iter().all(|step| step.brokers.len() == 1);
        let (preparation, rollout) = match (&harm, is_degraded) {
            (Some(_), true) => (vec![in_sync(keys::TABLES_PLAN_DO_SYNC)], Vec::new()),
            (Some(_), false) => {
                let key = match is_one_at_a_time {
                    true => keys::TABLES_PLAN_DO_REPLICAS,
                    false => keys::TABLES_PLAN_DO_FEWER,
                };
                (vec![Step::new(key)], Vec::new())
            }
            (None, _) if decides && !doubts.is_empty() => {
                (vec![Step::new(keys::PLAN_DO_WHOLE_INPUT)], Vec::new())
            }
            (None, _) if !self.has_restart => (Vec::new(), Vec::new()),
            (None, _) => (
                Vec::new(),
                vec![
                    Step::new(keys::TABLES_PLAN_DO_COPY),
                    change_step(plan, self.is_one_restart),
                    Step::new(keys::TABLES_PLAN_DO_WAIT).running(describe_offsets_topic()),
                    check_step(keys::TABLES_PLAN_DO_CHECK, ""),
                ],
            ),
        };
        Assessment {
            harm,
            doubt: doubts.first().filter(|_| decides).cloned(),
            limits: doubts,
            has_all_groups: self.tables.has_all_groups,
            has_all_times: outcome.unwritable == 0,
            preparation,
            rollout,
        }
    }
}
