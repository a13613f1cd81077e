//! ListGroups (API key 16), versions 0 to 4.
//!
//! Unlike Kafka, kaas lists only groups in memory, not those that only have an offsets file. The
//! state filter (v4+) is case-sensitive.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs.

use crate::kaas::coordinator::Broker;
use crate::kaas::rules;
use crate::protocol::api::consumer_group::GroupType;
use crate::protocol::api::{ErrorCode, ListGroups, ListedGroup, Response};
use crate::protocol::design::ReadFilter;
use crate::protocol::rules::RuleRef;

impl Broker {
    pub(super) fn handle_list_groups(
        &self,
        request: &ListGroups,
        filter: ReadFilter,
    ) -> (Response, &'static RuleRef) {
        let shown = self.list(filter).into_iter().filter_map(|id| {
            let group = self.resident.get(&id)?;
            Some(ListedGroup {
                protocol_type: group.protocol_type.clone(),
                group_state: group.state.as_str(),
                group_id: id,
                group_type: GroupType::Classic,
            })
        });
        let states = &request.states_filter;
        let matches_filter = |group: &ListedGroup| {
            states.is_empty() || states.iter().any(|state| **state == *group.group_state)
        };
        let groups = shown.filter(matches_filter).collect();
        (Response::ListGroups(ErrorCode::None, groups), rules::DESCRIBE)
    }
}
