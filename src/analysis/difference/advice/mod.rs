//! What to do about the changes. An answer tells lost offsets first, then lag or moves.

mod gated;
pub mod movement;
mod offsets;
pub mod remedy;
pub mod restore;
pub mod tables;
pub mod trend;
pub mod volumes;
pub mod worse;

use super::meaning::checks::Checked;
use super::meaning::judgement::Judgement;
use super::meaning::worse::Status;
use crate::answer::{Answer, Side, Urgency, Worse};
use crate::coverage::Conclusion;
use crate::ignore::Ignore;

/// The answer of the condition that decided the gate. `describe` answers without `worse`: under the
/// other conditions, or under none.
pub fn answer(
    judgement: Option<&Judgement>,
    ignore: &Ignore,
    describe: impl FnOnce(Option<&Checked>) -> Answer,
) -> Answer {
    // Only the condition `worse` checks enough to say that nothing has got worse.
    let describe = |checked| {
        let mut answer = describe(checked);
        answer.worse.get_or_insert(Worse::Unknown);
        answer
    };
    let Some(judgement) = judgement else {
        let mut answer = describe(None);
        // These harms also fail `worse`. Any other urgency needs all of its checks.
        let has_harm = answer.worse == Some(Worse::Side(Side::After));
        answer.urgency = has_harm.then_some(Urgency::StopRollout);
        return ignore.noted(answer);
    };
    let mut answer = match (&judgement.worse, &judgement.overriding) {
        (Some(worse), None) => {
            worse::answer(worse, ignore, || describe(None)).gated(judgement.gate.status, None)
        }
        (_, checked) => describe(checked.as_ref()),
    };
    if let Some(worse) = &judgement.worse {
        let has = |status| worse.with(status).next().is_some();
        answer.worse = Some(match worse.coverage.conclude(has(Status::Worse)) {
            Conclusion::Failed => Worse::Side(Side::After),
            Conclusion::Passed(_) if !has(Status::Unknown) => Worse::Neither,
            _ => Worse::Unknown,
        });
    }
    ignore.noted(answer.accepting(&judgement.culprits))
}
