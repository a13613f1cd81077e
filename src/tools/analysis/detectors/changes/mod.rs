//! The detectors that compare snapshots: what a step has made worse, apart from what the first snapshot already had.
//!
//! `volumes.rs` and `tables.rs` list them for kaas and for Kafka. Problems with one standing keep the order of that list.

mod added;
pub mod baseline;
mod brokers;
mod consumption;
mod differing;
pub mod findings;
mod flow;
pub mod halted;
mod identity;
mod interruptions;
mod layout;
mod logs;

pub(super) mod repairs;
mod replicas;
mod rollout;

mod silence;

mod tables;
mod traffic;
mod volumes;

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::copy::{Extras, Rollout};
use orrery_input::tables::Tables;
use orrery_measure::answer::sentence;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::localize_fields;
use serde::Serialize;

use self::identity::FormerSettings;
use crate::evidence::Snapshot;
use crate::evidence::changes::counters::Counters;
use crate::evidence::changes::deletions::Deletions;
use crate::evidence::changes::gaps::Gaps;
use crate::evidence::changes::history::OffsetHistory;
use crate::evidence::changes::interruptions::Interruptions;
use crate::evidence::changes::offsets::{OffsetDiff, by_topic};
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::trend::GroupLag;
use crate::evidence::controllers::Controllers;
use crate::evidence::coverage::Coverage;
use crate::ignore::{Field, Ignore, Subject, entries};
use crate::keys;
use crate::problem::{Detail, Problem, Standing};
use crate::redact::Redaction;
use crate::registry::{self, Kind};
use crate::wording::listed_groups;

pub use self::consumption::Consumption;

/// If a problem is in more topics than this, one entry of `--ignore` stands for all.
const TOPICS_NAMED_MAX: usize = 5;

/// The result of the condition `worse`: the problems of the second snapshot, and what the snapshots do not show.
#[derive(Default)]
pub struct Regressions {
    /// The problems that are not exempt, worst first.
    pub problems: Vec<Problem>,
    /// What was compared. Its `missing` has only what no entry of `--ignore` can exempt.
    pub coverage: Coverage,
    /// What was assumed, if it could change a pass.
    pub limits: Vec<Message>,
    /// The parts of the cluster that a pass does not cover.
    pub unseen: Vec<Message>,
    /// Whether the names in `problems` were replaced. Tables are redacted beforehand.
    pub is_redacted: bool,
    /// Whether the second snapshot shows all replicas of all topics in sync.
    pub is_in_sync: bool,
    /// The Kafka brokers that are in sync but have lost their leadership, as after any restart.
    pub followers: Vec<u32>,
    /// Whether the snapshots are too close to show a group that has stopped.
    pub is_too_early: bool,
    /// Whether they may be of two clusters, which would explain every loss.
    pub seem_unrelated: bool,
}

/// A problem as the JSON result lists it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "StepProblem"))]
pub struct ProblemReport {
    pub status: Standing,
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
        for (kind, changes) in
            [(registry::OFFSET_LOST, &offsets.lost), (registry::OFFSET_RESET, &offsets.reset)]
        {
            self.problems.extend(by_topic(changes).map(|(first, count)| {
                let message = Message::new(keys::WORSE_OFFSETS)
                    .with("code", kind.name)
                    .with("group", &*first.group_id)
                    .with("topic", &*first.topic)
                    .with("count", count);
                Problem::of(kind, Standing::Worse, sentence(message)).about([first.subject(kind)])
            }));
        }
        for mut problem in others {
            problem.subjects_mut().retain(|subject| !ignore.exempt(subject));
            if !problem.subjects().is_empty() {
                self.problems.push(problem);
            }
        }
        self.problems.order_by_key(|Problem { standing, kind, .. }| {
            let review =
                (*standing == Standing::Changed).then(|| (!can_harm(kind), is_routine(kind)));
            (*standing, !kind.loses_records(), review)
        });
        let Coverage { read, assumed, .. } = &mut self.coverage;
        read.push(Message::new(keys::COVERAGE_OFFSETS).with("count", offsets.compared));
        assumed.push(keys::GATE_OFFSETS_REPLACED.into());
    }

    pub fn with(&self, status: Standing) -> impl Iterator<Item = &Problem> + Clone {
        self.problems.iter().filter(move |problem| problem.standing == status)
    }

    /// The coverage, with the limits among its assumptions.
    pub fn whole_coverage(&self) -> Coverage {
        Coverage {
            assumed: [&*self.coverage.assumed, &self.limits].concat(),
            ..self.coverage.clone()
        }
    }

    /// Whether nothing but running consumers keeps a step from starting.
    pub fn awaits_only_consumers(&self) -> bool {
        let is_running = |one: &Problem| one.standing == Standing::Risked;
        self.coverage.missing.is_empty() && matches!(&*self.problems, [one] if is_running(one))
    }

    /// What would have to be exempt for a pass.
    pub fn culprits(&self) -> impl Iterator<Item = Subject> {
        self.open().flat_map(Problem::subjects)
    }

    /// The problems that keep the gate from passing.
    pub fn open(&self) -> impl Iterator<Item = &Problem> {
        self.with(Standing::Worse).chain(self.with(Standing::Unknown))
    }

    /// The change of kaas' `StatefulSet` that keeps the gate from passing.
    pub fn unfinished_rollout(&self) -> Option<&Rollout> {
        self.open().find_map(|problem| match &problem.detail {
            Detail::Rollout(rollout) => Some(&**rollout),
            _ => None,
        })
    }

    /// The nodes that the two snapshots show to be down, or to have been restarted, added or removed.
    pub fn restarted(&self, extras @ [old, new]: [&Extras; 2]) -> BTreeSet<String> {
        let absent = (self.open()).filter(|one| {
            matches!(one.detail, Detail::KaasBroker { .. } | Detail::KafkaBroker { .. })
        });
        let mut all = old.changed_pods(new);
        all.extend(absent.filter_map(Problem::broker).map(str::to_owned));
        all.extend(self.followers.iter().map(u32::to_string));
        if let [Some(old), Some(new)] = extras.map(Controllers::of) {
            all.extend(old.restarted_by(&new).map(u32::to_string));
        }
        all
    }

    /// Whether the gate cannot pass, whatever is exempt.
    pub const fn lacks_input(&self) -> bool {
        !self.coverage.missing.is_empty()
    }

    pub fn reports(&self) -> Vec<ProblemReport> {
        let report = |problem: &Problem| ProblemReport {
            status: problem.standing,
            code: problem.kind.name,
            text: problem.cited(),
            ignore: entries(&problem.subjects()),
        };
        self.problems.iter().map(report).collect()
    }

    pub fn redact(&mut self, redaction: &Redaction) {
        let limits = self.limits.iter_mut().chain(&mut self.unseen);
        for message in self.coverage.missing.iter_mut().chain(limits) {
            redaction.message(message);
        }
        for problem in &mut self.problems {
            redaction.finding(problem);
            problem.subjects_mut().clear();
        }
        self.is_redacted = true;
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
    pub earlier: Option<Snapshot<'a>>,
    pub recent: Option<Snapshot<'a>>,
    pub is_guarded: bool,
}
impl<'a> TableFacts<'a> {
    /// The latest settings from before the step, of each broker that has returned any.
    pub fn former_settings(&self) -> FormerSettings<'a> {
        let [before, _] = self.extras;
        let snapshots = self.earlier.iter().map(|one| one.extras).chain([before]);
        let all = snapshots.flat_map(|extras| extras.broker_settings.iter().flatten());
        all.filter(|(_, own)| !own.is_empty()).map(|(id, own)| (*id, own)).into_map()
    }

    pub fn earlier_tables(&self) -> Option<&'a Tables> {
        self.earlier?.tables()
    }

    /// Whether the second snapshot shows the under-replicated partitions of all topics.
    pub const fn shows_all_topics(&self) -> bool {
        let [_, after] = self.extras;
        after.under_replicated.is_some()
    }
}

/// A change to review in the listed `items`, if there are any.
fn change(kind: &'static Kind, key: Key, items: Option<String>) -> Option<Problem> {
    Some(Problem::of(kind, Standing::Changed, Message::new(key).naming("items", items?)?))
}

/// The doubt whether these groups skip records, if there are any.
fn maybe_skipped<'a>(
    kind: &'static Kind,
    key: Key,
    ids: impl Iterator<Item = &'a str>,
) -> Option<Problem> {
    let ids = ids.into_set();
    let problem = Problem::of(kind, Standing::Unknown, key).with("items", listed_groups(&ids)?);
    Some(problem.headed(keys::WORSE_MAYBE_SKIPPED).about_each(Field::Group, ids))
}

fn not_compared(group: &str) -> Problem {
    Problem::of(registry::NOT_COMPARED, Standing::Unknown, keys::WORSE_NOT_COMPARED)
        .with_group(group)
}

/// The changes that are reviewed first.
fn can_harm(kind: &Kind) -> bool {
    use registry::{BACKLOG_VANISHED, CONTROLLER_UNSTABLE, DANGEROUS_SETTING, PARTITION_STOPPED};
    [DANGEROUS_SETTING, PARTITION_STOPPED, BACKLOG_VANISHED, CONTROLLER_UNSTABLE].contains(&kind)
}

/// Whether it is what other teams do while a step runs.
pub fn is_routine(kind: &Kind) -> bool {
    use registry::{GROUP_ADDED, GROUP_REMOVED, MEMBERS_CHANGED, TOPIC_ADDED, TRANSACTION_ADDED};
    [TOPIC_ADDED, GROUP_ADDED, GROUP_REMOVED, MEMBERS_CHANGED, TRANSACTION_ADDED].contains(&kind)
}

/// The groups, for a sentence whose `items` are other names.
fn groups_phrase(ids: impl IntoIterator<Item = impl AsRef<str>>) -> Message {
    Message::new(keys::DIFFERS_TEXT).with("items", listed_groups(ids).unwrap_or_default())
}

/// A subject for each partition.
fn places(partitions: &BTreeSet<(Arc<str>, u32)>) -> impl Iterator<Item = Subject> {
    partitions.iter().map(|(topic, index)| Subject::partition(topic, *index).naming_partition())
}

/// The [`Evidence`](crate::evidence::Evidence) of one system: volumes, or sets of tables.
#[derive(Clone, Copy)]
pub struct Inputs<'a, T> {
    pub earlier: Option<(&'a T, &'a Extras)>,
    pub pair: [&'a T; 2],
    pub extras: [&'a Extras; 2],
    pub history: Option<&'a OffsetHistory>,
    pub recent: Option<Snapshot<'a>>,
}
