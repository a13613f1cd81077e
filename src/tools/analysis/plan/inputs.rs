//! What a plan for kaas risks, and the steps that carry it out.

use std::cell::LazyCell;

use orrery_measure::answer::{Election, then};
use orrery_measure::plan::action::StepKind;
use orrery_measure::plan::{Change, Plan, ShutdownMode};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Behaviour;

use super::damage::Damage;
use super::judgement::{Assessment, Judged};
use super::procedure::{Method, scaled_to};
use crate::detectors::kaas::names::upgrade_warning;
use crate::evidence::version;
use crate::ignore::Field;
use crate::plan::decision::{Outage, has_only_restarts};
use crate::plan::facts::{Facts, Proposal};
use crate::plan::start::separation;
use crate::plan::{PlanOptions, PlanStart};
use crate::problem::{Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed;
use crate::wording::listing;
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
    pub(super) fn judge(&self, plan: &'a Plan, facts: &'a Facts) -> Judged {
        let (damaged, mut existing): (Vec<_>, Vec<_>) =
            self.start.problems.iter().partition(self.reads_damaged_file(plan, facts));
        let restarted = Vec::from_iter(facts.starts(plan).flat_map(|step| &step.brokers));
        let is_cured = |one: &mut &Problem| {
            has_only_restarts(self.changes) && one.ends_with_restart_of(&restarted)
        };
        let cured = Vec::from_iter(existing.extract_if(.., is_cured));
        let (version, damage) = (self.start.version, Damage::of(&damaged, self.start.version));
        let outage = Outage::of(plan).map(|outage| outage.problem(plan, keys::PLAN_REASON_OUTAGE));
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
        let answer = &mut judged.situation.own;
        let repair = |one: &&Problem| then(one.message.clone(), keys::PLAN_REPAIRS.into());
        answer.limits.extend(cured.iter().map(repair));
        answer
            .notes
            .extend((plan.bill.recovery_seconds > 0).then(|| keys::PLAN_RECOVERY_OMITS.into()));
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

    /// The one list of groups that the conclusion counts, the first step stops and `--ignore` accepts.
    pub(super) fn find_groups_at_risk(&self, plan: &Plan, facts: &mut Facts) {
        let start = self.start;
        let is_open = |id: &&str| !start.accepted.contains(*id);
        let may_commit = |id: &&str| start.committing.as_ref().is_none_or(|ids| ids.contains(*id));
        let exposed = facts.exposed.iter().map(String::as_str);
        // No file shows the commits that kaas fails to store.
        let unseen = Vec::from_iter(
            self.unstored()
                .filter_map(Problem::group)
                .filter(|id| is_open(id) && !facts.exposed.is_empty()),
        );
        // `guard` cannot tell which groups the user's own command moves.
        let is_own = self.has_own_command(plan, facts)
            && facts.proposal.is_none()
            && has_procedure(plan, facts);
        let others = start.cluster.groups.keys().map(|id| &**id).filter(|id| is_own && is_open(id));
        let all = exposed.chain(others).into_set();
        let is_any_running = !unseen.is_empty() || all.iter().any(may_commit);
        if is_any_running || !facts.exposed.is_empty() {
            facts.at_risk =
                Vec::from_iter(all.into_iter().chain(unseen).map(str::to_owned).into_set());
        }
        facts.is_any_running = is_any_running;
    }

    /// The groups whose commits kaas confirms without storing them. A release that refuses them has none to lose.
    fn unstored(&self) -> impl Iterator<Item = &Problem> + Clone {
        let refuses = self.start.version.surely(Behaviour::WritesFirst);
        let all =
            self.start.problems.iter().filter(|one| one.kind.is_like(registry::GROUP_ID_IS_A_PATH));
        all.filter(move |one| !refuses || one.kind != registry::GROUP_ID_TOO_LONG)
    }

    /// That groups can lose offsets in a move. It passes if all of them are stopped.
    fn risks(&self, plan: &Plan, facts: &Facts) -> Vec<Problem> {
        let ids = Vec::from_iter(self.unstored().filter_map(Problem::group).into_set());
        let fact = listing(keys::PLAN_UNSTORED, &ids).filter(|_| plan.moves > 0);
        let mut all = Vec::from_iter(
            self.unstored()
                .filter_map(|one| Some(Problem::of(one.kind, Standing::Changed, fact.clone()?))),
        );
        if let Some(risk) = facts.risk.clone().filter(|_| !facts.at_risk.is_empty()) {
            let (standing, stopped) = match facts.is_any_running {
                true => (Standing::Risked, None),
                false => (Standing::Changed, Some(keys::PLAN_REASON_STOPPED.into())),
            };
            let count = u32_of(facts.at_risk.len());
            let key = if count >= plan.groups && count > 1 {
                keys::PLAN_ANSWER_ALL_EXPOSED
            } else {
                keys::PLAN_ANSWER_EXPOSED
            };
            let has_further = count > plan.touched && !self.has_own_command(plan, facts);
            let mut problem = Problem::of(registry::OFFSETS_AT_RISK, standing, risk)
                .followed_by(has_further.then(|| keys::PLAN_REASON_FURTHER.into()))
                .followed_by(stopped)
                .headed_by(Message::new(key).with("count", count))
                .about_each(Field::Group, facts.at_risk.iter().filter(|_| facts.is_any_running));
            problem.groups.clone_from(&facts.at_risk);
            all.push(problem);
        }
        all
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
        if !has_procedure(plan, facts) {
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
        if facts.at_risk.is_empty() {
            let is_loaded = plan.has_one_broker() && version.surely(Behaviour::LoadsOnUse);
            let join = (plan.moves > 0 && !is_loaded).then_some(Remedy::LoadOffsets(version));
            return steps.chain(join).collect();
        }
        let stop = match is_own && self.start.accepted.is_empty() {
            true => Remedy::StopAllConsumers,
            false => Remedy::StopConsumers(&facts.at_risk),
        };
        [stop]
            .into_iter()
            .chain(steps)
            .chain([Remedy::LoadOffsets(version), Remedy::StartConsumers, Remedy::CheckResult])
            .collect()
    }
}

fn has_procedure(plan: &Plan, facts: &Facts) -> bool {
    plan.moves > 0 || facts.has_restart || scaled_to(plan, facts).is_some()
}

/// The groups that can end up on another broker than a transactional id that commits for them. Stopping them does not prevent that.
fn separations(facts: &Facts) -> Option<Problem> {
    let pairs =
        facts.separated.iter().map(|(id, group)| format!("{} ({})", quoted(group), quoted(id)));
    let fact = Message::new(keys::PLAN_SEPARATED).naming("items", listed(pairs))?;
    let problem = Problem::of(registry::TRANSACTION_GROUP_ELSEWHERE, Standing::Risked, fact);
    let problem = problem
        .headed(keys::PLAN_ANSWER_SEPARATED)
        .followed_by(Some(keys::PLAN_REASON_SEPARATED.into()));
    Some(problem.about(facts.separated.iter().map(separation)))
}
