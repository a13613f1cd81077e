//! The condition `worse`: what a step has made worse, apart from what the first copy already had.
//!
//! The gate fails if a problem has the status `Worse`. Otherwise it cannot tell if a problem is
//! `Unknown`, or if the copies are incomplete or reversed. Otherwise it passes. Exempt problems do not
//! count. Problems of one status are ordered as in this table, and the conclusion is the first.
//!
//! | Code | In the second copy | Decided in |
//! |---|---|---|
//! | `topic-lost` | A topic is gone or has a new id | `logs.rs` |
//! | `log-truncated` | A log end offset is lower | `logs.rs` |
//! | `records-deleted` | A log starts after a committed offset | `changes/deletions.rs` |
//! | `offset-lost`, `offset-reset` | A committed offset is gone or lower | `changes/history.rs` |
//! | `rollout-unfinished` | Kubernetes has pods of kaas left to create, replace or delete | `rollout.rs` |
//! | `partition-offline`, `below-min-isr` | A partition is described without a leader, or refuses writes | `findings.rs` |
//! | `offsets-topic-grown` | `__consumer_offsets` has more partitions | `layout.rs` |
//! | `partition-offline`, `below-min-isr`, `quorum-lost` | An outage during the step has ended | `interruptions.rs` |
//! | `no-evidence`, `restarted-again`, `down-together` | Kafka's tools hung, or brokers were down more than the step explains | `interruptions.rs` |
//! | `volume-went-back` | The volume is older, although the copy is later | `volumes.rs` |
//! | `broker-not-back` | A broker is not alive, not in sync or not leading | `brokers.rs` |
//! | `brokers-removed` | A scale-down has removed kaas brokers | `brokers.rs` |
//! | `unlisted-leader` | A kaas broker that is not listed leads partitions | `layout.rs` |
//! | `quorum-lost`, `controller-behind` | Controllers of Kafka are down or behind | `findings.rs` |
//! | `under-replicated` | A replica of another topic is not in sync | `replicas.rs` |
//! | `producer-ids-reset` | The next producer id of a kaas broker is lower | `changes/counters.rs` |
//! | `partition-offline` | A log end offset is gone | `logs.rs` |
//! | That of a finding | `analyze` finds an error | `findings.rs` |
//! | `consumption-stopped`, `progress-unknown`, `lag-grew`, `behind` | A group does not keep up with a topic | `consumption.rs` |
//! | `broker-stopped-committing`, `commits-stopped`, `times-unknown` | A live kaas broker or its groups store no commits | `silence.rs` |
//! | `partition-stopped` | A partition stands still for all its readers | `standstill.rs` |
//! | `consumption-stopped` | A running kaas group has stopped in a partition | `halted.rs` |
//! | `voters-removed` | The quorum has fewer voters | `layout.rs` |
//! | `dangerous-setting`, `unexplained-difference`, those of routine | A value differs, and no restart explains that | `differing.rs` |
//! | `partitions-added`, `partitions-unread` | A group has offsets in further partitions of a topic, or lacks new ones | `added.rs` |
//! | `backlog-vanished`, `writes-stopped` | Reads are far faster than before the step, or writes far slower | `traffic.rs` |
//! | `controller-unstable` | The controller has changed more often than nodes have restarted | `interruptions.rs` |
//! | `moved-without-restart` | kaas groups have moved, and no pod has restarted | `volumes.rs` |
//! | `idle-group-moved` | A kaas group has a new coordinator and no new commit | `volumes.rs` |
//! | That of a finding | `analyze` finds a warning | `findings.rs` |
//! | `replicas-reduced` | Partitions of Kafka have fewer replicas | `replicas.rs` |
//! | `transaction-state-lost` | kaas no longer has the state of a transactional id, or has an older one | `changes/counters.rs` |
//! | `offsets-at-risk` | A running kaas group has moved between two distant copies | `changes/moves.rs` |
//! | `not-compared`, `brokers-unknown` | A group's offsets, or the brokers, cannot be compared | `tables.rs`, `volumes.rs` |

mod added;
pub mod baseline;
mod brokers;
mod consumption;
mod differing;
pub mod findings;
pub mod halted;
mod interruptions;
mod layout;
mod logs;
pub mod problem;
mod replicas;
mod rollout;
mod sentences;
mod silence;
mod standstill;
mod tables;
mod traffic;
mod volumes;

use std::collections::BTreeSet;
use std::rc::Rc;

use orrery_input::copy::{Extras, Rollout};
use orrery_input::tables::Tables;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use self::problem::{Fault, Problem};
use crate::evidence::changes::counters::Counters;
use crate::evidence::changes::deletions::Deletions;
use crate::evidence::changes::gaps::Gaps;
use crate::evidence::changes::interruptions::Interruptions;
use crate::evidence::changes::offsets::{OffsetDiff, by_topic};
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::trend::GroupLag;
use crate::evidence::coverage::Coverage;
use crate::gate::Gate;
use crate::ignore::{Ignore, Subject, entries};
use crate::keys;
use crate::redact::Redaction;

pub use self::consumption::Consumption;
pub use self::problem::Status;

/// A gate's reasons name at most this many problems of each status.
const REASONS_MAX: usize = 20;

/// The result of the condition `worse`: the problems of the second copy, and what the copies do not show.
#[derive(Default)]
pub struct Regressions {
    /// The problems that are not exempt, worst first.
    pub problems: Vec<Problem>,
    /// What was compared. Its `missing` has only what no entry of `--ignore` can exempt.
    pub coverage: Coverage,
    /// What was assumed, if it could change a pass.
    pub limits: Vec<Message>,
    /// The parts of the cluster that a pass does not cover. These sentences have no names.
    pub unseen: Vec<Message>,
    /// The pseudonyms for the names in `problems`. Tables need none: they are redacted beforehand.
    pub redaction: Option<Rc<Redaction>>,
    /// Whether the second copy shows all replicas of all topics in sync.
    pub is_in_sync: bool,
    /// The Kafka brokers that are in sync but have lost their leadership, as after any restart.
    pub followers: Vec<u32>,
    /// Whether the copies are too close to show a group that has stopped.
    pub is_too_early: bool,
}

/// A problem as the JSON result lists it.
#[derive(Clone, Debug, Serialize)]
pub struct ProblemReport {
    pub status: Status,
    pub code: &'static str,
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
    /// The entries of `--ignore` that would exempt the problem.
    pub ignore: Vec<String>,
}

localize_fields!(ProblemReport: text);

impl Regressions {
    /// `offsets` has no exempt changes. `others` is in the order of harm.
    fn add_problems(
        &mut self,
        offsets: &OffsetDiff,
        others: impl Iterator<Item = Problem>,
        ignore: &mut Ignore,
    ) {
        for (first, count) in by_topic(&offsets.lost).chain(by_topic(&offsets.reset)) {
            let first = first.clone();
            self.problems
                .push(Problem::new(Status::Worse, Fault::Offsets { first, count }));
        }
        for mut problem in others {
            problem.subjects.retain(|subject| !ignore.exempt(subject));
            if !problem.subjects.is_empty() {
                self.problems.push(problem);
            }
        }
        self.problems.sort_by_key(|Problem { status, fault, .. }| {
            let rank = (*status == Status::Changed).then(|| fault.rank());
            (*status, !fault.loses_records(), rank)
        });
        let Coverage { read, assumed, .. } = &mut self.coverage;
        read.push(Message::new(keys::COVERAGE_OFFSETS).with("count", offsets.compared));
        assumed.push(keys::GATE_OFFSETS_REPLACED.into());
    }

    pub fn with(&self, status: Status) -> impl Iterator<Item = &Problem> {
        self.problems
            .iter()
            .filter(move |problem| problem.status == status)
    }

    pub fn gate(&self) -> Gate {
        let texts = |status| {
            let problems = self.with(status).take(REASONS_MAX);
            problems.map(|problem| self.redacted(problem.fault.message()))
        };
        let mut coverage = self.coverage.clone();
        coverage.missing.extend(texts(Status::Unknown));
        coverage.assumed.extend_from_slice(&self.limits);
        Gate::new(texts(Status::Worse).collect(), coverage)
    }

    /// Whether nothing but running consumers keeps a step from starting.
    pub fn awaits_only_consumers(&self) -> bool {
        let is_running = |one: &Problem| matches!(one.fault, Fault::StillRunning(_));
        self.coverage.missing.is_empty() && matches!(&*self.problems, [one] if is_running(one))
    }

    /// What would have to be exempt for a pass.
    pub fn culprits(&self) -> impl Iterator<Item = &Subject> {
        self.open().flat_map(|problem| &problem.subjects)
    }

    /// The problems that keep the gate from passing.
    pub fn open(&self) -> impl Iterator<Item = &Problem> {
        self.with(Status::Worse).chain(self.with(Status::Unknown))
    }

    /// The change of kaas' `StatefulSet` that keeps the gate from passing.
    pub fn unfinished_rollout(&self) -> Option<&Rollout> {
        self.open().find_map(|problem| match &problem.fault {
            Fault::Rollout(rollout) => Some(rollout),
            _ => None,
        })
    }

    /// Whether the gate cannot pass, whatever is exempt.
    pub const fn lacks_input(&self) -> bool {
        !self.coverage.missing.is_empty()
    }

    pub fn reports(&self) -> Vec<ProblemReport> {
        let report = |problem: &Problem| ProblemReport {
            status: problem.status,
            code: problem.fault.code(),
            text: self.redacted(problem.fault.message()),
            ignore: entries(&problem.subjects),
        };
        self.problems.iter().map(report).collect()
    }

    pub fn redact(&mut self, redaction: &Rc<Redaction>) {
        for message in self.coverage.missing.iter_mut().chain(&mut self.limits) {
            redaction.message(message);
        }
        // A list of changes would name their subjects.
        for problem in &mut self.problems {
            problem
                .subjects
                .retain(|_| problem.status != Status::Changed);
        }
        self.redaction = Some(redaction.clone());
    }

    /// Every message about a problem must pass through here before it is shown.
    pub fn redacted(&self, mut message: Message) -> Message {
        if let Some(redaction) = &self.redaction {
            redaction.message(&mut message);
        }
        message
    }
}

/// What the conditions are checked against in two sets of tables.
#[derive(Clone, Copy)]
pub struct TableFacts<'a> {
    /// The tables before and after.
    pub whole: [&'a Tables; 2],
    /// The tables without the exempt groups and topics. The other facts are about these.
    pub judged: [&'a Tables; 2],
    pub extras: [&'a Extras; 2],
    pub changes: &'a TableChanges,
    pub groups: &'a [GroupLag],
    pub offsets: &'a OffsetDiff,
    pub counters: &'a Counters,
    pub interruptions: &'a Interruptions,
    pub deletions: &'a Deletions,
    pub gaps: &'a Gaps,
    pub former_findings: &'a BTreeSet<Subject>,
    pub earlier: Option<&'a Tables>,
    pub is_guarded: bool,
}
impl TableFacts<'_> {
    /// Whether the second copy shows the under-replicated partitions of all topics.
    pub const fn shows_all_topics(&self) -> bool {
        let [_, after] = self.extras;
        after.under_replicated.is_some()
    }
}
