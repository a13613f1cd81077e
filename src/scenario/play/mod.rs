//! Runs scenarios.

mod changes;
mod film;
mod hand;
mod heard;
mod live;
mod look;
mod mail;
mod past;
mod picture;
mod post;
mod record;
mod report;
mod run;
mod scribe;
mod sent;
mod twin;
mod world;

pub use film::{Film, Frame, PLAYED_ON_MS, Parting, Stride};
pub use hand::{answer, request};
pub use heard::{Heard, Twins, heard, twins};
pub use live::{Live, LiveError};
pub use picture::{BrokerAt, ClientAt, GroupAt, Picture};
pub use post::posted;
pub use record::record;
pub use report::{Failure, NotSupported, Outcome, RunReport, total, total_of};
pub use run::run;
pub use twin::{ELECTED_AFTER_MS, Twin, twin};
