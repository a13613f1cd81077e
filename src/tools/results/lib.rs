//! The result of each command as one struct. The command's JSON, the package's results and their TypeScript types are made from these.
//!
//! A fact has one field, and what is unknown is `None`. Each [`Answer`] also lays its whole result out as a document.
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

pub mod analyze;
mod answer;
mod assignment_changes;
pub mod diagnose;
pub mod diff;
pub mod drill;
mod error;
pub mod explain;
mod layout;
pub mod plan;
pub mod review;
pub mod runbook;
pub mod simulation;
mod snapshot;

/// The keys of the messages in `messages/`.
pub mod keys {
    pub(crate) use orrery_diagnose::keys::*;
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

pub use self::answer::{Answer, AnswerStep, Cost, CostColumn, CostValue, Costs, Harm};
pub use self::error::Error;
pub use self::snapshot::Snapshot;
