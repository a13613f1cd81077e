//! Finds the partitions whose consumption has stopped between two tables.
//!
//! The first table is older than the step, so a group that the step stopped has usually committed
//! in between. What shows the stop is a lag that is older than any usual commit interval.

use std::collections::BTreeMap;

use orrery_input::tables::Group;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use super::{CONSUMPTION_STOPPED, Problem, Status};
use crate::answer::Step;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::tables::LAG_MIN;
use crate::tables::progress::{COMMIT_MS_MAX, Change, Flow, WAITING_MIN, by_member, flow, names};

const BEHIND: &str = "behind";
const PROGRESS_UNKNOWN: &str = "progress-unknown";

/// A lag of this age in the first table is a backlog, and says nothing about the step.
const BACKLOG_MS: u64 = 120_000;
/// The same for an owner that has committed nothing since: the default of `max.poll.interval.ms`.
const STANDING_BACKLOG_MS: u64 = 300_000;
/// A steady lag varies by less.
const GROWTH_MS: u64 = 15_000;

/// One group in both tables.
struct Consumption<'g> {
    id: &'g str,
    groups: [&'g Group; 2],
    interval_ms: Option<u64>,
}

/// At most one problem for each topic of the group.
pub(super) fn problems(id: &str, groups: [&Group; 2], interval_ms: Option<u64>) -> Vec<Problem> {
    let consumption = Consumption {
        id,
        groups,
        interval_ms,
    };
    let mut all = Change::all(groups);
    // These are reset offsets, or a finding.
    all.retain(|own| own.consumed >= 0 && own.produced >= 0 && !own.new.is_beyond_end());
    let mut topics = BTreeMap::<_, Vec<_>>::new();
    for share in by_member(&Vec::from_iter(&all)) {
        let moving = flow(&Vec::from_iter(
            share.iter().copied().filter(|own| own.consumed > 0),
        ));
        let is_busy = consumption.is_old(moving) && flow(&share).after < flow(&share).before;
        for change in share {
            let partition = Partition {
                change,
                is_busy,
                has_moving_member: moving.consumed > 0,
            };
            topics.entry(change.topic).or_default().push(partition);
        }
    }
    let judged = topics
        .iter()
        .map(|(topic, partitions)| consumption.of_topic(topic, partitions));
    judged.flatten().collect()
}

struct Partition<'c, 'g> {
    change: &'c Change<'g>,
    /// Whether its member is working off a backlog, so that it may wait for its turn.
    is_busy: bool,
    has_moving_member: bool,
}

impl Consumption<'_> {
    fn of_topic(&self, topic: &str, partitions: &[Partition<'_, '_>]) -> Option<Problem> {
        let having = |is: &dyn Fn(&Partition<'_, '_>) -> bool| {
            Vec::from_iter(
                partitions
                    .iter()
                    .filter(|own| is(own))
                    .map(|own| own.change),
            )
        };
        let problem = |status, code, key, changes: &[&Change<'_>]| {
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
            match status {
                Status::Unknown => Problem::doubt(code, subject, text),
                _ => Problem::new(status, code, subject, named(keys::WORSE_STOPPED), text),
            }
        };
        let stop = |key, changes: &[&Change<'_>]| {
            let diagnose =
                Step::new(keys::DIFF_DO_DIAGNOSE).running("kaas-orrery diagnose LOGS".to_owned());
            problem(Status::Worse, CONSUMPTION_STOPPED, key, changes).with_step(diagnose)
        };
        if self.has_lost_owners(topic) {
            return Some(stop(keys::WORSE_NO_OWNER, &having(&|_| true)));
        }
        if partitions.iter().all(|own| own.change.after <= 1) {
            return None;
        }
        let judged = having(&|own| !own.is_busy && !self.had_backlog(own.change));
        if self.interval_ms.is_none() {
            let grown = first_parts(&judged, &has_grown)?;
            return Some(problem(
                Status::Unknown,
                PROGRESS_UNKNOWN,
                keys::WORSE_NO_INTERVAL,
                &grown,
            ));
        }
        if let Some(stopped) = first_parts(&judged, &|part| self.has_stopped(part)) {
            return Some(stop(keys::WORSE_LAG, &stopped));
        }
        // The tables are too close together to show a stop by the age of a lag.
        let is_standing = |part: &[&Change<'_>]| flow(part).consumed == 0 && has_grown(part);
        let beside_others =
            having(&|own| own.has_moving_member && !own.is_busy && !self.had_backlog(own.change));
        if let Some(stuck) = first_parts(&beside_others, &is_standing) {
            return Some(stop(keys::WORSE_LAG, &stuck));
        }
        if let Some(standing) = first_parts(&judged, &is_standing) {
            return Some(problem(
                Status::Unknown,
                PROGRESS_UNKNOWN,
                keys::WORSE_TOO_CLOSE,
                &standing,
            ));
        }
        let behind = having(&|own| {
            !own.is_busy && self.had_backlog(own.change) && own.change.after >= own.change.before
        });
        (!behind.is_empty()).then(|| problem(Status::Known, BEHIND, keys::WORSE_LAG, &behind))
    }

    /// A rebalance hides the owners. One in the second table is a finding.
    fn has_lost_owners(&self, topic: &str) -> bool {
        let [old, new] = self.groups;
        let has_owner = |group: &Group| {
            let mut rows = group.offsets.iter().filter(|row| row.member.is_some());
            rows.any(|row| {
                row.partition
                    .as_ref()
                    .is_some_and(|(own, _)| **own == *topic)
            })
        };
        let is_rebalancing =
            |group: &Group| group.is_rebalancing() || group.rebalance_warning.is_some();
        let had_owner = has_owner(old) || is_rebalancing(old) && new.is_stopped();
        had_owner && !has_owner(new) && !new.lacks_owners && !new.is_partial && !is_rebalancing(new)
    }

    fn had_backlog(&self, change: &Change<'_>) -> bool {
        let ms = match change.consumed == 0 && change.old.member.is_some() {
            true => STANDING_BACKLOG_MS,
            false => BACKLOG_MS,
        };
        let arriving = change.flow().arriving(ms, self.interval_ms);
        arriving.is_some_and(|arriving| change.before > arriving.max(LAG_MIN))
    }

    /// Whether the lag is too old for a rare commit to explain it.
    fn is_old(&self, flow: Flow) -> bool {
        let arriving = flow.arriving(COMMIT_MS_MAX, self.interval_ms);
        flow.after > 0 && arriving.is_some_and(|arriving| flow.after >= arriving)
    }

    fn has_stopped(&self, part: &[&Change<'_>]) -> bool {
        let flow = flow(part);
        let growth = Some(flow.after.saturating_sub(flow.before));
        has_grown(part) && self.is_old(flow) && growth >= flow.arriving(GROWTH_MS, self.interval_ms)
    }
}

/// Fewer records count if an owner has committed none of them.
fn has_grown(part: &[&Change<'_>]) -> bool {
    let flow = flow(part);
    let is_standing = flow.consumed == 0 && part.iter().any(|own| own.old.member.is_some());
    flow.after > flow.before && flow.after >= if is_standing { WAITING_MIN } else { LAG_MIN }
}

/// The partitions of a topic for which `is` holds: alone, or else by member, or else all together.
/// Few records in each of many partitions add up.
fn first_parts<'c, 'g>(
    changes: &[&'c Change<'g>],
    is: &dyn Fn(&[&Change<'_>]) -> bool,
) -> Option<Vec<&'c Change<'g>>> {
    let found = |parts: Vec<&'c Change<'g>>| (!parts.is_empty()).then_some(parts);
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
        .or_else(|| found(changes.to_vec()).filter(|all| is(all)))
}
