//! The field `pending` of an offsets file: what each producer has staged in a transaction.
//!
//! Source: kaas-rs/kaas-broker 12913fd, offset_store.rs.

use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

use super::{PositionedMap, map};
use crate::base::collect::Collect;
use crate::base::json::{self, Fields, Json, JsonError, Path, Pos};
use crate::base::messages::Message;
use crate::keys;

pub const PENDING: &str = "pending";
const STAGED_FIELDS: [&str; 2] = ["offsets", "metadata"];

/// A release that stages offsets in memory ignores the field, so its error does not fail the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pending {
    pub at: Pos,
    /// By producer id.
    pub entries: Result<BTreeMap<i64, Staged>, JsonError>,
    pub has_unknown_field: bool,
}

/// The offsets of one producer, keyed by `topic/partition`. Empty metadata clears the stored text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
pub struct Staged {
    pub offsets: BTreeMap<String, i64>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub metadata: BTreeMap<String, String>,
}

impl Pending {
    pub(super) fn of(file: &Json) -> Option<Self> {
        let member = file.as_object()?.iter().find(|member| member.key == PENDING)?;
        let entries = Fields::of(file, Path::root(), &[PENDING])
            .and_then(|fields| fields.optional(PENDING, entries));
        let producers = member.value.as_object().into_iter().flatten();
        let mut fields = producers.filter_map(|own| own.value.as_object()).flatten();
        Some(Self {
            at: member.at,
            entries: entries.map(Option::unwrap_or_default),
            has_unknown_field: fields.any(|own| !STAGED_FIELDS.contains(&own.key.as_str())),
        })
    }
}

fn entries(json: &Json, path: &Path) -> Result<BTreeMap<i64, Staged>, JsonError> {
    let mut entries = BTreeMap::new();
    for (key, (staged, _)) in map(json, path, Staged::of)?.last {
        let Some(producer) = key.parse().ok().filter(|id: &i64| id.to_string() == key) else {
            let message = Message::new(keys::JSON_NOT_A_PRODUCER_ID);
            return Err(json.error(&path.member(&key), message));
        };
        entries.insert(producer, staged);
    }
    Ok(entries)
}

impl Staged {
    fn of(json: &Json, path: &Path) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path.clone(), &STAGED_FIELDS)?;
        let offsets = fields.optional("offsets", |own, path| map(own, path, json::integer))?;
        let metadata = fields.optional("metadata", |own, path| map(own, path, json::string))?;
        Ok(Self { offsets: values(offsets), metadata: values(metadata) })
    }
}

fn values<T>(map: Option<PositionedMap<T>>) -> BTreeMap<String, T> {
    let entries = map.into_iter().flat_map(|map| map.last);
    entries.map(|(key, (value, _))| (key, value)).into_map()
}

#[cfg(test)]
mod tests {
    use super::super::OffsetsFile;

    #[test]
    fn entries_load_as_kaas_loads_them() {
        let cases = [
            (r#"{"7":{"offsets":{"t/0":1,"t/1":2},"metadata":{"t/0":""}},"-1":{}}"#, Some(2)),
            ("{}", Some(0)),
            (r#"{"07":{}}"#, None),
            (r#"{"x":{}}"#, None),
            (r#"{"7":{"offsets":{"t/0":"1"}}}"#, None),
            ("null", None),
            (r#"{},"pending":{}"#, None),
        ];
        for (pending, producers) in cases {
            let text = format!(r#"{{"offsets":{{}},"pending":{pending}}}"#);
            let file = OffsetsFile::parse(&text).unwrap();
            assert_eq!(file.anomalies, [], "{text}");
            assert_eq!(
                file.pending.unwrap().entries.ok().map(|all| all.len()),
                producers,
                "{text}"
            );
        }
    }
}
