//! The entries of `--ignore` that a plan offers while the cluster is not ready, and for its conditions.

use std::collections::BTreeSet;

use super::KafkaPlanner;
use super::availability::{self, FailureSeverity};
use super::leadership::Leadership;
use super::quorum::QuorumLoss;
use crate::detectors::kafka::replication;
use crate::evidence::replicas::{Replicas, missing};
use crate::ignore::{Field, Ignore, Subject, by_partition};
use crate::registry::{self, QUORUM_LOST};
use crate::volume::Problem;

/// These two codes accept only an outage that no restart avoids. The codes of the outages would hide others from `guard`.
pub(super) const TOO_FEW_CONTROLLERS: &str = "too-few-controllers";
const TOO_FEW_REPLICAS: &str = "too-few-replicas";

pub(super) fn too_few_replicas(topic: &str) -> Subject {
    Subject::of(Field::Topic, topic).with(Field::Code, TOO_FEW_REPLICAS)
}

pub(super) fn accepted_conditions(replicas: &Replicas, ignore: &mut Ignore) -> BTreeSet<Subject> {
    let weak = replicas
        .partitions
        .iter()
        .filter(|one| one.in_any_restart().is_some());
    let mut all = BTreeSet::from_iter(weak.map(|one| too_few_replicas(&one.topic)));
    let codes = [
        TOO_FEW_CONTROLLERS,
        registry::REPLICAS_LEFT.name,
        registry::VOTERS_LEFT.name,
    ];
    all.extend(codes.map(|code| Subject::of(Field::Code, code)));
    all.retain(|subject| ignore.exempt(subject));
    all
}

impl KafkaPlanner<'_> {
    /// What keeps a restart from beginning. Empty if the plan would be no go with all of it ignored.
    pub(super) fn acceptable_holds(&self) -> Vec<Subject> {
        if self.hold().is_none()
            || self.needs_missing_controllers()
            || self.needs_missing_replicas()
        {
            return Vec::new();
        }
        let findings = self.controller_findings.iter().chain(&self.reassignment);
        let others = Vec::from_iter(findings.flat_map(Problem::subjects));
        let partitions = replication::failing(&self.holds, &self.replicas);
        by_partition([partitions, others.clone()].concat())
            .unwrap_or_else(|| [self.holds.clone(), others].concat())
    }

    fn needs_missing_controllers(&self) -> bool {
        let loss = (self.controllers.as_ref())
            .and_then(|all| QuorumLoss::find(all, &self.steps, |_| true));
        let is_lost = self
            .controller_findings
            .iter()
            .any(|one| one.kind == QUORUM_LOST);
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
