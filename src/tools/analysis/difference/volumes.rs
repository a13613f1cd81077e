//! Takes two snapshots of a kaas volume through the stages of a comparison.

use orrery_measure::answer::{Tone, sentence};
use std::rc::Rc;

use orrery_input::volume::Volume;
use orrery_model::base::time::WallTime;

use super::checks::Checked;
use super::situation::Incident;
use super::{Judgement, OffsetDiff, OffsetHistory, Request, Restore};
use crate::compose::{Situation, Word};
use crate::detectors::changes::{Inputs, Regressions};
use crate::evidence::Evidence;
use crate::evidence::changes::offsets::groups_of;
use crate::evidence::changes::reading::unread_files;
use crate::evidence::changes::volumes::{LazyDiff, is_older};
use crate::keys;
use crate::redact::Redaction;
use crate::remedy::Remedy;
use crate::wording::listed_groups;
use orrery_measure::answer::GateStatus;
use orrery_measure::plan::causes::causes;
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::messages::Message;

/// With more moves than this, the answer gives no causes, because each move would have to be built.
const EXPLAINED_MOVES_MAX: usize = 50_000;

/// The comparison of two volumes, without what is exempt.
pub struct ComparedVolumes {
    /// The changes of coordinator. Only the gaps are redacted; apply `redaction` to the rest.
    pub diff: LazyDiff,
    /// `None` if the volumes are in the wrong order.
    pub offsets: Option<OffsetDiff>,
    /// The offsets to restore. Their names are never redacted.
    pub restore: Restore,
    pub judgement: Option<Judgement>,
    /// What has got worse, if `--fail-on worse` was not requested. The answer still lists these problems.
    pub(super) unjudged: Option<Regressions>,
    has_changed_pods: bool,
    pub redaction: Option<Rc<Redaction>>,
    pub request: Request,
}

impl ComparedVolumes {
    /// [`Compared::of`](super::Compared::of) for a caller that knows the system.
    pub fn of(evidence: Evidence<'_>, pair: [&Volume; 2], mut request: Request) -> Self {
        let earlier = evidence.earlier.and_then(|one| Some((one.volume()?, one.extras)));
        let (inputs, now) = (
            Inputs {
                earlier,
                pair,
                extras: evidence.extras(),
                history: evidence.history,
                recent: evidence.recent,
            },
            evidence.after.time,
        );
        let volumes @ [before, after] = inputs.pair;
        let (conditions, ignore) = (request.conditions.clone(), &mut request.ignore);
        let mut diff = LazyDiff::of(before, after);
        // A guard and the manifests know the order of the snapshots, even if the step has put older files back.
        let times = inputs.extras.map(|extras| extras.time.map(WallTime::unix_ms));
        diff.reversed &=
            inputs.history.is_none() && !matches!(times, [Some(old), Some(new)] if old < new);
        let earlier = inputs.earlier.filter(|(earlier, _)| !is_older(before, earlier));
        let [old_extras, new_extras] = inputs.extras;
        let history = match inputs.history {
            Some(history) => history,
            None => &OffsetHistory::of(
                earlier,
                [(before, old_extras), (after, new_extras)],
                OffsetHistory::add_volume,
            ),
        };
        let mut offsets = (!diff.reversed).then(|| history.offsets(unread_files(before)));
        ignore.exempt_groups_of(before);
        ignore.exempt_groups_of(after);
        let mut restore = Restore::default();
        if let Some(offsets) = &mut offsets {
            offsets.exempt(ignore);
            restore = Restore::of_volumes(&inputs, history, offsets, ignore);
        }

        // `worse` looks groups up in the volumes, so it runs before their names are replaced.
        let mut worse = Regressions::of_volumes(
            inputs,
            &diff,
            offsets.as_ref(),
            history,
            now,
            &mut request.ignore,
            request.is_redacted,
        );
        worse.seem_unrelated = evidence.before.seems_unrelated_to(evidence.after);
        let redaction = request.is_redacted.then(|| {
            Rc::new(Redaction::of(&Vec::from_iter(
                volumes.into_iter().chain(earlier.map(|(volume, _)| volume)),
            )))
        });
        if let Some(redaction) = &redaction {
            redaction.gaps(&mut diff.gaps);
            if let Some(offsets) = &mut offsets {
                offsets.redact(redaction);
            }
            worse.redact(redaction);
        }
        let mut unjudged = Some(worse);
        let judgement = conditions.map(|conditions| {
            let checked = conditions
                .has_others()
                .then(|| Checked::of_volumes(&conditions, &diff, offsets.as_ref()));
            Judgement::of(
                &conditions,
                evidence.extras(),
                &mut unjudged,
                checked,
                request.is_redacted,
            )
        });
        let judgement = judgement.or_else(|| {
            request.only_restore()?;
            restore.judgement(
                offsets.as_ref(),
                unjudged.as_ref()?,
                !diff.is_damaged && !diff.reversed,
            )
        });
        Self {
            diff,
            offsets,
            restore,
            judgement,
            unjudged,
            has_changed_pods: !old_extras.changed_pods(new_extras).is_empty(),
            redaction,
            request,
        }
    }

    pub(super) fn situation(&self) -> Situation {
        let incident = Incident {
            request: &self.request,
            judgement: self.judgement.as_ref(),
            unjudged: self.unjudged.as_ref(),
            offsets: self.offsets.as_ref(),
            restore: &self.restore,
            has_changed_pods: self.has_changed_pods,
            moves_beside_losses: self.moves_beside_losses(),
        };
        incident.situation(self.described())
    }

    /// How many groups have moved, and why. Those that were created or deleted do not count.
    fn described(&self) -> Situation {
        let mut own =
            Situation::new(Word::Nothing, GateStatus::Passed, keys::OFFSETS_DIFF_REVERSED);
        own.coverage.missing = self.diff.gaps.labelled();
        let Some(offsets) = &self.offsets else {
            own.own.steps.push(Remedy::SwapCopies.step());
            own.own.tone = Tone::Warning;
            return own;
        };
        let unknown = listed_groups(&offsets.not_compared)
            .map(|ids| Message::new(keys::OFFSETS_DIFF_NOT_COMPARED).with("items", ids));
        own.coverage.missing.extend(unknown);
        let kept = Message::new(keys::OFFSETS_DIFF_KEPT).with("count", offsets.compared);
        if self.diff.is_offsets_only {
            own.own.conclusion = kept;
            own.own.limits.push(keys::DIFF_OFFSETS_ONLY.into());
            return own;
        }
        let (groups, moved) = self.diff.without_created_and_deleted();
        let key = if self.diff.gaps.is_empty() {
            keys::DIFF_ANSWER_MOVED
        } else {
            keys::DIFF_ANSWER_PARTIAL
        };
        own.own.conclusion =
            Message::new(key).with("moved", u32_of(moved.len())).with("groups", groups);
        let explained =
            moved.iter().filter(|_| moved.len() <= EXPLAINED_MOVES_MAX).filter_map(|id| {
                let mut moved = self.diff.move_of(id)?;
                self.redaction
                    .iter()
                    .for_each(|redaction| redaction.moves(std::slice::from_mut(&mut moved)));
                Some(moved)
            });
        let mut causes = causes(explained).into_iter();
        own.coverage.read.extend(causes.next());
        own.coverage
            .read
            .extend((offsets.lost.is_empty() && offsets.reset.is_empty()).then(|| sentence(kept)));
        own.own.notes.extend(causes);
        own
    }

    /// Two snapshots cannot prove that a move has caused a loss.
    fn moves_beside_losses(&self) -> Option<Message> {
        let lost = &self.offsets.as_ref().filter(|_| self.redaction.is_none())?.lost;
        let mut moves = groups_of(lost)
            .filter_map(|id| self.diff.move_of(&id.into()))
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
}
