//! The tests of `orrery-pictures`, in one binary so that they are linked once.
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
#[path = "../../../stage/figure/tests/charts.rs"]
mod charts;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/figure/tests/drawing.rs"]
mod drawing;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/figure/tests/judge.rs"]
mod judge;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/figure/tests/lettering.rs"]
mod lettering;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/figure/tests/phrases.rs"]
mod phrases;
#[path = "../../analysis/tests/samples.rs"]
mod samples;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/figure/tests/sequences.rs"]
mod sequences;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/figure/tests/simulated_states.rs"]
mod simulated_states;
#[allow(dead_code, unused_imports, reason = "the tests of the stage use the rest")]
#[path = "../../../stage/session/tests/support.rs"]
mod support;

mod copies;
mod event_orders;
mod group;
mod incident;
mod overview;
mod plans;
mod proportions;
mod review;
mod slides;
