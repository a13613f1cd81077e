//! The tests of `orrery-measure`, in one binary so that they are linked once.
#![allow(
    clippy::as_conversions,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::string_slice,
    clippy::unreachable,
    clippy::unwrap_used,
    reason = "tests read files and fail by panicking"
)]

mod deployment;
mod fields;
mod lost_records;
mod ownership;
mod recorded_deployments;
mod schedules;
