//! Converts a trace of the abstract model into a scenario for the full simulation.

use super::answers::Answers;
use super::event::Event;
use super::model::State;
use crate::base::json::Json;
use crate::kaas::assignment::Health;
use crate::scenario::rules_json;
use crate::scenario::value::{NULL, array, member, number, object, string};

/// Builds a scenario that replays `trace` and ends with the `expected` assertions.
pub(super) fn tell(
    answers: &Answers,
    (name, title): (&str, String),
    way: &[(State, Event)],
    expected: Vec<Json>,
) -> Json {
    let mut story = Story {
        answers,
        holder: 0,
        steps: Vec::new(),
    };
    for (second, (state, event)) in way.iter().enumerate() {
        let first = story.steps.len();
        story.play(state, *event);
        if let Some(step) = story.steps.get_mut(first) {
            let at = ("at", number(second * 1000));
            let note = ("note", string(event.sentence(answers).text()));
            step.splice(0..0, [at]);
            step.push(note);
        }
    }
    // An `expectOwner` without `via` needs every broker to have loaded the latest assignment.
    let asks_all =
        |step: &Json| member(step, "expectOwner").is_some() && member(step, "via").is_none();
    if expected.iter().any(asks_all) {
        story.step("apply", []);
    }
    let steps = story.steps.into_iter().map(object);
    let brokers = answers
        .each_broker()
        .map(|broker| string(answers.broker(broker)));
    object([
        ("scenario", number(1)),
        ("name", string(name)),
        ("title", string(title)),
        ("flavor", string("kaas")),
        ("brokers", array(brokers)),
        ("rules", rules_json(&answers.rules)),
        ("steps", array(steps.chain(expected))),
    ])
}

/// Assertions that the full simulation is in the given abstract state.
pub(super) fn seen(answers: &Answers, state: State) -> Vec<Json> {
    let id = |broker: Option<u32>| string(broker.map_or("", |broker| answers.broker(broker)));
    let mut steps = Vec::new();
    let mut expect = |look, of: &str, is| steps.push(object([(look, string(of)), ("is", is)]));
    for group in answers.each_group() {
        let entry = answers.place(state.file(), group).entry;
        let entry = entry.map_or(NULL, |broker| object([("broker", id(broker))]));
        expect("expectEntry", answers.group(group), entry);
    }
    for broker in answers.each_broker().filter(|broker| state.runs(*broker)) {
        let memory = state.memory(broker);
        let duties = answers.duties(memory.applied, broker);
        for (look, groups) in [
            ("expectResident", memory.resident),
            ("expectList", memory.resident.among(duties.lists)),
        ] {
            let ids = answers.ids(groups);
            expect(
                look,
                answers.broker(broker),
                array(ids.iter().map(|id| string(&**id))),
            );
        }
    }
    for broker in answers.each_broker().filter(|broker| state.runs(*broker)) {
        for group in answers.each_group() {
            let place = answers.place(state.memory(broker).applied, group);
            let owner = match place.coordinator {
                None if place.entry.is_none() => NULL,
                owner => id(owner),
            };
            steps.push(object([
                ("expectOwner", string(answers.group(group))),
                ("via", string(answers.broker(broker))),
                ("is", object([("broker", owner)])),
            ]));
        }
    }
    steps
}

struct Story<'a> {
    answers: &'a Answers,
    /// The broker that holds the controller lease.
    holder: u32,
    steps: Vec<Vec<(&'static str, Json)>>,
}

impl Story<'_> {
    fn play(&mut self, state: &State, event: Event) {
        match event {
            Event::Health { broker, health } => self.turn(state, broker, health),
            Event::Recompute { unreported } => {
                let holders = |group| {
                    let has = move |broker: &u32| state.memory(*broker).resident.has(group);
                    self.answers.each_broker().filter(has)
                };
                let silent: Vec<_> = unreported.into_iter().flat_map(holders).collect();
                for broker in &silent {
                    let group = unreported.map(|group| string(self.answers.group(group)));
                    let broker = ("broker", string(self.answers.broker(*broker)));
                    self.step("quiet", [broker, ("groups", array(group))]);
                }
                self.step("recompute", [("apply", string("none"))]);
                for broker in silent {
                    self.at("report", broker);
                }
            }
            Event::Read { broker } => self.at("apply", broker),
            // The `apply` step already sweeps.
            Event::Sweep { .. } => {}
            Event::Join { broker, group } => {
                let member = [
                    ("memberId", string(MEMBER)),
                    ("sessionTimeoutMs", number(SESSION_MS)),
                ];
                self.ask("JoinGroup", broker, group, member);
            }
            Event::Leave { broker, group } => {
                let member = object([("memberId", string(MEMBER))]);
                self.ask("LeaveGroup", broker, group, [("members", array([member]))]);
            }
            Event::Delete { broker, group } => {
                // DeleteGroups finds a non-resident group only after an offset commit.
                if !state.memory(broker).resident.has(group) {
                    self.ask("OffsetCommit", broker, group, []);
                }
                let id = string(self.answers.group(group));
                self.request(
                    "DeleteGroups",
                    broker,
                    object([("groupsNames", array([id]))]),
                );
            }
        }
    }

    fn turn(&mut self, state: &State, broker: u32, health: Health) {
        let ran = state.runs(broker);
        let id = || string(self.answers.broker(broker));
        let mut readers = string("none");
        if health == Health::Dead && broker == self.holder {
            let mut others = self.answers.each_broker().filter(|other| *other != broker);
            self.holder = others.find(|other| state.runs(*other)).unwrap_or_default();
            return self.step("crashController", [("apply", readers)]);
        }
        match health {
            Health::Dead => self.at("kill", broker),
            Health::Draining if ran => self.at("drain", broker),
            _ => {
                self.at("restart", broker);
                readers = array([id()]);
                if health == Health::Draining {
                    self.at("drain", broker);
                }
            }
        }
        self.step("recompute", [("apply", readers)]);
    }

    fn at(&mut self, word: &'static str, broker: u32) {
        self.step(word, [("broker", string(self.answers.broker(broker)))]);
    }

    fn step<const N: usize>(&mut self, word: &'static str, fields: [(&'static str, Json); N]) {
        let word = ("cluster", string(word));
        self.steps.push([word].into_iter().chain(fields).collect());
    }

    fn ask<const N: usize>(
        &mut self,
        rpc: &'static str,
        broker: u32,
        group: u32,
        fields: [(&'static str, Json); N],
    ) {
        let group = ("groupId", string(self.answers.group(group)));
        self.request(rpc, broker, object([group].into_iter().chain(fields)));
    }

    fn request(&mut self, rpc: &'static str, broker: u32, body: Json) {
        self.steps.push(vec![
            ("request", string(rpc)),
            ("broker", string(self.answers.broker(broker))),
            ("body", body),
        ]);
    }
}

const MEMBER: &str = "c1";
/// Long enough that no session expires during a trace.
const SESSION_MS: u32 = 1_800_000;
