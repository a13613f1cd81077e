//! Detects unusual content in offsets files that kaas loads without error.

use super::{
    FIELDS, Fence, MAX_SAFE_INTEGER, PENDING, PositionedMap, is_valid_partition, parse_key,
};
use crate::base::json::{Fields, Json, Kind, Path, Pos};

/// Something unusual in a file that loads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// The type of anomaly.
    pub kind: AnomalyKind,
    /// JSON path of the first occurrence.
    pub path: String,
    /// Position of the first occurrence.
    pub at: Pos,
    /// The affected keys in file order, as `key=value` where the value matters.
    pub items: Vec<String>,
}

/// Types of [`Anomaly`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnomalyKind {
    /// The flat map that old releases wrote. Current kaas loads no offsets from it.
    OldShape,
    /// An array, whose elements are read as the fields in order.
    ByPosition,
    /// The `offsets` field is missing.
    NoOffsets,
    /// Offsets without a fence, which any broker may overwrite.
    NoFence,
    /// A fence with camelCase field names, which kaas ignores.
    CamelFence,
    /// Metadata of a key without an offset.
    StrayMetadata,
    /// Offsets below zero.
    Negative,
    /// Offsets beyond 2^53, which JavaScript numbers round.
    Beyond53Bits,
    /// Keys that no OffsetFetch asks for.
    Unreachable,
    /// Keys with an invalid topic name or a negative partition.
    UnlikelyKey,
    /// Duplicate keys.
    DuplicateKey,
    /// Fields that are ignored, and lost with the next write.
    UnknownField,
    /// Whitespace between tokens, which brokers never write.
    WhiteSpace,
}

impl Anomaly {
    pub(super) fn new(kind: AnomalyKind, path: &Path, at: Pos, items: Vec<String>) -> Self {
        Self { kind, path: path.to_string(), at, items }
    }
}

pub(super) fn shape_anomalies(json: &Json, fields: &Fields<'_>) -> Vec<Anomaly> {
    let mut anomalies = Vec::new();
    let root = Path::root();
    let members = json.as_object().unwrap_or_default();
    let is_offset =
        |name: &str, value: &Json| name.contains('/') && value.as_integer::<i64>().is_some();
    let (old, unknown): (Vec<_>, Vec<_>) = members
        .iter()
        .filter(|member| !FIELDS.contains(&member.key.as_str()) && member.key != PENDING)
        .partition(|member| {
            fields.get("offsets").is_none() && is_offset(&member.key, &member.value)
        });
    if let Some(first) = old.first() {
        let items = old.iter().map(|member| format!("{}={}", member.key, member.value.to_text()));
        let path = root.member(&first.key);
        anomalies.push(Anomaly::new(AnomalyKind::OldShape, &path, first.at, items.collect()));
    }
    if matches!(&json.kind, Kind::Array(elements) if !elements.is_empty()) {
        anomalies.push(Anomaly::new(AnomalyKind::ByPosition, &root, json.at, Vec::new()));
    } else if old.is_empty() && fields.get("offsets").is_none() {
        anomalies.push(Anomaly::new(AnomalyKind::NoOffsets, &root, json.at, Vec::new()));
    }
    if let Some(first) = unknown.first() {
        let items = unknown.iter().map(|member| member.key.clone()).collect();
        let path = root.member(&first.key);
        anomalies.push(Anomaly::new(AnomalyKind::UnknownField, &path, first.at, items));
    }
    anomalies
}

pub(super) fn offset_anomalies(offsets: &PositionedMap<i64>) -> Vec<Anomaly> {
    let named = |key: &str, offset: &i64| Some(format!("{key}={offset}"));
    let negative = |key: &str, offset: &i64| (*offset < 0).then(|| named(key, offset)).flatten();
    let beyond = |key: &str, offset: &i64| {
        (*offset > MAX_SAFE_INTEGER || *offset < -MAX_SAFE_INTEGER)
            .then(|| named(key, offset))
            .flatten()
    };
    let unreachable = |key: &str, _: &i64| parse_key(key).is_none().then(|| key.to_owned());
    let unlikely = |key: &str, _: &i64| {
        let (topic, partition) = parse_key(key)?;
        (!is_valid_partition(topic, partition)).then(|| key.to_owned())
    };
    let found = [
        offsets.anomaly(AnomalyKind::Negative, negative),
        offsets.anomaly(AnomalyKind::Beyond53Bits, beyond),
        offsets.anomaly(AnomalyKind::Unreachable, unreachable),
        offsets.anomaly(AnomalyKind::UnlikelyKey, unlikely),
        duplicates(offsets),
    ];
    found.into_iter().flatten().collect()
}

/// Reports duplicate keys at the first occurrence that is overridden.
fn duplicates(offsets: &PositionedMap<i64>) -> Option<Anomaly> {
    let mut place = None;
    let mut items = Vec::new();
    for (key, at) in &offsets.order {
        match offsets.last.get(key) {
            Some((offset, last_at)) if last_at != at => {
                place = place.or(Some((offsets.path.member(key), *at)));
                items.push(format!("{key}={offset}"));
            }
            _ => {}
        }
    }
    items.dedup();
    place.map(|(path, at)| Anomaly::new(AnomalyKind::DuplicateKey, &path, at, items))
}

pub(super) fn stray_metadata(
    offsets: &PositionedMap<i64>,
    metadata: &PositionedMap<String>,
) -> Option<Anomaly> {
    metadata.anomaly(AnomalyKind::StrayMetadata, |key, _| {
        (!offsets.last.contains_key(key)).then(|| key.to_owned())
    })
}

pub(super) fn fence_anomaly(
    json: &Json,
    fields: &Fields<'_>,
    extra: &[(String, Json)],
    fence: Fence,
    offsets: &PositionedMap<i64>,
) -> Option<Anomaly> {
    let camel = extra.iter().any(|(name, _)| CAMEL_FENCE_FIELDS.contains(&name.as_str()));
    if camel && let Some(value) = fields.get("fence") {
        let items = extra.iter().map(|(name, _)| name.clone()).collect();
        return Some(Anomaly::new(
            AnomalyKind::CamelFence,
            &fields.path_of("fence"),
            value.at,
            items,
        ));
    }
    // A file without offsets needs no fence, and the array form is already reported.
    let unprotected = !fence.is_set() && !offsets.last.is_empty() && json.as_object().is_some();
    unprotected.then(|| Anomaly::new(AnomalyKind::NoFence, &Path::root(), json.at, Vec::new()))
}

/// Whether the text has whitespace outside strings.
pub(super) fn has_whitespace(text: &str) -> bool {
    let (mut inside, mut escaped) = (false, false);
    for byte in text.bytes() {
        match byte {
            _ if escaped => escaped = false,
            b'\\' if inside => escaped = true,
            b'"' => inside = !inside,
            b' ' | b'\n' | b'\r' | b'\t' if !inside => return true,
            _ => {}
        }
    }
    false
}

const CAMEL_FENCE_FIELDS: [&str; 2] = ["controllerEpoch", "assignmentVersion"];
