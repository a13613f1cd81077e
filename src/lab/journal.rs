//! The inputs of the simulation, from which the page runs its own copy.

use super::limits::JOURNAL_BYTES;
use super::lines::Lines;
use crate::base::cast::u64_of;
use crate::base::json::Json;
use crate::base::time::Millis;

/// One line of JSON for each input: `[time, steps]`.
pub(super) struct Journal(Lines);

impl Journal {
    pub(super) fn new() -> Self {
        Self(Lines::with_limit(JOURNAL_BYTES))
    }

    pub(super) fn push(&mut self, at: Millis, steps: &[Json]) {
        let steps: Vec<_> = steps.iter().map(Json::to_text).collect();
        self.0.push(&format!("[{at},[{}]]", steps.join(",")));
    }

    pub(super) fn is_truncated(&self) -> bool {
        self.0.start() > 0
    }

    /// The lab's time, the next entries, and the number that remain after them.
    pub(super) fn read(&self, from: u64, now: Millis) -> Option<String> {
        let entries = self.0.read(from)?;
        let remaining = self.0.end().saturating_sub(from + u64_of(entries.len()));
        let entries = entries.join(",");
        Some(format!(
            r#"{{"now":{now},"remaining":{remaining},"entries":[{entries}]}}"#
        ))
    }
}
