//! Turns a recording's settings and actions into a scenario.

use orrery_scenario::{self as scenario, Scenario};
use serde_json::{Value, json};

use super::recording::{Action, Recording};

pub fn scenario(run: &Recording) -> Scenario {
    let mut steps: Vec<_> = run.actions.iter().flat_map(|action| steps(run, action)).collect();
    steps.push(json!({"at": run.end_at, "expectReaders": run.group_id, "is": {"unread": 0, "maxReaders": 1}}));
    let file = json!({
        "scenario": 1, "name": run.fault, "title": run.fault, "flavor": "kafka", "elections": "auto",
        "brokers": ["b0", "b1", "b2"], "offsetsLeaders": {"*": run.first_coordinator()},
        "topics": {run.topic["name"].as_str().unwrap(): run.topic["partitions"]}, "steps": steps,
    });
    scenario::parse(&file.to_string()).unwrap()
}

fn steps(run: &Recording, action: &Action) -> Vec<Value> {
    let (at, id, broker) = (action.at, action.consumer.as_deref(), run.first_coordinator());
    match action.action.as_str() {
        "start" => vec![start_step(run, id.unwrap(), at)],
        "close" => vec![json!({"at": at, "client": "stop", "id": id})],
        "crash" => vec![json!({"at": at, "client": "crash", "id": id})],
        "stall" => vec![
            json!({"at": at, "client": "pause", "id": id, "what": "poll"}),
            json!({"at": at + action.ms.unwrap(), "client": "resume", "id": id}),
        ],
        "killBroker" => vec![json!({"at": at, "cluster": "kill", "broker": broker})],
        "stopBroker" => vec![
            json!({"at": at, "cluster": "demote", "broker": broker}),
            json!({"at": at + run.shutdown_ms(), "cluster": "shutdown", "broker": broker}),
        ],
        other => panic!("unknown action {other}"),
    }
}

fn start_step(run: &Recording, id: &str, at: u64) -> Value {
    let settings = &run.consumer_settings;
    let mut step = json!({
        "at": start_time(run, id, at), "client": "start", "id": id, "group": run.group_id, "groupProtocol": run.protocol,
        "maxPollIntervalMs": settings["max.poll.interval.ms"], "groupInstanceId": (run.fault == "static-restart").then_some(id),
    });
    if run.is_classic() {
        step["assignor"] = json!(["range", "cooperative-sticky"]);
        step["sessionTimeoutMs"] = settings["session.timeout.ms"].clone();
        step["heartbeatIntervalMs"] = settings["heartbeat.interval.ms"].clone();
    }
    step
}

/// The time of the consumer's first request to its coordinator. Under the consumer protocol, each
/// reconciliation delays all later heartbeats by its latency, which the model lacks. The delay that
/// has built up before the fault is added, so that the fault meets the same heartbeat phase.
fn start_time(run: &Recording, id: &str, launched_at: u64) -> u64 {
    let mut requests = run.exchanges[id]
        .iter()
        .filter(|request| request.sent_at >= launched_at && request.api != "FindCoordinator");
    let first = requests.next().unwrap().sent_at;
    let last = requests
        .rfind(|request| request.api == "ConsumerGroupHeartbeat" && request.sent_at < run.fault_at);
    first + last.map_or(0, |last| (last.sent_at - first) % run.heartbeat_interval_ms())
}
