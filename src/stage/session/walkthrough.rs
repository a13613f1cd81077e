//! A session's captioned steps: the runs that they compare, their answers, and steps for its actions.

use std::sync::Arc;

use orrery_measure::deployment::RebalanceProtocol;
use orrery_model::base::json::Json;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::Millis;
use orrery_scenario as scenario;
use orrery_scenario::value::{array, to_serde, with, without};
use orrery_scenario::walkthrough::{
    Answer, COMPARED_MAX, Comparison, FigureKind, STEPS_MAX, Step, Text,
};
use orrery_scenario::{Failure, ParseOptions, Scenario, StepParser};
use serde_json::{Map, Value};

use super::action::is_start;
use super::design::{TIMERS, TimedDesign};
use super::job::Destination;
use super::origin::time_of;
use super::script::EditHistory;
use super::variation::{real_rules, varied, varied_starts};
use super::{Action, ActionKind, Change, Job, Phase, Session, SessionError, Variation};
use crate::{PhaseKind, keys};

/// The most that the copies of compared scenarios take in a walkthrough. The rest of a file is for the history.
const COPIES_BYTES_MAX: usize = scenario::FILE_MAX / 2;

fn bytes_of(fields: &Map<String, Value>) -> usize {
    Value::from(fields.clone()).to_string().len()
}

impl Session {
    /// The captioned steps.
    #[must_use]
    pub fn walkthrough(&self) -> &[Step] {
        &self.history.walkthrough
    }

    /// Replaces the captioned steps.
    pub fn set_walkthrough(&mut self, mut steps: Vec<Step>) {
        steps.truncate(STEPS_MAX);
        Arc::make_mut(&mut self.history).walkthrough = steps.into();
    }

    /// Like [`Self::set_walkthrough`], for a user's change.
    ///
    /// # Errors
    /// It adds so many copies of compared scenarios that the file could not be saved.
    pub fn change_walkthrough(&mut self, steps: Vec<Step>) -> Result<(), SessionError> {
        let bytes = |steps: &[Step]| {
            let compared = steps.iter().flat_map(|step| &step.compare);
            compared.map(|run| bytes_of(&run.scenario)).sum::<usize>()
        };
        let (new, old) = (steps.iter(), self.walkthrough().iter());
        let is_same = (new.map(|step| &step.compare)).eq(old.map(|step| &step.compare));
        if !is_same && bytes(&steps) > bytes(self.walkthrough()).max(COPIES_BYTES_MAX) {
            return Err(Message::new(keys::WALKTHROUGH_BRANCH_TOO_LARGE).into());
        }
        self.set_walkthrough(steps);
        Ok(())
    }

    /// Simulates a run that a step shows beside the session's own.
    ///
    /// # Errors
    /// Its settings or steps are invalid, or its cluster cannot start.
    pub fn compared(&self, other: &Comparison) -> Result<Job, SessionError> {
        let (mut history, flavor) = if other.scenario.is_empty() {
            (EditHistory::clone(&self.history), self.primary().flavor())
        } else {
            let removed = other.scenario.iter().filter(|(_, value)| value.is_null());
            let removed = Vec::from_iter(removed.map(|(key, _)| key.as_str()));
            let file = without(&merged(self.file()?, &other.scenario), &removed);
            let file = scenario::checked(&file, ParseOptions::default())?;
            let end = file.steps.last().map_or(0, |step| step.at).max(self.end());
            (Self::history_of(&file, Some(end), None)?.0, file.head.flavor)
        };
        let end = history.script().end;
        let variants = other.rules.iter().flat_map(|rules| {
            let variant = |(rule, variant): (&String, &String)| Change::Rule {
                rule: rule.clone(),
                variant: variant.clone(),
            };
            real_rules().into_iter().chain(rules.iter().map(variant))
        });
        let protocol = RebalanceProtocol::ALL
            .into_iter()
            .find(|protocol| other.protocol.as_deref() == Some(protocol.into()));
        let variations =
            [protocol.map(Variation::Protocol), other.is_static.map(Variation::StaticMembers)];
        let starts = varied_starts(&history.script().actions, &|step| {
            let step = variations
                .iter()
                .flatten()
                .fold(step.clone(), |step, variation| varied(&step, *variation));
            if is_start(&step) { merged(step, &other.consumers) } else { step }
        });
        if !other.consumers.is_empty() {
            let first = starts
                .iter()
                .flat_map(Change::actions)
                .flat_map(|action| &action.steps)
                .find(|step| is_start(step));
            first.map(|step| StepParser::new(&history.origin.head).parse(step)).transpose()?;
        }
        history.push(variants.chain(starts), end);
        let settles = self.actions().last().is_some_and(|last| last.is_edit && last.kind.settles());
        let flavor = other.flavor.unwrap_or(flavor);
        // A session of both systems has simulated the other one already.
        let earlier =
            (other.scenario.is_empty() && self.runs().len() > 1).then(|| self.as_branch());
        Ok(Job::new(history, flavor.into(), earlier.as_ref(), Destination::END)?.settling(settles))
    }

    /// The comparison with kaas' own rules and timers.
    #[must_use]
    pub fn comparison_with_kaas(&self) -> Comparison {
        let mut scenario = Map::new();
        if self.timed_design().intervals != TimedDesign::default().intervals {
            let config = self.history.origin.source.get("config");
            let others = config.map(|config| to_serde(without(config, &TIMERS)));
            scenario.insert("config".to_owned(), others.unwrap_or_default());
        }
        Comparison { rules: Some([].into()), scenario, ..Comparison::default() }
    }

    /// The comparison that repeats a branch: the fields in which its scenario differs from this one.
    ///
    /// # Errors
    /// One of the two exceeds a limit of the scenario format, or a copy on each slide would take much of a file.
    pub fn comparison_with(&self, branch: &Self) -> Result<Comparison, SessionError> {
        let (original, other) = (to_serde(self.file()?), to_serde(branch.file()?));
        let fields = [&original, &other].into_iter().filter_map(Value::as_object);
        let changed = fields.flat_map(Map::keys).filter(|key| original.get(key) != other.get(key));
        let value = |key: &String| (key.clone(), other.get(key).cloned().unwrap_or_default());
        let fields = Map::from_iter(changed.map(value));
        let slides = (self.presented_actions().count() + 2).min(STEPS_MAX);
        if bytes_of(&fields) * slides * COMPARED_MAX > COPIES_BYTES_MAX {
            return Err(Message::new(keys::WALKTHROUGH_BRANCH_TOO_LARGE).into());
        }
        Ok(Comparison { scenario: fields, ..Comparison::default() })
    }

    /// Whether an answer's expectation holds. Without a time, it is checked after the last action.
    ///
    /// # Errors
    /// The expectation is invalid.
    pub fn is_correct(&self, answer: &Answer) -> Result<bool, SessionError> {
        let scenario = self.with_answer(answer)?;
        let report = scenario::run(&scenario, None);
        let is_answer =
            |failure: &Failure| usize::try_from(failure.step) == Ok(scenario.steps.len() - 1);
        Ok(report.stopped.is_none() && !report.failures.iter().any(is_answer))
    }

    /// The scenario up to an answer's expectation, which is its last step.
    pub fn with_answer(&self, answer: &Answer) -> Result<Scenario, SessionError> {
        let mut fields = answer.expect.as_object().into_iter().flat_map(Map::keys);
        if !fields.any(|field| field.starts_with("expect")) {
            return Err(SessionError(Message::new(keys::WALKTHROUGH_NOT_EXPECTATION)));
        }
        let expectation = Json::from(answer.expect.clone());
        let last = self.actions().last().map_or(0, |action| action.at);
        let at = expectation.get("at").map_or(last, |_| time_of(&expectation));
        let file = self.file()?;
        let steps = file.get("steps").and_then(Json::as_array).unwrap_or_default();
        let steps =
            array(steps.iter().filter(|step| time_of(step) <= at).cloned().chain([expectation]));
        Ok(scenario::checked(&with(file, "steps", steps), ParseOptions::default())?)
    }

    /// Without the walkthrough, whose comparisons can exceed the size of a file.
    fn file(&self) -> Result<Json, SessionError> {
        let mut bare = self.clone();
        bare.set_walkthrough(Vec::new());
        let text = bare.to_scenario(&self.history.origin.head.title)?;
        Ok(scenario::read_json(&text)?)
    }

    /// The steps that tell the session's history, without captions, each with the session at its position.
    ///
    /// Requests, waits and changes of mode get no step, and the groups that a session starts with share one.
    pub fn suggested_steps(&self) -> impl Iterator<Item = (Step, Self)> {
        let opening = self.opening(&|_| true);
        let told = (1..)
            .zip(self.actions())
            .skip(opening)
            .filter(move |(_, action)| action.kind.appears_in_summary());
        let counts = [opening].into_iter().chain(told.map(|(count, _)| count));
        let mut position = self.as_branch();
        counts.take(STEPS_MAX).map(move |count| {
            position.seek_action(count);
            let step =
                if count > opening { position.step_of_action() } else { position.step_here() };
            (step, position.clone())
        })
    }

    /// The number of first actions that only populate the cluster.
    fn opening(&self, may_populate: &dyn Fn(&Action) -> bool) -> usize {
        let start = self.actions().first().map_or(0, |action| action.at);
        let first = self.actions().iter().take_while(|action| match action.kind {
            ActionKind::AddGroups(_) | ActionKind::AddConsumers { .. } => {
                action.at == start && may_populate(action)
            }
            _ => !action.kind.appears_in_summary(),
        });
        first.count()
    }

    /// The indexes of the actions that get slides: the user's edits, and a scenario file's actions
    /// after its setup.
    pub fn presented_actions(&self) -> impl Iterator<Item = usize> {
        let all = self.actions().iter().enumerate();
        all.skip(self.opening(&|action| !action.is_edit))
            .filter(|(_, action)| action.kind.appears_in_summary() && !action.is_recorded())
            .map(|(index, _)| index)
    }

    /// Like [`Session::step_here`], with the group that the last action names and the figure that shows it.
    #[must_use]
    pub fn step_of_action(&self) -> Step {
        let group = self.affected_group();
        Step {
            figure: match group {
                Some((_, true)) => FigureKind::Group,
                _ => FigureKind::Cluster,
            },
            group: group.map(|(id, _)| id.to_string()),
            ..self.step_here()
        }
    }

    /// Pauses where a step is shown.
    pub fn seek_step(&mut self, step: &Step) {
        self.seek_within(
            step.at.unwrap_or(Millis::MAX),
            step.actions.filter(|_| step.at.is_some()),
        );
        let is_in_primary =
            |phase: &Phase| phase.flavor.is_none_or(|flavor| flavor == self.primary().flavor());
        let phases = self.phases().iter().enumerate();
        let mut same =
            phases.filter(|(_, phase)| (Some(phase.kind), phase.at) == (step.phase, self.now()));
        let shown = match step.phase_index {
            Some(index) => same.nth(index),
            None => same
                .min_by_key(|(_, phase)| (!names_phase(self, step, phase), !is_in_primary(phase))),
        };
        if let Some((index, _)) = shown {
            self.seek_phase(index);
        }
    }

    /// A step without a caption that shows the cluster at the position.
    #[must_use]
    pub fn step_here(&self) -> Step {
        let now = self.now();
        let earlier = self.actions().partition_point(|action| action.at < now);
        let actions = Some(self.actions_started().saturating_sub(earlier));
        Step { at: Some(now), actions, memory: self.is_manual(), ..Step::default() }
    }

    /// The group that the last action names, and whether the action is about its consumers.
    fn affected_group(&self) -> Option<(Arc<str>, bool)> {
        match &self.started().next_back()?.kind {
            ActionKind::AddConsumers { group, .. } => Some((group.clone(), true)),
            ActionKind::Consumer { id, .. } => {
                let mut groups = self.primary().all_consumers().iter();
                let (group, _) = groups
                    .find(|(_, consumers)| consumers.iter().any(|consumer| consumer.id == *id))?;
                Some((group.clone(), true))
            }
            ActionKind::Pin { groups, .. } => Some((groups.first()?.clone(), false)),
            _ => None,
        }
    }
}

fn merged(object: Json, fields: &Map<String, Value>) -> Json {
    fields.iter().fold(object, |object, (key, value)| with(object, key, value.clone().into()))
}

/// Whether the caption of a step quotes a phase. A step that was stored without the index of its phase has only
/// the time and the kind, which several phases can share.
fn names_phase(session: &Session, step: &Step, phase: &Phase) -> bool {
    let quotes = |text: &Text, part: Option<Message>| {
        part.is_some_and(|part| text.get(Locale::English).contains(&part.text()))
    };
    // The stored title of a write may lack the number of pins.
    let title = match phase.kind {
        PhaseKind::Write => phase.plain_title(),
        _ => session.phase_title(phase),
    };
    quotes(&step.title, title) || quotes(&step.text, phase.explanation())
}
