//! Names that programs written against a release use.

pub use crate::diagnose::{self, incident};
