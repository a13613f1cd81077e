//! The steps that an [`Interpreter`](super::interpreter::Interpreter) has applied, so that they can be replayed.

use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;

use crate::value::text_of;
use crate::written::{ClusterStep, WrittenStep};
use crate::{FileLimits, Scenario, ScenarioBuilder};

/// A journal keeps no more steps than fit in a scenario file. Only the bytes of a script's own steps count.
#[derive(Clone, Debug)]
pub struct Journal {
    /// The scenario before the first step.
    start: Scenario,
    /// Each step that was kept, with its time.
    steps: Vec<(Millis, Arc<Json>)>,
    count: usize,
    bytes: usize,
}

impl Journal {
    pub(super) const fn new(start: Scenario) -> Self {
        Self { start, steps: Vec::new(), count: 0, bytes: 0 }
    }

    pub(super) fn push(&mut self, at: Millis, step: Json, bytes: usize) {
        self.count = self.count.saturating_add(1);
        self.bytes = self.bytes.saturating_add(bytes);
        let limits = FileLimits::ORDINARY;
        if self.count <= usize_of(limits.steps) && self.bytes <= limits.bytes {
            self.steps.push((at, step.into()));
        }
    }

    /// The number of all steps, including those that were not kept.
    pub const fn count(&self) -> usize {
        self.count
    }

    /// The steps as a scenario. `None` if there are too many, or if a scenario cannot express one.
    pub fn scenario(&self) -> Option<Scenario> {
        if self.steps.len() < self.count {
            return None;
        }
        let mut builder = ScenarioBuilder::new(self.start.head.clone());
        for (at, step) in &self.steps {
            builder.push(*at, &without_touch(Json::clone(step))).ok()?;
        }
        Some(Scenario { source: self.start.source.clone(), ..builder.finish() })
    }
}

/// A scenario has no `touch`. Unless it names a broker, `addGroups` does the same.
fn without_touch(step: Json) -> Json {
    match ["cluster", "group", "broker"].map(|field| text_of(&step, field)) {
        [Some("touch"), Some(group), None] => {
            WrittenStep::from(ClusterStep::add_groups([group])).into_json()
        }
        _ => step,
    }
}
