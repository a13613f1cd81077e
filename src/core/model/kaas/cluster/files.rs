//! Queries and commands for the files on the shared volume.

use std::borrow::Cow;
use std::sync::Arc;

use super::{ASSIGNMENT, Cluster};
use crate::base::time::{Millis, WallTime};
use crate::kaas::files::{AssignmentFile, Content};
use crate::kaas::lost_offsets::LostOffsets;
use crate::kaas::ownership::View;
use crate::protocol::event::{Cause, EventKind, RejectionReason};
use crate::protocol::rules::RuleId;

impl Cluster {
    /// Returns the assignment on the volume, or `None` if it is missing or invalid.
    #[must_use]
    pub fn file_view(&self) -> Option<&Arc<View>> {
        match &self.files.assignment {
            AssignmentFile::Read(view) => Some(view),
            AssignmentFile::Missing | AssignmentFile::Unreadable => None,
        }
    }

    /// Returns the content of a file under `__cluster`.
    #[must_use]
    pub fn file_text(&self, path: &str) -> Option<Arc<str>> {
        self.files.text(path)
    }

    /// Returns the committed offsets that writes of offsets files have lost.
    pub const fn lost_offsets(&self) -> &LostOffsets {
        &self.files.lost_offsets
    }

    /// Returns the wall-clock time of a virtual time.
    #[must_use]
    pub fn wall_time(&self, at: Millis) -> Option<WallTime> {
        WallTime::parse(&self.started_at.after(at))
    }

    /// Returns the paths of all files under `__cluster`, sorted.
    #[must_use]
    pub fn file_paths(&self) -> Vec<Arc<str>> {
        self.files.paths().cloned().collect()
    }

    /// Writes a file as a broker, subject to isolation and write faults.
    pub(super) fn write(&mut self, by: &Arc<str>, path: &str, content: Content, because: &Cause) {
        let isolated = self.brokers.get(by).is_some_and(|b| b.volume_lost());
        if isolated || self.files.fails(by, path) {
            let path = Arc::from(path);
            let what = EventKind::FileWriteFailed { path };
            self.emit(Some(by), None, what, because, RuleId::Outside);
            return;
        }
        self.put(path, content, because);
    }

    /// Writes a file from outside the cluster. This cannot fail.
    pub(super) fn put_text(&mut self, path: &str, text: &str) {
        self.put(path, Content::Text(Arc::from(text)), &Cause::Command);
    }

    pub(super) fn put(&mut self, path: &str, content: Content, because: &Cause) {
        let path: Arc<str> = Arc::from(path);
        self.files.put(&path, content, self.design);
        // Each file that brokers ignore gets its event.
        for broker in self.brokers.values_mut().filter(|_| *path == *ASSIGNMENT) {
            broker.rejection.take_if(|reason| *reason == RejectionReason::NotNewer);
        }
        let group = self.escaped_group(&path);
        let what = EventKind::FileWritten { path };
        self.emit(None, group.as_ref(), what, because, RuleId::Outside);
    }

    /// The group of an offsets file whose name is not its id.
    fn escaped_group(&self, path: &str) -> Option<Arc<str>> {
        match self.design.version.offsets_group(path)? {
            Cow::Owned(group) => Some(group.into()),
            Cow::Borrowed(_) => None,
        }
    }

    pub(super) fn remove_file(&mut self, path: &str) {
        if !self.files.remove(path, self.design) {
            return;
        }
        let group = self.escaped_group(path);
        let what = EventKind::FileRemoved { path: path.into() };
        self.emit(None, group.as_ref(), what, &Cause::Command, RuleId::Outside);
    }

    pub(super) fn fail_writes(&mut self, path: &str, broker: Option<&str>, times: Option<u32>) {
        let path: Arc<str> = Arc::from(path);
        self.files.fail_writes(&path, broker, times);
        self.emit_external(broker, EventKind::WritesFail { path });
    }

    pub(super) fn clear_write_fault(&mut self, path: &str, broker: Option<&str>) {
        self.files.clear_write_fault(path, broker);
        let path = Arc::from(path);
        self.emit_external(broker, EventKind::WritesWork { path });
    }
}
