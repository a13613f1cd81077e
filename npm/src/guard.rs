//! The decisions of `guard`. Times are in milliseconds.

use std::num::NonZeroUsize;

use orrery::{Diff, Locale};
use orrery_analysis::guard::{Action, Guard};
use orrery_model::base::collect::Collect;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::error::in_argument;
use crate::localize::texts;
use crate::messages::locale;
use crate::output::{Output, answer};
use crate::report::parse_ignore;
use crate::snapshot::Snapshot;

/// One guarded step. Each copy returns the next action as JSON.
#[wasm_bindgen]
pub struct StepGuard(Guard);

#[wasm_bindgen]
impl StepGuard {
    /// Throws if an entry is invalid. `restarts` is 0 if none is expected. `step` is the user's command.
    #[wasm_bindgen(constructor)]
    pub fn new(
        ignore: Vec<String>,
        timeout: u64,
        restarts: usize,
        step: Vec<String>,
    ) -> Result<Self, JsValue> {
        let guard = Guard::new(parse_ignore(&ignore, false)?, timeout);
        Ok(Self(guard.expecting(NonZeroUsize::new(restarts)).before(&step)))
    }

    /// The arguments of `helm show chart`, if the step is a scaling.
    #[must_use]
    pub fn chart(&self) -> Option<Vec<String>> {
        self.0.chart().map(<[String]>::to_vec)
    }

    /// Takes the output of that command, and the labels of the `StatefulSet`.
    #[wasm_bindgen(js_name = compareCharts)]
    pub fn compare_charts(&mut self, shown: &str, installed: &str) {
        self.0.compare_charts(shown, installed);
    }

    /// Frees the snapshot.
    pub fn add(&mut self, snapshot: Snapshot, now: u64) -> Result<String, JsValue> {
        let added = self.0.add(snapshot.0.contents().clone(), snapshot.0.extras().clone(), now);
        action_json(added.map_err(in_argument(""))?, self.0.deadline_ms())
    }

    /// No copy could be taken.
    #[wasm_bindgen(js_name = copyFailed)]
    pub fn copy_failed(&mut self, now: u64) -> Result<String, JsValue> {
        action_json(self.0.copy_failed(now), self.0.deadline_ms())
    }

    /// The user's command has exited.
    #[wasm_bindgen(js_name = stepEnded)]
    pub fn step_ended(&mut self, has_succeeded: bool, now: u64) {
        self.0.step_ended(has_succeeded, now);
    }

    /// The step cannot be followed any further. Returns whether there is a result.
    pub fn abort(&mut self, explanation: String) -> bool {
        self.0.abort(explanation)
    }

    /// What the user has yet to be told.
    pub fn notices(&mut self) -> Vec<String> {
        texts(&self.0.take_notices())
    }

    /// The exit code, the JSON of the compared copies, and the comparison or else only the answer.
    pub fn result(
        &self,
        language: &str,
        paths: Vec<String>,
        restore_directory: Option<String>,
    ) -> Result<Vec<JsValue>, JsValue> {
        let outcome = self.0.outcome(&paths, restore_directory).ok_or("the guard has not ended")?;
        let compared = outcome.copies.map(|indexes| indexes.map(|index| paths.get(index)));
        let output = match outcome.compared {
            Some(compared) => crate::diff::output(Diff::of_guard(
                compared,
                outcome.answer,
                Locale::from_tag(language),
            ))?,
            None => {
                let answer = answer(outcome.answer, language);
                Output::new(&[("answer", &answer)].into_map(), &answer, Vec::new())?
            }
        };
        Ok(vec![outcome.exit_code.into(), to_json(&compared)?.into(), output.into()])
    }
}

fn action_json(action: Action, deadline_ms: u64) -> Result<String, JsValue> {
    to_json(&match action {
        Action::Copy { after_ms, waiting_for, reads_settings } => {
            let text = waiting_for.text_in(locale());
            json!({"action": "copy", "afterMs": after_ms, "waitingFor": text, "deadlineMs": deadline_ms, "readsSettings": reads_settings})
        }
        Action::Run(after_ms) => json!({"action": "run", "afterMs": after_ms}),
        Action::End => json!({"action": "end"}),
    })
}
