//! Runs a scenario and checks its expectations. See docs/SCENARIO.md, Expectations.

use std::mem;

use orrery_model::base::cast::{u32_of, u64_of, usize_of};
use orrery_model::base::json::Json;
use orrery_model::base::limits::EVENTS_MAX;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::{Exchange, Observer, Output, Retention, Simulation, System};

use super::apply::AppliedStep;
use super::event_log::EventLog;
use super::mismatch::{Mismatch, check};
use super::player::{StepObserver, play};
use super::query::Observed;
use super::report::{Failure, RunReport};
use super::resolve::{Usage, resolve, response_json, response_json_for};
use crate::pattern::differences;
use crate::step::{
    Action, Answer, CountQuery, Expectation, ExpectedResponse, Moment, StateQuery, Step, Until,
};
use crate::value::{NULL, OneLine, number, string};
use crate::{Scenario, keys};

/// How many related events a failure lists.
const EVENTS_SHOWN: usize = 5;
const OBSERVATIONS_PER_REPORT: u64 = 1 << 10;

/// Runs a scenario to its end and reports the expectations that failed.
///
/// The seed defaults to the file's, then to 0. It affects only the random part of member ids.
#[must_use]
pub fn run(scenario: &Scenario, seed: Option<u64>) -> RunReport {
    run_to_end(scenario, seed).0
}

/// Like [`run`], with the final state if the cluster could start.
pub fn run_to_end(scenario: &Scenario, seed: Option<u64>) -> (RunReport, Option<Simulation>) {
    run_with(scenario, seed, RunOptions::default())
}

/// The options of [`run_with`].
#[derive(Clone, Copy, Default)]
pub struct RunOptions<'f> {
    /// Whether the report of a run without failures leaves out old events of traffic, so that quiet time takes no memory.
    pub drops_traffic: bool,
    /// Now and then it gets the virtual time.
    pub on_time: Option<&'f dyn Fn(Millis)>,
}

/// Like [`run_to_end`], with options.
pub fn run_with(
    scenario: &Scenario,
    seed: Option<u64>,
    options: RunOptions<'_>,
) -> (RunReport, Option<Simulation>) {
    let mut report = RunReport::new(&scenario.head.name);
    let mut simulation = match scenario.start(seed) {
        Ok(simulation) => simulation,
        Err(error) => {
            report.stopped = Some(error.message());
            return (report, None);
        }
    };
    let mut assertions = Assertions {
        log: EventLog::of(scenario, simulation.system()),
        on_time: options.on_time,
        ..Assertions::default()
    };
    if options.drops_traffic {
        assertions.log.drop_old_traffic();
        if !scenario.steps.iter().any(Step::counts_requests) {
            simulation.set_retention(Retention::Events);
        }
    }
    let result = play(scenario, &mut simulation, &mut assertions);
    if assertions.log.omitted > 0 && !assertions.failures.is_empty() {
        // A failure lists its last related events, which may be old traffic.
        return run_with(scenario, seed, RunOptions { drops_traffic: false, ..options });
    }
    assertions.failures.order_by_key(|failure| failure.step);
    for failure in &mut assertions.failures {
        failure.step = u32_of(scenario.written_index(usize_of(failure.step)));
    }
    let report = RunReport {
        failures: assertions.failures,
        stopped: result.err().map(|aborted| aborted.reason),
        events: assertions.log.events,
        omitted_events: assertions.log.omitted,
        played: assertions.steps_run,
        bills: simulation.impact(),
        ..report
    };
    (report, Some(simulation))
}

/// A step and its index in the scenario.
type IndexedStep<'s> = (usize, &'s Step);

#[derive(Default)]
struct Assertions<'s> {
    log: EventLog,
    state_watches: Vec<StateWatch<'s>>,
    pending_watches: Vec<PendingWatch<'s>>,
    failures: Vec<Failure>,
    steps_run: u32,
    on_time: Option<&'s dyn Fn(Millis)>,
    observations: u64,
}

/// An `always` or `never` expectation whose interval is still open.
struct StateWatch<'s> {
    step: IndexedStep<'s>,
    expectation: Expectation,
    until: Until,
    /// The clients' revision at the last check of an `expectReaders`.
    revision: Option<u64>,
}

/// A response that must stay pending until a time.
struct PendingWatch<'s> {
    step: IndexedStep<'s>,
    request: &'s str,
    until: Until,
}

impl Observer for Assertions<'_> {
    fn observe(&mut self, simulation: &Simulation, output: Output) {
        self.log.append(output.events, &output.states, simulation);
        self.check_state_watches(&output.states, simulation);
        self.check_pending_watches(simulation);
        self.observations += 1;
        if let Some(on_time) = self.on_time
            && self.observations.is_multiple_of(OBSERVATIONS_PER_REPORT)
        {
            on_time(simulation.now());
        }
    }
}

impl<'s> StepObserver<'s> for Assertions<'s> {
    fn needs_intermediate_states(&self) -> bool {
        self.log.has_timelines() || !self.state_watches.is_empty()
    }

    fn after_step(
        &mut self,
        index: usize,
        step: &'s Step,
        applied: AppliedStep,
        simulation: &Simulation,
    ) -> Result<(), Message> {
        self.state_watches.retain(|watch| watch.until.includes(step.at));
        self.pending_watches.retain(|watch| watch.until.includes(step.at));
        let indexed = (index, step);
        let checked = match (applied.result, &step.action) {
            (Err(error), _) => Err(error.message()),
            (_, Action::Expect(expectation)) => self.expect_state(indexed, expectation, simulation),
            (_, Action::Answer(expected)) => self.expect_response(indexed, expected, simulation),
            (_, Action::Request(request)) => match &request.expected {
                Some(expected) => self.expect_response(indexed, expected, simulation),
                None => Ok(()),
            },
            _ => Ok(()),
        };
        if let Err(reason) = checked {
            let possible = string(Message::new(keys::SCENARIO_RUN_POSSIBLE).text());
            let mismatch =
                Mismatch { actual: NULL, ..Mismatch::whole(possible, string(reason.text())) };
            self.fail(indexed, mismatch, None, |_| false);
        }
        self.steps_run = u32_of(index + applied.steps);
        if u64_of(self.log.events.len()) + self.log.omitted > EVENTS_MAX {
            return Err(Message::new(keys::SCENARIO_RUN_EVENTS).with("limit", EVENTS_MAX));
        }
        Ok(())
    }

    fn observes_until(&self) -> Option<Millis> {
        let states = self.state_watches.iter().map(|watch| watch.until);
        let responses = self.pending_watches.iter().map(|watch| watch.until);
        states.chain(responses).filter_map(Until::time).max()
    }
}

impl<'s> Assertions<'s> {
    fn expect_state(
        &mut self,
        step: IndexedStep<'s>,
        expectation: &Expectation,
        simulation: &Simulation,
    ) -> Result<(), Message> {
        let expectation = Expectation {
            pattern: resolve(&expectation.pattern, Usage::Pattern, simulation)?,
            ..expectation.clone()
        };
        match expectation.moment {
            Moment::Now => {
                let observed = self.log.evaluate(&expectation.query, simulation);
                if let Some(mismatch) = check(&observed, &expectation) {
                    self.fail(step, mismatch, None, |event| expectation.query.concerns(event));
                }
            }
            Moment::Always(until) | Moment::Never(until) => {
                self.state_watches.push(StateWatch { step, expectation, until, revision: None });
                self.check_state_watches(&[], simulation);
            }
        }
        Ok(())
    }

    fn expect_response(
        &mut self,
        step: IndexedStep<'s>,
        expected: &'s Answer,
        simulation: &Simulation,
    ) -> Result<(), Message> {
        let (request, now) = (expected.name.as_str(), simulation.now());
        let exchange = simulation.network().exchange(request);
        let received = exchange.and_then(|exchange| exchange.received(now));
        let instead_of = |wanted| Some(Mismatch::whole(wanted, response_status(exchange, now)));
        let mismatch = match (&expected.expected, received) {
            (ExpectedResponse::Pending(None), None) => None,
            (ExpectedResponse::Pending(None), Some(_)) => instead_of(string("pending")),
            (&ExpectedResponse::Pending(Some(until)), _) => {
                self.pending_watches.push(PendingWatch { step, request, until });
                self.check_pending_watches(simulation);
                None
            }
            (ExpectedResponse::Lost(_), _) if !exchange.is_some_and(Exchange::is_lost) => {
                instead_of(string("lost"))
            }
            (ExpectedResponse::Lost(None), _) => None,
            (ExpectedResponse::Lost(Some(pattern)), _) => {
                check_response(exchange, pattern, simulation)?
            }
            (ExpectedResponse::Received { response, .. }, None) => instead_of(response.clone()),
            (ExpectedResponse::Received { response, at }, Some(received)) => {
                let received = number(received);
                let wrong_time =
                    at.clone().filter(|at| !differences(at, &received, false).is_empty());
                check_response(exchange, response, simulation)?
                    .or(wrong_time.map(|at| Mismatch::at("answeredAt", at, received)))
            }
        };
        if let Some(mismatch) = mismatch {
            self.fail(step, mismatch, None, |event| concerns_request(event, request, exchange));
        }
        Ok(())
    }

    fn check_state_watches(&mut self, states: &[System], simulation: &Simulation) {
        // Consecutive watches often share a query, and evaluating it costs more than matching.
        let mut cached: Option<(StateQuery, Vec<(Millis, Observed)>)> = None;
        for mut watch in mem::take(&mut self.state_watches) {
            let query = &watch.expectation.query;
            let revision = simulation.clients().revision();
            if matches!(query, StateQuery::Readers { .. })
                && watch.revision.replace(revision) == Some(revision)
            {
                self.state_watches.push(watch);
                continue;
            }
            cached.take_if(|(previous, _)| previous != query);
            let (_, samples) =
                cached.get_or_insert_with(|| (query.clone(), sample(query, states, simulation)));
            let violation = samples
                .iter()
                .filter(|(at, _)| watch.until.includes(*at))
                .find_map(|(at, observed)| Some((*at, check(observed, &watch.expectation)?)));
            match violation {
                // A failed watch is dropped, so it is reported once.
                Some((at, mismatch)) => {
                    self.fail(watch.step, mismatch, Some(at), |event| query.concerns(event))
                }
                None => self.state_watches.push(watch),
            }
        }
    }

    fn check_pending_watches(&mut self, simulation: &Simulation) {
        for watch in mem::take(&mut self.pending_watches) {
            let now = simulation.now();
            let exchange = simulation.network().exchange(watch.request);
            let received = exchange.and_then(|exchange| exchange.received(now));
            if received.is_some_and(|at| watch.until.includes(at)) {
                let mismatch = Mismatch::whole(string("pending"), response_status(exchange, now));
                self.fail(watch.step, mismatch, received, |event| {
                    concerns_request(event, watch.request, exchange)
                });
            } else {
                self.pending_watches.push(watch);
            }
        }
    }

    fn fail(
        &mut self,
        (index, step): IndexedStep<'_>,
        mismatch: Mismatch,
        moment: Option<Millis>,
        is_related: impl Fn(&Event) -> bool,
    ) {
        let related = self.log.events.iter().rev().filter(|event| is_related(event));
        let mut last_events: Vec<_> = related.take(EVENTS_SHOWN).map(Event::to_string).collect();
        last_events.reverse();
        self.failures.push(Failure {
            step: u32_of(index),
            at: step.at,
            kind: step.kind(),
            differences: mismatch.differences,
            actual: mismatch.actual,
            written: OneLine(&step.source).to_string(),
            moment,
            last_events,
        });
    }
}

/// The query's value in each intermediate state and in the current one.
fn sample(
    query: &StateQuery,
    states: &[System],
    simulation: &Simulation,
) -> Vec<(Millis, Observed)> {
    if query.is_of_clients() {
        let now = simulation.now();
        return vec![(now, query.on_clients(simulation.clients(), now))];
    }
    let states = states.iter().chain([simulation.system()]);
    states.map(|state| (state.cluster().now(), query.on_system(state))).collect()
}

fn check_response(
    exchange: Option<&Exchange>,
    pattern: &Json,
    simulation: &Simulation,
) -> Result<Option<Mismatch>, Message> {
    let pattern = resolve(pattern, Usage::Pattern, simulation)?;
    let Some(actual) = exchange.and_then(|exchange| response_json_for(exchange, &pattern)) else {
        return Ok(None);
    };
    let differences = differences(&pattern, &actual, false);
    Ok((!differences.is_empty()).then_some(Mismatch { differences, actual }))
}

/// The response if the sender has it, otherwise `"lost"` or `"pending"`.
fn response_status(exchange: Option<&Exchange>, now: Millis) -> Json {
    let received = exchange.filter(|exchange| exchange.received(now).is_some());
    match received.and_then(response_json) {
        Some(response) => response.clone(),
        None if exchange.is_some_and(Exchange::is_lost) => string("lost"),
        None => string("pending"),
    }
}

/// Whether the event is the response to the named request, or belongs to the request's group.
fn concerns_request(event: &Event, name: &str, exchange: Option<&Exchange>) -> bool {
    matches!(&event.what, EventKind::Answered { request, .. } if **request == *name)
        || exchange
            .is_some_and(|exchange| exchange.group.is_some() && exchange.group == event.group)
}

impl Until {
    const fn time(self) -> Option<Millis> {
        match self {
            Self::At(time) => Some(time),
            Self::End => None,
        }
    }

    fn includes(self, time: Millis) -> bool {
        self.time().is_none_or(|end| time <= end)
    }
}

impl Step {
    const fn counts_requests(&self) -> bool {
        matches!(
            &self.action,
            Action::Expect(Expectation {
                query: StateQuery::Count { what: CountQuery::Requests(_), .. },
                ..
            })
        )
    }

    /// Kind of the step, e.g. `expectOwner`.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        crate::check::kind_of(&self.source).unwrap_or_default()
    }
}
