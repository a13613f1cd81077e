//! The answer for two snapshots of a kaas volume.

use orrery_measure::answer::{Amount, Answer, GateStatus, Metric, Step, Tone, then};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;

use super::movement::Movement;
use super::{gated, offsets};
use crate::difference::checks::Checked;
use crate::evidence::changes::offsets::{OffsetDiff, groups_of};
use crate::evidence::changes::volumes::LazyDiff;
use crate::keys;
use crate::redact::Redaction;
use crate::remedy::Remedy;

/// `offsets` is `None` if the volumes are in the wrong order.
pub fn answer(
    diff: &LazyDiff,
    offsets: Option<&OffsetDiff>,
    checked: Option<&Checked>,
    redaction: Option<&Redaction>,
    restore: Vec<Step>,
) -> Answer {
    let Some(offsets) = offsets else {
        let answer = Answer {
            reason: Some(keys::DIFF_REASON_REVERSED.into()),
            steps: vec![Remedy::SwapCopies.step()],
            limits: diff.gaps.labelled(),
            ..Answer::new(Tone::Warning, keys::OFFSETS_DIFF_REVERSED)
        };
        return gated::apply(answer, checked, None);
    };
    let movement = Movement::of_volumes(diff, redaction);
    let mut not_compared = offsets.left_out();
    let (harm, stated) = offsets::harm(offsets, restore).unzip();
    let (mut answer, is_about_offsets) = if let Some(mut harm) = harm {
        if let Some(moves) = moves_beside_losses(diff, offsets).filter(|_| redaction.is_none()) {
            harm.reason = harm.reason.map(|reason| then(reason, moves));
            harm.can_erase_offsets = true;
        }
        (harm, true)
    } else if not_compared.is_some() && !movement.is_partial && !movement.has_outage() {
        // If both snapshots are complete, offsets that could not be compared matter more than changes of coordinator.
        let headline = OffsetDiff::headline_of_volumes(Some(offsets));
        let mut answer = Answer::new(Tone::Warning, headline);
        answer.reason = not_compared.take();
        (answer, true)
    } else if diff.is_offsets_only {
        let headline = OffsetDiff::headline_of_volumes(Some(offsets));
        (Answer::new(Tone::Neutral, headline), true)
    } else {
        (movement.answer(), false)
    };

    // The costs have the figures that the conclusion does not.
    let costs = &mut answer.costs;
    if is_about_offsets {
        answer.notes.extend_from_slice(&movement.causes);
    } else {
        let is_partial = movement.is_partial || !offsets.not_compared.is_empty();
        costs.add(Metric::LostOrResetOffsets, [share(0, offsets.compared, is_partial)]);
    }
    let [_, unserved] = movement.unserved;
    let shows_unserved = unserved > 0 && (is_about_offsets || !movement.has_outage());
    let unserved = Amount::count(unserved.into()).at_least_if(!diff.gaps.after.is_empty());
    costs.record(shows_unserved, Metric::UnservedGroups, [unserved]);
    let moved = share(movement.moved, movement.groups, movement.is_partial);
    costs.record(
        (is_about_offsets || movement.has_outage()) && !diff.is_offsets_only,
        Metric::MovedGroups,
        [moved],
    );

    // A gap explains why groups were not compared. They are then only a note, unless a gate that
    // cannot tell lists them among its doubts.
    answer.limits = diff.gaps.labelled();
    if diff.is_offsets_only {
        answer.limits.push(keys::DIFF_OFFSETS_ONLY.into());
    }
    let is_limit = not_compared.is_some() && !movement.is_partial;

    if is_limit {
        answer.limits.extend(not_compared);
    } else if checked.is_none_or(|checked| checked.status() != GateStatus::Unknown) {
        answer.notes.extend(not_compared);
    }
    gated::apply(answer, checked, stated)
}

/// Says that groups which lost offsets have also changed their coordinator. Two snapshots cannot prove that this was the cause.
fn moves_beside_losses(diff: &LazyDiff, offsets: &OffsetDiff) -> Option<Message> {
    let mut moves = groups_of(&offsets.lost)
        .filter_map(|id| diff.move_of(&id.into()))
        .filter(|moved| moved.from.is_some() && moved.to.is_some());
    let first = moves.next()?;
    Some(
        Message::new(keys::DIFF_REASON_MOVED)
            .with("group", &*first.group_id)
            .with("from", first.from.as_deref()?)
            .with("to", first.to.as_deref()?)
            .with("count", u64_of(moves.count())),
    )
}

/// `total` counts only what was compared, so the text is exact even if the comparison `is_partial`.
fn share(count: u32, total: u32, is_partial: bool) -> Amount {
    if total == 0 {
        return Amount::unknown();
    }
    let text = Message::new(keys::DIFF_SHARE).with("count", count);
    Amount {
        is_lower_bound: is_partial,
        ..Amount::worded(Some(count.into()), text.with("total", total))
    }
}
