//! Offsets that were lost or moved back, and how to restore them.

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Key;

use crate::answer::{Answer, Step, Tone, value};
use crate::difference::changes::offsets::OffsetDiff;
use crate::keys;
use crate::volume::shell_word;

/// `None` if every offset was kept. `preparation` has the steps that lead to `offsets.csv`.
pub(crate) fn harm(
    offsets: &OffsetDiff,
    preparation: [Key; 2],
    is_redacted: bool,
) -> Option<Answer> {
    let mut answer = Answer::new(Tone::Warning, offsets.harm()?);
    let Some(first) = offsets.lost.first() else {
        answer.reason = Some(keys::OFFSETS_DIFF_RESET_ADVICE.into());
        return Some(answer);
    };
    answer.tone = Tone::Error;
    answer.reason = Some(keys::DIFF_REASON_LOST.into());
    if !offsets.reset.is_empty() {
        let count = value::count(u64_of(offsets.reset.len()));
        answer.costs.push(keys::DIFF_COST_RESET, [count]);
        answer.notes.push(keys::OFFSETS_DIFF_RESET_ADVICE.into());
    }
    let is_only = offsets
        .lost
        .iter()
        .all(|own| own.group_id == first.group_id);
    let group = match is_only && !is_redacted && &*first.group_id != UNNAMED_GROUP {
        true => &*first.group_id,
        false => "GROUP",
    };
    let restore = format!(
        "kafka-consumer-groups.sh --bootstrap-server \"$BOOTSTRAP\" --group={} --reset-offsets --from-file offsets.csv --execute",
        shell_word("", group)
    );
    answer.steps = preparation.map(Step::new).into();
    answer
        .steps
        .push(Step::new(keys::DIFF_DO_RESTORE).running(restore));
    Some(answer)
}

/// The condition of a gate that the conclusion of [`harm`] states.
pub(crate) fn condition(offsets: &OffsetDiff) -> Option<&'static str> {
    match (offsets.lost.is_empty(), offsets.reset.is_empty()) {
        (false, _) => Some("lost"),
        (true, false) => Some("reset"),
        (true, true) => None,
    }
}
