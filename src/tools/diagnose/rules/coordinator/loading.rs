//! Reports `coordinator-loading` if a load takes long, or the log ends during one.

use orrery_input::log::Signal::{CoordinatorFound, Loading, Moved, PartitionLoaded};

use super::episode::{BRIEF_MS, Episode, MOVES, load_ms};
use crate::Confidence::{High, Medium};
use crate::finding::Finding;
use crate::incident::Cause;
use crate::keys;
use crate::timeline::{Index, span};

impl<'a> Episode<'_, 'a> {
    pub(super) fn loading(&self) -> Option<Finding<'a>> {
        let measured = self.entries.iter().map(load_ms).max().unwrap_or(0);
        // Two quick loads in one episode are not one slow load.
        let runs = self.entries.split(|entry| matches!(entry.signal(), Moved | CoordinatorFound));
        let waits = runs.map(|run| span(Index::new(run.iter().copied()).of(Loading)));
        let ms = waits.fold(measured, i64::max);
        let confidence = match ms {
            BRIEF_MS.. => High,
            _ if self.last.signal() == Loading && !self.has_recovered && !self.index.has(MOVES) => {
                Medium
            }
            _ => return None,
        };
        let evidence = self.select(&[Loading, PartitionLoaded]);
        Some(
            Finding::new(Cause::CoordinatorLoading, confidence, keys::LOADING, evidence)
                .lasting(ms.unsigned_abs()),
        )
    }
}
