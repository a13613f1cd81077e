//! Conversions between integer types. Clippy denies `as` elsewhere in the core.
#![allow(clippy::as_conversions)]

/// Converts a count to `u32`, saturating. The model's limits keep counts far below `u32::MAX`.
#[must_use]
pub fn u32_of(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

/// Converts a count to `u64`. `usize` has at most 64 bits on every supported target.
#[must_use]
pub const fn u64_of(count: usize) -> u64 {
    count as u64
}

/// Converts an index to `usize`, which has at least 32 bits on every supported target.
#[must_use]
pub const fn usize_of(index: u32) -> usize {
    index as usize
}
