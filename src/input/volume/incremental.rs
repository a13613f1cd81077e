//! Decodes `assignment.json` in batches, so that a large file does not block the page.

use std::sync::Arc;

use crate::base::json::{Json, Kind, Members, Path};
use crate::input::volume::AssignmentFile;
use crate::kaas::assignment::{Assignment, GroupEntry};

/// A partly decoded `assignment.json`.
#[derive(Default)]
pub(super) struct IncrementalDecoder {
    text: Members,
    /// The file with `consumerGroups` taken out of its JSON, and the elements of that array.
    parts: Option<(AssignmentFile, Vec<Json>)>,
    is_done: bool,
}

impl IncrementalDecoder {
    /// Decodes the next batch of `text`, which must be the same on every call. Returns `false` when
    /// done, or when the text is invalid or unusual and needs [`AssignmentFile::parse`].
    pub fn step(&mut self, text: &str) -> bool {
        self.try_step(text).unwrap_or(false)
    }

    /// Returns the file if it was decoded completely.
    pub fn finish(self) -> Option<AssignmentFile> {
        let (mut file, rows) = self.parts.filter(|_| self.is_done)?;
        *entries_of(Arc::get_mut(&mut file.json)?)? = rows;
        Some(file)
    }

    fn try_step(&mut self, text: &str) -> Option<bool> {
        let Some((file, rows)) = &mut self.parts else {
            if !self.text.step(text)? {
                let mut json = std::mem::take(&mut self.text).finish();
                let rows = std::mem::take(entries_of(&mut json)?);
                let assignment = Arc::new(Assignment::of(&json).ok()?);
                let json = Arc::new(json);
                self.parts = Some((AssignmentFile { assignment, json }, rows));
            }
            return Some(true);
        };
        let entries = &mut Arc::get_mut(&mut file.assignment)?.consumer_groups;
        let path = Path::root().member("consumerGroups");
        for at in entries.len()..rows.len().min(entries.len() + BATCH_SIZE) {
            let entry = GroupEntry::of(rows.get(at)?, path.element(at));
            entries.push(entry.ok()?);
        }
        self.is_done = entries.len() == rows.len();
        Some(!self.is_done)
    }
}

fn entries_of(json: &mut Json) -> Option<&mut Vec<Json>> {
    let Kind::Object(members) = &mut json.kind else {
        return None;
    };
    let mut members = members.iter_mut();
    match &mut members
        .find(|member| member.key == "consumerGroups")?
        .value
        .kind
    {
        Kind::Array(rows) => Some(rows),
        _ => None,
    }
}

/// Entries decoded per step.
const BATCH_SIZE: usize = 500;
