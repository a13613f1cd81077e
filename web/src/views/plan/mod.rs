//! The Compare view: differences and rollout plans.

pub mod compare;
pub mod model;
