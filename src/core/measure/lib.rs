//! What a run costs its consumers, and the form in which every answer says so.
//!
//! It reads simulations and assignments, and no input from a real cluster.
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

pub mod answer;
pub mod arguments;
pub mod deployment;
pub mod experiment;
pub mod explain;
pub mod narrator;
pub mod offset_rows;
pub mod ownership;
pub mod plan;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_model::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
