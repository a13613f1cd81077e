//! What a verdict rests on. Analyses, gates, plans, diagnoses and the lab all pass only through
//! [`Coverage::conclude`].
//!
//! ```
//! # mod orrery { pub use {orrery_analysis as analysis}; }
//! use orrery::analysis::evidence::coverage::{Conclusion, Coverage};
//!
//! // Problem no fault in nothing is no pass.
//! assert_eq!(Coverage::default().conclude(false), Conclusion::Unknown);
//! ```

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

/// What one verdict has read, lacks and assumes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Coverage {
    /// What was read and checked.
    #[serde(serialize_with = "Message::as_texts")]
    pub read: Vec<Message>,
    /// What the verdict needs, but is absent or was not understood.
    #[serde(serialize_with = "Message::as_texts")]
    pub missing: Vec<Message>,
    /// What was taken as given, or lies outside the verdict.
    #[serde(serialize_with = "Message::as_texts")]
    pub assumed: Vec<Message>,
}

localize_fields!(Coverage: read, missing, assumed);

/// The conclusion that a coverage supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conclusion {
    /// What was read shows a fault, which missing input cannot undo.
    Failed,
    /// No fault was found, but something is missing.
    Unknown,
    /// No fault was found, and nothing is missing.
    Passed(Complete),
}

/// Proof that a coverage is complete. Only [`Coverage::conclude`] creates it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Complete(());

impl Coverage {
    /// The conclusion, given whether the checks have found a fault in what was read.
    #[must_use]
    pub const fn conclude(&self, has_fault: bool) -> Conclusion {
        if has_fault {
            Conclusion::Failed
        } else if self.read.is_empty() || !self.missing.is_empty() {
            Conclusion::Unknown
        } else {
            Conclusion::Passed(Complete(()))
        }
    }

    /// All of its sentences, for redaction.
    pub(crate) fn messages_mut(&mut self) -> impl Iterator<Item = &mut Message> {
        let Self {
            read,
            missing,
            assumed,
        } = self;
        read.iter_mut().chain(missing).chain(assumed)
    }
}
