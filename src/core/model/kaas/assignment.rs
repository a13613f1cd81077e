//! `assignment.json`, which the controller writes and every broker reads.
//!
//! Source: kaas-rs/kaas 44f5471, assignment.rs (field names are camelCase, every field is
//! required except `consumerGroups`, unknown fields are ignored by kaas and kept here).

mod decoder;

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

pub use self::decoder::Decoder;
pub use self::decoder::JsonIndex;
use crate::base::json::{self, Fields, Json, JsonError, Kind, Path};
use crate::base::messages::Message;
use crate::base::names::likely;
use crate::keys;

/// The health of a broker. Hash routing selects only `Alive` brokers.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    strum::VariantNames,
    BorshSerialize,
    BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Health {
    /// Connected, healthy, not draining.
    Alive,
    /// Shutting down; still serves its groups until they are reassigned.
    Draining,
    /// Registered but not connected.
    Dead,
}

impl Health {
    /// The value used in the file.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Alive => "alive",
            Self::Draining => "draining",
            Self::Dead => "dead",
        }
    }
}

/// An element of `brokers`. It counts toward the hash divisor regardless of health.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub struct BrokerRow {
    /// Broker id, e.g. `kaas-0`.
    pub id: String,
    /// Health when the file was written.
    pub health: Health,
    /// RFC 3339 time; kaas stores it and never consults it.
    pub last_seen: String,
    /// Fields kaas does not know, in file order.
    pub extra: Extra,
}

/// An element of `partitions`.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub struct PartitionEntry {
    /// Topic name.
    pub topic: String,
    /// Partition number.
    pub partition: i32,
    /// Broker that leads it.
    pub broker: String,
    /// Leader epoch.
    pub epoch: u32,
    /// Always `leader` in files kaas writes.
    pub role: String,
    /// Fields kaas does not know, in file order.
    pub extra: Extra,
}

/// An element of `consumerGroups`, which pins a group to a coordinator.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub struct GroupEntry {
    /// Group id, any string.
    pub group_id: Arc<str>,
    /// The coordinator, which need not be listed in `brokers`.
    pub broker: Arc<str>,
    /// Incremented on reassignment; restarts at 1 after the entry is dropped. Routing ignores it.
    pub epoch: u32,
    /// Fields kaas does not know, in file order.
    pub extra: Extra,
}

/// The whole file, duplicates and order kept.
#[derive(Clone, Debug, PartialEq, Default, BorshSerialize, BorshDeserialize)]
pub struct Assignment {
    /// Lease transitions of the controller that wrote it.
    pub controller_epoch: i64,
    /// Counts recomputes.
    pub assignment_version: i64,
    /// RFC 3339 time of writing.
    pub generated_at: String,
    /// Broker id of the controller that wrote it.
    pub controller: String,
    /// Registered brokers. Their number is the hash divisor.
    pub brokers: Vec<BrokerRow>,
    /// Partition leaders.
    pub partitions: Vec<PartitionEntry>,
    /// Pinned groups. If a group has several entries, brokers use the first.
    pub consumer_groups: Vec<GroupEntry>,
    /// Fields kaas does not know, in file order.
    pub extra: Extra,
}

/// Unknown members of an object, kept for a lossless round trip.
pub type Extra = Vec<(String, Json)>;

impl Assignment {
    /// Parses the file, accepting exactly what kaas accepts. A broker that rejects the file keeps
    /// its previous assignment.
    ///
    /// Every field is required except `consumerGroups`, which may be absent but not null. Integers
    /// must be in range and fields must not repeat. As in serde, a struct may be an array of its
    /// fields in order, and a health may be `{"alive":null}`.
    ///
    /// # Errors
    /// The first violation, with JSON path, line and column.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        Ok(Decoder::default().finish(text)?.0)
    }

    /// Like [`Self::parse`], from parsed JSON. Use [`json::parse_skipping`] to match kaas exactly;
    /// [`json::parse`] also rejects unrepresentable values in fields that kaas ignores.
    ///
    /// # Errors
    /// The first violation, with JSON path, line and column.
    pub fn of(json: &Json) -> Result<Self, JsonError> {
        let mut fields = Fields::of(json, Path::root(), &ASSIGNMENT_FIELDS)?;
        Ok(Self {
            controller_epoch: fields.integer("controllerEpoch")?,
            assignment_version: fields.integer("assignmentVersion")?,
            generated_at: fields.string("generatedAt")?,
            controller: fields.string("controller")?,
            brokers: fields.list("brokers", BrokerRow::of)?,
            partitions: fields.list("partitions", PartitionEntry::of)?,
            consumer_groups: fields
                .optional("consumerGroups", |rows, path| json::list(rows, path, GroupEntry::of))?
                .unwrap_or_default(),
            extra: std::mem::take(&mut fields.extra),
        })
    }

    /// The entries of a group in file order. Normally there is at most one.
    pub fn entries_of<'a>(
        &'a self,
        group_id: &'a str,
    ) -> impl DoubleEndedIterator<Item = &'a GroupEntry> {
        self.consumer_groups.iter().filter(move |entry| *entry.group_id == *group_id)
    }

    /// JSON as kaas writes it: no white space, fields in schema order, `consumerGroups` left out
    /// when empty; unknown fields follow the known ones of their object.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.to_json().to_text()
    }

    /// Like [`Self::to_text`], but indented.
    #[must_use]
    pub fn to_pretty(&self) -> String {
        self.to_json().to_pretty()
    }

    /// The file as a JSON value.
    #[must_use]
    pub fn to_json(&self) -> Json {
        let mut members = vec![
            member("controllerEpoch", Json::integer(self.controller_epoch)),
            member("assignmentVersion", Json::integer(self.assignment_version)),
            member("generatedAt", Json::string(&self.generated_at)),
            member("controller", Json::string(&self.controller)),
            member("brokers", list(&self.brokers, BrokerRow::to_json)),
            member("partitions", list(&self.partitions, PartitionEntry::to_json)),
        ];
        if !self.consumer_groups.is_empty() {
            members
                .push(member("consumerGroups", list(&self.consumer_groups, GroupEntry::to_json)));
        }
        members.extend(self.extra.iter().cloned());
        Json::object(members)
    }

    /// The fields that brokers ignore, each with the known one that it most likely stands for.
    #[must_use]
    pub fn unknown_fields(&self) -> Vec<(String, Option<&'static str>)> {
        let (root, mut found) = (Path::root(), Vec::new());
        let mut add = |parent: &Path, extra: &[(String, Json)], known: &[&'static str]| {
            let field = |(name, _): &(String, Json)| {
                (
                    parent.member(name).to_string(),
                    likely(name, known.iter().copied()).or_else(|| meant_field(name, known)),
                )
            };
            found.extend(extra.iter().map(field));
        };
        add(&root, &self.extra, &ASSIGNMENT_FIELDS);
        for (index, row) in self.brokers.iter().enumerate() {
            add(&root.member("brokers").element(index), &row.extra, &BROKER_FIELDS);
        }
        for (index, row) in self.partitions.iter().enumerate() {
            add(&root.member("partitions").element(index), &row.extra, &PARTITION_FIELDS);
        }
        for (index, row) in self.consumer_groups.iter().enumerate() {
            add(&root.member("consumerGroups").element(index), &row.extra, &GROUP_FIELDS);
        }
        found
    }
}

impl BrokerRow {
    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let mut fields = Fields::of(json, path, &BROKER_FIELDS)?;
        Ok(Self {
            id: fields.string("id")?,
            health: Health::of(fields.required("health")?, &fields.path_of("health"))?,
            last_seen: fields.string("lastSeen")?,
            extra: std::mem::take(&mut fields.extra),
        })
    }

    fn to_json(&self) -> Json {
        let members = vec![
            member("id", Json::string(&self.id)),
            member("health", Json::string(self.health.as_str())),
            member("lastSeen", Json::string(&self.last_seen)),
        ];
        with_extra(members, &self.extra)
    }
}

impl PartitionEntry {
    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let mut fields = Fields::of(json, path, &PARTITION_FIELDS)?;
        Ok(Self {
            topic: fields.string("topic")?,
            partition: fields.integer("partition")?,
            broker: fields.string("broker")?,
            epoch: fields.integer("epoch")?,
            role: fields.string("role")?,
            extra: std::mem::take(&mut fields.extra),
        })
    }

    fn to_json(&self) -> Json {
        let members = vec![
            member("topic", Json::string(&self.topic)),
            member("partition", Json::integer(self.partition)),
            member("broker", Json::string(&self.broker)),
            member("epoch", Json::integer(self.epoch)),
            member("role", Json::string(&self.role)),
        ];
        with_extra(members, &self.extra)
    }
}

impl GroupEntry {
    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let mut fields = Fields::of(json, path, &GROUP_FIELDS)?;
        Ok(Self {
            group_id: Arc::from(fields.string("groupId")?),
            broker: Arc::from(fields.string("broker")?),
            epoch: fields.integer("epoch")?,
            extra: std::mem::take(&mut fields.extra),
        })
    }

    fn to_json(&self) -> Json {
        let members = vec![
            member("groupId", Json::string(&self.group_id)),
            member("broker", Json::string(&self.broker)),
            member("epoch", Json::integer(self.epoch)),
        ];
        with_extra(members, &self.extra)
    }
}

impl Health {
    /// The inverse of [`Self::as_str`].
    #[must_use]
    pub fn from_word(word: &str) -> Option<Self> {
        [Self::Alive, Self::Draining, Self::Dead].into_iter().find(|health| health.as_str() == word)
    }

    fn of(json: &Json, path: &Path) -> Result<Self, JsonError> {
        json::variant(json).and_then(Self::from_word).ok_or_else(|| {
            let message = Message::new(keys::JSON_HEALTH_UNKNOWN).with("found", json.excerpt());
            json.error(path, message)
        })
    }
}

fn member(name: &str, value: Json) -> (String, Json) {
    (name.to_owned(), value)
}

fn with_extra(mut members: Vec<(String, Json)>, extra: &Extra) -> Json {
    members.extend(extra.iter().cloned());
    Json::object(members)
}

fn list<T>(items: &[T], write: impl Fn(&T) -> Json) -> Json {
    Json::new(Kind::Array(items.iter().map(write).collect()))
}

// Field names in declaration order, which the array form also uses.
const ASSIGNMENT_FIELDS: [&str; 7] = [
    "controllerEpoch",
    "assignmentVersion",
    "generatedAt",
    "controller",
    "brokers",
    "partitions",
    "consumerGroups",
];
const BROKER_FIELDS: [&str; 3] = ["id", "health", "lastSeen"];
const PARTITION_FIELDS: [&str; 5] = ["topic", "partition", "broker", "epoch", "role"];
const GROUP_FIELDS: [&str; 3] = ["groupId", "broker", "epoch"];

/// The field among `known` for which people guess another word.
fn meant_field(guess: &str, known: &[&'static str]) -> Option<&'static str> {
    let candidates: &[&str] = match &*guess.to_lowercase() {
        "pin" | "pins" | "pinned" | "groups" | "overrides" | "coordinators" => &["consumerGroups"],
        "group" | "name" | "id" => &["groupId", "id"],
        "coordinator" | "owner" | "leader" => &["broker"],
        "alive" | "aliveset" | "state" | "status" => &["health", "brokers"],
        "version" => &["assignmentVersion"],
        _ => &[],
    };
    known.iter().copied().find(|field| candidates.contains(field))
}
