//! The kinds of findings, and what follows from their declarations.

mod kinds;

use orrery_model::base::messages::Key;
use serde::Serialize;

pub use self::kinds::*;
use crate::answer::{Action, HarmKind, Procedure, actions};
use crate::overview::Effect;

/// The severity of a finding, most severe first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Clients are or will be affected.
    Error,
    /// Clients may be affected.
    Warning,
    /// No action is required.
    Info,
}

/// A type of finding. Its code is the message key without the `finding-` prefix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    pub(crate) id: Id,
    pub(super) code: Code,
    /// Severity.
    pub severity: Severity,
    /// The matching row of `tests/snapshots/messy.findings.md`; empty if there is none.
    pub row: &'static str,
    /// Key of the message.
    pub message: Key,
    /// Key of the advice.
    pub advice: Key,
    pub(crate) steps: Procedure,
    /// `None` for a note.
    pub(crate) harm: Option<HarmKind>,
    pub(crate) effect: Effect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Code {
    Own,
    /// It has the code of this kind, which `--ignore` accepts for it too.
    Of(&'static Kind),
    /// It has that code in results only, so that an entry of `--ignore` for the other kind cannot exempt it.
    InJsonOf(&'static Kind),
}

impl Kind {
    /// The stable code.
    #[must_use]
    pub fn code(&self) -> &'static str {
        self.released().name()
    }

    /// What the command prints, and what `--explain` and `--ignore` take. It differs from the code
    /// only if kinds share that, because the released codes are a closed set.
    #[must_use]
    #[doc(hidden)]
    pub fn name(&self) -> &'static str {
        let key = self.message.id;
        key.strip_prefix("finding-").unwrap_or(key)
    }

    /// The kind whose code this one has.
    #[must_use]
    #[doc(hidden)]
    pub const fn released(&self) -> &Self {
        match self.code {
            Code::Own => self,
            Code::Of(kind) | Code::InJsonOf(kind) => kind,
        }
    }

    /// The alternative name that `--ignore` accepts for this kind.
    pub(crate) fn alias(&self) -> &'static str {
        match self.code {
            Code::Of(kind) => kind.name(),
            Code::Own | Code::InJsonOf(_) => self.name(),
        }
    }

    /// Whether the finding only summarizes the tables of a report.
    #[must_use]
    pub fn is_overview(&self) -> bool {
        [FENCES_IN_ALL, GROUPS_BY_HASH, GROUPS_IN_ALL, LOAD_BY_BROKER].contains(&self)
    }

    /// Whether no broker should be restarted until the finding is resolved. `analyze`, `plan` and `guard` all ask this.
    pub(crate) fn holds_restart(&self) -> bool {
        self.harm.is_some_and(HarmKind::holds_restart)
    }

    /// Sorts kinds by their harm, in the order of its table. Notes come last, by code.
    pub(crate) const fn rank(&self) -> ((bool, Option<HarmKind>), Id) {
        let harm = match self.harm {
            // Released reports list these findings among each other.
            Some(HarmKind::SharedProducerId) => Some(HarmKind::ProducerIds),
            harm => harm,
        };
        ((harm.is_none(), harm), self.id)
    }

    /// Whether the finding's broker is listed as alive, but may not answer.
    #[must_use]
    #[doc(hidden)]
    pub const fn suspects_freeze(&self) -> bool {
        matches!(self.harm, Some(HarmKind::Frozen | HarmKind::NotReady))
    }

    /// Whether the pod and `assignment.json` disagree on whether a kaas broker runs.
    pub(crate) fn is_broker_not_back(&self) -> bool {
        self.harm.is_some_and(HarmKind::is_of_pod)
    }

    /// Whether a replica of a partition is not in sync.
    pub(crate) fn lacks_replicas(&self) -> bool {
        self.harm.is_some_and(HarmKind::lacks_replicas)
    }

    /// Whether its steps write the producer id file of its broker.
    pub(crate) fn raises_next_block(&self) -> bool {
        actions(self.steps).contains(&Action::NextBlock)
    }

    /// Whether the finding's broker would assign producer ids that are in use.
    pub(crate) const fn reuses_producer_ids(&self) -> bool {
        matches!(self.harm, Some(HarmKind::ProducerIds))
    }

    /// Whether a new coordinator would not load the offsets of the finding's group.
    pub(crate) const fn has_unloadable_offsets(&self) -> bool {
        matches!(self.effect, Effect::OffsetsAtRisk)
    }
}

/// The kinds of findings in a volume, sorted by code.
#[must_use]
pub fn kinds() -> &'static [&'static Kind] {
    IN_VOLUMES
}

/// The kinds of findings in Apache Kafka's admin tables, worst first.
#[must_use]
pub fn table_kinds() -> &'static [&'static Kind] {
    IN_TABLES
}

/// The kinds of findings in a volume with their variants, sorted by name.
#[must_use]
pub fn named_kinds() -> Vec<&'static Kind> {
    let mut all = with_variants(IN_VOLUMES);
    all.sort_by_key(|kind| kind.name());
    all
}

/// Like [`named_kinds`], for admin tables and in no particular order.
#[must_use]
pub fn named_table_kinds() -> Vec<&'static Kind> {
    with_variants(IN_TABLES)
}

fn with_variants(released: &[&'static Kind]) -> Vec<&'static Kind> {
    let own = (VARIANTS.iter()).filter(|kind| released.contains(&kind.released()));
    released.iter().chain(own).copied().collect()
}
