//! The fast path for offsets files as brokers write them: compact ASCII with well-formed keys.
//!
//! A volume has one file per group, so these are decoded by serde without building a JSON tree.
//! Anything else goes to the position-keeping parser, which locates errors and anomalies.

use std::fmt;
use std::marker::PhantomData;

use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, Visitor};

use super::{
    Anomaly, AnomalyKind, Committed, Fence, MAX_SAFE_INTEGER, OffsetsFile, has_whitespace,
    is_valid_partition, parse_key,
};
use crate::base::cast::u32_of;
use crate::base::json::{Path, Pos};
use crate::base::limits::VOLUME_FILE_VALUES_MAX;

/// Returns `None` if the text, valid or not, needs the full parser.
pub(super) fn parse(text: &str) -> Option<OffsetsFile> {
    if !is_compact_object(text) || has_too_many_values(text) {
        return None;
    }
    let stored: StoredFile<'_> = serde_json::from_str(text).ok()?;
    let mut offsets = Vec::with_capacity(stored.offsets.0.len());
    for (key, offset) in stored.offsets.0 {
        let (topic, partition) = parse_key(key)?;
        if !is_valid_partition(topic, partition) || !(0..=MAX_SAFE_INTEGER).contains(&offset) {
            return None;
        }
        // The key borrows from `text`, and its opening quote is the byte before it.
        let at = position(key.as_ptr().addr() - text.as_ptr().addr() - 1);
        offsets.push(Committed { key: key.to_owned(), offset, metadata: None, at });
    }
    offsets.sort_unstable_by(|left, right| left.key.cmp(&right.key));
    let has_duplicates = !offsets.is_sorted_by(|left, right| left.key < right.key);
    if offsets.is_empty() || has_duplicates {
        return None;
    }
    for (key, metadata) in stored.metadata.0 {
        let index = offsets.binary_search_by(|committed| committed.key.as_str().cmp(key));
        offsets.get_mut(index.ok()?)?.metadata = Some(metadata.to_owned());
    }
    let mut file = OffsetsFile {
        offsets,
        fence: stored.fence,
        // Only the field can match: every map key contains a slash, and no string has an escape.
        fence_at: text.rfind(FENCE_KEY).map(|at| position(at + FENCE_KEY.len())),
        ..OffsetsFile::default()
    };
    if !file.fence.is_set() {
        file.anomalies.push(Anomaly::new(
            AnomalyKind::NoFence,
            &Path::root(),
            position(0),
            Vec::new(),
        ));
    }
    Some(file)
}

/// Whether the text may exceed the limit that the full parser enforces.
fn has_too_many_values(text: &str) -> bool {
    u32_of(text.len()) > VOLUME_FILE_VALUES_MAX
        && u32_of(text.matches(':').count()) >= VOLUME_FILE_VALUES_MAX
}

/// Whether the text is an object on one line of ASCII, without escapes or padding.
fn is_compact_object(text: &str) -> bool {
    text.starts_with('{') && text.is_ascii() && !text.contains('\\') && !has_whitespace(text)
}

/// The position of a byte offset in one line of ASCII.
fn position(offset: usize) -> Pos {
    Pos { line: 1, column: u32_of(offset + 1) }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredFile<'a> {
    #[serde(borrow)]
    offsets: Pairs<'a, i64>,
    #[serde(borrow, default)]
    metadata: Pairs<'a, &'a str>,
    #[serde(default)]
    fence: Fence,
}

/// The members of a JSON object. Unlike a map, it keeps duplicate keys.
#[derive(Default)]
struct Pairs<'a, T>(Vec<(&'a str, T)>);

impl<'de: 'a, 'a, T: Deserialize<'de>> Deserialize<'de> for Pairs<'a, T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(PairsVisitor(PhantomData))
    }
}

struct PairsVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for PairsVisitor<T> {
    type Value = Pairs<'de, T>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut pairs = Vec::new();
        while let Some(pair) = map.next_entry()? {
            pairs.push(pair);
        }
        Ok(Pairs(pairs))
    }
}

const FENCE_KEY: &str = "\"fence\":";

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn broker_output_takes_the_fast_path() {
        let texts = [
            r#"{"offsets":{"t/0":1}}"#,
            r#"{"offsets":{"t/1":1,"t/0":2},"fence":{"controller_epoch":3,"assignment_version":4}}"#,
            r#"{"offsets":{"t/0":0},"metadata":{"t/0":"host a"},"fence":{"controller_epoch":0,"assignment_version":4}}"#,
        ];
        for text in texts {
            assert_eq!(parse(text), OffsetsFile::parse_with_positions(text).ok(), "{text}");
            assert!(parse(text).is_some(), "{text}");
        }
    }

    #[test]
    fn unusual_spellings_agree_with_the_full_parser() {
        let texts = [
            r#"{"fence":[1,2],"offsets":{"t/0":1}}"#,
            r#"{"offsets":{"t/0":1},"fence":[0,0]}"#,
            r#"{"offsets":{"t/0":1},"fence":null}"#,
            r#"{"offsets":{"t/0":1},"fen\u0063e":[1,2]}"#,
            r#"{"offsets":{"t/0":1},"metadata":{"t/0":"a","t/0":"fence"}}"#,
            r#"{"offsets":{"t/0":1},"metadata":{"fence":""}}"#,
            r#"{"offsets":{"t/0":1,"t/0":2}}"#,
            r#"{"offsets":{"t/0":-0}}"#,
            r#"{"offsets": {"t/0":1}}"#,
            r#"[{"t/0":1}]"#,
        ];
        for text in texts {
            assert_eq!(OffsetsFile::parse(text), OffsetsFile::parse_with_positions(text), "{text}");
        }
    }

    /// Texts close to broker output, with some parts invalid, missing or duplicated.
    fn text() -> impl Strategy<Value = String> {
        let pattern = |text: String| prop::string::string_regex(&text).unwrap();
        let key = r#""(t|u|é|a/b|\\\\|)/?(0|1|12|07|-1|\+1)""#;
        let number = "0|7|-1|-0|01|1\\.5|9007199254740991|9007199254740992|99999999999999999999";
        let offsets = prop::collection::vec(pattern(format!("{key}:({number})")), 0..4);
        let metadata = prop::collection::vec(pattern(format!(r#"{key}:(""|"m"|"\\n"|1)"#)), 0..3);
        let fence = format!(
            r#"(,"fence":\{{"controller_epoch":({number}),"assignment_version":({number})\}})?"#
        );
        let end = r"\}|\}|\}|\} |,\}|";
        (offsets, prop::option::of(metadata), pattern(fence), end).prop_map(
            |(offsets, metadata, fence, end)| {
                let metadata = metadata.map(|all| format!(",\"metadata\":{{{}}}", all.join(",")));
                let metadata = metadata.unwrap_or_default();
                format!("{{\"offsets\":{{{}}}{metadata}{fence}{end}", offsets.join(","))
            },
        )
    }

    proptest! {
        #![proptest_config(orrery_testing::random::property(4_000))]
        #[test]
        fn fast_path_agrees_with_the_full_parser(text in text()) {
            if let Some(file) = parse(&text) {
                prop_assert_eq!(Ok(file), OffsetsFile::parse_with_positions(&text));
            }
        }
    }
}
