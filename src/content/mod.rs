//! Lessons and claims, with their data.

pub mod claim;
pub mod lesson;
