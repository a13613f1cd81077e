//! Opens and saves a session as a scenario file. Notes on its steps mark the undo steps.

use std::collections::BTreeSet;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::limits::within;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_model::protocol::Elections;
use orrery_scenario::rolling::{CONTINUED, EDIT};
use orrery_scenario::value::{members, string, text_of, with, without};
use orrery_scenario::written::ClientCommand;
use orrery_scenario::{self as scenario, FileLimits, Scenario, Step, head_json, to_text};
use serde_json::json;

use super::action::is_command;
use super::origin::{Files, Origin, belong_together, time_of};
use super::rolling::is_rolling_restart;
use super::script::EditHistory;
use super::{Action, Change, Job, Session, SessionError};

/// The note on the step that marks the end of the session.
const END: &str = "end";
const TITLE_MAX: usize = 300;
const NAME_MAX: usize = 60;

impl Session {
    /// Opens a scenario at its end. With simulated clients or automatic elections, it runs on
    /// until the cluster has settled. With `until`, it ends at that time instead.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn open(scenario: &Scenario, until: Option<Millis>) -> Result<Job, SessionError> {
        Self::open_seeded(scenario, until, None)
    }

    /// Like [`Self::open`], with a seed in place of the file's.
    pub(super) fn open_seeded(
        scenario: &Scenario,
        until: Option<Millis>,
        seed: Option<u64>,
    ) -> Result<Job, SessionError> {
        let (history, settles) = Self::history_of(scenario, until, seed)?;
        Ok(Job::opening(history)?.settling(settles).opened(true))
    }

    /// Returns the scenario's edit history, and whether the run continues until the cluster has
    /// settled.
    pub(super) fn history_of(
        scenario: &Scenario,
        until: Option<Millis>,
        seed: Option<u64>,
    ) -> Result<(EditHistory, bool), SessionError> {
        let steps = scenario.steps.iter().filter(|step| until.is_none_or(|end| step.at <= end));
        let mut steps: Vec<_> = steps.map(|step| step.moved_to(step.at).source).collect();
        let end = until.unwrap_or(steps.last().map_or(0, time_of));
        let has_end = steps.pop_if(|step| note(step) == END && !is_command(step)).is_some();
        let keeps_running = scenario.head.setup.elections == Elections::Auto
            || steps.iter().any(|step| ClientCommand::of(step).is_some());
        let (steps, edits) = split_edits(&steps);
        let origin =
            origin_of(scenario, scenario.head.setup.volume.clone(), seed)?.with_steps(steps);
        let mut history = EditHistory::new(origin, end);
        for edit in edits {
            history.set_end(edit.actions().first().map_or(end, |action| action.at));
            history.changes.push((edit, end));
        }
        history.walkthrough = scenario.walkthrough().into();
        Ok((history, keeps_running && !has_end && until.is_none()))
    }

    /// Opens a scenario's head with other files and with these edits in place of its steps. Each
    /// edit has its steps and the time that passes after them. The first `applied` take effect.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn open_edits(
        scenario: &Scenario,
        files: Files,
        edits: &[(Vec<Json>, Millis)],
        applied: usize,
    ) -> Result<Job, SessionError> {
        let mut history = EditHistory::new(origin_of(scenario, files, None)?, 0);
        let mut now = 0;
        for (index, (steps, wait)) in edits.iter().enumerate() {
            now = steps.iter().map(time_of).fold(now, Millis::max);
            let actions = vec![Action::new(now, steps, true)];
            now = now.saturating_add(*wait);
            history.changes.push((Change::Insert { index, actions }, now));
        }
        history.changes.seek(applied);
        Job::opening(history)
    }

    /// Writes the first simulated system as a scenario that runs to the session's end. Once edited,
    /// it loses its expectations, which may no longer hold.
    ///
    /// # Errors
    /// The session exceeds a limit of the format.
    pub fn to_scenario(&self, title: &str) -> Result<String, SessionError> {
        let volume = self.primary().playback.scenario().head.setup.volume.values();
        within(
            "bytes in a scenario",
            u64_of(volume.map(String::len).sum()),
            u64_of(FileLimits::of(&self.history.origin.source).bytes),
        )?;
        let origin = &self.history.origin;
        let mut steps = if self.primary().flavor() == origin.head.flavor && !self.can_undo() {
            origin.steps.clone()
        } else {
            self.marked_steps()?
        };
        steps.push(end_marker(self.end())?);
        let text = to_text(&self.file_head(title), steps.iter());
        scenario::parse(&text)?;
        Ok(text)
    }

    /// The `name` of the scenario under this title, which its file name must match.
    #[must_use]
    pub fn file_name(&self, title: &str) -> String {
        let head = &self.history.origin.head;
        if title == head.title {
            return head.name.clone();
        }
        let words = title.split(|c: char| !c.is_ascii_alphanumeric());
        let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        let name: String = words.join("-").chars().take(NAME_MAX).collect();
        match name.trim_end_matches('-') {
            "" => "scenario".to_owned(),
            name => name.to_ascii_lowercase(),
        }
    }

    fn file_head(&self, title: &str) -> Json {
        let origin = &self.history.origin;
        let scenario = self.primary().playback.scenario();
        let mut head = scenario.head.clone();
        head.name = self.file_name(title);
        head.title = title.chars().take(TITLE_MAX).collect();
        let mut json = head_json(&head);
        if head.flavor == origin.head.flavor {
            let mut edited = vec!["name", "title", "version", "rules"];
            edited.extend((head.setup.config != origin.head.setup.config).then_some("config"));
            for field in members(&without(&origin.source, &edited)) {
                json = with(json, &field.key, field.value.clone());
            }
        }
        match self.walkthrough() {
            [] => json,
            steps => with(json, "walkthrough", json!(steps).into()),
        }
    }

    /// The steps that took effect.
    fn marked_steps(&self) -> Result<Vec<Json>, SessionError> {
        let run = self.primary();
        let all = &run.playback.scenario().steps;
        let rejected = run.playback.rejected_steps().iter();
        let rejected: BTreeSet<_> = rejected.map(|(step, _)| usize_of(*step)).into_set();
        let setup = run.projection.steps.first().map_or(all.len(), |steps| steps.start);
        let mut marked: Vec<_> = all.iter().take(setup).map(|step| step.source.clone()).collect();
        for (index, (action, steps)) in self.actions().iter().zip(&run.projection.steps).enumerate()
        {
            let restart = self.rolling_restart_of(index);
            let continues = restart.is_some_and(|actions| {
                actions.start < index && self.actions().get(actions).is_some_and(is_rolling_restart)
            });
            if action.steps.is_empty() {
                marked.push(noted(&Step::wait_until(action.at)?, EDIT));
            }
            let steps = steps.clone().filter(|index| !rejected.contains(index));
            for (number, step) in steps.filter_map(|index| all.get(index)).enumerate() {
                marked.push(match (action.is_edit, number) {
                    (false, _) => step.source.clone(),
                    (true, 0) if !continues => noted(step, EDIT),
                    (true, _) => noted(step, CONTINUED),
                });
            }
        }
        Ok(marked)
    }
}

fn origin_of(scenario: &Scenario, files: Files, seed: Option<u64>) -> Result<Origin, SessionError> {
    let mut source = without(&scenario.head_source(), &["volume", "snapshot", "walkthrough"]);
    if let Some(seed) = seed {
        source = with(source, "seed", json!(seed).into());
    }
    let setup = &scenario.head.setup;
    // A scenario takes brokers and topics even from an assignment that the cluster cannot parse.
    if setup.volume.contains_key(ASSIGNMENT) {
        source = with(source, "brokers", json!(setup.brokers).into());
        source = with(source, "topics", json!(setup.topics).into());
    }
    Ok(Origin::new(source, files)?.compared_with(setup.rules.version))
}

/// Separates a file's own steps from the marked edits.
fn split_edits(steps: &[Json]) -> (Vec<Json>, Vec<Change>) {
    let is_edit = |step: &Json| matches!(note(step), EDIT | CONTINUED);
    let is_one_action = |one: &Json, next: &Json| {
        if is_edit(one) {
            note(next) == CONTINUED && time_of(one) == time_of(next)
        } else {
            !is_edit(next) && belong_together(one, next)
        }
    };
    let (mut unmarked, mut edits, mut index) = (Vec::new(), Vec::new(), 0);
    for steps in steps.chunk_by(is_one_action) {
        if let Some(first) = steps.first().filter(|step| is_edit(step)) {
            let steps: Vec<_> = steps.iter().map(|step| without(step, &["note"])).collect();
            let action = Action::new(time_of(first), &steps, true);
            match edits.last_mut() {
                Some(Change::Insert { index: start, actions })
                    if note(first) == CONTINUED && *start + actions.len() == index =>
                {
                    actions.push(action)
                }
                _ => edits.push(Change::Insert { index, actions: vec![action] }),
            }
            index += 1;
        } else {
            unmarked.extend_from_slice(steps);
            index += usize::from(steps.iter().any(is_command));
        }
    }
    (unmarked, edits)
}

/// The last step of a file, which keeps it from running on when it is opened.
pub fn end_marker(at: Millis) -> Result<Json, scenario::ScenarioError> {
    Ok(noted(&Step::wait_until(at)?, END))
}

fn note(step: &Json) -> &str {
    text_of(step, "note").unwrap_or_default()
}

fn noted(step: &Step, note: &str) -> Json {
    with(step.source.clone(), "note", string(note))
}
