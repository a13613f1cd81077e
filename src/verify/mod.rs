//! Checks kaas' invariants over every order of events in a small cluster.
//!
//! `model` is the transition relation, [`invariant`] judges one transition, and [`explore`] searches.
//! Each imports only from those before it.

pub mod explore;
pub mod invariant;
mod model;
