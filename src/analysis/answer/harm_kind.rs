//! Declares every kind of harm to a cluster. `analyze`, `diff`, `guard`, `plan`, `diagnose` and the runbook read these rows.

use orrery_model::base::messages::Message;

use super::Operation::*;
use super::shared::*;
use super::{Action, Procedure, Remedy, System, Urgency};
use crate::keys::{self, *};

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

/// Whether something is lost that no later snapshot brings back.
enum Loss {
    No,
    /// It is a fact of the past, although a later write can hide it.
    Past,
    /// Like `Past`, and no offset brings the records back.
    Records,
    /// Records are gone with their topics, unless the snapshot only misses those.
    Topics,
}

struct Declaration {
    loss: Loss,
    urgency: Urgency,
    restart: Restart,
    outage: Outage,
    stage: Stage,
}

macro_rules! harms {
    ($($name:ident { urgency: $urgency:ident, restart: $restart:ident, outage: $outage:ident, stage: $stage:ident, loss: $loss:ident
        $(, code: $code:literal)? $(, only_in: $system:expr, steps: $steps:expr)? })+) => {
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
                        loss: Loss::$loss,
                    },)+
                }
            }

            /// `None` if it comes from findings, which declare their own steps.
            #[must_use]
            pub const fn steps(self) -> Option<Procedure> {
                match self {
                    $($(Self::$name => Some($steps),)?)+
                    _ => None,
                }
            }

            /// The system that has it, unless both do or it comes from findings.
            #[must_use]
            pub const fn system(self) -> Option<System> {
                match self {
                    $($(Self::$name => $system,)?)+
                    _ => None,
                }
            }

            /// What scripts find it by, unless it comes from findings, which have their own codes.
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
    NoBroker             { urgency: ActNow,  restart: Allows, outage: No,       stage: Brokers, loss: No }
    NoAssignment         { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files, loss: No }
    BadAssignment        { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files, loss: No }
    UnreadAssignment     { urgency: Check,   restart: Allows, outage: No,       stage: Files, loss: No }
    IgnoredAssignment    { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files, loss: No }
    OldAssignment        { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files, loss: No }
    Quorum               { urgency: ActNow,  restart: Holds,  outage: Other,    stage: Brokers, loss: No, code: "quorum-lost" }
    Offline              { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers, loss: No }
    BelowMinIsr          { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers, loss: No }
    TopicOffline         { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers, loss: No, code: "partition-offline" }
    TopicBelowMinIsr     { urgency: ActNow,  restart: Holds,  outage: Replicas, stage: Brokers, loss: No, code: "below-min-isr" }
    NoCoordinator        { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, loss: No }
    Fenced               { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, loss: No, code: "commits-fail" }
    BadOffsets           { urgency: ActNow,  restart: Holds,  outage: No,       stage: Files, loss: No }
    ConflictingPins      { urgency: ActSoon, restart: Allows, outage: No,       stage: Files, loss: No }
    BadSlot              { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, loss: No }
    StuckTransaction     { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, loss: No }
    WrongSlot            { urgency: ActSoon, restart: Allows, outage: No,       stage: Files, loss: No }
    ProducerIds          { urgency: ActSoon, restart: Holds,  outage: No,       stage: Files, loss: No }
    SharedProducerId     { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, loss: No }
    UnreadFolder         { urgency: Check,   restart: Allows, outage: No,       stage: Files, loss: No }
    NotReady             { urgency: ActNow,  restart: Holds,  outage: Pod,      stage: Restart, loss: No }
    ListedDead           { urgency: ActSoon, restart: Holds,  outage: Pod,      stage: Restart, loss: No }
    Frozen               { urgency: Check,   restart: Allows, outage: No,       stage: Restart, loss: No }
    NoCommits            { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    OffsetsDirectory     { urgency: ActSoon, restart: Holds,  outage: No,       stage: Rest, loss: No }
    UnstoredCommits      { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No }
    Draining             { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No }
    Markers              { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    OwedMarkers          { urgency: Wait,    restart: Holds,  outage: No,       stage: Rest, loss: No }
    NoTimeout            { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    InvalidOffsets       { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    Stopped              { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    Unassigned           { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    LagSkewed            { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    Controller           { urgency: ActSoon, restart: Holds,  outage: Other,    stage: Brokers, loss: No }
    UnderReplicated      { urgency: Check,   restart: Holds,  outage: Replicas, stage: Brokers, loss: No }
    Replicas             { urgency: Check,   restart: Holds,  outage: Replicas, stage: Brokers, loss: No }
    Reassignment         { urgency: Wait,    restart: Holds,  outage: Other,    stage: Rest, loss: No }
    Unfenced             { urgency: Review,  restart: Allows, outage: No,       stage: Rest, loss: No }
    BrokerTwice          { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No }
    RepeatedPins         { urgency: Review,  restart: Allows, outage: No,       stage: Rest, loss: No }
    EmptyId              { urgency: Review,  restart: Allows, outage: No,       stage: Rest, loss: No }
    GroupIds             { urgency: Review,  restart: Allows, outage: No,       stage: Rest, loss: No }
    ProducerFiles        { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No }
    UnreadSlot           { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    UnreadFile           { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    DangerousSetting     { urgency: ActSoon, restart: Allows, outage: No,       stage: Brokers, loss: No }
    NoRedundancy         { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No }
    FewReplicas          { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No }
    Mismatch             { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: No }
    Rebalancing          { urgency: Wait,    restart: Allows, outage: No,       stage: Rest, loss: No }
    Skewed               { urgency: Review,  restart: Allows, outage: No,       stage: Rest, loss: No }
    Idle                 { urgency: Review,  restart: Allows, outage: No,       stage: Rest, loss: No }

    // No single finding shows these, so they have steps of their own.
    TopicLost            { urgency: ActNow,  restart: Allows, outage: No,       stage: Topics, loss: Topics,
                           only_in: None, steps: LOST_TOPICS }
    VolumeWentBack       { urgency: ActNow,  restart: Allows, outage: No,       stage: Topics, loss: No,
                           only_in: Some(System::Kaas), steps: &[Say(WORSE_DO_CHECK_VOLUME)] }
    OffsetsTopicGrown    { urgency: ActNow,  restart: Allows, outage: No,       stage: Topics, loss: No,
                           only_in: Some(System::Kafka), steps: &[Say(WORSE_DO_STOP_ALL), Run(WORSE_DO_SAVE_GROWN, Action::Export), Say(WORSE_DO_RESTART_GROWN), Run(WORSE_DO_COMMIT_GROWN, Action::Import), START_CONSUMERS] }
    UnlistedLeader       { urgency: ActNow,  restart: Allows, outage: No,       stage: Files, loss: No,
                           only_in: Some(System::Kaas), steps: &[SAVE_OFFSETS, STOP_FOR_MOVE, RECOMPUTE, START_CONSUMERS, Use(Remedy::CompareAgain(System::Kaas))] }
    LogTruncated         { urgency: ActNow,  restart: Allows, outage: No,       stage: Records, loss: Records,
                           only_in: Some(System::Kafka), steps: &[Say(WORSE_DO_TRUNCATED), Follow(RESEND_RECORDS)] }
    RecordsDeleted       { urgency: ActNow,  restart: Allows, outage: No,       stage: Records, loss: Records,
                           only_in: Some(System::Kafka), steps: &[Say(WORSE_DO_CHECK_RETENTION), Say(WORSE_DO_READ_REST), Follow(RESEND_RECORDS)] }
    OffsetLost           { urgency: ActNow,  restart: Allows, outage: No,       stage: Offsets, loss: Past,
                           only_in: None, steps: &[Restore] }
    OffsetReset          { urgency: ActNow,  restart: Allows, outage: No,       stage: Offsets, loss: Past,
                           only_in: None, steps: &[Restore] }
    BrokerNotBack        { urgency: Check,   restart: Holds,  outage: Other,    stage: Brokers, loss: No,
                           only_in: None, steps: &[On(System::Kaas, &[Use(Remedy::CheckPods)]), On(System::Kafka, &[StartBrokers])] }
    Stalled              { urgency: ActNow,  restart: Allows, outage: No,       stage: Consumers, loss: No, code: "consumption-stopped",
                           only_in: None, steps: &[Use(Remedy::CheckConsumers)] }
    TransactionStateLost { urgency: ActNow,  restart: Allows, outage: No,       stage: Rest, loss: Past,
                           only_in: Some(System::Kaas), steps: &[Say(WORSE_DO_PRODUCERS)] }
    ProducerIdsReset     { urgency: ActSoon, restart: Allows, outage: No,       stage: Files, loss: Past,
                           only_in: Some(System::Kaas), steps: &[StopExposed, Run(WORSE_DO_NEXT_BLOCK, Action::NextBlock), Run(STEP_RESTART_BROKER, Action::Restart), START_CONSUMERS] }
    RestartedAgain       { urgency: ActNow,  restart: Allows, outage: No,       stage: Brokers, loss: Past,
                           only_in: None, steps: &[Say(WORSE_DO_FIND_CRASH)] }
    DownTogether         { urgency: Check,   restart: Allows, outage: No,       stage: Rest, loss: Past,
                           only_in: None, steps: &[Say(WORSE_DO_ONE_AT_A_TIME)] }
    PartitionStopped     { urgency: ActNow,  restart: Allows, outage: No,       stage: Brokers, loss: No,
                           only_in: None, steps: &[Unless(WORSE_UNLESS_QUIET), Say(WORSE_DO_CHECK_WRITES)] }
    Interrupted          { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: Past,
                           only_in: Some(System::Kafka), steps: &[Run(WORSE_DO_AVOID_OUTAGE, Action::Topics("--under-replicated-partitions"))] }
    ReplicasReduced      { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No,
                           only_in: Some(System::Kafka), steps: &[Unless(WORSE_UNLESS_REDUCED), Run(WORSE_DO_ADD_REPLICAS, Action::Reassign)] }
    VotersRemoved        { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No,
                           only_in: Some(System::Kafka), steps: &[Unless(WORSE_UNLESS_VOTERS), AddVoters] }
    VotersLeft           { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No,
                           only_in: Some(System::Kafka), steps: &[Run(STEP_REMOVE_VOTERS, Action::Quorum)] }
    OffsetsAtRisk        { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No,
                           only_in: Some(System::Kaas), steps: &[StopExposed, Run(STEP_RESTART_COORDINATOR, Action::Restart), Use(Remedy::LoadOffsets), START_CONSUMERS] }
    ReplicasLeft         { urgency: ActSoon, restart: Allows, outage: No,       stage: Rest, loss: No,
                           only_in: Some(System::Kafka), steps: &[Use(Remedy::MoveReplicas)] }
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

    pub(crate) const fn is_loss(self) -> bool {
        matches!(self.declaration().loss, Loss::Past | Loss::Records)
    }

    pub(crate) const fn loses_records(self) -> bool {
        matches!(self.declaration().loss, Loss::Records | Loss::Topics)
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
