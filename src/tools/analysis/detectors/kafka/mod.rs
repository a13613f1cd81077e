//! The detectors for one snapshot of Apache Kafka.

pub(crate) mod checks;
pub(crate) mod controllers;
pub(crate) mod lag;
pub(crate) mod lag_limit;
pub(crate) mod replication;
pub(crate) mod settings;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::sort::Sort;

use crate::evidence::replicas::Replicas;
use crate::ignore::Ignore;
use crate::problem::Problem;

/// What the detectors read.
#[derive(Clone, Copy)]
pub struct Input<'a> {
    pub whole: &'a Tables,
    /// The tables without the exempt groups and topics.
    pub judged: &'a Tables,
    pub extras: &'a Extras,
    pub replicas: &'a Replicas,
}

/// A detector whose problem covers several subjects leaves out the exempt ones itself.
const DETECTORS: &[fn(Input<'_>, &mut Ignore) -> Vec<Problem>] = &[
    replication::of_offsets,
    checks::of_coordinators,
    checks::of_groups,
    replication::of_topics,
    controllers::findings,
    settings::of_shorter_retention,
    settings::findings,
    lag::states,
];

/// The problems that are not exempt, worst first.
pub fn all(input: Input<'_>, ignore: &mut Ignore) -> Vec<Problem> {
    let mut all = Vec::from_iter(DETECTORS.iter().flat_map(|detect| detect(input, ignore)));
    all.retain(|problem| ignore.is_empty() || !ignore.exempt_all(&problem.subjects()));
    all.order_by_cached_key(|problem| problem.kind.id);
    all
}
