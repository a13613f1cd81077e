//! The limits of a lab. A request that exceeds one closes its connection. If all connections
//! together buffer too much, the one with the most is closed.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;

/// Open connections to all brokers.
pub const CONNECTIONS: usize = 4_096;
/// Bytes in a request frame.
pub const FRAME_BYTES: usize = 8 << 20;
/// Bytes in the body of a request to a coordinator.
pub const GROUP_REQUEST_BYTES: usize = 1 << 20;
/// Numbers, lengths and strings in a request.
pub const REQUEST_FIELDS: usize = 200_000;
/// Repetitions of groups or partitions in a query. Each one copies stored data into the response.
pub const REPETITIONS: usize = 16;
/// Time for the rest of a frame to arrive.
pub const STALL_MS: Millis = 10_000;
/// Consecutive failed FindCoordinator requests of a connection that get an immediate response.
pub const FAILED_LOOKUPS: usize = 20;
/// The delay of further ones. Kafka's admin client retries without a pause, and would fill the history.
pub const LOOKUP_DELAY_MS: Millis = 100;
/// Received and unprocessed bytes of all connections.
pub const BUFFERED_BYTES: usize = 64 << 20;
/// Response bytes after which a connection waits until they are written.
pub const UNFLUSHED_BYTES: usize = 256 << 10;
/// Bytes in a record batch, unless a setting allows more: the default of Kafka's `message.max.bytes`.
pub const BATCH_BYTES: usize = 1_048_588;
/// Record bytes in a Fetch response, unless its only batch is larger.
pub const FETCH_BYTES: usize = 1 << 20;
/// Stored bytes of all partitions.
pub const RECORD_BYTES: usize = 64 << 20;
/// Estimated bytes of the groups, members and committed offsets that clients have created.
pub const GROUP_STATE_BYTES: usize = 64 << 20;
/// Topics that one Metadata request creates. Clients ask again for the others.
pub const AUTOMATIC_TOPICS: usize = 20;
/// Topics beyond which clients cannot create one.
pub const TOPICS: usize = 1_000;
/// The same including deleted topics, whose ids are kept.
pub const TOPIC_IDS: usize = 10_000;
/// Total partitions beyond which clients cannot create any.
pub const PARTITIONS: usize = 10_000;
/// Resources in a DescribeConfigs request.
pub const CONFIG_RESOURCES: usize = 2_000;
/// Transactional ids, which never expire.
pub const TRANSACTIONAL_IDS: usize = 10_000;
/// Bytes in a transactional id.
pub const TRANSACTIONAL_ID_BYTES: usize = 1_000;
/// Records per second that the lab's own producer writes to a topic.
pub const RECORD_RATE: u32 = 10_000;
/// Bytes in the value of such a record.
pub const RECORD_VALUE_BYTES: usize = 10_000;
/// Events that have not been taken.
pub const EVENTS: usize = 10_000;
/// Compressed bytes of history for the page. One that falls further behind starts from a checkpoint.
pub const JOURNAL_BYTES: usize = 2 << 20;

pub(super) fn exceeded(key: Key, limit: usize) -> Message {
    Message::new(key).with("limit", u64_of(limit))
}
