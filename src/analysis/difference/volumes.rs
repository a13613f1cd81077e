//! Two copies of a kaas volume.

use orrery_input::volume::Volume;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;

use super::advice::{gated, offsets};
use super::meaning::worse::Worse;
use super::{Judgement, Movement, Request, gaps, share};
use crate::answer::{Answer, Step, Tone, value};
use crate::difference::changes::offsets::OffsetDiff;
use crate::gate::Gate;
use crate::keys;
use crate::redact::Redaction;
use crate::released::moves::causes;
use crate::tables::TrendConditions;
use crate::volume::diff::LazyDiff;
use crate::volume::report::{group_ids, view_of};

/// More moves are not built for their causes, so that memory use stays flat.
const EXPLAINED_MOVES_MAX: u32 = 50_000;

/// The comparison of two volumes, without what is exempt.
pub struct ComparedVolumes {
    /// Only its gaps are redacted.
    pub diff: LazyDiff,
    /// `None` if the volumes are in the wrong order.
    pub offsets: Option<OffsetDiff>,
    pub judgement: Option<Judgement>,
    pub redaction: Option<Redaction>,
    pub request: Request,
}

impl ComparedVolumes {
    /// `now` is the time of the second volume.
    #[must_use]
    pub fn new(volumes: [&Volume; 2], now: Option<WallTime>, request: Request) -> Self {
        let ([before, after], ignore) = (volumes, &request.ignore);
        let mut diff = LazyDiff::of(before, after);
        let mut offsets = diff.offsets(before, after);
        volumes.iter().for_each(|own| ignore.note_volume(own));
        offsets.iter_mut().for_each(|own| own.exempt(ignore));
        let conditions = request.conditions.as_ref();
        let mut worse = (conditions.filter(|own| own.fails_on_worse))
            .map(|_| Worse::of_volumes(volumes, &diff.gaps, offsets.as_ref(), now, ignore));
        let redaction = request.is_redacted.then(|| Redaction::of(&volumes));
        if let Some(redaction) = &redaction {
            redaction.gaps(&mut diff.gaps);
            offsets.iter_mut().for_each(|own| redaction.offsets(own));
            worse.iter_mut().for_each(|own| own.redact(Some(redaction)));
        }
        let judgement = conditions.map(|own| {
            let others = (own.has_others())
                .then(|| own.check_volumes(volumes, &diff.gaps, offsets.as_ref()));
            Judgement::new(own, others, worse, request.is_redacted)
        });
        Self {
            diff,
            offsets,
            judgement,
            redaction,
            request,
        }
    }

    /// The answer for the same volumes. Exclude created and deleted groups from `diff` first.
    #[must_use]
    pub fn answer(&self, volumes: [&Volume; 2]) -> Answer {
        let general = |gate: Option<(&TrendConditions, &Gate)>| self.general(volumes, gate);
        self.request.ignore.noted(match &self.judgement {
            Some(judgement) => judgement.answer(general),
            None => general(None),
        })
    }

    fn general(&self, volumes: [&Volume; 2], gate: Option<(&TrendConditions, &Gate)>) -> Answer {
        let mut answer = match &self.offsets {
            Some(offsets) => self.in_order(volumes, offsets),
            None => Answer {
                reason: Some(keys::DIFF_REASON_REVERSED.into()),
                steps: vec![Step::new(keys::DIFF_DO_SWAP)],
                ..Answer::new(Tone::Warning, keys::OFFSETS_DIFF_REVERSED)
            },
        };
        answer.limits.splice(..0, gaps(&self.diff.gaps));
        let stated = self.offsets.as_ref().and_then(offsets::condition);
        match gate {
            Some(gate) => gated::apply(answer, gate, stated, &self.diff.gaps),
            None => answer,
        }
    }

    fn in_order(&self, volumes: [&Volume; 2], offsets: &OffsetDiff) -> Answer {
        let movement = self.movement(volumes);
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

    fn movement(&self, volumes: [&Volume; 2]) -> Movement {
        let (totals, gaps) = (self.diff.totals(), &self.diff.gaps);
        Movement {
            moved: totals.moved,
            groups: totals.groups,
            has_others: totals.only_before + totals.only_after > 0,
            is_partial: !gaps.before.is_empty() || !gaps.after.is_empty(),
            unserved: volumes.map(unserved),
            causes: match totals.moved <= EXPLAINED_MOVES_MAX {
                true => self.causes(),
                false => Vec::new(),
            },
        }
    }

    fn causes(&self) -> Vec<Message> {
        let mut moves = self.diff.moves(0..usize::MAX);
        if let Some(redaction) = &self.redaction {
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
