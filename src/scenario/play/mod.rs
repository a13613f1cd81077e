//! Runs scenarios on the simulation engine.
//!
//! `apply` is the only place that turns a step into a command. `player` feeds a whole scenario to a
//! simulation while the assertions (`run`) or the recorder observe it.

mod apply;
mod changes;
mod compare;
mod event_log;
mod interpreter;
mod mismatch;
mod playback;
mod player;
mod query;
mod record;
mod recorder;
mod report;
mod resolve;
mod run;
pub mod session;
mod translate;

pub use crate::sim::{
    BrokerSnapshot as BrokerAt, ClientSnapshot as ClientAt, GroupSnapshot as GroupAt,
    Snapshot as Picture,
};
pub use compare::{Heard, Twins, heard, twins};
pub use interpreter::{Live, LiveError};
pub use playback::{Film, Frame, PLAYED_ON_MS, Parting, Stride};
pub use record::record;
pub use report::{Failure, Outcome, RunReport, total, total_of};
pub use run::run;
pub use session::{answer, posted, request};
pub use translate::{ELECTED_AFTER_MS, Twin, twin};
