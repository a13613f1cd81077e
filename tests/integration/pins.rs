//! The tests that need the feature `released`. They have their own binary, because the quick test builds without it.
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

mod messages;
#[allow(deprecated, reason = "programs written against a release")]
mod release;
