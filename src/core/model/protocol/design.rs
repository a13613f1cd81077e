//! The proposed changes to kaas, and what a choice of [`Rules`] amounts to.

use crate::protocol::version::Behaviour;
use borsh::{BorshDeserialize, BorshSerialize};

use super::rules::{Divisor, FirstEntry, ListedBrokers, PROPOSALS, RULES, Rule, Rules, variants};
use super::version::Version;

variants! {
    /// Rule `offsetsLoad`.
    OffsetsLoad {
        /// As in the release: when the first member joins, and in later releases also if nothing is cached.
        #[default]
        OnJoin = "on-join",
        /// Also at an OffsetCommit or OffsetFetch, if nothing is cached for the group.
        IfUncached = "if-uncached",
        /// The same, and each assignment drops the cached offsets of the groups that the broker does not coordinate.
        AfterMove = "after-move",
        /// Before every use of the cache.
        Always = "always",
    }
}
variants! {
    /// Rule `commitCheck`.
    CommitCheck {
        /// Any client may commit.
        #[default]
        None = "none",
        /// Only a member of the current generation may, or a client that claims no membership.
        Member = "member",
    }
}
variants! {
    /// Rule `failoverPin`.
    FailoverPin {
        /// They lose their pins, and so return with their broker.
        #[default]
        None = "none",
        /// They are pinned to their fallback broker, and stay there.
        Fallback = "fallback",
    }
}
variants! {
    /// Rule `fallback`.
    Fallback {
        /// The slot modulo the number of alive brokers.
        #[default]
        BySlot = "by-slot",
        /// The hash of the group id modulo the number of alive brokers.
        ById = "by-id",
    }
}
variants! {
    /// Rule `placement`.
    Placement {
        /// The hash of the group id modulo the number of brokers selects a slot.
        #[default]
        Modulo = "modulo",
        /// The alive broker with the highest XXH64 of group id, byte 0 and broker id.
        Rendezvous = "rendezvous",
    }
}

/// The id of a rule, and one of its variants.
pub type Choice = (&'static str, &'static str);

/// A rule of a design, for code that depends on which one it is.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray,
)]
#[strum(serialize_all = "camelCase")]
pub enum DesignRule {
    Divisor,
    ListedBrokers,
    FirstEntry,
    RetireEntry,
    OwnershipCheck,
    Sweep,
    ReadFilter,
    Bootstrap,
    OffsetsLoad,
    CommitCheck,
    FailoverPin,
    Fallback,
    Placement,
}

impl DesignRule {
    /// The rule with this id in a scenario.
    #[must_use]
    pub fn of(id: &str) -> Option<Self> {
        id.parse().ok()
    }
}

/// Every rule of a design, in the order of the scenario format.
pub fn all_rules() -> impl Iterator<Item = &'static Rule> + Clone {
    RULES.iter().chain(PROPOSALS)
}

/// The rule with this id.
#[must_use]
pub fn find_rule(id: &str) -> Option<&'static Rule> {
    all_rules().find(|rule| rule.id == id)
}

/// Every proposed change.
pub fn proposed_variants() -> impl Iterator<Item = Choice> {
    PROPOSALS.iter().flat_map(|rule| {
        let others = rule.variants.iter().skip(1);
        others.map(|variant| (rule.id, *variant))
    })
}

/// Whether a change has been proposed for the rule.
#[must_use]
pub fn is_proposed(id: &str) -> bool {
    PROPOSALS.iter().any(|rule| rule.id == id)
}

impl Rules {
    /// A release without a change.
    #[must_use]
    pub fn of(version: Version) -> Self {
        Self { version, ..Self::default() }
    }

    /// Its release without its changes.
    #[must_use]
    pub fn released(self) -> Self {
        Self::of(self.version)
    }

    /// The same with one more change, or `None` if the rule or the variant is unknown.
    #[must_use]
    pub fn with(mut self, rule: &str, variant: &str) -> Option<Self> {
        self.set(rule, variant).map(|()| self)
    }

    /// The newest release [with](Self::with) one change.
    #[must_use]
    pub fn only(rule: &str, variant: &str) -> Option<Self> {
        Self::default().with(rule, variant)
    }

    /// The variants in which it differs from kaas.
    pub fn changes(self) -> impl Iterator<Item = Choice> {
        all_rules().filter_map(move |rule| {
            let variant = self.get(rule.id)?;
            (rule.variants.first() != Some(&variant)).then_some((rule.id, variant))
        })
    }

    #[must_use]
    pub fn is_kaas(self) -> bool {
        self == self.released()
    }

    /// Whether it has a proposed change, and not only faulty ones.
    #[must_use]
    pub fn has_proposal(self) -> bool {
        self.changes().any(|(id, _)| is_proposed(id))
    }

    /// Whether it changes how offsets are loaded or committed.
    #[must_use]
    pub fn changes_offsets(self) -> bool {
        self.offsets_load != OffsetsLoad::OnJoin || self.commit_check != CommitCheck::None
    }

    /// Whether its release already does what its rule `offsetsLoad` asks for.
    #[must_use]
    pub fn is_adopted(self) -> bool {
        self.offsets_load == OffsetsLoad::IfUncached && self.version.has(Behaviour::LoadsOnUse)
    }

    /// Whether a new coordinator reads the offsets file only if it has no cache, so that its cache decides whether a move is safe.
    #[must_use]
    pub fn depends_on_cache(self) -> bool {
        self.version.has(Behaviour::LoadsOnUse) && self.offsets_load != OffsetsLoad::Always
    }

    /// Whether it reads offsets files more often than its release.
    #[must_use]
    pub fn reads_more(self) -> bool {
        self.offsets_load != OffsetsLoad::OnJoin && !self.is_adopted()
    }

    /// The choice that leaves nothing to decide for the rule with this id, if the design has one.
    #[must_use]
    pub fn overriding(self, id: &str) -> Option<Choice> {
        let is_rendezvous = self.placement == Placement::Rendezvous;
        let by = match DesignRule::of(id)? {
            DesignRule::Fallback | DesignRule::Divisor | DesignRule::FirstEntry
                if is_rendezvous =>
            {
                DesignRule::Placement
            }
            DesignRule::Fallback if self.divisor == Divisor::AliveCount => DesignRule::Divisor,
            DesignRule::Fallback if self.listed_brokers == ListedBrokers::AliveOnly => {
                DesignRule::ListedBrokers
            }
            _ => return None,
        };
        Some((by.into(), self.get(by.into())?))
    }

    /// Whether a group's slots, for any number of brokers, are all that its placement takes from its id.
    #[must_use]
    pub fn places_by_slot(self) -> bool {
        self.first_entry == FirstEntry::SameHash
            && self.placement == Placement::Modulo
            && self.fallback == Fallback::BySlot
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_enum_of_rules_has_those_of_the_scenario_format() {
        use strum::VariantArray;
        let ids = DesignRule::VARIANTS.iter().map(<&str>::from);
        assert!(ids.eq(all_rules().map(|rule| rule.id)));
    }
}
