//! Coordinators and brokers that fail or move.

use orrery_analysis::registry::Kind;
use orrery_measure::answer::{Stage, System, Urgency};

use super::*;

const SILENT: Condition = Variant(Detail::Unreachable);

pub(super) const COORDINATOR_MOVED: Entry = Entry {
    kind: Kind::of_log(
        "coordinator-moved",
        None,
        Urgency::Check,
        Stage::Rest,
        [
            keys::COORDINATOR_MOVED_TITLE,
            keys::COORDINATOR_MOVED_REPAIR,
            keys::COORDINATOR_MOVED_EXPLANATION,
        ],
    ),
    confirmation: keys::COORDINATOR_MOVED_CONFIRMATION,
    error_texts: &[
        "NOT_COORDINATOR",
        "This is not the correct coordinator",
        "Broker: Not coordinator",
        "is unavailable or invalid",
        "Resigned as the group coordinator",
        "coordinator moved",
        "UNKNOWN_MEMBER_ID",
    ],
    remedies: &[
        Action
            .of(keys::COORDINATOR_MOVED_ADVICE_OFFSETS, &[KAAS, Not(&WORKER)])
            .then(&[keys::COORDINATOR_MOVED_ADVICE_RESTORE]),
        Action.of(keys::COORDINATOR_MOVED_ADVICE_WAIT, &[Not(&GAVE_UP), WORKER]).then(&[
            keys::COORDINATOR_MOVED_ADVICE_RECONNECT,
            keys::COORDINATOR_MOVED_ADVICE_STOPPED,
        ]),
        Action
            .of(keys::COORDINATOR_MOVED_ADVICE_PROGRESS, &[Not(&GAVE_UP), Not(&WORKER)])
            .then(&[keys::COORDINATOR_MOVED_ADVICE_RESTART, keys::COORDINATOR_MOVED_ADVICE_STOPPED])
            .using(Tool::DescribeGroup),
        Action.of(keys::COORDINATOR_MOVED_ADVICE_STOPPED, &[GAVE_UP]),
        Action.of(keys::COORDINATOR_MOVED_ADVICE_SILENT, &[SILENT]),
        Action.of(
            keys::COORDINATOR_MOVED_ADVICE_KAFKA,
            &[KAFKA, Not(&Variant(Detail::BrokerShutdown)), Not(&SILENT)],
        ),
        Action
            .of(keys::COORDINATOR_MOVED_ADVICE_KAAS, &[KAAS])
            .caution()
            .then(&[keys::COORDINATOR_MOVED_ADVICE_STABLE]),
        Action.of(keys::COORDINATOR_MOVED_ADVICE_CHECK, &[UNKNOWN_SYSTEM, Not(&WORKER)]),
    ],
};

pub(super) const COORDINATOR_UNAVAILABLE: Entry = Entry {
    kind: Kind::of_log(
        "coordinator-unavailable",
        None,
        Urgency::ActNow,
        Stage::Brokers,
        [
            keys::COORDINATOR_UNAVAILABLE_TITLE,
            keys::COORDINATOR_UNAVAILABLE_REPAIR,
            keys::COORDINATOR_UNAVAILABLE_EXPLANATION,
        ],
    ),
    confirmation: keys::COORDINATOR_UNAVAILABLE_CONFIRMATION,
    error_texts: &[
        "COORDINATOR_NOT_AVAILABLE",
        "The coordinator is not available",
        "Coordinator not available",
        "Failed to find group coordinator",
        "is unavailable or invalid",
        "session timed out without receiving a heartbeat response",
        "NotEnoughReplicasException",
        "Leader: none",
        "does not meet the required replication factor",
        "when storing group assignment",
        "Failed to load metadata from",
        "offset commit write failed",
    ],
    remedies: &[
        Action
            .of(
                keys::COORDINATOR_UNAVAILABLE_ADVICE_REPLICAS,
                &[
                    KAFKA,
                    Not(&SILENT),
                    Not(&Variant(Detail::MissingOffsetsTopic)),
                    Not(&Variant(Detail::NoBrokerAlive)),
                    Not(&Variant(Detail::WriteRejected)),
                    Not(&Variant(Detail::SameBrokerRefuses)),
                    Not(&Variant(Detail::LoadFailed)),
                ],
            )
            .then(&[keys::COORDINATOR_UNAVAILABLE_ADVICE_CLIENT]),
        Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_REPLICATION, &[KAFKA, NoVariant]),
        Action.of(
            keys::COORDINATOR_UNAVAILABLE_ADVICE_MIN_ISR,
            &[KAFKA, Variant(Detail::BelowMinIsr)],
        ),
        Action.of(
            keys::COORDINATOR_UNAVAILABLE_ADVICE_TOPIC,
            &[KAFKA, Variant(Detail::MissingOffsetsTopic)],
        ),
        Action.of(
            keys::COORDINATOR_UNAVAILABLE_ADVICE_NO_BROKER,
            &[KAFKA, Variant(Detail::NoBrokerAlive)],
        ),
        Action
            .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_SIZE, &[KAFKA, Variant(Detail::WriteRejected)])
            .then(&[keys::COORDINATOR_UNAVAILABLE_ADVICE_LIMIT]),
        Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_NETWORK, &[KAFKA, SILENT]).then(&[
            keys::COORDINATOR_UNAVAILABLE_ADVICE_ONE_CLIENT,
            keys::COORDINATOR_UNAVAILABLE_ADVICE_FROZEN,
        ]),
        Action
            .of(
                keys::COORDINATOR_UNAVAILABLE_ADVICE_REFUSES,
                &[KAFKA, Variant(Detail::SameBrokerRefuses)],
            )
            .then(&[
                keys::COORDINATOR_UNAVAILABLE_ADVICE_REFUSED_CLIENT,
                keys::COORDINATOR_UNAVAILABLE_ADVICE_FAILED_LOAD,
            ]),
        Action
            .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_LOAD, &[KAFKA, Variant(Detail::LoadFailed)])
            .then(&[keys::COORDINATOR_UNAVAILABLE_ADVICE_TAKE_OVER]),
        Action.of(
            keys::COORDINATOR_UNAVAILABLE_ADVICE_REFUSES_KAAS,
            &[KAAS, Variant(Detail::SameBrokerRefuses)],
        ),
        Action
            .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_KAAS, &[KAAS])
            .following(shared::REPLACE_POD)
            .then(&[keys::COORDINATOR_UNAVAILABLE_ADVICE_LEASE]),
        Precaution.of(keys::ADVICE_RESTART_SAVE, &[UNKNOWN_SYSTEM, SILENT]),
        Precaution
            .of(keys::ADVICE_RESTART_SAVE, &[UNKNOWN_SYSTEM, Variant(Detail::SameBrokerRefuses)]),
    ],
};

pub(super) const COORDINATOR_LOADING: Entry = Entry {
    kind: Kind::of_log(
        "coordinator-loading",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Brokers,
        [
            keys::COORDINATOR_LOADING_TITLE,
            keys::COORDINATOR_LOADING_REPAIR,
            keys::COORDINATOR_LOADING_EXPLANATION,
        ],
    ),
    confirmation: keys::COORDINATOR_LOADING_CONFIRMATION,
    error_texts: &[
        "COORDINATOR_LOAD_IN_PROGRESS",
        "The coordinator is loading",
        "Coordinator load in progress",
    ],
    remedies: &[
        Action
            .of(keys::COORDINATOR_LOADING_ADVICE_WAIT, &[])
            .then(&[keys::COORDINATOR_LOADING_ADVICE_CLIENT]),
        Action
            .of(keys::COORDINATOR_LOADING_ADVICE_CLEANER, &[])
            .then(&[keys::COORDINATOR_LOADING_ADVICE_REPAIR]),
    ],
};

pub(super) const BROKER_UNREACHABLE: Entry = Entry {
    kind: Kind::of_log(
        "broker-unreachable",
        None,
        Urgency::ActNow,
        Stage::Brokers,
        [
            keys::BROKER_UNREACHABLE_TITLE,
            keys::BROKER_UNREACHABLE_REPAIR,
            keys::BROKER_UNREACHABLE_EXPLANATION,
        ],
    ),
    confirmation: keys::BROKER_UNREACHABLE_CONFIRMATION,
    error_texts: &[
        "could not be established",
        "Connection refused",
        "UnknownHostException",
        "run out of available brokers",
        "NoBrokersAvailable",
        "brokers are down",
        "SaslAuthenticationException",
        "SSL handshake failed",
        "failed authentication",
    ],
    remedies: &[
        Action
            .of(
                keys::BROKER_UNREACHABLE_ADVICE_NETWORK,
                &[Not(&Variant(Detail::LoopbackAddress)), Not(&Variant(Detail::Authentication))],
            )
            .then(&[keys::BROKER_UNREACHABLE_ADVICE_SECURITY]),
        Action.of(
            keys::BROKER_UNREACHABLE_ADVICE_LOOPBACK,
            &[KAFKA, Variant(Detail::LoopbackAddress)],
        ),
        Action.of(
            keys::BROKER_UNREACHABLE_ADVICE_LOOPBACK_KAAS,
            &[KAAS, Variant(Detail::LoopbackAddress)],
        ),
        Precaution
            .of(keys::ADVICE_RESTART_SAVE, &[UNKNOWN_SYSTEM, Variant(Detail::LoopbackAddress)]),
        Action
            .of(keys::BROKER_UNREACHABLE_ADVICE_AUTHENTICATION, &[Variant(Detail::Authentication)]),
        Action.of(keys::BROKER_UNREACHABLE_ADVICE_TASK, &[TASK]),
    ],
};
