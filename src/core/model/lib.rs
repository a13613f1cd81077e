//! The brokers of kaas and of Apache Kafka, their clients, and the engine that simulates them.
//!
//! It has no clock, randomness or I/O, and does not know the scenario format or any front end.
//! A module imports only from the rows above it:
//!
//! | Modules | Content |
//! |---|---|
//! | [`base`] | Virtual time, hashes, limits, JSON with positions, messages |
//! | [`protocol`] | Requests, responses, error codes, events, timers and rule ids |
//! | [`assignor`] | The range, round-robin, sticky and uniform assignors |
//! | [`kaas`], [`kafka`], [`client`] | The two systems, and simulated consumers and producers |
//! | [`sim`] | `Simulation` and `History` |

pub mod assignor;
pub mod base;
pub mod client;
pub mod kaas;
pub mod kafka;
pub mod protocol;
pub mod sim;

/// The keys of the messages in `messages/`.
pub mod keys {
    use crate::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
