//! Divides the remaining facts of a plan between limits and notes, so that each stands once.

use orrery_model::base::messages::Message;

use super::{Assessment, Doubt, WorstHarm};
use crate::answer::sentence;
use crate::keys;
use crate::plan::Decision;
use crate::plan::facts::{Effect, Warning};

impl Assessment<'_> {
    /// The warnings that could change the conclusion.
    pub(super) fn limits(&self) -> Vec<&Warning> {
        match (&self.harm, &self.doubt) {
            (None, None) => self.caveats.clone(),
            (Some(WorstHarm::Damage(_)), Some(Doubt::Input(gap))) => vec![gap],
            _ => Vec::new(),
        }
    }

    /// The facts that neither `shown` nor another part of the answer has.
    pub(super) fn notes(&self, shown: &[&Warning]) -> Vec<Message> {
        let (plan, facts) = (self.plan, self.facts);
        let mut notes = Vec::new();
        for warning in &facts.warnings {
            if !shown.contains(&warning) && !self.is_reason(warning) && !self.is_harm(warning) {
                notes.push(warning.without_flags());
            }
        }
        for effect in &facts.effects {
            notes.push(match effect {
                Effect::LeadersChange(_) => sentence(effect.message(plan)),
                Effect::EndsElsewhere => effect.message(plan),
                Effect::IfReplaced { moves } => {
                    Message::new(keys::PLAN_NOTE_REPLACED).with("moves", *moves)
                }
                // The steps of a plan that can proceed guard the offsets.
                Effect::OffsetsCanBeLost if !self.can_proceed() => effect.message(plan),
                // A go has the killed controller as its reason.
                Effect::ControllerKilled if self.stated_decision() != Decision::Go => {
                    effect.message(plan)
                }
                _ => continue,
            });
        }
        let assumptions = facts.assumptions.iter();
        notes.extend(assumptions.map(|assumption| assumption.message(plan)));
        notes
    }

    pub(super) fn is_reason(&self, warning: &Warning) -> bool {
        self.harm.is_none() && self.doubt.as_ref().and_then(Doubt::warning) == Some(warning)
    }

    /// Whether the warning is about the harm that the conclusion names.
    fn is_harm(&self, warning: &Warning) -> bool {
        match (warning, &self.harm) {
            (Warning::CorruptOffsets(_), Some(WorstHarm::Damage(damage))) => {
                !damage.offsets.is_empty()
            }
            (Warning::OutageTime | Warning::UnwritableTime, _) => true,
            _ => false,
        }
    }
}
