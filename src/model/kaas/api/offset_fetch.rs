//! OffsetFetch (API key 9), versions 1 to 8.
//!
//! From v8, a request can name several groups. Unlike Kafka, kaas reads only its cache, which the
//! group's first JoinGroup fills. It ignores `requireStable` and cannot list all of a group's
//! offsets.
//!
//! A broker that does not coordinate the group lists each requested partition with offset -1 and no
//! error. Only the group's error code says NOT_COORDINATOR, and v1 does not send that field.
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

impl Broker {
    pub(super) fn handle_offset_fetch(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &OffsetFetch,
    ) -> (Response, &'static RuleRef) {
        let mut rule = rules::COORDINATES;
        let groups = request.groups.iter().map(|requested| {
            let is_own = self.accepts(&requested.group_id);
            if is_own {
                (self.offsets).prepare(context, &requested.group_id, CacheUse::Fetch);
                rule = match context.env.design.offsets_load {
                    OffsetsLoad::OnJoin => rules::COLD_CACHE,
                    _ => rules::LOAD_OFFSETS,
                };
            }
            // kaas returns only the requested partitions, so a request for all topics returns none.
            let topics = requested.topics.iter().flatten();
            let topics = topics.map(|topic| Topic {
                name: topic.name.clone(),
                partitions: topic
                    .partitions
                    .iter()
                    .map(|&partition| {
                        if !is_own {
                            return no_offset(partition);
                        }
                        let losses = &mut context.env.files.lost_offsets;
                        losses.on_fetch(&requested.group_id, &topic.name, partition);
                        self.offsets
                            .fetch(&requested.group_id, &topic.name, partition)
                    })
                    .collect(),
            });
            GroupOffsets {
                group_id: requested.group_id.clone(),
                error_code: if is_own {
                    ErrorCode::None
                } else {
                    ErrorCode::NotCoordinator
                },
                topics: topics.collect(),
            }
        });
        let groups = groups.collect();
        (Response::OffsetFetch(groups), rule)
    }
}

const fn no_offset(partition_index: i32) -> FetchedOffset {
    FetchedOffset {
        partition_index,
        committed_offset: -1,
        committed_leader_epoch: -1,
        metadata: None,
        error_code: ErrorCode::None,
    }
}
