//! What a plan for Apache Kafka would harm, and the steps that carry it out.

use crate::compose::{FACTS_MAX, Situation};
use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{Election, System, counted, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;
use orrery_model::base::sort::Sort;

use super::availability::{Cause, FailureSeverity, Unavailable};
use super::quorum::{QuorumLoss, VotersLeft};
use super::{Action, KafkaPlanner, Prediction};
use crate::evidence::replicas::{Partition, State};
use crate::ignore::Field;
use crate::plan::decision::Outage;
use crate::plan::facts::Facts;
use crate::plan::judgement::{Assessment, Judged};
use crate::plan::procedure::Method;
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listing;
use crate::wording::{listed, listed_partitions};
use crate::{keys, registry};

/// The conclusion names this many topics.
const SHOWN: usize = 3;
/// Worst first.
const STATES: [State; 3] = [State::Lost, State::Offline, State::BelowMinIsr];

impl KafkaPlanner<'_> {
    pub(super) fn judge(
        &self,
        prediction: &Prediction,
        facts: &Facts,
        existing: &[Problem],
    ) -> Judged {
        let (plan, voters_left) = (&prediction.plan, self.voters_left());
        let mut foreseen = self.foreseen(prediction);
        for risk in foreseen.iter_mut().filter(|one| one.standing == Standing::Risked) {
            risk.subjects_mut().retain(|subject| !self.accepted.contains(subject));
            if risk.subjects().is_empty() {
                risk.standing = Standing::Changed;
            }
        }
        let has = |kind| foreseen.iter().any(|one| one.kind == kind);
        let is_interrupted = prediction.worst().0 == FailureSeverity::Condition;
        let remedy = is_interrupted
            .then_some(Remedy::AddReplicasOrAccept)
            .or(has(registry::REPLICAS_LEFT).then_some(Remedy::MoveReplicas));
        let mut procedure =
            Vec::from_iter(remedy.filter(|_| self.can_reassign() && plan.load.len() > 1));
        procedure.extend(voters_left.as_ref().map(VotersLeft::remedy));
        procedure.extend(self.has_restart.then(|| match self.has_only_restarts {
            true => Remedy::restart(plan, facts, self.method()),
            false => Remedy::change(plan, facts, false),
        }));
        let lacks = |kind| existing.iter().any(|one| one.kind == kind);
        let assessment = Assessment {
            version: RunningVersion::ANY,
            plan,
            facts,
            foreseen,
            existing: existing.iter().collect(),
            has_file_times: true,
            has_all_groups: self.tables.has_all_groups,
            has_all_times: !prediction.has_outage() && !lacks(registry::QUORUM_LOST),
            remedies: self.remedies(prediction),
            procedure,
        };
        let mut judged = assessment.judge();
        let Situation { own: answer, coverage, .. } = &mut judged.situation;
        answer.notes.splice(..0, further_steps(&assessment.foreseen));
        answer.reason = prediction.reason().into_iter().chain(answer.reason.take()).reduce(then);
        answer
            .limits
            .extend((!self.replicas.is_complete).then(|| keys::TABLES_PLAN_OTHER_TOPICS.into()));
        let keeps_quorum =
            self.controllers.is_some() && self.quorum_loss.is_none() && voters_left.is_none();
        coverage.read.extend(
            (keeps_quorum && assessment.is_go()).then(|| keys::TABLES_PLAN_QUORUM_KEPT.into()),
        );
        (if assessment.is_go() { &mut answer.limits } else { &mut answer.notes })
            .extend_from_slice(&self.unseen);
        if assessment.can_proceed() && !facts.has_controller {
            let ids = listed(&self.replicas.dedicated_controllers);
            (answer.limits).extend(Message::new(keys::TABLES_PLAN_DEDICATED).naming("items", ids));
        }
        judged
    }

    /// The moves of the plan assume that a restarted broker leads its partitions again before the next step.
    fn method(&self) -> Method {
        let restarted = || self.steps.iter().flat_map(|step| &step.brokers);
        let has_broker = restarted().any(|id| self.replicas.brokers.contains(id));
        let election = if !has_broker || self.replicas.brokers.len() == 1 {
            Election::None
        } else if self.stuck.iter().all(Vec::is_empty) {
            Election::Required
        } else {
            Election::Partial
        };
        let leader = self.controllers.as_ref().map(|all| &all.leader);
        let has_others = restarted().any(|id| Some(id) != leader);
        Method::Own {
            election,
            ends_with_leader: has_others && restarted().next_back() == leader,
            unseen: restarted().filter(|id| !self.leaves_sign(**id)).map(u32::to_string).collect(),
        }
    }

    /// `guard` sees that a broker has restarted if it no longer leads the offsets partitions that prefer it.
    fn leaves_sign(&self, id: u32) -> bool {
        let mut led = self.tables.partitions().iter().filter(|row| row.leader == Some(id));
        led.clone().all(|row| row.successor().is_some())
            && led.any(|row| row.replicas.first() == Some(&id))
    }

    fn remedies(&self, prediction: &Prediction) -> Vec<Remedy<'static>> {
        let mut all = Vec::from_iter(self.quorum_loss.as_ref().and_then(QuorumLoss::remedy));
        all.extend(prediction.remedies());
        // The running reassignment may be the remedy.
        if !self.can_reassign() && all.iter().any(Remedy::changes_replication) {
            all.retain(|one| !one.changes_replication());
            all.push(Remedy::PlanAgain(System::Kafka));
        }
        all.dedup_by(|one, other| {
            matches!((one, other), (Remedy::PlanAgain(_), Remedy::PlanAgain(_)))
        });
        all
    }

    /// Kafka's tool refuses a reassignment while another is running.
    fn can_reassign(&self) -> bool {
        !self.replicas.partitions.iter().any(Partition::is_being_reassigned)
    }

    /// Lost partitions come first, because their loss is permanent.
    fn foreseen(&self, prediction: &Prediction) -> Vec<Problem> {
        let plan = &prediction.plan;
        let outage =
            Outage::of(plan).map(|outage| outage.problem(plan, keys::TABLES_PLAN_REASON_OUTAGE));
        let unwritable = self.partitions(prediction.unwritable).map(|partitions| {
            Problem::of(
                registry::COMMITS_FAIL,
                Standing::Foreseen,
                partitions.message(keys::TABLES_PLAN_REASON_UNWRITABLE),
            )
            .headed(keys::TABLES_PLAN_UNWRITABLE)
            .about([])
        });
        let [lost, offline, below] = STATES.map(|state| prediction.problems(state));
        let others = [
            self.stranded(),
            self.quorum_loss.as_ref().map(QuorumLoss::problem),
            self.voters_left().as_ref().map(VotersLeft::problem),
        ];
        // A harm has room for a few facts, which must show both states.
        let mut in_turns = Vec::from_iter(
            [offline, below].into_iter().flat_map(|own| own.into_iter().enumerate()),
        );
        in_turns.order_by_key(|(turn, _)| *turn);
        [
            lost,
            Vec::from_iter(outage.or(unwritable)),
            in_turns.into_iter().map(|(_, problem)| problem).collect(),
            others.into_iter().flatten().collect(),
        ]
        .concat()
    }

    /// The loss of the quorum is graver, and stands in for this.
    fn voters_left(&self) -> Option<VotersLeft> {
        VotersLeft::find(self.controllers.as_ref()?, &self.steps)
            .filter(|_| self.quorum_loss.is_none())
    }

    /// The replicas on the brokers that the plan removes.
    fn stranded(&self) -> Option<Problem> {
        let removals = self.steps.iter().filter(|step| step.action == Action::Remove);
        let removed = Vec::from_iter(removals.flat_map(|step| &step.brokers));
        let replicas = self.replicas.partitions.iter().flat_map(|one| &one.row.replicas);
        let risk = counted(
            keys::TABLES_PLAN_STRANDED,
            replicas.filter(|id| removed.contains(id)).count(),
        )?;
        Some(
            Problem::of(
                registry::REPLICAS_LEFT,
                Standing::Risked,
                keys::TABLES_PLAN_REASON_STRANDED,
            )
            .headed_by(risk),
        )
    }
}

impl Prediction {
    /// A remedy for each cause of a no-go.
    fn remedies(&self) -> Vec<Remedy<'static>> {
        let of_cause = |cause: &Cause| match cause {
            Cause::Removal => vec![Remedy::MoveReplicas],
            Cause::OutOfSync => vec![Remedy::PlanAgain(System::Kafka)],
            Cause::SeveralDown => vec![Remedy::StopFewerBrokers],
            Cause::TooFewReplicas if self.causes.contains(&Cause::OnlyReplica) => Vec::new(),
            Cause::TooFewReplicas => vec![Remedy::AddReplicas, Remedy::OrLowerMinIsr],
            Cause::OnlyReplica => vec![Remedy::AddReplicas],
        };
        self.causes.iter().flat_map(of_cause).collect()
    }

    /// The partitions that get this state, by step. Those of `__consumer_offsets` count only if they are lost.
    fn failures(&self, state: State) -> impl Iterator<Item = (&Message, Vec<&Unavailable>)> {
        let steps = self.plan.steps.iter().zip(&self.unavailable);
        steps.filter_map(move |(step, all)| {
            let is_own =
                |one: &&Unavailable| one.state == state && one.severity > FailureSeverity::None;
            let own = Vec::from_iter(all.iter().filter(is_own));
            (!own.is_empty()).then_some((&step.action, own))
        })
    }

    /// The headline about the topics that fare worst.
    fn headline(&self) -> Message {
        let (severity, topics) = self.worst();
        let key = match severity {
            FailureSeverity::Loss => keys::TABLES_PLAN_LOSS,
            FailureSeverity::Veto => keys::TABLES_PLAN_VETO,
            FailureSeverity::Condition | FailureSeverity::None => keys::TABLES_PLAN_CONDITION,
        };
        Message::new(key)
            .with("count", u32_of(topics.len()))
            .with("items", first_few(&topics, SHOWN))
    }

    /// Why partitions fail, and whom that affects.
    fn reason(&self) -> Option<Message> {
        let causes = self
            .causes
            .iter()
            .map(|cause| Message::new(keys::TABLES_PLAN_CAUSE).with("cause", <&str>::from(cause)));
        let readers = listing(keys::TABLES_PLAN_READERS, &self.readers)
            .unwrap_or(keys::TABLES_PLAN_NO_READERS.into());
        causes.chain((self.worst().0 > FailureSeverity::None).then_some(readers)).reduce(then)
    }

    /// One problem for each step that leaves partitions in this state.
    fn problems(&self, state: State) -> Vec<Problem> {
        let kind = match state {
            State::Lost => registry::PARTITION_LOST,
            State::Offline => registry::PARTITION_OFFLINE,
            State::BelowMinIsr => registry::BELOW_MIN_ISR,
        };
        let problem = |(action, own): (_, Vec<&Unavailable>)| {
            let is_veto = own.iter().any(|one| one.severity >= FailureSeverity::Veto);
            let topics = own.iter().map(|one| one.topic.clone()).into_set();
            let problem = match is_veto {
                true => Problem::of(kind, Standing::Foreseen, fact(state, (action, own))).about([]),
                false => Problem::of(
                    registry::TOO_FEW_REPLICAS,
                    Standing::Risked,
                    fact(state, (action, own)),
                )
                .about_each(Field::Topic, topics),
            };
            problem.headed_by(self.headline()).detailed(Detail::OfStep)
        };
        self.failures(state).map(problem).collect()
    }
}

/// Describes the partition failures that the list of harms counts but has no room to name.
fn further_steps(foreseen: &[Problem]) -> impl Iterator<Item = Message> {
    let of_steps = foreseen.iter().filter(|one| one.detail == Detail::OfStep);
    let by_kind = grouped(of_steps.map(|one| (one.kind.name, one.message.clone())));
    by_kind.into_iter().flat_map(|(_, facts)| facts.into_iter().skip(FACTS_MAX))
}

/// Says which partitions a step makes unavailable.
fn fact(state: State, (action, own): (&Message, Vec<&Unavailable>)) -> Message {
    let items = listed_partitions(own.iter().map(|one| (&*one.topic, one.partition)));
    Message::new(keys::TABLES_PLAN_PARTITIONS)
        .with("action", vec![action.clone()])
        .with("state", <&str>::from(state))
        .with("count", u32_of(own.len()))
        .with("items", items)
}
