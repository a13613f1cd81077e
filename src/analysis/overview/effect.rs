//! What each kind of finding means for consumers, and how soon it needs attention.

use orrery_model::base::messages::Message;

use crate::answer::{Tone, Urgency};
use crate::keys;
use crate::volume::{Finding, Severity, catalog::Id};

/// The catalog gives each kind of finding one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Effect {
    NoCoordinator,
    CommitsFail,
    /// A topic that the group reads is offline or refuses writes.
    Unavailable,
    Unconsumed,
    NoCommits,
    OffsetsAtRisk,
    Unstored,
    WrongOffsets,
    Transactions,
    Producers,
    /// A restart or a new assignment can interrupt consumers.
    Fragile,
    Rebalancing,
    Lag,
    Uneven,
    Unknown,
    /// A warning that does no harm as things are.
    Latent,
    Note,
}

impl Effect {
    #[must_use]
    pub const fn tone(self) -> Tone {
        match self {
            Self::NoCoordinator | Self::CommitsFail | Self::Unavailable | Self::Unconsumed => {
                Tone::Error
            }
            Self::Latent | Self::Note => Tone::Neutral,
            _ => Tone::Warning,
        }
    }

    /// The words below the name of an affected group.
    #[must_use]
    pub fn label(self) -> Message {
        Message::new(keys::EFFECT_LABEL).with("effect", <&str>::from(self))
    }
}

impl Finding {
    pub(crate) fn urgency(&self) -> Urgency {
        use Effect::*;
        match (self.kind.id, self.kind.effect) {
            _ if self.facts().is_resent => Urgency::Wait,
            (Id::TRANSACTION_OWES_MARKERS | Id::REASSIGNMENT_RUNNING, _) | (_, Rebalancing) => {
                Urgency::Wait
            }
            (Id::OFFSETS_UNDER_REPLICATED | Id::UNDER_REPLICATED, _) => Urgency::Check,
            (Id::PRODUCER_ID_SHARED | Id::BROKER_NOT_READY, _) => Urgency::ActNow,
            (Id::GROUP_HAS_TWO_ENTRIES, _) | (_, Producers) => Urgency::ActSoon,
            (_, Unknown) => Urgency::Check,
            _ if self.kind.severity == Severity::Error => Urgency::ActNow,
            (_, Unstored | Fragile) => Urgency::ActSoon,
            _ => Urgency::Check,
        }
    }
}
