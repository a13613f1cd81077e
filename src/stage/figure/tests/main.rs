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
#[allow(dead_code, reason = "the tests of the session use the rest")]
#[path = "../../session/tests/support.rs"]
mod support;

mod chart_gaps;
mod charts;
mod drawing;
mod figures;
mod frames;
mod judge;
mod lettering;
mod marks;
mod over_time;
mod phase_names;
mod phases;
mod phrases;
mod placement;
mod placement_reasons;
mod sequences;
mod simulated_states;
mod subject;
mod sweep;
mod totals;
