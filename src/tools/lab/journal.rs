//! The inputs of the simulation, from which the page runs its own copy.

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::sim::Simulation;
use orrery_scenario::Context;
use orrery_session::Checkpoint;

use super::limits::JOURNAL_BYTES;
use super::lines::Lines;

const CHECKPOINT_INPUTS: u64 = 2_000;

/// One line of JSON for each input: `[time, steps]`.
pub(super) struct Journal {
    lines: Lines,
    /// The latest two checkpoints. A page starts from the older one, so that it has a past to show.
    checkpoints: [Option<Checkpoint>; 2],
}

impl Journal {
    pub(super) fn new() -> Self {
        Self { lines: Lines::with_limit(JOURNAL_BYTES), checkpoints: [None, None] }
    }

    pub(super) fn push(&mut self, at: Millis, steps: &[Json]) {
        let steps: Vec<_> = steps.iter().map(Json::to_text).collect();
        self.lines.push(&format!("[{at},[{}]]", steps.join(",")));
    }

    /// Keeps the present state if the last one is old enough. A clone shares what stays unchanged.
    pub(super) fn offer(&mut self, context: &Context, simulation: &Simulation) {
        let [_, last] = &self.checkpoints;
        if self.lines.end() >= last.as_ref().map_or(0, |last| last.inputs) + CHECKPOINT_INPUTS {
            let present = Some(self.present(context, simulation));
            let [older, last] = &mut self.checkpoints;
            *older = std::mem::replace(last, present);
        }
    }

    /// Where a new page starts. `None` for the initial state.
    pub(super) fn checkpoint(
        &self,
        context: &Context,
        simulation: &Simulation,
    ) -> Option<Checkpoint> {
        let [older, _] = &self.checkpoints;
        match older.as_ref().map_or(0, |older| older.inputs) >= self.lines.start() {
            true => older.clone(),
            false => Some(self.present(context, simulation)),
        }
    }

    fn present(&self, context: &Context, simulation: &Simulation) -> Checkpoint {
        Checkpoint {
            inputs: self.lines.end(),
            context: context.clone(),
            simulation: simulation.clone(),
        }
    }

    /// The lab's time, its stopped members, the next entries, and the number that remain after them.
    pub(super) fn read(
        &self,
        from: u64,
        now: Millis,
        stopped: &serde_json::Value,
    ) -> Option<String> {
        let entries = self.lines.read(from)?;
        let remaining = self.lines.end().saturating_sub(from + u64_of(entries.len()));
        let entries = entries.join(",");
        Some(format!(
            r#"{{"now":{now},"remaining":{remaining},"stopped":{stopped},"entries":[{entries}]}}"#
        ))
    }
}
