//! The bytes of all stored batches, as one queue.
//!
//! An allocation for each batch would leave a gap in the heap when the batch is dropped. Small,
//! long-lived values split such gaps, new batches no longer fit, and the heap grows without end.
//! Blocks are therefore reused and never freed.

use std::collections::VecDeque;
use std::ops::Range;

use orrery_model::base::cast::u64_of;

const BLOCK_BYTES: usize = 64 << 10;

#[derive(Default)]
pub(super) struct Blocks {
    /// All but the last are full.
    used: VecDeque<Vec<u8>>,
    spare: Vec<Vec<u8>>,
    /// The position of the first used block, among all bytes ever pushed.
    start: u64,
    end: u64,
}

impl Blocks {
    /// Appends bytes, and returns their positions.
    pub(super) fn push(&mut self, mut bytes: &[u8]) -> Range<u64> {
        let start = self.end;
        self.end += u64_of(bytes.len());
        while !bytes.is_empty() {
            match self.used.back_mut() {
                Some(last) if last.len() < BLOCK_BYTES => {
                    let (head, rest) = bytes.split_at(bytes.len().min(BLOCK_BYTES - last.len()));
                    last.extend_from_slice(head);
                    bytes = rest;
                }
                _ => {
                    let block = self.spare.pop();
                    self.used.push_back(block.unwrap_or_else(|| Vec::with_capacity(BLOCK_BYTES)));
                }
            }
        }
        start..self.end
    }

    /// Appends the bytes at these positions to `output`. They must not have been released.
    pub(super) fn read(&self, positions: &Range<u64>, output: &mut Vec<u8>) {
        let [mut at, end] = [positions.start, positions.end].map(|position| {
            usize::try_from(position.saturating_sub(self.start)).unwrap_or_default()
        });
        while at < end {
            let (index, offset) = (at / BLOCK_BYTES, at % BLOCK_BYTES);
            let length = (BLOCK_BYTES - offset).min(end - at);
            let block = self.used.get(index);
            let part = block.and_then(|block| block.get(offset..offset + length));
            output.extend_from_slice(part.unwrap_or_default());
            at += length;
        }
    }

    /// Makes the blocks that end at or before a position available again.
    pub(super) fn release_before(&mut self, position: u64) {
        while self.start + u64_of(BLOCK_BYTES) <= position
            && let Some(mut block) = self.used.pop_front()
        {
            self.start += u64_of(BLOCK_BYTES);
            block.clear();
            self.spare.push(block);
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(orrery_testing::random::property(256))]

        #[test]
        fn the_latest_batches_stay_whole_in_a_bounded_number_of_blocks(sizes in prop::collection::vec(prop_oneof![Just(BLOCK_BYTES), 0..2 * BLOCK_BYTES], 1..24)) {
            let (mut blocks, mut kept) = (Blocks::default(), VecDeque::new());
            for (size, first) in sizes.into_iter().zip(0_u8..) {
                let bytes = [first, 1, 2, 3, 4, 5, 6].repeat(size / 7 + 1)[..size].to_vec();
                kept.push_back((blocks.push(&bytes), bytes));
                if kept.len() > 2 {
                    blocks.release_before(kept.pop_front().unwrap().0.end);
                }
                for (positions, bytes) in &kept {
                    let mut read = Vec::new();
                    blocks.read(positions, &mut read);
                    prop_assert!(read == *bytes);
                }
            }
            // Three batches of two blocks each, which need not start at a block's start.
            prop_assert!(blocks.used.len() + blocks.spare.len() <= 7);
        }
    }
}
