//! Runs `guard` on the simulation. Its copies take time, and fail or omit groups while a broker is down.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use orrery_analysis::guard::{Action, Contents, Guard, GuardResult};
use orrery_analysis::ignore::Ignore;
use orrery_input::copy::Extras;
use orrery_input::tables::{OffsetsPartition, Tables};
use orrery_measure::answer::Command;
use orrery_testing::random::Random;

use super::cluster::{Cluster, Habit, Offsets};
use super::guide::{self, Read};
use super::{copy, tables};

pub const TIMEOUT_MS: u64 = 600_000;

/// A copy, and what the simulation knew when it was taken.
pub struct Taken {
    pub read: Read,
    pub extras: Extras,
    pub at: u64,
    pub is_during_step: bool,
    /// Whether it shows an offsets partition below `min.insync.replicas`.
    pub shows_outage: bool,
    pub committed: Offsets,
    /// The groups that it lacks because their coordinator did not answer.
    pub omitted: BTreeSet<String>,
}

pub struct Run {
    pub guard: Guard,
    pub ignored: Vec<String>,
    pub copies: Vec<Taken>,
    pub failed_copies: u32,
    /// The number of copies from before the step.
    pub prepared: usize,
    /// How long it took before the step, and after it.
    pub waited_ms: [u64; 2],
    /// Whether it has refused to start without `ignored`.
    pub has_refused: bool,
    copy_ms: u64,
    /// The pause before the next copy during the step.
    pause_ms: u64,
    is_during_step: bool,
}

impl Run {
    /// Runs up to the step. After a refusal, it starts again with the printed entries.
    pub fn start(cluster: &mut Cluster, random: &mut Random, mut ignored: Vec<String>) -> Self {
        // It would wait for a dead broker until the time is up.
        let timeout_ms =
            if ignored.is_empty() && !cluster.down.is_empty() { 20_000 } else { TIMEOUT_MS };
        let has_refused = !ignored.is_empty();
        // The faults happen under running consumers, which the guard would wait for.
        ignored.push("code=offsets-at-risk".to_owned());
        let mut run = Self {
            guard: Guard::new(Ignore::parse(&ignored).unwrap(), timeout_ms),
            has_refused,
            ignored,
            copies: Vec::new(),
            failed_copies: 0,
            prepared: 0,
            pause_ms: 0,
            is_during_step: false,
            waited_ms: [0; 2],
            copy_ms: (1_000 + random.below(2_000)) * if cluster.is_kafka { 10 } else { 1 },
        };
        let start = cluster.now();
        let first = run.copy(cluster, random, &mut Cluster::wait);
        let Action::Run(pause_ms) = run.follow(first, cluster, random, &mut Cluster::wait) else {
            let outcome = run.outcome();
            let options = outcome.answer.steps.last().and_then(|step| step.command.as_ref());
            let (1, false, Some(Command::Options(options))) =
                (outcome.exit_code, run.has_refused, options)
            else {
                panic!("it cannot be started: {}", guide::text(&outcome.answer));
            };
            let entries = options.split("--ignore ").skip(1).map(str::to_owned);
            return Self::start(cluster, random, entries.collect());
        };
        run.pause_ms = pause_ms;
        (run.prepared, run.waited_ms[0]) = (run.copies.len(), cluster.now() - start);
        run
    }

    /// The command runs for `ms` more, as `kubectl rollout status` does.
    pub fn watch(
        &mut self,
        ms: u64,
        cluster: &mut Cluster,
        random: &mut Random,
        wait: &mut dyn FnMut(&mut Cluster, u64),
    ) {
        let end = cluster.now() + ms;
        self.is_during_step = true;
        while cluster.now() + self.pause_ms < end {
            wait(cluster, self.pause_ms);
            let Action::Copy { after_ms, .. } = self.copy(cluster, random, wait) else {
                panic!("it ends while the command runs");
            };
            self.pause_ms = after_ms;
        }
        self.is_during_step = false;
        wait(cluster, end.saturating_sub(cluster.now()));
    }

    /// Runs from the end of the step to the verdict. All time passes through `wait`.
    pub fn finish(
        &mut self,
        cluster: &mut Cluster,
        random: &mut Random,
        wait: &mut dyn FnMut(&mut Cluster, u64),
    ) {
        let start = cluster.now();
        self.guard.step_ended(true, start);
        let first = self.copy(cluster, random, wait);
        assert!(matches!(self.follow(first, cluster, random, wait), Action::End));
        self.waited_ms[1] = cluster.now() - start;
    }

    fn follow(
        &mut self,
        mut action: Action,
        cluster: &mut Cluster,
        random: &mut Random,
        wait: &mut dyn FnMut(&mut Cluster, u64),
    ) -> Action {
        while let Action::Copy { after_ms, waiting_for, .. } = action {
            if cluster.is_shown {
                cluster.steps.push(format!("{}: {}", cluster.now(), waiting_for.text()));
            }
            wait(cluster, after_ms);
            action = self.copy(cluster, random, wait);
        }
        action
    }

    /// The groups are described first, and then the topics.
    fn copy(
        &mut self,
        cluster: &mut Cluster,
        random: &mut Random,
        wait: &mut dyn FnMut(&mut Cluster, u64),
    ) -> Action {
        let part_ms = self.copy_ms / 2 * (90 + random.below(21)) / 100;
        wait(cluster, part_ms);
        let mut omitted = cluster.unserved_groups();
        if !omitted.is_empty() && random.below(if cluster.is_kafka { 3 } else { 10 }) == 0 {
            self.failed_copies += 1;
            wait(cluster, self.copy_ms * 2);
            return self.guard.copy_failed(cluster.now());
        }
        let (at, committed) = (cluster.now(), cluster.committed());
        let (contents, read) = if cluster.is_kafka {
            let mut files = tables::of_groups(cluster, &committed, true, &omitted);
            wait(cluster, part_ms);
            files.push(("topic.txt".to_owned(), tables::topic(cluster)));
            // Without any group, a file has no table.
            files.retain(|(name, text)| name == "list.txt" || text.lines().nth(1).is_some());
            let tables = Tables::read(files.iter().map(|(name, text)| (&**name, &**text))).unwrap();
            (Contents::Tables(tables.clone().into()), Read::Tables(tables.into()))
        } else {
            // kaas replaces a file by renaming, so no copy has half of one.
            omitted.clear();
            let volume = Rc::new(copy::volume(cluster));
            wait(cluster, part_ms);
            (Contents::Volume(volume.clone()), Read::Volume(volume))
        };
        let extras = Extras {
            time: guide::time(cluster.now()),
            under_replicated: cluster.is_kafka.then(|| {
                under_replicated(
                    cluster.unsynced_brokers().iter().map(|id| id[1..].parse().unwrap()).collect(),
                )
            }),
            are_streams_listed: cluster.is_kafka,
            ..Extras::default()
        };
        let action = self.guard.add(contents, extras.clone(), cluster.now());
        let shows_outage = matches!(&read, Read::Tables(tables) if tables.partitions().iter().any(|row| row.isr.len() < 2));
        self.copies.push(Taken {
            shows_outage,
            read,
            extras,
            at,
            is_during_step: self.is_during_step,
            committed,
            omitted,
        });
        action.unwrap()
    }

    /// Whether the copies can show that a group with this commit interval stalled at this time. They date
    /// its last commit, and measure its interval, each only to within the time between two of them.
    pub fn can_show_stall(&self, at: u64, commit_ms: u64) -> bool {
        let copies = &self.copies[self.prepared..];
        let gap_ms = copies.windows(2).map(|pair| pair[1].at - pair[0].at).max().unwrap_or(0);
        copies.last().unwrap().at > at + commit_ms + 2 * gap_ms
    }

    pub fn outcome(&self) -> GuardResult {
        self.guard.outcome(&[], None).unwrap()
    }

    /// The copies that the guard names: the earlier one, and those before and after the step.
    pub fn decisive(&self) -> [&Taken; 3] {
        self.outcome().copies.unwrap().map(|index| &self.copies[index])
    }
}

/// The rows of `--under-replicated-partitions` for a topic without a group, which has a replica on these brokers and one other.
pub fn under_replicated(missing: Vec<u32>) -> Vec<(Arc<str>, OffsetsPartition)> {
    let leader = (0..).find(|id| !missing.contains(id));
    let row = OffsetsPartition {
        at: Default::default(),
        index: 0,
        leader,
        replicas: missing.iter().copied().chain(leader).collect(),
        isr: Vec::from_iter(leader),
        elr: Vec::new(),
        min_isr: None,
    };
    Vec::from_iter((!missing.is_empty()).then(|| ("clicks".into(), row)))
}

#[test]
fn a_guard_says_what_it_could_not_see() {
    for is_kafka in [true, false] {
        let random = &mut Random::new(1);
        let cluster = &mut Cluster::new(random, is_kafka, Habit::Idle, false);
        for index in 0..cluster.groups.len() {
            cluster.end_consumers(index, "stop");
            cluster.groups[index].next_checkpoint = None;
        }
        let check = |run: Run, exit_code, said: &str| {
            let outcome = run.outcome();
            let text = guide::text(&outcome.answer);
            assert!(outcome.exit_code == exit_code && text.contains(said), "{text}");
        };
        let mut idle = Run::start(cluster, random, Vec::new());
        idle.finish(cluster, random, &mut Cluster::wait);
        check(idle, 0, "No flow of records was seen");

        let mut failed = Run::start(cluster, random, Vec::new());
        failed.guard.step_ended(false, cluster.now());
        let first = failed.copy(cluster, random, &mut Cluster::wait);
        failed.follow(first, cluster, random, &mut Cluster::wait);
        check(failed, 1, "Failed: the command did not succeed");

        let mut blind = Run::start(cluster, random, Vec::new());
        blind.guard.step_ended(true, cluster.now());
        assert!(matches!(blind.guard.copy_failed(cluster.now() + TIMEOUT_MS), Action::End));
        check(blind, 2, "while waiting for a complete snapshot");
    }
}
