//! The Lessons view.

pub mod lessons;
pub mod model;
