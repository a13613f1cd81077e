//! The tests of `orrery-figure`, in one binary so that they are linked once.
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

#[path = "../../session/tests/actions.rs"]
mod actions;
#[path = "../../../tools/analysis/tests/samples.rs"]
mod samples;
#[allow(dead_code, reason = "the tests of the session use the rest")]
#[path = "../../session/tests/support.rs"]
mod support;

mod chart_gaps;
mod charts;
mod copies;
mod decisions;
mod drawing;
mod event_orders;
mod figures;
mod frames;
mod group;
mod incident;
mod judge;
mod lettering;
mod marks;
mod over_time;
mod overview;
mod phase_names;
mod phases;
mod phrases;
mod placement;
mod proportions;
mod review;
mod sequences;
mod slides;
mod subject;
mod sweep;
mod totals;
mod truth;
