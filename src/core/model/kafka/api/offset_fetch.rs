//! OffsetFetch (API key 9), versions 0 to 9.
//!
//! v2 adds the top-level error code and fetching all topics, v7 `requireStable`, and v8 several
//! groups per request. v9 adds the member id and epoch, which only consumer groups check.
//!
//! Not modelled: the ZooKeeper storage of v0.
//!
//! Source: Apache Kafka 4.4.0, OffsetMetadataManager.java, ClassicGroup.java.

use std::sync::Arc;

use crate::assignor::Partition;
use crate::kafka::coordinator::Coordinator;
use crate::kafka::store::Store;
use crate::protocol::api::{
    ErrorCode, FetchedGroup, FetchedOffset, GroupOffsets, OffsetFetch, Response, Topic,
};
use crate::protocol::handler::Rejection;

impl Coordinator {
    pub(super) fn handle_offset_fetch(&mut self, request: &OffsetFetch, version: i16) -> Response {
        let groups = request.groups.iter().map(|requested| {
            self.fetch_group(requested, request.require_stable)
                .unwrap_or_else(|rejection| fetch_error(requested, rejection.error, version))
        });
        Response::OffsetFetch(groups.collect())
    }

    fn fetch_group(
        &mut self,
        request: &FetchedGroup,
        require_stable: bool,
    ) -> Result<GroupOffsets, Rejection> {
        let id = &request.group_id;
        let shard = self.loaded_shard(id)?;
        let consumer_group = match require_stable {
            true => shard.consumer_group(id),
            false => shard.written_consumer_group(id),
        };
        if let Some(group) = consumer_group {
            group.validate_fetch(request)?;
        }
        let exists = consumer_group.is_some() || shard.group(id).is_some();
        Ok(fetch(&shard.store, request, exists, require_stable))
    }
}

/// Returns a group's committed offsets. A group that does not exist has none.
fn fetch(
    store: &Store,
    request: &FetchedGroup,
    exists: bool,
    require_stable: bool,
) -> GroupOffsets {
    let offsets = if exists { store.offsets(&request.group_id) } else { Arc::default() };
    let one = |topic: &Arc<str>, partition: i32| {
        let at = Partition::new(topic, partition);
        // This applies even if the group no longer exists.
        let is_unstable = require_stable && store.is_pending(&request.group_id, &at);
        let offset = offsets.get(&at).filter(|_| !is_unstable);
        FetchedOffset {
            partition_index: partition,
            committed_offset: offset.map_or(-1, |offset| offset.offset),
            committed_leader_epoch: offset.map_or(-1, |offset| offset.leader_epoch),
            metadata: Some(offset.map(|offset| offset.metadata.clone()).unwrap_or_default()),
            error_code: if is_unstable { ErrorCode::UnstableOffsetCommit } else { ErrorCode::None },
        }
    };
    let mut topics: Vec<Topic<FetchedOffset>> = Vec::new();
    match &request.topics {
        Some(requested) => topics.extend(requested.iter().map(|topic| Topic {
            name: topic.name.clone(),
            partitions:
                topic.partitions.iter().map(|partition| one(&topic.name, *partition)).collect(),
        })),
        None => {
            for Partition { topic, partition } in offsets.keys() {
                let offset = one(topic, *partition);
                match topics.last_mut().filter(|last| last.name == *topic) {
                    Some(last) => last.partitions.push(offset),
                    None => topics.push(Topic { name: topic.clone(), partitions: vec![offset] }),
                }
            }
        }
    }
    GroupOffsets { group_id: request.group_id.clone(), error_code: ErrorCode::None, topics }
}

/// Builds a group's error result. Before v2 there is no top-level error code, so each partition
/// carries it.
fn fetch_error(requested: &FetchedGroup, error: ErrorCode, version: i16) -> GroupOffsets {
    let each = |topic: &Topic<i32>| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|&partition_index| FetchedOffset {
                partition_index,
                committed_offset: -1,
                committed_leader_epoch: -1,
                metadata: Some(Arc::default()),
                error_code: error,
            })
            .collect(),
    };
    let topics = requested.topics.iter().flatten().filter(|_| version < 2);
    GroupOffsets {
        group_id: requested.group_id.clone(),
        error_code: error,
        topics: topics.map(each).collect(),
    }
}
