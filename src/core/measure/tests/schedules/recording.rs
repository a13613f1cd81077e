//! The files that `cargo xtask record-kafka schedules` writes. tests/cases/kafka-runs/README.md has their fields.

use std::collections::BTreeMap;

use orrery_testing::{files, read, stem};
use serde::Deserialize;

/// The schedules that ran on one cluster.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Batch {
    pub flavor: String,
    pub partitions: u32,
    pub records_per_second: u64,
    pub end_at: u64,
    pub faults: Vec<Fault>,
    pub elections: Vec<Election>,
    pub schedules: Vec<Schedule>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Fault {
    pub at: u64,
    pub action: String,
    pub broker: u32,
    pub done_at: u64,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Election {
    pub at: u64,
    pub reached_at: u64,
    pub broker: u32,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Schedule {
    pub name: String,
    pub group_id: String,
    pub settings: Settings,
    #[serde(default)]
    pub topic_changes: Vec<TopicChange>,
    pub actions: Vec<Action>,
    pub commits: BTreeMap<String, Vec<u64>>,
    pub failures: Vec<Failure>,
    pub partitions: Vec<Counts>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Settings {
    pub protocol: String,
    pub poll_ms: u64,
    pub commit_delay_ms: u64,
    pub uses_pattern: bool,
    pub session_timeout_ms: u64,
    pub max_poll_interval_ms: u64,
    #[serde(default)]
    pub poll_variation_percent: u64,
    pub auto_offset_reset: Option<String>,
    pub metadata_max_age_ms: Option<u64>,
}

#[derive(Deserialize)]
pub struct TopicChange {
    pub at: u64,
    pub action: String,
    pub partitions: Option<u32>,
}

#[derive(Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Action {
    pub at: u64,
    pub action: String,
    pub consumer: String,
    pub instance: Option<String>,
    pub auto_offset_reset: Option<String>,
}

#[derive(Deserialize)]
pub struct Failure {
    pub consumer: String,
    pub error: String,
}

/// What happened to one partition.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Counts {
    pub repeated: u64,
    pub skipped: u64,
    pub unconsumed_ms: u64,
}

/// Reads the batches whose names start with `set`.
pub fn batches(set: &str) -> Vec<Batch> {
    let all = files("cases/kafka-runs/schedules").into_iter();
    let own = all.filter(|file| stem(file).starts_with(set));
    own.map(|file| serde_json::from_str(&read(&file)).unwrap()).collect()
}
