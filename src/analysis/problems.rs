//! Every declared problem with its steps, for the runbook.

use orrery_model::base::messages::{Catalogue, Message};
use strum::VariantArray;

use crate::answer::{HarmKind, Step, System, steps_of};
use crate::keys;
use crate::registry::{named_kinds, named_table_kinds};
use crate::volume::FindingKind;

pub struct DeclaredProblem {
    /// What an answer prints in brackets.
    pub name: &'static str,
    pub label: Message,
    /// Why it matters.
    pub explanation: Message,
    /// `None` if both have it.
    pub system: Option<System>,
    /// Whether one snapshot shows it. Otherwise a comparison or a plan does.
    pub is_finding: bool,
    /// With shell variables in place of names.
    pub steps: Vec<Step>,
}

/// The harms that comparisons and plans find, and then the findings that are no notes.
#[must_use]
pub fn declared() -> Vec<DeclaredProblem> {
    let explanation = |name| Message::new(keys::key(Catalogue::Findings, name));
    let harms = HarmKind::VARIANTS.iter().filter_map(|harm| {
        Some(DeclaredProblem {
            name: harm.code(),
            label: harm.label(),
            explanation: explanation(harm.code()),
            system: harm.system(),
            is_finding: false,
            steps: steps_of(harm.steps()?),
        })
    });
    let findings = |kinds: Vec<&'static FindingKind>, system| {
        kinds.into_iter().filter_map(move |kind| {
            Some(DeclaredProblem {
                name: kind.name(),
                label: kind.harm?.label(),
                explanation: explanation(kind.name()),
                system: Some(system),
                is_finding: true,
                steps: kind.step_templates(),
            })
        })
    };
    harms
        .chain(findings(named_kinds(), System::Kaas))
        .chain(findings(named_table_kinds(), System::Kafka))
        .collect()
}
