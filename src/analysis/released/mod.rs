//! Conversions between the typed facts and the released types, which cannot grow.

mod findings;
pub(crate) mod moves;
mod plan;
pub(crate) mod tables_diff;
pub(crate) mod volume_diff;
