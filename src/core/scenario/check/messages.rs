//! Messages that several checks share.

use std::collections::BTreeSet;

use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::node_id;

use super::context::field;
use crate::error::{Path, Problem};
use crate::value::brief_text;
use crate::{Flavor, keys};

pub(super) fn no_broker(id: &str, known: &[String]) -> Message {
    let known: BTreeSet<_> = known.iter().map(String::as_str).into_set();
    let known: Vec<_> = known.into_iter().collect();
    Message::new(keys::SCENARIO_BROKER_UNKNOWN)
        .with("value", brief_text(id))
        .with("known", known.join(", "))
}

pub(super) fn no_client(id: &str) -> Message {
    Message::new(keys::SCENARIO_CLIENT_UNKNOWN).with("value", brief_text(id))
}

pub(super) fn no_partition(number: &str, limit: u64) -> Message {
    Message::new(keys::SCENARIO_PARTITION).with("value", number).with("limit", limit)
}

pub(super) fn same_node(one: &str, other: &str) -> Message {
    Message::new(keys::SCENARIO_NODE_ID)
        .with("value", one)
        .with("other", other)
        .with("number", node_id(one))
}

pub(super) fn flavor_only(thing: &str, flavor: &str) -> Message {
    Message::new(keys::SCENARIO_FLAVOR_ONLY).with("value", thing).with("flavor", flavor)
}

pub(super) fn ahead(ms: u64, now: u64) -> Message {
    Message::new(keys::SCENARIO_TIME_AHEAD).with("value", ms).with("limit", now)
}

pub(crate) fn name_taken(name: &str) -> Message {
    Message::new(keys::SCENARIO_NAME_TWICE).with("value", name)
}

/// The problem of a `cluster` step that `flavor` does not have.
pub(crate) fn other_flavor_command(step: &Json, flavor: Flavor, path: &Path<'_>) -> Problem {
    let name = field(step, "cluster");
    let message = flavor_only(name.as_str().unwrap_or_default(), flavor.other().as_str());
    path.key("cluster").problem(name, message)
}
