//! The changed rules that make a plan a question about a proposal.

use orrery_model::base::messages::Message;
use orrery_model::protocol::rules::Rules;

use crate::keys;
use crate::plan::Change;

/// The designs that are in force at the start or after a step, except that of kaas.
///
/// No running cluster has them, so such a plan decides nothing and has no steps.
pub struct Proposal(Vec<Rules>);

impl Proposal {
    /// `None` if kaas' own rules apply throughout.
    pub fn of(start: Rules, changes: &[Change]) -> Option<Self> {
        let later = changes.iter().filter_map(|change| match change {
            Change::Rule { rule, variant } => Rules::only(rule, variant),
            _ => None,
        });
        let all = [start].into_iter().chain(later);
        let changed = Vec::from_iter(all.filter(|design| !design.is_kaas()));
        (!changed.is_empty()).then_some(Self(changed))
    }

    /// Whether a rule about offsets differs from kaas'.
    pub fn changes_offsets(&self) -> bool {
        self.0.iter().any(|design| design.changes_offsets())
    }

    /// Names the changed rules, and then says `rest`.
    pub fn before(&self, rest: Message) -> Message {
        let changes = self.0.iter().flat_map(|design| design.changes());
        let rules = Vec::from_iter(changes.map(|(rule, variant)| format!("{rule}={variant}")));
        Message::new(keys::PLAN_ANSWER_PROPOSAL)
            .with("rules", rules.join(", "))
            .with("rest", vec![rest])
    }
}
