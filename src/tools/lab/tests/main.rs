//! The lab, driven with bytes and virtual time. The tests in tests/node/lab use real sockets.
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

mod drills;
mod elections;
mod evidence;
mod failover;
mod frames;
mod network;
mod records;
mod replay;
mod service;
mod verdict;
mod wire;
