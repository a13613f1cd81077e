//! The verdict and the limits of a plan for Apache Kafka.

use std::collections::BTreeSet;

use orrery_input::tables::TableError;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::leadership::Action;
use super::{KafkaPlanner, Outcome};
use crate::keys;
use crate::plan::decision::{self, Decided};
use crate::plan::gate::coverage;
use crate::plan::verdict::{counted, missing_partitions};
use crate::plan::{Gate, Limit, Metric, PlanOptions, Verdict};
use crate::tables::unread;

impl KafkaPlanner<'_> {
    pub(super) fn verdict(&self, outcome: &Outcome, options: &PlanOptions) -> Verdict {
        let plan = &outcome.plan;
        let total = self.tables.partition_count().get();
        let of_partitions =
            |key, count| counted(key, count).map(|message| message.with("total", total));
        let moves = (plan.moves > 0).then(|| {
            Message::new(keys::PLAN_VERDICT)
                .with("touched", plan.touched)
                .with("repeats", plan.moves - plan.touched)
                .with("groups", plan.groups)
                .with("moves", plan.moves)
        });
        let recovery = (plan.bill.recovery_seconds > 0 && outcome.unwritable == 0).then(|| {
            Message::new(keys::TABLES_PLAN_RECOVERY)
                .with("count", plan.bill.rebalances)
                .with("seconds", plan.bill.recovery_seconds)
        });
        let results = [
            counted(keys::TABLES_PLAN_OUTAGE, plan.unserved())
                .map(|outage| outage.with("total", plan.groups)),
            of_partitions(keys::TABLES_PLAN_UNWRITABLE, outcome.unwritable),
            moves,
            of_partitions(keys::TABLES_PLAN_LEADERS, u32_of(outcome.moved.len())),
            recovery,
            counted(keys::PLAN_ENDS_ELSEWHERE, u32_of(plan.moved.len())),
        ];
        let mut results = results.into_iter().flatten();
        let degraded = self
            .tables
            .partitions()
            .iter()
            .filter(|row| row.is_unwritable() || row.isr.len() < row.replicas.len());
        let warnings = [
            of_partitions(keys::TABLES_PLAN_DEGRADED, u32_of(degraded.count())),
            counted(keys::TABLES_PLAN_OUTAGE_TIME, outcome.unwritable),
            self.replaced_topic(),
            self.missing_min_isr(),
            self.missing_groups(),
            missing_partitions(plan).filter(|_| outcome.unwritable == 0),
        ];
        let decided = self.has_restart.then(|| self.decide(outcome));
        let (decision, decision_text) = decided.map(|own| (own.decision, own.text)).unzip();
        Verdict {
            decision,
            decision_text,
            headline: results
                .next()
                .unwrap_or(Message::new(keys::PLAN_VERDICT_NONE)),
            effects: results.collect(),
            warnings: warnings
                .into_iter()
                .flatten()
                .chain(unread(self.tables))
                .collect(),
            assumptions: [plan.assumption.clone()]
                .into_iter()
                .chain(self.assumptions(options))
                .collect(),
        }
    }

    fn decide(&self, outcome: &Outcome) -> Decided {
        let tables = self.tables;
        let unwritable = counted(keys::TABLES_PLAN_NO_GO, outcome.unwritable)
            .map(|message| message.with("total", tables.partition_count().get()));
        let missing = [
            (
                tables.replaced_topic.is_some() || !unread(tables).is_empty(),
                keys::TABLES_PLAN_UNKNOWN_INPUT,
            ),
            (
                self.missing_min_isr().is_some(),
                keys::TABLES_PLAN_UNKNOWN_MIN_ISR,
            ),
            (!tables.has_all_groups, keys::TABLES_PLAN_UNKNOWN_GROUPS),
        ];
        let missing = missing.map(|(applies, key)| applies.then(|| Message::new(key)));
        Decided::new(
            decision::outage(&outcome.plan).or(unwritable),
            coverage(&outcome.plan, missing),
            decision::go(&outcome.plan, false),
        )
    }

    fn assumptions(&self, options: &PlanOptions) -> impl Iterator<Item = Message> {
        let consumers = Message::new(keys::TABLES_PLAN_CONSUMERS)
            .with("count", options.consumers.count)
            .with(
                "heartbeat",
                options.consumers.heartbeat_interval_ms.to_string(),
            );
        let actions: BTreeSet<_> = self.steps.iter().map(|step| step.action).collect();
        let of_actions = actions.into_iter().map(|action| match action {
            Action::Shutdown => keys::TABLES_PLAN_SHUTDOWN,
            Action::Kill => keys::TABLES_PLAN_KILL,
            Action::Demote => keys::TABLES_PLAN_DEMOTE,
            Action::Start => keys::TABLES_PLAN_START,
            Action::Add => keys::TABLES_PLAN_ADD,
            Action::Remove => keys::TABLES_PLAN_REMOVE,
        });
        let rest = of_actions
            .chain([keys::TABLES_PLAN_SCOPE])
            .map(Message::new);
        [consumers].into_iter().chain(rest)
    }

    /// Unknown groups matter only if a partition on which they could be is affected.
    pub(super) fn gate(&self, outcome: &Outcome, limit: Limit) -> Gate {
        let plan = &outcome.plan;
        let unknown_moves = self.missing_groups().filter(|_| !outcome.moved.is_empty());
        let missing = match limit.metric {
            Metric::NoGo => return Gate::of_decision(self.decide(outcome)),
            Metric::Unserved => self.missing_groups().filter(|_| outcome.unwritable > 0),
            Metric::Unowned | Metric::Recovery if outcome.unwritable > 0 => {
                Some(Message::new(keys::TABLES_PLAN_OUTAGE_TIME))
            }
            Metric::Unowned => unknown_moves.or_else(|| missing_partitions(plan)),
            Metric::Moved | Metric::Touched | Metric::Recovery => unknown_moves,
        };
        let needs_service = !matches!(limit.metric, Metric::Moved | Metric::Touched);
        let min_isr = self.missing_min_isr().filter(|_| needs_service);
        let unread = self.tables.unread.first().map(TableError::message);
        let missing = [self.replaced_topic(), unread, min_isr, missing];
        Gate::new(limit, limit.metric.of(plan), coverage(plan, missing))
    }

    pub(super) fn replaced_topic(&self) -> Option<Message> {
        self.tables
            .replaced_topic
            .as_ref()
            .map(|_| Message::new(keys::TABLES_REPLACED_TOPIC))
    }

    pub(super) fn missing_min_isr(&self) -> Option<Message> {
        self.tables.offsets_topic.as_ref()?.missing_min_isr()
    }

    pub(super) fn missing_groups(&self) -> Option<Message> {
        (!self.tables.has_all_groups).then(|| Message::new(keys::TABLES_NEEDS_LIST))
    }
}
