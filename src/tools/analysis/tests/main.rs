//! The tests of `orrery-analysis`, in one binary so that they are linked once.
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

mod admin_tables;
mod assignors;
mod conclusions;
mod gates;
mod plan;
mod plan_random;
mod recorded_volumes;
mod redact;
mod rollout;
mod samples;
mod volume;
