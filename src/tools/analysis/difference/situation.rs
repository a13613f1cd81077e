//! What a comparison gives the composer: the problems that count under its conditions, each with its repair.

use orrery_measure::answer::{GateStatus, Side, Stage, Urgency, Worse, sentence, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::restore::Obstacle;
use super::{Judgement, OffsetChange, OffsetDiff, Request, Restore, restoration};
use crate::compose::{Situation, Word};
use crate::detectors::changes::{Regressions, is_routine};
use crate::evidence::changes::offsets::groups_of;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::problem::{Detail, Problem, Standing};
use crate::registry::{self, Kind};
use crate::remedy::Remedy;
use crate::wording::listed_groups;

/// What the comparisons of both systems have.
pub(super) struct Incident<'a> {
    pub request: &'a Request,
    pub judgement: Option<&'a Judgement>,
    /// What has got worse, if that was no condition.
    pub unjudged: Option<&'a Regressions>,
    /// `None` if the snapshots are in the wrong order.
    pub offsets: Option<&'a OffsetDiff>,
    pub restore: &'a Restore,
    /// Whether a pod of kaas was replaced, added or removed.
    pub has_changed_pods: bool,
    /// Says that groups which lost offsets have also moved.
    pub moves_beside_losses: Option<Message>,
}

impl Incident<'_> {
    /// `described` says what has changed, without any condition.
    pub fn situation(&self, described: Situation) -> Situation {
        let (none, judged) =
            (Regressions::default(), self.judgement.and_then(|own| own.worse.as_ref()));
        let worse = judged.or(self.unjudged).unwrap_or(&none);
        let mut own = match (self.judgement, judged) {
            (Some(judgement), Some(worse)) if judgement.overriding().is_none() => {
                self.under_worse(worse, judgement.gate.status)
            }
            _ => self.under_other_conditions(worse, described),
        };
        own.own.target = self.request.target.clone();
        own.culprits = self.judgement.map(|own| own.culprits.clone()).unwrap_or_default();
        let has = |standing| worse.with(standing).next().is_some();
        own.own.worse = Some(match worse.coverage.conclude(has(Standing::Worse)) {
            GateStatus::Failed => Worse::Side(Side::After),
            GateStatus::Passed if judged.is_some() && !has(Standing::Unknown) => Worse::Neither,
            _ => Worse::Unknown,
        });
        own.problems = self.with_repairs(worse, std::mem::take(&mut own.problems));
        self.add_remarks(worse, &mut own);
        // Kubernetes itself waits for a broker that is not back.
        if let Some(rollout) = worse.unfinished_rollout().filter(|one| one.is_rolling())
            && !worse.with(Standing::Worse).all(can_move_groups)
        {
            own.first_steps.push(Remedy::PauseRollout(rollout).step());
            own.own
                .steps
                .extend(rollout.partition.map(|former| Remedy::ResumeRollout(former).step()));
        }
        own
    }

    fn under_worse(&self, worse: &Regressions, status: GateStatus) -> Situation {
        let mut own = Situation::new(Word::Gate, status, keys::WORSE_UNKNOWN);
        // A suspicion is only mentioned beside a proven harm.
        let gravest =
            if status == GateStatus::Failed { Standing::Worse } else { Standing::Unknown };
        (own.problems, own.others) =
            worse.problems.iter().cloned().partition(|one| one.standing == gravest);
        own.coverage = worse.coverage.clone();
        own.own.notes =
            std::mem::replace(&mut own.coverage.assumed, [&*worse.limits, &worse.unseen].concat());
        let follower = |id: &u32| Message::new(keys::WORSE_FOLLOWER).with("broker", id.to_string());
        own.coverage.read.extend(worse.followers.iter().map(follower));
        if status == GateStatus::Passed {
            let (routine, to_review): (Vec<_>, Vec<_>) =
                worse.with(Standing::Changed).partition(|one| is_routine(one.kind));
            own.own.conclusion = Message::new(keys::WORSE_PASSED)
                .with("which", if routine.is_empty() { "nothing" } else { "routine" })
                .with("ignored", u32::from(self.request.ignore.has_exempted()))
                .with("synced", u32::from(worse.is_in_sync))
                .with("count", u32_of(to_review.len()));
        }
        own
    }

    fn under_other_conditions(&self, worse: &Regressions, mut own: Situation) -> Situation {
        own.problems.extend(worse.with(Standing::Worse).cloned());
        let is_mentioned = |one: &&Problem| match one.standing {
            Standing::Unknown => one.kind.is_past(),
            Standing::Changed => {
                [registry::DANGEROUS_SETTING, registry::UNEXPLAINED_DIFFERENCE].contains(&one.kind)
                    || is_routine(one.kind)
            }
            _ => false,
        };
        own.others.extend(worse.problems.iter().filter(is_mentioned).cloned());
        let described = sentence(own.own.conclusion.clone());
        if let Some(directory) = self.request.only_restore() {
            own.decide_by(
                Message::new(keys::DIFF_RESTORE_PREPARED)
                    .with("count", u32_of(self.restore.group_count()))
                    .with("path", directory),
            );
            if let Some(Judgement { gate, .. }) = self.judgement {
                (own.word, own.status) = (Word::Gate, gate.status);
                own.coverage.missing.splice(..0, gate.reasons.clone());
            }
        } else if let Some(checked) = self.judgement.and_then(Judgement::overriding) {
            (own.word, own.status) = (Word::Gate, checked.status());
            let key = if own.status == GateStatus::Passed {
                keys::DIFF_GATE_PASSED
            } else {
                keys::DIFF_GATE_UNKNOWN
            };
            own.own.conclusion = Message::new(key).with("conditions", checked.conditions.names());
            own.coverage.read.insert(0, described);
            own.coverage.assumed.extend_from_slice(&checked.coverage.assumed);
            let (failures, doubts): (Vec<_>, Vec<_>) =
                checked.problems.iter().partition(|one| one.standing == Standing::Worse);
            own.coverage.missing.extend(doubts.into_iter().map(|one| one.message.clone()));
            let is_new = |one: &&Problem| {
                !worse.with(Standing::Worse).any(|other| other.kind.is_like(one.kind))
            };
            own.problems.splice(..0, failures.into_iter().filter(is_new).cloned());
        } else if !own.problems.is_empty() {
            own.own.urgency = Some(Urgency::StopRollout);
            own.own.reason = own
                .problems
                .iter()
                .all(|one| one.kind.stage != Stage::Offsets)
                .then_some(described);
        }
        own
    }

    /// Has one problem for all lost offsets and one for all lower ones, and no step that would show a hidden name.
    fn with_repairs(&self, worse: &Regressions, mut problems: Vec<Problem>) -> Vec<Problem> {
        problems
            .dedup_by(|one, former| one.kind.stage == Stage::Offsets && one.kind == former.kind);
        for problem in &mut problems {
            let has_names = problem.kind != registry::TOPIC_LOST
                && !matches!(problem.detail, Detail::KaasBroker { .. });
            if let Some(all) =
                self.offsets.and_then(|offsets| self.of_offsets(problem.kind, offsets))
            {
                let steps = restoration::steps(self.restore, self.request, self.has_changed_pods);
                // While kaas can still move groups, it can erase more offsets than the snapshots show.
                let is_early = !steps.is_empty() && worse.open().any(can_move_groups);
                *problem = all.repaired_by(
                    is_early.then(|| Remedy::CompareWhenBack.step()).into_iter().chain(steps),
                );
            } else if worse.is_redacted && has_names || self.is_reset(problem) {
                problem.repair = Some(Vec::new());
            }
        }
        problems
    }

    fn of_offsets(&self, kind: &'static Kind, offsets: &OffsetDiff) -> Option<Problem> {
        let (changes, [headline, effect]): (&[OffsetChange], _) = match kind.id {
            registry::Id::OFFSET_LOST => {
                (&offsets.lost, [keys::OFFSETS_DIFF_LOST, keys::DIFF_REASON_LOST])
            }
            registry::Id::OFFSET_RESET => {
                (&offsets.reset, [keys::OFFSETS_DIFF_RESET, keys::DIFF_REASON_RESET])
            }
            _ => return None,
        };
        let problem = Problem::of(kind, Standing::Worse, effect)
            .with("items", listed_groups(groups_of(changes))?)
            .with("group", &*changes.first()?.group_id)
            .with("groups", u32_of(groups_of(changes).count()))
            .with("count", u32_of(changes.len()))
            .headed(headline)
            .about(changes.iter().map(|one| one.subject(kind)));
        let idle = listed_groups(groups_of(changes).filter(|id| self.restore.idle.contains(*id)));
        let idle = idle.map(|ids| Message::new(keys::HARM_OFFSETS_IDLE).with("items", ids));
        let causes = self.moves_beside_losses.clone().into_iter().chain(idle).reduce(then);
        Some(problem.followed_by(causes.filter(|_| kind == registry::OFFSET_LOST)))
    }

    /// Whether the problem is a committed offset beyond the log end offset that the restore already resets.
    fn is_reset(&self, problem: &Problem) -> bool {
        let is_left_out = |subject: &Subject| {
            self.restore.left_out.iter().any(|row| {
                matches!(row.reason, Obstacle::LogTruncated | Obstacle::TopicRecreated)
                    && subject.get(Field::Group) == Some(&row.group_id)
                    && subject.place() == Some((&row.topic, row.partition))
            })
        };
        problem.kind == registry::OFFSET_BEYOND_END && problem.subjects().iter().all(is_left_out)
    }

    fn add_remarks(&self, worse: &Regressions, Situation { own, problems, .. }: &mut Situation) {
        if worse.seem_unrelated {
            own.reason =
                own.reason.take().into_iter().chain([keys::VOLUMES_UNRELATED.into()]).reduce(then);
        }
        own.can_erase_offsets = self.moves_beside_losses.is_some();
        let is_uncleared = worse.open().any(|one| one.kind == registry::OFFSETS_AT_RISK);
        own.limits.extend(restoration::choice(self.request).filter(|_| is_uncleared));
        // The files of a restore have the real names.
        match worse.is_redacted {
            _ if problems.is_empty() => {}
            true => own.limits.push(keys::DIFF_STEPS_REDACTED.into()),
            false => own.limits.extend(restoration::omissions(self.restore)),
        }
        *own = self.request.ignore.noted(own.clone());
    }
}

const fn can_move_groups(problem: &Problem) -> bool {
    matches!(problem.detail, Detail::KaasBroker { .. } | Detail::Rollout(_))
}
