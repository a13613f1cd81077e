//! The offsets file of a group, `__consumer_offsets/G.json`, as a coordinator loads it.
//!
//! Source: kaas-rs/kaas 44f5471, offset_store.rs. The file is decoded into offsets, metadata and a
//! fence, all three optional: an object without `offsets`, such as the old plain map
//! `{"t/0":5}`, loads as a group without offsets; an array gives the three by position; unknown
//! fields are dropped; the last value of a duplicate key wins. Keys are not checked:
//! OffsetFetch asks for `topic/partition`, so a key of another form is stored and never found.

mod anomalies;
mod compact;
mod staged;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

pub use self::anomalies::{Anomaly, AnomalyKind};
use self::anomalies::{
    fence_anomaly, has_whitespace, offset_anomalies, shape_anomalies, stray_metadata,
};
pub use self::staged::{PENDING, Pending, Staged};
use crate::base::json::{self, Fields, Json, JsonError, Path, Pos};

/// A decoded offsets file.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct OffsetsFile {
    /// Every key with its offset, sorted by the bytes of the key.
    pub offsets: Vec<Committed>,
    /// Metadata of keys that have no offset, sorted by key: `(key, metadata)`.
    pub stray_metadata: Vec<(String, String)>,
    /// The assignment under which the file was written.
    pub fence: Fence,
    /// Position of the `fence` value, if present.
    pub fence_at: Option<Pos>,
    /// The offsets that transactions have staged.
    pub pending: Option<Box<Pending>>,
    /// Anomalies that do not prevent loading.
    pub anomalies: Vec<Anomaly>,
}

/// A committed offset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committed {
    /// The key verbatim, normally `topic/partition`.
    pub key: String,
    /// The offset.
    pub offset: i64,
    /// Metadata committed with it.
    pub metadata: Option<String>,
    /// Position of the key.
    pub at: Pos,
}

/// A fencing token that identifies an assignment. Ordered by epoch, then version; 0/0 means unset.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Deserialize, Serialize,
)]
#[serde(deny_unknown_fields)]
pub struct Fence {
    /// Controller epoch of the assignment.
    pub controller_epoch: i64,
    /// Version of the assignment.
    pub assignment_version: i64,
}

impl OffsetsFile {
    /// Decodes the text of a file.
    ///
    /// # Errors
    /// Where kaas fails to load the file. kaas swallows that error: the group starts without
    /// offsets and its next commit replaces the file.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        compact::parse(text).map_or_else(|| Self::parse_with_positions(text), Ok)
    }

    fn parse_with_positions(text: &str) -> Result<Self, JsonError> {
        let json = json::parse_skipping(text)?;
        let fields = Fields::of(&json, Path::root(), &FIELDS)?;
        let offsets = |value, path: &Path| map(value, path, json::integer::<i64>);
        let offsets = fields.optional("offsets", offsets)?.unwrap_or_default();
        let metadata = |value, path: &Path| map(value, path, json::string);
        let metadata = fields.optional("metadata", metadata)?.unwrap_or_default();
        let (fence, fence_extra) = fields.optional("fence", fence)?.unwrap_or_default();
        let mut anomalies = shape_anomalies(&json, &fields);
        anomalies.extend(offset_anomalies(&offsets));
        anomalies.extend(stray_metadata(&offsets, &metadata));
        anomalies.extend(fence_anomaly(&json, &fields, &fence_extra, fence, &offsets));
        if has_whitespace(text) {
            anomalies.push(Anomaly::new(
                AnomalyKind::WhiteSpace,
                &Path::root(),
                json.at,
                Vec::new(),
            ));
        }
        let fence_at = fields.get("fence").map(|value| value.at);
        let pending = Pending::of(&json).map(Box::new);
        Ok(Self { fence, fence_at, pending, anomalies, ..Self::of(offsets, metadata) })
    }

    /// Each producer id with what it has staged.
    pub fn staged(&self) -> impl Iterator<Item = (i64, &Staged)> {
        let entries = self.pending.iter().flat_map(|pending| pending.entries.iter().flatten());
        entries.map(|(producer, staged)| (*producer, staged))
    }

    /// Number of distinct keys.
    #[must_use]
    pub fn keys_in_file(&self) -> u32 {
        crate::base::cast::u32_of(self.offsets.len())
    }

    /// Number of offsets that OffsetFetch can return. -1 means "no offset" and is not counted.
    #[must_use]
    pub fn reachable_offsets(&self) -> u32 {
        let found = |committed: &&Committed| committed.offset != -1 && committed.place().is_some();
        crate::base::cast::u32_of(self.offsets.iter().filter(found).count())
    }

    fn of(offsets: PositionedMap<i64>, metadata: PositionedMap<String>) -> Self {
        let mut metadata = metadata.last;
        let committed = offsets.last.into_iter().map(|(key, (offset, at))| Committed {
            metadata: metadata.remove(&key).map(|(text, _)| text),
            offset,
            at,
            key,
        });
        let offsets = committed.collect();
        let stray_metadata = metadata.into_iter().map(|(key, (text, _))| (key, text)).collect();
        Self { offsets, stray_metadata, ..Self::default() }
    }
}

impl Committed {
    /// The topic and partition of the key; `None` if OffsetFetch never looks it up.
    #[must_use]
    pub fn place(&self) -> Option<(&str, i32)> {
        parse_key(&self.key)
    }
}

impl Fence {
    /// Whether the fence differs from 0/0.
    #[must_use]
    pub fn is_set(self) -> bool {
        self != Self::default()
    }
}

/// Splits a `topic/partition` key at its last slash. Returns `None` unless the partition is in
/// canonical form: kaas looks up `beans/7`, never `beans/07`.
#[must_use]
pub fn parse_key(key: &str) -> Option<(&str, i32)> {
    let (topic, digits) = key.rsplit_once('/')?;
    let partition = digits.parse().ok()?;
    let is_canonical = digits == "0" || !digits.trim_start_matches('-').starts_with(['0', '+']);
    is_canonical.then_some((topic, partition))
}

/// Formats a `topic/partition` key.
pub fn key_of(topic: &str, partition: i32) -> String {
    [topic, "/", itoa::Buffer::new().format(partition)].concat()
}

/// Whether Kafka could have this partition. Topic names are non-empty and contain no slash.
pub fn is_valid_partition(topic: &str, partition: i32) -> bool {
    partition >= 0 && !topic.is_empty() && !topic.contains('/')
}

/// A JSON map with key positions. As in serde, the last duplicate wins.
struct PositionedMap<T> {
    /// Key -> value and position of its last occurrence.
    last: BTreeMap<String, (T, Pos)>,
    /// Every member in file order.
    order: Vec<(String, Pos)>,
    path: Path,
}

impl<T> Default for PositionedMap<T> {
    fn default() -> Self {
        Self { last: BTreeMap::new(), order: Vec::new(), path: Path::root() }
    }
}

impl<T> PositionedMap<T> {
    /// Builds an anomaly from the keys for which `pick` returns an item, in file order.
    fn anomaly(
        &self,
        kind: AnomalyKind,
        pick: impl Fn(&str, &T) -> Option<String>,
    ) -> Option<Anomaly> {
        let mut place = None;
        let mut items = Vec::new();
        for (key, at) in &self.order {
            let Some((value, last_at)) = self.last.get(key) else {
                continue;
            };
            if last_at != at {
                continue;
            }
            if let Some(item) = pick(key, value) {
                place = place.or(Some((self.path.member(key), *at)));
                items.push(item);
            }
        }
        place.map(|(path, at)| Anomaly::new(kind, &path, at, items))
    }
}

fn map<T>(
    json: &Json,
    path: &Path,
    read: impl Fn(&Json, &Path) -> Result<T, JsonError>,
) -> Result<PositionedMap<T>, JsonError> {
    let Some(members) = json.as_object() else {
        return Err(json::not_an_object(json, path));
    };
    let mut entries = PositionedMap {
        last: BTreeMap::new(),
        order: Vec::with_capacity(members.len()),
        path: path.clone(),
    };
    for member in members {
        let value = read(&member.value, &path.member(&member.key))?;
        entries.last.insert(member.key.clone(), (value, member.at));
        entries.order.push((member.key.clone(), member.at));
    }
    Ok(entries)
}

/// Decodes the fence and also returns its unknown fields.
fn fence(json: &Json, path: &Path) -> Result<(Fence, Vec<(String, Json)>), JsonError> {
    let mut fields = Fields::of(json, path.clone(), &FENCE_FIELDS)?;
    let number = |name| fields.optional(name, json::integer);
    let fence = Fence {
        controller_epoch: number("controller_epoch")?.unwrap_or_default(),
        assignment_version: number("assignment_version")?.unwrap_or_default(),
    };
    Ok((fence, std::mem::take(&mut fields.extra)))
}

const FIELDS: [&str; 3] = ["offsets", "metadata", "fence"];
const FENCE_FIELDS: [&str; 2] = ["controller_epoch", "assignment_version"];
/// JavaScript's `Number.MAX_SAFE_INTEGER`.
const MAX_SAFE_INTEGER: i64 = 9_007_199_254_740_991;

#[cfg(test)]
mod tests {
    use super::*;

    fn loads(text: &str) -> Option<(u32, u32)> {
        let file = OffsetsFile::parse(text).ok()?;
        Some((file.keys_in_file(), file.reachable_offsets()))
    }

    #[test]
    fn files_load_as_kaas_loads_them() {
        let cases = [
            (r#"{"offsets":{"t/0":1,"t/1":2}}"#, Some((2, 2))),
            (r#"{"t/0":5}"#, Some((0, 0))),
            ("{}", Some((0, 0))),
            ("[]", Some((0, 0))),
            (r#"[{"t/0":21}]"#, Some((1, 1))),
            (r#"[{"t/0":21},{"t/0":"m"},[3,4]]"#, Some((1, 1))),
            (r#"[{"t/0":21},{},{},0]"#, None),
            (r#"{"offsets":{"t/0":1,"t/0":2}}"#, Some((1, 1))),
            (r#"{"offsets":{"t/0":1},"offsets":{}}"#, None),
            (
                r#"{"offsets":{"t":1,"t/x":2,"t/-1":3,"t/raw/1":4,"/0":5,"t/0/":6,"t/07":7,"t/+1":8}}"#,
                Some((8, 3)),
            ),
            (r#"{"offsets":{"t/0":-1,"t/1":-5}}"#, Some((2, 1))),
            (r#"{"offsets":{"t/0":9223372036854775808}}"#, None),
            (r#"{"offsets":{"t/0":12.5}}"#, None),
            (r#"{"offsets":{"t/0":"12"}}"#, None),
            (r#"{"offsets":{"t/0":-0}}"#, None),
            (r#"{"offsets":[["t/0",1]]}"#, None),
            (r#"{"offsets":null}"#, None),
            (r#"{"offsets":{},"metadata":{"t/0":1}}"#, None),
            (r#"{"offsets":{},"fence":{"controller_epoch":"1"}}"#, None),
            (r#"{"offsets":{},"fence":null}"#, None),
            (r#"{"offsets":{},"x":[1e400]}"#, Some((0, 0))),
            ("null", None),
            ("", None),
            ("\u{feff}{}", None),
            (r#"["t/0",17]"#, None),
        ];
        for (text, expected) in cases {
            assert_eq!(loads(text), expected, "{text}");
        }
    }

    #[test]
    fn keeps_64_bit_offsets_and_attaches_metadata() {
        let text = r#"{"offsets":{"b/0":9223372036854775807,"a/1":-9223372036854775808},"metadata":{"b/0":"m","b/2":"alone"},"fence":{"controller_epoch":31,"assignment_version":2040}}"#;
        let file = OffsetsFile::parse(text).unwrap();
        let committed = |key: &str, offset, metadata: Option<&str>, column| Committed {
            at: Pos { line: 1, column },
            key: key.to_owned(),
            offset,
            metadata: metadata.map(str::to_owned),
        };
        assert_eq!(
            file.offsets,
            [committed("a/1", i64::MIN, None, 39), committed("b/0", i64::MAX, Some("m"), 13)]
        );
        assert_eq!(file.offsets[0].place(), Some(("a", 1)));
        assert_eq!(file.stray_metadata, [("b/2".to_owned(), "alone".to_owned())]);
        assert_eq!(file.fence, Fence { controller_epoch: 31, assignment_version: 2040 });
    }

    #[test]
    fn anomalies_report_the_first_position_and_all_keys() {
        let cases = [
            (
                r#"{"t/0":881,"t/1":902}"#,
                vec![(AnomalyKind::OldShape, r#"$["t/0"]"#, 2, "t/0=881 t/1=902")],
            ),
            ("{}", vec![(AnomalyKind::NoOffsets, "$", 1, "")]),
            ("[]", vec![(AnomalyKind::NoOffsets, "$", 1, "")]),
            (r#"[{"t/0":21}]"#, vec![(AnomalyKind::ByPosition, "$", 1, "")]),
            (r#"{"offsets":{"t/0":1}}"#, vec![(AnomalyKind::NoFence, "$", 1, "")]),
            (
                r#"{"offsets":{"t/0":1},"fence":{"controllerEpoch":3,"assignmentVersion":4}}"#,
                vec![(AnomalyKind::CamelFence, "$.fence", 30, "controllerEpoch assignmentVersion")],
            ),
            (
                r#"{"offsets":{"t/0":1,"t/1":-5,"t/0":2},"x":1,"fence":{"controller_epoch":1}}"#,
                vec![
                    (AnomalyKind::UnknownField, "$.x", 39, "x"),
                    (AnomalyKind::Negative, r#"$.offsets["t/1"]"#, 21, "t/1=-5"),
                    (AnomalyKind::DuplicateKey, r#"$.offsets["t/0"]"#, 13, "t/0=2"),
                ],
            ),
            (
                r#"{"offsets":{"t/07":9007199254740993,"/0":1},"metadata":{"a b":""},"fence":[1]} "#,
                vec![
                    (
                        AnomalyKind::Beyond53Bits,
                        r#"$.offsets["t/07"]"#,
                        13,
                        "t/07=9007199254740993",
                    ),
                    (AnomalyKind::Unreachable, r#"$.offsets["t/07"]"#, 13, "t/07"),
                    (AnomalyKind::UnlikelyKey, r#"$.offsets["/0"]"#, 37, "/0"),
                    (AnomalyKind::StrayMetadata, r#"$.metadata["a b"]"#, 57, "a b"),
                    (AnomalyKind::WhiteSpace, "$", 1, ""),
                ],
            ),
        ];
        for (text, expected) in cases {
            let anomalies = OffsetsFile::parse(text).unwrap().anomalies;
            let found: Vec<_> = anomalies
                .iter()
                .map(|anomaly| {
                    (
                        anomaly.kind,
                        anomaly.path.as_str(),
                        anomaly.at.column,
                        anomaly.items.join(" "),
                    )
                })
                .collect();
            let expected: Vec<_> = expected
                .into_iter()
                .map(|(kind, path, column, items)| (kind, path, column, items.to_owned()))
                .collect();
            assert_eq!(found, expected, "{text}");
        }
    }
}
