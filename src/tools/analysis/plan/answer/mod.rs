//! The answer of a plan. Each planner makes an [`Assessment`], which the judge decides on and this puts into words.

mod advice;
mod costs;
mod damage;
pub(super) mod kaas;
mod limits;
mod obstacle;

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{Answer, GateStatus, Harm, Stage, Tone, Urgency, sentence, then};
use orrery_measure::plan::Plan;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Behaviour;

use self::obstacle::Obstacle;
use super::Forecast;
use super::decision::{Decision, Verdict, brokers_out_of_service};
use super::facts::{Facts, System};
use super::gate::coverage;
use crate::ignore::Subject;
use crate::judge::{Condition, Gate, judge, status_of};
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::{keys, registry};

pub(super) use self::advice::Method;

/// The problems of the cluster that stop a plan.
const READINESS: &[Condition] = &[Condition::Restart, Condition::Unpredictable];
/// The same, with those that the plan would cause.
const POLICY: &[Condition] = &[Condition::Worse, Condition::Restart, Condition::Unpredictable];

/// What a plan means for the operator.
pub(super) struct Assessment<'a> {
    pub plan: &'a Plan,
    pub facts: &'a Facts,
    /// What the plan would cause or risks, worst first.
    pub foreseen: Vec<Problem>,
    /// What the cluster has before the first step.
    pub existing: Vec<&'a Problem>,

    /// The release of kaas.
    pub version: RunningVersion,
    /// Whether the snapshot would show a frozen broker.
    pub has_file_times: bool,
    /// Whether the counts cover every group.
    pub has_all_groups: bool,
    /// Whether the times are known, and not only lower bounds.
    pub has_all_times: bool,
    /// What to do about the foreseen harm.
    pub remedies: Vec<Remedy<'a>>,
    /// How to make the changes. Empty if they need no precautions.
    pub procedure: Vec<Remedy<'a>>,
}

/// A plan's answer and its gate.
pub(crate) struct Judged {
    pub answer: Answer,
    pub verdict: Verdict,
    /// `None` if neither the decision nor a limit can fail the plan.
    pub gate: Option<Gate>,
    /// What the user would have to accept for a pass. It is empty if that cannot give one.
    pub culprits: Vec<Subject>,
}

impl Judged {
    pub(super) fn forecast(&self, plan: Plan, facts: &Facts) -> Forecast {
        Forecast {
            verdict: self.verdict.clone(),
            gates: facts.limits.iter().map(|check| check.gate(&plan)).collect(),
            plan,
        }
    }
}

impl Assessment<'_> {
    pub fn judge(&self) -> Judged {
        let gate = self.gate();
        let limit = self.facts.limits.iter().map(|check| check.status).min();
        let decision = match (self.veto(), limit) {
            (Some(_), _) | (_, Some(GateStatus::Failed)) => Decision::NoGo,
            _ if self.is_go() && self.facts.is_within_limits() => Decision::Go,
            _ => Decision::Unknown,
        };
        let answer = self.answer(gate.status);
        let urgency = answer.urgency.map(|urgency| sentence(urgency.describe().1));
        let text = urgency
            .into_iter()
            .rfold(sentence(answer.conclusion.clone()), |rest, first| then(first, rest));
        let (decision, decision_text) = self.facts.has_restart.then_some((decision, text)).unzip();
        Judged {
            answer,
            verdict: Verdict { decision, decision_text },
            culprits: self.culprits(),
            gate: self.with_limit_gates(gate),
        }
    }

    /// A risk is only worth ruling out or accepting once nothing else stops the plan.
    fn judged_problems(&self) -> impl Iterator<Item = &Problem> {
        let is_go = self.is_go();
        let own = self.foreseen.iter().filter(move |one| {
            one.standing == Standing::Foreseen || one.standing == Standing::Risked && is_go
        });
        own.chain(
            self.existing
                .iter()
                .copied()
                .filter(|one| status_of(one, READINESS) != GateStatus::Passed),
        )
    }

    /// The result apart from any limits. The first words of the answer follow from it.
    fn gate(&self) -> Gate {
        let mut coverage = coverage(self.plan, &self.facts.gaps);
        coverage.missing.extend((!self.has_file_times).then(|| keys::PLAN_REASON_TIMES.into()));
        judge(self.judged_problems(), coverage, POLICY)
    }

    fn culprits(&self) -> Vec<Subject> {
        let each = Vec::from_iter(self.judged_problems().map(Problem::subjects));
        let facts = self.facts;
        let can_pass = facts.requires_go
            && facts.gaps.is_empty()
            && self.has_file_times
            && facts.is_within_limits();
        if can_pass && !each.iter().any(Vec::is_empty) { each.concat() } else { Vec::new() }
    }

    /// The worst harm that another plan or a repair would avoid.
    pub fn veto(&self) -> Option<&Problem> {
        self.foreseen.iter().find(|one| one.standing == Standing::Foreseen)
    }

    /// Whether at most a risk stops the plan.
    pub fn is_go(&self) -> bool {
        self.veto().is_none() && self.obstacle().is_none()
    }

    /// The first risk that is open, or else the first that the user has accepted, if nothing worse is the conclusion.
    fn risk(&self) -> Option<&Problem> {
        let stated = || self.foreseen.iter().filter(|one| one.headline.is_some());
        stated()
            .find(|one| one.standing == Standing::Risked)
            .or(stated().next())
            .filter(|_| self.is_go())
    }

    fn has_open_risk(&self) -> bool {
        self.risk().is_some_and(|one| one.standing == Standing::Risked)
    }

    fn answer(&self, status: GateStatus) -> Answer {
        let has_risk = self.foreseen.iter().any(|one| one.headline.is_some());
        let tone = match self.veto() {
            Some(_) => Tone::Error,
            None if !self.is_go() => Tone::Warning,
            None if !self.facts.has_restart && !has_risk => Tone::Neutral,
            None if has_risk || !self.facts.caveats.is_empty() => Tone::Warning,
            None => Tone::Ok,
        };
        let (conclusion, reason) = self.conclusion();
        let advice = self.advice();
        let mut answer = Answer::new(tone, conclusion);
        answer.reason = Some(self.pause().into_iter().fold(reason, then));
        answer.costs = self.costs();
        answer.can_erase_offsets =
            self.facts.system == System::Kaas && has_risk && self.can_proceed();
        answer.costs.scope = answer.can_erase_offsets.then(|| keys::PLAN_COST_SCOPE.into());
        answer.costs.is_avoidable = answer.can_erase_offsets;
        answer.steps = advice.iter().map(Remedy::step_of_plan).collect();
        answer = answer.with_harms(self.harms());
        // The plan can begin only after all of them.
        answer.show_all_repairs();
        answer.mark_repeated_harms();
        let stop_helps = self.risk().is_some_and(|one| one.kind == registry::OFFSETS_AT_RISK);
        answer.urgency = (answer.can_erase_offsets && self.has_open_risk() && stop_helps)
            .then_some(Urgency::StopConsumers);
        answer = self.with_limits(answer, status);
        if let Some(proposal) = &self.facts.proposal {
            answer.conclusion = proposal.before(answer.conclusion);
            answer.tone = answer.tone.min(Tone::Neutral);
            answer.steps.clear();
            answer.limits.insert(0, keys::PLAN_PROPOSAL_LIMIT.into());
        }
        answer
    }

    fn harms(&self) -> Vec<Harm> {
        let stated = self.veto().or(self.risk().filter(|_| self.has_open_risk()));
        let foreseen = grouped(self.foreseen.iter().map(|one| (one.kind.heading, one)))
            .into_iter()
            .filter_map(|(_, own)| {
                let is_veto = own.iter().any(|one| one.standing == Standing::Foreseen);
                let mut facts = Vec::from_iter(own.iter().map(|one| one.message.clone()));
                facts.dedup();
                let kind = own.first()?.kind;

                let is_described = stated.is_some_and(|stated| {
                    stated.kind.is_like(kind) && stated.detail != Detail::OfStep
                });
                let harm = kind
                    .harm(if is_veto { Tone::Error } else { Tone::Warning }, facts)
                    .foreseen()
                    .described_if(is_described);
                Some(Harm {
                    kinds: grouped(own.iter().map(|one| (one.kind.name, ())))
                        .into_iter()
                        .map(|(name, _)| name)
                        .collect(),
                    ..harm
                })
            });
        foreseen.chain(self.existing_harms()).collect()
    }

    /// The conclusion and its reason.
    fn conclusion(&self) -> (Message, Message) {
        if self.restarts_only_broker() {
            return (keys::PLAN_ANSWER_ONLY_BROKER.into(), keys::PLAN_REASON_ONLY_BROKER.into());
        }
        let stated = self.veto().or(self.risk());
        let described = stated.and_then(|one| one.headline.clone().zip(one.reason.clone()));
        described.unwrap_or_else(|| (self.conclusion_without_harm(), self.reason_without_harm()))
    }

    /// What a kill does beyond the figures, which count only what follows from coordinators.
    fn pause(&self) -> Option<Message> {
        let key = match self.facts.system {
            System::Kaas => keys::PLAN_KILL_PAUSES,
            System::Kafka => keys::TABLES_PLAN_KILL_PAUSES,
        };
        (self.veto().is_none() && self.facts.has_kill).then(|| key.into())
    }

    /// Whether the answer advises making the changes.
    pub fn can_proceed(&self) -> bool {
        !self.procedure.is_empty()
            && self.facts.proposal.is_none()
            && self.veto().is_none()
            && !self.needs_new_plan()
            && self.facts.is_within_limits()
    }

    /// Whether the outage is that of a cluster with one broker, which no plan avoids.
    fn restarts_only_broker(&self) -> bool {
        let mut vetoes = self
            .foreseen
            .iter()
            .filter(|one| one.standing == Standing::Foreseen && one.detail != Detail::OfStep);
        vetoes.next().is_some_and(|one| one.kind == registry::COMMITS_FAIL)
            && vetoes.all(|one| one.kind == registry::QUORUM_LOST)
            && self.facts.has_restart
            && self.plan.load.len() == 1
            && self.obstacle().is_none()
    }

    fn needs_new_plan(&self) -> bool {
        self.obstacle().is_some_and(|one| one.needs_new_plan)
    }

    fn advice(&self) -> Vec<Remedy<'_>> {
        if self.restarts_only_broker() {
            return self.restart_of_only_broker();
        }
        let mut advice = Vec::new();
        if let Some(veto) = self.veto() {
            advice.clone_from(&self.remedies);
            if veto.kind.stage != Stage::Files || veto.kind == registry::COMMITS_FAIL {
                return advice;
            }
        }
        advice.extend(self.obstacle().map(|Obstacle { remedy, .. }| remedy));
        if self.can_proceed() {
            advice.extend_from_slice(&self.procedure);
        } else if self.veto().is_some() && !self.procedure.is_empty() && !self.needs_new_plan() {
            // The step for an obstacle that needs a new plan already says to plan again.
            advice.push(Remedy::PlanAgain(self.facts.system));
        }
        advice
    }

    fn restart_of_only_broker(&self) -> Vec<Remedy<'_>> {
        let restart =
            self.procedure.iter().filter(|one| matches!(one, Remedy::Restart { .. })).cloned();
        let steps = match self.facts.system {
            System::Kafka => self.procedure.clone(),
            System::Kaas if self.version.surely(Behaviour::LoadsOnUse) => self.procedure.clone(),
            // The new process has loaded no group, like the new coordinator after a move.
            System::Kaas => [Remedy::StopAllConsumers]
                .into_iter()
                .chain(restart)
                .chain([Remedy::LoadOffsets(self.version), Remedy::StartConsumers])
                .collect(),
        };
        [vec![Remedy::AcceptDowntime], steps].concat()
    }

    /// Whether the conclusion includes the time to recover.
    fn states_recovery(&self) -> bool {
        self.is_go()
            && self.risk().is_none()
            && self.has_all_times
            && self.plan.moves > 0
            && self.plan.bill.recovery_seconds > 0
    }

    fn conclusion_without_harm(&self) -> Message {
        let key = match self.plan.moves {
            0 => return self.facts.without_moves.clone(),
            _ if self.states_recovery() => keys::PLAN_ANSWER_RECOVERY,
            _ => keys::PLAN_ANSWER_MOVES,
        };
        Message::new(key)
            .with("touched", self.plan.touched)
            .with("groups", self.plan.groups)
            .with("seconds", self.plan.bill.recovery_seconds)
    }

    fn reason_without_harm(&self) -> Message {
        let served = || {
            Message::new(keys::PLAN_REASON_SERVED).with("count", brokers_out_of_service(self.plan))
        };
        self.obstacle()
            .map(|one| one.reason)
            .or_else(|| self.plan.bill.killed_controller())
            .unwrap_or_else(served)
    }

    /// Puts "Go" or its opposite in front of the conclusion about a restart.
    fn with_decision(&self, conclusion: Message, status: GateStatus) -> Message {
        let key = match status {
            _ if self.facts.proposal.is_some() => return conclusion,
            GateStatus::Failed if self.veto().is_some() => keys::PLAN_ANSWER_NO_GO,
            GateStatus::Failed if !self.is_go() => keys::PLAN_ANSWER_HOLD,
            GateStatus::Failed if self.facts.system == System::Kafka => keys::PLAN_ANSWER_CONDITION,
            // The urgency says to stop the consumers.
            GateStatus::Failed => return conclusion,
            GateStatus::Unknown => keys::PLAN_ANSWER_UNKNOWN,
            GateStatus::Passed if !self.facts.has_restart && self.risk().is_none() => {
                return conclusion;
            }
            GateStatus::Passed => keys::PLAN_ANSWER_GO,
        };
        Message::new(key)
            .with("restart", u32::from(self.facts.has_restart))
            .with("rest", vec![conclusion])
    }
}
