//! The answer for a scenario file or a `Cluster`, as the command prints it.

use orrery_measure::experiment::{Column, HARMS, Table};
use orrery_measure::narrator::narrate;
use std::collections::BTreeSet;

use orrery_measure::answer::{Answer, GateStatus, Tone, Worse, counted};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::protocol::api::consumer_group::MemberState;
use orrery_model::protocol::event::Event;
use orrery_model::sim::Simulation;
use orrery_scenario::{Flavor, Interpreter, RunReport, Scenario};

use super::harms::Harms;
use super::limit::Limit;
use super::words::{count, time};
use crate::{Job, Progress, Scene, Session, SessionError, Systems, keys};

/// The most deadlines and events that are simulated a second time for the phases.
const BUDGET: u64 = 200_000;
/// The largest volume that is read a second time.
const VOLUME_BYTES_MAX: usize = 8 << 20;
/// A comparison has no cheaper answer, and may take longer.
const COMPARISON_BUDGET: u64 = 5 * BUDGET;

/// What a scenario's run has meant for consumers, and what happened in it.
#[derive(Clone, Debug)]
pub struct ScenarioAnswer {
    /// The answer that the page gives at the end of the scenario, after any failed expectations.
    pub answer: Answer,
    /// The second simulation, unless the run is too large for one.
    replayed: Option<Session>,
}

impl ScenarioAnswer {
    /// For a run that has ended with this `report` and the state `last`.
    #[must_use]
    pub fn of_run(
        scenario: &Scenario,
        seed: Option<u64>,
        report: &RunReport,
        last: Option<Simulation>,
    ) -> Self {
        let head = &scenario.head;
        let release = (head.flavor == Flavor::Kaas).then_some(head.setup.rules.version);
        let Some(mut last) = last.filter(|_| report.stopped.is_none()) else {
            let answer =
                Answer { reason: report.stopped.clone(), ..cannot_tell(keys::OUTCOME_ENDED_EARLY) };
            return Self { answer: Answer { release, ..answer }, replayed: None };
        };
        let (mut answer, replayed) = if u64_of(report.events.len()) + report.omitted_events
            <= BUDGET / 2
            && let Some(session) = replay(scenario, None, seed)
            && let Some(headline) = session.headline(None)
        {
            (headline.answer, Some(session))
        } else {
            // If the simulation stops at a limit, the harms are counted up to that time.
            _ = last.advance_to(scenario.settled_end().max(last.now()));
            let scene = Scene::new(last.system(), last.system(), BTreeSet::new, &report.events);
            let harms = Harms::of_simulation(&scene, &last, &report.events);
            let limit = Message::new(keys::OUTCOME_TOO_LARGE).with("time", vec![time(last.now())]);
            (of_final_state(scenario.steps.len(), &scene, &last, harms, limit), None)
        };
        if let cause @ Some(_) = counted(keys::OUTCOME_STEPS_FAILED, report.failures.len()) {
            answer = answer.gated(GateStatus::Failed, cause);
        }
        Self { answer: Answer { release, ..answer }, replayed }
    }

    /// The events after the last step that the answer covers. `last` is the state after that step.
    #[must_use]
    pub fn later_events(&self, scenario: &Scenario, mut last: Simulation) -> Vec<Event> {
        let end = self.replayed.as_ref().map_or(scenario.settled_end(), Session::now);
        // If the simulation stops at a limit, the answer ends there too.
        _ = last.advance_to(end.max(last.now()));
        last.drain_events()
    }

    /// Each action after the setup and its phases, in sentences. Those of one instant share a line.
    #[must_use]
    pub fn phases(&self) -> Vec<(Millis, Message)> {
        self.replayed.as_ref().map(Session::narration).unwrap_or_default()
    }

    /// The answer for the steps that an interpreter has applied, counted until its present time.
    #[must_use]
    pub fn of_steps(interpreter: &Interpreter) -> Answer {
        let (journal, last) = (interpreter.journal(), interpreter.simulation());
        if let Some(scenario) = journal.scenario()
            && let Some(session) = replay(&scenario, Some(last.now()), None)
            && let Some(headline) = session.headline(None)
        {
            return headline.answer;
        }
        // The caller may have taken the events, so the consumers show which groups exist and who has failed.
        let consumers = || last.clients().iter().map(|(_, consumer)| consumer);
        let mut groups = last.cluster().all_groups();
        groups.extend(consumers().map(|consumer| consumer.settings().group.clone()));
        let scene = Scene::of_groups(groups, last.system(), last.system(), BTreeSet::new, &[]);
        let mut harms = Harms::of_simulation(&scene, last, &[]);
        for consumer in consumers() {
            harms
                .trace
                .unstarted
                .extend(consumer.is_misconfigured().then(|| consumer.id().clone()));
            if consumer.member_state() == Some(MemberState::Fatal)
                && consumer.state() != State::Fenced
                && let Some(error) = consumer.last_error()
            {
                harms.trace.stopped.push((consumer.id().clone(), error));
            }
        }
        let limit = keys::OUTCOME_NOT_REPLAYED.into();
        let release = interpreter.kaas().map(|kaas| kaas.design().version);
        Answer { release, ..of_final_state(journal.count(), &scene, last, harms, limit) }
    }

    /// The comparison of both systems.
    #[must_use]
    pub fn of_both_systems(scenario: &Scenario) -> Answer {
        let answer = compare_systems(scenario).unwrap_or_else(|| Answer {
            worse: Some(Worse::Unknown),
            ..cannot_tell(keys::OUTCOME_NOT_COMPARED)
        });
        Answer { release: Some(scenario.head.setup.rules.version), ..answer }
    }
}

/// `None` if the run exceeds a limit in one of the systems.
fn compare_systems(scenario: &Scenario) -> Option<Answer> {
    let session = within_budget(Session::open(scenario, None), COMPARISON_BUDGET)?;
    let mut both = within_budget(session.show(Systems::Both), COMPARISON_BUDGET)?;
    both.seek_action(usize::MAX);
    Some(both.headline(None)?.answer)
}

fn cannot_tell(why: Key) -> Answer {
    Answer::new(Tone::Warning, why).gated(GateStatus::Unknown, None)
}

/// Simulates the scenario a second time, unless it is too large.
fn replay(scenario: &Scenario, until: Option<Millis>, seed: Option<u64>) -> Option<Session> {
    let bytes: usize = scenario.head.setup.volume.values().map(String::len).sum();
    if bytes > VOLUME_BYTES_MAX {
        return None;
    }
    within_budget(Session::open_seeded(scenario, until, seed), BUDGET)
}

fn within_budget(job: Result<Job, SessionError>, budget: u64) -> Option<Session> {
    match job.ok()?.advance(budget).ok()? {
        Progress::Done(session) => Some(session),
        Progress::Pending(_) => None,
    }
}

/// The answer for a run that is not simulated again. `limit` says why.
fn of_final_state(
    steps: usize,
    scene: &Scene,
    last: &Simulation,
    mut harms: Harms,
    limit: Message,
) -> Answer {
    harms.check_failover(scene, last);
    // The final state does not show which groups have moved.
    harms.trace.can_skip_more =
        harms.disruption.is_some() && Flavor::of(last.system()) == Flavor::Kaas;
    let subject = count(keys::OUTCOME_STEPS, steps);
    let table = Table::from_iter([Column::of(subject.clone(), None, harms.trace.clone())]);
    let mut answer = narrate(table, &HARMS).answer(Some(subject), None);
    answer.reason =
        harms.worst().and_then(|harm| Some(harms.reason(harm)?.message(Flavor::of(last.system()))));
    answer.costs.scope = Some(harms.coverage(0, keys::OUTCOME_ALL_GROUPS.into()));
    answer.limits.push(limit);
    answer.limits.extend(harms.can_skip_more.then(|| keys::OUTCOME_MOVES_NOT_TRACED.into()));
    answer.limits.extend(harms.limits().map(Limit::message));
    answer.steps.extend(harms.steps());
    answer.notes.extend(harms.note());
    answer
}
