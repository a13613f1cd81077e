//! DescribeGroups (API key 15), versions 0 to 5.
//!
//! Unlike Kafka, kaas never returns member metadata or assignments. 0.3.7 describes an unknown
//! group as Empty.
//!
//! Not modelled: client hosts and authorized operations.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs.

use std::sync::Arc;

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::group::State;
use crate::kaas::offset_store::CacheUse;
use crate::kaas::rules;
use crate::protocol::api::{DescribedGroup, DescribedMember, ErrorCode, Response};
use crate::protocol::design::ReadFilter;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_describe_groups(
        &mut self,
        context: &mut HandlerContext<'_>,
        groups: &[Arc<str>],
    ) -> (Response, &'static RuleRef) {
        let groups = groups.iter().map(|group| self.describe(context, group));
        (Response::DescribeGroups(groups.collect()), rules::DESCRIBE)
    }

    fn describe(&mut self, context: &mut HandlerContext<'_>, id: &Arc<str>) -> DescribedGroup {
        let is_own = self.accepts(id);
        let error_code = if !is_own && context.env.design.read_filter == ReadFilter::On {
            ErrorCode::NotCoordinator
        } else if is_own && self.offsets.prepare(context, id, CacheUse::Describe).is_err() {
            ErrorCode::CoordinatorLoadInProgress
        } else {
            ErrorCode::None
        };
        let is_shown = error_code == ErrorCode::None;
        let is_unknown = context.has(Behaviour::LoadsOnUse) && !self.offsets.has(id);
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
            error_code,
            group_id: id.clone(),
            group_state: match group {
                Some(group) => group.state.as_str(),
                None if is_shown && is_unknown => "Dead",
                None if is_shown => State::Empty.as_str(),
                None => "",
            },
            protocol_type: group.map(|group| group.protocol_type.clone()).unwrap_or_default(),
            protocol_data: group.map(|group| group.protocol.clone()).unwrap_or_default(),
            members: members.collect(),
        }
    }
}
