//! Lists every kind of harm in a comparison, and gives each its steps.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;

use crate::answer::{
    Action, Answer, Command, EDITS_MAX, Harm, HarmKind, Known, Remedy, Step, System, Tone,
    in_order_of_repair, shared, then,
};
use crate::detectors::changes::Regressions;
use crate::detectors::changes::halted::Halted;
use crate::detectors::changes::problem::{Fault, LogDamage, Problem, Skip, Status};
use crate::difference::Restore;
use crate::difference::restore::Obstacle;
use crate::evidence::changes::offsets::{OffsetChange, OffsetDiff};
use crate::ignore::{Field, Subject};
use crate::volume::Severity;
use crate::wording::listed;
use crate::{keys, registry};

/// What the harms of a comparison are made from.
pub struct Incident<'a> {
    pub worse: &'a Regressions,
    /// `None` if the copies are in the wrong order. Its names are redacted already.
    pub offsets: Option<&'a OffsetDiff>,
    /// Whether a group has changed its coordinator.
    pub has_moves: bool,
    pub restore: &'a Restore,
    /// The steps of [`Self::restore`].
    pub restore_steps: Vec<Step>,
}

impl Incident<'_> {
    /// One harm for each kind of problem that has got worse, with its repair.
    pub fn harms(&self) -> Vec<Harm> {
        let worse = || self.worse.with(Status::Worse);
        let can_show = |one: &Problem| self.worse.redaction.is_none() || !has_named_steps(one);
        let stated = most_urgent(self.worse).and_then(|problem| problem.fault.harm());
        // One restore repairs both kinds of harm to offsets.
        let mut restore = self.restore_steps();
        let harms = by_kind(worse()).into_iter().map(|(kind, mut problems)| {
            let changes = self.offsets.and_then(|offsets| match kind {
                HarmKind::OffsetLost => Some(&offsets.lost),
                HarmKind::OffsetReset => Some(&offsets.reset),
                _ => None,
            });
            if let Some(changes) = changes {
                return self
                    .of_offsets(kind, changes)
                    .repaired_by(std::mem::take(&mut restore));
            }
            let mut harm = of_problems(self.worse, kind, &problems);
            harm.is_pressing |= stated == Some(kind);
            problems.retain(|one| can_show(one) && !self.is_reset(one));
            harm.repaired_by(repair(&problems, worse()))
        });
        harms.collect()
    }

    /// While kaas can still move groups, it can erase more offsets than the copies show.
    fn restore_steps(&self) -> Vec<Step> {
        let is_early = !self.restore_steps.is_empty() && self.worse.open().any(can_move_groups);
        let again = is_early.then(|| Remedy::CompareWhenBack.step());
        again
            .into_iter()
            .chain(self.restore_steps.clone())
            .collect()
    }

    /// Whether one of the groups that have lost offsets had no members before the step.
    pub fn has_idle_group(&self) -> bool {
        !self.restore.idle.is_empty()
    }

    fn of_offsets(&self, kind: HarmKind, changes: &[OffsetChange]) -> Harm {
        let groups = changes.chunk_by(|one, next| one.group_id == next.group_id);
        let facts = groups.filter_map(|changes| {
            let first = changes.first()?;
            let name = |one: &OffsetChange| format!("{}-{}", one.topic, one.partition);
            let fact = Message::new(match kind {
                HarmKind::OffsetLost => keys::HARM_OFFSETS_LOST,
                _ => keys::HARM_OFFSETS_RESET,
            })
            .with("group", &*first.group_id)
            .with("count", u32_of(changes.len()))
            .with("items", listed(changes.iter().map(name)))
            .with("high", first.before.to_string())
            .with("low", first.after.unwrap_or_default().to_string());
            Some(
                match kind == HarmKind::OffsetLost && self.restore.idle.contains(&first.group_id) {
                    true => then(fact, keys::HARM_OFFSETS_IDLE.into()),
                    false => fact,
                },
            )
        });
        Harm::of(kind, Tone::Error, facts)
    }

    /// Whether the problem is a committed offset beyond the log end offset that the restore steps already reset.
    fn is_reset(&self, problem: &Problem) -> bool {
        let is_left_out = |subject: &Subject| {
            self.restore.left_out.iter().any(|row| {
                matches!(
                    row.reason,
                    Obstacle::LogTruncated | Obstacle::TopicRecreated
                ) && subject.get(Field::Group) == Some(&row.group_id)
                    && subject.place() == Some((&row.topic, row.partition))
            })
        };
        matches!(&problem.fault, Fault::Finding(finding) if finding.kind == registry::OFFSET_BEYOND_END)
            && problem.subjects.iter().all(is_left_out)
    }

    /// Pauses a rollout that is still running before the steps of the answer, and resumes it after them.
    pub fn pause_during(&self, answer: &mut Answer) {
        // Kubernetes itself waits for a broker that is not back.
        let has_other_harm = !self.worse.with(Status::Worse).all(can_move_groups);
        if let Some(rollout) = self.worse.unfinished_rollout()
            && rollout.is_rolling()
            && has_other_harm
        {
            answer.show_all_repairs();
            answer.advise_first(&Remedy::PauseRollout(rollout));
            rollout
                .partition
                .inspect(|own| answer.advise(&Remedy::ResumeRollout(*own)));
        }
    }
}

const fn can_move_groups(problem: &Problem) -> bool {
    matches!(problem.fault, Fault::KaasBroker { .. } | Fault::Rollout(_))
}

/// The harms of all problems, whatever their status.
pub fn of_all(worse: &Regressions) -> Vec<Harm> {
    let harm = |(kind, problems): (_, Vec<_>)| {
        of_problems(worse, kind, &problems).repaired_by(repair(&problems, worse.problems.iter()))
    };
    by_kind(worse.problems.iter())
        .into_iter()
        .map(harm)
        .collect()
}

/// The problem that a conclusion states: the first of those that have got worse and are most urgent.
pub fn most_urgent(worse: &Regressions) -> Option<&Problem> {
    let kinds = by_kind(worse.with(Status::Worse));
    let harms = kinds
        .iter()
        .map(|(kind, _)| Harm::of(*kind, Tone::Error, []));
    let harms = in_order_of_repair(harms.collect());
    let is_most_urgent = |kind: HarmKind| {
        let first = harms
            .iter()
            .take_while(|harm| Some(harm.urgency) == harms.first().map(|top| top.urgency));
        first
            .map(|harm| &harm.kinds)
            .any(|codes| codes.contains(&kind.code()))
    };
    let mut problems = worse.with(Status::Worse);
    problems.find(|problem| problem.fault.harm().is_none_or(is_most_urgent))
}

/// Whether the steps for this problem contain the real name of a group, a broker or a file.
const fn has_named_steps(problem: &Problem) -> bool {
    !matches!(
        problem.fault,
        Fault::Topics { .. } | Fault::Log { .. } | Fault::KaasBroker { .. } | Fault::Lagging(_)
    )
}

/// Whether the problem is listed as a harm, as opposed to missing data or a change to review.
pub fn is_harm(problem: &Problem) -> bool {
    problem.fault.harm().is_some()
}

/// The problems that are harms, by their kind.
fn by_kind<'w>(problems: impl Iterator<Item = &'w Problem>) -> Vec<(HarmKind, Vec<&'w Problem>)> {
    grouped(problems.filter_map(|problem| Some((problem.fault.harm()?, problem))))
}

fn of_problems(worse: &Regressions, kind: HarmKind, problems: &[&Problem]) -> Harm {
    let tone = match problems.first().map(|first| &first.fault) {
        Some(Fault::Finding(finding)) if finding.kind.severity != Severity::Error => Tone::Warning,
        _ => Tone::Error,
    };
    let facts = problems
        .iter()
        .map(|one| worse.redacted(one.fault.summary()));
    let names = grouped(problems.iter().map(|one| (one.fault.name(), ())));
    Harm {
        kinds: names.into_iter().map(|(name, _)| name).collect(),
        ..Harm::of(kind, tone, facts)
    }
}

/// The steps for the first of the `problems` of one kind. One step names every broker in `all` that is not back,
/// or else every broker with a replica out of sync. While a broker is away, a partition without a leader has no replica in sync.
fn repair<'w>(problems: &[&Problem], all: impl Iterator<Item = &'w Problem>) -> Vec<Step> {
    let (absent, lagging): (Vec<_>, Vec<_>) = all
        .filter(|problem| unsynced_broker(problem).is_some())
        .partition(|problem| matches!(problem.fault, Fault::KafkaBroker { .. }));
    let named = if absent.is_empty() { lagging } else { absent };
    let unsynced = Vec::from_iter(BTreeSet::from_iter(
        named.into_iter().filter_map(unsynced_broker),
    ));
    let faults = || problems.iter().map(|problem| &problem.fault);
    let former = Vec::from_iter(faults().flat_map(|fault| match fault {
        Fault::FewerReplicas { former, .. } => former.clone(),
        _ => Vec::new(),
    }));
    // Kafka's tool refuses a reassignment while another is running.
    if !former.is_empty() {
        let pasted = || {
            Command::Reassign(if former.len() <= EDITS_MAX {
                former.clone()
            } else {
                Vec::new()
            })
        };
        return Known {
            command: Some(&|_| Some(pasted())),
            ..Known::default()
        }
        .steps_of(HarmKind::ReplicasReduced);
    }
    let throttles = faults().flat_map(|fault| match fault {
        Fault::Replicas { throttles, .. } => throttles.as_slice(),
        _ => &[],
    });
    let throttles = grouped(throttles.map(|one| (&one.topic, one))).into_iter();
    let throttles =
        throttles.filter_map(|(_, same)| Some(Remedy::RemoveThrottle(same.first()?).step()));
    let mut each = problems
        .iter()
        .map(|problem| match unsynced_broker(problem) {
            Some(_) => vec![Remedy::StartBrokers(unsynced.clone()).step()],
            None => steps(problem),
        });
    let mut first = each.next().unwrap_or_default();
    if each.any(|other| other != first) {
        first.push(Remedy::OtherProblems.step());
    }
    throttles.chain(first).collect()
}

const fn unsynced_broker(problem: &Problem) -> Option<u32> {
    match problem.fault {
        Fault::KafkaBroker {
            id,
            is_unsynced: true,
            ..
        }
        | Fault::Replicas { broker: id, .. } => Some(id),
        _ => None,
    }
}

/// The steps that the harm of a problem declares, unless its facts call for others. A restore needs all problems.
pub(super) fn steps(problem: &Problem) -> Vec<Step> {
    let (mut known, mut nodes, mut broker) = (Known::default(), Vec::new(), None);
    let only = |remedy: Remedy<'_>| vec![remedy.step()];
    match &problem.fault {
        Fault::Finding(finding) => return finding.steps(),
        Fault::NotCleared { .. }
        | Fault::MaybeSkipped {
            cause: Skip::Jump, ..
        } => return only(Remedy::CheckResets),
        Fault::MaybeSkipped { .. } => return only(Remedy::CheckResetPolicy),
        Fault::KaasBroker {
            is_leaving: true, ..
        }
        | Fault::Rollout(_) => {
            return vec![
                Remedy::AwaitRollout.step(),
                Remedy::CompareAgain(System::Kaas).step(),
            ];
        }
        Fault::KaasBroker { repair, .. } if !repair.is_empty() => return repair.clone(),
        Fault::KafkaBroker {
            is_unsynced: false, ..
        } => return only(Remedy::ElectLeaders),
        Fault::Replicas { broker, .. } => return only(Remedy::StartBrokers(vec![*broker])),
        Fault::Log {
            damage: LogDamage::Offline,
            ..
        } => return only(Remedy::StartBrokers(Vec::new())),
        Fault::Log {
            damage: LogDamage::Recreated,
            ..
        } => return known.steps(shared::RESEND_RECORDS),
        Fault::QuorumInterrupted { .. } => return registry::CONTROLLER_BEHIND.step_templates(),
        Fault::Differs(_) => return registry::DANGEROUS_SETTING.step_templates(),
        Fault::Gap(_) => return only(Remedy::CheckGap),
        Fault::Halted(Halted {
            broker: Some(id), ..
        }) => return only(Remedy::CheckListener(*id)),
        Fault::StillRunning(ids) => return only(Remedy::StopRunning(ids)),
        Fault::Offsets { .. } => return Vec::new(),
        Fault::Lagging(lag) if problem.status != Status::Worse => {
            return match (problem.fault.needs_interval(), lag.asks_for_times) {
                (true, true) => only(Remedy::EnterInterval),
                (true, false) => Vec::new(),
                // Only tables show a lag.
                (false, _) => only(Remedy::CopyLater(System::Kafka)),
            };
        }
        Fault::SilentBroker { is_ready: true, .. } => return only(Remedy::CheckConsumers),
        Fault::SilentBroker { id, .. } => return only(Remedy::CheckBroker(id)),
        Fault::Topics { system, .. } => known.system = Some(*system),
        Fault::KaasBroker { .. } => known.system = Some(System::Kaas),
        Fault::KafkaBroker { id, .. } => (known.system, nodes) = (Some(System::Kafka), vec![*id]),
        Fault::VotersRemoved { before, after } => nodes.extend(before - after),
        Fault::ProducerIds { id, before, .. } => {
            known.arguments = vec![("broker", id.clone()), ("high", before.to_string())];
            broker = Some(id.clone());
        }
        _ => {}
    }
    let command = |action: Action| action.command([None, None, broker.clone()], Vec::new());
    let known = Known {
        nodes: &nodes,
        command: Some(&command),
        ..known
    };
    problem
        .fault
        .harm()
        .map_or_else(Vec::new, |harm| known.steps_of(harm))
}
