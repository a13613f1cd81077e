//! Turns any list of harms into the parts of an answer: their order, the urgency, the steps and what to do first.

use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

use super::{Answer, Command, Harm, Stage, Step, Urgency, then};
use crate::keys;

/// Sorts harms by urgency, and then in the order of their repair.
///
/// A restore and the recovery of consumers must wait for the repairs of earlier stages, so those are just as urgent.
#[must_use]
pub fn in_order_of_repair(mut harms: Vec<Harm>) -> Vec<Harm> {
    let waiting =
        harms.iter().filter(|harm| matches!(harm.stage, Stage::Offsets | Stage::Consumers));
    for (stage, urgency) in Vec::from_iter(waiting.map(|harm| (harm.stage, harm.urgency))) {
        for earlier in harms.iter_mut().filter(|harm| harm.stage < stage) {
            earlier.urgency = earlier.urgency.min(urgency);
        }
    }
    harms.order_by_key(|harm| (harm.urgency, harm.stage));
    harms
}

impl Answer {
    /// Lists the harms, and puts their repairs before the answer's own steps. If the answer says how urgent it is, that is
    /// raised to its most urgent harm.
    ///
    /// The repairs after that of the most urgent problem are deferred, unless the answer's own steps must wait for them.
    #[must_use]
    pub fn with_harms(mut self, harms: Vec<Harm>) -> Self {
        self.harms = in_order_of_repair(harms);
        if let Some((own, first)) = self.urgency.zip(self.harms.first())
            && own <= Urgency::Nothing
        {
            self.urgency = Some(own.min(first.urgency));
        }
        let mut steps = Vec::new();
        let has_restore =
            self.harms.iter().any(|harm| harm.stage == Stage::Offsets && !harm.steps.is_empty());
        let last_shown = self.harms.iter().rposition(|harm| harm.is_described || harm.is_pressing);
        for (index, harm) in self.harms.iter_mut().enumerate() {
            let is_deferred = index > last_shown.unwrap_or(0) && !steps.is_empty();
            let mut repair = std::mem::take(&mut harm.steps);
            // Consumers must stay stopped until their offsets are restored.
            let starts = repair.iter_mut().filter(|step| has_restore && step.starts_consumers);
            starts.for_each(|step| step.action = keys::WORSE_DO_START_OTHERS.into());
            // One check of the replicas serves all brokers.
            if harm.stage == Stage::Brokers {
                repair.retain(|step| !step.is_among(&steps));
            }
            // A file that an earlier repair has corrected before any broker loads it needs no second repair.
            if !repair.iter().any(|step| step.saves_file_edited_by(&steps)) {
                let is_edit = |step: &Step| matches!(step.command, Some(Command::RepairFile(..)));
                repair.retain(|step| !is_edit(step) || !step.is_among(&steps));
                repair.iter_mut().for_each(|step| step.is_deferred = is_deferred);
                steps.extend(repair);
            }
        }
        self.steps.retain(|step| !step.is_among(&steps));
        if !self.steps.is_empty() {
            steps.iter_mut().for_each(|step| step.is_deferred = false);
        }
        self.steps.splice(..0, steps);
        self
    }

    /// For an answer that goes on once all of its harms are repaired.
    pub fn show_all_repairs(&mut self) {
        self.steps.iter_mut().for_each(|step| step.is_deferred = false);
    }

    /// The conclusion, the harms and the most urgent repair, which is as much as a slide has room for.
    #[must_use]
    pub fn essentials(&self) -> Self {
        let mut answer = self.clone();
        answer.steps.retain(|step| step.is_shown() && !step.is_alternative);
        (answer.limits, answer.notes, answer.costs) = Default::default();
        answer
    }

    /// Adds a step at the end, unless the answer has it already.
    pub fn advise(&mut self, step: Step) {
        if !step.is_among(&self.steps) {
            self.steps.push(step);
        }
    }

    /// Adds a step that all others depend on.
    pub fn advise_first(&mut self, step: Step) {
        self.steps.insert(0, step);
    }

    /// The second line, which has the action of step 1 and its condition. `None` unless that begins a repair.
    #[must_use]
    pub fn first_action(&self) -> Option<Message> {
        let first = self.steps.first().filter(|step| step.heading.is_some() && !step.is_routine)?;
        let action = Message::new(keys::ANSWER_FIRST).with("rest", vec![first.action.clone()]);
        // The first line of a gate already says whether the rollout may go on.
        let is_silent = self.urgency.is_some() && !self.is_of_gate;
        let holds = is_silent && self.harms.iter().any(|harm| harm.holds_restart);
        let hold = holds.then(|| keys::ANSWER_HOLD.into());
        Some(first.condition.clone().into_iter().chain(hold).fold(action, then))
    }

    /// The harms to show, by urgency. There are none if they would only repeat the conclusion.
    ///
    /// A group has a heading only if there are several.
    #[must_use]
    pub fn listed_harms(&self) -> Vec<(Option<Message>, &[Harm])> {
        if self.is_all_described() {
            return Vec::new();
        }
        let groups = self.harms.chunk_by(|one, next| one.urgency == next.urgency);
        let has_several = groups.clone().nth(1).is_some();
        let heading = |harms: &[Harm]| Some(harms.first()?.urgency.describe().1);
        groups.map(|harms| (heading(harms).filter(|_| has_several), harms)).collect()
    }

    /// The codes that no listed harm shows, in brackets.
    #[must_use]
    pub fn unlisted_codes(&self) -> Option<String> {
        let codes = self.harms.iter().flat_map(|harm| &harm.kinds);
        let codes = Vec::from_iter(codes.copied());
        (self.is_all_described() && !codes.is_empty()).then(|| format!("[{}]", codes.join(", ")))
    }

    /// The reason, unless a listed harm has the same sentence.
    #[must_use]
    pub fn unlisted_reason(&self) -> Option<&Message> {
        let is_listed = |reason| self.harms.iter().any(|harm| harm.facts.contains(reason));
        (self.reason.as_ref()).filter(|reason| self.is_all_described() || !is_listed(reason))
    }

    /// Marks the harms that say no more than the reason. Call it before more is added to the reason.
    pub fn mark_repeated_harms(&mut self) {
        for harm in &mut self.harms {
            harm.is_described |= harm.facts == self.reason.as_slice();
        }
    }

    fn is_all_described(&self) -> bool {
        self.harms.iter().all(|harm| harm.is_described)
    }
}

impl Step {
    /// The repair of a file begins by saving it.
    fn saves_file_edited_by(&self, others: &[Self]) -> bool {
        let Some(Command::SaveFile(Some(saved))) = &self.command else {
            return false;
        };
        others.iter().any(|other| matches!(&other.command, Some(Command::RepairFile(Some(edited), _)) if edited == saved))
    }

    /// Whether another step has the same command or, without one, the same text.
    fn is_among(&self, others: &[Self]) -> bool {
        others.iter().any(|other| match self.command {
            Some(_) => other.command == self.command,
            None => other.action == self.action,
        })
    }
}
