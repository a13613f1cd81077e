//! The causes of consumer-group incidents, their remedies, and replays that reproduce them.
//!
//! Diagnoses, the runbook and drills all use this catalogue. Its texts are in `causes.ftl`.
//!
//! ```
//! use orrery_diagnose::incident::{Cause, Facts, replay};
//!
//! let facts = Facts { max_poll_interval_ms: Some(30_000), ..Facts::default() };
//! let replay = replay(Cause::PollTimeout, &facts).unwrap();
//! assert!(replay.reproduced);
//! assert!(replay.fixed.unwrap().resolved);
//! ```

mod action;
mod advice;
mod catalogue;
mod cause;
mod comparison;
mod expectation;
mod facts;
mod faults;
mod fix;
mod instruction;
mod measured;
mod parameters;
mod procedures;
mod replay;
mod run;
mod script;

pub use orrery_input::log::ClientLibrary;

pub(crate) use self::action::Action;
pub(crate) use self::advice::{Advice, about};
pub(crate) use self::catalogue::{Case, Ending, STATEMENTS};
pub use self::measured::{FixedReplay, Measures, Replay, replay};
pub use advice::advice;
pub use procedures::{heading, procedures, steps_of_entry};

pub use cause::Cause;
pub use facts::{Detail, Facts, Protocol};
pub use fix::Fix;
pub use parameters::Incident;
pub(crate) use replay::{FixEffect, introduction};
pub use replay::{FixTrial, Reproduction};
pub use run::{Run, timer};
pub use script::FAULT_AT;
