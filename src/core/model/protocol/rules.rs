//! The rules that events, responses and explanations cite.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Serialize, Serializer};

/// A reference to a coordinator or client rule and its upstream source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
pub struct RuleRef {
    /// The kebab-case id used in traces, responses and the documentation.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub id: &'static str,
    /// The upstream file and method.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub source: &'static str,
    /// Set if the behaviour departs from Kafka or from the kaas design.
    pub verdict: Option<Verdict>,
}

/// How an unexpected behaviour is classified.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, BorshSerialize, BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "RuleVerdict"))]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Intended, or a known trade-off.
    ByDesign,
    /// Violates the design or the protocol, or causes unintended loss.
    Defect,
}

impl Verdict {
    /// Returns the name used in traces, responses and the documentation.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ByDesign => "by-design",
            Self::Defect => "defect",
        }
    }
}

/// Defines a constant for each rule, and the list `ALL`.
macro_rules! define_rules {
    ($($(#[$doc:meta])* $name:ident = $id:literal, $source:literal;)+) => {
        $($(#[$doc])* pub const $name: &RuleRef = &RuleRef { id: $id, source: $source, verdict: None };)+

        /// All rules of this module, in the order of `docs/RULES.md`.
        pub const ALL: &[&RuleRef] = &[$($name,)+];
    };
}
pub(crate) use define_rules;

/// The rule cited by an event, a controller decision or an explanation.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    strum::VariantNames,
    BorshSerialize,
    BorshDeserialize,
)]
pub enum RuleId {
    /// A rule of a coordinator or client.
    Coordinator(#[borsh(deserialize_with = "crate::base::restore::constant")] &'static RuleRef),
    /// An external action, such as an operator's command or a crash.
    Outside,
    /// The group's first entry in `assignment.json` determines its coordinator.
    ExplicitEntryWins,
    /// The slot is the FNV-1a 32 hash of the id modulo the number of listed brokers.
    Divisor,
    /// If the slot's broker is down, the fallback is `alive[slot % alive.len()]`.
    Alternate,
    /// Which brokers are listed in `assignment.json`.
    ListedBrokers,
    /// A new entry pins the group to the broker that hash placement selects.
    FirstEntry,
    /// An entry is removed only when its broker is not alive.
    RetireEntry,
    /// Ownership checks use entries first, then hash placement.
    OwnershipCheck,
    /// The takeover sweep checks every group in memory.
    Sweep,
    /// A broker lists only the groups that it coordinates.
    ReadFilter,
    /// A broker in bootstrap mode accepts every group.
    Bootstrap,
    /// Which assignment files a broker accepts.
    Acceptance,
    /// What brokers report and when the controller recomputes.
    Report,
    /// Which broker holds the controller lease.
    Lease,
}

impl RuleId {
    /// Returns the rule's classification, if its behaviour is unexpected.
    #[must_use]
    pub const fn verdict(self) -> Option<Verdict> {
        match self {
            Self::Coordinator(rule) => rule.verdict,
            _ => None,
        }
    }

    /// The id as written in traces and reports.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Coordinator(rule) => rule.id,
            Self::Outside => "outside",
            Self::ExplicitEntryWins => "explicit-entry-wins",
            Self::Divisor => "divisor",
            Self::Alternate => "alternate",
            Self::ListedBrokers => "listed-brokers",
            Self::FirstEntry => "first-entry",
            Self::RetireEntry => "retire-entry",
            Self::OwnershipCheck => "ownership-check",
            Self::Sweep => "sweep",
            Self::ReadFilter => "read-filter",
            Self::Bootstrap => "bootstrap",
            Self::Acceptance => "acceptance",
            Self::Report => "report",
            Self::Lease => "lease",
        }
    }
}

impl Serialize for RuleId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}
