//! Topics, offsets and records.

use orrery_analysis::registry::Kind;
use orrery_measure::answer::{ResetTo, Stage, System, Urgency};

use super::*;

pub(super) const METADATA_CHANGED: Entry = Entry {
    kind: Kind::of_log(
        "metadata-changed",
        None,
        Urgency::Check,
        Stage::Rest,
        [
            keys::METADATA_CHANGED_TITLE,
            keys::METADATA_CHANGED_REPAIR,
            keys::METADATA_CHANGED_EXPLANATION,
        ],
    ),
    confirmation: keys::METADATA_CHANGED_CONFIRMATION,
    error_texts: &[
        "cached metadata has changed",
        "Updating metadata for member",
        "doesn't match our current subscription",
        "updated its subscribed topics",
        "REBALANCE_IN_PROGRESS",
    ],
    remedies: &[
        Action.of(keys::METADATA_CHANGED_ADVICE_EXPECTED, &[]),
        Remark.of(keys::METADATA_CHANGED_ADVICE_NEW_PARTITIONS, &[Not(&WORKER)]),
        Action.of(
            keys::METADATA_CHANGED_ADVICE_COOPERATIVE,
            &[JAVA, CLASSIC, Not(&WORKER), Not(&STREAMS)],
        ),
        Action.of(keys::METADATA_CHANGED_ADVICE_LIBRDKAFKA, &[LIBRDKAFKA, CLASSIC]),
        Action.of(keys::METADATA_CHANGED_ADVICE_SARAMA, &[SARAMA]),
        Remark.of(keys::METADATA_CHANGED_ADVICE_KAFKA_GO, &[KAFKA_GO]),
    ],
};

pub(super) const OFFSETS_EXPIRED: Entry = Entry {
    kind: Kind::of_log(
        "offsets-expired",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Offsets,
        [
            keys::OFFSETS_EXPIRED_TITLE,
            keys::OFFSETS_EXPIRED_REPAIR,
            keys::OFFSETS_EXPIRED_EXPLANATION,
        ],
    ),
    confirmation: keys::OFFSETS_EXPIRED_CONFIRMATION,
    error_texts: &[
        "expired offsets",
        "transitioned to Dead",
        "Found no committed offset",
        "NoOffsetForPartitionException",
        "GROUP_ID_NOT_FOUND",
        "tombstone records while cleaning up group metadata",
    ],
    remedies: &[
        Action
            .of(keys::OFFSETS_EXPIRED_ADVICE_RESET, &[Not(&KEEPS_OFFSETS)])
            .resetting(ResetTo::Time),
        Action.of(keys::ADVICE_OWN_OFFSETS, &[KEEPS_OFFSETS]),
        Action.of(keys::OFFSETS_EXPIRED_ADVICE_RETENTION, &[]),
    ],
};

pub(super) const OFFSET_OUT_OF_RANGE: Entry = Entry {
    kind: Kind::of_log(
        "offset-out-of-range",
        None,
        Urgency::ActNow,
        Stage::Offsets,
        [
            keys::OFFSET_OUT_OF_RANGE_TITLE,
            keys::OFFSET_OUT_OF_RANGE_REPAIR,
            keys::OFFSET_OUT_OF_RANGE_EXPLANATION,
        ],
    ),
    confirmation: keys::OFFSET_OUT_OF_RANGE_CONFIRMATION,
    error_texts: &[
        "OffsetOutOfRangeException",
        "OFFSET_OUT_OF_RANGE",
        "is out of range",
        "Offset out of range",
        "Truncation detected",
        "LogTruncationException",
        "reading before the first offset",
        "NoOffsetForPartitionException",
    ],
    remedies: &[
        Action
            .of(
                keys::OFFSET_OUT_OF_RANGE_ADVICE_RESET,
                &[
                    KAFKA,
                    Not(&Variant(Detail::Truncated)),
                    Not(&WORKER),
                    Not(&KAFKA_GO),
                    Not(&KEEPS_OFFSETS),
                ],
            )
            .resetting(ResetTo::PartitionStart),
        Reset.of(
            keys::OFFSET_OUT_OF_RANGE_ADVICE_BACKLOG,
            &[
                KAAS,
                Not(&Variant(Detail::Truncated)),
                Not(&WORKER),
                Not(&KAFKA_GO),
                Not(&KEEPS_OFFSETS),
            ],
        ),
        Reset
            .of(keys::OFFSET_OUT_OF_RANGE_ADVICE_KAFKA_GO, &[KAFKA_GO])
            .resetting(ResetTo::TopicStart),
        Reset
            .of(
                keys::OFFSET_OUT_OF_RANGE_ADVICE_TRUNCATED,
                &[Variant(Detail::Truncated), Not(&KEEPS_OFFSETS)],
            )
            .resetting(ResetTo::Offset),
        Action.of(keys::ADVICE_OWN_OFFSETS, &[KEEPS_OFFSETS]),
        Action.of(keys::OFFSET_OUT_OF_RANGE_ADVICE_RETENTION, &[Not(&Variant(Detail::Truncated))]),
        Action.of(keys::OFFSET_OUT_OF_RANGE_ADVICE_ELECTION, &[KAFKA, Variant(Detail::Truncated)]),
        ResetMethod
            .of(keys::ADVICE_RESET_ON_KAAS, &[KAAS, Not(&KEEPS_OFFSETS), Not(&WORKER)])
            .resetting(ResetTo::File),
        Precaution
            .of(keys::ADVICE_RESET_SAVE, &[UNKNOWN_SYSTEM, Not(&KEEPS_OFFSETS), Not(&WORKER)]),
    ],
};

pub(super) const OFFSETS_DELETED: Entry = Entry {
    kind: Kind::of_log(
        "offsets-deleted",
        None,
        Urgency::ActNow,
        Stage::Offsets,
        [
            keys::OFFSETS_DELETED_TITLE,
            keys::OFFSETS_DELETED_REPAIR,
            keys::OFFSETS_DELETED_EXPLANATION,
        ],
    ),
    confirmation: keys::OFFSETS_DELETED_CONFIRMATION,
    error_texts: &[
        "The following groups were deleted",
        "Found no committed offset",
        "GROUP_ID_NOT_FOUND",
    ],
    remedies: &[
        Action
            .of(keys::OFFSETS_EXPIRED_ADVICE_RESET, &[KAFKA, Not(&KEEPS_OFFSETS)])
            .resetting(ResetTo::Time),
        Action.of(keys::ADVICE_OWN_OFFSETS, &[KEEPS_OFFSETS]),
        Action
            .of(keys::OFFSETS_DELETED_ADVICE_KAAS, &[KAAS, Not(&KEEPS_OFFSETS)])
            .resetting(ResetTo::File),
        Precaution.of(keys::ADVICE_RESET_SAVE, &[UNKNOWN_SYSTEM, Not(&KEEPS_OFFSETS)]),
        Action
            .of(keys::OFFSETS_DELETED_ADVICE_SOURCE, &[])
            .then(&[keys::OFFSETS_DELETED_ADVICE_PERMISSION]),
    ],
};

pub(super) const UNSTABLE_OFFSETS: Entry = Entry {
    kind: Kind::of_log(
        "unstable-offsets",
        Some(System::Kafka),
        Urgency::ActNow,
        Stage::Clients,
        [
            keys::UNSTABLE_OFFSETS_TITLE,
            keys::UNSTABLE_OFFSETS_REPAIR,
            keys::UNSTABLE_OFFSETS_EXPLANATION,
        ],
    ),
    confirmation: keys::UNSTABLE_OFFSETS_CONFIRMATION,
    error_texts: &["UNSTABLE_OFFSET_COMMIT", "UnstableOffsetCommitException", "unstable offsets"],
    remedies: &[
        Action.of(keys::UNSTABLE_OFFSETS_ADVICE_WAIT, &[]),
        Action
            .of(keys::UNSTABLE_OFFSETS_ADVICE_HANGING, &[])
            .then(&[keys::UNSTABLE_OFFSETS_ADVICE_ABORT]),
    ],
};

const UNREADABLE: Condition = Variant(Detail::Deserialization);

pub(super) const POISON_RECORD: Entry = Entry {
    kind: Kind::of_log(
        "poison-record",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [keys::POISON_RECORD_TITLE, keys::POISON_RECORD_REPAIR, keys::POISON_RECORD_EXPLANATION],
    ),
    confirmation: keys::POISON_RECORD_CONFIRMATION,
    error_texts: &[
        "RecordDeserializationException",
        "Error deserializing",
        "seek past the record",
        "cannot process 'SerializationException's directly",
        "Tolerance exceeded in error handler",
    ],
    remedies: &[
        Action.of(keys::POISON_RECORD_ADVICE_CHECK, &[]).caution(),
        Action.of(keys::POISON_RECORD_ADVICE_HANDLER, &[Not(&UNREADABLE)]),
        Action.of(keys::POISON_RECORD_ADVICE_FORMAT, &[UNREADABLE]).caution(),
        Action.of(keys::POISON_RECORD_ADVICE_JAVA, &[PLAIN_JAVA, UNREADABLE]).skipping(),
        Remark.of(keys::POISON_RECORD_ADVICE_SPRING, &[SPRING, Not(&UNREADABLE)]).skipping(),
        Action.of(keys::POISON_RECORD_ADVICE_SPRING_FORMAT, &[SPRING, UNREADABLE]).skipping(),
        Action.of(keys::POISON_RECORD_ADVICE_STREAMS, &[STREAMS, Not(&UNREADABLE)]).skipping(),
        Action.of(keys::POISON_RECORD_ADVICE_STREAMS_FORMAT, &[STREAMS, UNREADABLE]).skipping(),
        Remark.of(keys::POISON_RECORD_ADVICE_STREAMS_DEAD_LETTER, &[STREAMS]).skipping(),
        Action.of(keys::POISON_RECORD_ADVICE_TASK, &[TASK]).skipping(),
        Remark.of(keys::POISON_RECORD_ADVICE_SMALLRYE, &[SMALLRYE, Not(&UNREADABLE)]).skipping(),
        Action.of(keys::POISON_RECORD_ADVICE_SMALLRYE_FORMAT, &[SMALLRYE, UNREADABLE]).skipping(),
        Remark.of(keys::POISON_RECORD_ADVICE_KAFKAJS, &[KAFKAJS]).skipping(),
        Alternative
            .of(keys::POISON_RECORD_ADVICE_SKIP, &[KAFKA])
            .resetting(ResetTo::Offset)
            .skipping(),
        // A framework that keeps its own offsets skips a record by setting them.
        Alternative.of(keys::ADVICE_OWN_OFFSETS, &[KEEPS_OFFSETS]).skipping(),
        AlternativeReset.of(keys::POISON_RECORD_ADVICE_SKIP, &[KAAS]).skipping(),
        ResetMethod.of(keys::ADVICE_RESET_ON_KAAS, &[KAAS]).resetting(ResetTo::File).skipping(),
    ],
};

pub(super) const PROCESSING_STALLED: Entry = Entry {
    kind: Kind::of_log(
        "processing-stalled",
        None,
        Urgency::ActNow,
        Stage::Consumers,
        [
            keys::PROCESSING_STALLED_TITLE,
            keys::PROCESSING_STALLED_REPAIR,
            keys::PROCESSING_STALLED_EXPLANATION,
        ],
    ),
    confirmation: keys::PROCESSING_STALLED_CONFIRMATION,
    error_texts: &[
        "consuming was taking too long",
        "SRMSG18231",
        "TooManyMessagesWithoutAckException",
        "Commit of offsets timed out",
    ],
    remedies: &[
        Action.of(keys::PROCESSING_STALLED_ADVICE_HANDLER, &[]),
        Action.of(keys::PROCESSING_STALLED_ADVICE_SARAMA, &[SARAMA]),
        Action.of(keys::PROCESSING_STALLED_ADVICE_SMALLRYE, &[SMALLRYE]),
        Remark.of(keys::PROCESSING_STALLED_ADVICE_TASK, &[TASK]),
    ],
};

pub(super) const TOPIC_MISSING: Entry = Entry {
    kind: Kind::of_log(
        "topic-missing",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [keys::TOPIC_MISSING_TITLE, keys::TOPIC_MISSING_REPAIR, keys::TOPIC_MISSING_EXPLANATION],
    ),
    confirmation: keys::TOPIC_MISSING_CONFIRMATION,
    error_texts: &[
        "UNKNOWN_TOPIC_OR_PARTITION",
        "UnknownTopicOrPartitionException",
        "Unknown topic or partition",
        "does not host this topic-partition",
        "Subscribed topic not available",
        "MissingSourceTopicException",
        "INCOMPLETE_SOURCE_TOPIC_METADATA",
    ],
    remedies: &[
        Action.of(keys::TOPIC_MISSING_ADVICE_CREATE, &[]),
        Remark.of(keys::TOPIC_MISSING_ADVICE_RESET, &[Not(&WORKER)]),
        Remark.of(keys::TOPIC_MISSING_ADVICE_STREAMS, &[STREAMS]),
        Action.of(keys::TOPIC_MISSING_ADVICE_KAFKA_GO, &[KAFKA_GO]),
        Remark.of(keys::TOPIC_MISSING_ADVICE_SMALLRYE, &[SMALLRYE]),
    ],
};

pub(super) const PRODUCER_FENCED: Entry = Entry {
    kind: Kind::of_log(
        "producer-fenced",
        None,
        Urgency::ActNow,
        Stage::Consumers,
        [
            keys::PRODUCER_FENCED_TITLE,
            keys::PRODUCER_FENCED_REPAIR,
            keys::PRODUCER_FENCED_EXPLANATION,
        ],
    ),
    confirmation: keys::PRODUCER_FENCED_CONFIRMATION,
    error_texts: &[
        "ProducerFencedException",
        "PRODUCER_FENCED",
        "InvalidProducerEpochException",
        "INVALID_PRODUCER_EPOCH",
        "newer producer with the same transactionalId",
        "Completed rollback of ongoing transaction",
    ],
    remedies: &[
        Action
            .of(keys::PRODUCER_FENCED_ADVICE_UNIQUE, &[Not(&STREAMS), Not(&WORKER)])
            .then(&[keys::PRODUCER_FENCED_ADVICE_CLOSE]),
        Remark.of(keys::PRODUCER_FENCED_ADVICE_SPRING, &[SPRING]),
        Action.of(keys::PRODUCER_FENCED_ADVICE_TIMEOUT, &[]),
        Action.of(keys::PRODUCER_FENCED_ADVICE_STREAMS, &[STREAMS]),
        Remark.of(keys::PRODUCER_FENCED_ADVICE_WORKER, &[WORKER]),
    ],
};

pub(super) const RECORD_SKIPPED: Entry = Entry {
    kind: Kind::of_log(
        "record-skipped",
        None,
        Urgency::ActNow,
        Stage::Clients,
        [keys::RECORD_SKIPPED_TITLE, keys::RECORD_SKIPPED_REPAIR, keys::RECORD_SKIPPED_EXPLANATION],
    ),
    confirmation: keys::RECORD_SKIPPED_CONFIRMATION,
    error_texts: &["exhausted for", "Records discarded", "Skipping record due to", "SRMSG18204"],
    remedies: &[
        Action.of(keys::RECORD_SKIPPED_ADVICE_STOP, &[]),
        Action.of(keys::RECORD_SKIPPED_ADVICE_CAUSE, &[]),
        Action.of(keys::RECORD_SKIPPED_ADVICE_KEEP, &[]),
        Remark.of(keys::RECORD_SKIPPED_ADVICE_SPRING, &[SPRING]),
        Remark.of(keys::RECORD_SKIPPED_ADVICE_TASK, &[TASK]),
        Remark.of(keys::RECORD_SKIPPED_ADVICE_STREAMS, &[STREAMS]),
        Remark.of(keys::RECORD_SKIPPED_ADVICE_SMALLRYE, &[SMALLRYE]),
        Action.of(keys::RECORD_SKIPPED_ADVICE_READ, &[]),
    ],
};
