//! Guards one step of a rollout. From the snapshots so far, it decides to copy again, to run the step, or to end.
//!
//! | Phase | It ends when |
//! |---|---|
//! | Prepare | The cluster is ready, no kaas group that would move is committing, and each group's pace is known or 300 s have passed; see `preparation` and `moving` |
//! | Run | The command has exited |
//! | Settle | The `StatefulSet` has finished, and brokers, replicas and groups are back; see `recovery` |
//! | Judge | `verdict` decides on the `record` of all snapshots, and `ending` gives that to the composer |
//!
//! The step passes, with exit code 0, only if all of these hold:
//!
//! 1. The cluster was ready, so the command has run.
//! 2. The command has exited with 0.
//! 3. The cluster has settled before the timeout, and any restart that the user expects was seen.
//! 4. No snapshot, from the first to the last, has shown a truncated log, or a loss of offsets, producer ids or transaction
//!    state. Nor has one shown an avoidable outage, or a stretch without evidence, during the step.
//! 5. Compared with the last snapshot before the step, the last snapshot has no new problem and leaves none in doubt.
//!    That is the condition `worse` of `diff`, whose problems are listed in `detectors/changes`.
//!
//! A problem that an entry of `--ignore` accepts does not count.
//!
//! A loss is reported at once, but ends no phase, because kaas can erase more offsets when the broker returns.

mod awaited;
mod copy;
mod ending;
mod exposure;
mod groups;
mod moving;
mod preparation;
mod record;
mod recovery;
mod rollout;
mod step;
mod verdict;

use std::num::NonZeroUsize;
use std::rc::Rc;

use orrery_input::copy::Extras;
use orrery_measure::answer::System;
use orrery_model::base::messages::Message;

use self::awaited::Awaited;
use self::copy::ClusterCopy;
use self::moving::MoveWatch;
use self::preparation::Preparation;
use self::record::Record;
use self::recovery::{Observation, Recovery};
use self::rollout::RolloutWatch;
use self::step::{Step, chart_labels};
use crate::detectors::changes::findings::lasting_subjects;
use crate::ignore::Ignore;
use crate::problem::{Problem, Standing};
use crate::registry;

pub use self::copy::Contents;
pub use self::ending::GuardResult;

/// The time between the starts of two snapshots. A consumer of kaas replaces an erased offset within seconds.
const KAAS_PERIOD_MS: u64 = 1_000;
/// Each of Kafka's tools starts a JVM. With this period, a loss that lasts 30 s is in a snapshot.
const KAFKA_PERIOD_MS: u64 = 20_000;
/// The period while a node of Kafka may stop or is down, which can last less than the usual period.
const KAFKA_RESTART_PERIOD_MS: u64 = 10_000;
/// The default of `auto.commit.interval.ms`.
const COMMIT_MS: u64 = 5_000;

/// What the caller does next. It takes the first snapshot unasked.
#[derive(Debug)]
pub enum Action {
    /// The end of the step cuts the pause short.
    Copy {
        after_ms: u64,
        waiting_for: Message,
        /// Whether to ask Kafka's brokers for their settings. A broker that is just stopping would hold up the snapshot.
        reads_settings: bool,
    },
    /// Starts the step, and takes the next snapshot after this many milliseconds.
    Run(u64),
    End,
}

/// All times are those of one monotonic clock.
pub struct Guard {
    timeout_ms: u64,
    evidence: Record,
    phase: Phase,
    /// The first phase starts when the first snapshot has ended.
    phase_start_ms: u64,
    /// When the phase started, or the rollout last made progress. The timeout counts from here.
    progress_ms: u64,
    rollout: RolloutWatch,
    moves: MoveWatch,
    /// When the next snapshot is due.
    due_ms: u64,
}

enum Phase {
    Prepare(Preparation),
    Run(Start),
    Settle(Start, Exit, Recovery),
    Judge(Ending),
}

/// The two snapshots that show what is normal.
#[derive(Clone)]
struct Start {
    /// The snapshot from which the pace of the groups was measured.
    earlier: Rc<ClusterCopy>,
    /// The last snapshot before the step.
    before: Rc<ClusterCopy>,
}

/// How the command has ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Exit {
    Succeeded,
    Failed,
    Unknown,
}

enum Ending {
    /// The snapshots from before the step show a loss.
    Harmed(Start),
    NotRun(Awaited),
    Unsettled(Start, Exit, Cause),
    /// The cluster has settled, or has a lasting problem. The messages are the caveats of a pass.
    Settled(Start, Exit, Vec<Message>),
}

enum Cause {
    /// The guard has given up waiting for this: at the timeout, or earlier if only the user can make the cluster ready.
    Timeout(Awaited),
    /// The caller's explanation.
    Aborted(String),
}

impl Guard {
    /// `timeout_ms` applies to each phase separately, and to each pod of a rollout.
    #[must_use]
    pub fn new(ignore: Ignore, timeout_ms: u64) -> Self {
        Self {
            timeout_ms,
            evidence: Record::new(ignore),
            phase: Phase::Prepare(Preparation::default()),
            phase_start_ms: 0,
            progress_ms: 0,
            rollout: RolloutWatch::default(),
            moves: MoveWatch::default(),
            due_ms: 0,
        }
    }

    /// The step passes only if this many nodes are seen to restart.
    #[must_use]
    pub const fn expecting(mut self, restarts: Option<NonZeroUsize>) -> Self {
        self.evidence.history.interruptions.expected = restarts;
        self
    }

    /// Gives the words of the user's command. Without them, every group may move.
    #[must_use]
    pub fn before(mut self, step: &[String]) -> Self {
        self.moves.step = Step::of(step);
        self
    }

    /// If the step scales kaas through Helm, the arguments of `helm show chart` for [`Self::compare_charts`].
    #[must_use]
    pub fn chart(&self) -> Option<&[String]> {
        match &self.moves.step {
            Step::Scale { chart, .. } => Some(chart),
            _ => None,
        }
    }

    /// `installed` has the labels `helm.sh/chart` and `app.kubernetes.io/version` of the `StatefulSet`, with a space between them.
    pub fn compare_charts(&mut self, shown: &str, installed: &str) {
        if let Step::Scale { is_installed_chart, .. } = &mut self.moves.step {
            *is_installed_chart =
                chart_labels(shown).is_some_and(|labels| labels == installed.trim());
        }
    }

    /// # Errors
    /// The snapshot is from another cluster.
    pub fn add(
        &mut self,
        contents: Contents,
        extras: Extras,
        now_ms: u64,
    ) -> Result<Action, Message> {
        let previous = self.evidence.last.clone();
        let copy = self.evidence.add(contents, extras, now_ms)?;
        if copy.index == 0 {
            self.enter(Phase::Prepare(Preparation::default()), now_ms);
            self.due_ms = now_ms;
        }
        if let Some(rollout) = &copy.extras.rollout
            && self.rollout.record(rollout)
        {
            self.progress_ms = now_ms;
        }
        let has_timed_out = self.left_ms(now_ms) == 0;
        let awaited = match &mut self.phase {
            Phase::Prepare(preparation) => {
                let earlier = preparation.earlier(&copy);
                let mut blocking = self.evidence.record_losses(None, [&earlier, &copy])?;
                (self.evidence.history.former_findings)
                    .extend(lasting_subjects(&blocking.problems));
                let may_have_stopped = |one: &mut Problem| {
                    one.kind == registry::PARTITION_STOPPED && one.standing == Standing::Changed
                };
                preparation.suspects_stop =
                    blocking.problems.extract_if(.., may_have_stopped).count() > 0;
                // The restart of a kaas leader repairs its partitions, and that of a silent controller those of all brokers.
                let restarted = self.moves.step.restarted();
                let is_cured = |one: &Problem| one.ends_with_restart_of(&restarted);
                let cures_all = blocking.problems.iter().any(is_cured);
                let is_repaired = |one: &Problem| {
                    let is_of_leader = restarted.iter().any(|id| one.broker() == Some(id));
                    is_cured(one)
                        || one.kind == registry::PARTITION_STOPPED
                            && copy.volume().is_some()
                            && (cures_all || is_of_leader)
                };
                blocking
                    .problems
                    .retain(|problem| problem.holds_restart() && !is_repaired(problem));
                let ignore = &self.evidence.ignore;
                blocking.problems.extend(groups::outage(&earlier, &copy, ignore));
                preparation.record(&copy, &blocking, ignore);
                // The guard waits for consumers to stop until its timeout, and goes on learning the paces meanwhile.
                self.moves.record(previous.as_deref(), &copy);
                if let Some(problem) = self.moves.problem(&copy, &mut self.evidence.ignore) {
                    self.evidence.notices.extend(self.moves.take_notice(&problem));
                    blocking.problems.push(problem);
                }
                let ignore = &self.evidence.ignore;
                let awaited = preparation.awaited(&copy, blocking, has_timed_out, ignore);
                let upgrade = self.moves.upgrade_warning(&copy, ignore);
                let start = Start { earlier, before: copy.clone() };
                self.evidence.notices.extend(preparation.take_warning(
                    &start,
                    upgrade,
                    awaited.as_ref(),
                ));
                match awaited {
                    Some(awaited) if !preparation.is_stuck(now_ms) => awaited,
                    Some(awaited) => return Ok(self.give_up(Cause::Timeout(awaited))),
                    None => return Ok(self.run(start, now_ms)),
                }
            }
            Phase::Run(start) => {
                self.evidence.record_step(start, &copy)?;
                Awaited::Step
            }
            Phase::Settle(start, exit, recovery) => {
                let regressions = self.evidence.record_step(start, &copy)?;
                let elapsed_ms = self.due_ms.saturating_sub(self.phase_start_ms);
                let seen = Observation {
                    start,
                    exit: *exit,
                    copy: &copy,
                    regressions: &regressions,
                    elapsed_ms,
                    evidence: &self.evidence,
                };
                recovery.record(&seen);
                match recovery.awaited(&seen) {
                    Some(awaited) => awaited,
                    None => {
                        let ending = Ending::Settled(start.clone(), *exit, recovery.limits());
                        return Ok(self.end(ending));
                    }
                }
            }
            Phase::Judge(_) => return Ok(Action::End),
        };
        if self.evidence.first_loss.is_some() {
            (self.evidence.notices).extend(self.rollout.advise_pause(&copy.extras));
        }
        Ok(self.wait(awaited, now_ms))
    }

    /// No part of the snapshot has arrived.
    pub fn copy_failed(&mut self, now_ms: u64) -> Action {
        if let Phase::Run(_) | Phase::Settle(..) = self.phase {
            self.evidence.add_failure([self.due_ms, now_ms]);
        }
        if let Phase::Settle(.., recovery) = &mut self.phase {
            *recovery = Recovery::default();
        }
        self.wait(Awaited::Copy, now_ms)
    }

    /// The next snapshot is due at once.
    pub fn step_ended(&mut self, has_succeeded: bool, now_ms: u64) {
        if let Phase::Run(start) = &self.phase {
            let exit = if has_succeeded { Exit::Succeeded } else { Exit::Failed };
            self.enter(Phase::Settle(start.clone(), exit, Recovery::default()), now_ms);
            self.due_ms = now_ms;
        }
    }

    /// The caller cannot go on. Returns whether there is an outcome: the step has started, or a snapshot shows a loss.
    pub fn abort(&mut self, explanation: String) -> bool {
        self.give_up(Cause::Aborted(explanation));
        matches!(self.phase, Phase::Judge(_))
    }

    /// What the user must be told now: new losses, and the risks of the step that is about to run.
    pub fn take_notices(&mut self) -> Vec<Message> {
        std::mem::take(&mut self.evidence.notices)
    }

    fn enter(&mut self, phase: Phase, now_ms: u64) {
        (self.phase, self.phase_start_ms, self.progress_ms) = (phase, now_ms, now_ms);
    }

    fn run(&mut self, start: Start, now_ms: u64) -> Action {
        if let Some(harmed) = self.evidence.harmed_since() {
            return self.end(Ending::Harmed(harmed));
        }
        self.evidence.start_step(&start.before);
        self.enter(Phase::Run(start), now_ms);
        Action::Run(self.schedule(&Awaited::Step, now_ms))
    }

    fn wait(&mut self, awaited: Awaited, now_ms: u64) -> Action {
        if self.left_ms(now_ms) == 0 {
            return self.give_up(Cause::Timeout(awaited));
        }
        Action::Copy {
            after_ms: self.schedule(&awaited, now_ms),
            waiting_for: awaited.progress(),
            reads_settings: !matches!(
                awaited,
                Awaited::Step | Awaited::Restart | Awaited::Brokers(_)
            ),
        }
    }

    /// Returns the pause before the next snapshot. After a slow snapshot, it is a quarter of that snapshot's time.
    fn schedule(&mut self, awaited: &Awaited, now_ms: u64) -> u64 {
        let copy_ms = now_ms.saturating_sub(self.due_ms);
        let pause = |period_ms: u64| period_ms.saturating_sub(copy_ms).max(copy_ms / 4);
        let pause_ms = match awaited {
            _ if self.evidence.system() == System::Kaas => pause(KAAS_PERIOD_MS),
            Awaited::Copy => COMMIT_MS.saturating_sub(copy_ms),
            _ if self.evidence.history.has_omission() => pause(COMMIT_MS),
            Awaited::SecondCopy => COMMIT_MS,
            Awaited::Step | Awaited::Restart | Awaited::Brokers(_) => {
                pause(KAFKA_RESTART_PERIOD_MS)
            }
            _ => pause(KAFKA_PERIOD_MS),
        };
        self.due_ms = now_ms + pause_ms.min(self.left_ms(now_ms));
        self.due_ms - now_ms
    }

    const fn left_ms(&self, now_ms: u64) -> u64 {
        self.deadline_ms().saturating_sub(now_ms)
    }

    /// When the guard stops waiting at the latest.
    #[must_use]
    pub const fn deadline_ms(&self) -> u64 {
        self.progress_ms + self.timeout_ms
    }

    fn give_up(&mut self, cause: Cause) -> Action {
        let ending = match (&self.phase, cause) {
            (Phase::Prepare(_), cause) => match (self.evidence.harmed_since(), cause) {
                (Some(start), _) => Ending::Harmed(start),
                (None, Cause::Timeout(awaited)) => Ending::NotRun(awaited),
                (None, Cause::Aborted(_)) => return Action::End,
            },
            // Ctrl+C reaches the command too, so its failure then says nothing.
            (Phase::Run(start), cause)
            | (Phase::Settle(start, Exit::Failed, _), cause @ Cause::Aborted(_)) => {
                Ending::Unsettled(start.clone(), Exit::Unknown, cause)
            }
            (Phase::Settle(start, exit, _), cause) => {
                Ending::Unsettled(start.clone(), *exit, cause)
            }
            (Phase::Judge(_), _) => return Action::End,
        };
        self.end(ending)
    }

    fn end(&mut self, ending: Ending) -> Action {
        self.phase = Phase::Judge(ending);
        Action::End
    }
}
