//! The details that follow the answer of a result.

pub mod diff;
pub mod findings;
pub mod kaas;
pub mod kafka;
pub mod plan;
pub mod report;
