//! Checks the user's statement that the consumers of the groups that the step would move are stopped.
//!
//! The words of the step say which groups those are, if they name pods of kaas or change only `broker.replicaCount`.
//! Any other step may move every group.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::num::NonZeroU32;

use orrery_input::copy::Source;

use super::copy::ClusterCopy;
use crate::difference::meaning::worse::problem::{Fault, Problem, Status};
use crate::ignore::Ignore;
use crate::plan::{BrokerSelection, Change, PlanStart, ShutdownMode, VolumeHealth, exposed_by};

pub(super) struct StoppedConsumers {
    step: Vec<String>,
    /// `None` stands for all groups.
    moving: OnceCell<Option<BTreeSet<String>>>,
}

impl StoppedConsumers {
    pub const fn before(step: Vec<String>) -> Self {
        Self {
            step,
            moving: OnceCell::new(),
        }
    }

    /// The problem if the step would move any of the `running` groups.
    pub fn refuted_by(
        &self,
        mut running: BTreeSet<String>,
        copy: &ClusterCopy,
        ignore: &Ignore,
    ) -> Option<Problem> {
        running.retain(|id| {
            let moving = self.moving.get_or_init(|| self.moving_groups(copy));
            moving.as_ref().is_none_or(|ids| ids.contains(id))
                && !ignore.covers(&Fault::subject_of_running(id))
        });
        (!running.is_empty()).then(|| Problem::new(Status::Worse, Fault::StillRunning(running)))
    }

    fn moving_groups(&self, copy: &ClusterCopy) -> Option<BTreeSet<String>> {
        let start = PlanStart::of_copy(copy.volume()?, &copy.extras, VolumeHealth::default())?;
        let brokers = Vec::from_iter(
            start
                .assignment
                .brokers
                .iter()
                .map(|row| row.id.to_string()),
        );
        let changes = self
            .scaling(&brokers)
            .or_else(|| self.restart(&brokers, copy.extras.source.as_ref()?))?;
        Some(exposed_by(&start, &changes).ok()?.into_iter().collect())
    }

    fn scaling(&self, brokers: &[String]) -> Option<Vec<Change>> {
        let changes_values = |word: &&String| {
            ["--set", "-f", "--values", "--version"]
                .iter()
                .any(|option| word.starts_with(option))
        };
        if self.step.iter().filter(changes_values).count() != 1
            || !self.step.iter().any(|word| word == "--reuse-values")
        {
            return None;
        }
        let mut counts = self
            .step
            .iter()
            .filter_map(|word| word.strip_prefix("broker.replicaCount="));
        let count = usize::from(counts.next_back()?.parse::<u8>().ok()?);
        let id = |ordinal| format!("kaas-{ordinal}");
        let added = (brokers.len()..count).map(|ordinal| Change::Add { add: id(ordinal) });
        let removed = (count..brokers.len()).rev().map(|ordinal| Change::Remove {
            remove: id(ordinal),
        });
        Some(Vec::from_iter(added.chain(removed))).filter(|changes| !changes.is_empty())
    }

    fn restart(&self, brokers: &[String], source: &Source) -> Option<Vec<Change>> {
        let Source::Kaas {
            stateful_set,
            release,
            ..
        } = source
        else {
            return None;
        };
        let set = stateful_set
            .clone()
            .unwrap_or_else(|| format!("{release}-kaas"));
        let is_named = |id: &&String| {
            let pod = id.replacen("kaas", &set, 1);
            self.step
                .iter()
                .any(|word| word.rsplit('/').next() == Some(&pod))
        };
        let named = Vec::from_iter(brokers.iter().filter(is_named).cloned());
        Some(vec![Change::Restart {
            batch: NonZeroU32::new(named.len().try_into().ok()?)?,
            restart: BrokerSelection::These(named),
            how: ShutdownMode::default(),
        }])
    }
}
