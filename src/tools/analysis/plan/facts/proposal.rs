//! The changed rules that make a plan a question about a proposal.

use orrery_measure::plan::Change;
use orrery_model::base::messages::Message;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;

use crate::keys;

/// The designs that are in force at the start or after a step, except that of kaas.
///
/// No running cluster has them, so such a plan decides nothing and has no steps.
pub struct Proposal {
    release: Version,
    designs: Vec<Rules>,
}

impl Proposal {
    /// `None` if kaas' own rules apply throughout.
    pub fn of(start: Rules, changes: &[Change]) -> Option<Self> {
        let later = changes.iter().filter_map(|change| match change {
            Change::Rule { rule, variant } => Rules::only(rule, variant),
            _ => None,
        });
        let all = [start].into_iter().chain(later);
        let designs = Vec::from_iter(all.filter(|design| !design.is_kaas()));
        let release = start.version;
        (!designs.is_empty()).then_some(Self { release, designs })
    }

    /// Whether a rule about offsets differs from kaas'.
    pub fn changes_offsets(&self) -> bool {
        self.designs.iter().any(|design| design.changes_offsets())
    }

    /// Names the changed rules, and then says `rest`.
    pub fn before(&self, rest: Message) -> Message {
        let changes = self.designs.iter().flat_map(|design| design.changes());
        let rules = Vec::from_iter(changes.map(|(rule, variant)| format!("{rule}={variant}")));
        Message::new(keys::PLAN_ANSWER_PROPOSAL)
            .with("version", self.release.as_str())
            .with("rules", rules.join(", "))
            .with("rest", vec![rest])
    }
}
