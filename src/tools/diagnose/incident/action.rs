//! Joins a remedy with the remarks, the method and the precautions that belong to it.

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::{Command, Target};
use orrery_scenario::Flavor;

use super::instruction::Purpose::{
    Alternative, AlternativeReset, Precaution, Remark, Reset, ResetMethod,
};
use super::instruction::Tool;
use super::{Advice, Cause, Facts};

/// One remedy, before it is put in words.
pub(crate) struct Action {
    pub(super) advice: Advice,
    /// Its remarks, its method and its precautions.
    parts: Vec<Advice>,
    /// Whether it is followed instead of the remedies before it.
    pub is_alternative: bool,
}

impl Action {
    pub const fn new(advice: Advice, is_alternative: bool) -> Self {
        Self { advice, parts: Vec::new(), is_alternative }
    }

    /// Adds advice to the action that it belongs to, or else as a new action.
    pub fn add(actions: &mut Vec<Self>, advice: Advice, cause: Cause) {
        let purpose = advice.purpose();
        let reset = actions.iter().position(Self::is_reset);
        let continued = match (&advice, purpose) {
            // The fix that a suggested value is for comes first, except after the reset of expired offsets.
            (Advice::Suggestion { .. }, _) if cause != Cause::OffsetsExpired => actions.first_mut(),
            (_, ResetMethod) => actions.iter_mut().rfind(|action| action.is_reset()),
            (_, Remark) => actions.last_mut(),
            (_, Precaution) => actions.get_mut(reset.unwrap_or(0)),
            _ => None,
        };
        match continued {
            Some(action) => action.parts.push(advice),
            None => {
                let is_alternative =
                    matches!(purpose, Alternative | AlternativeReset) && !actions.is_empty();
                actions.push(Self::new(advice, is_alternative));
            }
        }
    }

    pub(super) fn is_reset(&self) -> bool {
        matches!(self.advice.purpose(), Reset | AlternativeReset) || self.advice.has_reset()
    }

    /// `reset` gives the command of the advice that has one.
    pub fn remedy(
        &self,
        facts: &Facts,
        target: &Target,
        reset: impl Fn(&Advice) -> Option<Command>,
    ) -> CauseRemedy {
        let mut remedy = self.advice.remedy(facts, target);
        remedy.is_alternative = self.is_alternative;
        let mut setting = None;
        for part in &self.parts {
            let text = part.message(facts, target);
            match (part, part.purpose()) {
                (Advice::Suggestion { property }, _) => {
                    setting = Some(Command::Setting(property.clone()))
                }
                (_, Precaution) if !self.is_reset() => remedy.warning = Some(text),
                (_, Precaution | ResetMethod) => remedy.preparations.push(text),
                _ => remedy.remarks.push(text),
            }
        }
        let tool = self.advice.tool().map(|tool| match tool {
            // Kafka's tool prints nothing for a group that commits on kaas 0.3.7.
            Tool::DescribeGroup if facts.flavor == Some(Flavor::Kaas) => {
                Command::PrintOffsets(facts.group.clone())
            }
            Tool::DescribeGroup => Command::Group(facts.group.clone(), ""),
            Tool::AnalyzeVolume => Command::Analyze,
        });
        let mut all = std::iter::once(&self.advice).chain(&self.parts);
        CauseRemedy { command: all.find_map(reset).or(tool).or(setting), ..remedy }
    }
}
