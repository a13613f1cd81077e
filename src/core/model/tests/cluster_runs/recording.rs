//! A run of tests/cases/kafka-runs.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::path::PathBuf;

use flate2::read::GzDecoder;
use orrery_testing::{read, tests};
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;

use super::Sequences;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Recording {
    #[serde(skip)]
    directory: PathBuf,
    pub protocol: String,
    pub fault: String,
    pub group_id: String,
    pub topic: Value,
    pub offsets_partition: Value,
    broker_settings: Value,
    pub consumer_settings: Value,
    pub actions: Vec<Action>,
    pub exchanges: BTreeMap<String, Vec<Exchange>>,
    pub fault_at: u64,
    pub end_at: u64,
    pub recovery_ms: u64,
    elections: Vec<Election>,
    states: Vec<GroupState>,
    assignments: Vec<ListenerCall>,
}

#[derive(Deserialize)]
pub struct Action {
    pub at: u64,
    pub action: String,
    pub consumer: Option<String>,
    pub ms: Option<u64>,
}

#[derive(Deserialize)]
pub struct Exchange {
    pub sent_at: u64,
    answered_at: Option<u64>,
    pub api: String,
    broker: i32,
    error: String,
    detail: Value,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Election {
    broker: i32,
    loaded_at: u64,
}

#[derive(Deserialize)]
struct GroupState {
    state: String,
    epoch: i32,
}

#[derive(Deserialize)]
struct ListenerCall {
    at: u64,
    consumer: String,
    event: String,
    partitions: BTreeSet<i32>,
}

impl Recording {
    pub fn read(name: &str) -> Self {
        let directory = tests().join("cases/kafka-runs").join(name);
        let run = serde_json::from_str(&read(&directory.join("run.json"))).unwrap();
        Self { directory, ..run }
    }

    pub fn is_classic(&self) -> bool {
        self.protocol == "classic"
    }

    pub fn heartbeat_interval_ms(&self) -> u64 {
        let setting = match self.is_classic() {
            true => &self.consumer_settings["heartbeat.interval.ms"],
            false => &self.broker_settings["group.consumer.heartbeat.interval.ms"],
        };
        setting.as_u64().unwrap()
    }

    pub fn first_coordinator(&self) -> String {
        format!("b{}", self.offsets_partition["leader"])
    }

    /// How long the broker's process served requests after SIGTERM.
    pub fn shutdown_ms(&self) -> u64 {
        let log = self.log(&format!("broker-{}", self.offsets_partition["leader"]));
        let mut lines = log.lines();
        let [signal, stop] = ["SIGTERM", "Kafka Request Handler"].map(|text| {
            let line = lines.find(|line| line.contains(text)).unwrap();
            // The seconds and ms of `[2026-12-25 10:37:06,761]`.
            line[18..24].replace(',', "").parse::<u64>().unwrap()
        });
        (stop + 60_000 - signal) % 60_000
    }

    fn log(&self, process: &str) -> String {
        let file = File::open(self.directory.join(format!("{process}.log.gz"))).unwrap();
        std::io::read_to_string(GzDecoder::new(file)).unwrap()
    }

    pub fn errors_while_loading(&self) -> usize {
        self.exchanges
            .values()
            .flatten()
            .filter(|exchange| self.is_error_while_loading(exchange))
            .count()
    }

    /// The model elects a leader, tells all brokers and loads the partition in one instant.
    fn is_error_while_loading(&self, exchange: &Exchange) -> bool {
        ["NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS"].contains(&exchange.error.as_str())
            && self.elections.iter().any(|election| {
                election.broker == exchange.broker && exchange.sent_at < election.loaded_at
            })
    }

    pub fn sequences(&self) -> Sequences {
        let mut sequences = Sequences::default();
        for GroupState { state, epoch } in &self.states {
            sequences.group_state(state, *epoch);
        }
        for consumer in self.exchanges.keys() {
            self.add_consumer(consumer, &mut sequences);
            self.add_member_states(consumer, &mut sequences);
        }
        sequences
    }

    /// Merges a consumer's responses and listener calls by time.
    fn add_consumer(&self, consumer: &str, sequences: &mut Sequences) {
        let mut responses: Vec<_> = self.exchanges[consumer].iter().collect();
        responses.sort_by_key(|exchange| exchange.answered_at);
        let mut responses = responses.into_iter().peekable();
        for call in self.assignments.iter().filter(|call| call.consumer == consumer) {
            while let Some(exchange) =
                responses.next_if(|exchange| exchange.answered_at <= Some(call.at))
            {
                self.add_response(consumer, exchange, sequences);
            }
            let verb = if call.event == "assigned" { "gains" } else { "loses" };
            sequences.partitions(self, consumer, verb, &call.partitions);
        }
        for exchange in responses {
            self.add_response(consumer, exchange, sequences);
        }
    }

    fn add_response(&self, consumer: &str, exchange: &Exchange, sequences: &mut Sequences) {
        if exchange.api == "FindCoordinator" && exchange.error == "NONE" {
            sequences.coordinator(consumer, exchange.detail == self.offsets_partition["leader"]);
        } else if !self.is_error_while_loading(exchange) {
            sequences.error(consumer, &exchange.api, &exchange.error);
        }
    }

    fn add_member_states(&self, consumer: &str, sequences: &mut Sequences) {
        let log = self.log(consumer);
        let transition =
            Regex::new("with epoch (-?[0-9]+) transitioned from ([A-Z_]+) to ([A-Z_]+)").unwrap();
        for (_, [epoch, from, to]) in transition.captures_iter(&log).map(|line| line.extract()) {
            sequences.member_state(consumer, from, to, epoch.parse().unwrap());
        }
    }
}
