//! The design rules as data: each with its source and its documented wrong variants.
//!
//! The first variant of each rule is the real one (kaas-rs/kaas 44f5471). The others are what
//! the system would do if the rule were broken; they exist for teaching and for proof.

use serde::{Serialize, Serializer};

/// A rule of a coordinator with its id and the place in the source that it was taken from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RuleRef {
    /// Kebab-case, in traces, answers and `docs/MODEL.md`.
    pub id: &'static str,
    /// File and method.
    pub source: &'static str,
    /// For behaviour that surprises whoever knows Kafka or the design.
    pub verdict: Option<Verdict>,
}

/// What to think of a behaviour that surprises.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Meant so, or accepted with its consequences.
    ByDesign,
    /// Against the design, against the protocol, or with a loss that nobody wants.
    Defect,
}

impl Serialize for Verdict {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl Verdict {
    /// The word in traces, answers and `docs/MODEL.md`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ByDesign => "by-design",
            Self::Defect => "defect",
        }
    }
}

/// The rules of one part of the model: a constant each, and all of them.
macro_rules! stated {
    ($($(#[$doc:meta])* $name:ident = $id:literal, $source:literal;)+) => {
        $($(#[$doc])* pub(crate) const $name: &RuleRef = &RuleRef { id: $id, source: $source, verdict: None };)+

        /// All of them, in the order of `docs/MODEL.md`.
        pub const ALL: &[&RuleRef] = &[$($name,)+];
    };
}
pub(crate) use stated;

/// A rule that an event, a decision or an explanation names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RuleId {
    /// A rule of a group coordinator, or what a consumer does.
    Coordinator(&'static RuleRef),
    /// Somebody outside did it: an operator, a crash, a user of the model.
    Outside,
    /// The first entry in file order that names the group is the answer.
    ExplicitEntryWins,
    /// FNV-1a 32 of the id, modulo the number of rows.
    Divisor,
    /// The slot's broker is down: the alive ones in order, taken at slot modulo their number.
    Alternate,
    /// Which brokers get a row.
    ListedBrokers,
    /// A first entry is picked by the function of the hash tier.
    FirstEntry,
    /// An entry goes only when its broker is not alive.
    RetireEntry,
    /// Both tiers are consulted.
    OwnershipCheck,
    /// Every group in memory is asked.
    Sweep,
    /// Lists show only what is coordinated here.
    ReadFilter,
    /// The source that says yes to everything until the swap.
    Bootstrap,
    /// Which assignment files a broker accepts.
    Acceptance,
    /// What brokers report and when the controller recomputes.
    Report,
    /// Who holds the lease.
    Lease,
}

/// The variants of one rule with their words in scenario files, the real one first.
macro_rules! variants {
    ($(#[$doc:meta])* $name:ident { $($(#[$vdoc:meta])* $variant:ident = $text:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub enum $name {
            $($(#[$vdoc])* $variant,)+
        }

        impl $name {
            const WORDS: &'static [&'static str] = &[$($text,)+];

            /// The word in scenario files.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $text,)+ }
            }

            /// The variant with this word.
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

variants! {
    /// Rule `divisor`.
    Divisor {
        /// All rows, whatever their health.
        #[default]
        FullBrokerSet = "full-broker-set",
        /// The alive rows only, so that one loss moves most groups.
        AliveCount = "alive-count",
    }
}
variants! {
    /// Rule `listedBrokers`.
    ListedBrokers {
        /// All registered brokers get a row with their health.
        #[default]
        All = "all",
        /// Only alive ones get a row (kaas before gh #249).
        AliveOnly = "alive-only",
    }
}
variants! {
    /// Rule `firstEntry`.
    FirstEntry {
        /// The function of the hash tier over the rows being written.
        #[default]
        SameHash = "same-hash",
        /// Highest XXH64 of group id, byte 0, broker id over the alive brokers (kaas before gh #248).
        Rendezvous = "rendezvous",
    }
}
variants! {
    /// Rule `retireEntry`.
    RetireEntry {
        /// Dropped or re-picked only when its broker is not alive.
        #[default]
        BrokerGone = "broker-gone",
        /// Also dropped when no report names the group (kaas before gh #248).
        GroupQuiet = "group-quiet",
    }
}
variants! {
    /// Rule `ownershipCheck`.
    OwnershipCheck {
        /// Entries, then the hash.
        #[default]
        BothTiers = "both-tiers",
        /// The takeover pass looks at entries only.
        ExplicitOnly = "explicit-only",
        /// Every broker-side question looks at entries only.
        ExplicitEverywhere = "explicit-everywhere",
    }
}
variants! {
    /// Rule `sweep`.
    Sweep {
        /// Every group in memory.
        #[default]
        Resident = "resident",
        /// Entries lost since the old file, then the groups this broker coordinates in the new one.
        Owned = "owned",
        /// Nothing is ever swept.
        None = "none",
    }
}
variants! {
    /// Rule `readFilter`.
    ReadFilter {
        /// Lists show only groups coordinated here.
        #[default]
        On = "on",
        /// Lists show every group in memory.
        Off = "off",
    }
}
variants! {
    /// Rule `bootstrap`.
    Bootstrap {
        /// Before the swap a broker accepts every group.
        #[default]
        AlwaysTrueUntilSwap = "always-true-until-swap",
        /// A broker accepts no group before its first accepted file.
        None = "none",
    }
}

/// A design rule: its id in scenario files, where it is stated, and its variants, the real one first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// Key in `rules` of a scenario.
    pub id: &'static str,
    /// File of kaas-rs/kaas 44f5471 that implements it, and the issue that settled it.
    pub source: &'static str,
    /// Words of its variants.
    pub variants: &'static [&'static str],
}

/// Every wrong variant, after the id of its rule.
pub fn wrong_variants() -> impl Iterator<Item = (&'static str, &'static str)> {
    RULES.iter().flat_map(|rule| {
        let wrong = rule.variants.iter().skip(1);
        wrong.map(|variant| (rule.id, *variant))
    })
}

/// The rules that have variants: field, id in scenario files, source.
macro_rules! rules {
    ($($(#[$doc:meta])* $field:ident: $variants:ident = $id:literal, $source:literal;)+) => {
        /// Which variant of each design rule holds.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct Rules {
            $($(#[$doc])* pub $field: $variants,)+
        }

        /// Every design rule that has variants, in the order of the scenario format.
        pub const RULES: &[Rule] = &[
            $(Rule { id: $id, source: $source, variants: $variants::WORDS },)+
        ];

        impl Rules {
            /// The present variant of a rule; `None` for an unknown id.
            #[must_use]
            pub fn get(&self, id: &str) -> Option<&'static str> {
                match id {
                    $($id => Some(self.$field.as_str()),)+
                    _ => None,
                }
            }

            /// Sets a rule to a variant; `None` for an unknown id or variant, and nothing is changed.
            pub fn set(&mut self, id: &str, variant: &str) -> Option<()> {
                match id {
                    $($id => self.$field = $variants::from_text(variant)?,)+
                    _ => return None,
                }
                Some(())
            }
        }
    };
}

rules! {
    /// What the hash is taken modulo.
    divisor: Divisor = "divisor", "group_hash.rs, gh #249";
    /// Which brokers get a row in `assignment.json`.
    listed_brokers: ListedBrokers = "listedBrokers", "balancer.rs, gh #249";
    /// Who picks the broker of an entry.
    first_entry: FirstEntry = "firstEntry", "balancer.rs, gh #248";
    /// When an entry is retired.
    retire_entry: RetireEntry = "retireEntry", "balancer.rs, gh #248";
    /// Which tiers a broker consults when it asks "do I coordinate this group?".
    ownership_check: OwnershipCheck = "ownershipCheck", "coordinator.rs, gh #248";
    /// Which groups the takeover pass walks.
    sweep: Sweep = "sweep", "group_takeover.rs, gh #248";
    /// Whether ListGroups and DescribeGroups hide groups that are coordinated elsewhere.
    read_filter: ReadFilter = "readFilter", "manager.rs";
    /// What a broker accepts before it knows an assignment.
    bootstrap: Bootstrap = "bootstrap", "cluster.rs, gh #92";
}

impl RuleId {
    /// What to think of it, if it surprises.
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
    fn every_variant_can_be_set_and_read_back_and_the_first_is_the_default() {
        for rule in RULES {
            assert_eq!(
                Rules::default().get(rule.id),
                rule.variants.first().copied()
            );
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
