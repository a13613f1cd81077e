//! Finds the partitions whose consumption has stopped between two tables.
//!
//! The first table is older than the step, so a group that the step stopped has usually committed
//! in between. What shows the stop is a lag that is older than any usual commit interval.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::tables::Group;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};

use super::{CONSUMPTION_STOPPED, Problem, Status};
use crate::answer::Step;
use crate::difference::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, Rows, WAITING_MIN, by_member, flow, names,
};
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::tables::LAG_MIN;

const BEHIND: &str = "behind";
const PROGRESS_UNKNOWN: &str = "progress-unknown";

/// A lag of this age in the first table is a backlog, and says nothing about the step.
const BACKLOG_MS: u64 = 120_000;
/// The default of `max.poll.interval.ms`. An owner may commit nothing, and a partition wait for its turn, for so long.
const POLL_MS_MAX: u64 = 300_000;
/// A steady lag varies by less.
const GROWTH_MS: u64 = 15_000;
/// A group with a backlog may have stopped if it consumes less than a tenth of what arrives.
const CRAWL_SHARE: u64 = 10;

type Changes<'c> = Vec<&'c Change<'c>>;
type Test<'t> = &'t dyn Fn(&[&Change<'_>]) -> bool;

/// One group in both tables.
pub(super) struct Consumption<'g> {
    pub id: &'g str,
    pub groups: [&'g Group; 2],
    pub interval_ms: Option<u64>,
}

struct Partition<'c> {
    change: &'c Change<'c>,
    /// Whether its member is working off a backlog, so that it may wait for its turn.
    is_busy: bool,
    has_moving_member: bool,
}

impl Consumption<'_> {
    /// At most one problem for each topic. `changes` are those of the group.
    pub fn problems(&self, changes: &[Change<'_>]) -> Vec<Problem> {
        // The others are reset offsets, truncated logs or a finding.
        let is_sound =
            |own: &&Change<'_>| own.consumed >= 0 && own.produced >= 0 && !own.new.is_beyond_end();
        let mut topics = BTreeMap::<_, Vec<_>>::new();
        for share in by_member(&Vec::from_iter(changes.iter().filter(is_sound))) {
            let moving: Flow = (share.iter().filter(|own| own.consumed > 0))
                .map(|own| own.flow())
                .sum();
            let is_busy = self.interval_ms < Some(POLL_MS_MAX)
                && self.is_old(moving)
                && flow(&share).after < flow(&share).before;
            for change in share {
                let partition = Partition {
                    change,
                    is_busy,
                    has_moving_member: moving.consumed > 0,
                };
                topics.entry(&**change.topic).or_default().push(partition);
            }
        }
        let deserted = self.deserted_topics();
        // A transaction marker leaves a lag of 1.
        topics.retain(|topic, partitions| {
            partitions.iter().any(|own| own.change.after > 1)
                || deserted.contains(topic) && self.has_uncommitted(topic)
        });
        let judged = topics
            .iter()
            .map(|(topic, partitions)| match deserted.contains(topic) {
                true => self.stop(
                    keys::WORSE_NO_OWNER,
                    &Vec::from_iter(partitions.iter().map(|own| own.change)),
                ),
                false => self.of_topic(partitions),
            });
        judged.flatten().collect()
    }

    fn of_topic(&self, partitions: &[Partition<'_>]) -> Option<Problem> {
        let having = |is: &dyn Fn(&Partition<'_>) -> bool| {
            let own = partitions.iter().filter(|own| !own.is_busy && is(own));
            Vec::from_iter(own.map(|own| own.change))
        };
        let judged = having(&|own| !self.had_backlog(&[own.change]));
        let doubt = |key, changes: &[&Change<'_>]| {
            self.problem(Status::Unknown, PROGRESS_UNKNOWN, key, changes)
        };
        if self.interval_ms.is_none() {
            return doubt(
                keys::WORSE_NO_INTERVAL,
                &first_parts(&judged, &|part| self.has_grown(part)),
            );
        }
        let stopped = || first_parts(&judged, &|part| self.has_stopped(part));
        // In tables that are too close together, no lag is old enough.
        let is_standing = |part: &[&Change<'_>]| flow(part).consumed == 0 && self.has_grown(part);
        let beside_others =
            || having(&|own| own.has_moving_member && !self.had_backlog(&[own.change]));
        let behind =
            having(&|own| self.had_backlog(&[own.change]) && own.change.after >= own.change.before);
        let crawls = |part: &[&Change<'_>]| {
            let Flow {
                consumed, produced, ..
            } = flow(part);
            produced >= LAG_MIN && (1..produced / CRAWL_SHARE).contains(&consumed)
        };
        (self.stop(keys::WORSE_OLD_LAG, &stopped()))
            .or_else(|| {
                self.stop(
                    keys::WORSE_LAG,
                    &first_parts(&beside_others(), &is_standing),
                )
            })
            .or_else(|| doubt(keys::WORSE_TOO_CLOSE, &first_parts(&judged, &is_standing)))
            .or_else(|| crawls(&behind).then(|| doubt(keys::WORSE_CRAWL, &behind))?)
            .or_else(|| self.problem(Status::Known, BEHIND, keys::WORSE_LAG, &behind))
    }

    /// `None` without partitions. All are of one topic.
    fn problem(
        &self,
        status: Status,
        code: &'static str,
        key: Key,
        changes: &[&Change<'_>],
    ) -> Option<Problem> {
        let topic = &**changes.first()?.topic;
        let Flow {
            before,
            after,
            consumed,
            produced,
        } = flow(changes);
        let named = |key| {
            Message::new(key)
                .with("group", self.id)
                .with("topic", topic)
        };
        let text = named(key)
            .with("items", names(changes))
            .with("before", before)
            .with("after", after)
            .with("consumed", consumed)
            .with("produced", produced)
            .with("time", vec![duration::approximate(COMMIT_MS_MAX)]);
        let subject = Subject::of(Field::Group, self.id).with(Field::Topic, topic);
        Some(match status {
            Status::Unknown => Problem::doubt(code, subject, text),
            _ => Problem::new(status, code, subject, named(keys::WORSE_STOPPED), text),
        })
    }

    fn stop(&self, key: Key, changes: &[&Change<'_>]) -> Option<Problem> {
        let problem = self.problem(Status::Worse, CONSUMPTION_STOPPED, key, changes)?;
        let diagnose = "kaas-orrery diagnose LOGS".to_owned();
        Some(problem.with_step(Step::new(keys::WORSE_DO_CONSUMERS).running(diagnose)))
    }

    /// The topics that had an owner and have none. A rebalance hides the owners, and is a finding.
    pub fn deserted_topics(&self) -> BTreeSet<&str> {
        let [old, new] = self.groups;
        let is_rebalancing =
            |group: &Group| group.is_rebalancing() || group.rebalance_warning.is_some();
        let has_all_owners =
            !new.offsets.is_empty() && new.offsets.iter().all(|row| row.member.is_some());
        if has_all_owners || new.lacks_owners || new.is_partial || is_rebalancing(new) {
            return BTreeSet::new();
        }
        let had_all = is_rebalancing(old) && new.is_stopped();
        let [had, has] = [(old, had_all), (new, false)].map(|(group, is_owned)| {
            let rows = group
                .offsets
                .iter()
                .filter(|row| is_owned || row.member.is_some());
            BTreeSet::from_iter(rows.filter_map(|row| Some(&*row.partition.as_ref()?.0)))
        });
        &had - &has
    }

    /// Whether records have arrived in a partition that has no committed offset.
    fn has_uncommitted(&self, topic: &str) -> bool {
        let [old, new] = self.groups;
        let (earlier, mut rows) = (Rows::of(&old.offsets), new.offsets.iter().enumerate());
        rows.any(|(index, row)| {
            row.committed.is_none()
                && row
                    .partition
                    .as_ref()
                    .is_some_and(|(own, _)| **own == *topic)
                && earlier
                    .like(index, row)
                    .is_some_and(|old| row.end > old.end)
        })
    }

    fn had_backlog(&self, part: &[&Change<'_>]) -> bool {
        let (flow, ms) = (
            flow(part),
            if is_owner_silent(part) {
                POLL_MS_MAX
            } else {
                BACKLOG_MS
            },
        );
        let arriving = flow.arriving(ms, self.interval_ms);
        arriving.is_some_and(|arriving| flow.before > arriving.max(LAG_MIN))
    }

    /// Whether the lag is too old for a rare commit to explain it.
    fn is_old(&self, flow: Flow) -> bool {
        let arriving = flow.arriving(COMMIT_MS_MAX, self.interval_ms);
        flow.after > 0 && arriving.is_some_and(|arriving| flow.after >= arriving)
    }

    /// Fewer records count if an owner has committed none of them.
    fn has_grown(&self, part: &[&Change<'_>]) -> bool {
        let Flow { before, after, .. } = flow(part);
        after.saturating_sub(before) >= WAITING_MIN
            && (after >= LAG_MIN || is_owner_silent(part))
            && !self.had_backlog(part)
    }

    fn has_stopped(&self, part: &[&Change<'_>]) -> bool {
        let flow = flow(part);
        let growth = Some(flow.after.saturating_sub(flow.before));
        self.has_grown(part)
            && self.is_old(flow)
            && growth >= flow.arriving(GROWTH_MS, self.interval_ms)
    }
}

fn is_owner_silent(part: &[&Change<'_>]) -> bool {
    part.iter().all(|own| own.consumed == 0) && part.iter().any(|own| own.old.member.is_some())
}

/// The partitions of a topic for which `is` holds: alone, or else by member, or else all together.
/// Few records in each of many partitions add up.
fn first_parts<'c>(changes: &[&'c Change<'c>], is: Test<'_>) -> Changes<'c> {
    if changes.iter().all(|own| own.after <= own.before) {
        return Vec::new();
    }
    let found = |parts: Changes<'c>| (!parts.is_empty()).then_some(parts);
    found(changes.iter().copied().filter(|own| is(&[own])).collect())
        .or_else(|| {
            found(
                by_member(changes)
                    .into_iter()
                    .filter(|own| is(own))
                    .flatten()
                    .collect(),
            )
        })
        .or_else(|| is(changes).then(|| changes.to_vec()))
        .unwrap_or_default()
}
