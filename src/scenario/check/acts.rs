//! What is done to the cluster and by clients.

use super::sentences::{flavor_only, no_client, no_partition, same_node};
use super::story::{Checked, Story};
use super::{leaves, node_id};
use crate::base::cast::u64_of;
use crate::base::json::Json;
use crate::base::limits::CLIENTS_MAX;
use crate::base::messages::{Message, keys};
use crate::client::numbered;
use crate::scenario::error::Path;
use crate::scenario::fields::need;
use crate::scenario::schema;
use crate::scenario::value::{brief_text, list, member, text, text_of, unsigned};

impl<'s> Story<'s> {
    pub(super) fn cluster(&mut self, step: &'s Json, path: &Path<'_>) -> Checked {
        let name = text_of(step, "cluster").unwrap_or_default();
        let flavor = if self.is_kaas { "kaas" } else { "kafka" };
        if let Some(only) =
            schema::flavor_of(&format!("cluster_{name}")).filter(|only| *only != flavor)
        {
            return Err(path.key("cluster").problem(
                member(step, "cluster").unwrap_or(step),
                flavor_only(name, only),
            ));
        }
        let field = |key: &str| member(step, key);
        if let ("add", Some(value), Some(id)) = (name, field("broker"), text_of(step, "broker")) {
            let same = self
                .brokers
                .iter()
                .find(|other| **other != id && node_id(other) == node_id(id));
            if let Some(other) = same {
                return Err(path.key("broker").problem(value, same_node(id, other)));
            }
            self.brokers.push(id);
        }
        for key in ["broker", "to", "from"] {
            if let Some(value) = field(key) {
                self.broker(text(value), &path.key(key), value)?;
            }
        }
        let readers = field("apply").and_then(list).unwrap_or_default();
        for (at, value) in readers.iter().enumerate() {
            self.broker(text(value), &path.key("apply").index(at), value)?;
        }
        if let ("leader", Some(value)) = (name, field("partition")) {
            self.offsets_partition(value, &path.key("partition"))?;
        }
        self.topic(name, step, path)?;
        if let ("restart", Some(config)) = (name, field("config")) {
            let definition = format!("{flavor}Config");
            let mut problems = Vec::new();
            schema::definition(&definition, config, &path.key("config"), &mut problems);
            if let Some(problem) = problems.into_iter().next() {
                return Err(problem);
            }
        }
        if let (Some(value), Some(id)) = (field("id"), text_of(step, "id")) {
            need(
                self.clients.contains_key(id),
                &path.key("id"),
                value,
                || no_client(id),
            )?;
        }
        if let (Some(value), Some(file)) = (field("path"), text_of(step, "path")) {
            need(!leaves(file), &path.key("path"), value, || {
                Message::new(keys::SCENARIO_PATH).with("value", brief_text(file))
            })?;
        }
        Ok(())
    }

    /// One partition of the offsets topic, or a list of them.
    fn offsets_partition(&self, value: &Json, path: &Path<'_>) -> Checked {
        let all = list(value).unwrap_or(std::slice::from_ref(value)).iter();
        for (one, number) in all.filter_map(|one| Some((one, unsigned(one)?))) {
            need(number < self.partitions, path, one, || {
                no_partition(&number.to_string(), self.partitions)
            })?;
        }
        Ok(())
    }

    fn topic(&mut self, name: &str, step: &'s Json, path: &Path<'_>) -> Checked {
        let (Some(value), Some(topic)) = (member(step, "topic"), text_of(step, "topic")) else {
            return Ok(());
        };
        let path = path.key("topic");
        let partitions = member(step, "partitions").and_then(unsigned);
        let known = self.topics.get(topic).copied();
        match (name, known) {
            ("createTopic", Some(_)) => {
                return Err(path.problem(
                    value,
                    Message::new(keys::SCENARIO_TOPIC_EXISTS).with("value", brief_text(topic)),
                ));
            }
            ("addPartitions" | "deleteTopic", None) => {
                return Err(path.problem(
                    value,
                    Message::new(keys::SCENARIO_TOPIC_UNKNOWN).with("value", brief_text(topic)),
                ));
            }
            ("addPartitions", Some(had)) if partitions.is_none_or(|total| total <= had) => {
                let message =
                    Message::new(keys::SCENARIO_TOPIC_SHRINKS).with("value", brief_text(topic));
                return Err(path.problem(value, message.with("limit", had)));
            }
            ("deleteTopic", Some(_)) => {
                self.topics.remove(topic);
            }
            _ => {
                self.topics.insert(topic, partitions.unwrap_or(1));
            }
        }
        Ok(())
    }

    pub(super) fn client(&mut self, step: &'s Json, path: &Path<'_>) -> Checked {
        let Some((value, id)) = member(step, "id").and_then(|value| Some((value, text(value)?)))
        else {
            return Ok(());
        };
        let action = text_of(step, "client").unwrap_or_default();
        let id_path = path.key("id");
        if action != "start" {
            let is_up = self.clients.get(id) == Some(&true);
            need(is_up, &id_path, value, || {
                Message::new(keys::SCENARIO_CLIENT_DOWN).with("value", id)
            })?;
            if ["stop", "crash"].contains(&action) {
                self.clients.insert(id.to_owned(), false);
            }
            return Ok(());
        }
        let ids = match member(step, "count").and_then(unsigned) {
            None => vec![id.to_owned()],
            Some(count) => (0..count).map(|number| numbered(id, number)).collect(),
        };
        for id in ids {
            let is_free = self.clients.get(&id) != Some(&true) && !self.sent.contains_key(&*id);
            need(is_free, &id_path, value, || {
                Message::new(keys::SCENARIO_NAME_TWICE).with("value", &*id)
            })?;
            self.clients.insert(id, true);
        }
        if let Some(value) = member(step, "bootstrap") {
            self.broker(text(value), &path.key("bootstrap"), value)?;
        }
        let count = u64_of(self.clients.len());
        need(count <= CLIENTS_MAX, &id_path, value, || {
            Message::new(keys::SCENARIO_COUNT)
                .with("value", count.to_string())
                .with("side", "most")
                .with("limit", CLIENTS_MAX.to_string())
        })
    }
}
