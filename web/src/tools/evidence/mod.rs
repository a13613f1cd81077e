//! What the user has opened of a real cluster, and its analysis.

pub mod copy;
pub mod diagnosis;
pub mod logs;
pub mod tables;
pub mod volume;
