//! OffsetFetch (API key 9), versions 1 to 8.
//!
//! From v8, a request can name several groups. Unlike Kafka, kaas ignores `requireStable`. 0.3.7 reads
//! only its cache, which the group's first JoinGroup fills, and cannot list all of a group's offsets.
//!
//! A broker that refuses the group lists each requested partition with offset -1. v1 does not send the
//! group's error code, so there 0.3.7 reports no error at all.
//!
//! Not modelled: the member id and epoch of v9.
//!
//! Source: kaas-rs/kaas 44f5471, handlers/offset_fetch.rs, manager.rs, offset_store.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::CacheUse;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, FetchedOffset, GroupOffsets, OffsetFetch, Response, Topic};
use crate::protocol::design::OffsetsLoad;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_offset_fetch(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &OffsetFetch,
        api_version: i16,
    ) -> (Response, &'static RuleRef) {
        let mut rule = rules::COORDINATES;
        let groups = request.groups.iter().map(|requested| {
            let group = &requested.group_id;
            let error_code = if !self.accepts(group) {
                ErrorCode::NotCoordinator
            } else if self.offsets.prepare(context, group, CacheUse::Fetch).is_err() {
                rule = rules::UNREADABLE;
                ErrorCode::CoordinatorLoadInProgress
            } else {
                rule = match context.env.design.offsets_load {
                    OffsetsLoad::OnJoin if !context.has(Behaviour::LoadsOnUse) => rules::COLD_CACHE,
                    _ => rules::LOAD_OFFSETS,
                };
                ErrorCode::None
            };
            let is_served = error_code == ErrorCode::None;
            let all = (requested.topics.is_none()
                && is_served
                && context.has(Behaviour::FetchesLikeKafka))
            .then(|| self.offsets.partitions(group));
            let partition_error = match api_version {
                1 if context.has(Behaviour::FetchesLikeKafka) => error_code,
                _ => ErrorCode::None,
            };
            let topics = requested.topics.iter().chain(&all).flatten();
            let topics = topics.map(|topic| Topic {
                name: topic.name.clone(),
                partitions: topic
                    .partitions
                    .iter()
                    .map(|&partition| {
                        if !is_served {
                            return no_offset(partition, partition_error);
                        }
                        let losses = &mut context.env.files.lost_offsets;
                        losses.on_fetch(group, &topic.name, partition);
                        self.offsets.fetch(group, &topic.name, partition)
                    })
                    .collect(),
            });
            GroupOffsets { group_id: group.clone(), error_code, topics: topics.collect() }
        });
        let groups = groups.collect();
        (Response::OffsetFetch(groups), rule)
    }
}

const fn no_offset(partition_index: i32, error_code: ErrorCode) -> FetchedOffset {
    FetchedOffset {
        partition_index,
        committed_offset: -1,
        committed_leader_epoch: -1,
        metadata: None,
        error_code,
    }
}
