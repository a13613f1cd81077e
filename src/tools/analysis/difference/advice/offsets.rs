//! Offsets that were lost or moved back.

use orrery_measure::answer::{Amount, Answer, Metric, Side, Step, Tone, Worse};
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::messages::{Key, Message};

use crate::evidence::changes::offsets::{OffsetChange, OffsetDiff, groups_of};
use crate::keys;
use crate::registry::{self, Kind};
use crate::wording::listed_groups;

/// The answer, and the kind that its conclusion describes. `None` if every offset was kept.
pub fn harm(offsets: &OffsetDiff, restore: Vec<Step>) -> Option<(Answer, &'static Kind)> {
    let mut answer = Answer::new(Tone::Warning, offsets.harm()?);
    answer.steps = restore;
    answer.worse = Some(Worse::Side(Side::After));
    let [lost, reset] =
        [&offsets.lost, &offsets.reset].map(|changes| Amount::count(u64_of(changes.len())));
    // The conclusion counts the lost offsets, or else those that moved back.
    let has_both = !lost.is_zero() && !reset.is_zero();
    let bound = |amount: Amount| amount.at_least_if(!offsets.not_compared.is_empty());
    answer.costs.record(false, Metric::LostOffsets, [bound(lost)]);
    answer.costs.record(has_both, Metric::ResetOffsets, [bound(reset)]);
    if offsets.lost.is_empty() {
        answer.reason = Some(keys::OFFSETS_DIFF_RESET_ADVICE.into());
        return Some((answer, registry::OFFSET_RESET));
    }
    answer.tone = Tone::Error;
    answer.reason = Some(keys::DIFF_REASON_LOST.into());
    if has_both {
        answer.notes.push(keys::OFFSETS_DIFF_RESET_ADVICE.into());
    }
    Some((answer, registry::OFFSET_LOST))
}

impl OffsetDiff {
    /// The result for two volumes in one line. `diff` is `None` if they are in the wrong order.
    pub fn headline_of_volumes(diff: Option<&Self>) -> Message {
        let Some(diff) = diff else {
            return Message::new(keys::OFFSETS_DIFF_REVERSED);
        };
        diff.harm().unwrap_or_else(|| {
            Message::new(keys::OFFSETS_DIFF_KEPT)
                .with("count", diff.compared)
                .with("unknown", u32_of(diff.not_compared.len()))
        })
    }

    /// Names the groups whose offsets were not compared.
    pub(crate) fn left_out(&self) -> Option<Message> {
        Some(
            Message::new(keys::OFFSETS_DIFF_NOT_COMPARED)
                .with("items", listed_groups(&self.not_compared)?),
        )
    }

    /// The headline, if offsets were lost or moved back.
    pub(crate) fn harm(&self) -> Option<Message> {
        counted(keys::OFFSETS_DIFF_LOST, &self.lost)
            .or_else(|| counted(keys::OFFSETS_DIFF_RESET, &self.reset))
    }

    /// What the changes between two volumes mean for consumers, and which groups are left out.
    pub fn notes(&self) -> Vec<Message> {
        let notes = [
            (!self.lost.is_empty()).then(|| Message::new(keys::OFFSETS_DIFF_LOST_ADVICE_KAAS)),
            (!self.reset.is_empty()).then(|| Message::new(keys::OFFSETS_DIFF_RESET_ADVICE)),
            self.left_out(),
        ];
        notes.into_iter().flatten().collect()
    }
}

fn counted(key: Key, changes: &[OffsetChange]) -> Option<Message> {
    let message = Message::new(key)
        .with("group", &*changes.first()?.group_id)
        .with("groups", u32_of(groups_of(changes).count()))
        .with("count", u32_of(changes.len()));
    Some(message)
}
