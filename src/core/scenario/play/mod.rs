//! Runs scenarios on the simulation engine.
//!
//! `apply` is the only place that turns a step into a command. `player` feeds a whole scenario to a
//! simulation while the assertions (`run`) or the recorder observe it.

mod apply;
mod changes;
mod compare;
mod event_log;
pub(crate) mod failover;
mod interpreter;
mod journal;
mod mismatch;
mod playback;
mod player;
mod query;
mod record;
mod recorder;
mod report;
mod resolve;
mod run;
pub mod state;
pub mod summary;
mod translate;

pub use compare::{ResponseCounts, SystemComparison, compare_systems, response_counts};
pub use failover::NoFailover;
pub use interpreter::{ClusterAnswer, Interpreter, RunError};
pub use playback::is_successful_heartbeat;
pub use playback::{AssignmentChange, Divergence, Frame, Playback, SETTLE_MS, Stride};
pub use record::record;
pub use report::{Failure, Outcome, RunReport, total, total_of};
pub use run::run;
pub use run::{RunOptions, run_to_end, run_with};
pub use translate::equivalent_step;
pub use translate::{ELECTED_AFTER_MS, Translation, translate};
