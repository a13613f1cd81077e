//! Decides whether a group has stopped consuming a topic between two tables.
//!
//! The first table is older than the step, so a group that the step stopped has usually committed
//! in between. What shows the stop is a lag that is older than any usual commit interval.
//!
//! Each topic in which records wait for the group gets the first of these cases that applies. They are
//! ordered by their verdict, and none needs a commit, so consuming less never gives a better one.
//!
//! | Case | When | Gate |
//! |---|---|---|
//! | `NoOwner` | Members consumed the topic, and none owns a partition of it now | fails |
//! | `OldLag` | The lag has *grown* by 15 s or more, and is now 75 s or more | fails |
//! | `Slower` | A *known* backlog is consumed at under two thirds of its former pace and of what arrives, even if commits are 75 s late, or 300 s in a single partition | fails |
//! | `MaybeSlower` | The same for the whole topic, if commits are on time | cannot tell |
//! | `Uncommitted` | New or formerly empty partitions have 20 records and no committed offset | cannot tell |
//! | `NoInterval` | The lag has *grown*, and the tables have no times | cannot tell |
//! | `TooClose` | The lag has *grown* without a commit | cannot tell |
//! | `Crawling` | Members had a *backlog* that is not *known*, and consumed under a tenth of the 100 or more records that the topic got | cannot tell |
//! | `NeverCommits` | In place of `Uncommitted`, if the group had no offsets at all | passes, as a change |
//! | `Growing` | The lag of a partition without a backlog has risen by 20 records and by 15 s | passes, as a change |
//! | `Behind` | A *backlog* has not shrunk | passes, as an old problem |
//!
//! - A lag of *n* seconds is as many records as arrive in that time. If the log end offset advanced by
//!   1,200 in 120 s, a lag of 750 records is one of 75 s.
//! - An owner is *silent* in a partition if the first table shows it there, and that committed offset has not advanced.
//! - A *backlog* is a lag in the first table of over 100 records and over 120 s, or 300 s with a silent owner.
//!   It is *known*, at any size, if an [earlier snapshot](Baseline) shows that the group was behind or had stopped.
//! - A lag has *grown* if it was no backlog, and rose by at least 20 records to at least 100, or to any
//!   number with a silent owner. This is tested for each partition, then for the sum of each member's
//!   partitions, then for the sum of all.
//!
//! A group that has no members and commits nothing in any snapshot is a job between two runs, so it is at most `Growing`.
//!
//! Partitions whose offsets moved back or lie beyond the end are other problems, and are left out. Those of a
//! member that [works off a backlog](is_busy) may be waiting for their turn, so they are at most `Growing`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::tables::{Group, Tables};
use orrery_measure::answer::System;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;

use super::baseline::{Baseline, Pace};
use crate::evidence::LAG_MIN;
use crate::evidence::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, Rows, WAITING_MIN, by_member, flow,
    hides_owners, is_rebalancing, names, paired_rows,
};
use crate::ignore::{Field, Subject};
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed_partitions;
use crate::{keys, registry};

/// A lag of this age in the first table is a backlog, and says nothing about the step.
const BACKLOG_MS: u64 = 120_000;
/// The default of `max.poll.interval.ms`. An owner may commit nothing, and a partition wait for its turn, for so long.
const POLL_MS_MAX: u64 = 300_000;
/// A steady lag varies by less than what arrives in this time.
const GROWTH_MS: u64 = 15_000;
/// A group with a backlog may have stopped if it consumes less than a tenth of what arrives.
const CRAWL_SHARE: u64 = 10;

/// A row of the table above.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Case {
    NoOwner,
    OldLag,
    Slower,
    MaybeSlower,
    Uncommitted,
    NoInterval,
    TooClose,
    Crawling,
    NeverCommits,
    Growing,
    Behind,
}

/// A case, with the names and the flow of the partitions that show it.
type Detected = (Case, String, Flow);

/// What the rules read about one topic of a group.
struct TopicFacts<'a> {
    name: &'a str,
    topic: &'a Topic<'a>,
    has_lost_owners: bool,
    baseline: &'a Baseline<'a>,
    interval_ms: Option<u64>,
}

/// `None` without a partition.
fn detected(case: Case, partitions: &[&Change<'_>]) -> Option<Detected> {
    (!partitions.is_empty()).then(|| (case, names(partitions), flow(partitions)))
}

impl TopicFacts<'_> {
    /// Applies the rules in the order of the table above. Most of them need the time between the tables.
    fn first_case(&self) -> Option<Detected> {
        let rules: &[fn(&Self) -> Option<Detected>] = match self.interval_ms {
            None => &[Self::no_owner, Self::uncommitted, Self::grown_in_unknown_time],
            Some(_) => &[
                Self::no_owner,
                Self::old_lag,
                Self::slower_partitions,
                Self::slower_topic,
                Self::uncommitted,
                Self::grown_without_commit,
                Self::crawling,
                Self::growing,
                Self::behind,
            ],
        };
        rules.iter().find_map(|rule| rule(self))
    }

    fn no_owner(&self) -> Option<Detected> {
        let was_consumed = |change: &&Change<'_>| self.baseline.pace(change) != Pace::Stopped;
        (self.has_lost_owners && self.topic.all.iter().any(was_consumed))
            .then(|| detected(Case::NoOwner, &self.topic.all))?
    }

    fn old_lag(&self) -> Option<Detected> {
        self.grown(Case::OldLag, |flow| {
            flow.is_old(self.interval_ms) && has_risen(flow, self.interval_ms)
        })
    }

    fn slower_partitions(&self) -> Option<Detected> {
        let (mut slower, interval_ms) = (self.topic.known.clone(), self.interval_ms?);
        slower.retain(|change| {
            self.baseline.is_slower(&[change], change.flow(), interval_ms, POLL_MS_MAX)
        });
        detected(Case::Slower, &slower)
    }

    fn slower_topic(&self) -> Option<Detected> {
        let (known, interval_ms) = (&self.topic.known, self.interval_ms?);
        let is_slower = |delay_ms| {
            !self.topic.is_busy
                && self.baseline.is_slower(known, flow(known), interval_ms, delay_ms)
        };
        let (case, _) = [(Case::Slower, COMMIT_MS_MAX), (Case::MaybeSlower, 0)]
            .into_iter()
            .find(|(_, delay_ms)| is_slower(*delay_ms))?;
        detected(case, known)
    }

    fn uncommitted(&self) -> Option<Detected> {
        let partitions = &self.topic.uncommitted;
        let records = partitions.values().copied().fold(0, u64::saturating_add);
        let case = if self.topic.never_commits { Case::NeverCommits } else { Case::Uncommitted };
        let flow = Flow { after: records, produced: records, ..Flow::default() };
        (records >= WAITING_MIN).then(|| {
            (case, listed_partitions(partitions.keys().map(|index| (self.name, *index))), flow)
        })
    }

    fn grown_in_unknown_time(&self) -> Option<Detected> {
        self.grown(Case::NoInterval, |_| true)
    }

    fn grown_without_commit(&self) -> Option<Detected> {
        self.grown(Case::TooClose, |flow| flow.consumed == 0)
    }

    fn crawling(&self) -> Option<Detected> {
        let total = flow(&self.topic.all);
        let is_crawling =
            total.produced >= LAG_MIN && total.consumed < total.produced / CRAWL_SHARE;
        (self.topic.has_unknown_pace && is_crawling)
            .then(|| detected(Case::Crawling, &self.topic.all))?
    }

    fn growing(&self) -> Option<Detected> {
        detected(Case::Growing, &self.topic.growing)
    }

    fn behind(&self) -> Option<Detected> {
        detected(Case::Behind, &self.topic.behind)
    }

    fn grown(&self, case: Case, test: impl Fn(Flow) -> bool) -> Option<Detected> {
        detected(case, &grown(&self.topic.without_backlog, self.interval_ms, test)?)
    }
}

/// What one group's progress means for the gate.
#[derive(Default)]
pub struct Consumption {
    pub lagging: Vec<Problem>,
    /// Whether the members have left and no record waits, as when a job has finished.
    pub has_finished: bool,
}

impl Case {
    fn problem(self, [group, topic]: [&str; 2], partitions: &str, flow: Flow) -> Problem {
        let stopped = |key| Problem::of(registry::CONSUMPTION_STOPPED, Standing::Worse, key);
        let unknown = |key, remedy: Option<Remedy<'_>>| {
            Problem::of(registry::PROGRESS_UNKNOWN, Standing::Unknown, key)
                .repaired_by(remedy.map(|one| one.step()))
        };
        let later = Some(Remedy::CopyLater(System::Kafka));
        let mut problem = match self {
            Self::NoOwner => stopped(keys::WORSE_NO_OWNER),
            Self::OldLag => stopped(keys::WORSE_OLD_LAG),
            Self::Slower => stopped(keys::WORSE_SLOWER),
            Self::MaybeSlower => unknown(keys::WORSE_SLOWER, later),
            Self::Uncommitted => unknown(keys::WORSE_UNCOMMITTED, later),
            Self::NoInterval => unknown(keys::WORSE_NO_INTERVAL, None),
            Self::TooClose => unknown(keys::WORSE_TOO_CLOSE, later),
            Self::Crawling => unknown(keys::WORSE_CRAWL, later),
            Self::NeverCommits => {
                Problem::of(registry::LAG_GREW, Standing::Changed, keys::WORSE_UNCOMMITTED)
            }
            Self::Growing => Problem::of(registry::LAG_GREW, Standing::Changed, keys::WORSE_LAG),
            Self::Behind => Problem::of(registry::BEHIND, Standing::Known, keys::WORSE_LAG),
        };
        problem = problem.with("group", group).with("topic", topic);
        if problem.standing == Standing::Worse {
            problem = problem.headed(keys::WORSE_STOPPED);
        }
        problem
            .with("items", partitions)
            .with("before", flow.before)
            .with("after", flow.after)
            .with("consumed", flow.consumed)
            .with("produced", flow.produced)
            .with("time", vec![duration::approximate(COMMIT_MS_MAX)])
            .about([Subject::of(Field::Group, group).with(Field::Topic, topic)])
            .detailed(Detail::Lag { flow, needs_interval: matches!(self, Self::NoInterval) })
    }
}

impl Consumption {
    pub fn of(pair: &GroupPair<'_>, earlier: Option<&Tables>) -> Self {
        let baseline = Baseline::of(pair.id, earlier, pair.old);
        let without_owner = topics_without_owner(pair.old, pair.new);
        // A job that assigns its own partitions has no members either, but it commits.
        let former = earlier.and_then(|earlier| GroupPair::since(earlier, pair.id, pair.old));
        let has_committed = former
            .iter()
            .chain([pair])
            .flat_map(|pair| &pair.changes)
            .any(|change| change.consumed != 0);
        let is_between_runs = pair.old.is_stopped()
            && pair.new.is_stopped()
            && !has_committed
            && !pair.changes.is_empty()
            && earlier.and_then(|tables| tables.groups.get(pair.id)).is_none_or(Group::is_stopped);
        let mut lagging = Vec::new();
        for (name, topic) in topics(pair, &baseline) {
            let has_lost_owners = without_owner.contains(name);
            let has_waiting_records = topic.all.iter().any(|change| change.after > MARKER_LAG)
                || !topic.uncommitted.is_empty()
                || has_lost_owners && has_uncommitted_records(pair, name);
            let facts = TopicFacts {
                name,
                topic: &topic,
                has_lost_owners,
                baseline: &baseline,
                interval_ms: pair.interval_ms,
            };
            if has_waiting_records && let Some((case, partitions, flow)) = facts.first_case() {
                let case = if is_between_runs { case.max(Case::Growing) } else { case };
                lagging.push(case.problem([pair.id, name], &partitions, flow));
            }
        }
        let have_members_left = pair.new.is_stopped() && !without_owner.is_empty();
        Self {
            has_finished: have_members_left && lagging.is_empty() && !pair.changes.is_empty(),
            lagging,
        }
    }
}

/// A group's partitions in one topic.
#[derive(Default)]
struct Topic<'c> {
    all: Vec<&'c Change<'c>>,
    /// The partitions without a backlog, except those of a member that is working off a backlog elsewhere.
    without_backlog: Vec<&'c Change<'c>>,
    growing: Vec<&'c Change<'c>>,
    /// The partitions with a backlog that has not shrunk.
    behind: Vec<&'c Change<'c>>,
    /// The partitions with a known backlog.
    known: Vec<&'c Change<'c>>,
    /// The records in each new or formerly empty partition without a committed offset.
    uncommitted: BTreeMap<u32, u64>,
    /// Whether a member owned a partition in `behind` whose backlog no earlier snapshot confirms.
    has_unknown_pace: bool,
    /// Whether the group has no offset in any topic, as if it stored them elsewhere.
    never_commits: bool,
    /// Whether a busy member owns a partition.
    is_busy: bool,
}

fn topics<'c>(
    pair: &'c GroupPair<'c>,
    baseline: &Baseline<'_>,
) -> BTreeMap<&'c Arc<str>, Topic<'c>> {
    let is_comparable = |change: &&Change<'_>| {
        change.consumed >= 0 && change.produced >= 0 && !change.new.is_beyond_end()
    };
    let mut topics = BTreeMap::<_, Topic<'_>>::new();
    for share in by_member(&Vec::from_iter(pair.changes.iter().filter(is_comparable))) {
        let is_busy = is_busy(&share, pair.interval_ms);
        for change in share {
            let topic = topics.entry(change.topic).or_default();
            topic.all.push(change);
            topic.is_busy |= is_busy;
            let is_known = baseline.pace(change) != Pace::Current;
            topic.known.extend(is_known.then_some(change));
            if !is_known && !had_backlog(&[change], pair.interval_ms) {
                topic.without_backlog.extend((!is_busy).then_some(change));
                topic.growing.extend(has_risen(change.flow(), pair.interval_ms).then_some(change));
            } else if !is_busy && change.after >= change.before {
                topic.behind.push(change);
                topic.has_unknown_pace |=
                    !is_known && (change.old.member.is_some() || hides_owners(pair.old));
            }
        }
    }
    let old_rows = Rows::of(&pair.old.offsets);
    for (index, row) in pair.new.offsets.iter().enumerate() {
        if let (Some((name, partition)), None, Some(end @ 1..)) =
            (&row.partition, row.committed, row.end)
            && old_rows.like(index, row).map_or(topics.contains_key(name), |old| {
                old.committed.is_none() && old.end == Some(0)
            })
        {
            let topic = topics.entry(name).or_default();
            topic.never_commits = pair.changes.is_empty();
            topic.uncommitted.insert(*partition, end);
        }
    }
    topics
}

fn has_risen(flow: Flow, interval_ms: Option<u64>) -> bool {
    let rise = flow.after.saturating_sub(flow.before);
    rise >= WAITING_MIN
        && flow.arriving(GROWTH_MS, interval_ms).is_none_or(|arriving| rise >= arriving)
}

/// The partitions whose lag has grown and passes `test`: alone, or else by member, or else all
/// together, because few records in each of many partitions add up.
fn grown<'c>(
    changes: &[&'c Change<'c>],
    interval_ms: Option<u64>,
    test: impl Fn(Flow) -> bool,
) -> Option<Vec<&'c Change<'c>>> {
    if changes.iter().all(|change| change.after <= change.before) {
        return None;
    }
    let applies = |part: &[&Change<'_>]| {
        let flow = flow(part);
        flow.after.saturating_sub(flow.before) >= WAITING_MIN
            && (flow.after >= LAG_MIN || is_owner_silent(part))
            && !had_backlog(part, interval_ms)
            && test(flow)
    };
    let alone = Vec::from_iter(changes.iter().copied().filter(|change| applies(&[change])));
    if !alone.is_empty() {
        return Some(alone);
    }
    let mut shares = by_member(changes);
    shares.retain(|share| applies(share));
    if !shares.is_empty() {
        return Some(shares.concat());
    }
    applies(changes).then(|| changes.to_vec())
}

fn had_backlog(part: &[&Change<'_>], interval_ms: Option<u64>) -> bool {
    let age_ms = if is_owner_silent(part) { POLL_MS_MAX } else { BACKLOG_MS };
    let flow = flow(part);
    let arriving = flow.arriving(age_ms, interval_ms);
    arriving.is_some_and(|arriving| flow.before > arriving.max(LAG_MIN))
}

fn is_owner_silent(part: &[&Change<'_>]) -> bool {
    part.iter().all(|change| change.consumed == 0)
        && part.iter().any(|change| change.old.member.is_some())
}

/// Whether a member works off a backlog: its total lag shrinks, so does a lag that was old in the first
/// table, and the tables are too close for each partition to have had its turn.
fn is_busy(share: &[&Change<'_>], interval_ms: Option<u64>) -> bool {
    let is_worked_off = |change: &&Change<'_>| {
        let arriving = change.flow().arriving(COMMIT_MS_MAX, interval_ms);
        change.after < change.before
            && arriving.is_some_and(|arriving| change.before >= arriving.max(LAG_MIN))
    };
    let total = flow(share);
    total.after < total.before
        && share.iter().any(is_worked_off)
        && interval_ms.is_none_or(|ms| ms < POLL_MS_MAX)
}

/// The topics that had an owner and have none. A rebalance hides the owners, and is a finding.
fn topics_without_owner<'g>(old: &'g Group, new: &'g Group) -> BTreeSet<&'g Arc<str>> {
    let has_all_owners =
        !new.offsets.is_empty() && new.offsets.iter().all(|row| row.member.is_some());
    if has_all_owners || new.lacks_owners || new.is_partial || is_rebalancing(new) {
        return BTreeSet::new();
    }
    let owned_topics = |group: &'g Group, owns_all: bool| {
        let rows = group.offsets.iter();
        let owned = rows.filter(|row| owns_all || row.member.is_some());
        owned.flat_map(|row| &row.partition).map(|(topic, _)| topic).into_set()
    };
    let had_hidden_owners = is_rebalancing(old) && new.is_stopped();
    &owned_topics(old, had_hidden_owners) - &owned_topics(new, false)
}

/// Whether records have arrived in a partition of the topic that has no committed offset.
fn has_uncommitted_records(pair: &GroupPair<'_>, topic: &Arc<str>) -> bool {
    paired_rows(pair.old, pair.new).any(|(old, new)| {
        let is_of_topic = matches!(&new.partition, Some((name, _)) if name == topic);
        is_of_topic
            && new.committed.is_none()
            && new.end.is_some_and(|end| old.end.is_none_or(|former| end > former))
    })
}
