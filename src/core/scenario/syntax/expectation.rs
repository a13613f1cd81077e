//! Steps that assert on state. docs/SCENARIO.md, Expectations.

use orrery_model::base::json::de::{Envelope, Node};
use serde::Deserialize;

use super::pattern;
use super::types::{
    ApiName, BrokerId, Deadline, FilePath, GroupId, IntegerPattern, Ms, Name, Object,
    TimelinePattern,
};
use crate::step::{
    CountQuery, EventFilter, Expectation, Moment, RequestFilter, StateQuery, TimelineQuery, Until,
};
use crate::value::object;

/// The expectations that take `is`, `always` or `never`, named without the prefix `expect`.
#[derive(Deserialize)]
#[serde(rename_all_fields = "camelCase")]
enum StateStep {
    Group { expect_group: GroupId, broker: Option<BrokerId> },
    Owner { expect_owner: GroupId, via: Option<BrokerId>, txn: Option<bool> },
    Client { expect_client: Name },
    Readers { expect_readers: GroupId },
    Resident { expect_resident: BrokerId },
    List { expect_list: BrokerId },
    Entry { expect_entry: GroupId },
    Applied { expect_applied: BrokerId },
    File { expect_file: FilePath, exact: Option<bool> },
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(dead_code, reason = "patterns are taken from the source")]
struct LogStep {
    expect_log: BrokerId,
    contains: Option<Vec<Object>>,
    absent: Option<Vec<Object>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(dead_code, reason = "patterns are taken from the source")]
struct TimelineStep {
    expect_timeline: TimelineKind,
    of: String,
    group: Option<GroupId>,
    broker: Option<BrokerId>,
    from: Option<Ms>,
    is: Option<TimelinePattern>,
    changes: Option<IntegerPattern>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum TimelineKind {
    Coordinator,
    Claimants,
    State,
    Readers,
    Client,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(dead_code, reason = "patterns are taken from the source")]
struct CountStep {
    expect_count: CountFilter,
    from: Option<Ms>,
    is: IntegerPattern,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct CountFilter {
    request: Option<ApiName>,
    event: Option<EventFilter>,
    client: Option<Name>,
    broker: Option<BrokerId>,
    group: Option<GroupId>,
    error_code: Option<String>,
}

pub(super) fn parse(node: Node<'_>, envelope: &Envelope<'_>) -> Option<Expectation> {
    let source = |key| node.json.get(key).cloned();
    let (query, pattern) = match envelope.variant {
        "expectLog" => {
            let broker = node.parse_in::<LogStep>(envelope)?.expect_log.0;
            let lists = ["contains", "absent"].map(|key| Some((key, source(key)?)));
            (StateQuery::Log { broker }, object(lists.into_iter().flatten()))
        }
        "expectTimeline" => {
            (timeline_query(node.parse_in(envelope)?), source("changes").or_else(|| source("is"))?)
        }
        "expectCount" => (count_query(node.parse_in(envelope)?)?, source("is")?),
        _ => return parse_state(node, envelope),
    };
    Some(Expectation { query, pattern, moment: Moment::Now })
}

fn parse_state(node: Node<'_>, envelope: &Envelope<'_>) -> Option<Expectation> {
    let step = node.parse_in(&Envelope {
        variant: envelope.variant.trim_start_matches("expect"),
        before: envelope.before,
        after: &["is", "always", "never", "until"],
    });
    let until = node.get("until").and_then(Node::parse::<Deadline>);
    let until = until.map_or(Until::End, Into::into);
    let moments =
        [("is", Moment::Now), ("always", Moment::Always(until)), ("never", Moment::Never(until))];
    let (pattern, moment) =
        moments.into_iter().find_map(|(key, moment)| Some((node.get(key)?, moment)))?;
    pattern::state(pattern, envelope.variant);
    Some(Expectation { query: state_query(step?), pattern: pattern.json.clone(), moment })
}

fn state_query(step: StateStep) -> StateQuery {
    match step {
        StateStep::Group { expect_group, broker } => {
            StateQuery::Group { group: expect_group.0, broker: broker.map(|id| id.0) }
        }
        StateStep::Owner { expect_owner, via, txn } => StateQuery::Owner {
            id: expect_owner.0,
            via: via.map(|id| id.0),
            txn: txn.unwrap_or_default(),
        },
        StateStep::Client { expect_client: id } => StateQuery::Client { id: id.0 },
        StateStep::Readers { expect_readers: id } => StateQuery::Readers { group: id.0 },
        StateStep::Resident { expect_resident: id } => StateQuery::Resident { broker: id.0 },
        StateStep::List { expect_list: id } => StateQuery::List { broker: id.0 },
        StateStep::Entry { expect_entry: id } => StateQuery::Entry { group: id.0 },
        StateStep::Applied { expect_applied: id } => StateQuery::Applied { broker: id.0 },
        StateStep::File { expect_file, exact } => {
            StateQuery::File { path: expect_file.0, exact: exact.unwrap_or_default() }
        }
    }
}

fn timeline_query(step: TimelineStep) -> StateQuery {
    let of = step.of;
    let broker = step.broker.map(|id| id.0);
    let group = step.group.map(|id| id.0);
    StateQuery::Timeline {
        timeline: match step.expect_timeline {
            TimelineKind::Coordinator => TimelineQuery::Coordinator { of, broker },
            TimelineKind::Claimants => TimelineQuery::Claimants { of },
            TimelineKind::State => TimelineQuery::State { of, broker },
            TimelineKind::Readers => TimelineQuery::Readers { of, group },
            TimelineKind::Client => TimelineQuery::Client { of },
        },
        from: step.from.map_or(0, |time| time.0),
        changes: step.changes.is_some(),
    }
}

fn count_query(step: CountStep) -> Option<StateQuery> {
    let filter = step.expect_count;
    let broker = filter.broker.map(|id| id.0);
    let group = filter.group.map(|id| id.0);
    let what = match filter.event {
        Some(kind) => CountQuery::Events { kind, broker, group },
        None => CountQuery::Requests(RequestFilter {
            rpc: filter.request?.0,
            client: filter.client.map(|id| id.0),
            broker,
            group,
            error: filter.error_code,
        }),
    };
    let from = step.from.map_or(0, |time| time.0);
    Some(StateQuery::Count { what, from })
}
