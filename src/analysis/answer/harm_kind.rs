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

/// Whether the harm comes and goes with a restart or a reassignment, so that `guard` waits for its end.
enum Outage {
    No,
    /// A replica of a partition is not in sync.
    Replicas,
    /// A pod of kaas and `assignment.json` disagree. A comparison reports that as a broker that is not back.
    Pod,
    /// A broker, a controller or a reassignment has yet to catch up.
    Other,
}

struct Declaration {
    urgency: Urgency,
    restart: Restart,
    outage: Outage,
    stage: Stage,
}

macro_rules! harms {
    ($($name:ident { urgency: $urgency:ident, restart: $restart:ident, outage: $outage:ident, stage: $stage:ident $(, code: $code:literal)? })+) => {
        /// Its name in kebab case selects its sentences in `harm-label`, `harm-repair` and `verdict-worst`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr, strum::VariantArray)]
        #[strum(serialize_all = "kebab-case")]
        pub enum HarmKind { $($name,)+ }

        impl HarmKind {
            const fn declaration(self) -> Declaration {
                match self {
                    $(Self::$name => Declaration {
                        urgency: Urgency::$urgency,
                        restart: Restart::$restart,
                        outage: Outage::$outage,
                        stage: Stage::$stage,
                    },)+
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

// `code` is a released code that differs from the name. Reports list their findings in this order, so those of errors come first.
harms! {
    NoBroker             { urgency: ActNow,  restart: Allows, outage: No,       stage: Brokers }
    NoAssignment         { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files }
    BadAssignment        { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files }
    UnreadAssignment     { urgency: Check,   restart: Allows, outage: No,       stage: Files }
    IgnoredAssignment    { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files }
    OldAssignment        { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files }
    Quorum               { urgency: ActNow,  restart: Holds,  outage: Other,    stage: Brokers, code: "quorum-lost" }
    Offline              { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers }
    BelowMinIsr          { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers }
    TopicOffline         { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers, code: "partition-offline" }
    TopicBelowMinIsr     { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers, code: "below-min-isr" }
    NoCoordinator        { urgency: ActNow,  restart: Allows, outage: No,       stage: Files }
    Fenced               { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, code: "commits-fail" }
    BadOffsets           { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files }
    ConflictingPins      { urgency: ActSoon, restart: Allows, outage: No,       stage: Files }
    BadSlot              { urgency: ActNow,  restart: Allows, outage: No,       stage: Files }
    StuckTransaction     { urgency: ActNow,  restart: Allows, outage: No,       stage: Files }
    WrongSlot            { urgency: ActSoon, restart: Allows, outage: No,       stage: Files }
    ProducerIds          { urgency: ActSoon, restart: Holds,  outage: No,       stage: Files }
    SharedProducerId     { urgency: ActNow,  restart: Allows, outage: No,       stage: Files }
    UnreadFolder         { urgency: Check,   restart: Allows, outage: No,       stage: Files }
    NotReady             { urgency: ActNow,  restart: Holds,  outage: Pod,      stage: Restart }
    ListedDead           { urgency: ActSoon, restart: Holds,  outage: Pod,      stage: Restart }
    Frozen               { urgency: Check,   restart: Allows, outage: No,       stage: Restart }
    NoCommits            { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    OffsetsDirectory     { urgency: ActSoon, restart: Holds,  outage: No,       stage: Rest }
    UnstoredCommits      { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    Draining             { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    Markers              { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    OwedMarkers          { urgency: Wait,    restart: Holds,  outage: No,       stage: Rest }
    NoTimeout            { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    InvalidOffsets       { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    Stopped              { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    Unassigned           { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    LagSkewed            { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    Controller           { urgency: ActSoon, restart: Holds,  outage: Other,    stage: Brokers }
    UnderReplicated      { urgency: Check,   restart: Holds,  outage: Replicas, stage: Brokers }
    Replicas             { urgency: Check,   restart: Holds,  outage: Replicas, stage: Brokers }
    Reassignment         { urgency: Wait,    restart: Holds,  outage: Other,    stage: Rest }
    Unfenced             { urgency: Review,  restart: Allows, outage: No,       stage: Rest }
    BrokerTwice          { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    RepeatedPins         { urgency: Review,  restart: Allows, outage: No,       stage: Rest }
    EmptyId              { urgency: Review,  restart: Allows, outage: No,       stage: Rest }
    GroupIds             { urgency: Review,  restart: Allows, outage: No,       stage: Rest }
    ProducerFiles        { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    UnreadSlot           { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    UnreadFile           { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    NoRedundancy         { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    FewReplicas          { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    Mismatch             { urgency: Check,   restart: Allows, outage: No,       stage: Rest }
    Rebalancing          { urgency: Wait,    restart: Allows, outage: No,       stage: Rest }
    Skewed               { urgency: Review,  restart: Allows, outage: No,       stage: Rest }
    Idle                 { urgency: Review,  restart: Allows, outage: No,       stage: Rest }

    // No single finding shows these.
    TopicLost            { urgency: ActNow,  restart: Allows, outage: No,       stage: Topics }
    VolumeWentBack       { urgency: ActNow,  restart: Allows, outage: No,       stage: Topics }
    OffsetsTopicGrown    { urgency: ActNow,  restart: Allows, outage: No,       stage: Topics }
    UnlistedLeader       { urgency: ActNow,  restart: Allows, outage: No,       stage: Files }
    LogTruncated         { urgency: ActNow,  restart: Allows, outage: No,       stage: Records }
    OffsetLost           { urgency: ActNow,  restart: Allows, outage: No,       stage: Offsets }
    OffsetReset          { urgency: ActNow,  restart: Allows, outage: No,       stage: Offsets }
    BrokerNotBack        { urgency: Check,   restart: Holds,  outage: Other,    stage: Brokers }
    Stalled              { urgency: ActNow,  restart: Allows, outage: No,       stage: Consumers, code: "consumption-stopped" }
    TransactionStateLost { urgency: ActNow,  restart: Allows, outage: No,       stage: Rest }
    Interrupted          { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    ReplicasReduced      { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    VotersRemoved        { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    VotersLeft           { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    OffsetsAtRisk        { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
    ReplicasLeft         { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest }
}

impl HarmKind {
    #[must_use]
    pub const fn urgency(self) -> Urgency {
        self.declaration().urgency
    }

    #[must_use]
    pub const fn holds_restart(self) -> bool {
        matches!(self.declaration().restart, Restart::Holds)
    }

    pub(crate) const fn is_outage(self) -> bool {
        !matches!(self.declaration().outage, Outage::No)
    }

    pub(crate) const fn is_of_pod(self) -> bool {
        matches!(self.declaration().outage, Outage::Pod)
    }

    pub(crate) const fn lacks_replicas(self) -> bool {
        matches!(self.declaration().outage, Outage::Replicas)
    }

    #[must_use]
    pub const fn stage(self) -> Stage {
        self.declaration().stage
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
