//! The Snapshot view: the findings about a volume.

pub mod sentences;
pub mod snapshot;
