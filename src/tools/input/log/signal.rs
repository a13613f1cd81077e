//! What a log message means, whichever program wrote it.

use strum::EnumString;

/// The class of a message: the first column of `vocabulary.tsv`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum Signal {
    /// A line of a producer or another coordinator, which may quote the same errors.
    Unrelated,
    /// Normal operation that no rule needs. Its lines are not kept.
    Normal,
    /// Normal operation whose lines are kept, for the names in them.
    Routine,
    BrokerStarted,
    BrokerStopping,
    BrokerSetChanged,
    StaleAssignment,

    /// A client was created or subscribed.
    Started,
    /// The application chose its partitions with `assign()`.
    ManualAssignment,
    Joining,
    MemberIdRequired,
    /// The coordinator added a member.
    Added,
    /// A consumer completed a join.
    Joined,
    /// A member rejoined a stable group and gave no reason.
    Rejoined,
    Rebalance,
    RebalanceInProgress,
    /// A consumer is about to call the application's revocation listener.
    Revoking,
    /// A commit had an epoch that the coordinator has already replaced.
    StaleEpoch,
    EpochBumped,
    /// The internal topics of a streams group have been created.
    TopologyReady,
    Stable,
    Left,
    /// Old Java consumers log a shutdown and a poll timeout alike.
    LeftWithoutReason,
    /// Sarama logs its member id and generation only when it gives them up.
    SessionEnded,
    /// A consumer, or the container, thread or worker that runs it, stops in order.
    Stopping,
    /// It has ended on an error, and does not start again by itself.
    GaveUp,
    Empty,

    PollTimeout,
    /// A member did not rejoin or revoke within the rebalance timeout.
    RejoinTimeout,
    /// The coordinator removed a silent member.
    SessionExpired,
    /// A consumer had no heartbeat response for a session timeout.
    HeartbeatTimeout,
    SyncTimeout,
    InstanceFenced,
    InstanceUnreleased,
    InconsistentProtocol,
    UnsupportedProtocol,
    UnsupportedAssignor,
    /// A rebalance callback of librdkafka uses the calls of the other rebalance protocol.
    WrongAssignCall,
    MalformedResponse,
    GroupFull,
    InvalidSessionTimeout,
    NotAuthorized,
    TopicNotAuthorized,
    HeartbeatAboveSession,
    PollBelowSession,
    ClassicSettings,
    MetadataChanged,
    /// The line lists the topics before and after, and they differ.
    PartitionsChanged,
    /// Only racks or the topics of Kafka Streams differ.
    PartitionsUnchanged,
    SubscriptionChanged,
    /// A Connect worker that cannot read the leader's configuration asks for another rebalance.
    ForcedRebalance,
    MigrationRefused,
    AssignorFailed,
    /// A member was assigned topics that only other members subscribe to.
    ForeignTopics,

    CoordinatorFound,
    /// The connection to the coordinator ended or timed out.
    CoordinatorLost,
    /// The coordinator's address refused a connection.
    CoordinatorDown,
    NotCoordinator,
    /// `NOT_COORDINATOR` for a request that only a member sends.
    Redirected,
    NotAvailable,
    /// There are too few brokers to create `__consumer_offsets`.
    NoOffsetsTopic,
    Loading,
    /// A write to `__consumer_offsets` was not replicated.
    WriteFailed,
    /// Such a write failed for another or an unknown reason.
    WriteRejected,
    Moved,
    GroupUnloaded,
    GroupLoaded,
    PartitionLoaded,

    GroupDeleted,
    OffsetsExpired,
    OffsetFound,
    NoOffset,
    /// A consumer set its position by `auto.offset.reset`, or because the application asked for either end.
    PositionReset,
    /// A client asked the coordinator to delete the group.
    DeletedOnRequest,
    OffsetOutOfRange,
    LogTruncated,
    UnstableOffsets,
    ProducerFenced,
    /// A topic is unknown, as it is for a moment while it is created.
    TopicUnknown,
    /// A client gave up on a topic.
    TopicMissing,
    /// The group's leader assigned a subscribed topic to no member.
    TopicUnassigned,
    /// A consumer learned a new id of a topic.
    TopicIdChanged,
    /// A partition's leader is being replaced.
    LeaderChange,
    /// A fetch failed, and the client sends it again.
    FetchInterrupted,
    /// The broker no longer knew a fetch session, and the client opens another.
    FetchSessionLost,
    /// A fetch found no new records.
    EmptyFetch,
    /// The application failed on a record.
    RecordFailed,
    /// A framework delivers a failed record again, and does not say which.
    RecordRetried,
    Undeserializable,
    /// The client cannot decompress a batch, because it lacks the codec.
    MissingCodec,
    Seek,
    ProcessingStalled,
    /// The Java consumer refused a call, because another thread was in one.
    MultiThreadedAccess,

    UnknownMember,
    IllegalGeneration,
    EpochFenced,
    /// `CommitFailedException`, whose text blames the poll interval whatever the cause.
    CommitAfterRebalance,
    /// The application got `RebalanceInProgressException` for a commit.
    CommitInRebalance,
    CommitFailed,
    /// The coordinator refused a commit, or its metadata, for its size.
    CommitTooLarge,
    PartitionsLost,
    /// A consumer could not connect to a broker, which need not be its coordinator.
    BrokerUnreachable,
    /// A consumer could not connect to any broker.
    NoBrokers,
    AuthenticationFailed,
    /// An established connection ended.
    Disconnected,
    /// Something failed, and the program tries again. It is harmless only if a recovery follows.
    Transient,
    /// Trouble whose cause the message does not state.
    #[strum(serialize = "symptom")]
    Warning,
    /// The message states its cause, which its [`Kind`] names.
    Stated,
    /// An error or an exception without a rule.
    OtherError,
    /// Any other line of a Kafka client or coordinator. It is counted, and no rule sees it.
    Unknown,
    /// A line that is normal unless it keeps repeating. It is counted too.
    Occasional,
    /// Trouble that another part of the program logs. It is counted, and not judged.
    Foreign,
}

impl Signal {
    /// The error code that a consumer received.
    pub const fn error_code(self) -> Option<&'static str> {
        Some(match self {
            Self::InstanceFenced => "FENCED_INSTANCE_ID",
            Self::InstanceUnreleased => "UNRELEASED_INSTANCE_ID",
            Self::InconsistentProtocol => "INCONSISTENT_GROUP_PROTOCOL",
            Self::UnsupportedAssignor => "UNSUPPORTED_ASSIGNOR",
            Self::GroupFull => "GROUP_MAX_SIZE_REACHED",
            Self::InvalidSessionTimeout => "INVALID_SESSION_TIMEOUT",
            Self::NotAuthorized => "GROUP_AUTHORIZATION_FAILED",
            Self::NotCoordinator | Self::Redirected => "NOT_COORDINATOR",
            Self::NotAvailable => "COORDINATOR_NOT_AVAILABLE",
            Self::Loading => "COORDINATOR_LOAD_IN_PROGRESS",
            Self::UnknownMember => "UNKNOWN_MEMBER_ID",
            Self::IllegalGeneration => "ILLEGAL_GENERATION",
            Self::EpochFenced => "FENCED_MEMBER_EPOCH",
            _ => return None,
        })
    }

    /// Whether its lines become events. The others are only counted.
    pub const fn is_for_rules(self) -> bool {
        !matches!(self, Self::Unknown | Self::Occasional | Self::Foreign)
    }

    /// Whether it applies only to a line that shows nothing else, not even an error without a rule.
    pub(super) const fn is_quiet(self) -> bool {
        matches!(self, Self::Normal | Self::Occasional)
    }

    /// Whether its exception may say why a record has failed.
    pub(super) const fn may_be_of_record(self) -> bool {
        matches!(self, Self::RecordFailed | Self::Undeserializable | Self::GaveUp)
    }

    /// Whether the consumer is no longer a member after it.
    pub const fn ends_membership(self) -> bool {
        use Signal::{
            EpochFenced, HeartbeatTimeout, InstanceFenced, Left, LeftWithoutReason, PollTimeout,
            RejoinTimeout, SessionExpired, SyncTimeout, UnknownMember,
        };
        matches!(
            self,
            EpochFenced
                | HeartbeatTimeout
                | InstanceFenced
                | Left
                | LeftWithoutReason
                | PollTimeout
                | RejoinTimeout
                | SessionExpired
                | SyncTimeout
                | UnknownMember
        )
    }

    /// Whether every working group gets this error now and then.
    pub const fn is_transient(self) -> bool {
        matches!(
            self,
            Self::RebalanceInProgress
                | Self::StaleEpoch
                | Self::MemberIdRequired
                | Self::LeaderChange
        )
    }

    /// Whether only the members or the coordinator of a group get or log this error.
    pub const fn is_of_group(self) -> bool {
        self.error_code().is_some()
            || matches!(
                self,
                Self::RebalanceInProgress
                    | Self::StaleEpoch
                    | Self::MemberIdRequired
                    | Self::UnstableOffsets
            )
    }

    /// Whether no fault can be missed if some of these events are dropped.
    pub const fn is_expendable(self) -> bool {
        matches!(
            self,
            Self::Routine
                | Self::Revoking
                | Self::Stopping
                | Self::Joining
                | Self::MemberIdRequired
                | Self::Stable
                | Self::Seek
                | Self::EmptyFetch
                | Self::FetchSessionLost
                | Self::Started
                | Self::TopicIdChanged
                | Self::ManualAssignment
                | Self::PositionReset
                | Self::StaleAssignment
        )
    }
}

/// What a rule needs to know about a message besides its class. In `vocabulary.tsv` it follows the class and a colon.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum Kind {
    /// Only a group with `group.protocol=streams` has the message.
    Streams,
    /// The client refused a commit by itself, because it was between two generations.
    NotSent,
    /// SmallRye waited too long for the application to acknowledge records.
    Unacknowledged,
    /// librdkafka could not commit, because it had no coordinator.
    NoCoordinator,
    /// It lists all partitions of the consumer.
    Assignment,
    /// It lists the partitions that the consumer gets in addition to those it has.
    Gain,
    /// It lists the partitions that the consumer gives up.
    Loss,
    /// The consumer had no id of the topic before, as at its start or after the topic was unknown.
    FirstId,
    /// The coordinator begins a rebalance. The class gives the reason.
    Preparing,
    /// The application subscribed, as it does at its start.
    Subscribed,
    /// A client that does not log every rebalance now sends a join.
    Join,
    /// A member id expired that the coordinator had handed out, and that no client joined with.
    UnusedId,
    /// librdkafka waits for the application to serve a rebalance.
    Unserved,
    /// That wait has ended.
    Served,
    /// A member also logs it without a new join, as it does a heartbeat.
    Ongoing,
    /// The coordinator handed out a member id, with which the client has yet to join.
    NewId,
    /// The user or the password is wrong, which no renewal changes.
    WrongIdentity,
    /// Credentials or their session ran out.
    Expiry,
    /// A request timed out that a coordinator answers at once.
    Unanswered,
    /// The client starts again by itself after a crash.
    Restart,
    /// An internal topic of Kafka Streams has another number of partitions than the topology needs.
    InternalPartitions,
    /// Another process has locked the state directory of Kafka Streams.
    LockedState,
    /// The brokers lack a feature that the client is set to use.
    OldBrokers,
    /// No topic can have that name.
    InvalidTopic,
    /// The client cannot parse a broker's address.
    InvalidAddress,
    /// The client cannot read its certificate or private key.
    UnreadableKey,
    /// Two brokers report different cluster ids.
    OtherCluster,
    /// A batch of records exceeds a limit of the client.
    LargeBatch,
    /// A batch fails its checksum, or cannot be decompressed.
    UndecodableBatch,
    /// A framework has given up on a record, and goes on without it.
    Skipped,
    /// Kafka Streams' handlers log the same words: at WARN if they go on, and at ERROR if they fail.
    SkippedAtWarning,
    /// Connect reports a failed record. Unless the task then ends, it goes on without the record.
    Reported,
    /// A failed record cannot be written to the dead-letter topic.
    DeadLetter,
    /// The same, in a framework that then goes on without the record.
    LostLetter,
    /// The client has read an absurd length at the start of a response, or found no memory for one.
    ForeignResponse,
    /// The Java heap is full, or too small for one request of memory.
    OutOfMemory,
    /// librdkafka refuses to store an offset of a partition that is not assigned.
    RevokedPartition,
    /// The same error, in a line that does not name the call.
    ErroneousState,
    /// The same error, in a binding whose other calls commonly give it too.
    BareState,
    /// A frame of a stack trace names a call that stores an offset.
    StoreCall,
    /// The controller of kaas cannot write `assignment.json`.
    UnwrittenAssignment,
    /// The controller of kaas has lost its Lease, or given it up.
    LostLease,
    /// That Lease has been deleted.
    DeletedLease,
    /// A request for that Lease has failed.
    LeaseRequest,
    /// A new controller of kaas has written its assignment.
    Published,
    /// A kaas broker has become the controller.
    Elected,
    /// The controller of kaas runs without the server that receives heartbeats.
    NoHeartbeatServer,
    /// kaas has committed a transaction without its offsets, because the group had moved.
    DroppedOffsets,
    /// kaas has given up a transaction marker that it cannot decode.
    DamagedMarker,
    /// librdkafka's session ran out although the coordinator had announced a rebalance.
    UnpolledRebalance,
    /// A partition has no committed offset, and the consumer has no policy for that.
    NoResetPolicy,
    /// A frame of a stack trace names a call that stores no offset.
    OtherCall,
    /// A system that the application calls or writes to is down, slow or refuses the work.
    Outage,
}
