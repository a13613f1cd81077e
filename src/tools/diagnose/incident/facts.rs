//! What is known about an incident.

use orrery_scenario::Flavor;

use super::ClientLibrary;

/// What logs and settings say about an incident. `None` and empty lists mean unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// The broker implementation.
    pub flavor: Option<Flavor>,
    /// `group.protocol`.
    pub protocol: Option<Protocol>,
    /// The affected consumer's library.
    pub client: Option<ClientLibrary>,
    /// The variant of the cause.
    pub detail: Option<Detail>,
    /// The group id.
    pub group: Option<String>,
    /// The affected consumer's client id or member id.
    pub member: Option<String>,
    /// Its `group.instance.id`.
    pub instance_id: Option<String>,
    /// The number of consumers.
    pub members: Option<u32>,
    /// A subscribed topic: for [`Detail::TopicAccess`], the one that is refused.
    pub topic: Option<String>,
    /// The number of subscribed partitions.
    pub partitions: Option<u32>,
    /// The affected consumer's assignors, as protocol names or Java class names.
    pub assignors: Vec<String>,
    /// `session.timeout.ms`.
    pub session_timeout_ms: Option<u32>,
    /// `heartbeat.interval.ms`.
    pub heartbeat_interval_ms: Option<u32>,
    /// `max.poll.interval.ms`.
    pub max_poll_interval_ms: Option<u32>,
    /// `group.min.session.timeout.ms`.
    pub min_session_timeout_ms: Option<u32>,
    /// `group.max.session.timeout.ms`.
    pub max_session_timeout_ms: Option<u32>,
    /// `group.max.size`.
    pub group_max_size: Option<u32>,
    /// `offsets.retention.minutes`.
    pub offsets_retention_minutes: Option<u32>,
    /// How long the fault lasted. For member churn, the time between joins.
    pub duration_ms: Option<u64>,
    /// The error codes that consumers received, such as `NOT_COORDINATOR`.
    pub errors: Vec<String>,
    /// Whether the group rebalanced as a result.
    pub rebalanced: Option<bool>,
    /// Whether the cause is a guess or follows from settings alone, so that no log shows its symptom.
    pub is_inferred: bool,
    /// Whether the input has the consumer's settings under Kafka's names, whatever its library.
    pub has_settings: bool,
    /// The framework that keeps the consumer's offsets outside Kafka: `Druid`, `Flink`, `Spark` for a
    /// Structured Streaming query, or `SparkJob` for any other job of Spark.
    pub offset_keeper: Option<&'static str>,
    /// Whether the consumer has ended on the error, and the log shows no restart.
    pub has_given_up: bool,
}

/// A value of `group.protocol`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Protocol {
    /// JoinGroup and SyncGroup.
    #[default]
    Classic,
    /// KIP-848.
    Consumer,
}

/// A variant of a cause that has its own remedy or replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Detail {
    /// The coordinator moved because its broker shut down in order.
    BrokerShutdown,
    /// The coordinator cannot write to its offsets partition.
    BelowMinIsr,
    /// `__consumer_offsets` cannot be created with its replication factor.
    MissingOffsetsTopic,
    /// The log rejects the coordinator's write for another reason, usually its size.
    WriteRejected,
    /// FindCoordinator names a broker that does not respond.
    Unreachable,
    /// The instance id is still held by a process that has crashed.
    RestartAfterCrash,
    /// The broker does not support `group.protocol=consumer`.
    UnsupportedProtocol,
    /// The broker does not have the assignor in `group.remote.assignor`.
    UnsupportedAssignor,
    /// The client cannot parse the responses of kaas 0.3.7 to non-flexible request versions.
    MalformedResponse,
    /// A consumer changed its subscription.
    SubscriptionChanged,
    /// Settings of the classic protocol are combined with `group.protocol=consumer`.
    ClassicSettings,
    /// `max.poll.interval.ms` is below `session.timeout.ms`.
    PollBelowSession,
    /// The broker refuses to convert a classic group to the consumer protocol, or to admit a classic member.
    MigrationRefused,
    /// A broker is advertised under a loopback address.
    LoopbackAddress,
    /// The broker that FindCoordinator keeps naming answers `NOT_COORDINATOR`.
    SameBrokerRefuses,
    /// The coordinator fails to load its offsets partition.
    LoadFailed,
    /// A Connect worker cannot reach the leader's offset in the config topic.
    ConfigTopicBehind,
    /// The failing record cannot be deserialized.
    Deserialization,
    /// The log was truncated, as after an unclean leader election.
    Truncated,
    /// Authentication or the TLS handshake fails.
    Authentication,
    /// A key is set where the framework does not pass it to the consumer.
    IgnoredSetting,
    /// `__consumer_offsets` cannot be created, because no broker counts as alive.
    NoBrokerAlive,
    /// The consumer that is refused has been a working member.
    HasWorked,
    /// Sessions time out repeatedly, and always towards the same broker.
    OneBroker,
    /// The group has `group.protocol=streams`.
    StreamsProtocol,
    /// The principal lacks a permission on a topic, not on the group.
    TopicAccess,
    /// A rebalance callback of librdkafka uses the calls of the other rebalance protocol.
    AssignCall,
    /// The group's members read no records, as in Schema Registry.
    NoRecords,
    /// The application's revocation listener does not return.
    BlockedListener,
    /// Commits keep failing with `STALE_MEMBER_EPOCH`.
    StaleEpoch,
    /// The Java client refuses a value in a `.properties` file.
    RefusedValue,
}
