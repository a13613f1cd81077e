//! Questions about a cluster or a volume: findings, differences and plans.
//!
//! It does not read logs or keep a document, and draws nothing.
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

pub mod assessment;
pub mod assignors;
pub mod compose;
pub mod detectors;
pub mod difference;
pub mod evidence;
pub mod guard;
pub mod ignore;
pub mod judge;
pub mod overview;
pub mod plan;
pub mod problem;
pub mod redact;
pub mod registry;
pub mod remedy;
pub mod tables;
pub mod volume;
pub mod wording;

/// Two cluster states by broker: groups per coordinator before and after, and the causes of the moves.
pub mod comparison {
    pub use crate::evidence::changes::sides::{
        BrokerComparison, BrokerStatus, Comparison, GroupComparison, Load, Location,
        OwnershipSource, Side,
    };
}

/// The keys of the messages in `messages/`.
pub mod keys {
    pub(crate) use orrery_input::keys::*;
    pub(crate) use orrery_measure::keys::*;
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_model::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}
