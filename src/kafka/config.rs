//! Broker settings of the group coordinator, with Kafka's defaults.

/// The settings of one broker. Field names are Kafka's, with underscores for dots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
}

impl Default for Config {
    fn default() -> Self {
        Self {
            group_initial_rebalance_delay_ms: 3_000,
            group_min_session_timeout_ms: 6_000,
            group_max_session_timeout_ms: 1_800_000,
            group_max_size: 2_147_483_647,
            offsets_retention_minutes: 10_080,
            offsets_retention_check_interval_ms: 600_000,
            offset_metadata_max_bytes: 4_096,
            offsets_topic_num_partitions: 50,
            offsets_commit_timeout_ms: 5_000,
        }
    }
}

impl Config {
    /// Returns a setting by its key in the scenario format, or `None` for an unknown key.
    pub fn setting(&mut self, key: &str) -> Option<&mut u32> {
        Some(match key {
            "groupInitialRebalanceDelayMs" => &mut self.group_initial_rebalance_delay_ms,
            "groupMinSessionTimeoutMs" => &mut self.group_min_session_timeout_ms,
            "groupMaxSessionTimeoutMs" => &mut self.group_max_session_timeout_ms,
            "groupMaxSize" => &mut self.group_max_size,
            "offsetsRetentionMinutes" => &mut self.offsets_retention_minutes,
            "offsetsRetentionCheckIntervalMs" => &mut self.offsets_retention_check_interval_ms,
            "offsetMetadataMaxBytes" => &mut self.offset_metadata_max_bytes,
            "offsetsTopicNumPartitions" => &mut self.offsets_topic_num_partitions,
            "offsetsCommitTimeoutMs" => &mut self.offsets_commit_timeout_ms,
            _ => return None,
        })
    }
}

/// How long a new member's JoinGroup may stay pending before the member is removed. Not
/// configurable in Kafka.
pub(crate) const NEW_MEMBER_JOIN_TIMEOUT_MS: u32 = 300_000;
