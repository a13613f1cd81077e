//! Decides whether a plan may begin, and which steps follow from that. Each planner makes an [`Assessment`].

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{GateStatus, Stage, Tone, then};
use orrery_measure::plan::Plan;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::version::Behaviour;

use super::decision::{Decision, Verdict, brokers_out_of_service};
use super::facts::{Facts, System};
use super::gate::coverage;
use crate::compose::{Situation, Word};
use crate::ignore::Subject;
use crate::judge::{Condition, Gate, judge, status_of};
use crate::keys;
use crate::problem::{Detail, Problem, Standing};
use crate::registry::{self, Severity};
use crate::remedy::Remedy;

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

/// A plan's gate, and what its answer is made from.
pub(crate) struct Judged {
    pub situation: Situation,
    pub verdict: Verdict,
    /// `None` if neither the decision nor a limit can fail the plan.
    pub gate: Option<Gate>,
}

impl Assessment<'_> {
    pub fn judge(&self) -> Judged {
        let gate = self.gate();
        let decision =
            match self.facts.limits.iter().map(|check| check.status).fold(gate.status, Ord::min) {
                GateStatus::Passed => Decision::Go,
                GateStatus::Failed => Decision::NoGo,
                GateStatus::Unknown => Decision::Unknown,
            };
        Judged {
            situation: self.situation(gate.status),
            verdict: Verdict { decision: self.facts.has_restart.then_some(decision) },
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

    /// The result apart from any limits.
    fn gate(&self) -> Gate {
        let mut coverage = coverage(self.plan, &self.facts.gaps);
        coverage.missing.extend((!self.has_file_times).then(|| keys::PLAN_REASON_TIMES.into()));
        judge(self.judged_problems(), coverage, POLICY)
    }

    /// The plan's own gate and its limits as one.
    fn with_limit_gates(&self, own: Gate) -> Option<Gate> {
        let facts = self.facts;
        let (mut failures, mut all) = (Vec::new(), coverage(self.plan, &[]));
        if facts.requires_go {
            failures.extend(
                own.reasons.into_iter().filter(|reason| !own.coverage.missing.contains(reason)),
            );
            all = own.coverage;
        }
        let mut reasons = Vec::new();
        for gate in facts.limits.iter().map(|check| check.gate(self.plan)) {
            all.add(&gate.coverage);
            match gate.status {
                GateStatus::Failed => failures.push(gate.text),
                GateStatus::Unknown => reasons.push(gate.text),
                GateStatus::Passed => {}
            }
        }
        let mut gate = Gate::new(failures, all);
        gate.reasons.retain(|reason| {
            !facts
                .limits
                .iter()
                .flat_map(|check| &check.missing)
                .any(|lack| lack.with_flags == *reason)
        });
        gate.reasons.extend(reasons);
        (facts.requires_go || !facts.limits.is_empty()).then_some(gate)
    }

    /// What the user would have to accept for a pass. It is empty if that cannot give one.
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

    /// Whether the answer advises making the changes.
    pub fn can_proceed(&self) -> bool {
        !self.procedure.is_empty()
            && self.facts.proposal.is_none()
            && self.veto().is_none()
            && !self.needs_new_plan()
            && self.facts.is_within_limits()
    }

    fn situation(&self, status: GateStatus) -> Situation {
        let (plan, facts) = (self.plan, self.facts);
        let has_risk = self.foreseen.iter().any(|one| one.headline.is_some());
        let is_judged = facts.has_restart || has_risk || status != GateStatus::Passed;
        let moves = Message::new(keys::PLAN_ANSWER_MOVES)
            .with("touched", plan.touched)
            .with("groups", plan.groups);
        let conclusion = if plan.moves == 0 { facts.without_moves.clone() } else { moves };
        let mut own =
            Situation::new(if is_judged { Word::Plan } else { Word::Nothing }, status, conclusion);
        own.policy =
            if self.veto().is_none() && !self.is_go() { READINESS } else { POLICY }.to_vec();
        (own.problems, own.others) = self.problems();
        (own.is_of_plan, own.culprits) = (true, self.culprits());
        // No step removes such a condition, except by changing the cluster.
        own.offers_ignore = own.worst().is_some_and(|one| {
            one.standing == Standing::Risked && one.kind != registry::OFFSETS_AT_RISK
        });

        own.coverage.read.push(
            Message::new(keys::PLAN_REASON_SERVED).with("count", brokers_out_of_service(plan)),
        );
        own.coverage.read.retain(|_| plan.unserved() == 0);
        own.coverage.missing.extend(facts.gaps.iter().map(|lack| lack.text.clone()));
        own.coverage.missing.extend((!self.has_file_times).then(|| keys::PLAN_REASON_TIMES.into()));
        let caveats = facts.caveats.iter().map(|lack| lack.text.clone());
        (if self.is_go() { &mut own.own.limits } else { &mut own.own.notes }).extend(caveats);
        own.own.notes.extend_from_slice(&facts.notes);
        // The figures count only what follows from coordinators.
        let pause = if facts.system == System::Kaas {
            keys::PLAN_KILL_PAUSES
        } else {
            keys::TABLES_PLAN_KILL_PAUSES
        };
        let pauses =
            plan.bill.killed_controller().into_iter().chain(facts.has_kill.then(|| pause.into()));
        own.own.reason = pauses.reduce(then).filter(|_| self.veto().is_none());
        own.own.tone = match (is_judged, has_risk || !facts.caveats.is_empty()) {
            (false, _) => Tone::Neutral,
            (_, true) => Tone::Warning,
            (_, false) => Tone::Ok,
        };

        own.own.steps = self.advice().iter().map(Remedy::step_of_plan).collect();
        own.own.costs = self.costs();
        own.own.can_erase_offsets = facts.system == System::Kaas && has_risk && self.can_proceed();
        own.own.costs.is_avoidable = own.own.can_erase_offsets;
        own.own.costs.scope = own.own.can_erase_offsets.then(|| keys::PLAN_COST_SCOPE.into());
        self.apply_limits(&mut own);
        if let Some(proposal) = &facts.proposal {
            let is_gate = own.word == Word::Gate;
            own.decide_by(proposal.before(own.own.conclusion.clone()));
            (own.word, own.own.tone) =
                (if is_gate { Word::Gate } else { Word::Nothing }, Tone::Neutral);
            own.problems.iter_mut().for_each(|one| one.repair = Some(Vec::new()));
            own.own.steps.clear();
            own.own.limits.insert(0, keys::PLAN_PROPOSAL_LIMIT.into());
        }
        own
    }

    /// Those that stop the plan, and the other problems of the cluster. Only one that holds a restart has its steps.
    fn problems(&self) -> (Vec<Problem>, Vec<Problem>) {
        let existing = self.existing.iter().copied().cloned();
        let (mut open, mut others): (Vec<_>, Vec<_>) =
            existing.partition(|one| status_of(one, READINESS) != GateStatus::Passed);
        others.retain(|one| one.kind.severity != Severity::Info);
        open.order_by_key(|one| (one.harm().stage, one.harm().id));
        let repairs_files = self.veto().is_some() && self.facts.system == System::Kaas;
        for problem in &mut open {
            // The remedy for the plan's outage adds these replicas.
            if repairs_files
                || !is_hold(problem)
                || problem.kind == registry::OFFSETS_TOO_FEW_REPLICAS
            {
                problem.repair = Some(Vec::new());
            }
        }
        let mut foreseen = self.foreseen.clone();
        if let Some(outage) = foreseen.first_mut().filter(|_| self.restarts_only_broker()) {
            (outage.headline, outage.message) =
                (Some(keys::PLAN_ANSWER_ONLY_BROKER.into()), keys::PLAN_REASON_ONLY_BROKER.into());
        }
        ([foreseen, open].concat(), others)
    }

    /// A limit that does not hold is the conclusion, unless the plan's own result is as grave.
    fn apply_limits(&self, own: &mut Situation) {
        let facts = self.facts;
        let has_failed = facts.requires_go && own.status == GateStatus::Failed;
        let exceeded = facts
            .checks(GateStatus::Failed)
            .next()
            .filter(|_| !has_failed || self.veto().is_none());
        let stated = exceeded.or(facts.checks(GateStatus::Unknown).next().filter(|_| !has_failed));
        for check in &facts.limits {
            match check.status {
                GateStatus::Failed if Some(check) == stated => {}
                GateStatus::Failed => own.own.limits.push(check.about(keys::PLAN_LIMIT_EXCEEDED)),
                GateStatus::Unknown => own
                    .coverage
                    .missing
                    .splice(..0, check.missing.first().map(|lack| lack.with_flags.clone()))
                    .for_each(drop),
                GateStatus::Passed => own.own.notes.push(check.about(keys::PLAN_LIMIT_PASSED)),
            }
        }
        if let Some(check) = stated {
            (own.word, own.status) = (Word::Gate, check.status);
            own.decide_by(check.about(if exceeded.is_some() {
                keys::PLAN_GATE_EXCEEDED
            } else {
                keys::PLAN_GATE_UNKNOWN
            }));
        }
    }

    /// What to do about the first reason why a plan that does no harm is still no go.
    fn obstacle(&self) -> Option<Remedy<'_>> {
        let frozen = self.existing.iter().filter(|one| one.kind.suspects_freeze());
        let suspects = Vec::from_iter(frozen.filter_map(|one| one.broker()));
        let errors = self.existing.iter().filter(|one| one.kind.severity == Severity::Error);
        Some(if self.existing.iter().any(|one| is_hold(one)) {
            // Its harm has the repair, unless the answer begins with another.
            if self.veto().is_some() {
                Remedy::ResolveHold
            } else {
                Remedy::PlanAgain(self.facts.system)
            }
        } else if !self.facts.gaps.is_empty() {
            Remedy::CompleteInput
        } else if !suspects.is_empty() {
            Remedy::CheckSuspects(suspects)
        } else if let count @ 1.. = u32_of(errors.count()) {
            Remedy::ResolveErrors(count)
        } else if self.existing.iter().any(|one| one.kind.suspects_broker()) {
            Remedy::CheckInactiveBroker
        } else {
            return (!self.has_file_times).then_some(Remedy::CheckAllBrokers);
        })
    }

    /// Whether the remedy for that changes the snapshot, so that this plan must not be carried out.
    fn needs_new_plan(&self) -> bool {
        !matches!(
            self.obstacle(),
            None | Some(Remedy::CheckInactiveBroker | Remedy::CheckAllBrokers)
        )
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
        advice.extend(self.obstacle());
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
}

/// Whether `guard` would not run a step either.
fn is_hold(problem: &Problem) -> bool {
    status_of(problem, &[Condition::Restart]) == GateStatus::Failed
}
