//! What to do about the changes. An answer tells lost offsets first, then lag or moves.

mod gated;
pub mod movement;
mod offsets;
mod remedy;
pub mod tables;
pub mod trend;
pub mod volumes;
mod worse;

use super::meaning::checks::Checked;
use super::meaning::judgement::Judgement;
use crate::answer::Answer;
use crate::ignore::Ignore;

/// The answer of the condition that decided the gate. `describe` answers without `worse`: under the
/// other conditions, or under none.
pub fn answer(
    judgement: Option<&Judgement>,
    ignore: &Ignore,
    describe: impl FnOnce(Option<&Checked>) -> Answer,
) -> Answer {
    let Some(judgement) = judgement else {
        return ignore.noted(describe(None));
    };
    let answer = match (&judgement.worse, &judgement.overriding) {
        (Some(worse), None) => {
            worse::answer(worse, ignore, || describe(None)).gated(judgement.gate.status, None)
        }
        (_, checked) => describe(checked.as_ref()),
    };
    ignore.noted(answer.accepting(&judgement.culprits))
}
