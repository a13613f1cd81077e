//! The checks that find problems in the evidence.

pub(crate) mod changes;
pub(crate) mod kaas;
pub(crate) mod kafka;
