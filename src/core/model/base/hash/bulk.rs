//! FNV-1a 32 and the loops that route millions of group ids.
//!
//! These are written by hand because the `fnv` crate has only the 64-bit variant, and because a
//! `Hasher` processes one id at a time. Each FNV step depends on the previous multiplication, so
//! interleaving four ids keeps the CPU busy. `benches/ratios.rs` measures these loops.

use std::num::NonZeroU32;

/// Appends the [`fnv1a_32`] hash of each line. The final line feed is optional.
#[inline(never)]
pub fn hash_lines(bytes: &[u8], hashes: &mut Vec<u32>) {
    let mut rest = bytes;
    let ids = std::iter::from_fn(|| {
        if rest.is_empty() {
            return None;
        }
        let (id, after) = rest.split_at_checked(line_end(rest))?;
        rest = after.get(1..).unwrap_or_default();
        Some(id)
    });
    hash_each(ids, |hash, _| hashes.push(hash));
}

/// Replaces each hash with `table[hash % divisor]`, or with `beyond` if that is out of bounds.
#[inline(never)]
pub fn look_up(hashes: &mut [u32], divisor: NonZeroU32, table: &[u32], beyond: u32) {
    for hash in hashes {
        let value = usize::try_from(*hash % divisor).ok().and_then(|slot| table.get(slot));
        *hash = value.copied().unwrap_or(beyond);
    }
}

/// Calls `each` with the [`fnv1a_32`] hash of each id, in order.
#[inline]
pub fn hash_each<Id: AsRef<[u8]> + Copy>(
    ids: impl Iterator<Item = Id>,
    mut each: impl FnMut(u32, Id),
) {
    let mut ids = ids.fuse();
    loop {
        let four = [ids.next(), ids.next(), ids.next(), ids.next()];
        let [Some(a), Some(b), Some(c), Some(d)] = four else {
            four.into_iter().flatten().for_each(|id| each(fnv1a_32(id.as_ref()), id));
            return;
        };
        let hashes = fnv1a_32_four([a.as_ref(), b.as_ref(), c.as_ref(), d.as_ref()]);
        hashes.into_iter().zip([a, b, c, d]).for_each(|(hash, id)| each(hash, id));
    }
}

/// 32-bit FNV-1a, which kaas applies to the UTF-8 bytes of an id for routing.
///
/// Source: kaas-rs/kaas 44f5471, `group_hash.rs`.
#[must_use]
#[inline]
pub fn fnv1a_32(bytes: &[u8]) -> u32 {
    bytes.iter().fold(FNV_BASIS, fnv1a_32_step)
}

/// Hashes four ids, interleaved up to the length of the shortest.
#[inline]
fn fnv1a_32_four(ids: [&[u8]; 4]) -> [u32; 4] {
    let shortest = ids.iter().map(|id| id.len()).min().unwrap_or(0);
    let cut = ids.map(|id| id.split_at_checked(shortest).unwrap_or((id, &[])));
    let [(a, _), (b, _), (c, _), (d, _)] = cut;
    let [mut hash_a, mut hash_b, mut hash_c, mut hash_d] = [FNV_BASIS; 4];
    for (((a, b), c), d) in a.iter().zip(b).zip(c).zip(d) {
        hash_a = fnv1a_32_step(hash_a, a);
        hash_b = fnv1a_32_step(hash_b, b);
        hash_c = fnv1a_32_step(hash_c, c);
        hash_d = fnv1a_32_step(hash_d, d);
    }
    let [(_, a), (_, b), (_, c), (_, d)] = cut;
    [(hash_a, a), (hash_b, b), (hash_c, c), (hash_d, d)]
        .map(|(hash, rest)| rest.iter().fold(hash, fnv1a_32_step))
}

/// Returns the index of the first line feed, or the length. Scans eight bytes at a time.
#[must_use]
#[inline]
pub fn line_end(bytes: &[u8]) -> usize {
    const ONES: u64 = 0x0101_0101_0101_0101;
    const HIGH: u64 = 0x8080_8080_8080_8080;
    let (words, rest) = bytes.as_chunks::<8>();
    let mut at = 0_usize;
    for word in words {
        // The XOR turns line feeds into zero bytes; the lowest set bit of `zeros` marks the first.
        let word = u64::from_le_bytes(*word) ^ (ONES * 0x0a);
        let zeros = word.wrapping_sub(ONES) & !word & HIGH;
        if zeros != 0 {
            let index = usize::from(u8::try_from(zeros.trailing_zeros() / 8).unwrap_or(8));
            return at.saturating_add(index);
        }
        at = at.saturating_add(8);
    }
    let tail = rest.iter().position(|&byte| byte == b'\n').unwrap_or(rest.len());
    at.saturating_add(tail)
}

#[inline]
fn fnv1a_32_step(hash: u32, byte: &u8) -> u32 {
    (hash ^ u32::from(*byte)).wrapping_mul(FNV_PRIME)
}

/// Offset basis of FNV-1a 32: the hash of the empty id.
pub const FNV_BASIS: u32 = 0x811c_9dc5;
/// Prime of FNV-1a 32.
pub const FNV_PRIME: u32 = 0x0100_0193;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fnv1a_32_matches_the_reference_values() {
        assert_eq!(fnv1a_32(b""), 0x811c_9dc5);
        assert_eq!(fnv1a_32(b"a"), 0xe40c_292c);
        assert_eq!(fnv1a_32(b"foobar"), 0xbf9c_f968);
    }

    #[test]
    fn interleaved_hashing_matches_sequential_hashing() {
        let ids = ["", "a", "foobar", "caf\u{e9} and more", "group-1", "group-10", "group-100"];
        for four in ids.windows(4) {
            let four: [&[u8]; 4] = std::array::from_fn(|n| four[n].as_bytes());
            assert_eq!(fnv1a_32_four(four), four.map(fnv1a_32));
        }
    }
}
