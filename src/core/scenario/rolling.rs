//! The step `rollingRestart`, which the parser replaces by a `shutdown` and a `restart` for each broker.

use orrery_model::base::json::Json;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use serde::{Deserialize, Serialize};

use crate::Step;
use crate::value::{string, text_of, with};
use crate::written::{ClusterCommand as Command, ClusterStep, Positive, WrittenStep};

/// How long each broker is down, and how long it then runs before the next one stops.
pub const RESTART_STEP_MS: Millis = 10_000;
/// The note on the first step of an edit.
pub const EDIT: &str = "edit";
/// The note on its other steps.
pub const CONTINUED: &str = "edit, continued";

#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RollingRestart {
    downtime_ms: Option<Positive>,
    pause_ms: Option<Positive>,
}

impl RollingRestart {
    /// Each broker with the times of its shutdown and its start, highest node id first as in a StatefulSet.
    pub fn schedule<Id: AsRef<str>>(
        &self,
        mut at: Millis,
        mut running: Vec<Id>,
    ) -> Vec<(Id, [Millis; 2])> {
        running.order_by_key(|id| natural_key(id.as_ref()));
        let [down, pause] = [&self.downtime_ms, &self.pause_ms]
            .map(|ms| ms.as_ref().map_or(RESTART_STEP_MS, |ms| ms.0.into()));
        let restart = |id| {
            let times = [at, at + down];
            at += down + pause;
            (id, times)
        };
        running.into_iter().rev().map(restart).collect()
    }

    /// The steps for the brokers that no earlier step has stopped. They are marked as one edit, so that a session tells them as one.
    pub(crate) fn steps(self, at: Millis, brokers: &[String], earlier: &[Step]) -> Vec<Json> {
        let running = Vec::from_iter(brokers.iter().filter(|id| is_running(id, earlier)));
        let mut steps = Vec::new();
        for (id, [stop, start]) in self.schedule(at, running) {
            for (step, at) in [
                (ClusterStep::Shutdown(id.as_str().into()), stop),
                (ClusterStep::restart(id), start),
            ] {
                let note = if steps.is_empty() { EDIT } else { CONTINUED };
                steps.push(with(WrittenStep::from(step).at(at), "note", string(note)));
            }
        }
        steps
    }
}

fn is_running(id: &str, earlier: &[Step]) -> bool {
    let sources = earlier.iter().rev().map(|step| &step.source);
    let mut own = sources.filter(|step| text_of(step, "broker") == Some(id));
    let last = own.find_map(|step| match Command::of(step)? {
        Command::Kill | Command::Shutdown | Command::Remove => Some(false),
        Command::Restart | Command::Add => Some(true),
        _ => None,
    });
    last.unwrap_or(true)
}
