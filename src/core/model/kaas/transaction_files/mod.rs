//! Transaction slots, producer id blocks, producer fences and markers, as kaas decodes them.
//!
//! Source: kaas-rs/kaas 44f5471, txn_state.rs, fence_log.rs, marker_queue.rs.

mod marker;

use std::collections::BTreeMap;

use serde::Serialize;

pub use self::marker::{Marker, grouped, places};
use crate::base::collect::Collect;
use crate::base::json::{self, Fields, Json, JsonError, Path, Pos};
use crate::base::messages::Message;
use crate::keys;

/// A slot file: transactional id -> state. The last duplicate wins.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Slot {
    /// Entries sorted by the bytes of the transactional id.
    pub entries: BTreeMap<String, Transaction>,
}

/// The state of one transactional producer. Empty and zero fields are omitted from the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Transaction {
    /// Producer id.
    #[serde(rename = "pid")]
    pub producer_id: i64,
    /// Producer epoch.
    pub epoch: i16,
    /// Partitions written to, as listed. Once its markers are sent, those that still await an acknowledgement.
    #[serde(skip_serializing_if = "is_default")]
    pub partitions: Vec<TopicPartitions>,
    /// Wall time in ms since 1970 at which it became Ongoing; 0: not known, never reaped.
    #[serde(skip_serializing_if = "is_default")]
    pub ongoing_since_ms: i64,
    /// Timeout in ms; 0: none, never reaped.
    #[serde(rename = "transactionTimeoutMs", skip_serializing_if = "is_default")]
    pub timeout_ms: i32,
    /// State.
    #[serde(skip_serializing_if = "is_default")]
    pub state: TransactionState,
    /// Groups whose offsets are part of it.
    #[serde(skip_serializing_if = "is_default")]
    pub groups: Vec<String>,
    /// The producer id before the last InitProducerId. 0.3.7 does not write it.
    #[serde(rename = "lastPid", skip_serializing_if = "Option::is_none")]
    pub last_producer_id: Option<i64>,
    /// The epoch that the last InitProducerId claimed, by which its retry is recognized.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_epoch: Option<i16>,
    /// Counts the transactions of this id. A release without acknowledgements leaves it 0.
    #[serde(rename = "txnSeq", skip_serializing_if = "is_default")]
    pub sequence: u64,
    /// Wall time in ms since 1970 at which its markers were last queued; 0: not yet.
    #[serde(skip_serializing_if = "is_default")]
    pub markers_sent_ms: i64,
    /// Whether the entry has a field that no modelled release reads.
    #[serde(skip)]
    pub has_unknown_field: bool,
    /// Position of the entry in the slot file.
    #[serde(skip)]
    pub at: Pos,
}

/// States of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize)]
pub enum TransactionState {
    /// No transaction yet. Stored as an absent field or an empty string.
    #[default]
    Empty,
    /// Partitions or offsets were added.
    Ongoing,
    /// Commit decided, markers not yet written.
    PrepareCommit,
    /// Abort decided, markers not yet written.
    PrepareAbort,
    /// Committed.
    CompleteCommit,
    /// Aborted.
    CompleteAbort,
}

/// Partitions of one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct TopicPartitions {
    /// Topic name.
    pub topic: String,
    /// Partition numbers.
    pub partitions: Vec<i32>,
}

/// `producer_ids/BROKER.json`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProducerIds {
    /// The first unallocated number within the broker's producer id range.
    pub next_block: i64,
    /// Position of the value.
    pub at: Pos,
}

/// `producer_fences/from-BROKER.json`: producer id in decimal -> epoch.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Fences {
    /// Epoch and position by key. kaas skips non-numeric keys.
    pub epochs: BTreeMap<String, (i16, Pos)>,
}

impl Slot {
    /// Decodes a slot file. The caller handles a zero-length file, which has no entries.
    ///
    /// # Errors
    /// kaas would reject the file and answer COORDINATOR_NOT_AVAILABLE for every id in the slot.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        let json = json::parse_skipping(text)?;
        let mut entries = BTreeMap::new();
        for (id, at, value, path) in members(&json)? {
            entries.insert(id.to_owned(), Transaction::of(value, path, at)?);
        }
        Ok(Self { entries })
    }

    /// The file as kaas writes it.
    #[must_use]
    pub fn to_text(&self) -> String {
        to_text(&self.entries)
    }
}

impl Transaction {
    fn of(json: &Json, path: Path, at: Pos) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path, &TRANSACTION_FIELDS)?;
        let partitions = |rows, path: &Path| json::list(rows, path, TopicPartitions::of);
        let groups = |ids, path: &Path| json::list(ids, path, |id, path| json::string(id, &path));
        Ok(Self {
            producer_id: fields.integer("pid")?,
            epoch: fields.integer("epoch")?,
            partitions: fields.optional("partitions", partitions)?.unwrap_or_default(),
            ongoing_since_ms: fields.optional("ongoingSinceMs", json::integer)?.unwrap_or_default(),
            timeout_ms: fields.optional("transactionTimeoutMs", json::integer)?.unwrap_or_default(),
            state: fields.optional("state", TransactionState::of)?.unwrap_or_default(),
            groups: fields.optional("groups", groups)?.unwrap_or_default(),
            last_producer_id: fields.optional("lastPid", json::integer)?.filter(|id| *id != -1),
            last_epoch: fields.optional("lastEpoch", json::integer)?.filter(|epoch| *epoch != -1),
            sequence: fields.optional("txnSeq", json::integer)?.unwrap_or_default(),
            markers_sent_ms: fields.optional("markersSentMs", json::integer)?.unwrap_or_default(),
            has_unknown_field: !fields.extra.is_empty(),
            at,
        })
    }

    /// Whether the state is PrepareCommit or PrepareAbort.
    #[must_use]
    pub const fn is_prepared(&self) -> bool {
        matches!(self.state, TransactionState::PrepareCommit | TransactionState::PrepareAbort)
    }

    /// The marker of a prepared transaction, for all of its partitions.
    #[must_use]
    pub fn marker(&self, id: &str) -> Marker {
        Marker {
            transactional_id: id.to_owned(),
            producer_id: self.producer_id,
            producer_epoch: self.epoch,
            commit: self.state == TransactionState::PrepareCommit,
            partitions: self.partitions.clone(),
            sequence: self.sequence,
        }
    }

    /// Whether it is prepared, and a marker or an acknowledgement is of this very transaction.
    #[must_use]
    pub fn awaits(&self, marker: &Marker) -> bool {
        self.is_prepared()
            && (self.producer_id, self.epoch) == (marker.producer_id, marker.producer_epoch)
            && self.sequence == marker.sequence
            && (self.state == TransactionState::PrepareCommit) == marker.commit
    }
}

impl TransactionState {
    /// Kafka's name of the state.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Empty => "Empty",
            Self::Ongoing => "Ongoing",
            Self::PrepareCommit => "PrepareCommit",
            Self::PrepareAbort => "PrepareAbort",
            Self::CompleteCommit => "CompleteCommit",
            Self::CompleteAbort => "CompleteAbort",
        }
    }

    fn of(json: &Json, path: &Path) -> Result<Self, JsonError> {
        let state = match json::variant(json) {
            Some("") => Some(Self::Empty),
            word => [
                Self::Ongoing,
                Self::PrepareCommit,
                Self::PrepareAbort,
                Self::CompleteCommit,
                Self::CompleteAbort,
            ]
            .into_iter()
            .find(|state| Some(state.as_str()) == word),
        };
        state.ok_or_else(|| {
            let message =
                Message::new(keys::JSON_TRANSACTION_STATE_UNKNOWN).with("found", json.excerpt());
            json.error(path, message)
        })
    }
}

impl TopicPartitions {
    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path, &TOPIC_FIELDS)?;
        Ok(Self {
            topic: fields.string("topic")?,
            partitions: fields.list("partitions", |number, path| json::integer(number, &path))?,
        })
    }
}

impl ProducerIds {
    /// Decodes a block file.
    ///
    /// # Errors
    /// kaas would reject the file and allocate ids in memory, starting at 1.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        let json = json::parse_skipping(text)?;
        let fields = Fields::of(&json, Path::root(), &BLOCK_FIELDS)?;
        let at = fields.required("nextBlock")?.at;
        Ok(Self { next_block: fields.integer("nextBlock")?, at })
    }
}

impl Fences {
    /// Decodes a fence file.
    ///
    /// # Errors
    /// kaas would reject and skip the whole file.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        let json = json::parse_skipping(text)?;
        let mut epochs = BTreeMap::new();
        for (key, at, value, path) in members(&json)? {
            epochs.insert(key.to_owned(), (json::integer(value, &path)?, at));
        }
        Ok(Self { epochs })
    }

    /// The file as kaas writes it.
    #[must_use]
    pub fn to_text(&self) -> String {
        let epochs = self.epochs.iter().map(|(id, (epoch, _))| (id, epoch));
        to_text(&epochs.into_map())
    }
}

/// The first producer id in the range of the broker with this node id.
#[must_use]
pub const fn first_of_slice(ordinal: i64) -> i64 {
    ordinal.saturating_add(1).saturating_mul(SLICE)
}

/// Splits a producer id into the allocating broker's node id and the number within its range. Each
/// range has 2^40 ids; that of `kaas-N` starts at (N+1) * 2^40.
#[must_use]
pub fn slice_of(producer_id: i64) -> Option<(i64, i64)> {
    let slice = producer_id.checked_div(SLICE)?;
    (slice >= 1).then(|| (slice - 1, producer_id.rem_euclid(SLICE)))
}

/// The members of a top-level object as (key, position, value, path).
fn members(json: &Json) -> Result<impl Iterator<Item = (&str, Pos, &Json, Path)>, JsonError> {
    let Some(members) = json.as_object() else {
        return Err(json::not_an_object(json, &Path::root()));
    };
    let described = |member: &'_ json::Member| Path::root().member(&member.key);
    Ok(members
        .iter()
        .map(move |member| (member.key.as_str(), member.at, &member.value, described(member))))
}

fn to_text(value: &impl Serialize) -> String {
    // Cannot fail: all map keys in these files are strings.
    serde_json::to_string(value).unwrap_or_default()
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

const TRANSACTION_FIELDS: [&str; 11] = [
    "pid",
    "epoch",
    "partitions",
    "ongoingSinceMs",
    "transactionTimeoutMs",
    "state",
    "groups",
    "lastPid",
    "lastEpoch",
    "txnSeq",
    "markersSentMs",
];
const TOPIC_FIELDS: [&str; 2] = ["topic", "partitions"];
const BLOCK_FIELDS: [&str; 1] = ["nextBlock"];
const SLICE: i64 = 1 << 40;

#[cfg(test)]
mod tests {
    use super::*;

    fn refused(result: Result<impl Sized, JsonError>) -> String {
        match result {
            Ok(_) => "accepted".to_owned(),
            Err(error) => error.to_string(),
        }
    }

    #[test]
    fn a_slot_is_read_as_serde_reads_it() {
        let text = r#"{"pay":{"pid":1,"epoch":0},"pay":{"pid":1099511627787,"epoch":2,"partitions":[["t",[0,2]]],"ongoingSinceMs":5,"state":{"Ongoing":null},"groups":["g"],"x":0}}"#;
        let slot = Slot::parse(text).unwrap();
        let expected = Transaction {
            producer_id: 1_099_511_627_787,
            epoch: 2,
            partitions: vec![TopicPartitions { topic: "t".to_owned(), partitions: vec![0, 2] }],
            ongoing_since_ms: 5,
            timeout_ms: 0,
            state: TransactionState::Ongoing,
            groups: vec!["g".to_owned()],
            last_producer_id: None,
            last_epoch: None,
            sequence: 0,
            markers_sent_ms: 0,
            has_unknown_field: true,
            at: Pos { line: 1, column: 28 },
        };
        assert_eq!(
            slot.to_text(),
            r#"{"pay":{"pid":1099511627787,"epoch":2,"partitions":[{"topic":"t","partitions":[0,2]}],"ongoingSinceMs":5,"state":"Ongoing","groups":["g"]}}"#
        );
        assert_eq!(slot.entries.into_iter().collect::<Vec<_>>(), [("pay".to_owned(), expected)]);
        let cases = [
            (
                r#"{"a":{"pid":1,"epoch":32768}}"#,
                "Expected an integer from -32768 to 32767, found 32768. ($.a.epoch, line 1, column 23)",
            ),
            (
                r#"{"a":{"epoch":1}}"#,
                "The required field \"pid\" is missing. ($.a, line 1, column 6)",
            ),
            (
                r#"{"a":{"pid":1,"epoch":1,"state":"Dead"}}"#,
                "\"Dead\" is not a transaction state (\"\", Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort). ($.a.state, line 1, column 33)",
            ),
            ("[]", "Expected an object, found []. ($, line 1, column 1)"),
        ];
        for (text, message) in cases {
            assert_eq!(refused(Slot::parse(text)), message);
        }
    }

    #[test]
    fn markers_fences_and_blocks_are_refused_as_a_whole() {
        let marker = r#"{"transactionalId":"a","producerId":1,"producerEpoch":0,"commit":1,"coordinatorEpoch":0,"partitions":[]}"#;
        assert_eq!(
            refused(Marker::parse(marker)),
            "Expected true or false, found 1. ($.commit, line 1, column 66)"
        );
        let good = marker.replace("1,\"coord", "true,\"coord");
        assert_eq!(Marker::parse(&good).unwrap().to_text(), good);
        assert_eq!(
            refused(Marker::parse(&marker.replace(":1,\"coord", ":true,\"coord"))),
            "accepted"
        );
        assert_eq!(
            refused(Fences::parse(r#"{"1":1,"2":40000}"#)),
            "Expected an integer from -32768 to 32767, found 40000. ($[\"2\"], line 1, column 12)"
        );
        assert_eq!(refused(ProducerIds::parse("[3000]")), "accepted");
        assert_eq!(
            refused(ProducerIds::parse("{\"nextBlock\":")),
            "The text ends before its value is complete. ($.nextBlock, line 1, column 14)"
        );
    }

    #[test]
    fn producer_ids_come_from_slices() {
        assert_eq!(slice_of(1_099_511_627_787), Some((0, 11)));
        assert_eq!(slice_of(4_398_046_511_109), Some((3, 5)));
        assert_eq!(slice_of(512), None);
        assert_eq!(slice_of(i64::MIN), None);
    }
}
