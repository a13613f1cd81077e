//! Assesses a plan for Apache Kafka.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use super::acceptance::{TOO_FEW_CONTROLLERS, too_few_replicas};
use super::availability::{Cause, FailureSeverity, Unavailable};
use super::quorum::{QuorumLoss, VotersLeft};
use super::{Action, KafkaPlanner, Prediction};
use crate::answer::{Election, Harm, Remedy, System, Tone, sentence, then};
use crate::evidence::replicas::{Partition, State};
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::plan::answer::{
    Assessment, Condition, Doubt, EXISTING_ERRORS, Judged, Method, WorstHarm,
};
use crate::plan::decision::Outage;
use crate::plan::facts::Facts;
use crate::registry::{self, Kind, OFFSETS_TOO_FEW_REPLICAS, QUORUM_LOST};
use crate::verdict::{Sample, found, listing};
use crate::wording::{counted, listed, listed_partitions};

/// The conclusion names this many topics.
const SHOWN: usize = 3;
/// Worst first.
const STATES: [State; 3] = [State::Lost, State::Offline, State::BelowMinIsr];

impl KafkaPlanner<'_> {
    pub(super) fn judge(&self, prediction: &Prediction, facts: &Facts) -> Judged {
        let (plan, (severity, topics)) = (&prediction.plan, prediction.worst());
        let causes =
            Vec::from_iter(prediction.causes.iter().map(|cause| {
                Message::new(keys::TABLES_PLAN_CAUSE).with("cause", <&str>::from(cause))
            }));
        let about = |key| {
            let conclusion = Message::new(key)
                .with("count", u32_of(topics.len()))
                .with("items", first_few(&topics, SHOWN));
            let readers = listing(keys::TABLES_PLAN_READERS, &prediction.readers);
            let readers = readers.unwrap_or(keys::TABLES_PLAN_NO_READERS.into());
            (
                conclusion,
                causes
                    .iter()
                    .cloned()
                    .rfold(readers, |rest, cause| then(cause, rest)),
            )
        };
        let unwritable = self.partitions(prediction.unwritable);
        let of_offsets = match Outage::of(plan) {
            Some(outage) => Some(WorstHarm::Outage(outage, causes.clone())),
            None => unwritable.map(|count| WorstHarm::Unwritable(count, causes.clone())),
        };
        let harm = match severity {
            FailureSeverity::Loss => Some(WorstHarm::Topics(about(keys::TABLES_PLAN_LOSS))),
            FailureSeverity::Veto => {
                of_offsets.or(Some(WorstHarm::Topics(about(keys::TABLES_PLAN_VETO))))
            }
            FailureSeverity::Condition | FailureSeverity::None => of_offsets,
        };
        let harm = harm.or(self
            .quorum_veto()
            .map(|loss| WorstHarm::Quorum(loss.fact())));
        let interruption =
            (severity == FailureSeverity::Condition).then(|| about(keys::TABLES_PLAN_CONDITION));
        let (stranded, move_replicas) = self.stranded().unzip();
        let remedy = interruption
            .as_ref()
            .map(|_| Remedy::AddReplicasOrAccept)
            .or(move_replicas);
        let voters_left = self.voters_left();
        let coded = |code: &str| vec![Subject::of(Field::Code, code)];
        let conditions = [
            (
                interruption,
                topics.iter().copied().map(too_few_replicas).collect(),
            ),
            (stranded, coded(registry::REPLICAS_LEFT.name)),
            (
                self.quorum_loss.as_ref().and_then(QuorumLoss::condition),
                coded(TOO_FEW_CONTROLLERS),
            ),
            (
                voters_left.as_ref().map(VotersLeft::condition),
                coded(registry::VOTERS_LEFT.name),
            ),
        ];
        let conditions = conditions.into_iter().filter_map(|(described, mut unmet)| {
            unmet.retain(|subject| !self.accepted.contains(subject));
            Some(Condition {
                described: described?,
                unmet,
            })
        });
        let mut procedure =
            Vec::from_iter(remedy.filter(|_| self.can_reassign() && plan.load.len() > 1));
        procedure.extend(voters_left.as_ref().map(VotersLeft::remedy));
        procedure.extend(self.has_restart.then(|| match self.has_only_restarts {
            true => Remedy::restart(plan, facts, self.method()),
            false => Remedy::change(plan, facts, false),
        }));
        let has_quorum = (self.controller_findings.iter()).all(|one| one.kind != QUORUM_LOST);
        let hold = self.hold();
        let doubt = hold
            .clone()
            .map(Doubt::Hold)
            .or(facts.gaps.first().map(Doubt::Input));
        let assessment = Assessment {
            plan,
            facts,
            harms: self.harms(prediction),
            harm,
            conditions: conditions.collect(),
            doubt,
            caveats: facts.gaps.iter().chain(&hold).collect(),
            is_sound: true,
            has_all_groups: self.tables.has_all_groups,
            has_all_times: !prediction.has_outage() && has_quorum,
            outage_remedies: self.remedies(prediction),
            procedure,
        };
        let mut judged = assessment.judge();
        let answer = &mut judged.answer;
        answer.notes.splice(..0, prediction.describe_steps());
        if !self.replicas.is_complete {
            answer.limits.push(keys::TABLES_PLAN_OTHER_TOPICS.into());
        }
        let is_go = assessment.harm.is_none() && assessment.doubt.is_none();
        if is_go
            && self.controllers.is_some()
            && self.controller_findings.is_empty()
            && self.quorum_loss.is_none()
            && voters_left.is_none()
        {
            answer.reason = answer
                .reason
                .take()
                .map(|reason| then(reason, keys::TABLES_PLAN_QUORUM_KEPT.into()));
        }
        match is_go {
            true => answer.limits.extend_from_slice(&self.unseen),
            false => answer.notes.extend_from_slice(&self.unseen),
        }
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
            unseen: restarted()
                .filter(|id| !self.leaves_sign(**id))
                .map(u32::to_string)
                .collect(),
        }
    }

    /// `guard` sees that a broker has restarted if it no longer leads the offsets partitions that prefer it.
    fn leaves_sign(&self, id: u32) -> bool {
        let mut led = self
            .tables
            .partitions()
            .iter()
            .filter(|row| row.leader == Some(id));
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
        !self
            .replicas
            .partitions
            .iter()
            .any(Partition::is_being_reassigned)
    }

    /// Lists the plan's harms. Lost partitions come first, because their loss is permanent.
    fn harms(&self, prediction: &Prediction) -> Vec<Harm> {
        let plan = &prediction.plan;
        let unwritable = self.partitions(prediction.unwritable).map(|partitions| {
            let fact = sentence(partitions.message(keys::TABLES_PLAN_UNWRITABLE));
            Harm::of(registry::COMMITS_FAIL, Tone::Error, [fact])
        });
        let of_offsets = Outage::of(plan)
            .map(|outage| outage.harm(plan))
            .or(unwritable);
        let stranded = self.stranded().map(|((risk, _), _)| {
            Harm::of(registry::REPLICAS_LEFT, Tone::Warning, [sentence(risk)])
        });
        let [lost, offline, below] = STATES.map(|state| prediction.harm(state));
        // The conclusion describes the harm to `__consumer_offsets`, unless partitions are lost.
        let of_offsets = of_offsets.map(|harm| harm.described_if(lost.is_none()));
        let is_alone = [&lost, &of_offsets, &offline, &below]
            .iter()
            .all(|one| one.is_none());
        let stranded = stranded.map(|harm| harm.described_if(is_alone));
        let quorum = self.quorum_loss.as_ref().map(QuorumLoss::harm);
        let voters = self
            .voters_left()
            .map(|left| left.harm().described_if(is_alone && stranded.is_none()));
        let all = [lost, of_offsets, offline, below, quorum, stranded, voters];
        let foreseen = all.into_iter().flatten().map(Harm::foreseen);
        foreseen.chain(self.existing(prediction)).collect()
    }

    /// The harms that hold a restart before the first step, as `analyze` gives them.
    fn existing(&self, prediction: &Prediction) -> Vec<Harm> {
        let mut findings = self.replica_findings.clone();
        findings.extend(
            self.controller_findings
                .iter()
                .chain(&self.reassignment)
                .cloned(),
        );
        let samples = Sample::of(&findings);
        let harms = found(&samples).into_iter().map(|found| {
            let mut harm = found.harm();
            harm.kinds.push(EXISTING_ERRORS);
            let kind = found.findings.first().map(|first| first.kind);
            if prediction.is_redacted {
                // The findings have the real names.
                harm.facts = vec![keys::PLAN_HARM_EXISTING.into()];
                harm = harm.repaired_by(kind.map(Kind::step_templates).unwrap_or_default());
            }
            // The remedy for the plan's outage adds these replicas.
            if kind == Some(OFFSETS_TOO_FEW_REPLICAS) {
                harm.steps.clear();
            }
            harm
        });
        harms.collect()
    }

    /// The loss of the quorum is graver, and stands in for this.
    fn voters_left(&self) -> Option<VotersLeft> {
        VotersLeft::find(self.controllers.as_ref()?, &self.steps)
            .filter(|_| self.quorum_loss.is_none())
    }

    /// The warning and the advice for a plan that removes brokers which still hold replicas.
    fn stranded(&self) -> Option<((Message, Message), Remedy<'static>)> {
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
            Remedy::MoveReplicas,
        ))
    }
}

impl Prediction {
    /// A remedy for each cause of a no-go.
    fn remedies(&self) -> Vec<Remedy<'static>> {
        let of_cause = |cause: &Cause| match cause {
            Cause::Removal => vec![Remedy::MoveReplicas],
            Cause::OutOfSync => vec![Remedy::PlanAgain(System::Kafka)],
            Cause::SeveralDown => vec![Remedy::StopFewerBrokers],
            Cause::TooFewReplicas => vec![Remedy::AddReplicas, Remedy::OrLowerMinIsr],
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

    fn harm(&self, state: State) -> Option<Harm> {
        let mut partitions = self.failures(state).flat_map(|(_, own)| own).peekable();
        partitions.peek()?;
        let tone = match partitions.any(|one| one.severity >= FailureSeverity::Veto) {
            true => Tone::Error,
            false => Tone::Warning,
        };
        let facts = self.failures(state).map(|failure| fact(state, failure));
        Some(match state {
            State::Lost => Harm {
                kinds: vec!["partition-lost"],
                ..Harm::of(registry::LOG_TRUNCATED, tone, facts)
            },
            State::Offline => Harm::of(registry::PARTITION_OFFLINE, tone, facts),
            State::BelowMinIsr => Harm::of(registry::BELOW_MIN_ISR, tone, facts),
        })
    }

    /// Describes the partition failures that the list of harms counts but has no room to name.
    fn describe_steps(&self) -> impl Iterator<Item = Message> {
        STATES.into_iter().flat_map(|state| {
            let later = self.failures(state).skip(Harm::FACTS_MAX);
            later.map(move |failure| fact(state, failure))
        })
    }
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
