//! Lists every kind of harm in a comparison, and gives each its steps.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;

use crate::answer::{Command, Harm, HarmKind, Remedy, Step, System, Tone, then, under};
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

/// The order of the repairs. A restore needs the topics and the coordinators, and no group may move after it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Pause,
    Topics,
    Brokers,
    Errors,
    Records,
    Offsets,
    Rest,
    Resume,
}

impl Incident<'_> {
    /// Returns one harm for each kind of problem that has got worse.
    pub fn harms(&self) -> Vec<Harm> {
        let kinds = by_kind(self.worse.with(Status::Worse)).into_iter();
        let harms = kinds.filter_map(|(kind, problems)| match (kind, self.offsets) {
            (HarmKind::OffsetLost, Some(offsets)) => Some(self.of_offsets(kind, &offsets.lost)),
            (HarmKind::OffsetReset, Some(offsets)) => Some(self.of_offsets(kind, &offsets.reset)),
            _ => of_problems(self.worse, kind, &problems),
        });
        harms.collect()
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

    /// The repairs of all harms, each under its heading.
    pub fn steps(&self) -> Vec<Step> {
        let can_show = |one: &&Problem| self.worse.redaction.is_none() || !has_named_steps(one);
        let open = (self.worse.with(Status::Worse)).filter(|one| !self.is_reset(one));
        let mut repairs = repairs(open.filter(can_show));
        let can_move_groups =
            |one: &Problem| matches!(one.fault, Fault::KaasBroker { .. } | Fault::Rollout(_));
        if !self.restore_steps.is_empty() && self.worse.open().any(can_move_groups) {
            let again = Remedy::CompareAgain(System::Kaas).step();
            repairs.push((
                Stage::Brokers,
                again.under(HarmKind::BrokerNotBack.repair()),
            ));
        }
        // Kubernetes itself waits for a broker that is not back.
        let has_other_harm = !self.worse.with(Status::Worse).all(can_move_groups);
        if let Some(rollout) = self.worse.unfinished_rollout()
            && rollout.is_rolling()
            && has_other_harm
        {
            repairs.push((Stage::Pause, Remedy::PauseRollout(rollout).step()));
            let resume = rollout.partition.map(Remedy::ResumeRollout);
            repairs.extend(resume.map(|remedy| (Stage::Resume, remedy.step())));
        }
        let restore = self.restore_steps.iter();
        repairs.extend(restore.map(|step| (Stage::Offsets, step.clone())));
        in_order(repairs)
    }
}

/// The harms and steps of all problems, whatever their status.
pub fn of_all(worse: &Regressions) -> (Vec<Harm>, Vec<Step>) {
    let kinds = by_kind(worse.problems.iter()).into_iter();
    let harms = kinds.filter_map(|(kind, problems)| of_problems(worse, kind, &problems));
    (harms.collect(), in_order(repairs(worse.problems.iter())))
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

fn of_problems(worse: &Regressions, kind: HarmKind, problems: &[&Problem]) -> Option<Harm> {
    let first = &problems.first()?.fault;
    let tone = match first {
        Fault::Finding(finding) if finding.kind.severity != Severity::Error => Tone::Warning,
        _ => Tone::Error,
    };
    let facts = problems
        .iter()
        .map(|one| worse.redacted(one.fault.message()));
    let names = grouped(problems.iter().map(|one| (one.fault.name(), ())));
    Some(Harm {
        kinds: names.into_iter().map(|(name, _)| name).collect(),
        ..Harm::of(kind, tone, facts)
    })
}

/// The steps for each kind of problem. Those for missing brokers and replicas share a heading.
fn repairs<'w>(problems: impl Iterator<Item = &'w Problem>) -> Vec<(Stage, Step)> {
    let kinds = by_kind(problems);
    let problems = kinds.iter().flat_map(|(_, problems)| problems);
    let unsynced = BTreeSet::from_iter(problems.filter_map(|one| unsynced_broker(one)));
    let of_outage = |problem: &&Problem| match unsynced_broker(problem) {
        Some(_) => vec![Remedy::StartBrokers(Vec::from_iter(unsynced.clone())).step()],
        None => steps(problem),
    };
    let mut all: Vec<(Stage, Step)> = Vec::new();
    for (kind, problems) in &kinds {
        let Some(first) = problems.first() else {
            continue;
        };
        let (stage, heading) = match &first.fault {
            Fault::Topics { .. } => (Stage::Topics, *kind),
            Fault::Finding(one) if one.kind.is_outage() && !one.kind.lacks_replicas() => {
                (Stage::Brokers, *kind)
            }
            fault if fault.is_outage() => (Stage::Brokers, HarmKind::BrokerNotBack),
            Fault::Log { .. } => (Stage::Records, *kind),
            Fault::ProducerIds { .. } => (Stage::Errors, *kind),
            Fault::Finding(one) if one.kind.severity == Severity::Error => (Stage::Errors, *kind),
            _ => (Stage::Rest, *kind),
        };
        let own = match stage {
            Stage::Brokers => problems.iter().flat_map(of_outage).collect(),
            _ => steps_for_kind(problems),
        };
        for step in under(&heading.repair(), own) {
            // One check of the replicas serves all brokers.
            if stage != Stage::Brokers || !all.iter().any(|(_, known)| repeats(&step, known)) {
                all.push((stage, step));
            }
        }
    }
    all
}

/// Whether a step has the same command as another or, without one, the same text.
pub fn repeats(step: &Step, other: &Step) -> bool {
    match step.command {
        Some(_) => other.command == step.command,
        None => other == step,
    }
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

/// The steps for the first of the problems of one kind.
fn steps_for_kind(problems: &[&Problem]) -> Vec<Step> {
    let mut each = problems.iter().map(|problem| steps(problem));
    let mut all = each.next().unwrap_or_default();
    if each.any(|other| other != all) {
        all.push(Step::new(keys::WORSE_DO_OTHERS));
    }
    all
}

fn in_order(mut repairs: Vec<(Stage, Step)>) -> Vec<Step> {
    repairs.sort_by_key(|(stage, _)| *stage);
    repairs.into_iter().map(|(_, step)| step).collect()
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
        Fault::FewerReplicas { .. } => Remedy::RestoreReplicas,
        Fault::TransactionLost(_) => Remedy::RestartProducers,
        Fault::KaasBroker { .. } => Remedy::CheckPods,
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
        Fault::SilentBroker { is_ready: true, .. } => Remedy::CheckConsumers,
        Fault::SilentBroker { id, .. } => Remedy::CheckBroker(id),
        Fault::StreamsStopped(_) => Remedy::CheckConsumers,
        Fault::ProducerIds { .. } => {
            let restart = Step::new(problem.fault.named(keys::WORSE_DO_NEXT_BLOCK));
            return vec![Remedy::SaveOffsets.step(), restart];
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
