//! The rules for all texts, at every width and in both languages.

use orrery_session::Run;

use super::judge::{Judge, Rule};
use crate::drawing::Drawing;
use crate::lettering::collisions;
use crate::phrases::Phrase;

/// A text that is cut is no phrase any more, so these words identify arithmetic.
const OPERATORS: [&str; 3] = ["hashes to", "哈希为", " mod "];
/// The forms of arithmetic. Each must be found by its operator.
pub const PHRASES: &[Phrase] =
    &["The group id hashes to {text}", "组 ID 的哈希为 {text}", "hash mod {n} = {n}"];

pub fn check_figure(judge: &Judge, drawing: &Drawing) {
    let (found, width) = (collisions(drawing), drawing.area.width);
    judge.check(Rule::NoTextOverlapsOrLeavesTheFigure, found.is_empty(), (width, found));
    for text in &drawing.texts {
        judge.check(Rule::NoFigureHasInternalText, !is_internal(text), text);
        if OPERATORS.iter().any(|operator| text.contains(operator)) {
            judge.reader.count(PHRASES, std::slice::from_ref(text));
            let is_whole = !text.contains('…');
            judge.check(Rule::ArithmeticIsDrawnWhole, is_whole, (width, text));
        }
    }
}

pub fn check_skipped_actions(judge: &Judge, run: &Run) {
    for (_, reason) in run.skipped() {
        let text = reason.text();
        judge.check(Rule::NoSkipReasonHasInternalText, !is_internal(&text), text);
    }
}

pub fn is_internal(text: &str) -> bool {
    ["{", "figure-", "phase-", "flavor", "Some("].iter().any(|part| text.contains(part))
}
