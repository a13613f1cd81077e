//! Assesses a plan for kaas.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;
use orrery_model::protocol::design::Proposals;
use orrery_model::sim::Progress;

use super::advice::scaled_to;
use super::risk::Damage;
use super::{Assessment, Condition, Doubt, EXISTING_ERRORS, Judged, Method, WorstHarm};
use crate::answer::{Answer, Election, GateStatus, Harm, OffsetsRepair, Remedy, Tone, then};
use crate::ignore::Subject;
use crate::plan::classes::Groups;
use crate::plan::decision::{Outage, has_only_restarts};
use crate::plan::facts::{Effect, Facts, Proposal, Warning};
use crate::plan::kaas::predict;
use crate::plan::{Change, Forecast, Plan, PlanOptions, PlanStart, Repairs, ShutdownMode};
use crate::verdict::{NAMES_MAX, listing};
use crate::{keys, registry};

/// What a plan for kaas is made from.
pub struct PlanInputs<'a> {
    /// The state before the first step.
    pub start: &'a PlanStart,
    /// What the volume of that state needs.
    pub repairs: &'a Repairs,
    /// The changes.
    pub changes: &'a [Change],
    /// The assumptions and limits.
    pub options: &'a PlanOptions,
    /// The rules at the start for which `options` has no field.
    pub proposals: Proposals,
}

impl<'a> PlanInputs<'a> {
    /// Like [`plan_with_progress`](crate::plan::plan_with_progress), with the answer.
    pub async fn answered<P: Progress>(
        &self,
        progress: &P,
    ) -> Result<(Forecast, Answer), P::Error> {
        let groups = Groups::of(self.start, self.options);
        let (plan, facts) = predict(
            &groups,
            self.changes,
            self.options,
            self.proposals,
            progress,
        )
        .await?;
        let answer = self.judge(&plan, &facts).answer;
        Ok((facts.forecast(plan), answer))
    }

    pub(in crate::plan) fn judge(&self, plan: &'a Plan, facts: &'a Facts) -> Judged {
        let can_change_go = |warning: &&Warning| match warning {
            Warning::Unmeasured(_) | Warning::CorruptOffsets(_) => false,
            Warning::Findings { errors, .. } => *errors > 0,
            _ => true,
        };
        let assessment = Assessment {
            plan,
            facts,
            harm: self.harm(plan, facts),
            harms: self.harms(plan, facts),
            conditions: Vec::from_iter(self.condition(plan, facts)),
            doubt: self.doubt(facts),
            caveats: facts.warnings.iter().filter(can_change_go).collect(),
            is_sound: self.start.health.restart_veto().is_none(),
            has_all_groups: self.start.gaps.is_empty(),
            has_all_times: plan.unserved() == 0 && self.start.health.frozen.is_none(),
            outage_remedies: vec![Remedy::KeepBrokerRunning],
            procedure: self.procedure(plan, facts),
        };
        let mut judged = assessment.judge();
        let answer = &mut judged.answer;
        if judged.status == GateStatus::Passed && !self.start.accepted.is_empty() {
            let conclusion = vec![answer.conclusion.clone()];
            answer.conclusion = Message::new(keys::PLAN_ANSWER_ACCEPTED).with("rest", conclusion);
        }
        if let Some(first) = answer.harms.first_mut() {
            first.is_described = assessment.harm.is_some()
                || assessment
                    .stated_condition()
                    .is_some_and(Condition::is_unmet);
        }
        if plan.bill.recovery_seconds > 0 {
            let list = if assessment.can_proceed() {
                &mut answer.limits
            } else {
                &mut answer.notes
            };
            list.push(keys::PLAN_RECOVERY_OMITS.into());
        }
        if plan.moves > 0 && (facts.proposal.as_ref()).is_some_and(Proposal::changes_offsets) {
            answer.limits.push(keys::ONLY_EARLY_COMMIT_TRIED.into());
        }
        judged
    }

    /// The harms that are certain come before those that depend on timing.
    fn harms(&self, plan: &Plan, facts: &Facts) -> Vec<Harm> {
        let damaged = Vec::from_iter(
            self.exposed_groups(plan, facts)
                .into_iter()
                .map(|(id, _)| id),
        );
        let brokers = first_few(self.exposed_brokers(plan, facts), NAMES_MAX);
        let reused = Message::new(keys::PLAN_HARM_PRODUCER_IDS).naming("items", brokers);
        let unstored = listing(keys::PLAN_UNSTORED, &self.repairs.unstored);
        let exposed_key = match u32_of(facts.exposed.len()) > plan.touched {
            true => keys::PLAN_HARM_EXPOSED_FURTHER,
            false => keys::PLAN_HARM_EXPOSED,
        };
        let others = [
            (
                registry::OFFSETS_FILE_REFUSED,
                Tone::Error,
                listing(keys::PLAN_HARM_DAMAGED, &damaged),
            ),
            (registry::PRODUCER_ID_BEYOND_BLOCK, Tone::Error, reused),
            (
                registry::GROUP_ID_IS_A_PATH,
                Tone::Warning,
                unstored.filter(|_| plan.moves > 0),
            ),
            (
                registry::OFFSETS_AT_RISK,
                Tone::Warning,
                listing(exposed_key, &facts.exposed),
            ),
        ];
        let others = (others.into_iter())
            .filter_map(|(kind, tone, fact)| Some(Harm::of(kind, tone, [fact?])));
        let outage = Outage::of(plan).map(|outage| outage.harm(plan));
        let all = outage.into_iter().chain(others);
        all.map(Harm::foreseen)
            .chain(self.existing_error())
            .chain(self.frozen_broker())
            .collect()
    }

    /// The worst error that the cluster has before the first step. `analyze` has its names and its steps.
    fn existing_error(&self) -> Option<Harm> {
        let kind = self.start.health.other_error?;
        Some(Harm {
            kinds: vec![kind.name, EXISTING_ERRORS],
            ..Harm::of(kind, Tone::Error, [keys::PLAN_HARM_EXISTING.into()])
        })
    }

    fn frozen_broker(&self) -> Option<Harm> {
        let kind = self.start.health.frozen?;
        let fact = listing(
            keys::PLAN_HARM_BROKERS,
            self.start.frozen_brokers.as_deref()?,
        )?;
        let harm = Harm {
            kinds: vec![kind.name],
            ..Harm::of(kind, Tone::Warning, [fact])
        };
        let steps = kind.holds_restart().then(|| Remedy::ResolveHold.step());
        Some(harm.repaired_by(Vec::from_iter(steps)))
    }

    fn condition(&self, plan: &Plan, facts: &Facts) -> Option<Condition> {
        let count = u32_of(facts.exposed.len());
        let exposed = match count == plan.groups && facts.exposed.len() > NAMES_MAX {
            true => Message::new(keys::PLAN_ANSWER_ALL_EXPOSED).with("count", count),
            false => listing(keys::PLAN_ANSWER_EXPOSED, &facts.exposed)?,
        };
        let unstored = listing(keys::PLAN_ANSWER_UNSTORED, &self.repairs.unstored);
        let killed = facts
            .effects
            .iter()
            .filter(|effect| **effect == Effect::ControllerKilled);
        let reason = killed
            .map(|effect| effect.message(plan))
            .fold(keys::PLAN_REASON_LOSS.into(), then);
        // No file shows the commits that kaas fails to store.
        let unseen =
            (self.repairs.unstored.iter()).filter(|id| !self.start.accepted.contains(id.as_str()));
        let awaited = self.awaited(plan, facts).chain(unseen.map(String::as_str));
        let unmet = Vec::from_iter(
            BTreeSet::from_iter(awaited)
                .into_iter()
                .map(Subject::at_risk),
        );
        let described = match unmet.is_empty() {
            true => (
                Message::new(keys::PLAN_ANSWER_STOPPED).with("count", count),
                then(keys::PLAN_REASON_STOPPED.into(), reason),
            ),
            false => (unstored.unwrap_or(exposed), reason),
        };
        Some(Condition { described, unmet })
    }

    /// The committing groups that `guard` will wait for.
    fn awaited<'f>(&'f self, plan: &Plan, facts: &'f Facts) -> impl Iterator<Item = &'f str> {
        let (start, is_own) = (self.start, self.has_own_command(plan, facts));
        let others = start.groups.keys().filter(move |id| {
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
                Change::Restart {
                    how: ShutdownMode::Crash | ShutdownMode::Replace,
                    ..
                }
            )
        };
        !self.changes.iter().all(sends_sigterm) && scaled_to(plan, facts).is_none()
    }

    fn harm(&self, plan: &Plan, facts: &Facts) -> Option<WorstHarm<'a>> {
        if let Some(outage) = Outage::of(plan) {
            return Some(WorstHarm::Outage(outage, Vec::new()));
        }
        let damage = Damage {
            offsets: self.exposed_groups(plan, facts),
            producer_ids: self.exposed_brokers(plan, facts),
        };
        let is_harmful = !damage.offsets.is_empty() || !damage.producer_ids.is_empty();
        is_harmful.then_some(WorstHarm::Damage(damage))
    }

    /// The groups with a damaged offsets file that a coordinator may have to load.
    fn exposed_groups(&self, plan: &Plan, facts: &Facts) -> Vec<&'a OffsetsRepair> {
        let all = self.repairs.offsets.iter();
        if facts.has_restart || self.repairs.offsets.is_empty() {
            return all.collect();
        }
        let mut unmoved = BTreeSet::from_iter(all.clone().map(|(id, _)| id.as_str()));
        for moved in plan.steps.iter().flat_map(|step| &step.moved) {
            unmoved.remove(&*moved.group_id);
        }
        all.filter(|(id, _)| !unmoved.contains(id.as_str()))
            .collect()
    }

    /// The brokers with damaged producer ids that the plan starts. Any of them makes a restart a
    /// no-go, so all are named if the decision has no other reason.
    fn exposed_brokers(&self, plan: &Plan, facts: &Facts) -> Vec<&'a String> {
        let started = BTreeSet::from_iter(facts.starts(plan).flat_map(|step| &step.brokers));
        let all = self.repairs.producer_ids.iter();
        let exposed = Vec::from_iter(all.clone().filter(|id| started.contains(id)));
        if exposed.is_empty() && self.repairs.offsets.is_empty() && facts.has_restart {
            return all.collect();
        }
        exposed
    }

    /// The first thing that keeps the plan from being a go.
    fn doubt(&self, facts: &'a Facts) -> Option<Doubt<'a>> {
        let (health, suspects) = (self.start.health, self.start.frozen_brokers.as_deref());
        if let Some(gap) = facts.gaps.first() {
            return Some(Doubt::Input(gap));
        }
        let broker = health
            .frozen_or_inactive_broker()
            .map(|warning| Doubt::Broker(warning, suspects.unwrap_or_default()));
        match health.frozen {
            Some(kind) if kind.holds_restart() => return Some(Doubt::Hold(Warning::FrozenBroker)),
            Some(_) => return broker,
            None => {}
        }
        if health.errors > 0 {
            return Some(Doubt::Errors {
                count: health.errors,
                unrepaired: health.errors.saturating_sub(self.repairs.findings),
            });
        }
        let hold = self.start.hold().filter(|_| facts.has_restart);
        hold.map(Doubt::Hold)
            .or(broker)
            .or(suspects.is_none().then_some(Doubt::NoFileTimes))
    }

    fn procedure(&self, plan: &'a Plan, facts: &'a Facts) -> Vec<Remedy<'a>> {
        if plan.moves == 0 && !facts.has_restart && scaled_to(plan, facts).is_none() {
            return Vec::new();
        }
        let is_own = self.has_own_command(plan, facts);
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
            false => Remedy::change(plan, facts, self.start.health.has_stateful_set),
        };
        if facts.exposed.is_empty() && self.awaited(plan, facts).next().is_none() {
            let join = (plan.moves > 0).then_some(Remedy::LoadOffsets);
            return [step].into_iter().chain(join).collect();
        }
        let stop = match is_own {
            true => Remedy::StopAllConsumers,
            false => Remedy::StopConsumers(&facts.exposed),
        };
        vec![stop, step, Remedy::LoadOffsets, Remedy::StartConsumers]
    }
}
