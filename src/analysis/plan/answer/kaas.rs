//! Assesses a plan for kaas.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use super::{Assessment, change_step, check_step, outage};
use crate::answer::{Answer, Step};
use crate::keys;
use crate::plan::decision::has_restart;
use crate::plan::gate::missing_groups;
use crate::plan::verdict::{counted, missing_files};
use crate::plan::{
    Change, Forecast, Gate, Metric, Plan, PlanOptions, PlanStart, Repairs, ShutdownMode, Verdict,
};
use crate::volume::FindingKind;

const NAMES_IN_CONCLUSION: usize = 2;
const NAMES_IN_STEP: usize = 12;

/// The name of a group or broker, and the code of its finding.
type Repair = (String, &'static FindingKind);

/// What a plan for kaas was made from.
pub struct PlanInputs<'a> {
    /// The state before the first step.
    pub start: &'a PlanStart,
    /// What the volume of that state needs.
    pub repairs: &'a Repairs,
    /// The changes.
    pub changes: &'a [Change],
    /// The assumptions and limits.
    pub options: &'a PlanOptions,
}

impl PlanInputs<'_> {
    /// The answer of the plan.
    #[must_use]
    pub fn answer(&self, forecast: &Forecast) -> Answer {
        self.answer_of(&forecast.plan, &forecast.verdict, &forecast.gates)
    }

    pub(in crate::plan) fn answer_of(
        &self,
        plan: &Plan,
        verdict: &Verdict,
        gates: &[Gate],
    ) -> Answer {
        let (start, health) = (self.start, self.start.health);
        let decides =
            has_restart(self.changes) || gates.iter().any(|gate| gate.limit.metric == Metric::NoGo);
        let (groups, brokers) = (self.exposed_groups(plan), self.exposed_brokers(plan));
        let (doubt, inquiry) = self.doubt().filter(|_| decides).unzip();
        let cannot_matter = |warning: &Message| {
            [keys::PLAN_MISSING_PARTITIONS, keys::PLAN_CORRUPT_OFFSETS].contains(&warning.key)
                || warning.key == keys::PLAN_FINDINGS && health.errors == 0
        };
        let limits = verdict.warnings.iter().filter(|own| !cannot_matter(own));
        let mut assessment = Assessment {
            harm: outage(plan, keys::PLAN_REASON_OUTAGE),
            doubt,
            limits: limits.cloned().collect(),
            has_all_groups: start.gaps.is_empty(),
            has_all_times: plan.unserved() == 0 && health.frozen_broker().is_none(),
            preparation: Vec::new(),
            rollout: Vec::new(),
        };
        if assessment.harm.is_some() {
            assessment.preparation = vec![Step::new(keys::PLAN_DO_KEEP_RUNNING)];
            return assessment.answer(plan, verdict, gates);
        }
        assessment.harm = damage(&groups, &brokers);
        // A repair changes the files, so the offsets are saved before it.
        let save = Step::save_offsets();
        if assessment.harm.is_some() {
            assessment.preparation.push(save);
            assessment.preparation.extend(repairs(&groups, &brokers));
        } else if self.disturbs_groups(plan) {
            assessment.rollout.push(save);
        }
        assessment.preparation.extend(inquiry.flatten());
        assessment.rollout.extend(self.rollout(plan));
        assessment.answer(plan, verdict, gates)
    }

    fn disturbs_groups(&self, plan: &Plan) -> bool {
        plan.moves > 0 || has_restart(self.changes)
    }

    /// The groups with a damaged offsets file that a coordinator may have to load.
    fn exposed_groups(&self, plan: &Plan) -> Vec<&Repair> {
        let all = self.repairs.offsets.iter();
        if has_restart(self.changes) || self.repairs.offsets.is_empty() {
            return all.collect();
        }
        let moves = plan.steps.iter().flat_map(|step| &step.moved);
        let moved = BTreeSet::from_iter(moves.map(|moved| &*moved.group_id));
        all.filter(|(id, _)| moved.contains(id.as_str())).collect()
    }

    /// The brokers with damaged producer ids that the plan starts. Any of them makes a restart a
    /// no-go, so all are named if the decision has no other reason.
    fn exposed_brokers(&self, plan: &Plan) -> Vec<&Repair> {
        let starts = plan.steps.iter();
        let starts =
            starts.filter(|step| [keys::PLAN_BACK.id, keys::PLAN_ADD.id].contains(&step.code));
        let started = BTreeSet::from_iter(starts.flat_map(|step| &step.brokers));
        let all = self.repairs.producer_ids.iter();
        let own = Vec::from_iter(all.clone().filter(|(id, _)| started.contains(id)));
        match own.is_empty() && self.repairs.offsets.is_empty() && has_restart(self.changes) {
            true => all.collect(),
            false => own,
        }
    }

    /// The first thing that keeps the plan from being a go, and the step that settles it.
    fn doubt(&self) -> Option<(Message, Option<Step>)> {
        let (start, health) = (self.start, self.start.health);
        if let Some(gap) = missing_files(start).or(missing_groups(start, &self.options.active)) {
            return Some((gap, Some(Step::new(keys::PLAN_DO_WHOLE_INPUT))));
        }
        let analyze =
            |text: Message| Some(Step::new(text).running("kaas-orrery analyze COPY".to_owned()));
        if let Some(frozen) = health.frozen_or_inactive_broker() {
            let brokers = start.frozen_brokers.iter().flatten();
            let named = Message::new(keys::GATE_FROZEN_BROKERS)
                .naming("items", first_few(brokers, NAMES_IN_STEP));
            let step = named.map(Step::new);
            return Some((frozen, step.or(analyze(keys::PLAN_DO_FIND_BROKER.into()))));
        }
        let errors = health.errors.saturating_sub(self.repairs.findings);
        if let Some(reason) = counted(keys::PLAN_REASON_ERRORS, health.errors) {
            let others = counted(keys::PLAN_DO_RESOLVE, errors).map(|text| {
                text.with(
                    "which",
                    if errors < health.errors {
                        "other"
                    } else {
                        "all"
                    },
                )
            });
            return Some((reason, others.and_then(analyze)));
        }
        start.frozen_brokers.is_none().then(|| {
            let step = Step::new(keys::PLAN_DO_CHECK_BROKERS);
            (keys::PLAN_REASON_TIMES.into(), Some(step))
        })
    }

    fn rollout(&self, plan: &Plan) -> Vec<Step> {
        if !self.disturbs_groups(plan) {
            return Vec::new();
        }
        let mode = match self.changes {
            [Change::Restart { how, .. }] => Some(*how),
            _ => None,
        };
        let sends_sigterm = matches!(mode, Some(ShutdownMode::Crash | ShutdownMode::Replace));
        // The placeholder keeps a pasted command from restarting a broker before its turn.
        let restart = sends_sigterm.then(|| "kubectl delete pod \"$RELEASE-kaas-N\"".to_owned());
        vec![
            Step::new(keys::PLAN_DO_STOP_CONSUMERS),
            Step::new(keys::PLAN_DO_COPY),
            change_step(plan, mode.is_some()).running(restart),
            check_step(keys::PLAN_DO_CHECK_VOLUME, " --now now"),
        ]
    }
}

fn damage(groups: &[&Repair], brokers: &[&Repair]) -> Option<(Message, Message)> {
    let ids = groups.iter().map(|(id, _)| quoted(id));
    let offsets = counted(keys::PLAN_ANSWER_OFFSETS, u32_of(groups.len())).map(|effect| {
        let reason = Message::new(keys::PLAN_REASON_OFFSETS).with("count", u32_of(groups.len()));
        let effect = effect.with("items", first_few(ids, NAMES_IN_CONCLUSION));
        (effect, reason)
    });
    let ids = first_few(brokers.iter().map(|(id, _)| id), NAMES_IN_CONCLUSION);
    let producer_ids = Message::new(keys::PLAN_ANSWER_PRODUCER_IDS).naming("items", ids);
    offsets.or(producer_ids.map(|effect| (effect, keys::PLAN_REASON_PRODUCER_IDS.into())))
}

fn repairs(groups: &[&Repair], brokers: &[&Repair]) -> Vec<Step> {
    let step = |text: Message, kind: &FindingKind| Step::new(text).running(kind.explain_command());
    let offsets = groups.first().map(|(_, kind)| {
        let files = groups.iter().map(|(id, _)| format!("{id}.json"));
        let text = Message::new(keys::PLAN_DO_REPAIR_OFFSETS)
            .with("items", first_few(files, NAMES_IN_STEP));
        step(text, kind)
    });
    let producer_ids = brokers.iter().map(|(broker, kind)| {
        let text = Message::new(keys::START_NEEDS_PRODUCER_IDS)
            .with("broker", broker.as_str())
            .with("path", format!("producer_ids/{broker}.json"));
        step(text, kind)
    });
    offsets.into_iter().chain(producer_ids).collect()
}
