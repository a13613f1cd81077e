//! Images of a released [`Verdict`], which has only sentences. The product draws a plan with its
//! answer instead, in [`plan::image`].
#![expect(
    clippy::disallowed_fields,
    reason = "a released type has some facts only in its messages"
)]

use orrery_analysis::plan::{Gate, GateStatus, Plan, Verdict};

use crate::standalone::image_with_lead;
use crate::{Options, keys, plan};

/// A plan's steps.
#[must_use]
pub fn of_plan(plan: &Plan, verdict: &Verdict, options: &Options) -> String {
    of_gated_plan(plan, verdict, &[], options)
}

/// A plan's steps, below its effects and the results of its limits.
#[must_use]
pub fn of_gated_plan(plan: &Plan, verdict: &Verdict, gates: &[Gate], options: &Options) -> String {
    let title = verdict.title();
    let (mut lead, mut warnings) = (Vec::new(), Vec::new());
    if verdict.decision.is_some() {
        lead.push(verdict.headline.clone());
    }
    let (losses, effects): (Vec<_>, Vec<_>) = (verdict.effects.iter().cloned())
        .partition(|effect| effect.key == keys::PLAN_OFFSETS_CAN_BE_LOST);
    lead.extend(effects);
    for gate in gates.iter().filter(|gate| gate.text != *title) {
        match gate.status {
            GateStatus::Passed => lead.push(gate.text.clone()),
            GateStatus::Exceeded | GateStatus::Unknown => warnings.push(gate.text.clone()),
        }
    }
    warnings.extend(losses);
    warnings.extend_from_slice(&verdict.warnings);
    let figure = plan::draw(options.frame(0), plan);
    image_with_lead(
        title,
        &lead,
        &warnings,
        &figure,
        &verdict.assumptions,
        options,
    )
}
