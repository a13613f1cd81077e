//! The table of `kafka-metadata-quorum describe --replication`, which shows Kafka's controllers.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Location;

/// The nodes that replicate the metadata log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Quorum {
    /// The header.
    pub at: Location,
    /// The controllers that vote, by node id.
    pub voters: BTreeMap<u32, Voter>,
    /// The brokers, and the controllers that do not vote. A node is listed twice for some minutes after it got a new disk.
    pub observers: Vec<(u32, Voter)>,
}

/// One node, as the leader sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voter {
    /// Whether it is the active controller.
    pub is_leader: bool,
    /// The id of its metadata directory. A static quorum has none.
    pub directory: Option<String>,
    /// The end of its metadata log. `None` if it has not fetched from the current leader.
    pub end_offset: Option<u64>,
    /// When it last had the leader's whole log. Only the difference between two voters has a meaning.
    pub caught_up_ms: Option<i64>,
}

/// Why `copy` got no table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum QuorumFailure {
    /// The script is not installed.
    NoTool,
    /// The cluster uses ZooKeeper, or a managed service hides its controllers.
    Unsupported,
    /// The login may not describe the cluster.
    Denied,
    /// A broker took the request, and no controller answered it.
    Unanswered,
    /// The request reached no broker in time.
    TimedOut,
    /// The tool has failed in another way.
    #[serde(other)]
    Other,
}

impl QuorumFailure {
    /// Reads the tool's standard error.
    #[must_use]
    pub fn of(stderr: &str) -> Self {
        Self::find(stderr).map_or(Self::Other, |(_, failure)| failure)
    }

    /// The first known failure in the text, with the words that show it.
    pub(super) fn find(text: &str) -> Option<(&'static str, Self)> {
        let exceptions = [
            ("ClusterAuthorizationException", Self::Denied),
            ("UnsupportedVersionException", Self::Unsupported),
            ("TimeoutException: Call(callName=describeMetadataQuorum", Self::Unanswered),
            ("TimeoutException: The request timed out", Self::Unanswered),
            ("TimeoutException", Self::TimedOut),
        ];
        exceptions.into_iter().find(|(words, _)| text.contains(words))
    }
}

pub(super) fn is_header(line: &str) -> bool {
    line.starts_with("NodeId") && line.contains("LastCaughtUpTimestamp")
}

/// Whether the line is one that only `describe --status` prints. That output does not say which voter is behind.
pub(super) fn is_status(line: &str) -> bool {
    line.starts_with(STATUS)
}

pub(super) const STATUS: &str = "MaxFollowerLag:";

/// Whether a line below the header begins with a node id.
pub(super) fn is_row(line: &str) -> bool {
    let first = line.split_whitespace().next();
    first.is_some_and(|word| word.parse::<u32>().is_ok())
}

pub(super) fn is_whole_row(line: &str) -> bool {
    is_row(line) && Quorum::default().add(line).is_some()
}

impl Quorum {
    /// `None` if the row is cut off. The column `DirectoryId` exists only since Kafka 3.9.
    pub(super) fn add(&mut self, row: &str) -> Option<()> {
        // With `--human-readable`, a time is an age such as "7 ms ago".
        let sign = if row.contains("ms ago") { -1 } else { 1 };
        let cells = row.split_whitespace().filter(|word| !["ms", "ago"].contains(word));
        let cells = Vec::from_iter(cells);
        let [id, ref directory @ .., end, _lag, _fetched, caught_up, status] = *cells else {
            return None;
        };
        let id = id.parse().ok()?;
        let directory = directory.first().filter(|uuid| uuid.contains(|ch| ch != 'A'));
        let directory = directory.map(|uuid| (*uuid).to_owned());
        let time: i64 = caught_up.parse().ok()?;
        let voter = Voter {
            is_leader: status == "Leader",
            directory,
            end_offset: end.parse::<i64>().ok()?.try_into().ok(),
            caught_up_ms: (time >= 0).then(|| sign * time),
        };
        match status {
            "Leader" | "Follower" => _ = self.voters.insert(id, voter),
            "Observer" => self.observers.push((id, voter)),
            _ => return None,
        }
        Some(())
    }

    /// The active controller.
    #[must_use]
    pub fn leader(&self) -> Option<(&u32, &Voter)> {
        self.voters.iter().find(|(_, voter)| voter.is_leader)
    }
}
