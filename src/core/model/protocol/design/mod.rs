//! The design rules of kaas, and what a choice of [`Rules`] amounts to.

mod declare;
mod table;

pub use self::declare::{Rule, Topic, Words};
pub use self::table::*;
use super::version::{Behaviour, Version};

/// The id of a rule, and one of its variants.
pub type Choice = (&'static str, &'static str);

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
    alternatives(PROPOSALS)
}

/// Every change that is known to be faulty.
pub fn faulty_variants() -> impl Iterator<Item = Choice> {
    alternatives(RULES)
}

/// The faulty variants that the explorer and comparisons offer. Neither has a broker's bootstrap.
pub fn explored_variants() -> impl Iterator<Item = Choice> {
    faulty_variants().filter(|(rule, _)| topic_of(rule) != Some(Topic::Startup))
}

fn alternatives(rules: &'static [Rule]) -> impl Iterator<Item = Choice> {
    rules.iter().flat_map(|rule| rule.variants.iter().skip(1).map(|variant| (rule.id, *variant)))
}

/// What the rule with this id decides.
#[must_use]
pub fn topic_of(id: &str) -> Option<Topic> {
    Some(find_rule(id)?.topic)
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
        self.changes().any(|(id, _)| topic_of(id) == Some(Topic::Offsets))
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
        use DesignRule::{Divisor, FailoverPin, ListedBrokers, RetireEntry};
        self.changes().all(|(id, _)| {
            topic_of(id) != Some(Topic::Placement)
                || matches!(
                    DesignRule::of(id),
                    Some(Divisor | FailoverPin | ListedBrokers | RetireEntry)
                )
        })
    }
}
