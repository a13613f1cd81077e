//! Items that programs written against a release import from [`crate::analysis`].

pub use crate::diagnose::{self, incident};
