//! Observes a run and writes what happened as expectations. See docs/SCENARIO.md, Recording.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::json::{Json, Kind, Member};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::sim::{Observer, Output, Simulation};

use super::apply::AppliedStep;
use super::changes::ChangeTracker;
use super::event_log::EventLog;
use super::player::{Aborted, StepObserver, play};
use super::query::Observed;
use super::resolve::{Usage, resolve, response_json, response_json_for};
use crate::check::PLACEHOLDER_FIELDS;
use crate::keys;
use crate::pattern::{escaped, filled, has_placeholder};
use crate::step::{
    Action, Answer, Expectation, ExpectedResponse, Moment, Request, StateQuery, Step,
};
use crate::value::{NULL, for_javascript, members, number, object, string, text, text_of, truth};
use crate::{Flavor, Scenario};

/// The scenario's steps with their placeholders filled or, with `all`, with new expectations.
pub(super) fn record_steps(scenario: &Scenario, all: bool) -> Result<Vec<Json>, Aborted> {
    let mut simulation =
        scenario.start(None).map_err(|error| Aborted { step: 0, reason: error.message() })?;
    let tracks_changes = all && scenario.head.flavor == Flavor::Kaas;
    let mut recorder = Recorder {
        scenario,
        all,
        ids: BTreeMap::new(),
        pending: Vec::new(),
        groups: BTreeMap::new(),
        changes: tracks_changes.then(|| ChangeTracker::new(simulation.system())),
        log: EventLog::of(scenario, simulation.system()),
        steps: Vec::new(),
        last_step_at: 0,
    };
    play(scenario, &mut simulation, &mut recorder)?;
    if let Some(changes) = &mut recorder.changes {
        recorder.steps.extend(changes.final_state(simulation.system()));
    }
    Ok(recorder.steps)
}

struct Recorder<'s> {
    scenario: &'s Scenario,
    /// Whether to replace all expectations.
    all: bool,
    /// Each generated member id, with a reference to the first response that contains it.
    ids: BTreeMap<String, String>,
    /// Requests whose responses have not been written yet.
    pending: Vec<String>,
    /// The last written state of each group.
    groups: BTreeMap<Arc<str>, Json>,
    changes: Option<ChangeTracker>,
    log: EventLog,
    steps: Vec<Json>,
    last_step_at: Millis,
}

impl Observer for Recorder<'_> {
    fn observe(&mut self, simulation: &Simulation, output: Output) {
        self.log.append(output.events, &output.states, simulation);
        let network = simulation.network();
        let names = output
            .responses
            .iter()
            .filter_map(|response| network.request(response.request)?.name.as_ref());
        for name in names {
            if let Some(response) = network.exchange(name).and_then(response_json)
                && let Some(id) = text_of(response, "memberId").filter(|id| is_generated(id))
            {
                let reference = format!("${name}.memberId");
                self.ids.entry(id.to_owned()).or_insert(reference);
            }
        }
    }
}

impl<'s> StepObserver<'s> for Recorder<'s> {
    fn needs_intermediate_states(&self) -> bool {
        self.log.has_timelines()
    }

    fn reads_result(&self, _step: &Step) -> bool {
        true
    }

    fn next_sample(&self, simulation: &Simulation) -> Option<Millis> {
        if !self.all {
            return None;
        }
        // Without clients, the effects of periodic tasks are written with the next timer or step.
        let deadline = if simulation.clients().is_empty() {
            simulation.cluster().next_timer()
        } else {
            simulation.next_deadline().map(|deadline| deadline.at)
        };
        self.pending
            .iter()
            .filter_map(|name| simulation.network().exchange(name)?.arrives_at())
            .filter(|at| *at > simulation.now())
            .chain(deadline)
            .min()
    }

    fn sample(&mut self, simulation: &Simulation) {
        self.write_responses(simulation);
        self.write_groups(simulation);
        let changes = self.changes.as_mut().map(|tracker| tracker.changes(simulation.system()));
        for step in changes.unwrap_or_default() {
            self.write(simulation.now(), step);
        }
    }

    fn after_step(
        &mut self,
        index: usize,
        step: &'s Step,
        applied: AppliedStep,
        simulation: &Simulation,
    ) -> Result<(), Message> {
        applied.result.map_err(|error| error.message())?;
        let is_expectation = matches!(step.action, Action::Answer(_) | Action::Expect(_));
        if applied.steps > 1 {
            for step in self.scenario.steps.iter().skip(index).take(applied.steps) {
                self.write(step.at, step.source.clone());
            }
        } else if !(self.all && is_expectation) {
            let recorded = self
                .fill(step, simulation)
                .ok_or_else(|| Message::new(keys::SCENARIO_RECORD_HOLE))?;
            self.write(step.at, recorded);
        }
        if self.all {
            self.sample(simulation);
        }
        Ok(())
    }
}

impl Recorder<'_> {
    /// The step with the observed values. `None` if no single value fits a placeholder.
    fn fill(&mut self, step: &Step, simulation: &Simulation) -> Option<Json> {
        let source = step.source.clone();
        match &step.action {
            Action::Request(request) if self.all => {
                Some(self.replace_response(source, request, simulation))
            }
            Action::Request(request) => match &request.expected {
                Some(expected) => self.fill_response(source, expected, simulation),
                None => Some(source),
            },
            Action::Answer(expected) => self.fill_response(source, expected, simulation),
            Action::Expect(expectation) if has_placeholder(&expectation.pattern) => {
                self.fill_state(source, expectation, simulation)
            }
            _ => Some(source),
        }
    }

    fn replace_response(
        &mut self,
        mut source: Json,
        request: &Request,
        simulation: &Simulation,
    ) -> Json {
        remove(&mut source, &["response", "pending"]);
        if let Some(name) = &request.name {
            match received(name, simulation).and_then(|response| self.response_pattern(response)) {
                Some(response) => put(&mut source, "response", response),
                None => {
                    put(&mut source, "pending", truth(true));
                    self.pending.push(name.clone());
                }
            }
        }
        source
    }

    fn fill_response(
        &self,
        mut source: Json,
        answer: &Answer,
        simulation: &Simulation,
    ) -> Option<Json> {
        let ExpectedResponse::Received { response, at } = &answer.expected else {
            return Some(source);
        };
        let exchange = simulation.network().exchange(&answer.name);
        let received = exchange.and_then(|exchange| exchange.received(simulation.now()));
        if let Some(at) = at.as_ref().filter(|at| has_placeholder(at)) {
            let received = received.map(number)?;
            put(&mut source, "answeredAt", filled(at, &received, &escaped)?);
        }
        if has_placeholder(response) {
            match (received, text(response)) {
                (Some(_), _) => {
                    let actual = response_json_for(exchange?, response)?;
                    let write = |value: &Json| {
                        self.response_pattern(value).unwrap_or_else(|| escaped(value))
                    };
                    put(&mut source, "response", filled(response, &actual, &write)?);
                }
                (None, Some("?")) => {
                    remove(&mut source, &["response", "answeredAt"]);
                    put(&mut source, "pending", truth(true));
                }
                (None, _) => return None,
            }
        }
        Some(source)
    }

    fn fill_state(
        &self,
        mut source: Json,
        expectation: &Expectation,
        simulation: &Simulation,
    ) -> Option<Json> {
        let observed = self.log.evaluate(&expectation.query, simulation);
        let (Observed::One(value), Moment::Now | Moment::Always(_)) =
            (observed, expectation.moment)
        else {
            return None;
        };
        let pattern = resolve(&expectation.pattern, Usage::Pattern, simulation).ok()?;
        let write = |value: &Json| self.pattern(value).unwrap_or_else(|| escaped(value));
        let pattern = filled(&pattern, &value, &write)?;
        let holder =
            members(&source).iter().find(|field| PLACEHOLDER_FIELDS.contains(&field.key.as_str()));
        if let Some(key) = holder.map(|field| field.key.clone()) {
            put(&mut source, &key, pattern);
        }
        Some(source)
    }

    /// Writes the responses that have arrived, and that they were still pending 1 ms earlier.
    fn write_responses(&mut self, simulation: &Simulation) {
        let now = simulation.now();
        let arrived: Vec<_> =
            self.pending.extract_if(.., |name| received(name, simulation).is_some()).collect();
        if now > self.last_step_at {
            for name in &arrived {
                let fields = [
                    ("at", number(now - 1)),
                    ("expect", string(&**name)),
                    ("pending", truth(true)),
                ];
                self.write(now - 1, object(fields));
            }
        }
        for name in &arrived {
            let response =
                received(name, simulation).and_then(|response| self.response_pattern(response));
            let fields = [
                ("at", number(now)),
                ("expect", string(&**name)),
                ("response", response.unwrap_or_else(|| object::<&str>([]))),
                ("answeredAt", number(now)),
            ];
            self.write(now, object(fields));
        }
    }

    /// Writes each group that has changed or disappeared.
    fn write_groups(&mut self, simulation: &Simulation) {
        let now = simulation.now();
        let known: Vec<_> = self.groups.keys().cloned().collect();
        for group in simulation.cluster().all_groups().into_iter().chain(known) {
            let query = StateQuery::Group { group: group.to_string(), broker: None };
            let value = query.on_system(simulation.system()).value().clone();
            if self.groups.get(&group) != Some(&value) {
                let fields = [
                    ("at", number(now)),
                    ("expectGroup", string(&*group)),
                    ("is", self.pattern(&value).unwrap_or(NULL)),
                ];
                self.write(now, object(fields));
                self.groups.insert(group, value);
            }
        }
    }

    fn write(&mut self, at: Millis, mut step: Json) {
        // A step without a time takes that of the step before it, which may have been dropped.
        if at != self.last_step_at && step.get("at").is_none() {
            put(&mut step, "at", number(at));
        }
        self.last_step_at = at;
        self.steps.push(step);
    }

    /// A response as a pattern, with integers beyond 2^53 as decimal strings.
    fn response_pattern(&self, response: &Json) -> Option<Json> {
        self.pattern(&for_javascript(response))
    }

    /// A value as a pattern that holds under any seed: generated member ids become references, and
    /// fields with an id that no named response contains are omitted. `None` if nothing remains.
    fn pattern(&self, value: &Json) -> Option<Json> {
        let kind = match &value.kind {
            Kind::String(text) => match self.ids.get(text) {
                Some(reference) => Kind::String(reference.clone()),
                None if is_generated(text) => return None,
                None => return Some(escaped(value)),
            },
            Kind::Array(items) => {
                Kind::Array(items.iter().map(|item| self.pattern(item)).collect::<Option<_>>()?)
            }
            Kind::Object(_) => {
                let fields = members(value).iter().filter_map(|field| {
                    let value = self.pattern(&field.value)?;
                    Some(Member { value, ..field.clone() })
                });
                Kind::Object(fields.collect())
            }
            other => other.clone(),
        };
        Some(Json::new(kind))
    }
}

/// The response to the named request, if it has reached the sender.
fn received<'s>(name: &str, simulation: &'s Simulation) -> Option<&'s Json> {
    let exchange = simulation.network().exchange(name)?;
    exchange.received(simulation.now()).and(response_json(exchange))
}

/// Whether the text ends like a generated member id: a UUID in Kafka, 16 hex digits in kaas.
fn is_generated(text: &str) -> bool {
    [UUID, COUNTER].iter().any(|form| {
        let start = text.len().checked_sub(form.len());
        let end = start.and_then(|start| text.get(start..));
        end.is_some_and(|end| {
            let mut bytes = end.bytes().zip(form.bytes());
            bytes.all(|(byte, form)| match form {
                b'-' => byte == b'-',
                _ => byte.is_ascii_hexdigit(),
            })
        })
    })
}

fn put(source: &mut Json, key: &str, value: Json) {
    if let Kind::Object(fields) = &mut source.kind {
        match fields.iter_mut().find(|field| field.key == key) {
            Some(field) => field.value = value,
            None => fields.push(Member { key: key.to_owned(), at: source.at, value }),
        }
    }
}

fn remove(source: &mut Json, keys: &[&str]) {
    if let Kind::Object(fields) = &mut source.kind {
        fields.retain(|field| !keys.contains(&field.key.as_str()));
    }
}

const UUID: &str = "-00000000-0000-0000-0000-000000000000";
const COUNTER: &str = "-0000000000000000";
