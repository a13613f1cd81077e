//! Converts a trace of the abstract model into a scenario for the full simulation.

use orrery_model::base::json::Json;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Apply;
use orrery_model::protocol::design::FailoverPin;
use orrery_scenario::value::{NULL, array, number, object, string, with};
use orrery_scenario::written::{ApplyTo, ClusterStep, OnBroker, RequestStep, WrittenStep};
use orrery_scenario::{StateQuery, api, with_design};

use super::EVENT_MS;
use crate::invariant::{expected_list, expected_resident};
use crate::model::Event;
use crate::model::RuleTable;
use crate::model::State;

/// Newer releases store no offset of an unknown topic.
const TOPIC: &str = "events";

/// Builds a scenario that replays `trace` and ends with the `expected` assertions.
pub(super) fn to_scenario(
    table: &RuleTable,
    (name, title): (&str, String),
    trace: &[(State, Event)],
    expected: Vec<WrittenStep>,
) -> Json {
    let mut builder = ScenarioBuilder { table, controller: 0, steps: Vec::new() };
    let mut steps = Vec::new();
    for (at, (state, event)) in (0..).map(|index| index * EVENT_MS).zip(trace) {
        builder.add_event(state, *event);
        let mut added = builder.steps.drain(..);
        let note = string(event.sentence(table).text());
        steps.extend(added.next().map(|first| with(first.at(at), "note", note)));
        steps.extend(added.map(WrittenStep::into_json));
    }
    // An `expectOwner` without `via` needs every broker to have loaded the latest assignment.
    let asks_all =
        |step: &_| matches!(step, WrittenStep::Expect(StateQuery::Owner { via: None, .. }, _));
    if expected.iter().any(asks_all) {
        builder.step(ClusterStep::Apply { broker: None });
    }
    let last = builder.steps.into_iter().chain(expected);
    steps.extend(last.map(WrittenStep::into_json));
    let brokers = table.each_broker().map(|broker| string(table.broker(broker)));
    let head = object([
        ("scenario", number(1)),
        ("name", string(name)),
        ("title", string(title)),
        ("flavor", string("kaas")),
        ("brokers", array(brokers)),
        ("topics", object([(TOPIC, number(1))])),
    ]);
    with(with_design(head, table.design), "steps", array(steps))
}

/// Assertions that the full simulation is in the given abstract state.
pub(super) fn state_assertions(table: &RuleTable, state: State) -> Vec<WrittenStep> {
    let id = |broker: Option<u32>| string(broker.map_or("", |broker| table.broker(broker)));
    let mut steps = Vec::new();
    for group in table.each_group() {
        let entry = table.ownership(state.file(), group).entry;
        let entry = entry.map_or(NULL, |broker| object([("broker", id(broker))]));
        let group = table.group(group).to_owned();
        steps.push(WrittenStep::Expect(StateQuery::Entry { group }, entry));
    }
    for broker in table.each_broker().filter(|broker| state.runs(*broker)) {
        let memory = state.memory(broker);
        let behavior = table.behavior(memory.applied, broker);
        let listed = memory.resident.intersection(behavior.lists);
        steps.push(expected_resident(table, broker, memory.resident));
        steps.push(expected_list(table, broker, listed));
    }
    for broker in table.each_broker().filter(|broker| state.runs(*broker)) {
        for group in table.each_group() {
            let ownership = table.ownership(state.memory(broker).applied, group);
            let owner = match ownership.coordinator {
                None if ownership.entry.is_none() => NULL,
                owner => id(owner),
            };
            let query =
                StateQuery::owner(table.group(group), Some(table.broker(broker).to_owned()));
            steps.push(WrittenStep::Expect(query, object([("broker", owner)])));
        }
    }
    steps
}

struct ScenarioBuilder<'a> {
    table: &'a RuleTable,
    /// The broker that holds the controller lease.
    controller: u32,
    steps: Vec<WrittenStep>,
}

impl ScenarioBuilder<'_> {
    fn add_event(&mut self, state: &State, event: Event) {
        match event {
            Event::Health { broker, health } => self.set_health(state, broker, health),
            Event::Recompute { unreported } => {
                let holders = |group| {
                    let contains =
                        move |broker: &u32| state.memory(*broker).resident.contains(group);
                    self.table.each_broker().filter(contains)
                };
                let silent: Vec<_> = unreported.into_iter().flat_map(holders).collect();
                for broker in &silent {
                    let group = unreported.map(|group| self.table.group(group));
                    self.step(ClusterStep::Quiet {
                        broker: self.table.broker(*broker).into(),
                        groups: Some(group.into_iter().collect()),
                    });
                }
                let apply = Some(ApplyTo::NONE);
                self.step(ClusterStep::Recompute { apply });
                for broker in silent {
                    self.broker_step(ClusterStep::Report, broker);
                }
            }
            Event::Read { broker } => {
                self.step(ClusterStep::Apply { broker: Some(self.table.broker(broker).into()) })
            }
            // The `apply` step already sweeps.
            Event::Sweep { .. } => {}
            Event::Join { broker, group } => {
                let member =
                    [("memberId", string(MEMBER)), ("sessionTimeoutMs", number(SESSION_MS))];
                self.group_request("JoinGroup", broker, group, member);
            }
            Event::Leave { broker, group } => {
                let member = object([("memberId", string(MEMBER))]);
                self.group_request("LeaveGroup", broker, group, [("members", array([member]))]);
            }
            Event::Delete { broker, group } => {
                // DeleteGroups finds a non-resident group only after an offset commit.
                if !state.memory(broker).resident.contains(group) {
                    let offset = [("partitionIndex", number(0)), ("committedOffset", number(1))];
                    let topic = [("name", string(TOPIC)), ("partitions", array([object(offset)]))];
                    let topics = [("topics", array([object(topic)]))];
                    self.group_request("OffsetCommit", broker, group, topics);
                }
                let id = string(self.table.group(group));
                self.request("DeleteGroups", broker, object([("groupsNames", array([id]))]));
            }
        }
    }

    fn set_health(&mut self, state: &State, broker: u32, health: Health) {
        let ran = state.runs(broker);
        let id = self.table.broker(broker);
        let mut apply = Some(ApplyTo::NONE);
        if health == Health::Dead && broker == self.controller {
            let mut others = self.table.each_broker().filter(|other| *other != broker);
            self.controller = others.find(|other| state.runs(*other)).unwrap_or_default();
            if self.table.design.failover_pin == FailoverPin::None {
                return self.step(ClusterStep::CrashController { to: None, apply });
            }
            // The abstract controller remembers the broker's last report, so it must be another broker.
            self.step(ClusterStep::MoveController {
                to: self.table.broker(self.controller).into(),
                apply: Some(ApplyTo::NONE),
            });
        }
        match health {
            Health::Dead => self.broker_step(ClusterStep::Kill, broker),
            Health::Draining if ran => self.broker_step(ClusterStep::Drain, broker),
            _ => {
                self.step(ClusterStep::restart(id));
                apply = Some(ApplyTo(Apply::Brokers(vec![id.to_owned()])));
                if health == Health::Draining {
                    self.broker_step(ClusterStep::Drain, broker);
                }
            }
        }
        self.step(ClusterStep::Recompute { apply });
    }

    fn broker_step(&mut self, command: fn(OnBroker) -> ClusterStep, broker: u32) {
        self.step(command(self.table.broker(broker).into()));
    }

    fn step(&mut self, step: ClusterStep) {
        self.steps.push(step.into());
    }

    fn group_request<const N: usize>(
        &mut self,
        rpc: &'static str,
        broker: u32,
        group: u32,
        fields: [(&'static str, Json); N],
    ) {
        let group = ("groupId", string(self.table.group(group)));
        self.request(rpc, broker, object([group].into_iter().chain(fields)));
    }

    fn request(&mut self, rpc: &'static str, broker: u32, body: Json) {
        if let Some(api) = api(rpc) {
            let mut step = RequestStep::new(api, Some(body));
            step.broker = Some(self.table.broker(broker).into());
            self.steps.push(step.into());
        }
    }
}

const MEMBER: &str = "c1";
/// Long enough that no session expires during a trace.
const SESSION_MS: u32 = 1_800_000;
