//! The kaas coordinator rules that responses and events cite. Unexpected behaviour is classified as
//! by design or as a defect.
//!
//! `docs/RULES.md` lists each rule with a scenario that exercises it.

use crate::base::messages::{Catalogue, Key, Message};
use crate::protocol::rules::{RuleRef, Verdict};

/// Returns the user-facing description of a kaas rule, or `None` for any other rule. Its catalogue
/// key is `rule-<id>`.
#[must_use]
pub fn sentence(rule: &RuleRef) -> Option<Message> {
    let at = ALL.iter().position(|known| known.id == rule.id)?;
    MESSAGE_KEYS.get(at).copied().map(Message::new)
}

/// Defines a constant and a catalogue key for each rule, and the list `ALL`.
macro_rules! define_rules {
    ($($(#[doc = $doc:literal])+ $name:ident = $id:literal, $source:literal $(, $verdict:ident)?;)+) => {
        $($(#[doc = $doc])+ pub const $name: &RuleRef = &RuleRef {
            id: $id,
            source: $source,
            verdict: define_rules!(@ $($verdict)?),
        };)+

        /// All kaas rules, in the order of `docs/MODEL.md`.
        pub const ALL: &[&RuleRef] = &[$($name,)+];

        const MESSAGE_KEYS: &[Key] = &[$(crate::keys::key(Catalogue::Rules, concat!("rule-", $id)),)+];

        #[cfg(test)]
        const DOCS: &[&str] = &[$(concat!($($doc),+),)+];
    };
    (@) => { None };
    (@ $verdict:ident) => { Some(Verdict::$verdict) };
}

define_rules! {
    /// A broker that stops or is down closes its connections.
    CLOSED = "closed-connection", "kafka_server.rs";
    /// A request in a version that kaas does not serve gets only the error code UNSUPPORTED_VERSION.
    API_VERSION = "api-version", "main.rs";
    /// A broker serves a group only if its own loaded assignment makes it the coordinator.
    COORDINATES = "coordinates", "coordinator.rs";
    /// FindCoordinator uses the group's entry, or else hash placement; transactional ids always use
    /// hash placement.
    FIND = "find-coordinator", "find_coordinator.rs";
    /// If the coordinator is missing or unregistered, the error response has node id 0, which is
    /// also the id of kaas-0.
    NO_ADDRESS = "no-address", "find_coordinator.rs", Defect;

    /// A group is created in memory by its first JoinGroup.
    LAZY_CREATION = "lazy-creation", "manager.rs";
    /// JoinGroup adds or updates the member, restarts its session and starts a rebalance.
    JOIN = "join-group", "group.rs";
    /// An empty member id is assigned immediately and an unknown one is admitted; Kafka returns an
    /// error for both (KIP-394).
    ANY_MEMBER_ID = "any-member-id", "group.rs, gh #98", Defect;
    /// Only a group's first join phase in memory is delayed: until 3 s after the last new member,
    /// capped by the first member's rebalance timeout.
    INITIAL_DELAY = "first-life", "group.rs", ByDesign;
    /// The join phase ends when there are as many pending JoinGroup requests as members, or on
    /// timeout.
    JOIN_PHASE = "round", "group.rs";
    /// Two pending JoinGroup requests from one member count as two members, which leaves another
    /// member out.
    COUNTED_TWICE = "counted-twice", "group.rs", Defect;
    /// On timeout, dynamic members that have not rejoined are removed.
    EVICTION = "eviction", "group.rs, gh #113";
    /// If the rebalance timer fires with no JoinGroup pending, later JoinGroup requests do not
    /// restart it.
    EMPTY_TIMER = "empty-timer", "group.rs", Defect;
    /// Without a common protocol, JoinGroup succeeds with an empty protocol name and no metadata.
    NO_PROTOCOL = "no-common-protocol", "group.rs", Defect;
    /// The sender of the first pending JoinGroup becomes leader, even if it has since left the
    /// group.
    NON_MEMBER_LEADS = "stranger-leads", "group.rs", Defect;

    /// SyncGroup and Heartbeat require a known member id.
    MEMBER = "known-member", "group.rs";
    /// SyncGroup and Heartbeat from a known member require the current generation.
    PRESENT_GENERATION = "present-generation", "group.rs";
    /// The leader's SyncGroup makes the group Stable; a repeated one replaces the assignments.
    ASSIGN = "assign", "group.rs";
    /// Heartbeat succeeds only in Stable; Kafka also accepts it in CompletingRebalance.
    HEARTBEAT = "beat", "group.rs", ByDesign;
    /// A member is removed after a session timeout without JoinGroup or Heartbeat.
    SESSION_TIMEOUT = "session-timeout", "group.rs";
    /// A session can expire while the member's JoinGroup is pending.
    SESSION_WHILE_WAITING = "session-while-waiting", "group.rs, gh #111", Defect;
    /// Removing a member in CompletingRebalance starts no rebalance, so followers of a removed
    /// leader wait until the next JoinGroup.
    FOLLOWERS_WAIT = "followers-wait", "group.rs, gh #111", Defect;
    /// A SyncGroup still pending when the group becomes Empty gets no response if the group is used
    /// again.
    FORGOTTEN_SYNC = "forgotten-sync", "group.rs", Defect;
    /// LeaveGroup removes the member; a Stable group rebalances, or becomes Empty if no member
    /// remains.
    LEAVE_GROUP = "leave-group", "group.rs";
    /// LeaveGroup rebalances a Stable group even if it names no current member.
    NON_MEMBER_LEAVES = "stranger-leaves", "group.rs", Defect;
    /// LeaveGroup cannot identify a member by instance id alone.
    NO_INSTANCES = "no-instances", "group.rs", Defect;
    /// A broker drops a group that it no longer coordinates and fails its pending requests.
    RELINQUISH = "relinquish", "manager.rs";

    /// ListGroups and DescribeGroups report only groups that the broker coordinates and holds in
    /// memory.
    DESCRIBE = "show", "manager.rs";
    /// DeleteGroups removes the group, its offsets and its file without checking the fence.
    DELETE_GROUP = "delete-group", "manager.rs", Defect;
    /// Deleting a non-empty group returns error code 67, which Kafka defines as
    /// INVALID_PRINCIPAL_TYPE.
    WIRE_67 = "wire-code-67", "errors.rs", Defect;
    /// DeleteGroups does not find a group that exists only as an offsets file.
    UNSEEN_FILE = "unseen-file", "manager.rs", Defect;

    /// OffsetCommit validates neither the member nor the generation.
    COMMIT_UNCHECKED = "commit-unchecked", "offset_store.rs", ByDesign;
    /// A file whose fence is newer than the broker's assignment is not overwritten, but the cache
    /// is still updated.
    FENCE = "offset-fence", "offset_store.rs, gh #167";
    /// A commit whose write fails for any reason except the fence is reported as successful.
    WRITE_ERROR = "write-error", "offset_store.rs", ByDesign;
    /// OffsetFetch reads only the cache, so stored offsets are invisible until a JoinGroup loads
    /// them.
    COLD_CACHE = "cold-cache", "offset_store.rs", ByDesign;
    /// The offsets file is loaded when JoinGroup creates the group, and in later releases by any request that finds no cache; JoinGroup treats an invalid file as missing.
    LOAD_OFFSETS = "load-offsets", "offset_store.rs", ByDesign;
    /// OffsetDelete rewrites the file from the cache.
    OFFSET_DELETE = "offset-delete", "offset_store.rs, gh #240";
    /// Deleting a topic removes its offsets from every group that the broker coordinates, and
    /// loads none into the cache.
    TOPIC_PURGE = "topic-purge", "offset_store.rs, gh #240";

    /// Only the broker selected by hash placement serves a transactional id.
    COORDINATES_TXN = "coordinates-transaction", "txn_coordinator.rs, gh #91";
    /// An invalid slot file fails the requests of every transactional id in that slot.
    SLOT = "unreadable-slot", "txn_state.rs";
    /// Transaction requests validate the producer id, then the epoch, then the state.
    PRODUCER = "producer", "txn_coordinator.rs";
    /// InitProducerId for a known transactional id keeps the producer id and increments the epoch.
    NEXT_EPOCH = "next-epoch", "txn_coordinator.rs";
    /// A new producer instance inherits the previous instance's open transaction and its start
    /// time.
    INHERITED = "inherited-transaction", "txn_coordinator.rs", Defect;
    /// AddPartitionsToTxn and AddOffsetsToTxn open a transaction.
    TXN_ADD = "transaction-add", "txn_coordinator.rs";
    /// An invalid transaction state returns error code 50, which Kafka defines as
    /// INVALID_TRANSACTION_TIMEOUT.
    WIRE_50 = "wire-code-50", "errors.rs", Defect;
    /// EndTxn prepares the transaction, resolves its offsets, writes its markers and completes it.
    TXN_END = "transaction-end", "txn_coordinator.rs, gh #225";
    /// Markers for partitions led by another broker are queued as files, which that broker polls.
    MARKERS = "markers", "marker_queue.rs, gh #175";
    /// Transactional offsets are held in memory by group and producer id, without checking the producer epoch.
    STAGED = "staged-offsets", "offset_store.rs", Defect;
    /// Pending offsets are resolved on the transaction coordinator, so they are lost if another
    /// broker coordinates the group.
    STAGED_ELSEWHERE = "staged-elsewhere", "txn_coordinator.rs, gh #114", Defect;
    /// Every 10 s, the reaper aborts timed-out transactions and completes prepared ones.
    REAPER = "reaper", "txn_reaper.rs, gh #91";
    /// The reaper never completes a prepared transaction that has no partitions.
    STUCK = "stuck-transaction", "txn_reaper.rs", Defect;

    // Later releases have these.
    /// A damaged offsets file that is not cached fails the requests of its group, and is never overwritten.
    UNREADABLE = "unreadable-offsets", "offset_store.rs";
    /// A file whose fence is newer than the broker's assignment is not overwritten, and the cache stays unchanged.
    FENCED_FIRST = "fence-keeps-cache", "offset_store.rs, gh #318";
    /// A failed write is reported to the client, and leaves the cache unchanged.
    WRITE_REFUSED = "write-refused", "offset_store.rs, gh #318";
    /// A commit or a transaction cannot name a partition that does not exist.
    UNKNOWN_PARTITION = "unknown-partition", "offset_commit.rs";
    /// A group whose escaped id has more than 246 bytes cannot commit.
    GROUP_ID_LENGTH = "group-id-length", "offset_store.rs, gh #314", ByDesign;
    /// EndTxn succeeds and drops the pending offsets of a group that has moved to another broker.
    STAGED_MOVED = "staged-moved", "manager.rs", Defect;
    /// InitProducerId aborts the previous instance's open transaction, and must then be sent again.
    INIT_ABORTS = "init-aborts", "txn_state.rs, gh #201";
    /// A broker renames a damaged marker to `.bad`.
    MARKER_SET_ASIDE = "marker-set-aside", "marker_watcher.rs, gh #320";
    /// TxnOffsetCommit adds the offsets to the group's file under the producer id, and writes the whole file from the cache.
    STAGED_IN_FILE = "staged-in-file", "offset_store.rs, gh #317";
    /// A transaction ends and leaves its staged offsets in the file, if another broker coordinates the group or a stale cache hides them.
    STAGED_STRANDED = "staged-stranded", "manager.rs, gh #340", Defect;
    /// A transaction stays prepared until each leader has acknowledged its marker, which is sent again after 10 s.
    MARKERS_ACKNOWLEDGED = "markers-acknowledged", "txn_markers.rs, gh #348";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_has_a_message_and_matches_the_model_page() {
        let model = include_str!("../../../../docs/MODEL.md");
        for (rule, doc) in ALL.iter().zip(DOCS) {
            let message = sentence(rule).unwrap().text();
            assert!(message.ends_with('.'), "{}: {message}", rule.id);
            let row = format!("\n| `{}` |{} | ", rule.id, doc.trim_end_matches('.'));
            assert!(model.contains(&row), "{row}");
        }
    }
}
