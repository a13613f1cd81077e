//! Reads the descriptions of topics.

use orrery_model::base::messages::Message;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::Reader;
use crate::keys;
use crate::tables::kcat::{Metadata, as_described};
use crate::tables::lines::Command;
use crate::tables::topic::Fields;
use crate::tables::{Location, OffsetsPartition, OffsetsTopic, TableError};

impl Reader<'_, '_> {
    pub(super) fn read_topic(&mut self, fields: &Fields<'_>) -> Result<(), TableError> {
        let name = fields.get("Topic").unwrap_or_default();
        self.command = Command::default();
        let is_header = fields.get("Partition").is_none();
        if is_header || self.topic.as_ref().is_some_and(OffsetsTopic::is_complete) {
            self.end_topic()?;
        }
        let result = if self.lists_under_replicated {
            self.read_listed(name, fields).map(|()| None)
        } else if name != OFFSETS_TOPIC {
            // A paste may quote any part of other topics.
            let result = self.read_other_topic(name, fields, is_header);
            if self.has_all_topics { result } else { Ok(result.unwrap_or_default()) }
        } else if is_header {
            OffsetsTopic::new(fields, &self.at).map(|topic| {
                self.topic = Some(topic);
                None
            })
        } else if let Some(topic) = &mut self.topic {
            topic.add(fields, &self.at, false)
        } else {
            let topic = &mut self.tables.offsets_topic;
            topic
                .get_or_insert_with(|| OffsetsTopic::without_header(&self.at))
                .add(fields, &self.at, true)
        };
        match result {
            Ok(replaced) => {
                self.tables.replaced_topics.extend(replaced.map(|at| (name.into(), at)))
            }
            Err(reason) => self.skip(reason),
        }
        Ok(())
    }

    /// Returns the place of a different row that this one replaces.
    fn read_other_topic(
        &mut self,
        name: &str,
        fields: &Fields<'_>,
        is_header: bool,
    ) -> Result<Option<Location>, Message> {
        if is_header {
            self.tables.topics.insert(name.to_owned(), fields.number("PartitionCount")?);
            let earlier =
                self.extras.topics.insert(name.into(), OffsetsTopic::new(fields, &self.at)?);
            self.earlier_topic = earlier.map(|topic| (name.into(), topic));
            return Ok(None);
        }
        match self.extras.topics.get_mut(name) {
            Some(topic) => topic.add(fields, &self.at, topic.is_complete()),
            None => self.read_listed(name, fields).map(|()| None),
        }
    }

    /// Reads a row of a filtered description, which has no headers.
    fn read_listed(&mut self, name: &str, fields: &Fields<'_>) -> Result<(), Message> {
        let row = OffsetsPartition::parse(fields, &self.at, None)?;
        if row.leader.is_none() || row.isr.len() < row.replicas.len() {
            self.extras.under_replicated.get_or_insert_default().push((name.into(), row));
        }
        Ok(())
    }

    pub(super) fn read_metadata(
        &mut self,
        metadata: Metadata<'_>,
        line: &str,
    ) -> Result<(), TableError> {
        let described = match metadata {
            Metadata::Start | Metadata::Count => return Ok(()),
            Metadata::Broker(id) => {
                self.tables.listed_brokers.insert(id);
                self.keep(&format!("broker {id} at …:…"));
                return Ok(());
            }
            Metadata::Topic { name, partitions } => {
                self.kcat_topic = Some(name.to_owned());
                format!("Topic: {name} PartitionCount: {partitions} ReplicationFactor:")
            }
            Metadata::Partition(row) => match &self.kcat_topic {
                Some(topic) => as_described(topic, row),
                None => {
                    self.tables.skipped.push(self.at.clone());
                    return Ok(());
                }
            },
        };
        self.keep(line);
        Fields::parse(&described).map_or(Ok(()), |fields| self.read_topic(&fields))
    }

    pub(super) fn end_topic(&mut self) -> Result<(), TableError> {
        if let Some((name, earlier)) = self.earlier_topic.take()
            && let Some(later) = self.extras.topics.get_mut(&name)
        {
            let replaced = reconcile(earlier, later);
            self.tables.replaced_topics.extend(replaced.map(|at| (name, at)));
        }
        let Some(mut topic) = self.topic.take() else {
            return Ok(());
        };
        if let Some(earlier) = self.tables.offsets_topic.take() {
            let ids = earlier.id.as_ref().zip(topic.id.as_ref());
            if ids.is_some_and(|(one, other)| one != other) {
                return Err(topic.at.error(Message::new(keys::TABLES_OTHER_CLUSTER)));
            }
            let replaced = reconcile(earlier, &mut topic);
            self.tables.replaced_topics.extend(replaced.map(|at| (OFFSETS_TOPIC.into(), at)));
        }
        self.tables.offsets_topic = Some(topic);
        Ok(())
    }
}

/// Returns the place of the earlier description if the two differ. If they agree, the one with the topic's settings is kept.
fn reconcile(earlier: OffsetsTopic, later: &mut OffsetsTopic) -> Option<Location> {
    if !earlier.has_state_of(later) {
        return Some(earlier.at);
    }
    if later.min_isr.is_none() {
        *later = earlier;
    }
    None
}
