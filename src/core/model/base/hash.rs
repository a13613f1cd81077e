//! The hash functions used for group placement, bit-compatible with Kafka and kaas.

use std::hash::Hasher;

pub(crate) mod bulk;

pub use bulk::{FNV_BASIS, FNV_PRIME, fnv1a_32};
use twox_hash::XxHash64;

/// Java's `String.hashCode`: signed 32 bit, over UTF-16 code units.
#[must_use]
pub fn java_hash_code(text: &str) -> i32 {
    text.encode_utf16()
        .fold(0, |hash: i32, unit| hash.wrapping_mul(31).wrapping_add(i32::from(unit)))
}

/// XXH64 with seed 0.
#[must_use]
pub fn xxh64(bytes: &[u8]) -> u64 {
    XxHash64::oneshot(0, bytes)
}

/// XXH64 (seed 0) of the group id, one zero byte and the broker id: the weight of a broker for a
/// group under the rule `firstEntry: rendezvous`. Nothing is allocated.
#[must_use]
pub fn rendezvous_weight(group: &str, broker: &str) -> u64 {
    let mut hasher = XxHash64::with_seed(0);
    hasher.write(group.as_bytes());
    hasher.write(&[0]);
    hasher.write(broker.as_bytes());
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn java_counts_utf16_units_and_wraps() {
        assert_eq!(java_hash_code(""), 0);
        assert_eq!(java_hash_code("hello"), 99_162_322);
        assert_eq!(java_hash_code("polygenelubricants"), i32::MIN);
        assert_eq!(java_hash_code("\u{1f600}"), 0xd83d * 31 + 0xde00);
    }

    #[test]
    fn a_weight_is_the_hash_of_the_joined_bytes() {
        assert_eq!(xxh64(b""), 0xef46_db37_51d8_e999);
        for group in ["", "g", "a rather long group id that fills more than one block of the hash"]
        {
            assert_eq!(
                rendezvous_weight(group, "kaas-0"),
                xxh64(format!("{group}\0kaas-0").as_bytes())
            );
        }
    }
}
