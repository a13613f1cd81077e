//! Assesses a plan for kaas.

use std::cell::LazyCell;

use orrery_measure::answer::{Answer, Election, then};
use orrery_measure::plan::action::StepKind;
use orrery_measure::plan::{Change, Plan, ShutdownMode};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Behaviour;
use orrery_model::sim::Progress;

use super::advice::scaled_to;
use super::damage::Damage;
use super::{Assessment, Judged, Method};
use crate::detectors::kaas::names::upgrade_warning;
use crate::evidence::version;
use crate::ignore::Field;
use crate::plan::decision::{Outage, has_only_restarts};
use crate::plan::facts::{Facts, Proposal};
use crate::plan::kaas::predict;
use crate::plan::start::separation;
use crate::plan::{Forecast, PlanOptions, PlanStart};
use crate::problem::{Problem, Standing};
use crate::remedy::Remedy;
use crate::verdict::{NAMES_MAX, listing};
use crate::wording::listed;
use crate::{keys, registry};

/// What a plan for kaas is made from.
pub struct PlanInputs<'a> {
    /// The state before the first step.
    pub start: &'a PlanStart,

    /// The changes.
    pub changes: &'a [Change],
    /// The assumptions and limits.
    pub options: &'a PlanOptions,
}

impl<'a> PlanInputs<'a> {
    /// Like [`plan_with_progress`](crate::plan::plan_with_progress), with the answer.
    pub async fn answered<P: Progress>(
        &self,
        progress: &P,
    ) -> Result<(Forecast, Answer), P::Error> {
        let groups = self.start.groups(self.options);
        let (plan, facts) =
            predict(self.start, &groups, self.changes, self.options, progress).await?;
        let judged = self.judge(&plan, &facts);
        Ok((judged.forecast(plan, &facts), judged.answer))
    }

    pub(in crate::plan) fn judge(&self, plan: &'a Plan, facts: &'a Facts) -> Judged {
        let (damaged, mut existing): (Vec<_>, Vec<_>) =
            self.start.problems.iter().partition(self.reads_damaged_file(plan, facts));
        let restarted = Vec::from_iter(facts.starts(plan).flat_map(|step| &step.brokers));
        let is_cured = |one: &mut &Problem| {
            has_only_restarts(self.changes) && one.ends_with_restart_of(&restarted)
        };
        let cured = Vec::from_iter(existing.extract_if(.., is_cured));
        let (version, damage) = (self.start.version, Damage::of(&damaged, self.start.version));
        let outage =
            Outage::of(plan).map(|outage| outage.problem(plan, keys::PLAN_REASON_OUTAGE, &[]));
        let remedies =
            if outage.is_some() { vec![Remedy::KeepBrokerRunning] } else { damage.repairs() };
        let foreseen = outage
            .into_iter()
            .chain(damaged.iter().filter_map(|one| damage.foreseen(one)))
            .chain(self.risks(plan, facts))
            .chain(separations(facts));
        let assessment = Assessment {
            plan,
            facts,
            foreseen: foreseen.collect(),
            existing,
            has_file_times: self.start.has_file_times,
            has_all_groups: self.start.gaps.is_empty(),
            has_all_times: plan.unserved() == 0 && self.start.suspects().is_empty(),
            remedies,
            procedure: self.procedure(plan, facts),
            version,
        };
        let mut judged = assessment.judge();
        let answer = &mut judged.answer;
        if assessment.is_go() && !assessment.has_open_risk() && !self.start.accepted.is_empty() {
            let conclusion = vec![answer.conclusion.clone()];
            answer.conclusion = Message::new(keys::PLAN_ANSWER_ACCEPTED).with("rest", conclusion);
        }
        let repair = |one: &&Problem| then(one.message.clone(), keys::PLAN_REPAIRS.into());
        answer.limits.extend(cured.iter().map(repair));
        // The steps of a plan that can proceed guard the offsets.
        if (plan.unserved() > 0 || plan.moves > 0 && !facts.exposed.is_empty())
            && !assessment.can_proceed()
            && damage.offsets.is_empty()
        {
            answer
                .notes
                .push(version.select(Behaviour::LoadsOnUse, keys::PLAN_OFFSETS_CAN_BE_LOST));
        }
        // Such a release keeps the offsets in most moves, so the risk needs its reason even if a hold is the conclusion.
        if !assessment.is_go() && !facts.exposed.is_empty() && version.surely(Behaviour::LoadsOnUse)
        {
            answer.limits.extend(facts.risk.clone());
        }
        if plan.bill.recovery_seconds > 0 {
            let list =
                if assessment.can_proceed() { &mut answer.limits } else { &mut answer.notes };
            list.push(keys::PLAN_RECOVERY_OMITS.into());
        }
        if plan.moves > 0 && (facts.proposal.as_ref()).is_some_and(Proposal::changes_offsets) {
            answer.limits.push(keys::ONLY_EARLY_COMMIT_TRIED.into());
        }
        let can_move = plan.moves > 0 || facts.has_restart && !plan.has_one_broker();
        if self.start.has_transactions && can_move && facts.separated.is_empty() {
            answer.limits.push(keys::PLAN_UNSEEN_TRANSACTIONS.into());
        }
        let hidden =
            (self.start.problems.iter()).filter(|one| one.kind == registry::UPGRADE_HIDES_OFFSETS);
        let hidden = hidden.filter_map(Problem::group).filter(|_| facts.has_restart);
        answer.limits.extend(upgrade_warning(hidden));
        let doubt = version::limit(version, assessment.foreseen.iter().map(|one| one.kind));
        // A doubt names the releases itself.
        answer.release = doubt.is_none().then(|| version.simulated());
        answer.limits.extend(doubt);
        judged
    }

    /// The groups that can lose offsets in a move. It passes if all of them are stopped.
    fn risks(&self, plan: &Plan, facts: &Facts) -> Vec<Problem> {
        // No file shows the commits that kaas fails to store. A release that refuses them has none to lose.
        let refuses = self.start.version.surely(Behaviour::WritesFirst);
        let unstored = self
            .start
            .problems
            .iter()
            .filter(|one| one.kind.is_like(registry::GROUP_ID_IS_A_PATH))
            .filter(|one| !refuses || one.kind != registry::GROUP_ID_TOO_LONG);
        let ids = Vec::from_iter(unstored.clone().filter_map(Problem::group).into_set());
        let fact = listing(keys::PLAN_UNSTORED, &ids).filter(|_| plan.moves > 0);
        let mut all = Vec::from_iter(
            unstored
                .filter_map(|one| Some(Problem::of(one.kind, Standing::Changed, fact.clone()?))),
        );

        let unseen = ids
            .iter()
            .copied()
            .filter(|id| !self.start.accepted.contains(*id) && !facts.exposed.is_empty());
        let running = self.awaited(plan, facts).chain(unseen).into_set();
        // With the user's own command, any running group may move.
        let exposed =
            match facts.exposed.is_empty() {
                true => Vec::from_iter(running.iter().copied().filter(|_| {
                    facts.proposal.is_none() && !self.procedure(plan, facts).is_empty()
                })),
                false => facts.exposed.iter().map(String::as_str).collect(),
            };
        let count = u32_of(exposed.len());
        let key = if count > plan.touched {
            keys::PLAN_HARM_EXPOSED_FURTHER
        } else {
            keys::PLAN_HARM_EXPOSED
        };
        let (Some(risk), Some(fact), Some(named)) = (
            facts.risk.clone(),
            listing(key, &exposed),
            listing(keys::PLAN_ANSWER_EXPOSED, &exposed),
        ) else {
            return all;
        };
        let reason = plan.bill.killed_controller().into_iter().fold(risk, then);
        let (standing, described) = if running.is_empty() {
            (
                Standing::Changed,
                (
                    Message::new(keys::PLAN_ANSWER_STOPPED).with("count", count),
                    then(keys::PLAN_REASON_STOPPED.into(), reason),
                ),
            )
        } else {
            let is_all = count == plan.groups && exposed.len() > NAMES_MAX;
            let headline = if is_all {
                Message::new(keys::PLAN_ANSWER_ALL_EXPOSED).with("count", count)
            } else {
                named
            };
            (
                Standing::Risked,
                (listing(keys::PLAN_ANSWER_UNSTORED, &ids).unwrap_or(headline), reason),
            )
        };
        all.push(
            Problem::of(registry::OFFSETS_AT_RISK, standing, fact)
                .concluding(described)
                .about_each(Field::Group, running),
        );
        all
    }

    /// The committing groups that `guard` will wait for.
    fn awaited<'f>(&'f self, plan: &Plan, facts: &'f Facts) -> impl Iterator<Item = &'f str> {
        let (start, is_own) = (self.start, self.has_own_command(plan, facts));
        let others = start.cluster.groups.keys().filter(move |id| {
            is_own
                && !start.accepted.contains(*id)
                && (start.committing.as_ref()).is_none_or(|ids| ids.contains(&***id))
        });
        (facts.committing.iter().map(String::as_str)).chain(others.map(|id| &**id))
    }

    /// Whether the user's own command makes the changes. `guard` cannot tell which groups that moves.
    fn has_own_command(&self, plan: &Plan, facts: &Facts) -> bool {
        let sends_sigterm = |change: &Change| {
            matches!(
                change,
                Change::Restart { how: ShutdownMode::Crash | ShutdownMode::Replace, .. }
            )
        };
        !self.changes.iter().all(sends_sigterm) && scaled_to(plan, facts).is_none()
    }

    /// Tells whether the changes make a broker read the damaged file of a problem. A restart can move any group.
    fn reads_damaged_file(&self, plan: &'a Plan, facts: &'a Facts) -> impl Fn(&&Problem) -> bool {
        let moved = LazyCell::new(|| {
            plan.steps.iter().flat_map(|step| &step.moved).map(|moved| &*moved.group_id).into_set()
        });
        let started =
            facts.starts(plan).flat_map(|step| &step.brokers).map(String::as_str).into_set();
        move |one| {
            one.kind.has_unloadable_offsets()
                && (facts.has_restart || one.group().is_some_and(|id| moved.contains(id)))
                || one.kind.reuses_producer_ids()
                    && one.broker().is_some_and(|id| started.contains(id))
        }
    }

    fn procedure(&self, plan: &'a Plan, facts: &'a Facts) -> Vec<Remedy<'a>> {
        if plan.moves == 0 && !facts.has_restart && scaled_to(plan, facts).is_none() {
            return Vec::new();
        }
        let (is_own, version) = (self.has_own_command(plan, facts), self.start.version);
        let method = match is_own {
            false => Method::DeletePods,
            true => Method::Own {
                election: Election::None,
                ends_with_leader: false,
                unseen: Vec::new(),
            },
        };
        let step = match has_only_restarts(self.changes) {
            true => Remedy::restart(plan, facts, method),
            false => Remedy::change(plan, facts, self.start.has_stateful_set),
        };
        let adds_broker = facts.step_kinds.iter().any(|kind| matches!(kind, StepKind::Add));
        let steps =
            [step].into_iter().chain(adds_broker.then_some(Remedy::CheckCertificate(version)));
        if facts.exposed.is_empty() && self.awaited(plan, facts).next().is_none() {
            let is_loaded = plan.has_one_broker() && version.surely(Behaviour::LoadsOnUse);
            let join = (plan.moves > 0 && !is_loaded).then_some(Remedy::LoadOffsets(version));
            return steps.chain(join).collect();
        }
        let stop = match is_own {
            true => Remedy::StopAllConsumers,
            false => Remedy::StopConsumers(&facts.exposed),
        };
        [stop]
            .into_iter()
            .chain(steps)
            .chain([Remedy::LoadOffsets(version), Remedy::StartConsumers, Remedy::CheckResult])
            .collect()
    }
}

/// The groups that can end up on another broker than a transactional id that commits for them. Stopping them does not prevent that.
fn separations(facts: &Facts) -> Option<Problem> {
    let pairs =
        facts.separated.iter().map(|(id, group)| format!("{} ({})", quoted(group), quoted(id)));
    let fact = Message::new(keys::PLAN_SEPARATED).naming("items", listed(pairs))?;
    let problem = Problem::of(registry::TRANSACTION_GROUP_ELSEWHERE, Standing::Risked, fact);
    let described = (keys::PLAN_ANSWER_SEPARATED.into(), keys::PLAN_REASON_SEPARATED.into());
    Some(problem.concluding(described).about(facts.separated.iter().map(separation)))
}
