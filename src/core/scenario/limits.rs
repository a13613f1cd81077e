//! The size limits of a file. docs/SCENARIO.md, Limits.

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::json::{Json, Pos};
use orrery_model::base::messages::Message;

use super::FILE_MAX;
use super::error::{Path, ScenarioError};
use crate::keys;

#[derive(Clone, Copy)]
pub struct FileLimits {
    pub bytes: usize,
    pub steps: u32,
}

impl FileLimits {
    pub(crate) const ORDINARY: Self = Self { bytes: FILE_MAX, steps: 5_000 };

    /// A lab writes a step for every heartbeat.
    pub const RECORDING: Self = Self { bytes: 16 << 20, steps: 50_000 };

    pub fn of(head: &Json) -> Self {
        match head.get("recording") {
            Some(_) => Self::RECORDING,
            None => Self::ORDINARY,
        }
    }

    /// The largest limits that can apply to a text, to reject it without parsing.
    pub(super) fn at_most(text: &str) -> Self {
        match text.contains("\"recording\"") {
            true => Self::RECORDING,
            false => Self::ORDINARY,
        }
    }

    pub(super) fn check_size(self, text: &str) -> Result<(), ScenarioError> {
        if text.len() > self.bytes {
            let message = Message::new(keys::SCENARIO_FILE_SIZE)
                .with("value", u64_of(text.len()))
                .with("limit", u64_of(self.bytes));
            return Err(Path::Root.problem_at(Pos::default(), message).into());
        }
        Ok(())
    }

    /// Rejects a recorded file that could not be read again.
    pub(super) fn check_recorded(self, text: &str, steps: usize) -> Result<(), ScenarioError> {
        if text.len() > self.bytes || steps > usize_of(self.steps) {
            let message = Message::new(keys::SCENARIO_RECORD_SIZE)
                .with("steps", u64_of(steps))
                .with("bytes", u64_of(text.len()))
                .with("steps_limit", self.steps)
                .with("bytes_limit", u64_of(self.bytes));
            return Err(Path::Root.problem_at(Pos::default(), message).into());
        }
        Ok(())
    }
}
