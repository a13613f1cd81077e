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
mod checks;
pub(crate) mod conditions;
mod judgement;
pub mod overview;
mod restore;
mod tables;
mod volumes;

use orrery_input::copy::Extras;
use orrery_model::base::messages::Message;

use self::conditions::TrendConditions;
use crate::answer::Target;
use crate::ignore::Ignore;

pub use self::judgement::Judgement;
pub use self::restore::Restore;
pub use self::tables::ComparedTables;
pub use self::volumes::ComparedVolumes;
pub use crate::detectors::changes::ProblemReport;
pub use crate::evidence::changes::history::OffsetHistory;
pub use crate::evidence::changes::offsets::{OffsetChange, OffsetDiff};

/// The copies that are compared: volumes, or sets of tables.
pub struct Inputs<'a, T> {
    /// A copy from before the first. It shows each group's pace, what had stopped already, and earlier losses.
    pub earlier: Option<(&'a T, &'a Extras)>,
    /// The copies before and after the step.
    pub pair: [&'a T; 2],
    pub extras: [&'a Extras; 2],
    /// What a guard has seen in these copies and all those between them.
    pub history: Option<&'a OffsetHistory>,
}

impl<'a, T> Inputs<'a, T> {
    const fn new(pair: [&'a T; 2], extras: [&'a Extras; 2]) -> Self {
        Self {
            earlier: None,
            pair,
            extras,
            history: None,
        }
    }
}

/// How two copies are compared.
#[derive(Clone, Debug, Default)]
pub struct Request {
    pub conditions: Option<TrendConditions>,
    /// The exemptions. A redacted comparison has none.
    pub ignore: Ignore,
    pub is_redacted: bool,
    /// Whether the caller asks its user for a missing time, so that the answer names no option for it.
    pub asks_for_times: bool,
    /// What the commands of the answer are written for.
    pub target: Target,
    /// Where the caller writes the files of the [`Restore`], if it does.
    pub restore_directory: Option<String>,
}

impl Request {
    /// A comparison that is asked for a restore has only the conditions that were given.
    ///
    /// # Errors
    /// A condition is invalid.
    pub fn new(fail_on: &[String], restore_directory: Option<String>) -> Result<Self, Message> {
        let conditions = TrendConditions::parse(fail_on)?;
        Ok(Self {
            conditions: conditions.filter(|_| restore_directory.is_none() || !fail_on.is_empty()),
            restore_directory,
            ..Self::default()
        })
    }

    /// The directory of the restore, if that is all that was asked for.
    fn only_restore(&self) -> Option<&str> {
        self.restore_directory
            .as_deref()
            .filter(|_| self.conditions.is_none())
    }

    /// Whether `worse` is a condition.
    #[must_use]
    pub fn fails_on_worse(&self) -> bool {
        self.conditions
            .as_ref()
            .is_some_and(|conditions| conditions.fails_on_worse)
    }
}
