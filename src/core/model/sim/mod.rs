//! The simulation engine.
//!
//! A [`Simulation`] joins the brokers of either system, simulated clients and the network between
//! them. A [`History`] adds undo, redo, seek and branch. Everything that runs a cluster over time
//! calls these two.

mod command;
mod history;
mod network;
mod runner;
mod simulation;
mod snapshot;
mod system;

pub use command::{Command, ScriptedRequest};
pub use history::{History, Replay};
pub use network::{Exchange, SentRequest};
pub use runner::Progress;
pub use runner::{Reporting, Uninterrupted, complete};
pub use simulation::{DeadlineSource, NextDeadline, Retention, Simulation};
pub use simulation::{Observer, Output};
pub use snapshot::{BrokerSnapshot, ClientSnapshot, GroupSnapshot, Snapshot};
pub use system::{Setup, System};
