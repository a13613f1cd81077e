//! Settings and permissions that keep a consumer out.

use orrery_analysis::registry::Kind;
use orrery_measure::answer::{ResetTo, Stage, System, Urgency};

use super::*;

pub(super) const PROTOCOL_MISMATCH: Entry = Entry {
    kind: Kind::of_log(
        "protocol-mismatch",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::PROTOCOL_MISMATCH_TITLE,
            keys::PROTOCOL_MISMATCH_REPAIR,
            keys::PROTOCOL_MISMATCH_EXPLANATION,
        ],
    ),
    confirmation: keys::PROTOCOL_MISMATCH_CONFIRMATION,
    error_texts: &[
        "INCONSISTENT_GROUP_PROTOCOL",
        "InconsistentGroupProtocolException",
        "supported protocols are incompatible",
        "Inconsistent group protocol",
        "UNSUPPORTED_ASSIGNOR",
        "UNSUPPORTED_VERSION",
        "does not support the new CONSUMER group protocol",
        "Protocol read buffer underflow",
        "Cannot upgrade classic group",
    ],
    remedies: &[
        Action.of(
            keys::PROTOCOL_MISMATCH_ADVICE_JAVA,
            &[JAVA, CLASSIC, NoVariant, Not(&WORKER), Not(&STREAMS)],
        ),
        Action.of(keys::PROTOCOL_MISMATCH_ADVICE_LIBRDKAFKA, &[LIBRDKAFKA, CLASSIC, NoVariant]),
        Action.of(keys::PROTOCOL_MISMATCH_ADVICE_KAFKAJS, &[KAFKAJS, NoVariant]),
        Action.of(
            keys::PROTOCOL_MISMATCH_ADVICE_OTHER,
            &[NoVariant, Not(&JAVA), Not(&LIBRDKAFKA), Not(&KAFKAJS), Not(&UNKNOWN_CLIENT)],
        ),
        Action.of(keys::PROTOCOL_MISMATCH_ADVICE_UNKNOWN, &[UNKNOWN_CLIENT, NoVariant]),
        Remark.of(keys::PROTOCOL_MISMATCH_ADVICE_SARAMA, &[SARAMA, NoVariant]),
        Remark.of(keys::PROTOCOL_MISMATCH_ADVICE_KAFKA_GO, &[KAFKA_GO, NoVariant]),
        Remark.of(keys::PROTOCOL_MISMATCH_ADVICE_FRANZ_GO, &[FRANZ_GO, NoVariant]),
        Remark.of(keys::PROTOCOL_MISMATCH_ADVICE_KAFKA_PYTHON, &[KAFKA_PYTHON, NoVariant]),
        Remark.of(keys::PROTOCOL_MISMATCH_ADVICE_AIOKAFKA, &[AIOKAFKA, NoVariant]),
        Action
            .of(keys::PROTOCOL_MISMATCH_ADVICE_STREAMS, &[STREAMS, NoVariant])
            .resetting(ResetTo::NewGroup),
        Action
            .of(keys::PROTOCOL_MISMATCH_ADVICE_WORKER, &[WORKER, NoVariant])
            .resetting(ResetTo::NewGroup),
        Action
            .of(keys::PROTOCOL_MISMATCH_ADVICE_GROUP, &[NoVariant, Not(&WORKER), Not(&STREAMS)])
            .resetting(ResetTo::NewGroup),
        Action.of(keys::PROTOCOL_MISMATCH_ADVICE_ASSIGNOR, &[Variant(Detail::UnsupportedAssignor)]),
        Remark.of(
            keys::PROTOCOL_MISMATCH_ADVICE_REMOTE,
            &[JAVA, Variant(Detail::UnsupportedAssignor), Not(&WORKER), Not(&STREAMS)],
        ),
        Remark.of(
            keys::PROTOCOL_MISMATCH_ADVICE_REMOTE,
            &[LIBRDKAFKA, Variant(Detail::UnsupportedAssignor)],
        ),
        Action.of(
            keys::PROTOCOL_MISMATCH_ADVICE_CLASSIC,
            &[JAVA, Variant(Detail::UnsupportedProtocol), Not(&WORKER)],
        ),
        Action.of(
            keys::PROTOCOL_MISMATCH_ADVICE_CLASSIC,
            &[LIBRDKAFKA, Variant(Detail::UnsupportedProtocol)],
        ),
        Remark.of(
            keys::PROTOCOL_MISMATCH_ADVICE_VERSION,
            &[KAFKA, Variant(Detail::UnsupportedProtocol)],
        ),
        Remark.of(
            keys::PROTOCOL_MISMATCH_ADVICE_VERSION_KAAS,
            &[KAAS, Variant(Detail::UnsupportedProtocol)],
        ),
        Action.of(
            keys::PROTOCOL_MISMATCH_ADVICE_ASSIGN_CALL,
            &[LIBRDKAFKA, Variant(Detail::AssignCall)],
        ),
        Action.of(keys::PROTOCOL_MISMATCH_ADVICE_MIGRATION, &[Variant(Detail::MigrationRefused)]),
        Action
            .of(
                keys::PROTOCOL_MISMATCH_ADVICE_MALFORMED,
                &[KAFKA, Variant(Detail::MalformedResponse)],
            )
            .then(&[keys::PROTOCOL_MISMATCH_ADVICE_TRY_JAVA]),
        Action.of(
            keys::PROTOCOL_MISMATCH_ADVICE_MALFORMED_KAAS,
            &[KAAS, Variant(Detail::MalformedResponse)],
        ),
    ],
};

pub(super) const NOT_AUTHORIZED: Entry = Entry {
    kind: Kind::of_log(
        "not-authorized",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [keys::NOT_AUTHORIZED_TITLE, keys::NOT_AUTHORIZED_REPAIR, keys::NOT_AUTHORIZED_EXPLANATION],
    ),
    confirmation: keys::NOT_AUTHORIZED_CONFIRMATION,
    error_texts: &[
        "GROUP_AUTHORIZATION_FAILED",
        "GroupAuthorizationException",
        "Not authorized to access group",
        "Group authorization failed",
        "TOPIC_AUTHORIZATION_FAILED",
        "TopicAuthorizationException",
    ],
    remedies: &[
        Action
            .of(keys::NOT_AUTHORIZED_ADVICE_ACL, &[NoVariant])
            .then(&[keys::NOT_AUTHORIZED_ADVICE_GRANT]),
        Action
            .of(keys::NOT_AUTHORIZED_ADVICE_CHANGED, &[Variant(Detail::HasWorked)])
            .then(&[keys::NOT_AUTHORIZED_ADVICE_AUTHORIZER]),
        Action
            .of(keys::NOT_AUTHORIZED_ADVICE_TOPIC, &[Variant(Detail::TopicAccess)])
            .then(&[keys::NOT_AUTHORIZED_ADVICE_GRANT_TOPIC]),
        Remark.of(keys::NOT_AUTHORIZED_ADVICE_KAAS, &[KAAS]),
        Remark.of(keys::NOT_AUTHORIZED_ADVICE_TASK, &[TASK]),
        Remark.of(
            keys::NOT_AUTHORIZED_ADVICE_STREAMS,
            &[STREAMS, Not(&Variant(Detail::TopicAccess))],
        ),
    ],
};

pub(super) const INVALID_SESSION_TIMEOUT: Entry = Entry {
    kind: Kind::of_log(
        "invalid-session-timeout",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::INVALID_SESSION_TIMEOUT_TITLE,
            keys::INVALID_SESSION_TIMEOUT_REPAIR,
            keys::INVALID_SESSION_TIMEOUT_EXPLANATION,
        ],
    ),
    confirmation: keys::INVALID_SESSION_TIMEOUT_CONFIRMATION,
    error_texts: &[
        "INVALID_SESSION_TIMEOUT",
        "InvalidSessionTimeoutException",
        "session timeout is not within the range",
        "Invalid session timeout",
    ],
    remedies: &[
        Action.of(keys::INVALID_SESSION_TIMEOUT_ADVICE_RANGE, &[]),
        Remark.of(keys::INVALID_SESSION_TIMEOUT_ADVICE_DURATION, &[GO]),
    ],
};

pub(super) const CONFLICTING_SETTINGS: Entry = Entry {
    kind: Kind::of_log(
        "conflicting-settings",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::CONFLICTING_SETTINGS_TITLE,
            keys::CONFLICTING_SETTINGS_REPAIR,
            keys::CONFLICTING_SETTINGS_EXPLANATION,
        ],
    ),
    confirmation: keys::CONFLICTING_SETTINGS_CONFIRMATION,
    error_texts: &[
        "Heartbeat must be set lower than the session timeout",
        "must be lower than sessionTimeout",
        "cannot be set when group.protocol",
    ],
    remedies: &[
        Action.of(keys::CONFLICTING_SETTINGS_ADVICE_HEARTBEAT, &[NoVariant]),
        Action.of(keys::CONFLICTING_SETTINGS_ADVICE_CLASSIC, &[Variant(Detail::ClassicSettings)]),
        Remark.of(
            keys::CONFLICTING_SETTINGS_ADVICE_ASSIGNOR,
            &[Variant(Detail::ClassicSettings), Not(&WORKER), Not(&STREAMS)],
        ),
        Action
            .of(keys::CONFLICTING_SETTINGS_ADVICE_POLL, &[Variant(Detail::PollBelowSession)])
            .naming_poll_interval(),
        Action.of(keys::CONFLICTING_SETTINGS_ADVICE_IGNORED, &[Variant(Detail::IgnoredSetting)]),
    ],
};

pub(super) const GROUP_FULL: Entry = Entry {
    kind: Kind::of_log(
        "group-full",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Clients,
        [keys::GROUP_FULL_TITLE, keys::GROUP_FULL_REPAIR, keys::GROUP_FULL_EXPLANATION],
    ),
    confirmation: keys::GROUP_FULL_CONFIRMATION,
    error_texts: &[
        "GROUP_MAX_SIZE_REACHED",
        "GroupMaxSizeReachedException",
        "already has the configured maximum number of members",
        "has reached its max",
        "reached maximum size",
    ],
    remedies: &[
        Action.of(keys::GROUP_FULL_ADVICE_CLASSIC, &[CLASSIC]),
        Action.of(keys::GROUP_FULL_ADVICE_CONSUMER, &[CONSUMER]),
        Remark.of(keys::GROUP_FULL_ADVICE_IDLE, &[Not(&WORKER), Not(&STREAMS)]),
        Remark.of(keys::GROUP_FULL_ADVICE_SPRING, &[SPRING]),
        Remark.of(keys::GROUP_FULL_ADVICE_STREAMS, &[STREAMS]),
        Remark.of(keys::GROUP_FULL_ADVICE_TASK, &[TASK]),
    ],
};

pub(super) const ASSIGNOR_FAILED: Entry = Entry {
    kind: Kind::of_log(
        "assignor-failed",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::ASSIGNOR_FAILED_TITLE,
            keys::ASSIGNOR_FAILED_REPAIR,
            keys::ASSIGNOR_FAILED_EXPLANATION,
        ],
    ),
    confirmation: keys::ASSIGNOR_FAILED_CONFIRMATION,
    error_texts: &[
        "Failed to compute a new target assignment",
        "PartitionAssignorException",
        "TaskAssignmentException",
        "not co-partitioned",
    ],
    remedies: &[
        Action
            .of(keys::ASSIGNOR_FAILED_ADVICE_EXCEPTION, &[])
            .then(&[keys::ASSIGNOR_FAILED_ADVICE_MEMBER]),
        Action.of(keys::ASSIGNOR_FAILED_ADVICE_REPLACE, &[CLASSIC, Not(&WORKER), Not(&STREAMS)]),
        Action.of(keys::ASSIGNOR_FAILED_ADVICE_CONSUMER, &[CONSUMER]),
        Action.of(keys::ASSIGNOR_FAILED_ADVICE_STREAMS, &[STREAMS]),
    ],
};

pub(super) const GROUP_ID_SHARED: Entry = Entry {
    kind: Kind::of_log(
        "group-id-shared",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::GROUP_ID_SHARED_TITLE,
            keys::GROUP_ID_SHARED_REPAIR,
            keys::GROUP_ID_SHARED_EXPLANATION,
        ],
    ),
    confirmation: keys::GROUP_ID_SHARED_CONFIRMATION,
    error_texts: &["INCONSISTENT_GROUP_PROTOCOL", "UNKNOWN_MEMBER_ID"],
    remedies: &[
        Action
            .of(keys::GROUP_ID_SHARED_ADVICE_SEPARATE, &[Not(&WORKER)])
            .resetting(ResetTo::NewGroup),
        Action.of(keys::GROUP_ID_SHARED_ADVICE_WORKER, &[WORKER]),
        Remark.of(keys::GROUP_ID_SHARED_ADVICE_STREAMS, &[STREAMS]),
        Remark.of(keys::GROUP_ID_SHARED_ADVICE_TASK, &[TASK]),
        Remark.of(keys::GROUP_ID_SHARED_ADVICE_SPRING, &[SPRING]),
        Remark.of(keys::GROUP_ID_SHARED_ADVICE_SMALLRYE, &[SMALLRYE]),
    ],
};

pub(super) const MISSING_CODEC: Entry = Entry {
    kind: Kind::of_log(
        "missing-codec",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [keys::MISSING_CODEC_TITLE, keys::MISSING_CODEC_REPAIR, keys::MISSING_CODEC_EXPLANATION],
    ),
    confirmation: keys::MISSING_CODEC_CONFIRMATION,
    error_texts: &[
        "compression not implemented",
        "UnsupportedCodecError",
        "compression codec not found",
        "UNSUPPORTED_COMPRESSION_TYPE",
    ],
    remedies: &[
        Action.of(
            keys::MISSING_CODEC_ADVICE_ANY,
            &[Not(&KAFKAJS), Not(&KAFKA_PYTHON), Not(&AIOKAFKA), Not(&LIBRDKAFKA), Not(&JAVA)],
        ),
        Action.of(keys::MISSING_CODEC_ADVICE_KAFKAJS, &[KAFKAJS]),
        Action.of(keys::MISSING_CODEC_ADVICE_KAFKA_PYTHON, &[KAFKA_PYTHON]),
        Action.of(keys::MISSING_CODEC_ADVICE_AIOKAFKA, &[AIOKAFKA]),
        Action.of(keys::MISSING_CODEC_ADVICE_LIBRDKAFKA, &[LIBRDKAFKA]),
        Action.of(keys::MISSING_CODEC_ADVICE_JAVA, &[JAVA]),
    ],
};

pub(super) const COMMIT_TOO_LARGE: Entry = Entry {
    kind: Kind::of_log(
        "commit-too-large",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::COMMIT_TOO_LARGE_TITLE,
            keys::COMMIT_TOO_LARGE_REPAIR,
            keys::COMMIT_TOO_LARGE_EXPLANATION,
        ],
    ),
    confirmation: keys::COMMIT_TOO_LARGE_CONFIRMATION,
    error_texts: &["INVALID_COMMIT_OFFSET_SIZE", "OFFSET_METADATA_TOO_LARGE"],
    remedies: &[
        Action.of(keys::COMMIT_TOO_LARGE_ADVICE_SMALLER, &[]).caution(),
        Alternative.of(keys::COMMIT_TOO_LARGE_ADVICE_LIMIT, &[]),
    ],
};
