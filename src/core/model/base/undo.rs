//! A list of entries with a cursor, for undo and redo.

use std::sync::Arc;

/// The entries before the cursor are applied, and the others are undone. Clones share the entries.
#[derive(Clone, Debug)]
pub struct UndoStack<T> {
    entries: Arc<Vec<T>>,
    cursor: usize,
}

impl<T: Clone> Default for UndoStack<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: Clone> UndoStack<T> {
    pub fn new() -> Self {
        Self { entries: Arc::default(), cursor: 0 }
    }

    /// All entries, including undone ones.
    pub fn entries(&self) -> &[T] {
        &self.entries
    }

    /// The number of applied entries.
    pub const fn cursor(&self) -> usize {
        self.cursor
    }

    pub fn applied(&self) -> &[T] {
        self.entries.get(..self.cursor).unwrap_or_default()
    }

    pub fn last_applied_mut(&mut self) -> Option<&mut T> {
        Arc::make_mut(&mut self.entries).get_mut(self.cursor.checked_sub(1)?)
    }

    /// The entry that [`Self::redo`] applies.
    pub fn next_undone(&self) -> Option<&T> {
        self.entries.get(self.cursor)
    }

    /// Adds an entry at the cursor, in place of the undone ones.
    pub fn push(&mut self, entry: T) {
        self.discard_undone();
        Arc::make_mut(&mut self.entries).push(entry);
        self.cursor += 1;
    }

    pub(crate) fn discard_undone(&mut self) {
        Arc::make_mut(&mut self.entries).truncate(self.cursor);
    }

    /// Returns whether the cursor moved.
    pub fn undo(&mut self) -> bool {
        self.seek(self.cursor.saturating_sub(1))
    }

    /// Returns whether the cursor moved.
    pub fn redo(&mut self) -> bool {
        self.seek(self.cursor + 1)
    }

    /// Moves the cursor, at most to the end. Returns whether it moved.
    pub fn seek(&mut self, position: usize) -> bool {
        let before = self.cursor;
        self.cursor = position.min(self.entries.len());
        self.cursor != before
    }
}
