//! Converts a trace of the abstract model into a scenario for the full simulation.

use crate::base::json::Json;
use crate::kaas::assignment::Health;
use crate::scenario::rules_json;
use crate::scenario::value::{NULL, array, member, number, object, string};
use crate::verify::model::Event;
use crate::verify::model::RuleTable;
use crate::verify::model::State;

/// Builds a scenario that replays `trace` and ends with the `expected` assertions.
pub(super) fn to_scenario(
    table: &RuleTable,
    (name, title): (&str, String),
    trace: &[(State, Event)],
    expected: Vec<Json>,
) -> Json {
    let mut builder = ScenarioBuilder {
        table,
        controller: 0,
        steps: Vec::new(),
    };
    for (second, (state, event)) in trace.iter().enumerate() {
        let first = builder.steps.len();
        builder.add_event(state, *event);
        if let Some(step) = builder.steps.get_mut(first) {
            let at = ("at", number(second * 1000));
            let note = ("note", string(event.sentence(table).text()));
            step.splice(0..0, [at]);
            step.push(note);
        }
    }
    // An `expectOwner` without `via` needs every broker to have loaded the latest assignment.
    let asks_all =
        |step: &Json| member(step, "expectOwner").is_some() && member(step, "via").is_none();
    if expected.iter().any(asks_all) {
        builder.step("apply", []);
    }
    let steps = builder.steps.into_iter().map(object);
    let brokers = table
        .each_broker()
        .map(|broker| string(table.broker(broker)));
    object([
        ("scenario", number(1)),
        ("name", string(name)),
        ("title", string(title)),
        ("flavor", string("kaas")),
        ("brokers", array(brokers)),
        ("rules", rules_json(&table.rules)),
        ("steps", array(steps.chain(expected))),
    ])
}

/// Assertions that the full simulation is in the given abstract state.
pub(super) fn state_assertions(table: &RuleTable, state: State) -> Vec<Json> {
    let id = |broker: Option<u32>| string(broker.map_or("", |broker| table.broker(broker)));
    let mut steps = Vec::new();
    let mut expect =
        |assertion, of: &str, is| steps.push(object([(assertion, string(of)), ("is", is)]));
    for group in table.each_group() {
        let entry = table.ownership(state.file(), group).entry;
        let entry = entry.map_or(NULL, |broker| object([("broker", id(broker))]));
        expect("expectEntry", table.group(group), entry);
    }
    for broker in table.each_broker().filter(|broker| state.runs(*broker)) {
        let memory = state.memory(broker);
        let behavior = table.behavior(memory.applied, broker);
        for (assertion, groups) in [
            ("expectResident", memory.resident),
            ("expectList", memory.resident.intersection(behavior.lists)),
        ] {
            let ids = table.ids(groups);
            expect(
                assertion,
                table.broker(broker),
                array(ids.iter().map(|id| string(&**id))),
            );
        }
    }
    for broker in table.each_broker().filter(|broker| state.runs(*broker)) {
        for group in table.each_group() {
            let ownership = table.ownership(state.memory(broker).applied, group);
            let owner = match ownership.coordinator {
                None if ownership.entry.is_none() => NULL,
                owner => id(owner),
            };
            steps.push(object([
                ("expectOwner", string(table.group(group))),
                ("via", string(table.broker(broker))),
                ("is", object([("broker", owner)])),
            ]));
        }
    }
    steps
}

struct ScenarioBuilder<'a> {
    table: &'a RuleTable,
    /// The broker that holds the controller lease.
    controller: u32,
    steps: Vec<Vec<(&'static str, Json)>>,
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
                    let group = unreported.map(|group| string(self.table.group(group)));
                    let broker = ("broker", string(self.table.broker(*broker)));
                    self.step("quiet", [broker, ("groups", array(group))]);
                }
                self.step("recompute", [("apply", string("none"))]);
                for broker in silent {
                    self.broker_step("report", broker);
                }
            }
            Event::Read { broker } => self.broker_step("apply", broker),
            // The `apply` step already sweeps.
            Event::Sweep { .. } => {}
            Event::Join { broker, group } => {
                let member = [
                    ("memberId", string(MEMBER)),
                    ("sessionTimeoutMs", number(SESSION_MS)),
                ];
                self.group_request("JoinGroup", broker, group, member);
            }
            Event::Leave { broker, group } => {
                let member = object([("memberId", string(MEMBER))]);
                self.group_request("LeaveGroup", broker, group, [("members", array([member]))]);
            }
            Event::Delete { broker, group } => {
                // DeleteGroups finds a non-resident group only after an offset commit.
                if !state.memory(broker).resident.contains(group) {
                    self.group_request("OffsetCommit", broker, group, []);
                }
                let id = string(self.table.group(group));
                self.request(
                    "DeleteGroups",
                    broker,
                    object([("groupsNames", array([id]))]),
                );
            }
        }
    }

    fn set_health(&mut self, state: &State, broker: u32, health: Health) {
        let ran = state.runs(broker);
        let id = || string(self.table.broker(broker));
        let mut readers = string("none");
        if health == Health::Dead && broker == self.controller {
            let mut others = self.table.each_broker().filter(|other| *other != broker);
            self.controller = others.find(|other| state.runs(*other)).unwrap_or_default();
            return self.step("crashController", [("apply", readers)]);
        }
        match health {
            Health::Dead => self.broker_step("kill", broker),
            Health::Draining if ran => self.broker_step("drain", broker),
            _ => {
                self.broker_step("restart", broker);
                readers = array([id()]);
                if health == Health::Draining {
                    self.broker_step("drain", broker);
                }
            }
        }
        self.step("recompute", [("apply", readers)]);
    }

    fn broker_step(&mut self, command: &'static str, broker: u32) {
        self.step(command, [("broker", string(self.table.broker(broker)))]);
    }

    fn step<const N: usize>(&mut self, command: &'static str, fields: [(&'static str, Json); N]) {
        let command = ("cluster", string(command));
        self.steps
            .push([command].into_iter().chain(fields).collect());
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
        self.steps.push(vec![
            ("request", string(rpc)),
            ("broker", string(self.table.broker(broker))),
            ("body", body),
        ]);
    }
}

const MEMBER: &str = "c1";
/// Long enough that no session expires during a trace.
const SESSION_MS: u32 = 1_800_000;
