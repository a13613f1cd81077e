//! Summaries of a group's members.

use std::collections::BTreeMap;
use std::sync::Arc;

use indexmap::IndexSet;
use orrery_model::base::collect::Collect;
use orrery_model::protocol::group::Member;
use orrery_model::sim::System;

/// Each protocol with the number of members that support it.
#[must_use]
pub fn protocol_support<'g>(members: &[Member<'g>]) -> Vec<(&'g str, usize)> {
    let protocols = members.iter().flat_map(|member| member.protocols);
    let names: IndexSet<_, fnv::FnvBuildHasher> =
        protocols.map(|protocol| &*protocol.name).collect();
    let supporters = |name| members.iter().filter_map(|member| member.protocol(name)).count();
    names.into_iter().map(|name| (name, supporters(name))).collect()
}

/// The client id by member id. `None` if the coordinator lacks the group.
#[must_use]
pub fn client_ids(system: &System, group: &str) -> Option<BTreeMap<Arc<str>, Arc<str>>> {
    let group = system.cluster().resident_group(group)?;
    let members = group.members().into_iter();
    Some(members.map(|member| (member.id.clone(), member.client_id.clone())).into_map())
}
