//! ListGroups (API key 16), versions 0 to 5.
//!
//! v4 adds the state filter and v5 the type filter. The request fails while any partition is
//! loading.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java `listGroups`.

use std::sync::Arc;

use crate::kafka::coordinator::Coordinator;
use crate::kafka::shard::Shard;
use crate::protocol::api::consumer_group::{GroupType, PROTOCOL_TYPE};
use crate::protocol::api::{ErrorCode, ListGroups, ListedGroup, Response};

impl Coordinator {
    pub(super) fn handle_list_groups(&self, body: &ListGroups) -> Response {
        if self.shards.values().any(|shard| !shard.is_loaded()) {
            return Response::ListGroups(ErrorCode::CoordinatorLoadInProgress, Vec::new());
        }
        let groups = self.shards.values().flat_map(|shard| shard.list(body));
        Response::ListGroups(ErrorCode::None, groups.collect())
    }
}

impl Shard {
    /// Lists the groups that match the filters, ignoring case and whitespace around a state.
    fn list(&self, request: &ListGroups) -> Vec<ListedGroup> {
        let classic = self.groups().filter(|group| self.is_written(group));
        let classic = classic.map(|group| ListedGroup {
            group_id: group.id.clone(),
            protocol_type: group.protocol_type.clone().unwrap_or_default(),
            group_state: group.state().as_str(),
            group_type: GroupType::Classic,
        });
        let consumer = self.store.consumer_groups().keys().filter_map(|id| {
            Some(ListedGroup {
                group_id: id.clone(),
                protocol_type: PROTOCOL_TYPE.into(),
                group_state: self.written_consumer_group(id)?.state().as_str(),
                group_type: GroupType::Consumer,
            })
        });
        let accepts = |filter: &[Arc<str>], matches: &dyn Fn(&str) -> bool| {
            filter.is_empty() || filter.iter().any(|name| matches(name))
        };
        classic
            .chain(consumer)
            .filter(|group| {
                let is_state = |name: &str| name.trim().eq_ignore_ascii_case(group.group_state);
                let is_type = |name: &str| name.eq_ignore_ascii_case(group.group_type.as_str());
                accepts(&request.states_filter, &is_state)
                    && accepts(&request.types_filter, &is_type)
            })
            .collect()
    }
}
