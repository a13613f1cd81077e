//! Filling expectations in where requests are answered. docs/SCENARIO.md, Recording.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::changes::Recorder;
use super::look::Seen;
use super::mail::{Exchange, Mail, Place};
use super::past::Past;
use super::record::{not_possible, problem};
use super::world::World;
use crate::base::json::{Json, Kind, Member};
use crate::base::messages::{Message, keys};
use crate::base::time::Millis;
use crate::scenario::error::Problem;
use crate::scenario::pattern::{escaped, filled, has_hole};
use crate::scenario::step::{
    Action, Answer, Expectation, Moment, Reply, Request, StateQuery, Step,
};
use crate::scenario::value::{
    NULL, for_javascript, members, number, object, string, text, text_of, truth,
};
use crate::scenario::{Flavor, Scenario};

/// The steps with what really happens: in their holes, or with `all` in new expectations throughout:
/// each answer when it comes, and each group when it changed.
pub(crate) fn written(scenario: &Scenario, all: bool) -> Result<Vec<Step>, Problem> {
    let mut scribe = Scribe {
        world: World::new(&scenario.head, 0).map_err(|error| not_possible(scenario, 0, &error))?,
        mail: Mail::default(),
        ids: BTreeMap::new(),
        waiting: Vec::new(),
        groups: BTreeMap::new(),
        changes: None,
        past: Past::default(),
        steps: Vec::new(),
    };
    scribe.past = Past::of(scenario, &scribe.world);
    scribe.world.keep_moments(scribe.past.follows());
    scribe.changes =
        (all && scenario.head.flavor == Flavor::Kaas).then(|| Recorder::new(&scribe.world));
    let mut index = 0;
    while let Some(step) = scenario.steps.get(index) {
        let possible = |error| not_possible(scenario, index, &error);
        scribe.advance(step.at, all).map_err(possible)?;
        let performed = scribe.world.perform(scenario, index).map_err(possible)?;
        scribe.mail.perform(&step.action, &scribe.world);
        // What a client has to say at once is said before time goes on.
        scribe.collect();
        let taken = match &step.action {
            Action::Request(_) if performed > 1 => {
                let steps = scenario.steps.iter().skip(index);
                scribe.steps.extend(steps.take(performed).cloned());
                Some(())
            }
            Action::Request(request) => {
                let sent = scribe
                    .mail
                    .send(request, &mut scribe.world)
                    .map_err(possible)?;
                if let Err(unresolved) = sent {
                    return Err(problem(scenario, index, unresolved.0));
                }
                scribe.advance(step.at, false).map_err(possible)?;
                scribe.request(step, request, all)
            }
            Action::Answer(_) | Action::Expect(_) if all => Some(()),
            Action::Answer(answer) => scribe.answer(step, answer),
            Action::Expect(expectation) => scribe.expectation(step, expectation),
            _ => {
                scribe.steps.push(step.clone());
                Some(())
            }
        };
        taken.ok_or_else(|| problem(scenario, index, Message::new(keys::SCENARIO_RECORD_HOLE)))?;
        if all {
            scribe.news();
        }
        index += performed;
    }
    if let Some(changes) = &mut scribe.changes {
        scribe.steps.extend(changes.ending(&scribe.world));
    }
    Ok(scribe.steps)
}

struct Scribe {
    world: World,
    mail: Mail,
    /// Member ids that brokers made, and the earliest answer that has each.
    ids: BTreeMap<String, String>,
    /// Requests whose answers are still to be written.
    waiting: Vec<String>,
    /// How each group was written last.
    groups: BTreeMap<Arc<str>, Json>,
    /// What was written of a kaas cluster, if everything is.
    changes: Option<Recorder>,
    past: Past,
    steps: Vec<Step>,
}

impl Scribe {
    /// Lets time pass; with `all` it stops whenever something is due, to write it down.
    fn advance(&mut self, to: Millis, all: bool) -> Result<(), crate::base::error::ModelError> {
        while !self.mail.clients.is_empty() && self.mail.step(&mut self.world, to)? {
            self.collect();
            if all {
                self.news();
            }
        }
        while let Some(next) = self.next().filter(|next| all && *next <= to) {
            self.world.advance_to(next)?;
            self.collect();
            self.news();
        }
        self.world.advance_to(to)?;
        self.collect();
        Ok(())
    }

    /// When something is due, or an answer arrives.
    fn next(&self) -> Option<Millis> {
        let now = self.world.now();
        let arrivals = self
            .waiting
            .iter()
            .filter_map(|name| self.mail.exchange(name)?.answer.as_ref()?.arrives);
        arrivals
            .filter(|arrives| *arrives > now)
            .chain(self.world.next_deadline())
            .min()
    }

    fn collect(&mut self) {
        let answers = self.mail.collect(&mut self.world);
        self.past.events.extend(self.world.take_events());
        for state in self.world.take_moments() {
            self.past.see(&state, &self.mail.clients);
        }
        self.past.see(&self.world, &self.mail.clients);
        for answer in answers {
            let Some(name) = self.mail.name(answer.request) else {
                continue;
            };
            let own = self.mail.exchange(name).and_then(Exchange::json);
            if let Some(id) = own
                .and_then(|own| text_of(own, "memberId"))
                .filter(|id| is_generated(id))
            {
                let reference = format!("${name}.memberId");
                self.ids.entry(id.to_owned()).or_insert(reference);
            }
        }
    }

    fn request(&mut self, step: &Step, request: &Request, all: bool) -> Option<()> {
        let mut step = step.clone();
        if !all {
            if let Some(answer) = &request.expected {
                let source = self.reply(&step.source, answer)?;
                step.source = source;
            }
            self.steps.push(step);
            return Some(());
        }
        let expected = ["response", "pending"];
        remove(&mut step.source, &expected);
        if let Some(name) = &request.name {
            let now = self.world.now();
            let received = self
                .mail
                .exchange(name)
                .filter(|exchange| exchange.received(now).is_some());
            match received.and_then(|exchange| self.written(exchange.json()?)) {
                Some(response) => put(&mut step.source, "response", response),
                None => {
                    put(&mut step.source, "pending", truth(true));
                    self.waiting.push(name.clone());
                }
            }
        }
        self.steps.push(step);
        Some(())
    }

    fn answer(&mut self, step: &Step, answer: &Answer) -> Option<()> {
        let source = self.reply(&step.source, answer)?;
        self.steps.push(Step {
            source,
            ..step.clone()
        });
        Some(())
    }

    /// A step whose pattern of an answer has no holes any more.
    fn reply(&self, source: &Json, answer: &Answer) -> Option<Json> {
        let mut source = source.clone();
        let Reply::Received { response, at } = &answer.expected else {
            return Some(source);
        };
        let exchange = self.mail.exchange(&answer.name);
        let received = exchange.and_then(|exchange| exchange.received(self.world.now()));
        if let Some(at) = at.as_ref().filter(|at| has_hole(at)) {
            let received = received.map(number)?;
            put(&mut source, "answeredAt", filled(at, &received, &escaped)?);
        }
        if has_hole(response) {
            match (received, text(response)) {
                (Some(_), _) => {
                    let actual = exchange?.shown(response)?;
                    let write =
                        |value: &Json| self.written(value).unwrap_or_else(|| escaped(value));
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

    fn expectation(&mut self, step: &Step, expectation: &Expectation) -> Option<()> {
        if !has_hole(&expectation.pattern) {
            self.steps.push(step.clone());
            return Some(());
        }
        let pattern = self
            .mail
            .resolved(&expectation.pattern, Place::Pattern)
            .ok()?;
        let filled = match (
            self.past.look(&expectation.look, &self.world, &self.mail),
            expectation.moment,
        ) {
            (_, Moment::Never(_)) | (Seen::Split(_), _) => None,
            (Seen::One(value), _) => {
                let write = |value: &Json| self.referenced(value).unwrap_or_else(|| escaped(value));
                filled(&pattern, &value, &write)
            }
        };
        self.steps.push(step.with_pattern(filled?));
        Some(())
    }

    /// Writes down what came or changed by now.
    fn news(&mut self) {
        let now = self.world.now();
        let (come, waiting): (Vec<_>, Vec<_>) = std::mem::take(&mut self.waiting)
            .into_iter()
            .partition(|name| {
                self.mail
                    .exchange(name)
                    .is_some_and(|exchange| exchange.received(now).is_some())
            });
        self.waiting = waiting;
        let last = self.steps.last().map_or(0, |step| step.at);
        if let Some(before) = now.checked_sub(1).filter(|before| *before >= last) {
            for name in &come {
                let fields = [
                    ("at", number(before)),
                    ("expect", string(&**name)),
                    ("pending", truth(true)),
                ];
                self.write(before, object(fields));
            }
        }
        for name in &come {
            let answer = self
                .mail
                .exchange(name)
                .and_then(Exchange::json)
                .and_then(|answer| self.written(answer));
            let fields = [
                ("at", number(now)),
                ("expect", string(&**name)),
                ("response", answer.unwrap_or_else(|| object::<&str>([]))),
                ("answeredAt", number(now)),
            ];
            self.write(now, object(fields));
        }
        for group in self
            .world
            .group_ids()
            .into_iter()
            .chain(self.groups.keys().cloned().collect::<Vec<_>>())
        {
            let look = StateQuery::Group {
                group: group.to_string(),
                broker: None,
            };
            let value = self.world.look(&look).value().clone();
            if self.groups.insert(group.clone(), value.clone()).as_ref() != Some(&value) {
                let pattern = self.referenced(&value).unwrap_or(NULL);
                let fields = [
                    ("at", number(now)),
                    ("expectGroup", string(&*group)),
                    ("is", pattern),
                ];
                self.write(now, object(fields));
            }
        }
        if let Some(changes) = &mut self.changes {
            self.steps.extend(changes.changes(&self.world));
        }
    }

    fn write(&mut self, at: Millis, source: Json) {
        self.steps.push(Step {
            at,
            // Only the text of a recorded step counts.
            action: Action::Later(crate::scenario::step::Later {
                kind: "expect",
                what: String::new(),
            }),
            source,
        });
    }

    /// An answer as a pattern, with the numbers that JSON readers would change as digits.
    fn written(&self, answer: &Json) -> Option<Json> {
        self.referenced(&for_javascript(answer))
    }

    /// A value as a pattern: ids that brokers made are references. What has an id that no answer has
    /// is left out; `None`: nothing is left.
    fn referenced(&self, value: &Json) -> Option<Json> {
        let kind = match &value.kind {
            Kind::String(text) => match self.ids.get(text) {
                Some(reference) => Kind::String(reference.clone()),
                None if is_generated(text) => return None,
                None => return Some(escaped(value)),
            },
            Kind::Array(items) => Kind::Array(
                items
                    .iter()
                    .map(|item| self.referenced(item))
                    .collect::<Option<_>>()?,
            ),
            Kind::Object(_) => {
                let fields = members(value).iter().filter_map(|field| {
                    let value = self.referenced(&field.value)?;
                    Some(Member {
                        value,
                        ..field.clone()
                    })
                });
                Kind::Object(fields.collect())
            }
            other => other.clone(),
        };
        Some(Json::new(kind))
    }
}

/// Whether a text ends as the member ids that brokers make do: a dash and a UUID in Kafka, a dash and
/// 16 hexadecimal digits in kaas.
fn is_generated(text: &str) -> bool {
    [UUID, COUNTER].iter().any(|form| {
        let start = text.len().checked_sub(form.len());
        let end = start.and_then(|start| text.get(start..));
        end.is_some_and(|end| {
            let mut signs = end.bytes().zip(form.bytes());
            signs.all(|(sign, form)| match form {
                b'-' => sign == b'-',
                _ => sign.is_ascii_hexdigit(),
            })
        })
    })
}

fn put(source: &mut Json, key: &str, value: Json) {
    if let Kind::Object(fields) = &mut source.kind {
        match fields.iter_mut().find(|field| field.key == key) {
            Some(field) => field.value = value,
            None => fields.push(Member {
                key: key.to_owned(),
                at: source.at,
                value,
            }),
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
