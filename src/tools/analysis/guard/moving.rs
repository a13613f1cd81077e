//! Finds the kaas groups that the step would move while they may be committing. Such a move can lose offsets.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::collect::Collect;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Behaviour;

use super::copy::ClusterCopy;
use super::groups::committed_since;
use super::step::Step;
use crate::detectors::kaas::names::upgrade_warning;
use crate::detectors::kaas::transactions::staged_offsets;
use crate::evidence::clock::{COMMIT_MS_MAX, Clock};
use crate::ignore::{Ignore, Subject};
use crate::plan::{PlanStart, exposed_by};
use crate::problem::{Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed_groups;
use crate::{keys, registry};

#[derive(Default)]
pub(super) struct MoveWatch {
    pub step: Step,
    /// The groups that the step would move. `None` stands for all.
    moving: Option<BTreeSet<String>>,
    /// When each group's file last changed, by the guard's own clock, which holds even if that of the volume is wrong.
    changed_ms: BTreeMap<String, u64>,
    first_ms: Option<u64>,
    /// Those of the last snapshot.
    staged_offsets: Vec<(String, String)>,
    /// The groups that the user has been told of.
    named: BTreeSet<String>,
}

impl MoveWatch {
    pub fn record(&mut self, previous: Option<&ClusterCopy>, copy: &ClusterCopy) {
        self.first_ms.get_or_insert(copy.ended_ms);
        let changed = previous.into_iter().flat_map(|previous| committed_since(previous, copy));
        self.changed_ms.extend(changed.map(|id| (id.clone(), copy.ended_ms)));
        let staged = (copy.volume())
            .map(|volume| staged_offsets(volume, &Clock::of(volume, copy.extras.time)));
        let former = std::mem::replace(&mut self.staged_offsets, staged.unwrap_or_default());
        if former != self.staged_offsets
            || previous.is_none_or(|previous| !has_same_placement(previous, copy))
        {
            self.moving = self.moving_groups(copy);
        }
    }

    /// What keeps the step from running after the snapshot that was recorded last.
    pub fn problem(&self, copy: &ClusterCopy, ignore: &mut Ignore) -> Option<Problem> {
        let volume = copy.volume()?;
        let is_recent = |ms: u64| copy.ended_ms.saturating_sub(ms) < COMMIT_MS_MAX;
        let clock = Clock::of(volume, copy.extras.time);
        let by_file = clock.committing(volume).filter(|_| self.first_ms.is_none_or(is_recent));
        let seen = self.changed_ms.iter().filter(|(_, ms)| is_recent(**ms));
        let staging = self.staged_offsets.iter().map(|(_, group)| group.clone());
        let groups = by_file
            .chain(seen.map(|(id, _)| id.clone()))
            .chain(staging)
            // The hash of a name that may be escaped does not tell where its group is.
            .filter(|id| {
                self.moving.as_ref().is_none_or(|ids| ids.contains(id))
                    || volume.file_of(id).is_some_and(|file| file.is_ambiguous)
            })
            .filter(|id| !ignore.exempt(&Subject::at_risk(id)));
        let groups = groups.into_set();
        let mut problem =
            Problem::of(registry::OFFSETS_AT_RISK, Standing::Risked, keys::GUARD_STILL_RUNNING)
                .with("items", listed_groups(&groups)?)
                .in_version(volume.version)
                .repaired_by([Remedy::StopRunning(&groups).step()]);
        problem.groups = Vec::from_iter(groups);
        Some(problem)
    }

    /// Names all groups to stop, unless the user has been told of each.
    pub fn take_notice(&mut self, problem: &Problem) -> Option<Message> {
        let groups = &problem.groups.iter().cloned().into_set();
        if groups.is_subset(&self.named) {
            return None;
        }
        self.named.extend(groups.iter().cloned());
        let why = match self.step {
            _ if self.moving.is_some() => "known",
            Step::Scale { is_installed_chart: false, .. } => "chart",
            _ => "unknown",
        };
        let items = Vec::from_iter(groups.iter().map(|id| quoted(id))).join(", ");
        Some(
            (problem.facts().version.select(Behaviour::LoadsOnUse, keys::GUARD_STOP_CONSUMERS))
                .with("items", items)
                .with("why", why),
        )
    }

    /// Names the groups whose offsets the step hides if it is an upgrade. A step whose moves are known is none.
    pub fn upgrade_warning(&self, copy: &ClusterCopy, ignore: &Ignore) -> Option<Message> {
        let volume = copy.volume().filter(|_| self.moving.is_none())?;
        let ids = volume.hidden_by_upgrade().map(|file| &*file.group_id);
        upgrade_warning(
            ids.filter(|id| {
                !ignore.covers(&Subject::of_group(id, registry::UPGRADE_HIDES_OFFSETS))
            }),
        )
    }

    fn moving_groups(&self, copy: &ClusterCopy) -> Option<BTreeSet<String>> {
        let changes = self.step.changes(copy)?;
        let start = PlanStart::without_problems(copy.snapshot())?;
        Some(exposed_by(&start, &changes).ok()?.into_iter().into_set())
    }
}

/// Whether two snapshots have the same assignment, and the same groups with the same stamps.
fn has_same_placement(one: &ClusterCopy, other: &ClusterCopy) -> bool {
    one.volume().zip(other.volume()).is_none_or(|(one, other)| {
        let [old, new] = [one, other].map(|volume| {
            volume
                .groups
                .iter()
                .map(|file| (&file.group_id, file.content.loaded().map(|file| file.fence)))
        });
        one.assignment == other.assignment && one.version == other.version && old.eq(new)
    })
}
