//! Detects a broker that is listed as alive but no longer stores commits, or as dead although it runs.
//!
//! The controller marks a broker dead only when its connection closes, so a frozen process or a
//! lost node stays alive in `assignment.json`. The readiness of its pod shows it, or else modification times.

use crate::keys;
use std::collections::BTreeMap;

use orrery_input::copy::Extras;
use orrery_input::volume::{Content, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::assignment::broker_finding;
use crate::detectors::kaas::counts::distinct_brokers;
use crate::evidence::clock::{Clock, SILENCE_MIN_MS};
use crate::problem::Problem;
use crate::registry::{
    BROKER_LISTED_DEAD, BROKER_NOT_READY, BROKER_STOPPED_COMMITTING, BROKER_WITHOUT_RECENT_COMMITS,
    GROUPS_STOPPED_COMMITTING,
};
use crate::wording::age;

/// When a group last stored a commit.
struct LastCommit<'a> {
    group: &'a str,
    at_ms: i64,
}

pub(super) fn findings(
    volume: &Volume,
    view: &View,
    clock: &Clock,
    extras: &Extras,
) -> Vec<Problem> {
    // The files that a partial snapshot lacks may be the recent ones.
    let (Some(Content::Loaded(file)), true) = (&volume.assignment, volume.has_all_groups()) else {
        return Vec::new();
    };
    let by_broker = commits_by_broker(volume, view, clock);
    let newest = by_broker.values().flatten().map(|commit| commit.at_ms).max();
    let others =
        newest.map_or_else(Vec::new, |newest| times_on_writing_brokers(&by_broker, newest));
    let check = |broker: &str| {
        let commits = by_broker.get(broker).map_or(&[][..], Vec::as_slice);
        // A scale-down stops a pod on purpose, so only its commits can show that it is frozen.
        let is_ready =
            extras.is_ready(broker).filter(|is_ready| *is_ready || !extras.is_leaving(broker));
        if is_ready == Some(false) {
            let coordinated = commits.iter().map(|commit| commit.group);
            let finding = broker_finding(file, BROKER_NOT_READY, broker);
            return Some(with_extent(finding, coordinated, volume, view));
        }
        let last = commits.iter().map(|commit| commit.at_ms).max()?;
        // Writing the assignment also shows that a broker runs.
        let as_controller = clock.assignment_ms.filter(|_| view.assignment().controller == broker);
        if newest?.saturating_sub(as_controller.max(Some(last))?) < SILENCE_MIN_MS {
            return None;
        }
        let silence_ms = newest?.saturating_sub(last);
        let active =
            commits.iter().filter(|commit| last.saturating_sub(commit.at_ms) <= TOGETHER_MS);
        let active: Vec<&str> = active.map(|commit| commit.group).collect();
        // A single group that stops is usually a job that has finished.
        let kind =
            if active.len() > 1 && silence_ms <= OUTAGE_MAX_MS && most_continued(&others, last) {
                // The chart's probe marks a frozen pod as not Ready within 30 s.
                match is_ready {
                    Some(_) => GROUPS_STOPPED_COMMITTING,
                    None => BROKER_STOPPED_COMMITTING,
                }
            } else if is_ready.is_none() {
                BROKER_WITHOUT_RECENT_COMMITS
            } else {
                return None;
            };
        let finding = broker_finding(file, kind, broker)
            .with("unready", 0_u32)
            .with("age", duration::seconds_passed(silence_ms.unsigned_abs()))
            .with("duration", age(silence_ms.unsigned_abs()));
        let mut finding = finding.with_groups(active);
        // A note has no heading, from which its headline could follow.
        finding.headline = kind.heading.is_none().then(|| keys::VERDICT_INACTIVE_BROKER.into());
        Some(finding)
    };
    let alive = distinct_brokers(view)
        .into_iter()
        .filter(|broker| view.health(broker) == Some(Health::Alive));
    alive.filter_map(check).collect()
}

/// The brokers whose pods are Ready, long after an assignment has listed them as dead.
pub(super) fn listed_dead(
    volume: &Volume,
    view: &View,
    clock: &Clock,
    extras: &Extras,
) -> Vec<Problem> {
    let age_ms = clock.assignment_ms.and_then(|since| clock.age_ms(since));
    let (Some(Content::Loaded(file)), Some(age_ms @ SILENCE_MIN_MS..)) =
        (&volume.assignment, age_ms)
    else {
        return Vec::new();
    };
    let is_stuck = |id: &&str| {
        view.health(id) == Some(Health::Dead)
            && extras.is_ready(id) == Some(true)
            && !extras.is_leaving(id)
    };
    let finding = |id| {
        broker_finding(file, BROKER_LISTED_DEAD, id).with("duration", age(age_ms.unsigned_abs()))
    };
    distinct_brokers(view).into_iter().filter(is_stuck).map(finding).collect()
}

/// A broker that does not answer stops the groups that it coordinates, and those that read its partitions.
fn with_extent<'a>(
    finding: Problem,
    coordinated: impl Iterator<Item = &'a str>,
    volume: &'a Volume,
    view: &View,
) -> Problem {
    let rows = view.assignment().partitions.iter();
    let led = rows.filter(|row| Some(&*row.broker) == finding.broker());
    let led = led.map(|row| (&*row.topic, i64::from(row.partition))).into_set();
    let readers = volume.groups.iter().filter(|file| {
        let offsets = file.content.loaded().into_iter();
        let mut places = offsets.flat_map(|content| &content.offsets).filter_map(|one| one.place());
        places.any(|(topic, partition)| led.contains(&(topic, partition.into())))
    });
    let groups = coordinated.chain(readers.map(|file| file.group_id.as_str()));
    let groups = groups.into_set();
    finding.with("unready", 1_u32).with("partitions", u32_of(led.len())).with_groups(groups)
}

/// The sorted times of each group's last commit, on the brokers that still store commits.
///
/// Other brokers are left out, because several can freeze together when they share a node.
fn times_on_writing_brokers(
    by_broker: &BTreeMap<&str, Vec<LastCommit<'_>>>,
    newest_ms: i64,
) -> Vec<i64> {
    let is_recent =
        |commit: &LastCommit<'_>| newest_ms.saturating_sub(commit.at_ms) < SILENCE_MIN_MS;
    let writing = by_broker.values().filter(|commits| commits.iter().any(is_recent));
    let mut times: Vec<i64> = writing.flatten().map(|commit| commit.at_ms).collect();
    times.sort_unstable();
    times
}

/// Whether most of the groups that were active at `stop_ms` kept committing.
/// If not, the topics probably had no new records.
fn most_continued(times: &[i64], stop_ms: i64) -> bool {
    let since = |from_ms: i64| times.len() - times.partition_point(|time| *time < from_ms);
    let continued = since(stop_ms.saturating_add(SILENCE_MIN_MS));
    continued * 2 > since(stop_ms.saturating_sub(TOGETHER_MS))
}

fn commits_by_broker<'a>(
    volume: &'a Volume,
    view: &'a View,
    clock: &Clock,
) -> BTreeMap<&'a str, Vec<LastCommit<'a>>> {
    let mut by_broker: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for file in &volume.groups {
        let group = file.group_id.as_str();
        if let Some(at_ms) = clock.written_ms(file.modified_ms)
            && let Some(broker) = view.coordinator(group)
        {
            by_broker.entry(broker).or_default().push(LastCommit { group, at_ms });
        }
    }
    by_broker
}

/// Well above `auto.commit.interval.ms`, because kaas does not write a commit of unchanged offsets.
const TOGETHER_MS: i64 = 60_000;
/// After a day, groups are more likely retired than stalled.
const OUTAGE_MAX_MS: i64 = 86_400_000;
