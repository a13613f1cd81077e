//! Compares two copies of a cluster: two kaas volumes, or two sets of Apache Kafka's admin tables.
//!
//! [`ComparedVolumes`] and [`ComparedTables`] take a pair of copies through three stages. Each stage
//! imports only those before it.
//!
//! | Stage | Question | Result |
//! |---|---|---|
//! | `changes` | What changed? | Lost and lower offsets, changed coordinators, the progress in each partition |
//! | `meaning` | What does that mean? | Each group's trend, and the [`Judgement`] of `--fail-on` |
//! | `advice` | What is to be done? | The [`Answer`](crate::answer::Answer) with its steps |
//!
//! The constructors run the first two stages once and keep the facts. The answer and the released
//! structs of `released::difference` are derived from those facts, without the copies.
//!
//! To see why a pair of copies stops the gate, look up the code of its problem in the table of
//! `meaning/worse/mod.rs`. The conditions other than `worse` are in `meaning/checks.rs`.

pub(crate) mod advice;
pub(crate) mod changes;
pub(crate) mod meaning;
mod restore;
mod tables;
mod volumes;

pub use self::advice::movement::of_sides;
pub use self::changes::offsets::{OffsetChange, OffsetDiff};
use self::meaning::conditions::TrendConditions;
pub use self::meaning::judgement::Judgement;
pub use self::meaning::worse::{ProblemReport, Status};
pub use self::restore::Restore;
pub use self::tables::ComparedTables;
pub use self::volumes::ComparedVolumes;
use crate::answer::Target;
use crate::ignore::Ignore;

/// How two copies are compared.
#[derive(Clone, Debug, Default)]
pub struct Request {
    pub conditions: Option<TrendConditions>,
    /// The exemptions. A redacted comparison has none.
    pub ignore: Ignore,
    pub is_redacted: bool,
    /// What the commands of the answer are written for.
    pub target: Target,
    /// Where the caller writes the files of the [`Restore`], if it does.
    pub restore_directory: Option<String>,
}
