//! The loops that run over millions of ids, and what they are made of.
//!
//! A crate of its own because what ships is built for size, and a profile can except only whole crates from that.
//! The loops must stay functions that are compiled here, neither generic nor inlined, or their callers decide again.

use std::num::NonZeroU32;

/// Appends [`fnv1a_32`] of each id of bytes in which a line feed ends each id; the last one may be left out.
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

/// Replaces each hash by the value of the table at hash mod divisor, or by `beyond` where the table has ended.
#[inline(never)]
pub fn look_up(hashes: &mut [u32], divisor: NonZeroU32, table: &[u32], beyond: u32) {
    for hash in hashes {
        let value = usize::try_from(*hash % divisor)
            .ok()
            .and_then(|slot| table.get(slot));
        *hash = value.copied().unwrap_or(beyond);
    }
}

/// Hands on [`fnv1a_32`] of each id, in order.
#[inline]
pub fn hash_each<Id: AsRef<[u8]> + Copy>(
    ids: impl Iterator<Item = Id>,
    mut each: impl FnMut(u32, Id),
) {
    let mut ids = ids.fuse();
    loop {
        let four = [ids.next(), ids.next(), ids.next(), ids.next()];
        let [Some(a), Some(b), Some(c), Some(d)] = four else {
            four.into_iter()
                .flatten()
                .for_each(|id| each(fnv1a_32(id.as_ref()), id));
            return;
        };
        let hashes = fnv1a_32_four([a.as_ref(), b.as_ref(), c.as_ref(), d.as_ref()]);
        hashes
            .into_iter()
            .zip([a, b, c, d])
            .for_each(|(hash, id)| each(hash, id));
    }
}

/// FNV-1a, 32 bit: the hash of kaas' routing, over the UTF-8 bytes of the id.
///
/// Six lines of our own because the crate `fnv` is FNV-1a **64**.
/// Source: kaas-rs/kaas 44f5471, `group_hash.rs`.
#[must_use]
#[inline]
pub fn fnv1a_32(bytes: &[u8]) -> u32 {
    bytes.iter().fold(FNV_BASIS, fnv1a_32_step)
}

/// [`fnv1a_32`] of four ids side by side: each byte of a hash waits for the one before it, and
/// four chains make use of the time that one would wait.
#[inline]
fn fnv1a_32_four(ids: [&[u8]; 4]) -> [u32; 4] {
    let together = ids.iter().map(|id| id.len()).min().unwrap_or(0);
    let cut = ids.map(|id| id.split_at_checked(together).unwrap_or((id, &[])));
    let [(a, _), (b, _), (c, _), (d, _)] = cut;
    let [mut of_a, mut of_b, mut of_c, mut of_d] = [FNV_BASIS; 4];
    for (((a, b), c), d) in a.iter().zip(b).zip(c).zip(d) {
        of_a = fnv1a_32_step(of_a, a);
        of_b = fnv1a_32_step(of_b, b);
        of_c = fnv1a_32_step(of_c, c);
        of_d = fnv1a_32_step(of_d, d);
    }
    let [(_, a), (_, b), (_, c), (_, d)] = cut;
    [(of_a, a), (of_b, b), (of_c, c), (of_d, d)]
        .map(|(hash, rest)| rest.iter().fold(hash, fnv1a_32_step))
}

/// Index of the first line feed, or the length: looks at eight bytes at a time.
#[must_use]
#[inline]
pub fn line_end(bytes: &[u8]) -> usize {
    const ONES: u64 = 0x0101_0101_0101_0101;
    const HIGH: u64 = 0x8080_8080_8080_8080;
    let (words, rest) = bytes.as_chunks::<8>();
    let mut at = 0_usize;
    for word in words {
        // Zero bytes where a line feed was; the lowest high bit marks the first of them exactly.
        let word = u64::from_le_bytes(*word) ^ (ONES * 0x0a);
        let zeros = word.wrapping_sub(ONES) & !word & HIGH;
        if zeros != 0 {
            let index = usize::from(u8::try_from(zeros.trailing_zeros() / 8).unwrap_or(8));
            return at.saturating_add(index);
        }
        at = at.saturating_add(8);
    }
    let tail = rest
        .iter()
        .position(|&byte| byte == b'\n')
        .unwrap_or(rest.len());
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
    fn fnv_is_the_32_bit_one_over_bytes() {
        assert_eq!(fnv1a_32(b""), 0x811c_9dc5);
        assert_eq!(fnv1a_32(b"a"), 0xe40c_292c);
        assert_eq!(fnv1a_32(b"foobar"), 0xbf9c_f968);
    }

    #[test]
    fn four_at_a_time_are_hashed_as_one_by_one() {
        let ids = [
            "",
            "a",
            "foobar",
            "caf\u{e9} and more",
            "group-1",
            "group-10",
            "group-100",
        ];
        for four in ids.windows(4) {
            let four: [&[u8]; 4] = std::array::from_fn(|n| four[n].as_bytes());
            assert_eq!(fnv1a_32_four(four), four.map(fnv1a_32));
        }
    }
}
