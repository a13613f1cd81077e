//! The Prove view: invariants and claims.

pub mod claims;
pub mod model;
pub mod prove;
