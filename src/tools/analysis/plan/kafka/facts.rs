//! The facts about a plan for Apache Kafka.

use orrery_measure::answer::sentence;
use orrery_measure::plan::{Consumers, Plan};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;

use super::availability::FailureSeverity;
use super::steps::Step;
use super::{Action, KafkaPlanner, Prediction};
use crate::evidence::lacking_tables::unread_parts;
use crate::evidence::unchecked::Unchecked;
use crate::keys;
use crate::plan::facts::{Facts, Lack, Partitions, System, about_moves, ends_elsewhere};
use crate::plan::gate::Check;
use crate::plan::{Limit, Metric, PlanOptions};
use crate::redact::{HIDDEN, hide_names};

impl KafkaPlanner<'_> {
    pub(super) fn facts(
        &self,
        prediction: &Prediction,
        options: &PlanOptions,
        redact: bool,
    ) -> Facts {
        let plan = &prediction.plan;
        let lack = |mut check: Unchecked| {
            if let (true, Unchecked::UnreadLine(error)) = (redact, &mut check) {
                hide_names(&mut error.reason);
            }
            check
                .location_mut()
                .filter(|_| redact)
                .into_iter()
                .for_each(|at| at.file = HIDDEN.into());
            Lack::new(check.message())
        };
        let replaced = self.tables.replaced_topics.keys().next().map(|name| {
            Lack::new(Message::new(keys::TABLES_REPLACED_TOPIC).with("topic", shown(name)))
        });
        let unread = Vec::from_iter(unread_parts(self.tables).into_iter().map(lack));
        let min_isr = self
            .tables
            .offsets_topic
            .as_ref()
            .filter(|topic| topic.min_isr.is_none())
            .map(|topic| lack(Unchecked::MinIsr(topic.at.clone())));
        let groups = (!self.tables.has_all_groups).then(|| lack(Unchecked::GroupList));
        let check = |limit: &Limit| {
            let mut missing = Vec::from_iter(replaced.clone());
            missing
                .extend(self.tables.unread.first().cloned().map(Unchecked::UnreadLine).map(lack));
            missing.extend(min_isr.clone().filter(|_| limit.metric.depends_on_service()));
            // Unknown groups matter only if a partition on which they could be is affected.
            let unknown_moves = groups.clone().filter(|_| !prediction.moved.is_empty());
            missing.extend(match limit.metric {
                Metric::Unserved => groups.clone().filter(|_| prediction.unwritable > 0),
                Metric::Unowned | Metric::Recovery if prediction.has_outage() => {
                    Some(Lack::new(keys::TABLES_PLAN_OUTAGE_TIME))
                }
                Metric::Unowned => unknown_moves.or(Lack::unmeasured(plan)),
                Metric::Moved | Metric::Touched | Metric::Recovery => unknown_moves,
            });
            Check::new(*limit, plan, missing)
        };
        let leaders = self
            .partitions(u32_of(prediction.moved.len()))
            .map(|moved| moved.message(keys::TABLES_PLAN_LEADERS));
        let (severity, topics) = prediction.worst();
        let topics = (severity > FailureSeverity::None).then(|| {
            Message::new(keys::TABLES_PLAN_TOPICS).with(
                "topics",
                vec![Message::new(keys::TABLES_TOPICS).with("count", u32_of(topics.len()))],
            )
        });
        let notes = [
            Lack::unmeasured(plan).filter(|_| prediction.unwritable == 0).map(|lack| lack.text),
            leaders.clone().filter(|_| plan.moves > 0).map(sentence),
            ends_elsewhere(plan),
        ];
        Facts {
            system: System::Kafka,
            proposal: None,
            has_restart: self.has_restart,
            hides_brokers: false,
            has_controller: self.steps.iter().any(|step| step.has_controller),
            stopped_controllers: self.stopped_controllers(),
            exposed: Vec::new(),
            at_risk: Vec::new(),
            is_any_running: false,
            risk: None,
            separated: Default::default(),
            step_kinds: self.steps.iter().map(Step::kind).collect(),
            without_moves: topics
                .or(leaders)
                .unwrap_or_else(|| about_moves(keys::PLAN_VERDICT_NONE, plan)),
            has_kill: self.steps.iter().any(|step| step.action == Action::Kill),
            limits: options.limits.iter().map(check).collect(),
            gaps: replaced.iter().chain(&unread).chain(&min_isr).chain(&groups).cloned().collect(),
            caveats: Vec::new(),
            notes: notes
                .into_iter()
                .flatten()
                .chain(self.assumptions(plan, options.consumers))
                .collect(),
            requires_go: options.requires_go.unwrap_or(true),
        }
    }

    fn assumptions(&self, plan: &Plan, consumers: Consumers) -> impl Iterator<Item = Message> {
        let actions =
            self.steps.iter().map(|step| step.action).into_set().into_iter().map(|action| {
                match action {
                    Action::Shutdown => keys::TABLES_PLAN_SHUTDOWN,
                    Action::Kill => keys::TABLES_PLAN_KILL,
                    Action::Demote => keys::TABLES_PLAN_DEMOTE,
                    Action::Start => keys::TABLES_PLAN_START,
                    Action::Add => keys::TABLES_PLAN_ADD,
                    Action::Remove => keys::TABLES_PLAN_REMOVE,
                }
            });
        let consumers = Message::new(keys::TABLES_PLAN_CONSUMERS)
            .with("count", consumers.count)
            .with("heartbeat", consumers.heartbeat_interval_ms.to_string());
        [plan.assumption.clone(), consumers]
            .into_iter()
            .chain(actions.chain([keys::TABLES_PLAN_SCOPE]).map(Message::new))
    }

    fn stopped_controllers(&self) -> Vec<u32> {
        let stops = self.steps.iter().filter(|step| step.action.is_stop() && !step.is_of_restart);
        let ids = stops.flat_map(|step| step.brokers.iter().copied());
        ids.filter(|id| self.controllers.iter().any(|all| all.voters.contains(id))).collect()
    }

    pub(super) fn partitions(&self, count: u32) -> Option<Partitions> {
        let total = self.tables.partition_count().get();
        (count > 0).then_some(Partitions { count, total })
    }
}
