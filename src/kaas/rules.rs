//! The rules of kaas' group and transaction coordinators, as far as an answer or an event names them,
//! with a verdict on those that surprise.
//!
//! `docs/MODEL.md` has a line for each, with the scenario that fails without it.

use crate::base::messages::{Catalogue, Key, Message};
use crate::protocol::rules::{RuleRef, Verdict};

/// What a rule says; `None` for one of another system. In a catalogue its key is `rule-` and the id.
#[must_use]
pub fn sentence(rule: &RuleRef) -> Option<Message> {
    let at = ALL.iter().position(|known| known.id == rule.id)?;
    SENTENCES.get(at).copied().map(Message::new)
}

/// Defines a constant and a catalogue key for each rule, and the list `ALL`.
macro_rules! define_rules {
    ($($(#[doc = $doc:literal])+ $name:ident = $id:literal, $source:literal $(, $verdict:ident)?;)+) => {
        $($(#[doc = $doc])+ pub(crate) const $name: &RuleRef = &RuleRef {
            id: $id,
            source: $source,
            verdict: define_rules!(@ $($verdict)?),
        };)+

        /// All of them, in the order of `docs/MODEL.md`.
        pub const ALL: &[&RuleRef] = &[$($name,)+];

        const SENTENCES: &[Key] = &[$(Key::new(Catalogue::Rules, concat!("rule-", $id)),)+];
    };
    (@) => { None };
    (@ $verdict:ident) => { Some(Verdict::$verdict) };
}

define_rules! {
    /// A broker that is down or dies closes its connections.
    CLOSED = "closed-connection", "kafka_server.rs";
    /// Only the broker that both tiers of its own assignment name answers for a group.
    COORDINATES = "coordinates", "coordinator.rs";
    /// FindCoordinator: entry, then hash; for transactional ids the hash alone.
    FIND = "find-coordinator", "find_coordinator.rs";
    /// The coordinator has no address, or there is none: an error with node id 0, which is also kaas-0.
    NO_ADDRESS = "no-address", "find_coordinator.rs", Defect;

    /// A group comes into memory with its first JoinGroup.
    LAZY_CREATION = "lazy-creation", "manager.rs";
    /// JoinGroup: a member is added or renewed, its session begins, then the group rebalances.
    JOIN = "join-group", "group.rs";
    /// An empty member id gets one inline and an unknown one is admitted; Kafka sends both away (KIP-394).
    ANY_MEMBER_ID = "any-member-id", "group.rs, gh #98", Defect;
    /// The first round of a group in memory waits 3 s from the last newcomer, at most the first
    /// joiner's rebalance timeout; later lives of the group do not wait.
    INITIAL_DELAY = "first-life", "group.rs", ByDesign;
    /// A round ends when as many JoinGroup requests wait as there are members, or at its timer.
    JOIN_PHASE = "round", "group.rs";
    /// A member with two waiting requests counts twice, so that somebody else is left out.
    COUNTED_TWICE = "counted-twice", "group.rs", Defect;
    /// At the timer members without instance id that did not join again go.
    EVICTION = "eviction", "group.rs, gh #113";
    /// A timer that fires while nobody waits ends for good: no later JoinGroup starts one.
    EMPTY_TIMER = "empty-timer", "group.rs", Defect;
    /// No protocol that all list: the answer is NONE, with an empty protocol and no metadata.
    NO_PROTOCOL = "no-common-protocol", "group.rs", Defect;
    /// The first who waits leads, even one who has left the group since.
    NON_MEMBER_LEADS = "stranger-leads", "group.rs", Defect;

    /// A request of a member needs a member of that id.
    MEMBER = "known-member", "group.rs";
    /// Then the present generation.
    PRESENT_GENERATION = "present-generation", "group.rs";
    /// SyncGroup: the leader's assignments make the group Stable; sent again they replace the old ones.
    ASSIGN = "assign", "group.rs";
    /// Heartbeat: fine while Stable only; in CompletingRebalance Kafka says NONE.
    HEARTBEAT = "beat", "group.rs", ByDesign;
    /// A session ends after its timeout without JoinGroup or Heartbeat.
    SESSION_TIMEOUT = "session-timeout", "group.rs";
    /// The session also runs while the member's own JoinGroup waits.
    SESSION_WHILE_WAITING = "session-while-waiting", "group.rs, gh #111", Defect;
    /// Whoever goes before the leader has synced starts no rebalance: followers wait until somebody joins.
    FOLLOWERS_WAIT = "followers-wait", "group.rs, gh #111", Defect;
    /// Once all members are gone, a SyncGroup that still waits is never answered if the group lives again.
    FORGOTTEN_SYNC = "forgotten-sync", "group.rs", Defect;
    /// LeaveGroup: the member goes; a Stable group rebalances, one without members is Empty.
    LEAVE_GROUP = "leave-group", "group.rs";
    /// LeaveGroup rebalances a Stable group even if it names nobody who is in it.
    NON_MEMBER_LEAVES = "stranger-leaves", "group.rs", Defect;
    /// LeaveGroup by instance id alone finds nobody.
    NO_INSTANCES = "no-instances", "group.rs", Defect;
    /// A group that the broker no longer coordinates leaves memory; its waiting requests are answered.
    RELINQUISH = "relinquish", "manager.rs";

    /// ListGroups and DescribeGroups: groups in memory and coordinated here.
    DESCRIBE = "show", "manager.rs";
    /// DeleteGroups: the group, its offsets and its file go. The fence is not asked.
    DELETE_GROUP = "delete-group", "manager.rs", Defect;
    /// Deleting a group with members answers 67, which is another error in Kafka.
    WIRE_67 = "wire-code-67", "errors.rs", Defect;
    /// DeleteGroups sees memory only: a group that has but a file is not found.
    UNSEEN_FILE = "unseen-file", "manager.rs", Defect;

    /// OffsetCommit asks for neither member nor generation.
    COMMIT_UNCHECKED = "commit-unchecked", "offset_store.rs", ByDesign;
    /// A file with a newer stamp than the broker's assignment is not overwritten; memory has the offsets.
    FENCE = "offset-fence", "offset_store.rs, gh #167";
    /// Any other write error is answered NONE.
    WRITE_ERROR = "write-error", "offset_store.rs", ByDesign;
    /// OffsetFetch reads memory, which a JoinGroup fills: before it there are no offsets.
    COLD_CACHE = "cold-cache", "offset_store.rs", ByDesign;
    /// The file is read when a JoinGroup creates the group; one that does not load counts as none.
    LOAD_OFFSETS = "load-offsets", "offset_store.rs", ByDesign;
    /// OffsetDelete writes memory to the file, whatever it removed.
    OFFSET_DELETE = "offset-delete", "offset_store.rs, gh #240";
    /// The offsets of a deleted topic go in all groups coordinated here.
    TOPIC_PURGE = "topic-purge", "offset_store.rs, gh #240";

    /// Only the broker that the hash names answers for a transactional id.
    COORDINATES_TXN = "coordinates-transaction", "txn_coordinator.rs, gh #91";
    /// A slot file that does not decode refuses every id in it.
    SLOT = "unreadable-slot", "txn_state.rs";
    /// Producer id, then epoch, then state.
    PRODUCER = "producer", "txn_coordinator.rs";
    /// InitProducerId: same id, next epoch.
    NEXT_EPOCH = "next-epoch", "txn_coordinator.rs";
    /// The open transaction of the instance before stays open, with its start time.
    INHERITED = "inherited-transaction", "txn_coordinator.rs", Defect;
    /// Adding partitions or a group opens a transaction.
    TXN_ADD = "transaction-add", "txn_coordinator.rs";
    /// A state in which a request makes no sense answers 50, which is another error in Kafka.
    WIRE_50 = "wire-code-50", "errors.rs", Defect;
    /// EndTxn: decided, markers, done; then the offsets.
    TXN_END = "transaction-end", "txn_coordinator.rs, gh #225";
    /// Markers for partitions that another broker leads are files, which that broker takes up every 2 s.
    MARKERS = "markers", "marker_queue.rs, gh #175";
    /// Offsets wait in memory for their transaction, by group and producer id; the epoch is not asked.
    STAGED = "staged-offsets", "offset_store.rs", Defect;
    /// They are settled in the memory of the transaction's coordinator, not of the group's.
    STAGED_ELSEWHERE = "staged-elsewhere", "txn_coordinator.rs, gh #114", Defect;
    /// Every 10 s open transactions past their timeout are aborted, and prepared ones completed.
    REAPER = "reaper", "txn_reaper.rs, gh #91";
    /// A prepared transaction without partitions is never completed.
    STUCK = "stuck-transaction", "txn_reaper.rs", Defect;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_says_what_the_documentation_says() {
        let model = include_str!("../../docs/MODEL.md");
        for rule in ALL {
            let sentence = sentence(rule).unwrap().text();
            let row = format!("\n| `{}` | {} | ", rule.id, sentence.trim_end_matches('.'));
            assert!(model.contains(&row), "{row}");
        }
    }
}
