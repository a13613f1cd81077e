//! The tests of `orrery-review`, in one binary so that they are linked once.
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

#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/session/tests/recorded.rs"]
mod recorded;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/session/tests/support.rs"]
mod support;

mod review;
mod timers;
