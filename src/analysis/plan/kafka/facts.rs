//! The facts about a plan for Apache Kafka.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;

use super::availability::FailureSeverity;
use super::quorum::QuorumLoss;
use super::steps::Step;
use super::{KafkaPlanner, Prediction};
use crate::evidence::lacking_tables::unread_parts;
use crate::ignore::Field;
use crate::plan::decision::{Objections, Outage, Uncertainty, Veto};
use crate::plan::facts::{Assumption, Effect, Facts, Partitions, System, Warning};
use crate::plan::gate::Check;
use crate::plan::{Consumers, Limit, Metric, PlanOptions};
use crate::verdict::Unchecked;

impl KafkaPlanner<'_> {
    pub(super) fn facts(&self, prediction: &Prediction, options: &PlanOptions) -> Facts {
        let unread = Vec::from_iter(unread_parts(self.tables).into_iter().map(Warning::Tables));
        let mut gaps = Vec::from_iter(self.replaced_topic());
        gaps.extend_from_slice(&unread);
        let objections = self.objections(prediction, !gaps.is_empty());
        gaps.extend(self.missing_min_isr());
        gaps.extend(self.missing_groups());

        let warnings = [
            self.degraded().map(Warning::Degraded),
            self.missing_replicas()
                .filter(|_| self.degraded().is_none()),
            self.missing_controllers(),
            self.running_reassignment(),
            (prediction.unwritable > 0).then_some(Warning::UnwritableTime),
            self.replaced_topic(),
            self.missing_min_isr(),
            self.missing_groups(),
            Warning::unmeasured(&prediction.plan).filter(|_| prediction.unwritable == 0),
        ];
        let mut effects = self.effects(prediction);
        let facts = Facts {
            system: System::Kafka,
            proposal: None,
            has_restart: self.has_restart,
            hides_brokers: false,
            has_controller: self.steps.iter().any(|step| step.has_controller),
            stopped_controllers: self.stopped_controllers(),
            exposed: Vec::new(),
            committing: Vec::new(),
            step_kinds: self.steps.iter().map(Step::kind).collect(),
            headline: effects.next().unwrap_or(Effect::NoMoves),
            effects: effects.collect(),
            warnings: warnings.into_iter().flatten().chain(unread).collect(),
            assumptions: self.assumptions(options.consumers),
            gaps,
            objections,
            limits: Vec::from_iter(
                options
                    .limits
                    .iter()
                    .map(|limit| self.check(prediction, *limit)),
            ),
            requires_go: options.requires_go.unwrap_or(true),
        };
        facts.with_limits_applied()
    }

    /// The effects, worst first.
    fn effects(&self, prediction: &Prediction) -> impl Iterator<Item = Effect> {
        let (plan, moved) = (&prediction.plan, u32_of(prediction.moved.len()));
        let (severity, topics) = prediction.worst();
        let effects = [
            (plan.unserved() > 0).then_some(Effect::Outage(System::Kafka)),
            self.partitions(prediction.unwritable)
                .map(Effect::Unwritable),
            (severity > FailureSeverity::None).then_some(Effect::Topics(u32_of(topics.len()))),
            (plan.moves > 0).then_some(Effect::Moves),
            self.partitions(moved).map(Effect::LeadersChange),
            (plan.bill.recovery_seconds > 0 && prediction.unwritable == 0)
                .then_some(Effect::Recovery),
            (!plan.moved.is_empty()).then_some(Effect::EndsElsewhere),
        ];
        effects.into_iter().flatten()
    }

    fn objections(&self, prediction: &Prediction, has_unused_input: bool) -> Objections {
        let unwritable = self.partitions(prediction.unwritable).map(Veto::Unwritable);
        let uncertainties = [
            has_unused_input.then_some(Uncertainty::Tables),
            self.missing_min_isr().map(|_| Uncertainty::MinIsr),
            self.missing_groups().map(|_| Uncertainty::GroupList),
            self.hold().map(|_| Uncertainty::Hold),
        ];
        let (severity, topics) = prediction.worst();
        let topics =
            (severity >= FailureSeverity::Veto).then_some(Veto::Topics(u32_of(topics.len())));
        Objections {
            veto: Outage::of(&prediction.plan)
                .map(Veto::Outage)
                .or(unwritable)
                .or(topics)
                .or(self.quorum_veto().map(|_| Veto::Quorum)),
            uncertainties: uncertainties.into_iter().flatten().collect(),
        }
    }

    fn assumptions(&self, consumers: Consumers) -> Vec<Assumption> {
        let actions: BTreeSet<_> = self.steps.iter().map(|step| step.action).collect();
        let mut all = vec![
            Assumption::ActiveGroups,
            Assumption::KafkaConsumers(consumers),
        ];
        all.extend(actions.into_iter().map(Assumption::KafkaAction));
        all.push(Assumption::KafkaScope);
        all
    }

    fn check(&self, prediction: &Prediction, limit: Limit) -> Check {
        let unread = self
            .tables
            .unread
            .first()
            .cloned()
            .map(Unchecked::UnreadLine);
        let mut missing = Vec::from_iter(self.replaced_topic());
        missing.extend(unread.map(Warning::Tables));
        if limit.metric.depends_on_service() {
            missing.extend(self.missing_min_isr());
        }
        // Unknown groups matter only if a partition on which they could be is affected.
        let unknown_moves = self
            .missing_groups()
            .filter(|_| !prediction.moved.is_empty());
        missing.extend(match limit.metric {
            Metric::Unserved if prediction.unwritable > 0 => self.missing_groups(),
            Metric::Unserved => None,
            Metric::Unowned | Metric::Recovery if prediction.has_outage() => {
                Some(Warning::UnwritableTime)
            }
            Metric::Unowned => unknown_moves.or(Warning::unmeasured(&prediction.plan)),
            Metric::Moved | Metric::Touched | Metric::Recovery => unknown_moves,
        });
        Check::new(limit, &prediction.plan, missing)
    }

    fn stopped_controllers(&self) -> Vec<u32> {
        let stops = self
            .steps
            .iter()
            .filter(|step| step.action.is_stop() && !step.is_of_restart);
        let ids = stops.flat_map(|step| step.brokers.iter().copied());
        ids.filter(|id| self.controllers.iter().any(|all| all.voters.contains(id)))
            .collect()
    }

    pub(super) fn quorum_veto(&self) -> Option<&QuorumLoss> {
        self.quorum_loss.as_ref().filter(|loss| loss.is_veto())
    }

    /// The first reason why a restart cannot begin now. No replica rejoins the ISR without the controllers.
    pub(super) fn hold(&self) -> Option<Warning> {
        self.missing_controllers()
            .or_else(|| self.missing_replicas())
            .or_else(|| self.running_reassignment())
    }

    fn running_reassignment(&self) -> Option<Warning> {
        self.reassignment.as_ref().map(|_| Warning::Reassignment)
    }

    fn missing_controllers(&self) -> Option<Warning> {
        Some(Warning::MissingControllers(
            self.controller_findings.first()?.message.clone(),
        ))
    }

    fn missing_replicas(&self) -> Option<Warning> {
        let brokers =
            BTreeSet::from_iter(self.holds.iter().filter_map(|one| one.get(Field::Broker)));
        (!self.holds.is_empty())
            .then(|| Warning::MissingReplicas(brokers.into_iter().map(str::to_owned).collect()))
    }

    /// The offsets partitions that lack an in-sync replica before the first step.
    fn degraded(&self) -> Option<Partitions> {
        let rows = self.tables.partitions().iter();
        let degraded = rows.filter(|row| row.is_unwritable() || row.isr.len() < row.replicas.len());
        self.partitions(u32_of(degraded.count()))
    }

    pub(super) fn partitions(&self, count: u32) -> Option<Partitions> {
        let total = self.tables.partition_count().get();
        (count > 0).then_some(Partitions { count, total })
    }

    fn replaced_topic(&self) -> Option<Warning> {
        let is_replaced = self.tables.replaced_topic.is_some();
        is_replaced.then_some(Warning::ReplacedTopic)
    }

    fn missing_min_isr(&self) -> Option<Warning> {
        let topic = self.tables.offsets_topic.as_ref()?;
        let is_missing = topic.min_isr.is_none();
        is_missing.then(|| Warning::Tables(Unchecked::MinIsr(topic.at.clone())))
    }

    fn missing_groups(&self) -> Option<Warning> {
        (!self.tables.has_all_groups).then_some(Warning::Tables(Unchecked::GroupList))
    }
}
