//! Plays a recorded schedule in the model.

use orrery_measure::ownership::{Consumption, Ownership, Row};
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::{self as scenario, Playback};
use serde_json::{Value, json};

use super::recording::{Action, Batch, Counts, Schedule};

/// The Java consumer's `auto.commit.interval.ms`.
const COMMIT_INTERVAL_MS: u64 = 5_000;
/// The controller fences a killed broker within this time.
const FENCING_MS_MAX: u64 = 13_000;
const LOAD_MS_MAX: u64 = 3_000;

/// Moves each kill, and each stall beyond the poll timeout, so that it follows the consumer's last commit by the recorded time.
///
/// The count of repeated records depends on that time, and so on the random backoff after which a
/// real consumer has found its coordinator. An action moves by at most half a commit interval, and
/// never past another action of its consumer.
pub fn aligned(batch: &Batch, schedule: &Schedule) -> Vec<Action> {
    let mut actions = schedule.actions.clone();
    for (index, action) in schedule.actions.iter().enumerate() {
        let is_own = |other: &&Action| other.consumer == action.consumer;
        let later =
            Vec::from_iter((index + 1..actions.len()).filter(|other| is_own(&&actions[*other])));
        let (moved, next) = match (&*action.action, &later[..]) {
            ("kill", _) => (vec![index], None),
            ("stall", [resume, rest @ ..]) if actions[*resume].action == "resume" => {
                (vec![index, *resume], rest.first())
            }
            _ => continue,
        };
        let end = actions[*moved.last().unwrap()].at;
        let times_out =
            end - action.at + schedule.settings.poll_ms > schedule.settings.max_poll_interval_ms;
        let loses_partitions = action.action == "kill" || times_out;
        let mut commits = schedule.commits.get(&action.consumer).into_iter().flatten();
        let Some(&real) = commits.rfind(|at| **at <= action.at).filter(|_| loses_partitions) else {
            continue;
        };
        let earlier = play(batch, schedule, &actions[..index]);
        let events = earlier.events().iter();
        let simulated = events.filter(|event| is_commit_of(event, &action.consumer));
        let nearest = simulated.map(|event| event.at).min_by_key(|at| at.abs_diff(real));
        let Some(nearest) = nearest.filter(|at| at.abs_diff(real) <= COMMIT_INTERVAL_MS / 2) else {
            continue;
        };
        let least = actions[..index].iter().rfind(is_own).unwrap().at;
        let most = next.map_or(u64::MAX, |next| actions[*next].at - (end - action.at));
        let at = (action.at - real + nearest).clamp(least, most);
        for other in moved {
            actions[other].at = actions[other].at + at - action.at;
        }
    }
    actions
}

fn is_commit_of(event: &Event, consumer: &str) -> bool {
    matches!(
        &event.what,
        EventKind::Answered { request, api: Some(ApiKey::OffsetCommit), .. }
            if request.split('/').next() == Some(consumer)
    )
}

pub fn play(batch: &Batch, schedule: &Schedule, actions: &[Action]) -> Playback {
    let settings = &schedule.settings;
    let delay = json!({"at": 0, "cluster": "delay", "what": "answer", "rpc": "OffsetCommit", "byMs": settings.commit_delay_ms});
    let mut steps = Vec::from_iter((settings.commit_delay_ms > 0).then_some(delay));
    steps.extend(broker_steps(batch));
    steps.extend(schedule.topic_changes.iter().map(|change| {
        let mut step = json!({"at": change.at, "cluster": change.action, "topic": "events"});
        if let Some(partitions) = change.partitions {
            step["partitions"] = partitions.into();
        }
        step
    }));
    steps.extend(actions.iter().map(|action| client_step(batch, schedule, action)));
    steps.sort_by_key(|step| step["at"].as_u64());
    let mut file = json!({
        "scenario": 1, "name": "schedule", "title": schedule.name, "flavor": batch.flavor, "seed": 0,
        "elections": "auto", "topics": {"events": batch.partitions}, "steps": steps,
    });
    if batch.flavor == "kaas" {
        file["clock"] = "auto".into();
    } else {
        file["brokers"] = json!(["b0", "b1", "b2"]);
        file["offsetsLeaders"] = json!({"*": "b1"});
        file["offsetsReplicas"] = json!({"*": ["b1", "b2"]});
        file["config"] = json!({"offsetsTopicNumPartitions": 1, "groupConsumerSessionTimeoutMs": settings.session_timeout_ms});
    }
    Playback::new(scenario::parse(&file.to_string()).unwrap(), batch.end_at).unwrap()
}

/// Kafka's new coordinators begin and finish loading when the real ones did.
fn broker_steps(batch: &Batch) -> Vec<Value> {
    let mut steps = Vec::new();
    let prefix = if batch.flavor == "kaas" { "kaas-" } else { "b" };
    let step = |at, name, broker| json!({"at": at, "cluster": name, "broker": format!("{prefix}{broker}")});
    for fault in &batch.faults {
        let end = fault.done_at + if fault.action == "kill" { FENCING_MS_MAX } else { LOAD_MS_MAX };
        let mut elections = batch.elections.iter();
        let Some(election) = elections.find(|election| (fault.at..=end).contains(&election.at))
        else {
            let at = if fault.action == "restart" { fault.done_at } else { fault.at };
            steps.push(step(at, &*fault.action, fault.broker));
            continue;
        };
        let loading = |name| {
            let mut step = step(election.reached_at, name, election.broker);
            step["loadMs"] = (election.at - election.reached_at).into();
            if name == "leader" {
                step["partition"] = 0.into();
            }
            step
        };
        steps.extend(match &*fault.action {
            // The demotion keeps the model from electing the successor any earlier.
            "kill" => vec![
                step(fault.at, "kill", fault.broker),
                step(fault.at, "demote", election.broker),
                loading("leader"),
            ],
            "shutdown" => vec![
                step(election.at, "demote", fault.broker),
                step(fault.done_at.max(election.at), "shutdown", fault.broker),
            ],
            _ => vec![loading("restart")],
        });
    }
    steps
}

fn client_step(batch: &Batch, schedule: &Schedule, action: &Action) -> Value {
    let step = |name| json!({"at": action.at, "client": name, "id": action.consumer});
    match &*action.action {
        "start" => start_step(batch, schedule, action),
        "close" => step("stop"),
        "kill" => step("crash"),
        "stall" => {
            json!({"at": action.at, "client": "pause", "id": action.consumer, "what": "poll"})
        }
        other => step(other),
    }
}

fn start_step(batch: &Batch, schedule: &Schedule, action: &Action) -> Value {
    let settings = &schedule.settings;
    let mut step = json!({
        "at": action.at, "client": "start", "id": action.consumer, "group": schedule.group_id,
        "groupInstanceId": action.instance, "maxPollIntervalMs": settings.max_poll_interval_ms,
        "pollMs": settings.poll_ms, "pollsWhenIdle": true, "autoCommitIntervalMs": COMMIT_INTERVAL_MS,
        "autoOffsetReset": action.auto_offset_reset.as_ref().or(settings.auto_offset_reset.as_ref()).map_or("latest", String::as_str),
        // A poll returns the whole backlog.
        "producedPerSecond": batch.records_per_second, "recordsPerSecond": 1_000,
    });
    if settings.uses_pattern {
        step["regex"] = ".vents".into();
    } else {
        step["topics"] = json!(["events"]);
    }
    if let Some(ms) = settings.metadata_max_age_ms {
        step["metadataMaxAgeMs"] = ms.into();
    }
    if settings.poll_variation_percent > 0 {
        step["pollVariationPercent"] = settings.poll_variation_percent.into();
    }
    match &*settings.protocol {
        "consumer" => {
            step["groupProtocol"] = "consumer".into();
            // Only the next record ends this client's wait in `poll`; a response does not.
            step["pollMs"] = settings.poll_ms.max(1000 / batch.records_per_second).into();
        }
        protocol => {
            step["assignor"] =
                if protocol == "eager" { "range" } else { "cooperative-sticky" }.into();
            step["sessionTimeoutMs"] = settings.session_timeout_ms.into();
        }
    }
    step
}

/// The numbers that the page shows for each partition.
pub fn counts(playback: &Playback, group: &str) -> Vec<Counts> {
    let history = Ownership::of(playback, group);
    let count = |row: &Row| {
        let records = history.record_counts(row, history.end).unwrap();
        let intervals = history.intervals(row).into_iter();
        let unconsumed = intervals
            .skip_while(|one| {
                matches!(one.consumption, Consumption::Starting | Consumption::Unconsumed)
            })
            .filter(|one| one.consumption == Consumption::Unconsumed);
        Counts {
            repeated: records.repeated,
            skipped: records.skipped,
            unconsumed_ms: unconsumed.map(|one| one.end - one.start).sum(),
        }
    };
    history.rows.iter().map(count).collect()
}
