//! DeleteGroups (API key 42), versions 0 to 2.
//!
//! Not modelled: the write timeout on an isolated former leader, which here deletes its own copy
//! and reports success.
//!
//! Source: Apache Kafka 4.4.0, GroupCoordinatorShard.java, ClassicGroup.java
//! `validateDeleteGroup`.

use std::sync::Arc;

use crate::kafka::context::HandlerContext;
use crate::kafka::coordinator::Coordinator;
use crate::kafka::offsets::partition_offset;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::{ErrorCode, Response};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;

impl Coordinator {
    /// Returns the indexes of the groups whose deletion waits until earlier records are committed.
    pub(super) fn postponed_deletions(&self, groups: &[Arc<str>]) -> Vec<usize> {
        let groups = groups.iter().enumerate();
        groups
            .filter(|(_, id)| self.has_uncommitted(self.partition(id)))
            .map(|(index, _)| index)
            .collect()
    }

    /// Deletes the groups that are not `postponed`. The others get the result of a timeout.
    pub(super) fn handle_delete_groups(
        &mut self,
        context: &mut HandlerContext<'_>,
        groups: &[Arc<str>],
        postponed: &[usize],
    ) -> Response {
        let groups = groups.iter().enumerate();
        let results = groups.map(|(index, id)| match postponed.binary_search(&index) {
            Ok(_) => (id.clone(), ErrorCode::CoordinatorNotAvailable),
            Err(_) => (id.clone(), self.delete_group(context, id)),
        });
        Response::DeleteGroups(results.collect())
    }

    pub(super) fn delete_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
    ) -> ErrorCode {
        context.env.partition = self.partition(id);
        match self.loaded_shard(id) {
            Ok(shard) => shard.delete(context, id),
            Err(rejection) => rejection.error,
        }
    }
}

impl Shard {
    /// Deletes an Empty group and all its offsets.
    fn delete(&mut self, context: &mut HandlerContext<'_>, id: &Arc<str>) -> ErrorCode {
        let Some(state) = self.state_of(id) else {
            return ErrorCode::GroupIdNotFound;
        };
        if state != GroupState::Empty {
            return ErrorCode::NonEmptyGroup;
        }
        self.purge(context, id);
        ErrorCode::None
    }

    /// Removes a group and all its offsets.
    pub(in crate::kafka) fn purge(&mut self, context: &mut HandlerContext<'_>, id: &Arc<str>) {
        let pending: Vec<_> = self
            .store
            .pending(id)
            .into_iter()
            .flat_map(|(_, offsets)| offsets.keys().cloned())
            .collect();
        let visible = self.store.offsets(id);
        let mut removed = Vec::new();
        for at in visible.keys().chain(&pending) {
            if self.store.remove_offset(id, at) {
                removed.push(partition_offset(at, None));
            }
        }
        if !removed.is_empty() {
            context.emit(Some(id), EventKind::OffsetsRemoved { offsets: removed }, rules::DELETE);
        }
        self.remove(context, id, rules::DELETE);
    }
}
