//! The answer for a scenario file, as the command prints it.

use std::collections::BTreeSet;

use orrery_analysis::answer::{Answer, sentence};
use orrery_analysis::gate::GateStatus;
use orrery_analysis::wording::counted;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::sim::Simulation;
use orrery_scenario::{RunReport, Scenario};

use super::harm::{Harm, Harms, SwitchedOff};
use super::limit::qualify;
use super::words::{count, sentences, time, title};
use crate::{ActionKind, Job, Progress, Scene, Session, SessionError, Systems, keys};

/// The most deadlines and events that are simulated a second time for the phases.
const BUDGET: u64 = 200_000;
/// The largest volume that is read a second time.
const VOLUME_BYTES_MAX: usize = 8 << 20;
/// A comparison has no cheaper answer, and may take longer.
const COMPARISON_BUDGET: u64 = 5 * BUDGET;

/// What a scenario's run has meant for consumers, and what happened in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioAnswer {
    /// The answer that the page gives at the end of the scenario, after any failed expectations.
    pub answer: Answer,
    /// Each action after the setup, and its phases. The phases of one instant share a line.
    pub phases: Vec<(Millis, Message)>,
}

impl ScenarioAnswer {
    /// For a run that has reached its last step with this `report` and the state `last`.
    #[must_use]
    pub fn of_run(
        scenario: &Scenario,
        seed: Option<u64>,
        report: &RunReport,
        last: Simulation,
    ) -> Self {
        let bytes: usize = scenario.head.setup.volume.values().map(String::len).sum();
        let is_small = u64_of(report.events.len()) <= BUDGET / 2 && bytes <= VOLUME_BYTES_MAX;
        let session = is_small.then(|| within_budget(Session::open_seeded(scenario, seed), BUDGET));
        let told = session.flatten().and_then(|session| {
            Some(Self {
                answer: session.headline(None)?.answer,
                phases: session.all_phases(),
            })
        });
        let mut told = told.unwrap_or_else(|| Self {
            answer: of_final_state(scenario, report, last),
            phases: Vec::new(),
        });
        if let cause @ Some(_) = counted(keys::OUTCOME_STEPS_FAILED, report.failures.len()) {
            told.answer = told.answer.gated(GateStatus::Failed, cause);
        }
        told
    }

    /// The comparison of both systems. `None` if one of them is too large.
    #[must_use]
    pub fn of_both_systems(scenario: &Scenario) -> Option<Answer> {
        let session = within_budget(Session::open(scenario, None), COMPARISON_BUDGET)?;
        let mut both = within_budget(session.show(Systems::Both), COMPARISON_BUDGET)?;
        both.seek_action(usize::MAX);
        Some(both.headline(None)?.answer)
    }
}

fn within_budget(job: Result<Job, SessionError>, budget: u64) -> Option<Session> {
    match job.ok()?.advance(budget).ok()? {
        Progress::Done(session) => Some(session),
        Progress::Pending(_) => None,
    }
}

/// The harms of a run that is too large to be simulated again.
fn of_final_state(scenario: &Scenario, report: &RunReport, mut last: Simulation) -> Answer {
    // At a limit, the count ends where the simulation does.
    _ = last.advance_to(scenario.settled_end().max(last.now()));
    let scene = Scene::new(last.system(), last.system(), BTreeSet::new, &report.events);
    let harms = Harms {
        switched_off: SwitchedOff::of(&scene, &last),
        ..Harms::measure(&scene, &last, None, &report.events, 0)
    };
    let harm = harms.worst();
    let effect = match harm {
        Some(harm) => harms.clause(harm),
        None => harms
            .disruption
            .as_ref()
            .map(|_| keys::OUTCOME_NOT_PAUSED.into()),
    };
    let subject = count(keys::OUTCOME_STEPS, scenario.steps.len());
    let mut answer = Answer::new(Harm::tone(harm), title(subject, [effect, None]));
    answer.reason = harm.and_then(|harm| Some(harms.reason(harm)?.message()));
    let rows = harms.rows().into_iter();
    for row in rows.filter(|row| harms.adds_to_conclusion(row)) {
        answer.costs.add(row.metric, [row.amount]);
    }
    let end = time(last.now());
    answer
        .limits
        .push(Message::new(keys::OUTCOME_TOO_LARGE).with("time", vec![end]));
    qualify(&mut answer, Vec::new(), &[&harms]);
    answer
}

impl Session {
    fn all_phases(&self) -> Vec<(Millis, Message)> {
        let mut lines = Vec::new();
        for (index, action) in self.actions().iter().enumerate() {
            if action.is_setup() || action.kind == ActionKind::Wait {
                continue;
            }
            let phases = self.phases_of(index).iter();
            let phases = phases.filter_map(|phase| Some((phase.at, self.phase_title(phase)?)));
            let all = Vec::from_iter([(action.at, action.kind.label())].into_iter().chain(phases));
            for instant in all.chunk_by(|(one, _), (next, _)| one == next) {
                let text = sentences(instant.iter().map(|(_, text)| Some(sentence(text.clone()))));
                lines.extend(instant.first().map(|(at, _)| *at).zip(text));
            }
        }
        lines
    }
}
