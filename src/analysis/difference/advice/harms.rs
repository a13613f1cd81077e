//! Lists every kind of harm in a comparison, and gives each its steps.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;

use crate::answer::{
    BrokerAction, Command, Harm, HarmKind, Remedy, Step, System, Tone, in_order_of_repair, then,
};
use crate::difference::Restore;
use crate::difference::changes::offsets::{OffsetChange, OffsetDiff};
use crate::difference::meaning::worse::Regressions;
use crate::difference::meaning::worse::problem::{Fault, LogDamage, Problem, Status};
use crate::difference::restore::Obstacle;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::volume::{Severity, catalog};
use crate::wording::listed;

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
            let harm = of_problems(self.worse, kind, &problems);
            problems.retain(|one| can_show(one) && !self.is_reset(one));
            let mut steps = repair(&problems, worse());
            // Consumers must stay stopped until their offsets are restored.
            if !self.restore_steps.is_empty() {
                for step in steps
                    .iter_mut()
                    .filter(|step| **step == Remedy::StartConsumers.step())
                {
                    *step = Step::new(keys::WORSE_DO_START_OTHERS);
                }
            }
            harm.repaired_by(steps)
        });
        harms.collect()
    }

    /// While kaas can still move groups, it can erase more offsets than the copies show.
    fn restore_steps(&self) -> Vec<Step> {
        let is_early = !self.restore_steps.is_empty() && self.worse.open().any(can_move_groups);
        let again = Remedy::CompareAgain(System::Kaas).step();
        let again = is_early.then(|| again.under(HarmKind::BrokerNotBack.repair()));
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
        matches!(&problem.fault, Fault::Finding(finding) if finding.kind == catalog::OFFSET_BEYOND_END)
            && problem.subjects.iter().all(is_left_out)
    }

    /// Pauses a rollout that is still running before these steps, and resumes it after them.
    pub fn pause_during(&self, steps: &mut Vec<Step>) {
        // Kubernetes itself waits for a broker that is not back.
        let has_other_harm = !self.worse.with(Status::Worse).all(can_move_groups);
        if let Some(rollout) = self.worse.unfinished_rollout()
            && rollout.is_rolling()
            && has_other_harm
        {
            steps.insert(0, Remedy::PauseRollout(rollout).step());
            steps.extend(
                rollout
                    .partition
                    .map(|own| Remedy::ResumeRollout(own).step()),
            );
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
        return vec![Remedy::RestoreReplicas(&former).step()];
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
        first.push(Step::new(keys::WORSE_DO_OTHERS));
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

/// The steps for one problem. Those for offsets are in `restore.rs`.
pub(super) fn steps(problem: &Problem) -> Vec<Step> {
    let remedy = match &problem.fault {
        Fault::Topics { system, .. } => return of_lost_topics(*system),
        Fault::Log { damage, .. } if *damage != LogDamage::Offline => {
            let is_truncated = *damage == LogDamage::Truncated;
            let cause = is_truncated.then(|| Step::new(keys::WORSE_DO_TRUNCATED));
            return cause
                .into_iter()
                .chain([Step::new(keys::WORSE_DO_RESEND)])
                .collect();
        }
        Fault::Rollout(_)
        | Fault::KaasBroker {
            is_leaving: true, ..
        } => {
            return vec![
                Remedy::AwaitRollout.step(),
                Remedy::CompareAgain(System::Kaas).step(),
            ];
        }
        Fault::Interrupted { .. } => Remedy::AvoidOutage,
        Fault::QuorumInterrupted { .. } => return catalog::CONTROLLER_BEHIND.step_templates(),
        Fault::FewerReplicas { former, .. } => Remedy::RestoreReplicas(former),
        Fault::TransactionLost { .. } => Remedy::RestartProducers,
        Fault::KaasBroker { repair, .. } if !repair.is_empty() => return repair.clone(),
        Fault::KaasBroker { .. } => Remedy::CheckPods,
        Fault::UnlistedLeader { .. } => {
            let recompute = Step::new(keys::STEP_RECOMPUTE).running(Command::Recompute);
            return vec![
                Remedy::SaveOffsets.step(),
                recompute,
                Remedy::CompareAgain(System::Kaas).step(),
            ];
        }
        Fault::VolumeWentBack => return vec![Step::new(keys::WORSE_DO_CHECK_VOLUME)],
        Fault::OffsetsTopicGrown { .. } => {
            return vec![
                Step::new(keys::WORSE_DO_SAVE_GROWN).running(Command::ExportOffsets),
                Step::new(keys::WORSE_DO_RESTART_GROWN),
                Step::new(keys::WORSE_DO_COMMIT_GROWN).running(Command::ImportOffsets),
                Remedy::StartConsumers.step(),
            ];
        }
        Fault::VotersRemoved { before, after } => {
            let add = Remedy::AddVoters(&Vec::from_iter(before - after)).step();
            return vec![add.unless(keys::WORSE_UNLESS_VOTERS)];
        }
        Fault::Gap(_) => {
            return vec![Step::new(keys::WORSE_DO_CHECK_GAP).under(keys::HEADING_EVIDENCE)];
        }
        Fault::KafkaBroker { is_unsynced, .. } if !*is_unsynced => Remedy::ElectLeaders,
        Fault::KafkaBroker { id, .. } | Fault::Replicas { broker: id, .. } => {
            Remedy::StartBrokers(vec![*id])
        }
        Fault::Log { .. } => Remedy::StartBrokers(Vec::new()),
        Fault::Finding(finding) => return finding.steps(),
        Fault::Lagging(_) if problem.status == Status::Worse => Remedy::CheckConsumers,
        Fault::Lagging(lag) if lag.asks_for_times && problem.fault.needs_interval() => {
            Remedy::EnterInterval
        }
        // Only tables show a lag.
        Fault::Lagging(_) if !problem.fault.needs_interval() => Remedy::CopyLater(System::Kafka),
        Fault::SilentBroker { is_ready: true, .. } => Remedy::CheckConsumers,
        Fault::SilentBroker { id, .. } => Remedy::CheckBroker(id),
        Fault::StreamsStopped(_) => Remedy::CheckConsumers,
        Fault::ProducerIds { id, .. } => {
            let file = Command::SetNextBlock(Some(format!("producer_ids/{id}.json")));
            let restart = Message::new(keys::STEP_RESTART_BROKER).with("broker", id.as_str());
            let delete = BrokerAction::DeletePods(vec![vec![Some(id.clone())]]);
            return vec![
                Remedy::StopExposed(None).step(),
                Step::new(problem.fault.named(keys::WORSE_DO_NEXT_BLOCK)).running(file),
                Step::new(restart).running(delete.guarded(System::Kaas, Vec::new())),
                Remedy::StartConsumers.step(),
            ];
        }
        _ => return Vec::new(),
    };
    vec![remedy.step()]
}

fn of_lost_topics(system: System) -> Vec<Step> {
    let (check, then) = match system {
        System::Kafka => (Step::new(keys::WORSE_DO_DISKS), None),
        System::Kaas => (
            Step::new(keys::WORSE_DO_RESOURCES).running(Command::ListTopicResources),
            Some(Step::new(keys::WORSE_DO_CREATE)),
        ),
    };
    let check = Step {
        caveat: Some(keys::WORSE_UNLESS_DELETED.into()),
        ..check
    };
    [check].into_iter().chain(then).collect()
}
