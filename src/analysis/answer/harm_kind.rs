//! The table of every kind of harm to a cluster. `analyze`, `diff`, `guard`, `plan` and `diagnose` all read it.

use orrery_model::base::messages::Message;

use super::Urgency;
use crate::keys;

/// When a harm is repaired among others of the same urgency, earliest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    Topics,
    Brokers,
    Files,
    /// A restart follows the repair of the files that the broker reads when it starts.
    Restart,
    Records,
    /// A restore needs the topics and the coordinators, and no group may move after it.
    Offsets,
    /// Consumers cannot recover before the cluster has.
    Consumers,
    Rest,
}

/// Whether a broker may be restarted while the harm lasts.
enum Restart {
    Allows,
    Holds,
}

macro_rules! harms {
    ($($name:ident $urgency:ident $restart:ident $stage:ident $($code:literal)?;)+) => {
        /// Its name in kebab case selects its sentences in `harm-label`, `harm-repair` and `verdict-worst`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr, strum::VariantArray)]
        #[strum(serialize_all = "kebab-case")]
        pub enum HarmKind { $($name,)+ }

        impl HarmKind {
            const fn row(self) -> (Urgency, Restart, Stage) {
                match self {
                    $(Self::$name => (Urgency::$urgency, Restart::$restart, Stage::$stage),)+
                }
            }

            /// What scripts find it by, unless it comes from findings or problems, which have their own codes.
            #[must_use]
            pub fn code(self) -> &'static str {
                match self {
                    $($(Self::$name => $code,)?)+
                    _ => self.into(),
                }
            }
        }
    };
}

// The columns are the name, the urgency, whether it holds a restart, the stage of its repair, and any released code
// that differs from the name. Reports list their findings in this order, so those of errors come first.
harms! {
    NoBroker             ActNow  Allows Brokers;
    NoAssignment         ActNow  Holds  Files;
    BadAssignment        ActNow  Holds  Files;
    UnreadAssignment     Check   Allows Files;
    IgnoredAssignment    ActNow  Holds  Files;
    Quorum               ActNow  Holds  Brokers "quorum-lost";
    Offline              ActNow  Holds  Brokers;
    BelowMinIsr          ActNow  Holds  Brokers;
    TopicOffline         ActNow  Holds  Brokers "partition-offline";
    TopicBelowMinIsr     ActNow  Holds  Brokers "below-min-isr";
    NoCoordinator        ActNow  Allows Files;
    Fenced               ActNow  Allows Files "commits-fail";
    BadOffsets           ActNow  Holds  Files;
    ConflictingPins      ActSoon Allows Files;
    BadSlot              ActNow  Allows Files;
    StuckTransaction     ActNow  Allows Files;
    WrongSlot            ActSoon Allows Files;
    ProducerIds          ActSoon Holds  Files;
    SharedProducerId     ActNow  Allows Files;
    UnreadFolder         Check   Allows Files;
    NotReady             ActNow  Holds  Restart;
    Frozen               Check   Allows Restart;
    NoCommits            Check   Allows Rest;
    OffsetsDirectory     ActSoon Holds  Rest;
    UnstoredCommits      ActSoon Allows Rest;
    Draining             ActSoon Allows Rest;
    Markers              Check   Allows Rest;
    OwedMarkers          Wait    Holds  Rest;
    NoTimeout            Check   Allows Rest;
    InvalidOffsets       Check   Allows Rest;
    Stopped              Check   Allows Rest;
    Unassigned           Check   Allows Rest;
    LagSkewed            Check   Allows Rest;
    Controller           ActSoon Holds  Brokers;
    UnderReplicated      Check   Holds  Brokers;
    Replicas             Check   Holds  Brokers;
    Reassignment         Wait    Holds  Rest;
    Unfenced             Review  Allows Rest;
    BrokerTwice          ActSoon Allows Rest;
    RepeatedPins         Review  Allows Rest;
    EmptyId              Review  Allows Rest;
    GroupIds             Review  Allows Rest;
    ProducerFiles        ActSoon Allows Rest;
    UnreadSlot           Check   Allows Rest;
    UnreadFile           Check   Allows Rest;
    NoRedundancy         ActSoon Allows Rest;
    FewReplicas          ActSoon Allows Rest;
    Mismatch             Check   Allows Rest;
    Rebalancing          Wait    Allows Rest;
    Skewed               Review  Allows Rest;
    Idle                 Review  Allows Rest;

    // No single finding shows these.
    TopicLost            ActNow  Allows Topics;
    VolumeWentBack       ActNow  Allows Topics;
    OffsetsTopicGrown    ActNow  Allows Topics;
    UnlistedLeader       ActNow  Allows Files;
    LogTruncated         ActNow  Allows Records;
    OffsetLost           ActNow  Allows Offsets;
    OffsetReset          ActNow  Allows Offsets;
    BrokerNotBack        Check   Holds  Brokers;
    Stalled              ActNow  Allows Consumers "consumption-stopped";
    TransactionStateLost ActNow  Allows Rest;
    Interrupted          ActSoon Allows Rest;
    ReplicasReduced      ActSoon Allows Rest;
    VotersRemoved        ActSoon Allows Rest;
    VotersLeft           ActSoon Allows Rest;
    OffsetsAtRisk        ActSoon Allows Rest;
    ReplicasLeft         ActSoon Allows Rest;
}

impl HarmKind {
    #[must_use]
    pub const fn urgency(self) -> Urgency {
        self.row().0
    }

    #[must_use]
    pub const fn holds_restart(self) -> bool {
        matches!(self.row().1, Restart::Holds)
    }

    #[must_use]
    pub const fn stage(self) -> Stage {
        self.row().2
    }

    /// A few words, such as "Offset lost".
    #[must_use]
    pub fn label(self) -> Message {
        Message::new(keys::HARM_LABEL).with("variant", <&str>::from(self))
    }

    /// What its steps achieve, such as "Bring the brokers back".
    #[must_use]
    pub fn repair(self) -> Message {
        Message::new(keys::HARM_REPAIR).with("variant", <&str>::from(self))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use orrery_model::base::messages::Locale;
    use strum::VariantArray;

    use super::*;

    /// A kind that a message lacks would share its default text with another.
    #[test]
    fn every_kind_has_its_own_label_and_repair() {
        for locale in [Locale::English, Locale::Chinese] {
            for message in [HarmKind::label, HarmKind::repair] {
                let kinds = HarmKind::VARIANTS.iter();
                let texts = BTreeSet::from_iter(kinds.map(|kind| message(*kind).text_in(locale)));
                assert_eq!(texts.len(), HarmKind::VARIANTS.len());
            }
        }
    }
}
