//! Whether the reader of an answer must act.

use orrery_model::base::messages::Message;

use super::Tone;
use crate::keys;

/// The urgencies of harms come first, with the highest at the top. Those of plans and rollouts follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Urgency {
    /// A plan would cause the harm.
    Foreseen,
    /// Consumers are harmed until someone acts.
    ActNow,
    /// Consumers work now, but a later event will harm them.
    ActSoon,
    /// The input does not tell, and a step says what would.
    Check,
    /// The state is expected to end by itself.
    Wait,
    /// It does no harm as things are.
    Review,
    Nothing,
    /// A plan is safe only without running consumers.
    StopConsumers,
    StopRollout,
    ContinueRollout,
}

impl Urgency {
    /// Whether something must be repaired or awaited before a restart.
    #[must_use]
    pub const fn holds_restart(self) -> bool {
        matches!(self, Self::ActNow | Self::Wait | Self::StopRollout)
    }

    #[must_use]
    pub fn describe(self) -> (Tone, Message) {
        let (tone, key) = match self {
            Self::Foreseen => (Tone::Warning, keys::URGENCY_FORESEEN),
            Self::ActNow => (Tone::Error, keys::URGENCY_ACT_NOW),
            Self::ActSoon => (Tone::Warning, keys::URGENCY_ACT_SOON),
            Self::Wait => (Tone::Warning, keys::URGENCY_WAIT),
            Self::Check => (Tone::Warning, keys::URGENCY_CHECK),
            Self::Review => (Tone::Warning, keys::URGENCY_REVIEW),
            Self::Nothing => (Tone::Ok, keys::URGENCY_NOTHING),
            Self::StopConsumers => (Tone::Error, keys::URGENCY_STOP_CONSUMERS),
            Self::StopRollout => (Tone::Error, keys::URGENCY_STOP),
            Self::ContinueRollout => (Tone::Ok, keys::URGENCY_CONTINUE),
        };
        (tone, key.into())
    }
}
