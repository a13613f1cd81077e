//! Reads user input: archives and volume snapshots, under one read policy.

pub mod archive;
pub mod detect;
pub mod policy;
pub mod volume;
