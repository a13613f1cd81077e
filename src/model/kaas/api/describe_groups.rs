//! DescribeGroups (API key 15), versions 0 to 5.
//!
//! Unlike Kafka, kaas never returns member metadata or assignments, and describes an unknown group
//! as Empty.
//!
//! Not modelled: client hosts and authorized operations.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs.

use std::sync::Arc;

use crate::kaas::coordinator::Broker;
use crate::kaas::group::State;
use crate::kaas::rules;
use crate::protocol::api::{DescribedGroup, DescribedMember, ErrorCode, Response};
use crate::protocol::rules::{ReadFilter, RuleRef, Rules};

impl Broker {
    pub(super) fn handle_describe_groups(
        &self,
        groups: &[Arc<str>],
        variants: &Rules,
    ) -> (Response, &'static RuleRef) {
        let groups = groups.iter().map(|group| self.describe(group, variants));
        (Response::DescribeGroups(groups.collect()), rules::DESCRIBE)
    }

    /// Describes a group. One that this broker coordinates but has not loaded is Empty; Kafka
    /// reports Dead.
    pub(crate) fn describe(&self, id: &Arc<str>, rules: &Rules) -> DescribedGroup {
        let is_shown = rules.read_filter == ReadFilter::Off || self.accepts(id);
        let group = self.resident.get(id).filter(|_| is_shown);
        let members = group.iter().flat_map(|group| group.members.iter());
        let members = members.map(|(id, member)| DescribedMember {
            member_id: id.clone(),
            group_instance_id: member.instance.clone(),
            client_id: member.client_id.clone(),
            member_metadata: Arc::default(),
            member_assignment: Arc::default(),
        });
        DescribedGroup {
            error_code: if is_shown {
                ErrorCode::None
            } else {
                ErrorCode::NotCoordinator
            },
            group_id: id.clone(),
            group_state: match group {
                Some(group) => group.state.as_str(),
                None if is_shown => State::Empty.as_str(),
                None => "",
            },
            protocol_type: group
                .map(|group| group.protocol_type.clone())
                .unwrap_or_default(),
            protocol_data: group
                .map(|group| group.protocol.clone())
                .unwrap_or_default(),
            members: members.collect(),
        }
    }
}
