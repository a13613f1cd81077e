//! What to do about the changes.

pub mod gated;
pub mod offsets;
pub mod sides;
