//! The facts that follow a verdict's headline.

use orrery_input::Repair;
use orrery_input::tables::Location;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Tag;

use super::GroupNames;
use crate::evidence::version;
use crate::keys;
use crate::problem::Precondition;
use crate::tables::Lag;
use crate::wording::unreachable_broker;

/// One line of a summary. The variants for a volume come first, then those for admin tables.
pub(crate) enum Line {
    /// These brokers are not alive.
    Outage {
        state: Outage,
        brokers: Vec<String>,
    },
    /// A broker is dead or missing, so its pod should be checked.
    CheckPods,
    /// Kubernetes may restart a pod at any time.
    UnfinishedRollout,
    /// A file must be repaired before a broker starts.
    Precondition(Precondition),
    /// The numbers of brokers and groups.
    Cluster {
        alive: u32,
        brokers: u32,
        groups: u32,
        unserved: u32,
    },
    /// The assignment that brokers accept.
    Assignment {
        version: i64,
        controller: String,
        generated_at: String,
    },
    NoAssignment,
    /// The release of kaas.
    Version(Tag),
    /// What is assumed in place of it.
    AssumedVersion(Message),
    /// A scale-down may have removed these brokers.
    RemovedBrokers(Vec<String>),
    SnapshotTime(String),
    /// The given snapshot time was ignored, because the volume was written after it.
    NowTooEarly,
    /// An effect of copying was undone.
    Repaired(Repair),
    UnreadArchive(Message),

    /// The number of groups that the tables name.
    Groups(u32),
    Lag(Lag),
    /// The description of `__consumer_offsets`.
    OffsetsTopic {
        partitions: u32,
        brokers: u32,
        min_isr: Option<u32>,
    },
    /// The number of brokers that kcat lists.
    ListedBrokers(u32),
    /// Lines outside tables were skipped as prose.
    Skipped {
        first: Location,
        count: u32,
    },
    /// Only a second table can show whether the lag grows.
    NoTrend,
    /// The lag of a group in an earlier description and in the last.
    Trend {
        group: String,
        before: u64,
        after: u64,
    },
    /// A group is stalled, and only its logs can show why.
    CheckConsumers,
    /// These groups have no committed offset in partitions with records.
    NoCommits(GroupNames),
    /// Kafka's tools cannot reach this broker at this address.
    Unreachable(u32, String),
}

/// The state of a broker that is not alive.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outage {
    Dead,
    Draining,
    /// The broker has run, but the assignment does not list it.
    Missing,
}

impl Line {
    pub fn message(&self) -> Message {
        match self {
            Self::Outage { state, brokers } => {
                let state = match state {
                    Outage::Dead => "dead",
                    Outage::Draining => "draining",
                    Outage::Missing => "gone",
                };
                Message::new(keys::VERDICT_OUTAGE)
                    .with("state", state)
                    .with("items", brokers.join(", "))
            }
            Self::UnfinishedRollout => keys::PLAN_UNFINISHED_ROLLOUT.into(),
            Self::CheckPods => keys::VERDICT_OUTAGE_ADVICE.into(),
            Self::Precondition(precondition) => precondition.message(),
            Self::Cluster { alive, brokers, groups, unserved } => {
                Message::new(keys::VERDICT_COUNTS)
                    .with("alive", *alive)
                    .with("brokers", *brokers)
                    .with("groups", *groups)
                    .with("unserved", *unserved)
            }
            Self::Assignment { version, controller, generated_at } => {
                Message::new(keys::VERDICT_ASSIGNMENT)
                    .with("version", version.to_string())
                    .with("broker", controller.as_str())
                    .with("time", without_fraction(generated_at))
            }
            Self::NoAssignment => keys::VERDICT_NO_ASSIGNMENT.into(),
            Self::RemovedBrokers(brokers) => {
                Message::new(keys::VERDICT_REMOVED).with("items", brokers.join(", "))
            }
            Self::SnapshotTime(at) => Message::new(keys::VERDICT_TIME).with("time", at.as_str()),
            Self::NowTooEarly => keys::VERDICT_NOW_TOO_EARLY.into(),
            Self::UnreadArchive(note) | Self::AssumedVersion(note) => note.clone(),
            Self::Version(own) => version::note(*own),
            Self::Repaired(repair) => repair.message(),
            Self::Groups(count) => Message::new(keys::TABLES_SUMMARY_GROUPS).with("count", *count),
            Self::Lag(lag) => lag.summary(),
            Self::OffsetsTopic { partitions, brokers, min_isr } => {
                let minimum = match min_isr {
                    Some(minimum) => Message::new(keys::TABLES_MIN_ISR).with("minimum", *minimum),
                    None => Message::new(keys::TABLES_MIN_ISR_UNKNOWN),
                };
                Message::new(keys::TABLES_SUMMARY_TOPIC)
                    .with("count", *partitions)
                    .with("brokers", *brokers)
                    .with("minimum", vec![minimum])
            }
            Self::ListedBrokers(count) => {
                Message::new(keys::TABLES_SUMMARY_BROKERS).with("count", *count)
            }
            Self::Skipped { first, count } => {
                first.describe(Message::new(keys::TABLES_SKIPPED).with("count", *count))
            }
            Self::NoTrend => keys::TABLES_NO_TREND.into(),
            Self::Trend { group, before, after } => Message::new(keys::TABLES_REPEATED)
                .with("group", group.as_str())
                .with("before", *before)
                .with("after", *after),
            Self::CheckConsumers => keys::TABLES_STALLED_ADVICE.into(),
            Self::Unreachable(id, address) => unreachable_broker((id, address)),
            Self::NoCommits(groups) => {
                Message::new(keys::TABLES_NO_COMMITS).with("items", groups.listed.as_str())
            }
        }
    }

    /// Whether the line's message ends without a full stop.
    pub(super) const fn is_fragment(&self) -> bool {
        matches!(
            self,
            Self::Groups(_)
                | Self::Lag(_)
                | Self::OffsetsTopic { .. }
                | Self::ListedBrokers(_)
                | Self::Skipped { .. }
        )
    }
}

/// An RFC 3339 time in whole seconds.
fn without_fraction(time: &str) -> String {
    let (seconds, rest) = time.split_once('.').unwrap_or((time, ""));
    [seconds, rest.trim_start_matches(|c: char| c.is_ascii_digit())].concat()
}
