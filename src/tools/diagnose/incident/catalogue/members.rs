//! Members that lose their place, or share one.

use orrery_analysis::registry::Kind;
use orrery_measure::answer::{Stage, System, Urgency};

use super::*;

pub(super) const POLL_TIMEOUT: Entry = Entry {
    kind: Kind::of_log(
        "poll-timeout",
        None,
        Urgency::ActNow,
        Stage::Consumers,
        [keys::POLL_TIMEOUT_TITLE, keys::POLL_TIMEOUT_REPAIR, keys::POLL_TIMEOUT_EXPLANATION],
    ),
    confirmation: keys::POLL_TIMEOUT_CONFIRMATION,
    error_texts: &[
        "consumer poll timeout has expired",
        "Application maximum poll interval",
        "MAX_POLL_EXCEEDED",
        "CommitFailedException",
        "not part of an active group",
        "UNKNOWN_MEMBER_ID",
        "ILLEGAL_GENERATION",
    ],
    remedies: &[
        Action
            .of(
                keys::POLL_TIMEOUT_ADVICE_BATCH,
                &[
                    NoVariant,
                    Not(&WORKER),
                    Not(&LIBRDKAFKA),
                    Not(&KAFKAJS),
                    Not(&SARAMA),
                    Not(&KAFKA_GO),
                    Not(&FRANZ_GO),
                ],
            )
            .naming_poll_interval(),
        Action.of(keys::REBALANCE_TIMEOUT_ADVICE_LISTENER, &[Variant(Detail::BlockedListener)]),
        Action
            .of(keys::POLL_TIMEOUT_ADVICE_LIBRDKAFKA, &[LIBRDKAFKA])
            .then(&[keys::POLL_TIMEOUT_ADVICE_PAUSE]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_KAFKAJS, &[KAFKAJS]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_SARAMA, &[SARAMA]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_KAFKA_GO, &[KAFKA_GO]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_FRANZ_GO, &[FRANZ_GO]),
        Remark.of(keys::POLL_TIMEOUT_ADVICE_AIOKAFKA, &[AIOKAFKA]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_SPRING, &[SPRING]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_STREAMS, &[STREAMS]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_WORKER, &[WORKER]),
        Remark.of(keys::POLL_TIMEOUT_ADVICE_TASK, &[TASK]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_NO_RECORDS, &[Variant(Detail::NoRecords)]),
    ],
};

pub(super) const SESSION_TIMEOUT: Entry = Entry {
    kind: Kind::of_log(
        "session-timeout",
        None,
        Urgency::ActNow,
        Stage::Consumers,
        [
            keys::SESSION_TIMEOUT_TITLE,
            keys::SESSION_TIMEOUT_REPAIR,
            keys::SESSION_TIMEOUT_EXPLANATION,
        ],
    ),
    confirmation: keys::SESSION_TIMEOUT_CONFIRMATION,
    error_texts: &[
        "on heartbeat expiration",
        "has failed, removing it from the group",
        "the member session expired",
        "Consumer group session timed out",
        "The coordinator is not aware of this member",
        "Broker: Unknown member",
        "CommitFailedException",
        "UNKNOWN_MEMBER_ID",
        "FENCED_MEMBER_EPOCH",
    ],
    remedies: &[
        Action.of(keys::SESSION_TIMEOUT_ADVICE_BROKER, &[Variant(Detail::OneBroker)]),
        Action
            .of(keys::SESSION_TIMEOUT_ADVICE_KAFKAJS, &[KAFKAJS])
            .then(&[keys::SESSION_TIMEOUT_ADVICE_KAFKAJS_TIMEOUT]),
        Action.of(keys::SESSION_TIMEOUT_ADVICE_AIOKAFKA, &[AIOKAFKA]),
        Action.of(keys::SESSION_TIMEOUT_ADVICE_KAFKA_PYTHON, &[KAFKA_PYTHON]),
        Action
            .of(keys::SESSION_TIMEOUT_ADVICE_PROCESS, &[])
            .then(&[keys::SESSION_TIMEOUT_ADVICE_CLOSE]),
        Alternative.of(
            keys::SESSION_TIMEOUT_ADVICE_CLASSIC,
            &[CLASSIC, Not(&KAFKAJS), Not(&Variant(Detail::OneBroker))],
        ),
        Alternative.of(keys::SESSION_TIMEOUT_ADVICE_CONSUMER, &[CONSUMER, NoVariant]),
        Alternative.of(keys::SESSION_TIMEOUT_ADVICE_STREAMS, &[Variant(Detail::StreamsProtocol)]),
    ],
};

const STATIC_MEMBERSHIP: Instruction = Alternative.of(
    keys::MEMBER_CHURN_ADVICE_STATIC,
    &[
        KAFKA,
        CLASSIC,
        Not(&UNKNOWN_CLIENT),
        Not(&KAFKAJS),
        Not(&KAFKA_GO),
        Not(&WORKER),
        Not(&TASK),
    ],
);

pub(super) const MEMBER_CHURN: Entry = Entry {
    kind: Kind::of_log(
        "member-churn",
        None,
        Urgency::ActSoon,
        Stage::Rest,
        [keys::MEMBER_CHURN_TITLE, keys::MEMBER_CHURN_REPAIR, keys::MEMBER_CHURN_EXPLANATION],
    ),
    confirmation: keys::MEMBER_CHURN_CONFIRMATION,
    error_texts: &[
        "Adding new member",
        "on LeaveGroup",
        "group is already rebalancing",
        "The group is rebalancing",
        "REBALANCE_IN_PROGRESS",
    ],
    remedies: &[
        Action
            .of(keys::MEMBER_CHURN_ADVICE_SOURCE, &[Not(&WORKER)])
            .then(&[keys::MEMBER_CHURN_ADVICE_SCRIPTS]),
        Action.of(keys::MEMBER_CHURN_ADVICE_WORKER, &[WORKER]),
        Action.of(keys::MEMBER_CHURN_ADVICE_KAFKAJS, &[KAFKAJS]),
        Action.of(keys::MEMBER_CHURN_ADVICE_SARAMA, &[SARAMA]),
        STATIC_MEMBERSHIP,
        Remark.of(keys::MEMBER_CHURN_ADVICE_UNRELEASED, &[CONSUMER]),
    ],
};

pub(super) const REBALANCE_TIMEOUT: Entry = Entry {
    kind: Kind::of_log(
        "rebalance-timeout",
        None,
        Urgency::ActNow,
        Stage::Consumers,
        [
            keys::REBALANCE_TIMEOUT_TITLE,
            keys::REBALANCE_TIMEOUT_REPAIR,
            keys::REBALANCE_TIMEOUT_EXPLANATION,
        ],
    ),
    confirmation: keys::REBALANCE_TIMEOUT_CONFIRMATION,
    error_texts: &[
        "removed dynamic members who haven't joined",
        "failed to transition from epoch",
        "evicting dynamic member",
        "REBALANCE_IN_PROGRESS",
        "UNKNOWN_MEMBER_ID",
        "FENCED_MEMBER_EPOCH",
    ],
    remedies: &[
        Action.of(keys::REBALANCE_TIMEOUT_ADVICE_LISTENER, &[Variant(Detail::BlockedListener)]),
        Action
            .of(keys::REBALANCE_TIMEOUT_ADVICE_WORK, &[Not(&WORKER), NoVariant])
            .then(&[keys::REBALANCE_TIMEOUT_ADVICE_STOP]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_WORKER, &[WORKER]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_SARAMA, &[SARAMA]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_KAFKA_GO, &[KAFKA_GO]),
        Action.of(keys::POLL_TIMEOUT_ADVICE_FRANZ_GO, &[FRANZ_GO]),
        Alternative
            .of(keys::REBALANCE_TIMEOUT_ADVICE_LIMIT, &[Not(&AIOKAFKA)])
            .naming_poll_interval(),
        Alternative.of(keys::REBALANCE_TIMEOUT_ADVICE_AIOKAFKA, &[AIOKAFKA]),
    ],
};

pub(super) const SYNC_TIMEOUT: Entry = Entry {
    kind: Kind::of_log(
        "sync-timeout",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Consumers,
        [keys::SYNC_TIMEOUT_TITLE, keys::SYNC_TIMEOUT_REPAIR, keys::SYNC_TIMEOUT_EXPLANATION],
    ),
    confirmation: keys::SYNC_TIMEOUT_CONFIRMATION,
    error_texts: &[
        "pending sync request expiration",
        "haven't sent their sync request",
        "CompletingRebalance",
        "UNKNOWN_MEMBER_ID",
    ],
    remedies: &[Action
        .of(keys::SYNC_TIMEOUT_ADVICE_RESTART, &[])
        .then(&[keys::SYNC_TIMEOUT_ADVICE_LEADER])],
};

pub(super) const DUPLICATE_INSTANCE_ID: Entry = Entry {
    kind: Kind::of_log(
        "duplicate-instance-id",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::DUPLICATE_INSTANCE_ID_TITLE,
            keys::DUPLICATE_INSTANCE_ID_REPAIR,
            keys::DUPLICATE_INSTANCE_ID_EXPLANATION,
        ],
    ),
    confirmation: keys::DUPLICATE_INSTANCE_ID_CONFIRMATION,
    error_texts: &[
        "FENCED_INSTANCE_ID",
        "FencedInstanceIdException",
        "Static consumer fenced",
        "UNRELEASED_INSTANCE_ID",
        "UnreleasedInstanceIdException",
        "instance ID is still used by another member",
    ],
    remedies: &[
        Action.of(
            keys::DUPLICATE_INSTANCE_ID_ADVICE_UNIQUE,
            &[Not(&Variant(Detail::RestartAfterCrash)), Not(&TASK)],
        ),
        Action.of(keys::DUPLICATE_INSTANCE_ID_ADVICE_TASK, &[TASK]),
        Action.of(keys::DUPLICATE_INSTANCE_ID_ADVICE_CRASH, &[CONSUMER]),
    ],
};

pub(super) const DUPLICATE_MEMBER_ID: Entry = Entry {
    kind: Kind::of_log(
        "duplicate-member-id",
        Some(System::Kaas),
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::DUPLICATE_MEMBER_ID_TITLE,
            keys::DUPLICATE_MEMBER_ID_REPAIR,
            keys::DUPLICATE_MEMBER_ID_EXPLANATION,
        ],
    ),
    confirmation: keys::DUPLICATE_MEMBER_ID_CONFIRMATION,
    error_texts: &["ILLEGAL_GENERATION"],
    remedies: &[Action.of(keys::DUPLICATE_MEMBER_ID_ADVICE_RESTART, &[])],
};

pub(super) const UNCLEAN_SHUTDOWN: Entry = Entry {
    kind: Kind::of_log(
        "unclean-shutdown",
        None,
        Urgency::ActNow,
        Stage::Consumers,
        [
            keys::UNCLEAN_SHUTDOWN_TITLE,
            keys::UNCLEAN_SHUTDOWN_REPAIR,
            keys::UNCLEAN_SHUTDOWN_EXPLANATION,
        ],
    ),
    confirmation: keys::UNCLEAN_SHUTDOWN_CONFIRMATION,
    error_texts: &["on heartbeat expiration"],
    remedies: &[
        Action.of(keys::UNCLEAN_SHUTDOWN_ADVICE_CLOSE, &[]),
        Remark.of(keys::UNCLEAN_SHUTDOWN_ADVICE_JAVA, &[PLAIN_JAVA]),
        Remark.of(keys::UNCLEAN_SHUTDOWN_ADVICE_KAFKAJS, &[KAFKAJS]),
        Remark.of(keys::UNCLEAN_SHUTDOWN_ADVICE_PYTHON, &[KAFKA_PYTHON]),
        Remark.of(keys::UNCLEAN_SHUTDOWN_ADVICE_PYTHON, &[AIOKAFKA]),
        Remark.of(keys::UNCLEAN_SHUTDOWN_ADVICE_STREAMS, &[STREAMS]),
        STATIC_MEMBERSHIP,
    ],
};

pub(super) const COMMIT_DURING_REBALANCE: Entry = Entry {
    kind: Kind::of_log(
        "commit-during-rebalance",
        None,
        Urgency::ActSoon,
        Stage::Rest,
        [
            keys::COMMIT_DURING_REBALANCE_TITLE,
            keys::COMMIT_DURING_REBALANCE_REPAIR,
            keys::COMMIT_DURING_REBALANCE_EXPLANATION,
        ],
    ),
    confirmation: keys::COMMIT_DURING_REBALANCE_CONFIRMATION,
    error_texts: &["RebalanceInProgressException", "undergoing a rebalance", "ILLEGAL_GENERATION"],
    remedies: &[
        Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_REPEAT, &[NoVariant]),
        Action
            .of(keys::COMMIT_DURING_REBALANCE_ADVICE_JAVA, &[PLAIN_JAVA, NoVariant])
            .then(&[keys::COMMIT_DURING_REBALANCE_ADVICE_REVOKED]),
        Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_LIBRDKAFKA, &[LIBRDKAFKA, NoVariant]),
        Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_FRANZ_GO, &[FRANZ_GO, NoVariant]),
        Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_PYTHON, &[KAFKA_PYTHON]),
        Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_PYTHON, &[AIOKAFKA]),
        Action.of(keys::COMMIT_DURING_REBALANCE_ADVICE_STALE, &[Variant(Detail::StaleEpoch)]),
    ],
};

pub(super) const REBALANCE_LOOP: Entry = Entry {
    kind: Kind::of_log(
        "rebalance-loop",
        None,
        Urgency::ActNow,
        Stage::Rest,
        [keys::REBALANCE_LOOP_TITLE, keys::REBALANCE_LOOP_REPAIR, keys::REBALANCE_LOOP_EXPLANATION],
    ),
    confirmation: keys::REBALANCE_LOOP_CONFIRMATION,
    error_texts: &[
        "Preparing to rebalance group",
        "Request joining group due to",
        "is behind group assignment",
        "Catching up to assignment's config offset",
    ],
    remedies: &[
        Action
            .of(keys::REBALANCE_LOOP_ADVICE_MEMBER, &[Not(&Variant(Detail::ConfigTopicBehind))])
            .then(&[keys::REBALANCE_LOOP_ADVICE_ALIKE]),
        Action.of(
            keys::REBALANCE_LOOP_ADVICE_SUBSCRIBE,
            &[Not(&Variant(Detail::ConfigTopicBehind)), Not(&WORKER), Not(&STREAMS), Not(&TASK)],
        ),
        Action.of(
            keys::MEMBER_CHURN_ADVICE_SARAMA,
            &[SARAMA, Not(&Variant(Detail::ConfigTopicBehind))],
        ),
        Remark.of(
            keys::REBALANCE_LOOP_ADVICE_STREAMS,
            &[STREAMS, Not(&Variant(Detail::ConfigTopicBehind))],
        ),
        Action.of(keys::REBALANCE_LOOP_ADVICE_CONFIG_TOPIC, &[Variant(Detail::ConfigTopicBehind)]),
    ],
};

pub(super) const MULTI_THREADED_ACCESS: Entry = Entry {
    kind: Kind::of_log(
        "multi-threaded-access",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::MULTI_THREADED_ACCESS_TITLE,
            keys::MULTI_THREADED_ACCESS_REPAIR,
            keys::MULTI_THREADED_ACCESS_EXPLANATION,
        ],
    ),
    confirmation: keys::MULTI_THREADED_ACCESS_CONFIRMATION,
    error_texts: &["not safe for multi-threaded access"],
    remedies: &[Action.of(keys::MULTI_THREADED_ACCESS_ADVICE, &[])],
};
