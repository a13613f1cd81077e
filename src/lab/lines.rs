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
    /// The index of each block's first line, and its compressed text.
    blocks: VecDeque<(u64, Box<[u8]>)>,
    compressed_bytes: usize,
    /// The lines after the last block, each with its line break.
    tail: String,
    tail_start: u64,
    end: u64,
}

impl Lines {
    /// The index of the oldest line that is kept.
    pub(super) fn start(&self) -> u64 {
        self.blocks
            .front()
            .map_or(self.tail_start, |(start, _)| *start)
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
            self.compressed_bytes += block.len();
            self.blocks
                .push_back((mem::replace(&mut self.tail_start, self.end), block));
            self.tail.clear();
        }
    }

    /// Drops the oldest blocks until the rest fit.
    pub(super) fn limit_to(&mut self, compressed_bytes: usize) {
        while self.compressed_bytes > compressed_bytes
            && let Some((_, block)) = self.blocks.pop_front()
        {
            self.compressed_bytes -= block.len();
        }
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
        let after = self.blocks.partition_point(|(start, _)| *start <= from);
        let (start, block) = self.blocks.get(after.checked_sub(1)?)?;
        rest(
            *start,
            &io::read_to_string(DeflateDecoder::new(&**block)).ok()?,
        )
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = String> {
        let starts = self.blocks.iter().map(|(start, _)| *start);
        starts
            .chain([self.tail_start])
            .filter_map(|start| self.read(start))
            .flatten()
    }
}

fn compress(text: &str) -> io::Result<Box<[u8]>> {
    let mut bytes = Vec::new();
    DeflateEncoder::new(text.as_bytes(), LEVEL).read_to_end(&mut bytes)?;
    Ok(bytes.as_slice().into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_keep_their_indexes_when_older_ones_are_dropped() {
        let line = |index: u64| format!("{index:>999}");
        let mut lines = Lines::default();
        (0..400).for_each(|index| lines.push(&line(index)));
        assert!(lines.iter().eq((0..400).map(line)));
        lines.limit_to(lines.compressed_bytes - 1);
        assert_eq!((lines.start(), lines.read(131)), (132, None));
        for (from, end) in [(132, 264), (263, 264), (264, 396), (397, 400), (400, 400)] {
            assert_eq!(lines.read(from), Some((from..end).map(line).collect()));
        }
    }
}
