//! Requests of a run, their answers, and what later steps take from them.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::look::client_facts;
use super::sent::{Sent, SentLog};
use super::world::{Stepped, World};
use crate::assignor::Assignor;
use crate::base::error::ModelError;
use crate::base::json::{Json, Kind, Member};
use crate::base::limits::{INSTANTS_MAX, within};
use crate::base::messages::{Message as Sentence, keys};
use crate::base::time::Millis;
use crate::client::{Clients, leader};
use crate::protocol::api::Response;
use crate::protocol::handler::{Answer, Message};
use crate::scenario::error::Path;
use crate::scenario::fields::{self, api};
use crate::scenario::pattern::{escaped, literal};
use crate::scenario::schema::{Part, path_parts, reference};
use crate::scenario::step::{Action, Asked, Lost, Request};
use crate::scenario::value::{for_javascript, list, member};
use crate::scenario::wire::{self, BYTES};

/// Requests by their names in the file, and the way from the coordinators' numbers to them.
///
/// A clone is cheap and shares everything that has not changed since.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mail {
    exchanges: Arc<BTreeMap<String, Arc<Exchange>>>,
    names: Arc<BTreeMap<u64, String>>,
    sent: SentLog,
    /// Consumers that act by themselves.
    pub(crate) clients: Clients,
    /// Steps played while there were some.
    steps: u64,
}

/// A request and what became of it.
#[derive(Clone, Debug)]
pub(crate) struct Exchange {
    /// Version of the message.
    pub(crate) version: u64,
    /// The group that it is about, for the events to tell.
    pub(crate) group: Option<String>,
    /// The answer, when the broker has given it.
    pub(crate) answer: Option<Given>,
    is_lost: bool,
    delay_ms: Millis,
}

/// An answer of a broker.
#[derive(Clone, Debug)]
pub(crate) struct Given {
    /// When it reaches the client; `None`: never.
    pub(crate) arrives: Option<Millis>,
    response: Response,
    json: Json,
}

/// Why a request cannot be sent: mostly a reference to an answer that is not there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unresolved(pub(crate) Sentence);

impl Mail {
    /// Takes in a request of an earlier run with its answer, for later ones to refer to.
    pub(crate) fn recall(&mut self, request: &Request, answer: Option<&Answer>) {
        let Some(name) = &request.name else { return };
        let exchange = Exchange {
            version: request.version,
            group: None,
            answer: answer.map(|answer| Given {
                arrives: Some(answer.at),
                json: wire::response(&answer.response, request.version, false),
                response: answer.response.clone(),
            }),
            is_lost: false,
            delay_ms: 0,
        };
        self.keep(name, exchange);
    }

    /// The number of the request sent last, if any arrives.
    pub(crate) fn last(&self) -> Option<u64> {
        self.sent.last()
    }

    /// Sends a request to its broker, with what it takes from earlier answers.
    pub(crate) fn send(
        &mut self,
        request: &Request,
        world: &mut World,
    ) -> Result<Result<(), Unresolved>, ModelError> {
        let body = match self.resolved(&request.body, Place::Body) {
            Ok(body) => body,
            Err(unresolved) => return Ok(Err(unresolved)),
        };
        // What answers gave may be of another type than what the file could say.
        if let (true, Some(api)) = (body != request.body, api(&request.rpc)) {
            let (version, is_pattern) = (request.version, false);
            let (form, body) = (
                fields::Body {
                    version,
                    is_pattern,
                },
                // By now all text stands for itself.
                escaped(&for_javascript(&body)),
            );
            if let Err(problem) = form.check(&body, &api.request, &Path::Root.key("body")) {
                return Ok(Err(Unresolved(problem.message)));
            }
        }
        let group = member(&body, "groupId")
            .and_then(crate::scenario::value::text)
            .map(str::to_owned);
        let mut exchange = Exchange {
            version: request.version,
            group,
            answer: None,
            is_lost: request.lose == Some(Lost::Answer),
            delay_ms: request.answer_delay_ms,
        };
        let mut message = wire::request(&request.rpc, request.version, &body);
        if let (Some(crate::protocol::api::Request::SyncGroup(sync)), Some((assignor, join))) =
            (&mut message, &request.leads)
        {
            sync.assignments = match self.computed(*assignor, join, world) {
                Ok(assignments) => assignments,
                Err(unresolved) => return Ok(Err(unresolved)),
            };
        }
        if let (Some(message), None) = (message, request.lose.filter(|lost| *lost == Lost::Request))
        {
            let message = Message {
                broker: Arc::from(request.broker.as_str()),
                name: request.name.as_deref().map(Arc::from),
                version: i16::try_from(request.version).unwrap_or(i16::MAX),
                client_id: Arc::from(request.client_id.as_str()),
                request: message,
                delay_ms: request.request_delay_ms,
            };
            let group = exchange.group.as_deref().map(Arc::from);
            let sent = Sent::of(&message, group, world.now());
            let id = world.send(message)?;
            self.sent.push(id, sent);
            if let Some(name) = &request.name {
                Arc::make_mut(&mut self.names).insert(id, name.clone());
            }
        } else {
            exchange.is_lost = false;
        }
        if let Some(name) = &request.name {
            self.keep(name, exchange);
        }
        Ok(Ok(()))
    }

    fn keep(&mut self, name: &str, exchange: Exchange) {
        Arc::make_mut(&mut self.exchanges).insert(name.to_owned(), Arc::new(exchange));
    }

    /// What the member of this JoinGroup assigns, if it leads: it knows the others' subscriptions.
    fn computed(
        &self,
        assignor: Assignor,
        join: &str,
        world: &World,
    ) -> Result<Vec<(Arc<str>, crate::protocol::api::Bytes)>, Unresolved> {
        let given = self
            .exchange(join)
            .and_then(|exchange| exchange.answer.as_ref());
        let Some(Response::JoinGroup(joined)) = given.map(|given| &given.response) else {
            return Ok(Vec::new());
        };
        leader::assignments(assignor, joined, world.topics()).map_err(|exception| {
            let message = Sentence::new(keys::SCENARIO_RUN_LEADER_FAILS);
            Unresolved(message.with("exception", exception.as_str()))
        })
    }

    /// Takes the answers that brokers have given, in their order, and brings clients theirs until
    /// nobody has anything more to say at this moment.
    pub(crate) fn collect(&mut self, world: &mut World) -> Vec<Answer> {
        let mut answers = Vec::new();
        while self.exchange_once(world, &mut answers) {}
        answers
    }

    /// Brings clients the answers that are there, and brokers what clients say to them. Returns whether they say
    /// anything.
    pub(crate) fn exchange_once(&mut self, world: &mut World, answers: &mut Vec<Answer>) -> bool {
        let given = self.take(world);
        if self.clients.is_empty() {
            answers.extend(given);
            return false;
        }
        for answer in &given {
            self.clients.receive(answer, &world.around());
        }
        answers.extend(given);
        world.tell(self.clients.take_events());
        let requests = self.clients.take_requests();
        let is_any = !requests.is_empty();
        for (letter, message) in requests {
            let group = message.request.group().cloned();
            let sent = Sent::of(&message, group, world.now());
            // A broker that is not there is as silent as one that does not hear.
            if let Ok(id) = world.send(message) {
                self.sent.push(id, sent);
                self.clients.sent(id, letter);
            }
        }
        is_any
    }

    /// Does what a step says of clients, if it does.
    pub(crate) fn perform(&mut self, action: &Action, world: &World) {
        match action {
            Action::Client { id, command } => {
                self.clients.apply(id, command, &world.around());
            }
            Action::NetworkFault(fault) => self.clients.harm(fault.clone()),
            Action::Heal(between) => self.clients.heal(between),
            _ => self.clients.know_topics(&world.around()),
        }
    }

    /// Plays the next thing that is due by then, in the cluster or at a client. Returns whether there was one.
    ///
    /// # Errors
    /// More than [`INSTANTS_MAX`] things.
    pub(crate) fn step(&mut self, world: &mut World, by: Millis) -> Result<bool, ModelError> {
        self.steps += 1;
        within(
            "instants at which something is due",
            self.steps,
            INSTANTS_MAX,
        )?;
        Ok(match world.step(by, self.clients.next_due()) {
            Stepped::Done => true,
            Stepped::ToClients => self.clients.step(&world.around()),
            Stepped::Nothing => false,
        })
    }

    fn take(&mut self, world: &mut World) -> Vec<Answer> {
        let answers = world.take_answers();
        for answer in &answers {
            self.sent.answered(answer.request, answer.response.error());
            let Some(name) = self.names.get(&answer.request) else {
                continue;
            };
            if let Some(exchange) = Arc::make_mut(&mut self.exchanges).get_mut(name) {
                let exchange = Arc::make_mut(exchange);
                exchange.answer = Some(Given {
                    arrives: (!exchange.is_lost)
                        .then(|| answer.at.saturating_add(exchange.delay_ms)),
                    json: wire::response(&answer.response, exchange.version, false),
                    response: answer.response.clone(),
                });
            }
        }
        answers
    }

    /// How many requests reached a broker in an interval.
    pub(crate) fn count(&self, asked: &Asked, from: Millis, to: Millis) -> u64 {
        self.sent.count(asked, from, to)
    }

    /// Version of the request with this number.
    pub(crate) fn version(&self, request: u64) -> Option<u64> {
        self.sent.version(request)
    }

    /// Name of the request with this number.
    pub(crate) fn name(&self, request: u64) -> Option<&str> {
        self.names.get(&request).map(String::as_str)
    }

    /// The request of that name.
    pub(crate) fn exchange(&self, name: &str) -> Option<&Exchange> {
        self.exchanges.get(name).map(|exchange| &**exchange)
    }

    /// A value with the answers' values in place of its references.
    pub(crate) fn resolved(&self, value: &Json, place: Place) -> Result<Json, Unresolved> {
        let kind = match &value.kind {
            Kind::String(text) => match reference(text) {
                Some((name, path)) => {
                    let answer = match self.clients.get(name) {
                        Some(client) => Some(client_facts(client)),
                        None => self.exchange(name).and_then(Exchange::json).cloned(),
                    };
                    let found = answer.as_ref().and_then(|answer| at(answer, path));
                    let found = found.ok_or_else(|| {
                        let message = Sentence::new(keys::SCENARIO_RUN_UNRESOLVED);
                        Unresolved(message.with("reference", text.as_str()))
                    })?;
                    return Ok(match place {
                        Place::Body => found.clone(),
                        Place::Pattern => escaped(found),
                    });
                }
                None if place == Place::Body => Kind::String(literal(text).to_owned()),
                None => Kind::String(text.clone()),
            },
            Kind::Array(items) => Kind::Array(
                items
                    .iter()
                    .map(|item| self.resolved(item, place))
                    .collect::<Result<_, _>>()?,
            ),
            Kind::Object(fields) => {
                let field = |field: &Member| {
                    let is_bytes =
                        place == Place::Pattern && BYTES.iter().any(|(name, _)| *name == field.key);
                    let value = if is_bytes {
                        readable(&field.value)
                    } else {
                        self.resolved(&field.value, place)?
                    };
                    Ok(Member {
                        value,
                        ..field.clone()
                    })
                };
                Kind::Object(fields.iter().map(field).collect::<Result<_, _>>()?)
            }
            other => other.clone(),
        };
        Ok(Json { kind, at: value.at })
    }
}

/// Where a value with references stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// In a request: what comes out is the plain value.
    Body,
    /// In a pattern, where `$` has a meaning.
    Pattern,
}

impl Exchange {
    /// The answer as its version writes it.
    pub(crate) fn json(&self) -> Option<&Json> {
        self.answer.as_ref().map(|given| &given.json)
    }

    /// The answer for a pattern, which may ask what the bytes of consumers mean.
    pub(crate) fn shown(&self, pattern: &Json) -> Option<Json> {
        let given = self.answer.as_ref()?;
        Some(if asks_meaning(pattern) {
            wire::response(&given.response, self.version, true)
        } else {
            given.json.clone()
        })
    }

    /// When the client has the answer; `None`: not yet, or never.
    pub(crate) fn received(&self, now: Millis) -> Option<Millis> {
        self.answer
            .as_ref()?
            .arrives
            .filter(|arrives| *arrives <= now)
    }
}

/// The same bytes may be written in two ways; answers write them in one.
fn readable(value: &Json) -> Json {
    match &value.kind {
        Kind::String(text) if text != "?" && reference(text).is_none() => {
            escaped(&wire::bytes(&wire::bytes_of(literal(text))))
        }
        _ => value.clone(),
    }
}

fn asks_meaning(pattern: &Json) -> bool {
    match &pattern.kind {
        Kind::Array(items) => items.iter().any(asks_meaning),
        Kind::Object(fields) => fields.iter().any(|field| {
            BYTES.iter().any(|(_, meaning)| *meaning == field.key) || asks_meaning(&field.value)
        }),
        _ => false,
    }
}

fn at<'j>(answer: &'j Json, path: &str) -> Option<&'j Json> {
    path_parts(path)?
        .into_iter()
        .try_fold(answer, |value, part| match part {
            Part::Field(name) => member(value, name),
            Part::Element(digits) => list(value)?.get(digits.parse::<usize>().ok()?),
        })
}
