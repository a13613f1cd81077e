//! Marks a very high generation as unexplained, if the log is too short to show how fast it rises.

use super::common::at_high_generation;
use crate::group::{Cluster, Group};
use crate::remark_kind::Unexplained;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    group.remark(Unexplained::Generation, &at_high_generation(group, cluster));
}
