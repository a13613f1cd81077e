//! Rule identifiers, and the kaas design rules that can be switched to a faulty variant.
//!
//! The first variant of each design rule is the behaviour of kaas-rs/kaas 44f5471. The others show
//! what would happen without the rule, for lessons and verification.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Serialize, Serializer};

use super::design::{CommitCheck, DesignRule, FailoverPin, Fallback, OffsetsLoad, Placement};
use super::version::Version;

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

/// Defines the variants of one design rule and their names in scenario files, kaas' behaviour
/// first.
macro_rules! variants {
    ($(#[$doc:meta])* $name:ident { $($(#[$vdoc:meta])* $variant:ident = $text:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
        pub enum $name {
            $($(#[$vdoc])* $variant,)+
        }

        impl $name {
            pub(super) const WORDS: &'static [&'static str] = &[$($text,)+];

            /// Returns the name used in scenario files.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $text,)+ }
            }

            /// Parses a name used in scenario files.
            #[must_use]
            pub fn from_text(text: &str) -> Option<Self> {
                match text {
                    $($text => Some(Self::$variant),)+
                    _ => None,
                }
            }
        }
    };
}
pub(super) use variants;

variants! {
    /// Rule `divisor`.
    Divisor {
        /// Divide by the number of listed brokers, regardless of health.
        #[default]
        FullBrokerSet = "full-broker-set",
        /// Divide by the number of alive brokers. Losing one broker moves most groups.
        AliveCount = "alive-count",
    }
}
variants! {
    /// Rule `listedBrokers`.
    ListedBrokers {
        /// List every registered broker with its health.
        #[default]
        All = "all",
        /// List only alive brokers (kaas before gh #249).
        AliveOnly = "alive-only",
    }
}
variants! {
    /// Rule `firstEntry`.
    FirstEntry {
        /// Use hash placement over the broker list being written.
        #[default]
        SameHash = "same-hash",
        /// Highest XXH64 of group id, byte 0, broker id over the alive brokers (kaas before gh #248).
        Rendezvous = "rendezvous",
    }
}
variants! {
    /// Rule `retireEntry`.
    RetireEntry {
        /// Remove or reassign an entry only when its broker is not alive.
        #[default]
        BrokerGone = "broker-gone",
        /// Also remove an entry when no broker reports its group (kaas before gh #248).
        GroupQuiet = "group-quiet",
    }
}
variants! {
    /// Rule `ownershipCheck`.
    OwnershipCheck {
        /// Use entries first, then hash placement.
        #[default]
        BothTiers = "both-tiers",
        /// The takeover sweep ignores hash placement.
        ExplicitOnly = "explicit-only",
        /// Every ownership check on a broker ignores hash placement.
        ExplicitEverywhere = "explicit-everywhere",
    }
}
variants! {
    /// Rule `sweep`.
    Sweep {
        /// Check every group in memory.
        #[default]
        Resident = "resident",
        /// Drop groups whose entry moved away, then check only groups that the broker still
        /// coordinates.
        Owned = "owned",
        /// Never drop a group.
        None = "none",
    }
}
variants! {
    /// Rule `readFilter`.
    ReadFilter {
        /// Show only the groups that the broker coordinates.
        #[default]
        On = "on",
        /// Show every group in memory.
        Off = "off",
    }
}
variants! {
    /// Rule `bootstrap`.
    Bootstrap {
        /// A broker accepts every group until it leaves bootstrap mode.
        #[default]
        AlwaysTrueUntilSwap = "always-true-until-swap",
        /// A broker accepts no group until it has loaded an assignment.
        None = "none",
    }
}

/// A design rule that has variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// Key in `rules` of a scenario.
    pub id: &'static str,
    /// File of kaas-rs/kaas 44f5471 that implements it, and the issue that settled it.
    pub source: &'static str,
    /// The variant names, kaas' behaviour first.
    pub variants: &'static [&'static str],
}

/// Returns every faulty variant as a pair of rule id and variant name.
pub fn faulty_variants() -> impl Iterator<Item = (&'static str, &'static str)> {
    RULES.iter().flat_map(|rule| {
        let wrong = rule.variants.iter().skip(1);
        wrong.map(|variant| (rule.id, *variant))
    })
}

/// The faulty variants that the explorer and comparisons offer. Neither has a broker's bootstrap.
pub fn explored_variants() -> impl Iterator<Item = (&'static str, &'static str)> {
    faulty_variants().filter(|(rule, _)| DesignRule::of(rule) != Some(DesignRule::Bootstrap))
}

/// Defines a struct of variants and the list of its rules, from each rule's field, scenario id and source.
macro_rules! rules {
    (
        $(#[$struct_doc:meta])* struct $name:ident;
        $($(#[$list_doc:meta])* const $list:ident {
            $($(#[$doc:meta])* $field:ident: $variants:ident = $id:literal, $source:literal;)+
        })+
    ) => {
        $(#[$struct_doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
        pub struct $name {
            /// The release that the variants change.
            pub version: Version,
            $($($(#[$doc])* pub $field: $variants,)+)+
        }

        $($(#[$list_doc])*
        pub const $list: &[Rule] = &[
            $(Rule { id: $id, source: $source, variants: $variants::WORDS },)+
        ];)+

        impl $name {
            /// Returns the selected variant of a rule, or `None` for an unknown id.
            #[must_use]
            pub fn get(&self, id: &str) -> Option<&'static str> {
                match id {
                    $($($id => Some(self.$field.as_str()),)+)+
                    _ => None,
                }
            }

            /// Selects a variant. Returns `None` and changes nothing if the id or variant is
            /// unknown.
            pub fn set(&mut self, id: &str, variant: &str) -> Option<()> {
                match id {
                    $($($id => self.$field = $variants::from_text(variant)?,)+)+
                    _ => return None,
                }
                Some(())
            }
        }
    };
}

rules! {
    /// The selected variant of each design rule. The default is the newest kaas, and any combination is valid.
    struct Rules;
    /// The rules whose other variants are known to be faulty, in the order of the scenario format.
    const RULES {
        /// The modulus of hash placement.
        divisor: Divisor = "divisor", "group_hash.rs, gh #249";
        /// Which brokers are listed in `assignment.json`.
        listed_brokers: ListedBrokers = "listedBrokers", "balancer.rs, gh #249";
        /// How the broker of a new entry is selected.
        first_entry: FirstEntry = "firstEntry", "balancer.rs, gh #248";
        /// When an entry is removed.
        retire_entry: RetireEntry = "retireEntry", "balancer.rs, gh #248";
        /// How a broker decides whether it coordinates a group.
        ownership_check: OwnershipCheck = "ownershipCheck", "coordinator.rs, gh #248";
        /// Which groups the takeover sweep checks.
        sweep: Sweep = "sweep", "group_takeover.rs, gh #248";
        /// Whether ListGroups and DescribeGroups hide groups that are coordinated elsewhere.
        read_filter: ReadFilter = "readFilter", "manager.rs";
        /// Which groups a broker accepts before it has loaded an assignment.
        bootstrap: Bootstrap = "bootstrap", "cluster.rs, gh #92";
    }
    /// The rules for which a change has been proposed, in that order too.
    const PROPOSALS {
        /// When a broker reads a group's offsets file.
        offsets_load: OffsetsLoad = "offsetsLoad", "offset_store.rs";
        /// Who may commit offsets.
        commit_check: CommitCheck = "commitCheck", "manager.rs";
        /// What the controller does with the groups of a broker that is not alive.
        failover_pin: FailoverPin = "failoverPin", "balancer.rs";
        /// Which broker takes a group whose slot's broker is not alive.
        fallback: Fallback = "fallback", "group_hash.rs";
        /// How a group without a pin is placed.
        placement: Placement = "placement", "group_hash.rs";
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variants_round_trip_and_the_first_is_the_default() {
        for rule in RULES {
            assert_eq!(Rules::default().get(rule.id), rule.variants.first().copied());
            for variant in rule.variants {
                let mut rules = Rules::default();
                assert_eq!(rules.set(rule.id, variant), Some(()));
                assert_eq!(rules.get(rule.id), Some(*variant));
            }
            assert_eq!(Rules::default().set(rule.id, "no-such-variant"), None);
        }
        assert_eq!(Rules::default().get("no-such-rule"), None);
    }
}
