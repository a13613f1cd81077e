//! What each kind of finding means for consumers.

use orrery_model::base::messages::Message;

use crate::answer::Tone;
use crate::keys;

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
