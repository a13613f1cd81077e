//! What changed between two copies. Nothing here judges a change.

pub mod offsets;
pub mod progress;
pub mod sides;
pub mod tables;
pub mod volumes;
