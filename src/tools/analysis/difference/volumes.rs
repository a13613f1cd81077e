//! Takes two snapshots of a kaas volume through the stages of a comparison.

use std::rc::Rc;

use orrery_input::volume::Volume;
use orrery_measure::answer::Answer;
use orrery_model::base::time::WallTime;

use super::advice::harms::Incident;
use super::checks::Checked;
use super::{Judgement, OffsetDiff, OffsetHistory, Request, Restore, advice};
use crate::detectors::changes::{Inputs, Regressions, Wording};
use crate::evidence::Evidence;
use crate::evidence::changes::reading::unread_files;
use crate::evidence::changes::volumes::{LazyDiff, is_older};
use crate::redact::Redaction;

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
            Wording { is_redacted: request.is_redacted, asks_for_times: request.asks_for_times },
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

    /// The answer. It never counts created and deleted groups among the moves.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let (offsets, redaction) = (self.offsets.as_ref(), self.redaction.as_deref());
        let judgement = self.judgement.as_ref();
        let (judged, none) = (judgement.and_then(|one| one.worse.as_ref()), Regressions::default());
        let incident = Incident {
            worse: judged.or(self.unjudged.as_ref()).unwrap_or(&none),
            offsets,
            has_moves: !self.diff.without_created_and_deleted().1.is_empty(),
            restore: &self.restore,
            restore_steps: advice::restore::steps(
                &self.restore,
                &self.request,
                self.has_changed_pods,
            ),
        };
        advice::answer(&incident, judgement, &self.request, |checked| {
            let restore = incident.restore_steps.clone();
            advice::volumes::answer(&self.diff, offsets, checked, redaction, restore)
        })
        .at(self.request.target.clone())
    }
}
