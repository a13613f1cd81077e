//! Playing a scenario. docs/SCENARIO.md, Time and Expectations.

use super::look::Seen;
use super::mail::{Mail, Place, Unresolved};
use super::past::Past;
use super::report::{Failure, NotSupported, RunReport};
use super::world::World;
use crate::base::cast::{u32_of, u64_of};
use crate::base::error::ModelError;
use crate::base::json::{Json, Kind};
use crate::base::limits::EVENTS_MAX;
use crate::base::messages::{Message, keys};
use crate::base::time::Millis;
use crate::protocol::event::{Event, EventKind};
use crate::scenario::Scenario;
use crate::scenario::fields::looks_like_matcher;
use crate::scenario::pattern::{Difference, differences};
use crate::scenario::step::{
    Action, Answer, Expectation, Moment, Reply, Request, StateQuery, Step, Until,
};
use crate::scenario::value::{NULL, array, is_object, list, member, string};

/// Plays a scenario to its end and says what was not as expected.
///
/// The seed is the given one, else the file's, else 0; it decides the random part of member ids
/// and nothing else. From the first step that this version does not play on, nothing is played or
/// looked at: the report names these steps, and the scenario counts as neither passed nor failed
/// unless something before them was not as expected.
#[must_use]
pub fn run(scenario: &Scenario, seed: Option<u64>) -> RunReport {
    let mut report = RunReport::new(&scenario.head.name);
    report.not_supported = not_supported(scenario);
    let seed = seed.or(scenario.head.seed).unwrap_or_default();
    match World::new(&scenario.head, seed) {
        Ok(world) => {
            let past = Past::of(scenario, &world);
            let mut player = Player {
                scenario,
                world,
                mail: Mail::default(),
                watches: Vec::new(),
                silences: Vec::new(),
                past,
                report,
            };
            player.play();
            player.finish()
        }
        Err(error) => {
            report.stopped = Some(error.message());
            report
        }
    }
}

/// Every step that this version checks and does not play.
pub(crate) fn not_supported(scenario: &Scenario) -> Vec<NotSupported> {
    let steps = scenario.steps.iter().enumerate();
    let later = steps.filter_map(|(index, step)| match &step.action {
        Action::Later(later) => Some(NotSupported {
            step: u32_of(index),
            at: step.at,
            kind: step.kind(),
            what: later.what.clone(),
        }),
        _ => None,
    });
    later.collect()
}

struct Player<'s> {
    scenario: &'s Scenario,
    world: World,
    mail: Mail,
    watches: Vec<Watch<'s>>,
    silences: Vec<Silence<'s>>,
    past: Past,
    report: RunReport,
}

/// An expectation over an interval that has not ended.
struct Watch<'s> {
    index: usize,
    step: &'s Step,
    expectation: Expectation,
    until: Option<Millis>,
    /// What the clients were when it was looked at last, if it is about who reads what.
    revision: Option<u64>,
}

/// An answer that must not come up to a time.
struct Silence<'s> {
    index: usize,
    step: &'s Step,
    name: &'s str,
    until: Option<Millis>,
}

impl<'s> Player<'s> {
    fn play(&mut self) {
        let first_later = self.report.not_supported.first().map(|later| later.step);
        let mut index = 0;
        while let Some(step) = self.scenario.steps.get(index) {
            if Some(u32_of(index)) == first_later {
                return;
            }
            if let Err(error) = self.advance(step.at) {
                self.report.stopped = Some(error.message());
                return;
            }
            let taken = match self.world.perform(self.scenario, index) {
                Ok(taken) => taken,
                Err(error) => {
                    self.impossible(index, step, error.message());
                    1
                }
            };
            match &step.action {
                Action::Expect(expectation) => self.expect(index, step, expectation),
                Action::Answer(answer) => self.reply(index, step, answer),
                Action::Request(request) if taken == 1 => self.request(index, step, request),
                action => self.mail.perform(action, &self.world),
            }
            self.settle();
            index += taken;
            self.report.played = u32_of(index);
            if u64_of(self.past.events.len()) > EVENTS_MAX {
                let message = Message::new(keys::SCENARIO_RUN_EVENTS).with("limit", EVENTS_MAX);
                self.report.stopped = Some(message);
                return;
            }
        }
        let watched = self.watches.iter().filter_map(|watch| watch.until);
        let last = watched
            .chain(self.silences.iter().filter_map(|silence| silence.until))
            .max();
        if let Some(error) = last
            .filter(|last| *last > self.world.now())
            .and_then(|last| self.advance(last).err())
        {
            self.report.stopped = Some(error.message());
        }
    }

    fn finish(mut self) -> RunReport {
        self.report.bills = self.mail.clients.bills(self.world.now());
        self.report.events = self.past.events;
        self.report.failures.sort_by_key(|left| left.step);
        self.report
    }

    fn advance(&mut self, to: Millis) -> Result<(), ModelError> {
        self.world
            .keep_moments(self.past.follows() || !self.watches.is_empty());
        while !self.mail.clients.is_empty() && self.mail.step(&mut self.world, to)? {
            self.settle();
        }
        self.world.advance_to(to)?;
        self.settle();
        self.watches
            .retain(|watch| watch.until.is_none_or(|until| until >= to));
        self.silences
            .retain(|silence| silence.until.is_none_or(|until| until >= to));
        Ok(())
    }

    /// Takes what happened and looks at every moment of it, and at the present one.
    fn settle(&mut self) {
        while self.mail.exchange_once(&mut self.world, &mut Vec::new()) {
            self.look();
        }
        self.look();
    }

    fn look(&mut self) {
        let moments = self.world.take_moments();
        self.past.events.extend(self.world.take_events());
        for state in moments.iter().chain(std::iter::once(&self.world)) {
            self.past.see(state, &self.mail.clients);
        }
        // Expectations of the same thing often follow each other, and looking costs more than judging.
        let mut seen: Option<(StateQuery, Vec<(Millis, Seen)>)> = None;
        for mut watch in std::mem::take(&mut self.watches) {
            let look = &watch.expectation.look;
            if matches!(look, StateQuery::Readers { .. }) {
                let revision = Some(self.mail.clients.revision());
                if std::mem::replace(&mut watch.revision, revision) == revision {
                    self.watches.push(watch);
                    continue;
                }
            }
            let (_, moments) = match seen.take().filter(|(known, _)| known == look) {
                Some(seen) => seen,
                None if look.is_of_clients() => {
                    let now = self.world.now();
                    let present = (now, look.at_clients(&self.mail.clients, now));
                    (look.clone(), vec![present])
                }
                None => {
                    let states = moments.iter().chain(std::iter::once(&self.world));
                    let moments = states.map(|state| (state.now(), state.look(look)));
                    (look.clone(), moments.collect())
                }
            };
            let in_time = |now: Millis| watch.until.is_none_or(|until| now <= until);
            let mut looked_at = moments.iter().filter(|(now, _)| in_time(*now));
            let broken =
                looked_at.find_map(|(now, seen)| Some((*now, judge(seen, &watch.expectation)?)));
            seen = Some((look.clone(), moments));
            match broken {
                // Told once: what is broken stays broken.
                Some((now, broken)) => {
                    let events = self.last_events(&|event| watch.expectation.look.concerns(event));
                    self.fail(watch.index, watch.step, broken, Some(now), events);
                }
                None => self.watches.push(watch),
            }
        }
        for silence in std::mem::take(&mut self.silences) {
            match self.not_silent(silence.name, silence.until) {
                Some((moment, broken)) => {
                    let events = self.events_about(silence.name);
                    self.fail(silence.index, silence.step, broken, Some(moment), events);
                }
                None => self.silences.push(silence),
            }
        }
    }

    fn expect(&mut self, index: usize, step: &'s Step, expectation: &'s Expectation) {
        let pattern = match self.mail.resolved(&expectation.pattern, Place::Pattern) {
            Ok(pattern) => pattern,
            Err(unresolved) => return self.unresolved(index, step, &unresolved),
        };
        let expectation = Expectation {
            pattern,
            ..expectation.clone()
        };
        let until = match expectation.moment {
            Moment::Now => {
                let seen = self.past.look(&expectation.look, &self.world, &self.mail);
                if let Some(broken) = judge(&seen, &expectation) {
                    let events = self.last_events(&|event| expectation.look.concerns(event));
                    self.fail(index, step, broken, None, events);
                }
                return;
            }
            Moment::Always(Until::At(until)) | Moment::Never(Until::At(until)) => Some(until),
            Moment::Always(Until::End) | Moment::Never(Until::End) => None,
        };
        self.world.keep_moments(true);
        self.watches.push(Watch {
            index,
            step,
            expectation,
            until,
            revision: None,
        });
    }

    fn request(&mut self, index: usize, step: &'s Step, request: &'s Request) {
        match self.mail.send(request, &mut self.world) {
            Err(error) => return self.impossible(index, step, error.message()),
            Ok(Err(unresolved)) => return self.unresolved(index, step, &unresolved),
            Ok(Ok(())) => {}
        }
        if let Some(answer) = &request.expected {
            // The expectation is a step of its own: what is due in this ms is played before it.
            if let Err(error) = self.advance(step.at) {
                self.report.stopped = Some(error.message());
            }
            self.reply(index, step, answer);
        }
    }

    fn reply(&mut self, index: usize, step: &'s Step, answer: &'s Answer) {
        self.mail.collect(&mut self.world);
        let now = self.world.now();
        let broken = match &answer.expected {
            Reply::Pending(None) => self
                .not_silent(&answer.name, Some(now))
                .map(|(_, broken)| broken),
            Reply::Pending(Some(until)) => {
                self.silences.push(Silence {
                    index,
                    step,
                    name: &answer.name,
                    until: match until {
                        Until::At(until) => Some(*until),
                        Until::End => None,
                    },
                });
                return;
            }
            Reply::Lost(pattern) => {
                let exchange = self.mail.exchange(&answer.name);
                let is_lost = exchange
                    .and_then(|exchange| exchange.answer.as_ref())
                    .is_some_and(|given| given.arrives.is_none());
                if is_lost {
                    self.mismatch(answer, pattern.as_ref())
                } else {
                    Some(Broken::whole(string("lost"), self.seen(&answer.name)))
                }
            }
            Reply::Received { response, at } => {
                match self
                    .mail
                    .exchange(&answer.name)
                    .and_then(|exchange| exchange.received(now))
                {
                    None => Some(Broken::whole(response.clone(), self.seen(&answer.name))),
                    Some(received) => {
                        let late = at.as_ref().and_then(|at| {
                            let received = crate::scenario::value::number(received);
                            let differences = differences(at, &received, false);
                            (!differences.is_empty())
                                .then(|| Broken::at("answeredAt", at.clone(), received))
                        });
                        self.mismatch(answer, Some(response)).or(late)
                    }
                }
            }
        };
        match broken {
            Some(Broken {
                unresolved: Some(unresolved),
                ..
            }) => self.unresolved(index, step, &unresolved),
            Some(broken) => {
                let events = self.events_about(&answer.name);
                self.fail(index, step, broken, None, events);
            }
            None => {}
        }
    }

    /// In what an answer differs from its pattern.
    fn mismatch(&self, answer: &Answer, pattern: Option<&Json>) -> Option<Broken> {
        let pattern = match self.mail.resolved(pattern?, Place::Pattern) {
            Ok(pattern) => pattern,
            Err(unresolved) => {
                return Some(Broken {
                    unresolved: Some(unresolved),
                    ..Broken::whole(NULL, NULL)
                });
            }
        };
        let actual = self.mail.exchange(&answer.name)?.shown(&pattern)?;
        let differences = differences(&pattern, &actual, false);
        (!differences.is_empty()).then_some(Broken {
            differences,
            actual,
            unresolved: None,
        })
    }

    /// What the client has of an answer: the answer, or a word for why not.
    fn seen(&self, name: &str) -> Json {
        let now = self.world.now();
        match self.mail.exchange(name) {
            Some(exchange) if exchange.received(now).is_some() => exchange
                .json()
                .cloned()
                .unwrap_or_else(|| string("pending")),
            Some(exchange)
                if exchange
                    .answer
                    .as_ref()
                    .is_some_and(|given| given.arrives.is_none()) =>
            {
                string("lost")
            }
            _ => string("pending"),
        }
    }

    /// When an answer came that should not have come up to then.
    fn not_silent(&self, name: &str, until: Option<Millis>) -> Option<(Millis, Broken)> {
        let received = self.mail.exchange(name)?.received(self.world.now())?;
        let too_early = until.is_none_or(|until| received <= until);
        too_early.then(|| (received, Broken::whole(string("pending"), self.seen(name))))
    }

    fn events_about(&self, name: &str) -> Vec<String> {
        let group = self
            .mail
            .exchange(name)
            .and_then(|exchange| exchange.group.as_deref());
        self.last_events(&|event| {
            let is_own =
                matches!(&event.what, EventKind::Answered { request, .. } if **request == *name);
            is_own || (group.is_some() && event.group.as_deref() == group)
        })
    }

    fn last_events(&self, concerns: &dyn Fn(&Event) -> bool) -> Vec<String> {
        let mut last: Vec<_> = self
            .past
            .events
            .iter()
            .rev()
            .filter(|event| concerns(event))
            .take(EVENTS_SHOWN)
            .collect();
        last.reverse();
        last.into_iter().map(ToString::to_string).collect()
    }

    fn fail(
        &mut self,
        index: usize,
        step: &Step,
        broken: Broken,
        moment: Option<Millis>,
        last_events: Vec<String>,
    ) {
        self.report.failures.push(Failure {
            step: u32_of(index),
            at: step.at,
            kind: step.kind(),
            differences: broken.differences,
            actual: broken.actual,
            written: crate::scenario::value::OneLine(&step.source).to_string(),
            moment,
            last_events,
        });
    }

    /// A step that the state does not allow.
    fn impossible(&mut self, index: usize, step: &Step, why: Message) {
        let possible = string(Message::new(keys::SCENARIO_RUN_POSSIBLE).text());
        let mut broken = Broken::whole(possible, string(why.text()));
        broken.actual = NULL;
        self.fail(index, step, broken, None, Vec::new());
    }

    /// A step that needs an answer which is not there; whatever needs this step fails in the same way.
    fn unresolved(&mut self, index: usize, step: &Step, unresolved: &Unresolved) {
        self.impossible(index, step, unresolved.0.clone());
    }
}

/// What is not as expected, and the value looked at.
struct Broken {
    differences: Vec<Difference>,
    actual: Json,
    unresolved: Option<Unresolved>,
}

impl Broken {
    fn whole(expected: Json, actual: Json) -> Self {
        Self::at("$", expected, actual)
    }

    fn at(path: &str, expected: Json, actual: Json) -> Self {
        let difference = Difference {
            path: path.to_owned(),
            expected,
            got: actual.clone(),
        };
        Self {
            differences: vec![difference],
            actual,
            unresolved: None,
        }
    }
}

fn judge(seen: &Seen, expectation: &Expectation) -> Option<Broken> {
    let (pattern, actual) = (
        &complete(&expectation.look, &expectation.pattern),
        seen.value(),
    );
    let is_split = matches!(seen, Seen::Split(_));
    let whole = |expected: Json| {
        vec![Difference {
            path: "$".to_owned(),
            expected,
            got: actual.clone(),
        }]
    };
    let differences = match (&expectation.look, expectation.moment) {
        (StateQuery::Log { .. }, _) => log_differences(pattern, actual),
        // Brokers that disagree give no answer, so nothing is matched.
        (_, Moment::Never(_)) if is_split => Vec::new(),
        (_, Moment::Never(_))
            if differences(pattern, actual, is_exact(&expectation.look)).is_empty() =>
        {
            whole(crate::scenario::value::object([("$not", pattern.clone())]))
        }
        (_, Moment::Never(_)) => Vec::new(),
        _ if is_split => whole(pattern.clone()),
        (look, _) => differences(pattern, actual, is_exact(look)),
    };
    (!differences.is_empty()).then(|| Broken {
        differences,
        actual: actual.clone(),
        unresolved: None,
    })
}

/// Some maps are complete: they have no key beyond those named.
fn complete(look: &StateQuery, pattern: &Json) -> Json {
    let mut pattern = pattern.clone();
    let maps: &[&str] = match look {
        StateQuery::Group { .. } => &["offsets", "pendingOffsets"],
        StateQuery::Client { .. } => &["assignment"],
        _ => &[],
    };
    if let Kind::Object(fields) = &mut pattern.kind {
        for field in fields {
            let is_map = is_object(&field.value) && !looks_like_matcher(&field.value);
            if is_map && maps.contains(&field.key.as_str()) {
                field.value = crate::scenario::value::object([("$exactly", field.value.clone())]);
            }
        }
    }
    pattern
}

const fn is_exact(look: &StateQuery) -> bool {
    matches!(look, StateQuery::File { exact: true, .. })
}

fn log_differences(pattern: &Json, actual: &Json) -> Vec<Difference> {
    let lines = list(actual).unwrap_or_default();
    let each = |key: &str| {
        member(pattern, key)
            .and_then(list)
            .unwrap_or_default()
            .iter()
    };
    let missing = each("contains").filter(|wanted| {
        !lines
            .iter()
            .any(|line| differences(wanted, line, false).is_empty())
    });
    let missing = missing.map(|wanted| Difference {
        path: "$".to_owned(),
        expected: crate::scenario::value::object([("$contains", wanted.clone())]),
        got: actual.clone(),
    });
    let present = each("absent").filter_map(|unwanted| {
        let found: Vec<_> = lines
            .iter()
            .filter(|line| differences(unwanted, line, false).is_empty())
            .cloned()
            .collect();
        (!found.is_empty()).then(|| Difference {
            path: "$".to_owned(),
            expected: crate::scenario::value::object([(
                "$not",
                crate::scenario::value::object([("$contains", unwanted.clone())]),
            )]),
            got: array(found),
        })
    });
    missing.chain(present).collect()
}

impl Step {
    /// Kind of the step, e.g. `expectOwner`.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        crate::scenario::check::kind_of(&self.source).unwrap_or_default()
    }
}

const EVENTS_SHOWN: usize = 5;
