//! Conversions between the typed facts and the released types, which cannot grow.
#![expect(
    clippy::disallowed_fields,
    reason = "a released type has some facts only in its messages"
)]

pub(crate) mod commands;
pub(crate) mod findings;

pub(crate) mod moves;

pub(crate) mod tables_diff;
pub(crate) mod verdict;
pub(crate) mod volume_diff;
