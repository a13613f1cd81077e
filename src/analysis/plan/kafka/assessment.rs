//! Assesses a plan for Apache Kafka.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use super::availability::Bearing;
use super::{Action, KafkaPlanner, Outcome};
use crate::answer::{Answer, sentence, then};
use crate::keys;
use crate::plan::answer::{Advice, Assessment, Doubt, Harm};
use crate::plan::decision::Outage;
use crate::plan::facts::Facts;
use crate::tables::replicas::State;
use crate::verdict::listing;
use crate::wording::{counted, listed_partitions};

/// The answer names this many topics, and the partitions of this many steps. The other steps are notes.
const SHOWN: usize = 3;

impl KafkaPlanner<'_> {
    pub(super) fn answer(&self, outcome: &Outcome, facts: &Facts) -> Answer {
        let (plan, (bearing, topics)) = (&outcome.plan, outcome.worst());
        let about = |key| {
            let conclusion = Message::new(key)
                .with("count", u32_of(topics.len()))
                .with("items", first_few(&topics, SHOWN));
            let readers = listing(keys::TABLES_PLAN_READERS, &outcome.readers);
            (
                conclusion,
                readers.unwrap_or(keys::TABLES_PLAN_NO_READERS.into()),
            )
        };
        let unwritable = self.partitions(outcome.unwritable).map(Harm::Unwritable);
        let of_offsets = Outage::of(plan).map(Harm::Outage).or(unwritable);
        let harm = match bearing {
            Bearing::Loss => Some(Harm::Topics(about(keys::TABLES_PLAN_LOSS))),
            Bearing::Veto => of_offsets.or(Some(Harm::Topics(about(keys::TABLES_PLAN_VETO)))),
            Bearing::Condition | Bearing::None => of_offsets,
        };
        let interruption = (bearing == Bearing::Condition).then(|| {
            (
                about(keys::TABLES_PLAN_CONDITION),
                Advice::AddReplicasOrAccept,
            )
        });
        let (condition, remedy) = interruption.or_else(|| self.stranded()).unzip();
        let mut procedure = Vec::from_iter(remedy);
        if self.has_restart {
            procedure.extend(Advice::changes(plan, facts, self.has_only_restarts, false));
        }
        let hold = self.hold();
        let doubt = hold
            .clone()
            .map(Doubt::Hold)
            .or(facts.gaps.first().map(Doubt::Input));
        let assessment = Assessment {
            plan,
            facts,
            harm,
            condition,
            doubt: doubt.filter(|_| facts.needs_decision()),
            caveats: facts.gaps.iter().chain(&hold).collect(),
            has_all_groups: self.tables.has_all_groups,
            has_all_times: !outcome.has_outage(),
            outage_remedy: self.outage_remedy(),
            procedure,
        };
        let (mut answer, mut steps) = (assessment.answer(), outcome.describe_steps());
        answer.limits.splice(..0, steps.by_ref().take(SHOWN));
        answer.notes.splice(..0, steps);
        if !self.replicas.is_complete {
            answer.limits.push(keys::TABLES_PLAN_OTHER_TOPICS.into());
        }
        answer
    }

    /// The condition of a removal that leaves replicas behind.
    fn stranded(&self) -> Option<((Message, Message), Advice<'static>)> {
        let removals = self
            .steps
            .iter()
            .filter(|step| step.action == Action::Remove);
        let removed = Vec::from_iter(removals.flat_map(|step| &step.brokers));
        let replicas = self
            .replicas
            .partitions
            .iter()
            .flat_map(|one| &one.row.replicas);
        let risk = counted(
            keys::TABLES_PLAN_STRANDED,
            replicas.filter(|id| removed.contains(id)).count(),
        )?;
        Some((
            (risk, keys::TABLES_PLAN_REASON_STRANDED.into()),
            Advice::MoveReplicas,
        ))
    }

    fn outage_remedy(&self) -> Advice<'static> {
        let mut steps = self.steps.iter();
        if steps.clone().any(|step| step.action == Action::Remove) {
            Advice::MoveReplicas
        } else if !self.holds.is_empty() {
            Advice::SyncReplicas
        } else if steps.all(|step| step.brokers.len() == 1)
            && (self.has_only_restarts || !self.has_restart)
        {
            Advice::AddReplicas
        } else {
            Advice::StopFewerBrokers
        }
    }
}

impl Outcome {
    /// Says which partitions each step makes unavailable.
    fn describe_steps(&self) -> impl Iterator<Item = Message> {
        let steps = self.plan.steps.iter().zip(&self.unavailable);
        steps.filter_map(|(step, all)| {
            let lists = [State::Lost, State::Offline, State::BelowMinIsr].map(|state| {
                let own = all
                    .iter()
                    .filter(|one| one.state == state && one.bearing > Bearing::None);
                let items = listed_partitions(own.map(|one| (&*one.topic, one.partition)));
                Message::new(keys::TABLES_PLAN_PARTITIONS)
                    .with("state", <&str>::from(state))
                    .naming("items", items)
            });
            let lists = lists.into_iter().flatten().reduce(then)?;
            Some(then(sentence(step.action.clone()), lists))
        })
    }
}
