//! The tests of `orrery-session`, in one binary so that they are linked once.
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

#[allow(dead_code, reason = "the tests of the figures use the rest")]
#[path = "../../figure/tests/phrases.rs"]
mod phrases;
#[path = "../../figure/tests/sequences.rs"]
mod sequences;
#[allow(dead_code, reason = "the tests of the figures use the rest")]
#[path = "../../figure/tests/simulated_states.rs"]
mod simulated_states;

mod actions;
mod activity;
mod answer_judge;
mod answers;
mod causes;
mod commits;
mod compose;
mod consumer_protocol;
mod contrast;
mod contrast_judge;
mod editing;
mod experiments;
mod exposure;
mod incidents;
mod inspect;
mod journeys;
mod pace;
mod phases;
mod playing;
mod ranking;
mod reason_judge;
mod reasons;
mod recorded;
mod saving;
mod scripted;
mod story;
mod support;
mod versions;
mod wrong_offsets;
