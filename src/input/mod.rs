//! What users bring: archives and volumes.

pub mod archive;
