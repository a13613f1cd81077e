//! A list whose elements are computed when they are read, so that a large result is never held as a whole.

use std::fmt;
use std::ops::Range;
use std::rc::Rc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

const BATCH: usize = 500;

/// A list that computes its elements each time that they are read. In JSON it is an array.
pub struct List<T> {
    len: usize,
    read: Rc<dyn Fn(Range<usize>) -> Vec<T>>,
}

impl<T: 'static> List<T> {
    /// `read` gets only ranges below `len`.
    pub fn new(len: usize, read: impl Fn(Range<usize>) -> Vec<T> + 'static) -> Self {
        Self { len, read: Rc::new(read) }
    }

    /// The number of elements.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Whether it has no element.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The elements of the range that exist.
    #[must_use]
    pub fn slice(&self, range: Range<usize>) -> Vec<T> {
        let end = range.end.min(self.len);
        (self.read)(range.start.min(end)..end)
    }

    /// All elements in order.
    pub fn iter(&self) -> impl Iterator<Item = T> + use<T> {
        let list = self.clone();
        (0..self.len).step_by(BATCH).flat_map(move |start| list.slice(start..start + BATCH))
    }

    /// The first elements.
    #[must_use]
    pub fn first(&self, count: usize) -> Self {
        Self { len: self.len.min(count), ..self.clone() }
    }

    /// Converts each element when it is read.
    pub fn map<U: 'static>(&self, convert: impl Fn(T) -> U + 'static) -> List<U> {
        let read = self.read.clone();
        List::new(self.len, move |range| read(range).into_iter().map(&convert).collect())
    }

    /// The elements of all lists in order.
    #[must_use]
    pub fn concat(lists: Vec<Self>) -> Self {
        Self::new(lists.iter().map(Self::len).sum(), move |mut range| {
            let mut all = Vec::new();
            for list in &lists {
                all.extend(list.slice(range.clone()));
                range = range.start.saturating_sub(list.len)..range.end.saturating_sub(list.len);
            }
            all
        })
    }
}

impl<T: Clone + 'static> From<Vec<T>> for List<T> {
    fn from(all: Vec<T>) -> Self {
        Self::new(all.len(), move |range| all.get(range).unwrap_or_default().to_vec())
    }
}

impl<T: Clone + 'static> FromIterator<T> for List<T> {
    fn from_iter<I: IntoIterator<Item = T>>(all: I) -> Self {
        Vec::from_iter(all).into()
    }
}

impl<T: 'static> Default for List<T> {
    fn default() -> Self {
        Self::new(0, |_| Vec::new())
    }
}

impl<T> Clone for List<T> {
    fn clone(&self) -> Self {
        Self { len: self.len, read: self.read.clone() }
    }
}

impl<T> fmt::Debug for List<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "List of {}", self.len)
    }
}

impl<T: Serialize + 'static> Serialize for List<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl<'de, T: Deserialize<'de> + Clone + 'static> Deserialize<'de> for List<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn joined_lists_are_read_across_their_ends_and_batches() {
        let all = List::concat(Vec::from([0..700, 700..700, 700..1_201].map(List::from_iter)));
        assert!(all.iter().eq(0..1_201));
        assert_eq!(all.slice(699..701), [699, 700]);
        assert_eq!(all.first(3).map(|one| one * 2).slice(1..9), [2, 4]);
    }
}
