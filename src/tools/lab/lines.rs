//! A compressed list of text lines. A lab's requests differ little from one another.

use std::collections::VecDeque;
use std::io::{self, Read as _};
use std::mem;

use flate2::Compression;
use flate2::bufread::{DeflateDecoder, DeflateEncoder};

/// Small enough that compressing a block does not delay a response noticeably.
const BLOCK_BYTES: usize = 128 << 10;
const LEVEL: Compression = Compression::new(2);

#[derive(Default)]
pub(super) struct Lines {
    blocks: VecDeque<Block>,
    /// The blocks' text, in one allocation so that dropping a block leaves no gap in the heap.
    compressed: VecDeque<u8>,
    /// The most compressed bytes to keep.
    limit: Option<usize>,
    /// The lines after the last block, each with its line break.
    tail: String,
    tail_start: u64,
    end: u64,
}

struct Block {
    /// The index of its first line.
    start: u64,
    /// Its compressed size.
    bytes: usize,
}

impl Lines {
    /// A list that drops its oldest lines in order to stay within a compressed size.
    pub(super) fn with_limit(bytes: usize) -> Self {
        Self { limit: Some(bytes), ..Self::default() }
    }

    /// The index of the oldest line that is kept.
    pub(super) fn start(&self) -> u64 {
        self.blocks.front().map_or(self.tail_start, |block| block.start)
    }

    /// The index that the next line gets.
    pub(super) const fn end(&self) -> u64 {
        self.end
    }

    /// `line` must not contain a line break.
    pub(super) fn push(&mut self, line: &str) {
        self.tail.extend([line, "\n"]);
        self.end += 1;
        if self.tail.len() >= BLOCK_BYTES
            && let Ok(block) = compress(&self.tail)
        {
            self.make_room(block.len());
            self.blocks.push_back(Block {
                start: mem::replace(&mut self.tail_start, self.end),
                bytes: block.len(),
            });
            self.compressed.extend(block);
            self.tail.clear();
        }
    }

    fn make_room(&mut self, bytes: usize) {
        let Some(limit) = self.limit else {
            return;
        };
        while self.compressed.len() + bytes > limit
            && let Some(oldest) = self.blocks.pop_front()
        {
            self.compressed.drain(..oldest.bytes);
        }
        // Growing by doubling would pass the limit. Untouched pages take no memory.
        self.compressed.reserve_exact(limit.saturating_sub(self.compressed.len()));
    }

    /// The lines from an index to the end of its block. `None` if that block has been dropped.
    pub(super) fn read(&self, from: u64) -> Option<Vec<String>> {
        let rest = |start: u64, text: &str| {
            let skipped = usize::try_from(from - start).ok()?;
            Some(text.lines().skip(skipped).map(str::to_owned).collect())
        };
        if from >= self.tail_start {
            return rest(self.tail_start, &self.tail);
        }
        let after = self.blocks.partition_point(|block| block.start <= from);
        let index = after.checked_sub(1)?;
        let block = self.blocks.get(index)?;
        let offset: usize = self.blocks.range(..index).map(|block| block.bytes).sum();
        let bytes = self.compressed.range(offset..offset + block.bytes);
        let bytes: Vec<_> = bytes.copied().collect();
        let text = io::read_to_string(DeflateDecoder::new(bytes.as_slice())).ok()?;
        rest(block.start, &text)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = String> {
        let starts = self.blocks.iter().map(|block| block.start);
        starts.chain([self.tail_start]).filter_map(|start| self.read(start)).flatten()
    }
}

fn compress(text: &str) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    DeflateEncoder::new(text.as_bytes(), LEVEL).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 132 of them fill a block.
    fn line(index: u64) -> String {
        format!("{index:>999}")
    }

    fn filled(mut lines: Lines, count: u64) -> Lines {
        (0..count).for_each(|index| lines.push(&line(index)));
        lines
    }

    #[test]
    fn lines_keep_their_indexes_when_older_ones_are_dropped() {
        let all = filled(Lines::default(), 400);
        assert!(all.iter().eq((0..400).map(line)));
        let lines = filled(Lines::with_limit(all.compressed.len() - 1), 400);
        assert_eq!((lines.start(), lines.read(131)), (132, None));
        for (from, end) in [(132, 264), (263, 264), (264, 396), (397, 400), (400, 400)] {
            assert_eq!(lines.read(from), Some((from..end).map(line).collect()));
        }
    }

    #[test]
    fn a_limited_list_reuses_one_buffer() {
        let lines = filled(Lines::with_limit(10_000), 5_000);
        assert!((1_000..4_800).contains(&lines.start()));
        assert!(lines.iter().eq((lines.start()..5_000).map(line)));
        assert_eq!(lines.compressed.capacity(), 10_000);
    }
}
