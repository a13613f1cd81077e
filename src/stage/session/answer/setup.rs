//! What a scenario asks for and does not get: a request that is refused, and a topic that does not exist.

use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::EventKind;

use super::chain::sender;
use super::run_summary::RunSummary;
use crate::ActionKind;

impl RunSummary {
    /// The last request of the scenario's own that a broker has refused.
    pub(super) fn refused_request(&self) -> Option<(ApiKey, ErrorCode)> {
        let mut recent = self.run.events().iter().rev().take_while(|event| event.at >= self.start);
        recent.find_map(|event| match &event.what {
            // A first JoinGroup gets its member id in this way.
            EventKind::Answered {
                error: ErrorCode::None | ErrorCode::MemberIdRequired, ..
            } => None,
            EventKind::Answered { request, api, error, .. } if sender(request).is_none() => {
                Some(((*api)?, *error))
            }
            _ => None,
        })
    }

    /// The topics to which consumers subscribe, but which the cluster does not have.
    pub(super) fn missing_topics(&self) -> Vec<Arc<str>> {
        let simulation = self.run.simulation();
        let known = simulation.cluster().partition_counts();
        let wanted = simulation
            .clients()
            .iter()
            .flat_map(|(_, consumer)| consumer.settings().topics.iter().flatten());
        let is_deleted = |topic: &Arc<str>| {
            self.actions().any(|kind| *kind == ActionKind::DeleteTopic(topic.clone()))
        };
        let missing = wanted.filter(|topic| !known.contains_key(*topic) && !is_deleted(topic));
        Vec::from_iter(missing.cloned().into_set())
    }
}
