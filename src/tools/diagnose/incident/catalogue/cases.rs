//! Cases of a cause that have an effect and remedies of their own.
//!
//! Unlike the variants of [`Detail`], the simulation replays none of them.

use orrery_measure::answer::{ResetTo, Stage, Urgency};
use orrery_model::base::messages::Message;

use super::stated::Statement;
use super::*;

pub(crate) struct Case {
    pub cause: Cause,
    pub summary: Key,
    pub effect: Key,
    /// With `stage`, it replaces that of the cause's kind.
    pub urgency: Urgency,
    pub stage: Stage,
    /// Whether the answer says if its consumer has rejoined.
    pub has_outcome: bool,
    /// A title, and what its remedies achieve, if those of the cause do not fit.
    pub heading: Option<[Key; 2]>,
    /// The id of the runbook entry that fits better than that of the cause.
    pub entry: Option<&'static str>,
    /// Replaces the confirmation of the cause.
    pub confirmation: Option<Key>,
    /// If there are any, they replace the remedies of the cause.
    pub(in crate::incident) remedies: &'static [Remedies],
}

/// How to read skipped records where Kafka's plain reset does not work or is not safe.
const OTHER_RESETS: Remedies = &[
    Action.of(keys::ADVICE_OWN_OFFSETS, &[KEEPS_OFFSETS]),
    Reset.of(keys::ADVICE_RESET_TO_FIRST, &[KAAS, Not(&KEEPS_OFFSETS)]),
    ResetMethod
        .of(keys::ADVICE_RESET_ON_KAAS, &[KAAS, Not(&KEEPS_OFFSETS)])
        .resetting(ResetTo::File),
    Precaution.of(keys::ADVICE_RESET_SAVE, &[UNKNOWN_SYSTEM, Not(&KEEPS_OFFSETS)]),
];

impl Case {
    pub fn all() -> impl Iterator<Item = &'static Self> {
        let cases = |one: &Statement| [Some(one.case), one.passed.map(|(case, _)| case)];
        let mut stated = Vec::from_iter(STATEMENTS.iter().flat_map(cases).flatten());
        stated.dedup_by_key(|case| case.summary);
        Self::INFERRED.iter().chain(stated)
    }

    /// The remedies that the runbook has of it.
    pub(in crate::incident) fn listed(&self) -> Remedies {
        self.remedies.first().copied().unwrap_or_default()
    }

    /// How urgent a diagnosis usually is, and where its repair stands among others.
    pub fn rank(case: Option<&Self>, cause: Cause) -> (Urgency, Stage) {
        case.map_or((cause.kind().urgency, cause.kind().stage), |case| (case.urgency, case.stage))
    }

    /// The title of a diagnosis, and what its remedies achieve.
    pub fn heading(case: Option<&Self>, cause: Cause) -> [Message; 2] {
        let own = case.and_then(|case| case.heading);
        own.map_or_else(|| [cause.title(), cause.repair()], |keys| keys.map(Message::new))
    }

    /// The cases that a rule infers from several lines.
    const INFERRED: &[Self] = &[
        Self::STILL_REFUSED,
        Self::LONG_WITHOUT_COORDINATOR,
        Self::ASSIGNED_TO_DEAD_BROKER,
        Self::REJECTED_ASSIGNMENT,
        Self::TWO_CONTROLLERS,
        Self::TWO_CONTROLLERS_REPLACED,
        Self::UNREAD_OFFSETS_FILE,
        Self::UNWRITTEN_OFFSETS_FILE,
        Self::TOPIC_RECREATED,
        Self::COMMIT_FROM_OUTSIDE,
        Self::ADDED_PARTITION_SKIPPED,
        Self::TOPIC_UNASSIGNED,
        Self::PENDING_MEMBER,
        Self::UNSERVED_REBALANCE,
        Self::FENCED_AFTER_FAILOVER,
        Self::FOREIGN_TOPICS,
        Self::CREDENTIALS_EXPIRED,
        Self::FAILING_SINK,
        Self::FAILING_DEPENDENCY,
        Self::SAME_SEEK,
        Self::RECORD_RETRIED,
        Self::SCHEMA_UNAVAILABLE,
        Self::REFUSED_LOGIN,
        Self::WRONG_SETUP,
        Self::DEAD_LETTER_FAILS,
        Self::DEAD_LETTER_LOST,
        Self::REFUSED_VALUE,
    ];

    pub const STILL_REFUSED: Self = Self {
        cause: Cause::CoordinatorUnavailable,
        summary: keys::STILL_REFUSED,
        effect: keys::EFFECT_COMMIT_FAILED,
        urgency: Urgency::ActNow,
        stage: Stage::Brokers,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: Some(keys::COORDINATOR_UNAVAILABLE_CONFIRMATION_STUCK),
        remedies: &[&[Action
            .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_STUCK, &[])
            .then(&[keys::COORDINATOR_UNAVAILABLE_ADVICE_LISTENERS])]],
    };

    pub const LONG_WITHOUT_COORDINATOR: Self = Self {
        summary: keys::LONG_WITHOUT_COORDINATOR,
        effect: keys::EFFECT_LONG_WITHOUT_COORDINATOR,
        confirmation: None,
        has_outcome: false,
        remedies: &[
            &[Action.of(keys::COORDINATOR_UNAVAILABLE_ADVICE_ABSENT, &[])],
            brokers::COORDINATOR_UNAVAILABLE.remedies,
        ],
        ..Self::STILL_REFUSED
    };

    pub const ASSIGNED_TO_DEAD_BROKER: Self = Self {
        cause: Cause::CoordinatorUnavailable,
        summary: keys::VOLUME_UNSERVED,
        effect: keys::EFFECT_UNSERVED,
        urgency: Urgency::ActNow,
        stage: Stage::Brokers,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[&[Action
            .of(keys::COORDINATOR_UNAVAILABLE_ADVICE_ANALYZE, &[])
            .using(Tool::AnalyzeVolume)]],
    };

    pub const REJECTED_ASSIGNMENT: Self = Self {
        summary: keys::REJECTED_ASSIGNMENT,
        effect: keys::EFFECT_REJECTED_ASSIGNMENT,
        has_outcome: false,
        heading: Some([keys::REJECTED_ASSIGNMENT_TITLE, keys::REJECTED_ASSIGNMENT_REPAIR]),
        entry: Some("assignment-went-back"),
        remedies: &[
            &[],
            &[Action.of(keys::REJECTED_ASSIGNMENT_ADVICE, &[KAAS]).using(Tool::AnalyzeVolume)],
        ],
        ..Self::ASSIGNED_TO_DEAD_BROKER
    };

    pub const TWO_CONTROLLERS: Self = Self {
        summary: keys::TWO_CONTROLLERS,
        effect: keys::EFFECT_TWO_CONTROLLERS,
        heading: Some([keys::TWO_CONTROLLERS_TITLE, keys::TWO_CONTROLLERS_REPAIR]),
        entry: Some("assignment-version-reused"),
        confirmation: Some(keys::TWO_CONTROLLERS_CONFIRMATION),
        remedies: &[
            &[],
            &[
                Action
                    .of(keys::TWO_CONTROLLERS_ADVICE, &[KAAS])
                    .caution()
                    .following(shared::NEW_ASSIGNMENT),
                Action.of(keys::TWO_CONTROLLERS_ADVICE_UPGRADE, &[KAAS]),
            ],
        ],
        ..Self::REJECTED_ASSIGNMENT
    };

    pub const TWO_CONTROLLERS_REPLACED: Self = Self {
        summary: keys::TWO_CONTROLLERS_REPLACED,
        urgency: Urgency::Check,
        stage: Stage::Rest,
        heading: Some([keys::TWO_CONTROLLERS_TITLE, keys::TWO_CONTROLLERS_REPLACED_REPAIR]),
        remedies: &[&[], &[Action.of(keys::TWO_CONTROLLERS_ADVICE_UPGRADE, &[KAAS])]],
        ..Self::TWO_CONTROLLERS
    };

    pub const UNREAD_OFFSETS_FILE: Self = Self {
        summary: keys::UNREAD_OFFSETS_FILE,
        effect: keys::EFFECT_UNREAD_OFFSETS_FILE,
        // A consumer can join a group whose file is damaged.
        has_outcome: false,
        heading: Some([keys::UNREAD_OFFSETS_FILE_TITLE, keys::UNREAD_OFFSETS_FILE_REPAIR]),
        entry: Some("offsets-file-refused"),
        confirmation: Some(keys::UNREAD_OFFSETS_FILE_CONFIRMATION),
        remedies: &[&[Action
            .of(keys::UNREAD_OFFSETS_FILE_ADVICE, &[KAAS])
            .caution()
            .using(Tool::AnalyzeVolume)
            .then(&[keys::UNREAD_OFFSETS_FILE_ADVICE_VOLUME])]],
        ..Self::ASSIGNED_TO_DEAD_BROKER
    };

    pub const UNWRITTEN_OFFSETS_FILE: Self = Self {
        summary: keys::UNWRITTEN_OFFSETS_FILE,
        effect: keys::EFFECT_UNWRITTEN_OFFSETS_FILE,
        has_outcome: false,
        heading: Some([
            keys::UNWRITTEN_OFFSETS_FILE_TITLE,
            keys::STATED_UNWRITTEN_ASSIGNMENT_REPAIR,
        ]),
        remedies: &[&[
            Action.of(keys::UNWRITTEN_OFFSETS_FILE_ADVICE, &[KAAS]),
            Action
                .of(keys::UNWRITTEN_OFFSETS_FILE_ADVICE_ANALYZE, &[KAAS])
                .using(Tool::AnalyzeVolume),
        ]],
        ..Self::ASSIGNED_TO_DEAD_BROKER
    };

    pub const TOPIC_RECREATED: Self = Self {
        cause: Cause::OffsetOutOfRange,
        summary: keys::TOPIC_RECREATED,
        effect: keys::EFFECT_RECREATED,
        urgency: Urgency::ActNow,
        stage: Stage::Offsets,
        has_outcome: true,
        heading: Some([keys::TOPIC_RECREATED_TITLE, keys::OFFSET_OUT_OF_RANGE_REPAIR]),
        entry: None,
        confirmation: None,
        remedies: &[
            &[Action
                .of(keys::OFFSET_OUT_OF_RANGE_ADVICE_RECREATED, &[KAFKA, Not(&KEEPS_OFFSETS)])
                .resetting(ResetTo::TopicStart)],
            OTHER_RESETS,
        ],
    };

    pub const COMMIT_FROM_OUTSIDE: Self = Self {
        cause: Cause::GroupIdShared,
        summary: keys::COMMIT_FROM_OUTSIDE,
        effect: keys::EFFECT_OUTSIDE,
        urgency: Urgency::ActNow,
        stage: Stage::Consumers,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[&[Action.of(keys::GROUP_ID_SHARED_ADVICE_OUTSIDE, &[])]],
    };

    pub const ADDED_PARTITION_SKIPPED: Self = Self {
        cause: Cause::MetadataChanged,
        summary: keys::ADDED_PARTITION_SKIPPED,
        effect: keys::EFFECT_SKIPPED,
        urgency: Urgency::ActNow,
        stage: Stage::Offsets,
        has_outcome: true,
        heading: None,
        entry: Some("added-partitions"),
        confirmation: Some(keys::METADATA_CHANGED_CONFIRMATION_SKIPPED),
        remedies: &[
            &[Action
                .of(keys::METADATA_CHANGED_ADVICE_SKIPPED, &[KAFKA, Not(&KEEPS_OFFSETS)])
                .resetting(ResetTo::PartitionStart)],
            OTHER_RESETS,
            &[Action.of(keys::METADATA_CHANGED_ADVICE_EARLIEST, &[])],
        ],
    };

    pub const TOPIC_UNASSIGNED: Self = Self {
        cause: Cause::TopicMissing,
        summary: keys::TOPIC_UNASSIGNED,
        effect: keys::EFFECT_UNASSIGNED,
        urgency: Urgency::ActNow,
        stage: Stage::Clients,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[],
    };

    pub const PENDING_MEMBER: Self = Self {
        cause: Cause::RebalanceTimeout,
        summary: keys::PENDING_MEMBER,
        effect: keys::EFFECT_SLOW_REBALANCE,
        urgency: Urgency::ActSoon,
        stage: Stage::Rest,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[&[Action.of(keys::REBALANCE_TIMEOUT_ADVICE_PENDING, &[])]],
    };

    pub const UNSERVED_REBALANCE: Self = Self {
        cause: Cause::RebalanceTimeout,
        summary: keys::UNSERVED_REBALANCE,
        effect: keys::EFFECT_STALLED_REBALANCE,
        urgency: Urgency::ActNow,
        stage: Stage::Consumers,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: Some(keys::REBALANCE_TIMEOUT_CONFIRMATION_UNSERVED),
        remedies: &[&[Action.of(keys::REBALANCE_TIMEOUT_ADVICE_UNSERVED, &[])]],
    };

    pub const FENCED_AFTER_FAILOVER: Self = Self {
        cause: Cause::DuplicateInstanceId,
        summary: keys::FENCED_AFTER_FAILOVER,
        effect: keys::EFFECT_CANNOT_CONSUME,
        urgency: Urgency::ActNow,
        stage: Stage::Clients,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[
            &[Action.of(keys::DUPLICATE_INSTANCE_ID_ADVICE_STALE, &[])],
            members::DUPLICATE_INSTANCE_ID.remedies,
        ],
    };

    pub const FOREIGN_TOPICS: Self = Self {
        cause: Cause::GroupIdShared,
        summary: keys::FOREIGN_TOPICS,
        effect: keys::EFFECT_SHARED,
        urgency: Urgency::ActNow,
        stage: Stage::Clients,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[
            &[Action.of(keys::GROUP_ID_SHARED_ADVICE_RELEASE, &[])],
            settings::GROUP_ID_SHARED.remedies,
        ],
    };

    pub const CREDENTIALS_EXPIRED: Self = Self {
        cause: Cause::BrokerUnreachable,
        summary: keys::CREDENTIALS_EXPIRED,
        effect: keys::EFFECT_NO_BROKER,
        urgency: Urgency::ActNow,
        stage: Stage::Brokers,
        has_outcome: true,
        heading: None,
        entry: None,
        confirmation: None,
        remedies: &[
            &[Action.of(keys::BROKER_UNREACHABLE_ADVICE_RENEW, &[])],
            brokers::BROKER_UNREACHABLE.remedies,
        ],
    };

    pub const FAILING_SINK: Self = Self {
        cause: Cause::ProcessingStalled,
        summary: keys::FAILING_SINK,
        effect: keys::EFFECT_FAILING_SINK,
        urgency: Urgency::ActNow,
        stage: Stage::Clients,
        has_outcome: false,
        heading: Some([keys::OUTAGE_TITLE, keys::PROCESSING_STALLED_REPAIR]),
        entry: None,
        confirmation: Some(keys::PROCESSING_STALLED_CONFIRMATION_OUTAGE),
        remedies: &[
            &[Action.of(keys::PROCESSING_STALLED_ADVICE_OUTAGE, &[]).caution()],
            &[Action.of(keys::PROCESSING_STALLED_ADVICE_FLUSH, &[TASK])],
        ],
    };

    pub const FAILING_DEPENDENCY: Self = Self {
        summary: keys::FAILING_DEPENDENCY,
        effect: keys::EFFECT_RETRYING,
        ..Self::FAILING_SINK
    };

    /// No line shows that a record is at fault.
    pub const SAME_SEEK: Self = Self {
        cause: Cause::PoisonRecord,
        summary: keys::SAME_SEEK,
        effect: keys::EFFECT_RETRYING,
        heading: None,
        confirmation: None,
        remedies: &[
            &[Action.of(keys::POISON_RECORD_ADVICE_UNPROVEN, &[]).caution()],
            &[Action.of(keys::POISON_RECORD_ADVICE_HANDLER, &[])],
        ],
        ..Self::FAILING_SINK
    };

    pub const RECORD_RETRIED: Self = Self { summary: keys::RECORD_RETRIED, ..Self::SAME_SEEK };

    pub const SCHEMA_UNAVAILABLE: Self = Self {
        summary: keys::SCHEMA_UNAVAILABLE,
        effect: keys::EFFECT_SHARED_FAULT,
        heading: Some([keys::SCHEMA_UNAVAILABLE_TITLE, keys::PROCESSING_STALLED_REPAIR]),
        remedies: &[&[Action.of(keys::PROCESSING_STALLED_ADVICE_REGISTRY, &[]).caution()]],
        ..Self::FAILING_SINK
    };

    pub const REFUSED_LOGIN: Self = Self {
        summary: keys::REFUSED_LOGIN,
        heading: Some([keys::REFUSED_LOGIN_TITLE, keys::PROCESSING_STALLED_REPAIR]),
        remedies: &[&[Action.of(keys::PROCESSING_STALLED_ADVICE_LOGIN, &[]).caution()]],
        ..Self::SCHEMA_UNAVAILABLE
    };

    pub const WRONG_SETUP: Self = Self {
        summary: keys::WRONG_SETUP,
        heading: Some([keys::WRONG_SETUP_TITLE, keys::PROCESSING_STALLED_REPAIR]),
        confirmation: Some(keys::PROCESSING_STALLED_CONFIRMATION_SETUP),
        remedies: &[
            &[Action.of(keys::PROCESSING_STALLED_ADVICE_SETUP, &[]).caution()],
            &[Remark.of(keys::PROCESSING_STALLED_ADVICE_CONVERTER, &[TASK])],
        ],
        ..Self::SCHEMA_UNAVAILABLE
    };

    pub const DEAD_LETTER_FAILS: Self = Self {
        summary: keys::DEAD_LETTER_FAILS,
        effect: keys::EFFECT_DEAD_LETTER,
        heading: Some([keys::DEAD_LETTER_TITLE, keys::DEAD_LETTER_REPAIR]),
        remedies: &[&[Action.of(keys::POISON_RECORD_ADVICE_DEAD_LETTER, &[]).caution()]],
        ..Self::SAME_SEEK
    };

    pub const DEAD_LETTER_LOST: Self = Self {
        cause: Cause::RecordSkipped,
        summary: keys::DEAD_LETTER_LOST,
        effect: keys::EFFECT_RECORD_SKIPPED,
        heading: None,
        remedies: &[
            &[],
            &[
                Action.of(keys::RECORD_SKIPPED_ADVICE_STOP, &[]),
                Action.of(keys::POISON_RECORD_ADVICE_DEAD_LETTER, &[]),
                Action.of(keys::RECORD_SKIPPED_ADVICE_READ, &[]),
            ],
        ],
        ..Self::DEAD_LETTER_FAILS
    };

    pub const REFUSED_VALUE: Self = Self {
        cause: Cause::ConflictingSettings,
        summary: keys::REFUSED_VALUE,
        effect: keys::EFFECT_REFUSED_VALUE,
        urgency: Urgency::ActNow,
        stage: Stage::Clients,
        has_outcome: false,
        heading: Some([keys::REFUSED_VALUE_TITLE, keys::CONFLICTING_SETTINGS_REPAIR]),
        entry: None,
        confirmation: None,
        remedies: &[&[Action.of(keys::CONFLICTING_SETTINGS_ADVICE_VALUE, &[])]],
    };
}
