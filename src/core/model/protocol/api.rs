//! Requests, responses and error codes of the group and transaction APIs, with Kafka's field names.
//!
//! Only the fields that a coordinator uses are present. The scenario format defines their JSON form
//! and the versions in which each exists.

pub mod consumer_group;
pub mod offsets_topic;

use std::fmt;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Serialize, Serializer};

use self::consumer_group::{
    ConsumerGroupHeartbeat, ConsumerGroupHeartbeatResponse, DescribedConsumerGroup, GroupType,
};

/// Member metadata or an assignment. The coordinator forwards these bytes unchanged.
pub type Bytes = Arc<[u8]>;

/// A request to a group or transaction coordinator.
#[derive(
    Clone, Debug, PartialEq, Eq, strum::EnumDiscriminants, BorshSerialize, BorshDeserialize,
)]
#[strum_discriminants(
    name(ApiKey),
    doc = "The API of a [`Request`]. It prints as Kafka's name, such as `JoinGroup`.",
    derive(
        BorshSerialize,
        BorshDeserialize,
        PartialOrd,
        Ord,
        Serialize,
        strum::Display,
        strum::EnumString,
        strum::IntoStaticStr
    )
)]
pub enum Request {
    /// API key 11.
    JoinGroup(JoinGroup),
    /// API key 14.
    SyncGroup(SyncGroup),
    /// API key 12.
    Heartbeat(Heartbeat),
    /// API key 13.
    LeaveGroup(LeaveGroup),
    /// API key 68.
    ConsumerGroupHeartbeat(ConsumerGroupHeartbeat),
    /// API key 69. Holds the group ids.
    ConsumerGroupDescribe(Vec<Arc<str>>),
    /// API key 8.
    OffsetCommit(OffsetCommit),
    /// API key 9.
    OffsetFetch(OffsetFetch),
    /// API key 47.
    OffsetDelete(OffsetDelete),
    /// API key 15. Holds the group ids.
    DescribeGroups(Vec<Arc<str>>),
    /// API key 16.
    ListGroups(ListGroups),
    /// API key 42. Holds the group ids.
    DeleteGroups(Vec<Arc<str>>),
    /// API key 10.
    FindCoordinator(FindCoordinator),
    /// API key 28.
    TxnOffsetCommit(TxnOffsetCommit),
    /// API key 27.
    WriteTxnMarkers(Vec<Marker>),
    /// API key 22.
    InitProducerId(InitProducerId),
    /// API key 24.
    AddPartitionsToTxn(Producer, Vec<Topic<i32>>),
    /// API key 25. Holds the producer and the group id.
    AddOffsetsToTxn(Producer, Arc<str>),
    /// API key 26. The flag is `true` to commit and `false` to abort.
    EndTxn(Producer, bool),
}

/// A request to join or rejoin a group.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct JoinGroup {
    /// The group id.
    pub group_id: Arc<str>,
    /// The member is removed after this long without a heartbeat.
    pub session_timeout_ms: i32,
    /// How long a rebalance waits for the member to rejoin. In v0, the session timeout.
    pub rebalance_timeout_ms: i32,
    /// The member id, or empty for a new member.
    pub member_id: Arc<str>,
    /// The `group.instance.id` of a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// The kind of group, such as `consumer`.
    pub protocol_type: Arc<str>,
    /// Protocols (for consumers: assignors) in order of preference.
    pub protocols: Arc<[Protocol]>,
}

/// A protocol that a member supports.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Protocol {
    /// The protocol name, such as `range`.
    pub name: Arc<str>,
    /// Metadata for the group leader. For consumers, the encoded subscription.
    pub metadata: Bytes,
}

/// The fields with which a group member identifies itself in a request.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Identity {
    /// The member id.
    pub member_id: Arc<str>,
    /// The `group.instance.id` of a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// The member's generation or epoch, or -1 for a client that is not in the group.
    pub generation_id: i32,
}

/// A request for the member's assignment. The leader's request carries all assignments.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct SyncGroup {
    /// The group id.
    pub group_id: Arc<str>,
    /// The requesting member.
    pub who: Identity,
    /// The group's protocol type (v5+).
    pub protocol_type: Option<Arc<str>>,
    /// The selected protocol (v5+).
    pub protocol_name: Option<Arc<str>>,
    /// Pairs of member id and assignment. Only the leader sends them.
    pub assignments: Vec<(Arc<str>, Bytes)>,
}

/// A request that keeps a member's session alive.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Heartbeat {
    /// The group id.
    pub group_id: Arc<str>,
    /// The requesting member.
    pub who: Identity,
}

/// A request to remove members from a group.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct LeaveGroup {
    /// The group id.
    pub group_id: Arc<str>,
    /// Pairs of member id and instance id; exactly one before v3. With an empty member id, the
    /// instance id selects the member.
    pub members: Vec<(Arc<str>, Option<Arc<str>>)>,
}

/// Per-partition data of one topic.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Topic<Partition> {
    /// Name of the topic.
    pub name: Arc<str>,
    /// One item per partition.
    pub partitions: Vec<Partition>,
}

/// A request to commit offsets.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct OffsetCommit {
    /// The group id.
    pub group_id: Arc<str>,
    /// The requesting member.
    pub who: Identity,
    /// How long to retain the offsets (v2 to v4), or -1 for the broker's setting.
    pub retention_time_ms: i64,
    /// The offsets to commit.
    pub topics: Vec<Topic<CommittedOffset>>,
}

/// The offset to commit for one partition.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct CommittedOffset {
    /// The partition index.
    pub partition_index: i32,
    /// The offset of the next record to consume.
    pub committed_offset: i64,
    /// The leader epoch of the last consumed record, or -1 if unknown.
    pub committed_leader_epoch: i32,
    /// Client-defined text stored with the offset.
    pub committed_metadata: Option<Arc<str>>,
    /// The commit time in Unix ms (v1 only), or -1 for the broker's current time.
    pub commit_timestamp: i64,
}

/// A request to commit offsets that become visible when the transaction commits.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct TxnOffsetCommit {
    /// The group id.
    pub group_id: Arc<str>,
    /// The requesting member. Empty before v3.
    pub who: Identity,
    /// The producer id.
    pub producer_id: i64,
    /// The offsets to commit.
    pub topics: Vec<Topic<CommittedOffset>>,
}

/// A request for committed offsets.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct OffsetFetch {
    /// The groups to fetch; exactly one before v8.
    pub groups: Vec<FetchedGroup>,
    /// Whether partitions with pending transactional offsets return `UNSTABLE_OFFSET_COMMIT`.
    pub require_stable: bool,
}

/// One group of an OffsetFetch request.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct FetchedGroup {
    /// The group id.
    pub group_id: Arc<str>,
    /// The sender's id if it is a member of a consumer group (v9+).
    pub member_id: Option<Arc<str>>,
    /// That member's epoch, or -1.
    pub member_epoch: i32,
    /// The partitions to fetch, or `None` for all that have a committed offset.
    pub topics: Option<Vec<Topic<i32>>>,
}

/// A request to delete committed offsets.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct OffsetDelete {
    /// The group id.
    pub group_id: Arc<str>,
    /// The partitions whose offsets to delete.
    pub topics: Vec<Topic<i32>>,
}

/// A request to list the groups of one broker.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ListGroups {
    /// The group states to list, or empty for all.
    pub states_filter: Vec<Arc<str>>,
    /// The group types to list, or empty for all.
    pub types_filter: Vec<Arc<str>>,
}

/// A request for the coordinators of groups or transactional ids.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct FindCoordinator {
    /// 0 for group ids, 1 for transactional ids.
    pub key_type: i32,
    /// The ids to look up; exactly one before v4.
    pub coordinator_keys: Vec<Arc<str>>,
}

/// A transaction marker in a WriteTxnMarkers request.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Marker {
    /// The producer id.
    pub producer_id: i64,
    /// `true` to commit, `false` to abort.
    pub transaction_result: bool,
    /// The partitions that the transaction wrote to.
    pub topics: Vec<Topic<i32>>,
}

/// A request for a producer id and epoch. It fences earlier instances of the producer.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct InitProducerId {
    /// The transactional id, or `None` for a producer that is only idempotent.
    pub transactional_id: Option<Arc<str>>,
    /// How long a transaction may stay open before the coordinator aborts it.
    pub transaction_timeout_ms: i32,
    /// The producer id and epoch that the producer claims to have (v3+). Each is -1 for a new instance.
    pub claim: (i64, i16),
}

/// The fields with which a transactional producer identifies itself in a request.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Producer {
    /// The `transactional.id`, which is stable across restarts.
    pub transactional_id: Arc<str>,
    /// The producer id.
    pub producer_id: i64,
    /// The producer epoch, which distinguishes instances of the producer.
    pub producer_epoch: i16,
}

/// The response to the [`Request`] variant of the same name.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Response {
    /// The new generation, or an error.
    JoinGroup(JoinGroupResponse),
    /// The member's assignment, or an error.
    SyncGroup(SyncGroupResponse),
    /// The error code.
    Heartbeat(ErrorCode),
    /// The result for each member.
    LeaveGroup(LeaveGroupResponse),
    /// The member's epoch and assignment, or an error.
    ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse),
    /// The description of each group.
    ConsumerGroupDescribe(Vec<DescribedConsumerGroup>),
    /// The result for each partition.
    OffsetCommit(Vec<Topic<PartitionError>>),
    /// The committed offsets of each group.
    OffsetFetch(Vec<GroupOffsets>),
    /// The top-level error code and the result for each partition.
    OffsetDelete(ErrorCode, Vec<Topic<PartitionError>>),
    /// The description of each group.
    DescribeGroups(Vec<DescribedGroup>),
    /// The error code and the matching groups.
    ListGroups(ErrorCode, Vec<ListedGroup>),
    /// Pairs of group id and error code.
    DeleteGroups(Vec<(Arc<str>, ErrorCode)>),
    /// The coordinator of each key.
    FindCoordinator(Vec<Coordinator>),
    /// The result for each partition.
    TxnOffsetCommit(Vec<Topic<PartitionError>>),
    /// For each producer id, the result for each partition.
    WriteTxnMarkers(Vec<(i64, Vec<Topic<PartitionError>>)>),
    /// The error code, producer id and epoch. On error, id and epoch are -1.
    InitProducerId(ErrorCode, i64, i16),
    /// The result for each partition.
    AddPartitionsToTxn(Vec<Topic<PartitionError>>),
    /// The error code.
    AddOffsetsToTxn(ErrorCode),
    /// The error code.
    EndTxn(ErrorCode),
    /// The broker does not serve this version of the named API. Only the error code is sent.
    UnsupportedVersion(ApiKey),
    /// The connection closed without a response because the broker stopped or was down.
    Disconnected,
}

/// A JoinGroup response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct JoinGroupResponse {
    /// The error code.
    pub error_code: ErrorCode,
    /// The group's generation, or -1 on error.
    pub generation_id: i32,
    /// Protocol type of the group.
    pub protocol_type: Option<Arc<str>>,
    /// The selected protocol.
    pub protocol_name: Option<Arc<str>>,
    /// Member id of the leader.
    pub leader: Arc<str>,
    /// Whether the leader must skip computing an assignment (KIP-814).
    pub skip_assignment: bool,
    /// The id of the requesting member.
    pub member_id: Arc<str>,
    /// All members in the leader's response, empty in a follower's.
    pub members: Vec<JoinedMember>,
}

/// A member in the leader's JoinGroup response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct JoinedMember {
    /// The member id.
    pub member_id: Arc<str>,
    /// The `group.instance.id` of a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// The member's metadata for the selected protocol.
    pub metadata: Bytes,
}

/// A SyncGroup response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct SyncGroupResponse {
    /// The error code.
    pub error_code: ErrorCode,
    /// Protocol type of the group.
    pub protocol_type: Option<Arc<str>>,
    /// The selected protocol.
    pub protocol_name: Option<Arc<str>>,
    /// The member's assignment.
    pub assignment: Bytes,
}

/// A LeaveGroup response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct LeaveGroupResponse {
    /// The top-level error code.
    pub error_code: ErrorCode,
    /// One result per member, in request order.
    pub members: Vec<LeftMember>,
}

/// The LeaveGroup result for one member.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct LeftMember {
    /// The member id from the request.
    pub member_id: Arc<str>,
    /// The instance id from the request.
    pub group_instance_id: Option<Arc<str>>,
    /// The error code.
    pub error_code: ErrorCode,
}

/// The result for one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct PartitionError {
    /// The partition index.
    pub partition_index: i32,
    /// The error code.
    pub error_code: ErrorCode,
}

/// One group of an OffsetFetch response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct GroupOffsets {
    /// The group id.
    pub group_id: Arc<str>,
    /// The group-level error code.
    pub error_code: ErrorCode,
    /// The committed offsets.
    pub topics: Vec<Topic<FetchedOffset>>,
}

/// One partition of an OffsetFetch response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct FetchedOffset {
    /// The partition index.
    pub partition_index: i32,
    /// The committed offset, or -1 if there is none.
    pub committed_offset: i64,
    /// The committed leader epoch, or -1 if there is none.
    pub committed_leader_epoch: i32,
    /// The committed metadata. If there is none, Kafka returns an empty string and kaas null.
    pub metadata: Option<Arc<str>>,
    /// The error code.
    pub error_code: ErrorCode,
}

/// One group of a DescribeGroups response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct DescribedGroup {
    /// The error code.
    pub error_code: ErrorCode,
    /// The group id.
    pub group_id: Arc<str>,
    /// The group state, or empty on error.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub group_state: &'static str,
    /// The group's protocol type.
    pub protocol_type: Arc<str>,
    /// The selected protocol. Kafka returns it only while the group is Stable.
    pub protocol_data: Arc<str>,
    /// The group's members.
    pub members: Vec<DescribedMember>,
}

/// One member in a DescribeGroups response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct DescribedMember {
    /// The member id.
    pub member_id: Arc<str>,
    /// The `group.instance.id` of a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// The client id from the member's JoinGroup request.
    pub client_id: Arc<str>,
    /// The member's metadata. Kafka returns it only while the group is Stable, kaas never.
    pub member_metadata: Bytes,
    /// The member's latest assignment. Always empty in kaas.
    pub member_assignment: Bytes,
}

/// One group of a ListGroups response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ListedGroup {
    /// The group id.
    pub group_id: Arc<str>,
    /// The protocol type, or empty if the group never had members.
    pub protocol_type: Arc<str>,
    /// The group state.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub group_state: &'static str,
    /// The group type.
    pub group_type: GroupType,
}

/// One key of a FindCoordinator response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Coordinator {
    /// The group id or transactional id.
    pub key: Arc<str>,
    /// The error code.
    pub error_code: ErrorCode,
    /// The coordinator's node id. On error, Kafka returns -1 and kaas 0.
    pub node_id: i32,
}

impl Coordinator {
    /// Builds the result for a key: `broker`, or `COORDINATOR_NOT_AVAILABLE` if that is `None`.
    pub(crate) fn of(key: &Arc<str>, broker: Option<&str>) -> Self {
        Self {
            key: key.clone(),
            error_code: match broker {
                Some(_) => ErrorCode::None,
                None => ErrorCode::CoordinatorNotAvailable,
            },
            node_id: broker.map_or(-1, |id| node_id(id).parse().unwrap_or_default()),
        }
    }
}

/// Returns the Kafka node id of a broker: the trailing digits of its id, without leading zeros.
pub fn node_id(broker: &str) -> &str {
    let name = broker.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let number = broker.get(name.len()..).unwrap_or_default();
    match number.trim_start_matches('0') {
        "" => "0",
        significant => significant,
    }
}

macro_rules! error_codes {
    ($($(#[$doc:meta])* $variant:ident = $name:literal $code:literal,)+) => {
        /// The Kafka error codes that coordinators return. They are simulated results, not failures
        /// of the simulation.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
        pub enum ErrorCode { $($(#[$doc])* $variant,)+ }

        impl ErrorCode {
            /// Returns Kafka's name for the error, such as `NOT_COORDINATOR`.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            /// Returns the numeric code used on the wire.
            #[must_use]
            pub const fn code(self) -> i16 {
                match self { $(Self::$variant => $code,)+ }
            }
        }
    };
}

/// Whether an error name reports a failure. `MEMBER_ID_REQUIRED` is part of every normal join.
#[must_use]
pub fn is_failure(error: &str) -> bool {
    error != ErrorCode::None.as_str() && error != ErrorCode::MemberIdRequired.as_str()
}

error_codes! {
    /// Success.
    None = "NONE" 0,
    /// The coordinator hit an unexpected exception.
    UnknownServerError = "UNKNOWN_SERVER_ERROR" -1,
    /// The topic or partition does not exist.
    UnknownTopicOrPartition = "UNKNOWN_TOPIC_OR_PARTITION" 3,
    /// The broker does not lead the partition.
    NotLeaderOrFollower = "NOT_LEADER_OR_FOLLOWER" 6,
    /// A write was not committed in time.
    RequestTimedOut = "REQUEST_TIMED_OUT" 7,
    /// The metadata of an offset is too long.
    OffsetMetadataTooLarge = "OFFSET_METADATA_TOO_LARGE" 12,
    /// The coordinator is still loading the group's offsets partition.
    CoordinatorLoadInProgress = "COORDINATOR_LOAD_IN_PROGRESS" 14,
    /// No coordinator is currently available.
    CoordinatorNotAvailable = "COORDINATOR_NOT_AVAILABLE" 15,
    /// This broker is not the coordinator.
    NotCoordinator = "NOT_COORDINATOR" 16,
    /// The request's generation is not the group's current one.
    IllegalGeneration = "ILLEGAL_GENERATION" 22,
    /// The member's protocols are incompatible with the group's.
    InconsistentGroupProtocol = "INCONSISTENT_GROUP_PROTOCOL" 23,
    /// The group id is missing or empty.
    InvalidGroupId = "INVALID_GROUP_ID" 24,
    /// The group has no such member.
    UnknownMemberId = "UNKNOWN_MEMBER_ID" 25,
    /// The session timeout is outside of the broker's bounds.
    InvalidSessionTimeout = "INVALID_SESSION_TIMEOUT" 26,
    /// The group is rebalancing and the member must rejoin.
    RebalanceInProgress = "REBALANCE_IN_PROGRESS" 27,
    /// The broker does not serve this version of the API.
    UnsupportedVersion = "UNSUPPORTED_VERSION" 35,
    /// The request is malformed.
    InvalidRequest = "INVALID_REQUEST" 42,
    /// [`Self::ProducerFenced`] in the older versions of a request.
    InvalidProducerEpoch = "INVALID_PRODUCER_EPOCH" 47,
    /// The transaction's state does not allow the request.
    InvalidTxnState = "INVALID_TXN_STATE" 48,
    /// The producer id does not belong to the transactional id.
    InvalidProducerIdMapping = "INVALID_PRODUCER_ID_MAPPING" 49,
    /// The transaction timeout is out of bounds. kaas 0.3.7 returns this code for an invalid
    /// transaction state.
    InvalidTransactionTimeout = "INVALID_TRANSACTION_TIMEOUT" 50,
    /// The previous transaction is still completing.
    ConcurrentTransactions = "CONCURRENT_TRANSACTIONS" 51,
    /// Another partition of the request was refused.
    OperationNotAttempted = "OPERATION_NOT_ATTEMPTED" 55,
    /// Never returned by Kafka's coordinators. kaas returns this code for a non-empty group.
    InvalidPrincipalType = "INVALID_PRINCIPAL_TYPE" 67,
    /// The group has members.
    NonEmptyGroup = "NON_EMPTY_GROUP" 68,
    /// There is no such group.
    GroupIdNotFound = "GROUP_ID_NOT_FOUND" 69,
    /// The member must rejoin with the id in the response (KIP-394).
    MemberIdRequired = "MEMBER_ID_REQUIRED" 79,
    /// The group has reached `group.max.size`.
    GroupMaxSizeReached = "GROUP_MAX_SIZE_REACHED" 81,
    /// Another process has taken the instance id.
    FencedInstanceId = "FENCED_INSTANCE_ID" 82,
    /// The group is subscribed to the topic.
    GroupSubscribedToTopic = "GROUP_SUBSCRIBED_TO_TOPIC" 86,
    /// The partition has pending transactional offsets.
    UnstableOffsetCommit = "UNSTABLE_OFFSET_COMMIT" 88,
    /// A newer instance of the producer has fenced this one.
    ProducerFenced = "PRODUCER_FENCED" 90,
    /// The heartbeat's epoch is not the member's. The member must give up its partitions and rejoin.
    FencedMemberEpoch = "FENCED_MEMBER_EPOCH" 110,
    /// The member that has the instance id has not left.
    UnreleasedInstanceId = "UNRELEASED_INSTANCE_ID" 111,
    /// The broker has no assignor of this name.
    UnsupportedAssignor = "UNSUPPORTED_ASSIGNOR" 112,
    /// The epoch of a commit or fetch is out of date. The member retries after its next heartbeat.
    StaleMemberEpoch = "STALE_MEMBER_EPOCH" 113,
    /// The subscribed regex is not valid RE2 syntax.
    InvalidRegularExpression = "INVALID_REGULAR_EXPRESSION" 128,
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Serialize for ErrorCode {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl ApiKey {
    /// Returns Kafka's name for the API.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns whether the API keeps a member's session alive, under either group protocol.
    #[must_use]
    pub const fn is_heartbeat(self) -> bool {
        matches!(self, Self::Heartbeat | Self::ConsumerGroupHeartbeat)
    }
}

impl Request {
    /// Returns the API.
    #[must_use]
    pub fn api(&self) -> ApiKey {
        self.into()
    }

    /// Returns the API name, such as `JoinGroup`.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.api().as_str()
    }

    /// Returns the group id, for APIs that address exactly one group.
    #[must_use]
    pub const fn group(&self) -> Option<&Arc<str>> {
        Some(match self {
            Self::JoinGroup(join) => &join.group_id,
            Self::SyncGroup(sync) => &sync.group_id,
            Self::Heartbeat(heartbeat) => &heartbeat.group_id,
            Self::LeaveGroup(leave) => &leave.group_id,
            Self::ConsumerGroupHeartbeat(heartbeat) => &heartbeat.group_id,
            Self::OffsetCommit(commit) => &commit.group_id,
            Self::OffsetDelete(delete) => &delete.group_id,
            Self::TxnOffsetCommit(commit) => &commit.group_id,
            Self::AddOffsetsToTxn(_, group) => group,
            _ => return None,
        })
    }
}

impl Response {
    /// Returns the API, or `None` for a closed connection.
    #[must_use]
    pub const fn api(&self) -> Option<ApiKey> {
        Some(match self {
            Self::JoinGroup(..) => ApiKey::JoinGroup,
            Self::SyncGroup(..) => ApiKey::SyncGroup,
            Self::Heartbeat(..) => ApiKey::Heartbeat,
            Self::LeaveGroup(..) => ApiKey::LeaveGroup,
            Self::ConsumerGroupHeartbeat(..) => ApiKey::ConsumerGroupHeartbeat,
            Self::ConsumerGroupDescribe(..) => ApiKey::ConsumerGroupDescribe,
            Self::OffsetCommit(..) => ApiKey::OffsetCommit,
            Self::OffsetFetch(..) => ApiKey::OffsetFetch,
            Self::OffsetDelete(..) => ApiKey::OffsetDelete,
            Self::DescribeGroups(..) => ApiKey::DescribeGroups,
            Self::ListGroups(..) => ApiKey::ListGroups,
            Self::DeleteGroups(..) => ApiKey::DeleteGroups,
            Self::FindCoordinator(..) => ApiKey::FindCoordinator,
            Self::TxnOffsetCommit(..) => ApiKey::TxnOffsetCommit,
            Self::WriteTxnMarkers(..) => ApiKey::WriteTxnMarkers,
            Self::InitProducerId(..) => ApiKey::InitProducerId,
            Self::AddPartitionsToTxn(..) => ApiKey::AddPartitionsToTxn,
            Self::AddOffsetsToTxn(..) => ApiKey::AddOffsetsToTxn,
            Self::EndTxn(..) => ApiKey::EndTxn,
            Self::UnsupportedVersion(api) => *api,
            Self::Disconnected => return None,
        })
    }

    /// Returns the API name, or an empty string for a closed connection.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.api().map_or("", ApiKey::as_str)
    }

    /// Returns the top-level error, or else the first error of a group, member or partition.
    #[must_use]
    pub fn error(&self) -> ErrorCode {
        let partitions = |topics: &[Topic<PartitionError>]| {
            let all = topics.iter().flat_map(|topic| &topic.partitions);
            first(all.map(|partition| partition.error_code))
        };
        match self {
            Self::JoinGroup(joined) => joined.error_code,
            Self::SyncGroup(synced) => synced.error_code,
            Self::ConsumerGroupHeartbeat(heartbeat) => heartbeat.error_code,
            Self::ConsumerGroupDescribe(groups) => {
                first(groups.iter().map(|group| group.error_code))
            }
            Self::Heartbeat(error) | Self::ListGroups(error, _) => *error,
            Self::LeaveGroup(left) => {
                let members = left.members.iter().map(|member| member.error_code);
                first(std::iter::once(left.error_code).chain(members))
            }
            Self::OffsetCommit(topics) | Self::TxnOffsetCommit(topics) => partitions(topics),
            Self::OffsetFetch(groups) => first(groups.iter().flat_map(|group| {
                let offsets = group.topics.iter().flat_map(|topic| &topic.partitions);
                std::iter::once(group.error_code).chain(offsets.map(|offset| offset.error_code))
            })),
            Self::OffsetDelete(error, topics) => first([*error, partitions(topics)]),
            Self::DescribeGroups(groups) => first(groups.iter().map(|group| group.error_code)),
            Self::DeleteGroups(groups) => first(groups.iter().map(|(_, error)| *error)),
            Self::FindCoordinator(keys) => first(keys.iter().map(|key| key.error_code)),
            Self::WriteTxnMarkers(markers) => {
                first(markers.iter().map(|(_, topics)| partitions(topics)))
            }
            Self::InitProducerId(error, ..)
            | Self::AddOffsetsToTxn(error)
            | Self::EndTxn(error) => *error,
            Self::AddPartitionsToTxn(topics) => partitions(topics),
            Self::UnsupportedVersion(_) => ErrorCode::UnsupportedVersion,
            Self::Disconnected => ErrorCode::None,
        }
    }
}

fn first(errors: impl IntoIterator<Item = ErrorCode>) -> ErrorCode {
    let mut errors = errors.into_iter();
    errors.find(|error| *error != ErrorCode::None).unwrap_or(ErrorCode::None)
}

impl JoinGroupResponse {
    /// Builds an error response.
    #[must_use]
    pub fn error(error_code: ErrorCode, member_id: Arc<str>) -> Self {
        Self {
            error_code,
            generation_id: -1,
            protocol_type: None,
            protocol_name: None,
            leader: Arc::default(),
            skip_assignment: false,
            member_id,
            members: Vec::new(),
        }
    }
}

impl SyncGroupResponse {
    /// Builds an error response.
    #[must_use]
    pub fn error(error_code: ErrorCode) -> Self {
        Self { error_code, protocol_type: None, protocol_name: None, assignment: Arc::default() }
    }
}
