//! Requests and answers of the group protocol, with Kafka's own field names.
//!
//! Only what a coordinator looks at is here; how messages are written in scenarios and in which
//! version a field exists is the business of [`crate::scenario`].

pub mod offsets_topic;

use std::fmt;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// Opaque bytes: a coordinator hands metadata and assignments on without looking at them.
pub type Bytes = Arc<[u8]>;

/// A request to a group coordinator, with the number that Kafka gives its api.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Api 11.
    JoinGroup(JoinGroup),
    /// Api 14.
    SyncGroup(SyncGroup),
    /// Api 12.
    Heartbeat(Heartbeat),
    /// Api 13.
    LeaveGroup(LeaveGroup),
    /// Api 8.
    OffsetCommit(OffsetCommit),
    /// Api 9.
    OffsetFetch(OffsetFetch),
    /// Api 47.
    OffsetDelete(OffsetDelete),
    /// Api 15: the groups.
    DescribeGroups(Vec<Arc<str>>),
    /// Api 16.
    ListGroups(ListGroups),
    /// Api 42: the groups.
    DeleteGroups(Vec<Arc<str>>),
    /// Api 10.
    FindCoordinator(FindCoordinator),
    /// Api 28.
    TxnOffsetCommit(TxnOffsetCommit),
    /// Api 27.
    WriteTxnMarkers(Vec<Marker>),
    /// Api 22.
    InitProducerId(InitProducerId),
    /// Api 24.
    AddPartitionsToTxn(Producer, Vec<Topic<i32>>),
    /// Api 25: the group.
    AddOffsetsToTxn(Producer, Arc<str>),
    /// Api 26: whether it commits.
    EndTxn(Producer, bool),
}

/// Asks for a place in a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JoinGroup {
    /// The group.
    pub group_id: Arc<str>,
    /// How long the member may be silent, in ms.
    pub session_timeout_ms: i32,
    /// How long the member may take to join again, in ms; before v1 the session timeout.
    pub rebalance_timeout_ms: i32,
    /// Empty for a newcomer.
    pub member_id: Arc<str>,
    /// Set for a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// `consumer` for consumers.
    pub protocol_type: Arc<str>,
    /// Protocols (for consumers: assignors) in order of preference.
    pub protocols: Arc<[Protocol]>,
}

/// A protocol that a member supports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Protocol {
    /// Its name.
    pub name: Arc<str>,
    /// What the leader is told of the member, for consumers their subscription.
    pub metadata: Bytes,
}

/// Who asks, in requests of members.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The member.
    pub member_id: Arc<str>,
    /// Set for a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// The generation it knows; -1 outside of a group.
    pub generation_id: i32,
}

/// Brings or asks for assignments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyncGroup {
    /// The group.
    pub group_id: Arc<str>,
    /// Who asks.
    pub who: Identity,
    /// From v5 on.
    pub protocol_type: Option<Arc<str>>,
    /// From v5 on.
    pub protocol_name: Option<Arc<str>>,
    /// Member id and assignment, from the leader.
    pub assignments: Vec<(Arc<str>, Bytes)>,
}

/// Says that a member is there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heartbeat {
    /// The group.
    pub group_id: Arc<str>,
    /// Who asks.
    pub who: Identity,
}

/// Gives up places in a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaveGroup {
    /// The group.
    pub group_id: Arc<str>,
    /// Member ids (empty: by instance id) and instance ids; before v3 exactly one.
    pub members: Vec<(Arc<str>, Option<Arc<str>>)>,
}

/// A topic and something about its partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic<Partition> {
    /// Name of the topic.
    pub name: Arc<str>,
    /// Its partitions.
    pub partitions: Vec<Partition>,
}

/// Stores offsets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetCommit {
    /// The group.
    pub group_id: Arc<str>,
    /// Who asks.
    pub who: Identity,
    /// How long the offsets are kept, in ms, v2 to v4; -1: as the broker says.
    pub retention_time_ms: i64,
    /// The offsets.
    pub topics: Vec<Topic<CommittedOffset>>,
}

/// An offset to store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommittedOffset {
    /// Partition.
    pub partition_index: i32,
    /// The offset.
    pub committed_offset: i64,
    /// Leader epoch of the last record; -1: not known.
    pub committed_leader_epoch: i32,
    /// Whatever the client likes.
    pub committed_metadata: Option<Arc<str>>,
    /// Commit time in ms since 1970, v1 only; -1: now.
    pub commit_timestamp: i64,
}

/// Stores offsets that show when a transaction commits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TxnOffsetCommit {
    /// The group.
    pub group_id: Arc<str>,
    /// Who asks; nobody before v3.
    pub who: Identity,
    /// The producer.
    pub producer_id: i64,
    /// The offsets.
    pub topics: Vec<Topic<CommittedOffset>>,
}

/// Asks for stored offsets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetFetch {
    /// Groups and what is asked of each; before v8 exactly one.
    pub groups: Vec<FetchedGroup>,
    /// Partitions with an open transaction are refused.
    pub require_stable: bool,
}

/// What is asked of one group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FetchedGroup {
    /// The group.
    pub group_id: Arc<str>,
    /// Topics and partitions; `None`: all that have an offset.
    pub topics: Option<Vec<Topic<i32>>>,
}

/// Removes stored offsets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetDelete {
    /// The group.
    pub group_id: Arc<str>,
    /// Topics and partitions.
    pub topics: Vec<Topic<i32>>,
}

/// Asks for the groups of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListGroups {
    /// Names of states; none: all.
    pub states_filter: Vec<Arc<str>>,
    /// Names of group types; none: all.
    pub types_filter: Vec<Arc<str>>,
}

/// Asks who coordinates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindCoordinator {
    /// 0: groups, 1: transactional ids.
    pub key_type: i32,
    /// What is looked up; before v4 exactly one.
    pub coordinator_keys: Vec<Arc<str>>,
}

/// The end of a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marker {
    /// The producer.
    pub producer_id: i64,
    /// Whether it commits.
    pub transaction_result: bool,
    /// The partitions it wrote to.
    pub topics: Vec<Topic<i32>>,
}

/// Asks for a producer id, and ends earlier instances of the producer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InitProducerId {
    /// `None`: the producer is idempotent only.
    pub transactional_id: Option<Arc<str>>,
    /// How long a transaction may be open, in ms.
    pub transaction_timeout_ms: i32,
}

/// A transactional producer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Producer {
    /// Its name, the same after a restart.
    pub transactional_id: Arc<str>,
    /// Its id.
    pub producer_id: i64,
    /// Its instance.
    pub producer_epoch: i16,
}

/// An answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// To JoinGroup.
    JoinGroup(Joined),
    /// To SyncGroup.
    SyncGroup(Synced),
    /// To Heartbeat.
    Heartbeat(ErrorCode),
    /// To LeaveGroup.
    LeaveGroup(Left),
    /// To OffsetCommit.
    OffsetCommit(Vec<Topic<PartitionError>>),
    /// To OffsetFetch.
    OffsetFetch(Vec<GroupOffsets>),
    /// To OffsetDelete.
    OffsetDelete(ErrorCode, Vec<Topic<PartitionError>>),
    /// To DescribeGroups.
    DescribeGroups(Vec<DescribedGroup>),
    /// To ListGroups.
    ListGroups(ErrorCode, Vec<ListedGroup>),
    /// To DeleteGroups: group and error.
    DeleteGroups(Vec<(Arc<str>, ErrorCode)>),
    /// To FindCoordinator.
    FindCoordinator(Vec<Coordinator>),
    /// To TxnOffsetCommit.
    TxnOffsetCommit(Vec<Topic<PartitionError>>),
    /// To WriteTxnMarkers: producer and its partitions.
    WriteTxnMarkers(Vec<(i64, Vec<Topic<PartitionError>>)>),
    /// To InitProducerId: producer id and epoch, both -1 with an error.
    InitProducerId(ErrorCode, i64, i16),
    /// To AddPartitionsToTxn.
    AddPartitionsToTxn(Vec<Topic<PartitionError>>),
    /// To AddOffsetsToTxn.
    AddOffsetsToTxn(ErrorCode),
    /// To EndTxn.
    EndTxn(ErrorCode),
    /// The broker died or was down: the connection closed without an answer.
    Disconnected,
}

/// Answer to a JoinGroup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Joined {
    /// Error.
    pub error_code: ErrorCode,
    /// The generation; -1 with an error.
    pub generation_id: i32,
    /// Protocol type of the group.
    pub protocol_type: Option<Arc<str>>,
    /// The protocol chosen.
    pub protocol_name: Option<Arc<str>>,
    /// Member id of the leader.
    pub leader: Arc<str>,
    /// The leader need not compute an assignment.
    pub skip_assignment: bool,
    /// The member's own id.
    pub member_id: Arc<str>,
    /// All members, for the leader.
    pub members: Vec<JoinedMember>,
}

/// A member as its leader sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JoinedMember {
    /// Its id.
    pub member_id: Arc<str>,
    /// Set for a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// Its metadata for the protocol chosen.
    pub metadata: Bytes,
}

/// Answer to a SyncGroup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Synced {
    /// Error.
    pub error_code: ErrorCode,
    /// Protocol type of the group.
    pub protocol_type: Option<Arc<str>>,
    /// The protocol chosen.
    pub protocol_name: Option<Arc<str>>,
    /// The member's assignment.
    pub assignment: Bytes,
}

/// Answer to a LeaveGroup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Left {
    /// Error of the whole request.
    pub error_code: ErrorCode,
    /// One for each member of the request, in order.
    pub members: Vec<LeftMember>,
}

/// What became of one leaver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftMember {
    /// As in the request.
    pub member_id: Arc<str>,
    /// As in the request.
    pub group_instance_id: Option<Arc<str>>,
    /// Error.
    pub error_code: ErrorCode,
}

/// What became of one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionError {
    /// The partition.
    pub partition_index: i32,
    /// Error.
    pub error_code: ErrorCode,
}

/// Offsets of one group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupOffsets {
    /// The group.
    pub group_id: Arc<str>,
    /// Error of the whole group.
    pub error_code: ErrorCode,
    /// Its offsets.
    pub topics: Vec<Topic<FetchedOffset>>,
}

/// A stored offset, or that there is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FetchedOffset {
    /// The partition.
    pub partition_index: i32,
    /// The offset; -1: none.
    pub committed_offset: i64,
    /// Leader epoch; -1: none.
    pub committed_leader_epoch: i32,
    /// What the client stored with it; Kafka writes the empty text if there is nothing, kaas null.
    pub metadata: Option<Arc<str>>,
    /// Error.
    pub error_code: ErrorCode,
}

/// A group as DescribeGroups tells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DescribedGroup {
    /// Error.
    pub error_code: ErrorCode,
    /// The group.
    pub group_id: Arc<str>,
    /// Its state; empty with an error.
    pub group_state: &'static str,
    /// Its protocol type.
    pub protocol_type: Arc<str>,
    /// The protocol chosen, while it is Stable.
    pub protocol_data: Arc<str>,
    /// Its members.
    pub members: Vec<DescribedMember>,
}

/// A member as DescribeGroups tells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DescribedMember {
    /// Its id.
    pub member_id: Arc<str>,
    /// Set for a static member.
    pub group_instance_id: Option<Arc<str>>,
    /// Client id of its JoinGroup.
    pub client_id: Arc<str>,
    /// Its metadata, while the group is Stable.
    pub member_metadata: Bytes,
    /// Its last assignment.
    pub member_assignment: Bytes,
}

/// A group as ListGroups tells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedGroup {
    /// The group.
    pub group_id: Arc<str>,
    /// Its protocol type; empty if it never had members.
    pub protocol_type: Arc<str>,
    /// Its state.
    pub group_state: &'static str,
}

/// Who coordinates one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coordinator {
    /// What was looked up.
    pub key: Arc<str>,
    /// Error.
    pub error_code: ErrorCode,
    /// Node id of the broker; -1: none.
    pub node_id: i32,
}

impl Coordinator {
    /// What FindCoordinator answers for a key that this broker coordinates; `None`: nobody does.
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

/// The number at the end of a broker id, without leading zeros: Kafka's node id.
pub(crate) fn node_id(broker: &str) -> &str {
    let name = broker.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let number = broker.get(name.len()..).unwrap_or_default();
    match number.trim_start_matches('0') {
        "" => "0",
        significant => significant,
    }
}

macro_rules! error_codes {
    ($($(#[$doc:meta])* $variant:ident = $name:literal $code:literal,)+) => {
        /// Kafka's errors, as far as group coordinators answer them. Each is a right outcome.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum ErrorCode { $($(#[$doc])* $variant,)+ }

        impl ErrorCode {
            /// Kafka's name.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            /// Kafka's number.
            #[must_use]
            pub const fn code(self) -> i16 {
                match self { $(Self::$variant => $code,)+ }
            }
        }
    };
}

error_codes! {
    /// All went well.
    None = "NONE" 0,
    /// The coordinator ran into a state that it thinks impossible.
    UnknownServerError = "UNKNOWN_SERVER_ERROR" -1,
    /// No such partition.
    UnknownTopicOrPartition = "UNKNOWN_TOPIC_OR_PARTITION" 3,
    /// The broker does not lead the partition.
    NotLeaderOrFollower = "NOT_LEADER_OR_FOLLOWER" 6,
    /// The metadata of an offset is too long.
    OffsetMetadataTooLarge = "OFFSET_METADATA_TOO_LARGE" 12,
    /// The coordinator reads its partition.
    CoordinatorLoadInProgress = "COORDINATOR_LOAD_IN_PROGRESS" 14,
    /// Nobody coordinates, for now.
    CoordinatorNotAvailable = "COORDINATOR_NOT_AVAILABLE" 15,
    /// Somebody else coordinates.
    NotCoordinator = "NOT_COORDINATOR" 16,
    /// The group is in another generation.
    IllegalGeneration = "ILLEGAL_GENERATION" 22,
    /// No protocol that all members support.
    InconsistentGroupProtocol = "INCONSISTENT_GROUP_PROTOCOL" 23,
    /// The group id is missing or empty.
    InvalidGroupId = "INVALID_GROUP_ID" 24,
    /// The group has no such member.
    UnknownMemberId = "UNKNOWN_MEMBER_ID" 25,
    /// The session timeout is outside of the broker's bounds.
    InvalidSessionTimeout = "INVALID_SESSION_TIMEOUT" 26,
    /// Members must join again.
    RebalanceInProgress = "REBALANCE_IN_PROGRESS" 27,
    /// The request makes no sense.
    InvalidRequest = "INVALID_REQUEST" 42,
    /// The producer id does not belong to the transactional id.
    InvalidProducerIdMapping = "INVALID_PRODUCER_ID_MAPPING" 49,
    /// The transaction timeout is out of bounds; kaas means an invalid transaction state.
    InvalidTransactionTimeout = "INVALID_TRANSACTION_TIMEOUT" 50,
    /// The transaction is being ended.
    ConcurrentTransactions = "CONCURRENT_TRANSACTIONS" 51,
    /// Not answered by Kafka's coordinators; kaas means that the group has members.
    InvalidPrincipalType = "INVALID_PRINCIPAL_TYPE" 67,
    /// The group has members.
    NonEmptyGroup = "NON_EMPTY_GROUP" 68,
    /// There is no such group.
    GroupIdNotFound = "GROUP_ID_NOT_FOUND" 69,
    /// Join again with the id given.
    MemberIdRequired = "MEMBER_ID_REQUIRED" 79,
    /// The group is full.
    GroupMaxSizeReached = "GROUP_MAX_SIZE_REACHED" 81,
    /// Another process has taken the instance id.
    FencedInstanceId = "FENCED_INSTANCE_ID" 82,
    /// The group reads the topic.
    GroupSubscribedToTopic = "GROUP_SUBSCRIBED_TO_TOPIC" 86,
    /// A transaction on the partition is open.
    UnstableOffsetCommit = "UNSTABLE_OFFSET_COMMIT" 88,
    /// A newer instance of the producer is there.
    ProducerFenced = "PRODUCER_FENCED" 90,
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

impl Request {
    /// Kafka's name of the request.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::JoinGroup(_) => "JoinGroup",
            Self::SyncGroup(_) => "SyncGroup",
            Self::Heartbeat(_) => "Heartbeat",
            Self::LeaveGroup(_) => "LeaveGroup",
            Self::OffsetCommit(_) => "OffsetCommit",
            Self::OffsetFetch(_) => "OffsetFetch",
            Self::OffsetDelete(_) => "OffsetDelete",
            Self::DescribeGroups(_) => "DescribeGroups",
            Self::ListGroups(_) => "ListGroups",
            Self::DeleteGroups(_) => "DeleteGroups",
            Self::FindCoordinator(_) => "FindCoordinator",
            Self::TxnOffsetCommit(_) => "TxnOffsetCommit",
            Self::WriteTxnMarkers(_) => "WriteTxnMarkers",
            Self::InitProducerId(_) => "InitProducerId",
            Self::AddPartitionsToTxn(..) => "AddPartitionsToTxn",
            Self::AddOffsetsToTxn(..) => "AddOffsetsToTxn",
            Self::EndTxn(..) => "EndTxn",
        }
    }

    /// The group that it is about; `None`: none, or several.
    #[must_use]
    pub const fn group(&self) -> Option<&Arc<str>> {
        Some(match self {
            Self::JoinGroup(join) => &join.group_id,
            Self::SyncGroup(sync) => &sync.group_id,
            Self::Heartbeat(heartbeat) => &heartbeat.group_id,
            Self::LeaveGroup(leave) => &leave.group_id,
            Self::OffsetCommit(commit) => &commit.group_id,
            Self::OffsetDelete(delete) => &delete.group_id,
            Self::TxnOffsetCommit(commit) => &commit.group_id,
            Self::AddOffsetsToTxn(_, group) => group,
            _ => return None,
        })
    }
}

impl Response {
    /// Kafka's name of the request that this answers; empty for a closed connection.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::JoinGroup(_) => "JoinGroup",
            Self::SyncGroup(_) => "SyncGroup",
            Self::Heartbeat(_) => "Heartbeat",
            Self::LeaveGroup(_) => "LeaveGroup",
            Self::OffsetCommit(_) => "OffsetCommit",
            Self::OffsetFetch(_) => "OffsetFetch",
            Self::OffsetDelete(..) => "OffsetDelete",
            Self::DescribeGroups(_) => "DescribeGroups",
            Self::ListGroups(..) => "ListGroups",
            Self::DeleteGroups(_) => "DeleteGroups",
            Self::FindCoordinator(_) => "FindCoordinator",
            Self::TxnOffsetCommit(_) => "TxnOffsetCommit",
            Self::WriteTxnMarkers(_) => "WriteTxnMarkers",
            Self::InitProducerId(..) => "InitProducerId",
            Self::AddPartitionsToTxn(_) => "AddPartitionsToTxn",
            Self::AddOffsetsToTxn(_) => "AddOffsetsToTxn",
            Self::EndTxn(_) => "EndTxn",
            Self::Disconnected => "",
        }
    }

    /// The error of the whole answer, or the first error of one of its parts.
    #[must_use]
    pub fn error(&self) -> ErrorCode {
        let partitions = |topics: &[Topic<PartitionError>]| {
            let all = topics.iter().flat_map(|topic| &topic.partitions);
            first(all.map(|partition| partition.error_code))
        };
        match self {
            Self::JoinGroup(joined) => joined.error_code,
            Self::SyncGroup(synced) => synced.error_code,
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
            Self::Disconnected => ErrorCode::None,
        }
    }
}

fn first(errors: impl IntoIterator<Item = ErrorCode>) -> ErrorCode {
    let mut errors = errors.into_iter();
    errors
        .find(|error| *error != ErrorCode::None)
        .unwrap_or(ErrorCode::None)
}

impl Joined {
    /// A refusal.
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

impl Synced {
    /// A refusal.
    #[must_use]
    pub fn error(error_code: ErrorCode) -> Self {
        Self {
            error_code,
            protocol_type: None,
            protocol_name: None,
            assignment: Arc::default(),
        }
    }
}
