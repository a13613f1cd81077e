//! The results as a whole.
#![allow(clippy::string_slice, clippy::unwrap_used, reason = "tests fail by panicking")]

mod types;
