//! Two copies of a kaas volume.

use orrery_input::volume::Volume;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::{Movement, gaps, gated, offsets, share};
use crate::answer::{Answer, Step, Tone, value};
use crate::comparison::causes;
use crate::gate::Gate;
use crate::keys;
use crate::offset_diff::OffsetDiff;
use crate::redact::Redaction;
use crate::tables::TrendConditions;
use crate::volume::diff::LazyDiff;
use crate::volume::report::{group_ids, view_of};

/// More moves are not built for their causes, so that memory use stays flat.
const EXPLAINED_MOVES_MAX: u32 = 50_000;

/// The comparison of two volumes.
pub struct VolumeDifference<'a> {
    /// The earlier and the later volume.
    pub volumes: [&'a Volume; 2],
    /// Their diff, without created and deleted groups.
    pub diff: &'a LazyDiff,
    /// The result of [`LazyDiff::offsets`].
    pub offsets: Option<&'a OffsetDiff>,
    /// The conditions and their result.
    pub gate: Option<(&'a TrendConditions, &'a Gate)>,
    /// What has redacted the gaps and the offsets.
    pub redaction: Option<&'a Redaction>,
}

impl VolumeDifference<'_> {
    /// The answer.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let mut answer = match self.offsets {
            Some(offsets) => self.in_order(offsets),
            None => Answer {
                reason: Some(keys::DIFF_REASON_REVERSED.into()),
                steps: vec![Step::new(keys::DIFF_DO_SWAP)],
                ..Answer::new(Tone::Warning, keys::OFFSETS_DIFF_REVERSED)
            },
        };
        answer.limits.splice(..0, gaps(&self.diff.gaps));
        let stated = self.offsets.and_then(offsets::condition);
        match self.gate {
            Some(gate) => gated::apply(answer, gate, stated, &self.diff.gaps),
            None => answer,
        }
    }

    fn in_order(&self, offsets: &OffsetDiff) -> Answer {
        let movement = self.movement();
        let preparation = [keys::DIFF_DO_STOP_KAAS, keys::DIFF_DO_LIST_KAAS];
        let harm = offsets::harm(offsets, preparation, self.redaction.is_some());
        // Offsets that cannot be compared matter more than moves.
        let doubt = offsets.gap().filter(|_| !movement.is_partial);
        let is_in_doubt = harm.is_none() && doubt.is_some() && !movement.has_outage();
        let unknown = is_in_doubt.then(|| Answer {
            reason: doubt.clone(),
            ..Answer::new(
                Tone::Warning,
                OffsetDiff::headline_of_volumes(Some(offsets)),
            )
        });
        let about_offsets = harm.or(unknown);
        let is_about_offsets = about_offsets.is_some();
        let mut answer = about_offsets.unwrap_or_else(|| movement.answer());
        if is_about_offsets {
            answer.notes.extend_from_slice(&movement.causes);
        } else {
            let kept = share(0, offsets.compared());
            answer.costs.push(keys::DIFF_COST_OFFSETS, [kept]);
        }
        let [_, unserved] = movement.unserved;
        if unserved > 0 && (is_about_offsets || !movement.has_outage()) {
            let count = value::count(unserved.into());
            answer.costs.push(keys::DIFF_COST_UNSERVED, [count]);
        }
        if is_about_offsets || movement.has_outage() {
            let moved = share(movement.moved, movement.groups);
            answer.costs.push(keys::DIFF_COST_MOVED, [moved]);
        }
        match doubt {
            Some(gap) => answer.limits.extend((!is_in_doubt).then_some(gap)),
            None => answer.notes.extend(offsets.gap()),
        }
        answer
    }

    fn movement(&self) -> Movement {
        let (totals, gaps) = (self.diff.totals(), &self.diff.gaps);
        Movement {
            moved: totals.moved,
            groups: totals.groups,
            has_others: totals.only_before + totals.only_after > 0,
            is_partial: !gaps.before.is_empty() || !gaps.after.is_empty(),
            unserved: self.volumes.map(unserved),
            causes: match totals.moved <= EXPLAINED_MOVES_MAX {
                true => self.causes(),
                false => Vec::new(),
            },
        }
    }

    fn causes(&self) -> Vec<Message> {
        let mut moves = self.diff.moves(0..usize::MAX);
        if let Some(redaction) = self.redaction {
            redaction.moves(&mut moves);
        }
        causes(&moves)
    }
}

fn unserved(volume: &Volume) -> u32 {
    let view = view_of(volume);
    let is_served = |id: &str| {
        let view = view.as_ref();
        view.is_some_and(|view| view.coordinator(id).is_some_and(|own| view.serves(own)))
    };
    u32_of(group_ids(volume).iter().filter(|id| !is_served(id)).count())
}
