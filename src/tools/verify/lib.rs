//! Checks kaas' invariants over every order of events in a small cluster.
//!
//! `model` is the transition relation, [`invariant`] judges one transition, and [`explore`] searches.
//! Each imports only from those before it.
//!
//! They do not use `Simulation`, except to check the scenarios that they export. `offsets` is a second search,
//! of the full simulation, for the guarantees about committed offsets.

pub mod counterexample;
pub mod explore;
pub mod invariant;
pub mod matrix;
mod model;
pub mod offsets;
pub mod search;
pub mod sequence;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
