//! The figures of snapshots, logs, plans and design reviews, and the slides that show any figure.
//!
//! They are drawn with the shapes of the crate `figure`. They have a crate of their own, so that the checks compile without any.
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

pub mod blockage;
pub mod copies;
pub mod described;
pub mod incident;
pub mod lookup;
pub mod overview;
pub mod plan;
pub mod review;
pub mod walkthrough;

/// The keys of the messages in `messages/`.
pub mod keys {
    pub(crate) use orrery_figure::keys::*;
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
