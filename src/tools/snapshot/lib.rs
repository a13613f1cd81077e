//! Opens the snapshot of a real cluster as a session, and takes a snapshot of a simulated one.

mod simulated;
mod tables;

pub use self::simulated::{Check, VolumeSnapshot};
pub use self::tables::{TABLE_CONSUMERS_MAX, session_of_tables};
