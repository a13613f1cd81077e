//! ListGroups (API key 16), versions 0 to 5.
//!
//! v4 adds the state filter and v5 the type filter. The request fails while any partition is
//! loading.
//!
//! Not modelled: group types other than `classic`.
//!
//! Source: apache/kafka 1eb7644, GroupMetadataManager.java `listGroups`.

use std::sync::Arc;

use crate::kafka::coordinator::Coordinator;
use crate::kafka::shard::Shard;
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
    /// Lists the groups that match the filters, ignoring case and surrounding whitespace.
    fn list(&self, request: &ListGroups) -> Vec<ListedGroup> {
        let names = |filter: &[Arc<str>], name: &str| {
            filter.is_empty()
                || filter
                    .iter()
                    .any(|requested| requested.trim().eq_ignore_ascii_case(name))
        };
        let groups = self.groups().filter(|group| {
            self.is_written(group)
                && names(&request.states_filter, group.state().as_str())
                && names(&request.types_filter, "classic")
        });
        groups
            .map(|group| ListedGroup {
                group_id: group.id.clone(),
                protocol_type: group.protocol_type.clone().unwrap_or_default(),
                group_state: group.state().as_str(),
            })
            .collect()
    }
}
