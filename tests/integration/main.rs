//! All integration tests, in one binary so that they are compiled and linked once.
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
mod support;

mod activity;
mod admin_tables;
mod archives;
mod assignors;
mod assignors_random;
mod bills;
mod chart_gaps;
mod claims;
mod clients_random;
mod cluster_runs;
mod compose;
mod conclusions;
mod consumer_groups;
mod controller;
mod corpus;
mod deployment;
mod diagnose;
mod drills;
mod elections;
mod engine;
mod explore;
mod figures;
mod findings;
mod impact;
mod input;
mod inspect;
mod json;
mod kaas;
mod kaas_random;
mod kafka;
mod kafka_random;
mod kafka_recordings;
mod lab;
mod layers;
mod lessons;
mod lists;
mod localize;
mod messages;
mod offsets;
mod ownership;
mod plan;
mod plan_random;
mod playback;
mod recorded_volumes;
mod redact;
mod reference;
mod release;
mod replays;
mod rollout;
mod rules;
mod runbook;
mod scenarios;
mod session;
mod tables;
mod twins;
mod vectors;
mod volume;
mod walks;
mod walkthroughs;
mod windows;
