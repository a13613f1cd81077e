//! The entries of `--ignore` that a plan offers while the cluster is not ready, and for its conditions.

use std::collections::BTreeSet;

use orrery_model::base::collect::Collect;

use super::KafkaPlanner;
use super::availability::{self, FailureSeverity};
use super::leadership::Leadership;
use super::quorum::QuorumLoss;
use crate::detectors::kafka::replication;
use crate::evidence::replicas::{Replicas, missing};
use crate::ignore::{Field, Ignore, Subject, by_partition};
use crate::registry::{self, QUORUM_LOST};
use crate::volume::Problem;

/// It accepts only an outage that no restart avoids. The code of the outage would hide others from `guard`.
pub(super) fn too_few_replicas(topic: &str) -> Subject {
    Subject::of(Field::Topic, topic).of_kind(registry::TOO_FEW_REPLICAS)
}

pub(super) fn accepted_conditions(replicas: &Replicas, ignore: &mut Ignore) -> BTreeSet<Subject> {
    let weak = replicas.partitions.iter().filter(|one| one.in_any_restart().is_some());
    let mut all = weak.map(|one| too_few_replicas(&one.topic)).into_set();
    let codes = [
        registry::TOO_FEW_CONTROLLERS.name,
        registry::REPLICAS_LEFT.name,
        registry::VOTERS_LEFT.name,
    ];
    all.extend(codes.map(|code| Subject::of(Field::Code, code)));
    all.retain(|subject| ignore.exempt(subject));
    all
}

impl KafkaPlanner<'_> {
    /// Names the partitions among the culprits. There are none if the plan would be no go with all of them ignored.
    pub(super) fn acceptable(&self, culprits: Vec<Subject>) -> Vec<Subject> {
        if culprits.is_empty() || !self.problems.iter().any(Problem::holds_restart) {
            return culprits;
        }
        if self.needs_missing_controllers() || self.needs_missing_replicas() {
            return Vec::new();
        }
        let others =
            self.problems.iter().filter(|one| one.holds_restart() && !one.kind.lacks_replicas());
        let others = Vec::from_iter(others.flat_map(Problem::subjects));
        let partitions = replication::failing(&self.holds, &self.replicas);
        by_partition([partitions, others.clone()].concat())
            .unwrap_or_else(|| [self.holds.clone(), others].concat())
    }

    fn needs_missing_controllers(&self) -> bool {
        let loss = (self.controllers.as_ref())
            .and_then(|all| QuorumLoss::find(all, &self.steps, |_| true));
        let is_lost = self.problems.iter().any(|one| one.kind == QUORUM_LOST);
        is_lost || loss.is_some_and(|loss| loss.is_veto())
    }

    fn needs_missing_replicas(&self) -> bool {
        let partitions = self.replicas.partitions.iter();
        let stuck = Vec::from_iter(partitions.map(|one| missing(&one.row).copied().collect()));
        let mut state = Leadership::of(self.tables, &self.replicas, &stuck, usize::MAX);
        let mut failures = (self.steps.iter())
            .flat_map(|step| availability::apply(step, &mut state, &self.replicas));
        failures.any(|one| one.severity != FailureSeverity::Condition)
    }
}
