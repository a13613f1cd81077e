//! The lines of `kafka-topics --describe`.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::limits::{OFFSETS_PARTITIONS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::{Location, TableError};
use crate::keys;

/// The description of `__consumer_offsets`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetsTopic {
    /// Its first line.
    pub at: Location,
    /// The topic id, which differs between clusters.
    pub id: Option<String>,
    /// The number of partitions; `None` if the line that gives it is missing.
    pub count: Option<NonZeroU32>,
    /// `min.insync.replicas`; `None` if the output does not show it.
    pub min_isr: Option<u32>,
    /// The partitions that were read, in order.
    pub partitions: Vec<OffsetsPartition>,
    has_elr: bool,
    /// Whether the column has a list of brokers. For a cluster before Kafka 4.0, it reads `N/A`.
    reports_elr: bool,
    /// By partition. Most have none.
    roles: BTreeMap<u32, ReplicaRoles>,
    throttles: Vec<&'static str>,
    replication_factor: Option<u32>,
    /// The value of `Configs`.
    settings: Option<String>,
}

/// The columns of a row for which [`OffsetsPartition`] has no fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaRoles {
    /// The replica that led last, if no other is in sync or eligible.
    pub last_known_elr: Vec<u32>,
    /// The replicas that a running reassignment adds.
    pub adding: Vec<u32>,
    /// The replicas that it removes at its end.
    pub removing: Vec<u32>,
    /// Confluent's observers, which are outside the ISR by design. One that is offline is left out.
    pub observers: Vec<u32>,
}

impl ReplicaRoles {
    fn parse(fields: &Fields<'_>) -> Self {
        let (mut observers, offline) = (
            ["Observers", "LiveObservers"].map(|name| fields.optional_brokers(name)).concat(),
            fields.optional_brokers("Offline"),
        );
        observers.retain(|id| !offline.contains(id));
        Self {
            last_known_elr: fields.optional_brokers("LastKnownElr"),
            adding: fields.optional_brokers("Adding"),
            removing: fields.optional_brokers("Removing"),
            observers,
        }
    }

    /// The replicas that need not be in sync. Kafka does not count one that a reassignment is still copying.
    pub fn optional(&self) -> impl Iterator<Item = &u32> {
        self.adding.iter().chain(&self.observers)
    }
}

/// One partition of `__consumer_offsets`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetsPartition {
    /// Its line.
    pub at: Location,
    /// The partition number.
    pub index: u32,
    /// The leader; `None` if the partition is offline.
    pub leader: Option<u32>,
    /// The replicas, with the preferred leader first.
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// The replicas outside the ISR that may be elected (KIP-966).
    pub elr: Vec<u32>,
    /// The number of in-sync replicas that a write needs.
    pub min_isr: Option<u32>,
}

impl OffsetsTopic {
    /// Its settings that list throttled replicas.
    #[must_use]
    pub fn throttles(&self) -> &[&'static str] {
        &self.throttles
    }

    /// What its first line gives as the replication factor.
    #[must_use]
    pub const fn replication_factor(&self) -> Option<u32> {
        self.replication_factor
    }

    /// The settings that differ from their defaults, if the output shows them.
    #[must_use]
    pub fn settings(&self) -> Option<BTreeMap<&str, String>> {
        let mut settings = Vec::<(&str, String)>::new();
        for part in self.settings.as_ref()?.split(',') {
            match (part.split_once('='), settings.last_mut()) {
                (Some((name, value)), _) => settings.push((name, value.to_owned())),
                // A value can be a list, as in `cleanup.policy=compact,delete`.
                (None, Some((_, value))) => value.extend([",", part]),
                (None, None) => {}
            }
        }
        Some(settings.into_iter().into_map())
    }

    /// Replaces the values of its settings that can hold a name.
    pub(super) fn hide_settings(&mut self, mut pseudonym: impl FnMut(&str) -> String) {
        const KEYWORDS: [&str; 3] =
            ["cleanup.policy", "compression.type", "message.timestamp.type"];
        let is_plain =
            |value: &str| value.parse::<bool>().is_ok() || !value.contains(char::is_alphabetic);
        let setting =
            |(name, value): (&str, String)| match KEYWORDS.contains(&name) || is_plain(&value) {
                true => format!("{name}={value}"),
                false => format!("{name}={}", pseudonym(&value)),
            };
        self.settings =
            self.settings().map(|all| Vec::from_iter(all.into_iter().map(setting)).join(","));
    }

    /// A description that starts with a row, such as a filtered one.
    pub(super) fn without_header(at: &Location) -> Self {
        Self { at: at.clone(), ..Self::default() }
    }

    pub(super) fn new(fields: &Fields<'_>, at: &Location) -> Result<Self, Message> {
        let count = fields.number("PartitionCount")?;
        within_limit(fields, count)?;
        // The number itself may be cut off.
        fields.get("ReplicationFactor").ok_or_else(|| invalid("PartitionCount"))?;
        Ok(Self {
            id: fields.get("TopicId").map(str::to_owned),
            count: Some(NonZeroU32::new(count).ok_or_else(|| invalid("PartitionCount"))?),
            min_isr: fields.min_isr(),
            throttles: fields.throttles(),
            replication_factor: fields.number("ReplicationFactor").ok(),
            settings: fields.get("Configs").map(str::to_owned),
            ..Self::without_header(at)
        })
    }

    /// Adds a row. It `may_replace` another if it is from a later, filtered description, and then returns the place of that
    /// row if it differs.
    pub(super) fn add(
        &mut self,
        fields: &Fields<'_>,
        at: &Location,
        may_replace: bool,
    ) -> Result<Option<Location>, Message> {
        let row = OffsetsPartition::parse(fields, at, self.min_isr)?;
        within_limit(fields, row.index)?;
        // A line that is cut inside its ISR would otherwise look under-replicated.
        let has_elr = fields.get("Elr").is_some();
        if self.has_elr && !has_elr && !may_replace {
            return Err(invalid("Isr"));
        }
        self.has_elr |= has_elr;
        self.reports_elr |= fields.brokers("Elr").is_ok();
        match ReplicaRoles::parse(fields) {
            none if none == ReplicaRoles::default() => self.roles.remove(&row.index),
            roles => self.roles.insert(row.index, roles),
        };
        let exists = self.count.is_none_or(|count| row.index < count.get());
        let replaced = self
            .partition(row.index)
            .filter(|old| !old.has_state_of(&row))
            .map(|old| old.at.clone());
        match self.position(row.index) {
            Ok(position) if may_replace => drop(self.partitions.splice(position..=position, [row])),
            Err(position) if exists => self.partitions.insert(position, row),
            _ => {
                let excess = Message::new(keys::TABLES_EXCESS_PARTITION);
                return Err(excess.with("partition", row.index));
            }
        }
        Ok(replaced)
    }

    /// Whether the cluster reports eligible leader replicas.
    pub const fn reports_elr(&self) -> bool {
        self.reports_elr
    }

    /// The further columns of a partition's row.
    #[must_use]
    pub fn roles(&self, index: u32) -> Option<&ReplicaRoles> {
        self.roles.get(&index)
    }

    /// The row of a partition, if it was read.
    #[must_use]
    pub fn partition(&self, index: u32) -> Option<&OffsetsPartition> {
        self.partitions.get(self.position(index).ok()?)
    }

    fn position(&self, index: u32) -> Result<usize, usize> {
        self.partitions.binary_search_by_key(&index, |row| row.index)
    }

    /// Whether every partition was read.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.count.map(NonZeroU32::get) == Some(u32_of(self.partitions.len()))
    }

    /// Says why `min.insync.replicas` is unknown, if it is.
    #[must_use]
    pub fn missing_min_isr(&self) -> Option<Message> {
        let reason = Message::new(keys::TABLES_NEEDS_MIN_ISR);
        self.min_isr.is_none().then(|| self.at.describe(reason))
    }

    /// Says where partitions are missing.
    #[must_use]
    pub fn gap(&self) -> Option<TableError> {
        let Some(count) = self.count else {
            return Some(self.at.error(Message::new(keys::TABLES_NO_TOPIC_HEADER)));
        };
        let missing = (0..count.get()).find(|index| self.partition(*index).is_none())?;
        let reason = Message::new(keys::TABLES_MISSING_PARTITIONS)
            .with("found", u32_of(self.partitions.len()))
            .with("count", count.get())
            .with("partition", missing);
        let next = self.partitions.iter().find(|row| row.index > missing);
        let row = next.or(self.partitions.last());
        Some(row.map_or(&self.at, |row| &row.at).error(reason))
    }

    pub(super) fn has_state_of(&self, other: &Self) -> bool {
        let (own, others) = (&self.partitions, &other.partitions);
        own.len() == others.len()
            && own.iter().zip(others).all(|(one, other)| one.has_state_of(other))
    }
}

impl OffsetsPartition {
    /// Tools list the ISR in different orders, and not all of them show the settings.
    fn has_state_of(&self, other: &Self) -> bool {
        let state = |row: &Self| OffsetsPartition {
            at: Location::default(),
            min_isr: row.min_isr.filter(|_| self.min_isr.and(other.min_isr).is_some()),
            isr: Vec::from_iter(row.isr.iter().copied().into_set()),
            ..row.clone()
        };
        state(self) == state(other)
    }

    pub(super) fn parse(
        fields: &Fields<'_>,
        at: &Location,
        min_isr: Option<u32>,
    ) -> Result<Self, Message> {
        let index = fields.number("Partition")?;
        let leader = match fields.get("Leader") {
            Some("none" | "-1") => None,
            _ => Some(fields.number("Leader")?),
        };
        let (mut replicas, isr) = (fields.brokers("Replicas")?, fields.brokers("Isr")?);
        replicas.retain(|id| {
            isr.contains(id) || !ReplicaRoles::parse(fields).optional().any(|other| other == id)
        });
        let is_consistent = !replicas.is_empty()
            && leader.is_none_or(|id| isr.contains(&id))
            && isr.iter().all(|id| replicas.contains(id));
        if !is_consistent {
            return Err(invalid("Isr"));
        }
        // Brokers that report an ELR also cap the setting at the number of replicas.
        let (elr, min_isr) = match fields.brokers("Elr") {
            Ok(elr) => (elr, min_isr.map(|min| min.min(u32_of(replicas.len())))),
            Err(_) => (Vec::new(), min_isr),
        };
        Ok(Self { at: at.clone(), index, leader, replicas, isr, elr, min_isr })
    }

    /// Whether its groups can commit and rebalance; `None` if that depends on an unknown
    /// `min.insync.replicas`.
    #[must_use]
    pub fn is_writable(&self) -> Option<bool> {
        match self.leader {
            None => Some(false),
            Some(_) => Some(u32_of(self.isr.len()) >= self.min_isr?),
        }
    }

    /// Whether it is known that its groups cannot commit.
    #[must_use]
    pub fn is_unwritable(&self) -> bool {
        self.is_writable() == Some(false)
    }

    /// The broker that is elected if the leader stops.
    #[must_use]
    pub fn successor(&self) -> Option<u32> {
        let mut replicas = self.replicas.iter().copied();
        replicas.find(|id| Some(*id) != self.leader && self.isr.contains(id))
    }
}

/// The `Name: value` pairs of a line. Old versions print no blank after the colon.
pub(super) struct Fields<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Fields<'a> {
    pub fn parse(line: &'a str) -> Option<Self> {
        if !line.starts_with("Topic:") {
            return None;
        }
        let mut fields: Vec<(&str, &str)> = Vec::new();
        let mut words = line.split_whitespace().peekable();
        while let Some(word) = words.next() {
            let mut field = word.split_once(':').filter(|(name, _)| !name.contains('='));
            // `Adding Replicas` and `Removing Replicas` are known by their first word.
            if ["Adding", "Removing"].contains(&word)
                && let Some(rest) = words.next_if(|next| next.starts_with("Replicas:"))
            {
                field = Some((word, rest.trim_start_matches("Replicas:")));
            }
            match (field, fields.last_mut()) {
                (None, Some((_, value))) if value.is_empty() => *value = word,
                _ => fields.extend(field),
            }
        }
        Some(Self(fields))
    }

    pub fn get(&self, name: &str) -> Option<&'a str> {
        let mut fields = self.0.iter();
        fields.find_map(|(key, value)| (*key == name).then_some(*value))
    }

    /// Whether the line has more than a topic's name, which may also occur in prose.
    pub fn is_table(&self) -> bool {
        ["PartitionCount", "Partition", "TopicId"].iter().any(|name| self.get(name).is_some())
    }

    /// Whether the line has so many of the tool's fields that it cannot be a log message.
    pub fn is_whole(&self) -> bool {
        let has_all = |names: &[&str]| names.iter().all(|name| self.get(name).is_some());
        has_all(&["PartitionCount", "ReplicationFactor"]) || has_all(&["Leader", "Replicas", "Isr"])
    }

    /// `min.insync.replicas`. Since Kafka 2.8, which added `TopicId`, the tool prints it unless it
    /// has its default. That is known only if the line also has the settings that the broker gives
    /// this topic, which surround it.
    fn min_isr(&self) -> Option<u32> {
        let configs = self.get("Configs")?;
        let value = |name: &str| {
            let mut settings = configs.split(',');
            settings.find_map(|setting| setting.strip_prefix(name)?.strip_prefix('='))
        };
        if let Some(minimum) = value("min.insync.replicas") {
            return minimum.parse().ok();
        }
        let own = ["compression.type", "cleanup.policy", "segment.bytes"];
        let is_whole = self.get("TopicId").is_some()
            && own.into_iter().all(|name| value(name).is_some())
            && configs.rsplit(',').next()?.contains('=');
        is_whole.then_some(1)
    }

    fn throttles(&self) -> Vec<&'static str> {
        let settings = || self.get("Configs").unwrap_or_default().split(',');
        let is_set = |name: &&str| {
            let mut values =
                settings().filter_map(|one| one.strip_prefix(*name)?.strip_prefix('='));
            values.any(|replicas| !replicas.is_empty())
        };
        let names =
            ["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"];
        names.into_iter().filter(is_set).collect()
    }

    pub fn number(&self, name: &str) -> Result<u32, Message> {
        let number = self.get(name).and_then(|value| value.parse().ok());
        number.ok_or_else(|| invalid(name))
    }

    /// Empty if the row lacks the column, or has `N/A` in it.
    fn optional_brokers(&self, name: &str) -> Vec<u32> {
        let brokers = self.get(name).and_then(|_| self.brokers(name).ok());
        brokers.unwrap_or_default()
    }

    fn brokers(&self, name: &str) -> Result<Vec<u32>, Message> {
        let ids = self.get(name).and_then(|value| match value {
            "" => Some(Vec::new()),
            _ => value.split(',').map(|id| id.parse().ok()).collect(),
        });
        ids.filter(|ids| ids.len() <= REPLICAS_MAX).ok_or_else(|| invalid(name))
    }
}

fn within_limit(fields: &Fields<'_>, partitions: u32) -> Result<(), Message> {
    if fields.get("Topic") != Some(OFFSETS_TOPIC) {
        return Ok(());
    }
    let limit = OFFSETS_PARTITIONS_MAX.into();
    within("offsets partitions", partitions.into(), limit).map_err(|error| error.message())
}

fn invalid(field: &str) -> Message {
    Message::new(keys::TABLES_FIELD).with("field", field)
}

/// The line with its continuation, if `next` is the rest of a wrapped first line of a topic.
pub(super) fn rejoined(line: &str, next: &str) -> Option<String> {
    if !line.starts_with("Topic:") || line.contains("Partition:") {
        return None;
    }
    let fields = ["TopicId:", "PartitionCount:", "ReplicationFactor:", "Configs:"];
    if fields.iter().any(|field| next.starts_with(field)) {
        return Some(format!("{line} {next}"));
    }
    let is_settings = next.contains('=') && !next.contains(char::is_whitespace);
    let is_known = ["compression.type=", "cleanup.policy=", "segment.bytes=", "replicas="];
    (is_settings && line.contains("Configs:") && is_known.iter().any(|name| next.contains(name)))
        .then(|| format!("{line}{next}"))
}

const REPLICAS_MAX: usize = 64;
