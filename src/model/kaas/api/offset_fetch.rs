//! OffsetFetch (API key 9), versions 1 to 8.
//!
//! From v8, a request can name several groups. Unlike Kafka, kaas reads only its cache, which the
//! group's first JoinGroup fills. It ignores `requireStable` and cannot list all of a group's
//! offsets.
//!
//! Not modelled: the member id and epoch of v9.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs, offset_store.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::CacheUse;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, GroupOffsets, OffsetFetch, Response, Topic};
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
            let topics = requested.topics.iter().flatten().filter(|_| is_own);
            let topics = topics.map(|topic| Topic {
                name: topic.name.clone(),
                partitions: topic
                    .partitions
                    .iter()
                    .map(|&partition| {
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
