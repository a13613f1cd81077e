//! Predicts which groups the controller's next recompute moves if nothing else changes.

use std::ops::Range;
use std::sync::Arc;

use orrery_input::volume::Volume;
use orrery_measure::answer::{Command, Step};
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::{Assignment, Health};
use orrery_model::kaas::controller::{Inputs, recompute, rows};
use orrery_model::kaas::movement::{Move, moves};
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;

use super::Problem;
use crate::detectors::kaas::counts::distinct_brokers;
use crate::evidence::groups::Group;
use crate::keys;
use crate::redact::Redaction;
use crate::volume::report::LazyReport;
use crate::wording::{NAMES_MAX, listing};

/// The moves of this many groups are forecast.
const FORECASTS_MAX: usize = 50;

/// Returns the moves that the next recompute causes for a range of groups, in id order. Groups are
/// independent, so a caller can work in batches.
///
/// A volume does not record broker memory. This assumes that each pinned group is reported by its
/// broker, if that broker is running, and that no other group is reported.
#[must_use]
pub fn next_recompute(volume: &Volume, analyzed: &LazyReport, range: Range<usize>) -> Vec<Move> {
    let (Some(view), Some(known)) = (analyzed.view.as_deref(), analyzed.groups.get(range)) else {
        return Vec::new();
    };
    let groups: Vec<Group<'_>> = known.iter().map(|group| group.resolve(volume)).collect();
    let next = recomputed(view, &groups);
    let ids: Vec<Arc<str>> = groups.iter().map(|group| Arc::from(group.id)).collect();
    moves(Some(view), Some(&next), &ids)
}

/// The groups that have a coordinator and that the next recompute can move, if they are known.
#[derive(Debug)]
pub struct RecomputeForecast(Option<Vec<String>>);

impl RecomputeForecast {
    #[must_use]
    pub fn of(volume: &Volume, analyzed: &LazyReport) -> Self {
        Self(displaced(volume, analyzed))
    }

    /// A finding's steps, with the groups that they move.
    #[must_use]
    pub fn steps(&self, finding: &Problem) -> Vec<Step> {
        self.named_in(finding.steps())
    }

    pub(crate) fn redacted(mut self, redaction: Option<&Redaction>) -> Self {
        if let Some(redaction) = redaction {
            self.0.iter_mut().flatten().for_each(|id| redaction.replace(id));
        }
        self
    }

    /// Adds the groups, and a sentence on them, to the step that forces a recompute.
    pub(crate) fn named_in(&self, mut steps: Vec<Step>) -> Vec<Step> {
        if let Some(step) = steps.iter_mut().find(|step| step.command == Some(Command::Recompute)) {
            step.notes.extend(
                self.0.as_ref().map_or(Some(keys::STEP_MOVES_UNKNOWN.into()), |ids| {
                    listing(keys::STEP_MOVES, ids)
                }),
            );
            step.groups = self.0.clone().unwrap_or_default();
            step.names_groups = step.groups.len() <= NAMES_MAX;
        }
        steps
    }
}

/// Whether a recompute assigns other brokers to hashes, because it drops a repeated broker.
pub(crate) fn rehashes(view: &View) -> bool {
    distinct_brokers(view).len() < view.assignment().brokers.len()
}

/// Whether a recompute can move a group away from a coordinator that serves it. `pins` are the
/// brokers of its first and its last entry.
pub(crate) fn can_displace(view: &View, pins: Option<[&str; 2]>, rehashes: bool) -> bool {
    let Some([first, last]) = pins else {
        return rehashes;
    };
    match view.health(first) {
        Some(Health::Alive) => first != last,
        health => health == Some(Health::Draining),
    }
}

/// Only the first candidates are forecast, so a long list is an upper bound.
fn displaced(volume: &Volume, analyzed: &LazyReport) -> Option<Vec<String>> {
    let view = analyzed.view.as_deref()?;
    let old = view.assignment();
    let rehashes = rehashes(view);
    let broker = |at| Some(&*old.consumer_groups.get(usize_of(at))?.broker);
    let mut ids = Vec::new();
    let mut forecasts = 0..FORECASTS_MAX;
    for (at, group) in analyzed.groups.iter().enumerate() {
        let pins = match group.entries {
            Some(pins) => Some([broker(pins.first)?, broker(pins.last)?]),
            None => None,
        };
        let is_candidate = can_displace(view, pins, rehashes);
        let moves = |_| !next_recompute(volume, analyzed, at..at + 1).is_empty();
        if is_candidate && forecasts.next().is_none_or(moves) {
            ids.push(group.resolve(volume).id.to_owned());
        }
    }
    (!rehashes || volume.has_all_groups()).then_some(ids)
}

fn recomputed(view: &View, groups: &[Group<'_>]) -> View {
    let old = view.assignment();
    let rules = Rules::default();
    let with = |health: Option<Health>| {
        let rows = old.brokers.iter();
        let ids = rows.map(|row| row.id.as_str());
        let ids = ids.filter(|id| health.is_none() || view.health(id) == health);
        ids.map(Arc::from).into_set()
    };
    let (alive, draining) = (with(Some(Health::Alive)), with(Some(Health::Draining)));
    let entry = |at| old.consumer_groups.get(usize_of(at));
    let entries = groups.iter().filter_map(|group| group.entries);
    let reported = entries.clone().filter_map(|entries| entry(entries.first));
    let reported = reported.filter(|entry| view.serves(&entry.broker));
    // With duplicate entries the controller uses the last and brokers use the first.
    let previous = entries.filter_map(|entries| entry(entries.last));
    let inputs = Inputs {
        previous: Some(&Assignment {
            consumer_groups: previous.cloned().collect(),
            ..Assignment::default()
        }),
        rows: rows(&with(None), &alive, &draining, Some(old), &old.generated_at, &rules),
        reported: reported.map(|entry| entry.group_id.clone()).into_set(),
        partitions: Vec::new(),
        controller_epoch: old.controller_epoch,
        version: old.assignment_version.saturating_add(1),
        generated_at: old.generated_at.clone(),
        controller: old.controller.clone(),
    };
    View::new(Arc::new(recompute(inputs, &rules).assignment), &rules)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::volume::report::Analysis;
    use orrery_input::volume::{File, FileKind};

    /// The moves of all groups, computed `batch` groups at a time.
    fn all_moves(volume: &Volume, batch: usize) -> Vec<Move> {
        let mut analysis = Analysis::new(volume);
        while analysis.step(volume) {}
        let analyzed = analysis.finish(volume);
        let starts = (0..analyzed.len()).step_by(batch);
        let ranges = starts.map(|start| start..analyzed.len().min(start + batch));
        let moves = ranges.flat_map(|range| next_recompute(volume, &analyzed, range));
        moves.collect()
    }

    #[test]
    fn groups_leave_unavailable_brokers_and_follow_their_last_entry() {
        let text = r#"{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b-0",
            "brokers":[{"id":"b-0","health":"alive","lastSeen":"t"},{"id":"b-1","health":"draining","lastSeen":"t"},
                {"id":"b-2","health":"dead","lastSeen":"t"}],
            "partitions":[],
            "consumerGroups":[{"groupId":"stays","broker":"b-0","epoch":1},{"groupId":"drains","broker":"b-1","epoch":1},
                {"groupId":"dead","broker":"b-2","epoch":1},{"groupId":"no-row","broker":"b-9","epoch":1},
                {"groupId":"twice","broker":"b-1","epoch":1},{"groupId":"twice","broker":"b-0","epoch":2}]}"#;
        let file = |path: &str, text: &str| File {
            path: path.to_owned(),
            kind: FileKind::File,
            text: Some(text.to_owned()),
            problem: None,
            ..File::default()
        };
        let volume = Volume::read(vec![
            file("assignment.json", text),
            file("__consumer_offsets/quiet.json", "{}"),
        ]);
        assert_eq!(all_moves(&volume, 2), all_moves(&volume, 100));
        let moved: Vec<_> = all_moves(&volume, 100)
            .iter()
            .map(|moved| (moved.group_id.to_string(), moved.from.clone(), moved.to.clone()))
            .collect();
        let to_alive = |group: &str, from: &str| {
            (group.to_owned(), Some(Arc::from(from)), Some(Arc::from("b-0")))
        };
        assert_eq!(
            moved,
            [
                to_alive("dead", "b-2"),
                to_alive("drains", "b-1"),
                to_alive("no-row", "b-9"),
                to_alive("twice", "b-1"),
            ]
        );
        assert_eq!(all_moves(&Volume::default(), 1), []);
    }
}
