//! `assignment.json` as text: of one step, the beginning that is shown at once, and what differs from an earlier one.

use std::cell::OnceCell;
use std::fmt;
use std::ops::{Deref, Range};
use std::rc::Rc;
use std::sync::Arc;

use imara_diff::{Algorithm, Diff, InternedInput};
use orrery::cluster::{ASSIGNMENT, Cluster};

/// The file at one step, indented for reading if it is valid, and empty if there is none.
///
/// It can have megabytes, so the text is made when somebody first looks at it.
#[derive(Clone)]
pub struct FileText {
    cluster: Arc<Cluster>,
    text: Rc<OnceCell<Rc<str>>>,
}

impl FileText {
    /// The file of this cluster.
    pub fn of(cluster: &Arc<Cluster>) -> Self {
        Self {
            cluster: cluster.clone(),
            text: Rc::default(),
        }
    }
}

impl Deref for FileText {
    type Target = Rc<str>;

    fn deref(&self) -> &Rc<str> {
        self.text.get_or_init(|| match self.cluster.file_view() {
            Some(view) => Rc::from(view.assignment().to_pretty()),
            None => Rc::from(&*self.cluster.file_text(ASSIGNMENT).unwrap_or_default()),
        })
    }
}

impl fmt::Debug for FileText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("FileText").field(&self.text.get()).finish()
    }
}

/// The part of a text that a plain field shows: all, or the first lines of a long one.
///
/// What follows must not change while somebody types in the field, so it is cut where the file is.
pub fn head<'t>(text: &'t str, file: &str) -> &'t str {
    let rest = file.get(cut(file)..).unwrap_or_default();
    let head = text.strip_suffix(rest).filter(|_| !rest.is_empty());
    head.or_else(|| text.get(..cut(text))).unwrap_or(text)
}

/// Behind the last line that fits.
fn cut(text: &str) -> usize {
    match text.as_bytes().get(..HEAD_MAX) {
        Some(start) => start
            .iter()
            .rposition(|byte| *byte == b'\n')
            .map_or(text.len(), |end| end + 1),
        None => text.len(),
    }
}

/// What differs between two texts, line by line.
#[derive(Debug, PartialEq, Eq)]
pub struct Difference {
    /// Lines that only the new text has.
    pub added: u32,
    /// Lines that only the old one has.
    pub removed: u32,
    /// What to show, in order.
    pub rows: Vec<Row>,
}

/// A row of a difference; lines count from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Row {
    /// So many lines that did not change.
    Fold(u32),
    /// A line of the new text beside a change.
    Same(u32),
    /// A line of the old text.
    Removed(u32),
    /// A line of the new text.
    Added(u32),
}

/// Compares two texts.
pub fn difference(before: &str, after: &str) -> Difference {
    let input = InternedInput::new(before, after);
    let mut diff = Diff::compute(Algorithm::Histogram, &input);
    diff.postprocess_no_heuristic(&input);
    let end = u32::try_from(input.after.len()).unwrap_or(u32::MAX);
    let mut rows = Vec::new();
    // Lines of the new text up to here have their row.
    let mut done = 0;
    for hunk in diff.hunks() {
        let first = rows.is_empty();
        between(&mut rows, done..hunk.after.start, first, false);
        rows.extend(hunk.before.map(Row::Removed));
        rows.extend(hunk.after.clone().map(Row::Added));
        done = hunk.after.end;
    }
    let first = rows.is_empty();
    between(&mut rows, done..end, first, true);
    Difference {
        added: diff.count_additions(),
        removed: diff.count_removals(),
        rows,
    }
}

/// Unchanged lines between two changes: those beside them are shown.
fn between(rows: &mut Vec<Row>, lines: Range<u32>, first: bool, last: bool) {
    let before = if first { 0 } else { BESIDE };
    let after = if last { 0 } else { BESIDE };
    let folded = lines
        .end
        .saturating_sub(lines.start)
        .saturating_sub(before + after);
    // A fold takes a row itself.
    if folded < 2 {
        rows.extend(lines.map(Row::Same));
        return;
    }
    let (start, end) = (lines.start + before, lines.end - after);
    rows.extend((lines.start..start).map(Row::Same));
    rows.push(Row::Fold(folded));
    rows.extend((end..lines.end).map(Row::Same));
}

/// Bytes of a text that a plain field shows without delay.
const HEAD_MAX: usize = 100_000;
/// Unchanged lines beside a change: the group's id stands above its broker.
const BESIDE: u32 = 1;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_folds_what_did_not_change() {
        let before = "a\nb\nc\nd\ne\nf\ng\nh\n";
        let after = "a\nb\nc\nd\ne\nF\ng\nh\ni\n";
        let found = difference(before, after);
        assert_eq!((found.added, found.removed), (2, 1));
        let expected = [
            Row::Fold(4),
            Row::Same(4),
            Row::Removed(5),
            Row::Added(5),
            Row::Same(6),
            Row::Same(7),
            Row::Added(8),
        ];
        assert_eq!(found.rows, expected);
        assert_eq!(difference(before, before).rows, [Row::Fold(8)]);
    }

    #[test]
    fn a_plain_field_shows_whole_lines_and_what_follows_stays_while_somebody_types() {
        assert_eq!(head("short", "short"), "short");
        let file = "0123456789\n".repeat(20_000);
        let shown = head(&file, &file);
        assert!(shown.len() <= HEAD_MAX && shown.ends_with('\n'));
        let typed = format!("{{{file}");
        assert_eq!(head(&typed, &file).len(), shown.len() + 1);
    }
}
