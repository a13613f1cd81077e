//! Broker settings of the group coordinator, with Kafka's defaults.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

/// The settings of one broker. Field names are Kafka's, with underscores for dots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Config {
    /// `group.initial.rebalance.delay.ms`: how long a previously Empty group waits for more
    /// members.
    pub group_initial_rebalance_delay_ms: u32,
    /// `group.min.session.timeout.ms`.
    pub group_min_session_timeout_ms: u32,
    /// `group.max.session.timeout.ms`.
    pub group_max_session_timeout_ms: u32,
    /// `group.max.size`: the maximum number of members.
    pub group_max_size: u32,
    /// `group.consumer.session.timeout.ms`.
    pub group_consumer_session_timeout_ms: u32,
    /// `group.consumer.heartbeat.interval.ms`.
    pub group_consumer_heartbeat_interval_ms: u32,
    /// `group.consumer.max.size`.
    pub group_consumer_max_size: u32,
    /// `group.consumer.assignment.interval.ms`: the minimum time between two target assignments.
    pub group_consumer_assignment_interval_ms: u32,
    /// `group.consumer.regex.refresh.interval.ms`.
    pub group_consumer_regex_refresh_interval_ms: u32,
    /// `group.consumer.migration.policy`.
    pub group_consumer_migration_policy: MigrationPolicy,
    /// `group.consumer.assignors`. The first is the default.
    #[borsh(deserialize_with = "crate::base::restore::list")]
    pub group_consumer_assignors: &'static [ServerAssignor],
    /// `offsets.retention.minutes`.
    pub offsets_retention_minutes: u32,
    /// `offsets.retention.check.interval.ms`.
    pub offsets_retention_check_interval_ms: u32,
    /// `offset.metadata.max.bytes`, which counts UTF-16 units.
    pub offset_metadata_max_bytes: u32,
    /// `offsets.topic.num.partitions`.
    pub offsets_topic_num_partitions: u32,
    /// `offsets.commit.timeout.ms`: how long the coordinator waits for a write to be acknowledged.
    pub offsets_commit_timeout_ms: u32,
    /// `offsets.topic.replication.factor`. The model caps it at the initial number of brokers.
    pub offsets_topic_replication_factor: u32,
    /// `min.insync.replicas`, as it applies to `__consumer_offsets`.
    pub min_insync_replicas: u32,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            group_initial_rebalance_delay_ms: 3_000,
            group_min_session_timeout_ms: 6_000,
            group_max_session_timeout_ms: 1_800_000,
            group_max_size: 2_147_483_647,
            group_consumer_session_timeout_ms: 45_000,
            group_consumer_heartbeat_interval_ms: 5_000,
            group_consumer_max_size: 2_147_483_647,
            group_consumer_assignment_interval_ms: 1_000,
            group_consumer_regex_refresh_interval_ms: 600_000,
            group_consumer_migration_policy: MigrationPolicy::Bidirectional,
            group_consumer_assignors: &[ServerAssignor::Uniform, ServerAssignor::Range],
            offsets_retention_minutes: 10_080,
            offsets_retention_check_interval_ms: 600_000,
            offset_metadata_max_bytes: 4_096,
            offsets_topic_num_partitions: 50,
            offsets_commit_timeout_ms: 5_000,
            offsets_topic_replication_factor: 3,
            min_insync_replicas: 1,
        }
    }
}

impl Config {
    /// Changes a setting by its key in the scenario format. Returns `None` and changes nothing if
    /// the key or the value is unknown.
    pub fn set(&mut self, key: &str, value: &SettingValue) -> Option<()> {
        match (key, value) {
            (_, SettingValue::Number(number)) => {
                *self.setting(key)? = u32::try_from(*number).unwrap_or(u32::MAX)
            }
            ("groupConsumerMigrationPolicy", SettingValue::Text(text)) => {
                self.group_consumer_migration_policy = text.parse().ok()?
            }
            ("groupConsumerAssignors", SettingValue::Text(text)) => {
                self.group_consumer_assignors =
                    ASSIGNOR_LISTS.iter().find(|(name, _)| name == text)?.1
            }
            _ => return None,
        }
        Some(())
    }

    /// Looks up an enabled assignor.
    pub(crate) fn assignor(&self, name: &str) -> Option<ServerAssignor> {
        let mut enabled = self.group_consumer_assignors.iter().copied();
        enabled.find(|assignor| assignor.as_str() == name)
    }

    pub(crate) fn default_assignor(&self) -> ServerAssignor {
        let first = self.group_consumer_assignors.first();
        first.copied().unwrap_or(ServerAssignor::Uniform)
    }

    /// Returns a numeric setting by its key in the scenario format, or `None` for an unknown key.
    pub fn setting(&mut self, key: &str) -> Option<&mut u32> {
        Some(match key {
            "groupInitialRebalanceDelayMs" => &mut self.group_initial_rebalance_delay_ms,
            "groupMinSessionTimeoutMs" => &mut self.group_min_session_timeout_ms,
            "groupMaxSessionTimeoutMs" => &mut self.group_max_session_timeout_ms,
            "groupMaxSize" => &mut self.group_max_size,
            "groupConsumerSessionTimeoutMs" => &mut self.group_consumer_session_timeout_ms,
            "groupConsumerHeartbeatIntervalMs" => &mut self.group_consumer_heartbeat_interval_ms,
            "groupConsumerMaxSize" => &mut self.group_consumer_max_size,
            "groupConsumerAssignmentIntervalMs" => &mut self.group_consumer_assignment_interval_ms,
            "groupConsumerRegexRefreshIntervalMs" => {
                &mut self.group_consumer_regex_refresh_interval_ms
            }
            "offsetsRetentionMinutes" => &mut self.offsets_retention_minutes,
            "offsetsRetentionCheckIntervalMs" => &mut self.offsets_retention_check_interval_ms,
            "offsetMetadataMaxBytes" => &mut self.offset_metadata_max_bytes,
            "offsetsTopicNumPartitions" => &mut self.offsets_topic_num_partitions,
            "offsetsCommitTimeoutMs" => &mut self.offsets_commit_timeout_ms,
            "offsetsTopicReplicationFactor" => &mut self.offsets_topic_replication_factor,
            "minInsyncReplicas" => &mut self.min_insync_replicas,
            _ => return None,
        })
    }
}

/// The value of a setting.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(untagged)]
pub enum SettingValue {
    /// A duration, size or count.
    Number(u64),
    /// A policy or a list of assignors.
    Text(String),
}

impl SettingValue {
    /// Returns the value if it is a number.
    #[must_use]
    pub const fn number(&self) -> Option<u64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::Text(_) => None,
        }
    }
}

/// In which directions a group with members may change its type.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    strum::EnumString,
    strum::VariantNames,
    BorshSerialize,
    BorshDeserialize,
)]
#[strum(serialize_all = "lowercase")]
pub enum MigrationPolicy {
    /// Both directions.
    Bidirectional,
    /// From `classic` to `consumer`.
    Upgrade,
    /// From `consumer` to `classic`.
    Downgrade,
    /// Neither. Classic members cannot join a consumer group.
    Disabled,
}

impl MigrationPolicy {
    /// Returns whether a classic group with members may become a consumer group.
    #[must_use]
    pub const fn allows_upgrade(self) -> bool {
        matches!(self, Self::Bidirectional | Self::Upgrade)
    }

    pub(crate) const fn allows_downgrade(self) -> bool {
        matches!(self, Self::Bidirectional | Self::Downgrade)
    }
}

/// An assignor that runs on the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
pub enum ServerAssignor {
    /// Balances all partitions and moves few.
    Uniform,
    /// Gives each member a consecutive range of each topic.
    Range,
}

impl ServerAssignor {
    /// Returns the name used in `group.remote.assignor`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Uniform => "uniform",
            Self::Range => "range",
        }
    }
}

/// The values of `group.consumer.assignors`.
pub const ASSIGNOR_LISTS: [(&str, &[ServerAssignor]); 4] = {
    use ServerAssignor::{Range, Uniform};
    [
        ("uniform,range", &[Uniform, Range]),
        ("range,uniform", &[Range, Uniform]),
        ("uniform", &[Uniform]),
        ("range", &[Range]),
    ]
};

/// How long a new member's JoinGroup may stay pending before the member is removed. Not
/// configurable in Kafka.
pub(crate) const NEW_MEMBER_JOIN_TIMEOUT_MS: u32 = 300_000;
