//! The tests of `orrery-model`, in one binary so that they are linked once.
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

mod assignors;
mod assignors_random;
mod bills;
mod clients;
mod clients_random;
mod cluster_runs;
mod consumer_groups;
mod controller;
mod coordination;
mod design;
mod elections;
mod engine;
mod impact;
mod json;
mod kaas;
mod kaas_random;
mod kafka;
mod kafka_random;
mod kafka_recordings;
mod layers;
mod oracle;
mod proposals;
mod routing;
mod rules;
mod twins;
mod vectors;
mod windows;
