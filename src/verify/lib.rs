//! Checks kaas' invariants over every order of events in a small cluster.
//!
//! `model` is the transition relation, [`invariant`] judges one transition, and [`explore`] searches.
//! Each imports only from those before it.
//!
//! It does not use `Simulation`, except to check the scenarios that it exports.

pub mod explore;
pub mod invariant;
mod model;

/// The keys of the messages in `messages/`.
#[doc(hidden)]
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
