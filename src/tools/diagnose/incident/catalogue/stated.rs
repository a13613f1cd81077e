//! The cases that a log line states. In `vocabulary.tsv`, such a line has the class `stated` and its kind.
//!
//! To add one, give its rows a new kind, and add a row here with its messages. No rule has to change.

use orrery_input::log::{Kind, Signal};
use orrery_measure::answer::{Stage, Urgency};

use super::*;
use crate::Confidence::{self, High, Medium};

/// What the lines of one kind show.
pub(crate) struct Statement {
    pub kind: Kind,
    pub case: &'static Case,
    pub confidence: Confidence,
    /// The case instead, if the fault has passed, and what shows that.
    pub passed: Option<(&'static Case, Ending)>,
    /// The kind of lines that belong to the case, but do not show it by themselves.
    pub along: Option<Kind>,
    /// A line does not show the case if its stack trace has a frame of this kind.
    pub unless: Option<Kind>,
    /// Nor does it if its stack trace lacks a frame of this kind.
    pub only_with: Option<Kind>,
    /// Nor does it if its consumer goes on with one of these.
    pub handled_by: &'static [Signal],
    /// Nor does it after one of these in its group.
    pub ruled_out_by: &'static [Signal],
    /// Whether it needs its own remedy even if an earlier fault has led to it.
    pub outlasts_cause: bool,
}

/// What shows that a fault has passed.
#[derive(Clone, Copy)]
pub(crate) enum Ending {
    /// No two of its lines are close together.
    NotRepeated,
    /// A broker logs a line of this kind after the last one.
    FollowedBy(Kind),
    /// The controller that wrote the last one stops, loses the Lease or is succeeded.
    NextController,
}

const fn states(kind: Kind, case: &'static Case) -> Statement {
    Statement {
        kind,
        case,
        confidence: High,
        passed: None,
        along: None,
        unless: None,
        only_with: None,
        handled_by: &[],
        ruled_out_by: &[],
        outlasts_cause: false,
    }
}

pub(crate) const STATEMENTS: &[Statement] = &[
    states(Kind::InternalPartitions, &INTERNAL_PARTITIONS),
    states(Kind::LockedState, &LOCKED_STATE),
    states(Kind::OldBrokers, &OLD_BROKERS),
    states(Kind::InvalidTopic, &INVALID_TOPIC),
    states(Kind::InvalidAddress, &INVALID_ADDRESS),
    states(Kind::UnreadableKey, &UNREADABLE_KEY),
    // A consumer that has spoken to its cluster may really lack the memory.
    Statement {
        confidence: Medium,
        along: Some(Kind::OutOfMemory),
        unless: Some(Kind::OtherCall),
        ruled_out_by: &[
            Signal::Seek,
            Signal::CoordinatorFound,
            Signal::Joined,
            Signal::Stable,
            Signal::OffsetFound,
            Signal::PositionReset,
        ],
        ..states(Kind::ForeignResponse, &FOREIGN_RESPONSE)
    },
    states(Kind::OtherCluster, &OTHER_CLUSTER),
    states(Kind::LargeBatch, &LARGE_BATCH),
    states(Kind::UndecodableBatch, &UNDECODABLE_BATCH),
    states(Kind::RevokedPartition, &REVOKED_PARTITION),
    // A seek, a transaction and a login give this error too.
    Statement {
        unless: Some(Kind::OtherCall),
        confidence: Medium,
        ..states(Kind::ErroneousState, &REVOKED_PARTITION)
    },
    Statement { only_with: Some(Kind::StoreCall), ..states(Kind::BareState, &REVOKED_PARTITION) },
    Statement {
        passed: Some((&WRITTEN_AGAIN, Ending::FollowedBy(Kind::Published))),
        ..states(Kind::UnwrittenAssignment, &UNWRITTEN_ASSIGNMENT)
    },
    Statement {
        passed: Some((&LOST_LEASE_ONCE, Ending::NotRepeated)),
        along: Some(Kind::LeaseRequest),
        ..states(Kind::LostLease, &LOST_LEASE)
    },
    states(Kind::DeletedLease, &DELETED_LEASE),
    Statement { outlasts_cause: true, ..states(Kind::DroppedOffsets, &DROPPED_OFFSETS) },
    Statement { outlasts_cause: true, ..states(Kind::DamagedMarker, &DAMAGED_MARKER) },
    Statement {
        passed: Some((&HEARTBEAT_SERVER_REPLACED, Ending::NextController)),
        ..states(Kind::NoHeartbeatServer, &NO_HEARTBEAT_SERVER)
    },
    Statement { confidence: Medium, ..states(Kind::UnpolledRebalance, &UNPOLLED_REBALANCE) },
    Statement {
        handled_by: &[Signal::Seek, Signal::OffsetFound],
        ..states(Kind::NoResetPolicy, &NO_RESET_POLICY)
    },
];

/// A case with the title and the runbook entry of its cause.
const fn case(cause: Cause, summary: Key, effect: Key, remedies: &'static [Remedies]) -> Case {
    Case {
        cause,
        summary,
        effect,
        // Unlike `Stopped`, this is less urgent once the consumer has joined again.
        urgency: Urgency::ActNow,
        stage: Stage::Brokers,
        has_outcome: false,
        heading: None,
        entry: None,
        confirmation: None,
        remedies,
    }
}

const INTERNAL_PARTITIONS: Case = Case {
    heading: Some([
        keys::STATED_INTERNAL_PARTITIONS_TITLE,
        keys::STATED_INTERNAL_PARTITIONS_REPAIR,
    ]),
    ..case(
        Cause::AssignorFailed,
        keys::STATED_INTERNAL_PARTITIONS,
        keys::EFFECT_NO_ASSIGNMENT,
        &[&[
            Action.of(keys::ASSIGNOR_FAILED_ADVICE_INTERNAL, &[]),
            Alternative.of(keys::ASSIGNOR_FAILED_ADVICE_RESET, &[]),
        ]],
    )
};

const LOCKED_STATE: Case = case(
    Cause::ConflictingSettings,
    keys::STATED_LOCKED_STATE,
    keys::EFFECT_CANNOT_CONSUME,
    &[&[Action.of(keys::CONFLICTING_SETTINGS_ADVICE_STATE, &[])]],
);

const OLD_BROKERS: Case = Case {
    heading: Some([keys::STATED_OLD_BROKERS_TITLE, keys::STATED_OLD_BROKERS_REPAIR]),
    ..case(
        Cause::ProtocolMismatch,
        keys::STATED_OLD_BROKERS,
        keys::EFFECT_CANNOT_CONSUME,
        &[&[Action.of(keys::PROTOCOL_MISMATCH_ADVICE_OLD, &[])]],
    )
};

const INVALID_TOPIC: Case = case(
    Cause::TopicMissing,
    keys::STATED_INVALID_TOPIC,
    keys::EFFECT_NO_TOPIC,
    &[&[Action.of(keys::TOPIC_MISSING_ADVICE_INVALID, &[])]],
);

const INVALID_ADDRESS: Case = case(
    Cause::BrokerUnreachable,
    keys::STATED_INVALID_ADDRESS,
    keys::EFFECT_NO_BROKER,
    &[&[Action.of(keys::BROKER_UNREACHABLE_ADVICE_ADDRESS, &[])]],
);

const UNREADABLE_KEY: Case = case(
    Cause::BrokerUnreachable,
    keys::STATED_UNREADABLE_KEY,
    keys::EFFECT_NO_BROKER,
    &[&[Action.of(keys::BROKER_UNREACHABLE_ADVICE_KEY, &[])]],
);

const FOREIGN_RESPONSE: Case = Case {
    heading: Some([keys::STATED_FOREIGN_RESPONSE_TITLE, keys::BROKER_UNREACHABLE_REPAIR]),
    ..case(
        Cause::BrokerUnreachable,
        keys::STATED_FOREIGN_RESPONSE,
        keys::EFFECT_NO_BROKER,
        &[&[Action.of(keys::BROKER_UNREACHABLE_ADVICE_PORT, &[])]],
    )
};

const OTHER_CLUSTER: Case = case(
    Cause::BrokerUnreachable,
    keys::STATED_OTHER_CLUSTER,
    keys::EFFECT_TWO_CLUSTERS,
    &[&[Action.of(keys::BROKER_UNREACHABLE_ADVICE_CLUSTER, &[])]],
);

const LARGE_BATCH: Case = case(
    Cause::PoisonRecord,
    keys::STATED_LARGE_BATCH,
    keys::EFFECT_UNREAD_BATCH,
    &[&[Action.of(keys::POISON_RECORD_ADVICE_LARGE, &[])]],
);

const UNDECODABLE_BATCH: Case = case(
    Cause::PoisonRecord,
    keys::STATED_UNDECODABLE_BATCH,
    keys::EFFECT_UNREAD_BATCH,
    &[&[Action.of(keys::POISON_RECORD_ADVICE_UNDECODABLE, &[])]],
);

const REVOKED_PARTITION: Case = Case {
    urgency: Urgency::ActSoon,
    stage: Stage::Rest,
    confirmation: Some(keys::COMMIT_DURING_REBALANCE_CONFIRMATION_STORE),
    ..case(
        Cause::CommitDuringRebalance,
        keys::STATED_REVOKED_PARTITION,
        keys::EFFECT_COMMIT_FAILED,
        // The runbook has it in librdkafka's remedy.
        &[&[], &[Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_STORE, &[])]],
    )
};

const UNWRITTEN_ASSIGNMENT: Case = Case {
    heading: Some([
        keys::STATED_UNWRITTEN_ASSIGNMENT_TITLE,
        keys::STATED_UNWRITTEN_ASSIGNMENT_REPAIR,
    ]),
    entry: Some("kaas-assignment-file-write-failing"),
    ..case(
        Cause::CoordinatorUnavailable,
        keys::STATED_UNWRITTEN_ASSIGNMENT,
        keys::EFFECT_UNWRITTEN_ASSIGNMENT,
        &[&[
            Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_VOLUME, &[KAAS]),
            Action
                .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_RECOMPUTE, &[KAAS])
                .caution()
                .following(shared::NEW_ASSIGNMENT),
        ]],
    )
};

const LOST_LEASE: Case = Case {
    heading: Some([keys::STATED_LOST_LEASE_TITLE, keys::STATED_LOST_LEASE_REPAIR]),
    entry: Some("kaas-no-current-controller"),
    ..case(
        Cause::CoordinatorUnavailable,
        keys::STATED_LOST_LEASE,
        keys::EFFECT_LOST_LEASE,
        &[&[Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_API, &[KAAS])]],
    )
};

const DELETED_LEASE: Case = Case {
    heading: Some([keys::STATED_DELETED_LEASE_TITLE, keys::STATED_DELETED_LEASE_REPAIR]),
    entry: Some("assignment-went-back"),
    ..case(
        Cause::CoordinatorUnavailable,
        keys::STATED_DELETED_LEASE,
        keys::EFFECT_DELETED_LEASE,
        &[
            &[],
            &[Action
                .of(keys::STATED_DELETED_LEASE_ADVICE, &[KAAS])
                .caution()
                .using(Tool::AnalyzeVolume)
                .then(&[keys::STATED_DELETED_LEASE_ADVICE_SOURCE])],
        ],
    )
};

const DROPPED_OFFSETS: Case = Case {
    urgency: Urgency::ActSoon,
    stage: Stage::Offsets,
    heading: Some([keys::STATED_DROPPED_OFFSETS_TITLE, keys::STATED_DROPPED_OFFSETS_REPAIR]),
    entry: Some("transactional-offsets-never-appear"),
    ..case(
        Cause::CoordinatorMoved,
        keys::STATED_DROPPED_OFFSETS,
        keys::EFFECT_DROPPED_OFFSETS,
        &[
            &[],
            &[Action
                .of(keys::STATED_DROPPED_OFFSETS_ADVICE, &[KAAS])
                .then(&[keys::STATED_DROPPED_OFFSETS_ADVICE_STOP])],
            brokers::COORDINATOR_MOVED.remedies,
        ],
    )
};

const DAMAGED_MARKER: Case = Case {
    stage: Stage::Rest,
    heading: Some([keys::STATED_DAMAGED_MARKER_TITLE, keys::STATED_DAMAGED_MARKER_REPAIR]),
    entry: Some("marker-set-aside"),
    ..case(
        Cause::UnstableOffsets,
        keys::STATED_DAMAGED_MARKER,
        keys::EFFECT_DAMAGED_MARKER,
        &[
            &[],
            &[Action
                .of(keys::STATED_DAMAGED_MARKER_ADVICE, &[KAAS])
                .caution()
                .following(shared::WRITE_MARKER)],
        ],
    )
};

const WRITTEN_AGAIN: Case = Case {
    summary: keys::STATED_WRITTEN_AGAIN,
    effect: keys::EFFECT_WRITTEN_AGAIN,
    remedies: &[&[Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_VOLUME, &[KAAS])]],
    urgency: Urgency::Check,
    stage: Stage::Rest,
    ..UNWRITTEN_ASSIGNMENT
};

const LOST_LEASE_ONCE: Case = Case {
    summary: keys::STATED_LOST_LEASE_ONCE,
    effect: keys::EFFECT_LOST_LEASE_ONCE,
    urgency: Urgency::Check,
    stage: Stage::Rest,
    ..LOST_LEASE
};

const NO_HEARTBEAT_SERVER: Case = Case {
    heading: Some([
        keys::STATED_NO_HEARTBEAT_SERVER_TITLE,
        keys::STATED_NO_HEARTBEAT_SERVER_REPAIR,
    ]),
    entry: Some("kaas-self-fencing"),
    ..case(
        Cause::CoordinatorUnavailable,
        keys::STATED_NO_HEARTBEAT_SERVER,
        keys::EFFECT_NO_HEARTBEAT_SERVER,
        &[&[Action
            .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_CONTROLLER, &[KAAS])
            .caution()
            .following(shared::RESTART_CONTROLLER)]],
    )
};

const HEARTBEAT_SERVER_REPLACED: Case = Case {
    heading: Some([
        keys::STATED_NO_HEARTBEAT_SERVER_TITLE,
        keys::STATED_HEARTBEAT_SERVER_REPLACED_REPAIR,
    ]),
    summary: keys::STATED_HEARTBEAT_SERVER_REPLACED,
    effect: keys::EFFECT_HEARTBEAT_SERVER_REPLACED,
    urgency: Urgency::Check,
    stage: Stage::Rest,
    remedies: &[&[Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_LISTED, &[KAAS])]],
    ..NO_HEARTBEAT_SERVER
};

const UNPOLLED_REBALANCE: Case = Case {
    summary: keys::STATED_UNPOLLED_REBALANCE,
    // The runbook has it among the inferred cases.
    remedies: &[&[], &[Action.of(keys::REBALANCE_TIMEOUT_ADVICE_UNSERVED, &[])]],
    ..Case::UNSERVED_REBALANCE
};

const NO_RESET_POLICY: Case = Case {
    urgency: Urgency::ActNow,
    stage: Stage::Clients,
    heading: Some([keys::STATED_NO_RESET_POLICY_TITLE, keys::STATED_NO_RESET_POLICY_REPAIR]),
    ..case(
        Cause::OffsetOutOfRange,
        keys::STATED_NO_RESET_POLICY,
        keys::EFFECT_CANNOT_CONSUME,
        &[&[Action.of(keys::OFFSET_OUT_OF_RANGE_ADVICE_NO_POLICY, &[])]],
    )
};
