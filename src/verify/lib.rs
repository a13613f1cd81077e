//! Checks kaas' invariants over every order of events in a small cluster.
//!
//! `model` is the transition relation, [`invariant`] judges one transition, and [`explore`] searches.
//! Each imports only from those before it.
//!
//! They do not use `Simulation`, except to check the scenarios that they export. `offsets` is a second search,
//! of the full simulation, for the guarantees about committed offsets.

#[doc(hidden)]
pub mod counterexample;
pub mod explore;
pub mod invariant;
mod model;
#[doc(hidden)]
pub mod offsets;
#[doc(hidden)]
pub mod search;
#[doc(hidden)]
pub mod sequence;

/// The keys of the messages in `messages/`.
#[doc(hidden)]
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
