//! The tests that cross crates. Each crate has its own in `src/LAYER/NAME/tests`.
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

#[path = "../../fuzz/properties.rs"]
mod properties;
#[path = "../../src/tools/analysis/tests/samples.rs"]
mod samples;

mod corpus;
mod facts;
mod findings;
mod lessons;
mod library;
mod localize;
mod messages;
mod seeds;
mod tally;
mod walkthroughs;
mod written_steps;
