//! Lists every kind of harm in a comparison, and gives each its steps.

use orrery_measure::answer::{
    Answer, Command, Harm, Step, Tone, Urgency, in_order_of_repair, then,
};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::messages::Message;

use crate::detectors::changes::Regressions;
use crate::difference::Restore;
use crate::difference::restore::Obstacle;
use crate::evidence::changes::offsets::{OffsetChange, OffsetDiff};
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::problem::{Detail, Problem, Standing};
use crate::registry::{self, Id, Kind, RequiredInput};
use crate::remedy::{EDITS_MAX, Known, Remedy};
use crate::volume::Severity;
use crate::wording::listed;

/// What the harms of a comparison are made from.
pub struct Incident<'a> {
    pub worse: &'a Regressions,
    /// `None` if the snapshots are in the wrong order. Its names are redacted already.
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
        let worse = || self.worse.with(Standing::Worse);
        let can_show = |one: &Problem| !self.worse.is_redacted || !has_named_steps(one);
        let stated = most_urgent(self.worse).map(Problem::harm);
        // One restore repairs both kinds of harm to offsets.
        let mut restore = self.restore_steps();
        let harms = by_kind(worse()).into_iter().map(|(kind, mut problems)| {
            let changes = self.offsets.and_then(|offsets| match kind.id {
                Id::OFFSET_LOST => Some(&offsets.lost),
                Id::OFFSET_RESET => Some(&offsets.reset),
                _ => None,
            });
            if let Some(changes) = changes {
                return self.of_offsets(kind, changes).repaired_by(std::mem::take(&mut restore));
            }
            let mut harm = of_problems(kind, &problems);
            harm.is_pressing |= stated.is_some_and(|stated| stated.is_like(kind));
            problems.retain(|one| can_show(one) && !self.is_reset(one));
            harm.repaired_by(repair(&problems, worse()))
        });
        harms.collect()
    }

    /// While kaas can still move groups, it can erase more offsets than the snapshots show.
    fn restore_steps(&self) -> Vec<Step> {
        let is_early = !self.restore_steps.is_empty() && self.worse.open().any(can_move_groups);
        let again = is_early.then(|| Remedy::CompareWhenBack.step());
        again.into_iter().chain(self.restore_steps.clone()).collect()
    }

    /// Whether one of the groups that have lost offsets had no members before the step.
    pub fn has_idle_group(&self) -> bool {
        !self.restore.idle.is_empty()
    }

    fn of_offsets(&self, kind: &Kind, changes: &[OffsetChange]) -> Harm {
        let groups = changes.chunk_by(|one, next| one.group_id == next.group_id);
        let facts = groups.filter_map(|changes| {
            let first = changes.first()?;
            let name = |one: &OffsetChange| format!("{}-{}", one.topic, one.partition);
            let fact = Message::new(match kind.id {
                Id::OFFSET_LOST => keys::HARM_OFFSETS_LOST,
                _ => keys::HARM_OFFSETS_RESET,
            })
            .with("group", &*first.group_id)
            .with("count", u32_of(changes.len()))
            .with("items", listed(changes.iter().map(name)))
            .with("high", first.before.to_string())
            .with("low", first.after.unwrap_or_default().to_string());
            Some(
                match kind == registry::OFFSET_LOST && self.restore.idle.contains(&first.group_id) {
                    true => then(fact, keys::HARM_OFFSETS_IDLE.into()),
                    false => fact,
                },
            )
        });
        kind.harm(Tone::Error, facts)
    }

    /// Whether the problem is a committed offset beyond the log end offset that the restore steps already reset.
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

    /// Pauses a rollout that is still running before the steps of the answer, and resumes it after them.
    pub fn pause_during(&self, answer: &mut Answer) {
        // Kubernetes itself waits for a broker that is not back.
        let has_other_harm = !self.worse.with(Standing::Worse).all(can_move_groups);
        if let Some(rollout) = self.worse.unfinished_rollout()
            && rollout.is_rolling()
            && has_other_harm
        {
            answer.show_all_repairs();
            answer.advise_first(Remedy::PauseRollout(rollout).step());
            rollout.partition.inspect(|own| answer.advise(Remedy::ResumeRollout(*own).step()));
        }
    }
}

const fn can_move_groups(problem: &Problem) -> bool {
    matches!(problem.detail, Detail::KaasBroker { .. } | Detail::Rollout(_))
}

/// The harms of these problems, each with its repair.
pub fn of<'w>(problems: impl Iterator<Item = &'w Problem> + Clone) -> Vec<Harm> {
    let harm = |(kind, own): (_, Vec<_>)| {
        of_problems(kind, &own).repaired_by(repair(&own, problems.clone()))
    };
    by_kind(problems.clone()).into_iter().map(harm).collect()
}

/// The harms that the snapshots neither show nor rule out.
pub fn suspected(worse: &Regressions) -> Vec<Harm> {
    let doubtful = |harm| Harm { tone: Tone::Warning, urgency: Urgency::Check, ..harm };
    of(worse.with(Standing::Unknown)).into_iter().map(doubtful).collect()
}

/// The problem that a conclusion states: the first of those that have got worse and are most urgent.
pub fn most_urgent(worse: &Regressions) -> Option<&Problem> {
    let kinds = by_kind(worse.with(Standing::Worse));
    let harms =
        in_order_of_repair(kinds.iter().map(|(kind, _)| kind.harm(Tone::Error, [])).collect());
    let top = harms.chunk_by(|one, next| one.urgency == next.urgency).next()?;
    let is_top = |(kind, _): &&(&Kind, _)| top.iter().any(|harm| harm.kinds == [kind.name]);
    kinds.iter().find(is_top)?.1.first().copied()
}

/// Whether the steps for this problem contain the real name of a group, a broker or a file.
fn has_named_steps(problem: &Problem) -> bool {
    problem.kind != registry::TOPIC_LOST && !matches!(problem.detail, Detail::KaasBroker { .. })
}

/// The problems by their heading, each with the kind of the first.
fn by_kind<'w>(
    problems: impl Iterator<Item = &'w Problem>,
) -> Vec<(&'static Kind, Vec<&'w Problem>)> {
    let all = grouped(problems.filter_map(|problem| Some((problem.harm().heading?, problem))));
    all.into_iter().filter_map(|(_, own)| Some((own.first()?.harm(), own))).collect()
}

fn of_problems(kind: &Kind, problems: &[&Problem]) -> Harm {
    let tone = match problems.first() {
        Some(first) if first.is_finding && first.kind.severity != Severity::Error => Tone::Warning,
        _ => Tone::Error,
    };
    let facts = problems.iter().map(|one| one.message.clone());
    let names = grouped(problems.iter().map(|one| (one.kind.name, ())));
    Harm { kinds: names.into_iter().map(|(name, _)| name).collect(), ..kind.harm(tone, facts) }
}

/// The steps for the first of the `problems` of one kind. One step names every broker in `all` that is not back,
/// or else every broker with a replica out of sync. While a broker is away, a partition without a leader has no replica in sync.
fn repair<'w>(problems: &[&Problem], all: impl Iterator<Item = &'w Problem>) -> Vec<Step> {
    let (absent, lagging): (Vec<_>, Vec<_>) = all
        .filter(|problem| unsynced_broker(problem).is_some())
        .partition(|problem| matches!(problem.detail, Detail::KafkaBroker { .. }));
    let named = if absent.is_empty() { lagging } else { absent };
    let unsynced = Vec::from_iter(named.into_iter().filter_map(unsynced_broker).into_set());

    let former = Vec::from_iter(problems.iter().flat_map(|problem| match &problem.detail {
        Detail::FormerReplicas(former) => former.clone(),
        _ => Vec::new(),
    }));
    // Kafka's tool refuses a reassignment while another is running.
    if !former.is_empty() {
        let pasted = || {
            Command::Reassign(if former.len() <= EDITS_MAX { former.clone() } else { Vec::new() })
        };
        return Known { command: Some(&|_| Some(pasted())), ..Known::default() }
            .steps(registry::REPLICAS_REDUCED.steps);
    }
    let of_replicas = problems.iter().filter(|one| unsynced_broker(one).is_some());
    let throttles = of_replicas.flat_map(|one| one.facts().throttles);
    let throttles = grouped(throttles.map(|one| (one.topic.clone(), one))).into_iter();
    let throttles =
        throttles.filter_map(|(_, same)| Some(Remedy::RemoveThrottle(same.first()?).step()));
    let mut each = problems.iter().map(|problem| match unsynced_broker(problem) {
        Some(_) => vec![Remedy::StartBrokers(unsynced.clone()).step()],
        None => problem.steps(),
    });
    let mut first = each.next().unwrap_or_default();
    if each.any(|other| other != first) {
        first.push(Remedy::OtherProblems.step());
    }
    throttles.chain(first).collect()
}

/// The Kafka broker that a comparison shows to be out of sync.
fn unsynced_broker(problem: &Problem) -> Option<u32> {
    let is_of_broker = matches!(problem.detail, Detail::KafkaBroker { .. } | Detail::Replicas(_));
    is_of_broker.then(|| problem.facts().out_of_sync.pop())?
}

/// Whether the problem says only that the evidence does not suffice.
pub fn is_doubt(problem: &Problem) -> bool {
    problem.standing == Standing::Unknown
        && problem.kind.seen_in == RequiredInput::Comparison
        && problem.kind != registry::BROKER_NOT_BACK
}
