//! The request that makes a group lose offsets in the session's own cluster.

use std::sync::Arc;

use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::kaas::offsets::parse_key;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Flavor;
use serde_json::json;

use super::Headline;
use super::exposure::takeovers;
use crate::{Edit, Session};

impl Session {
    /// A commit that reaches a new coordinator before any JoinGroup, with the time at which to send it.
    ///
    /// It is for a group at risk in `headline`, and for the `followed` one if possible. It repeats one of the group's
    /// stored offsets, so the group needs a second one to lose. Only the groups of one move are tried, and none of a lab.
    #[must_use]
    pub fn early_commit(
        &self,
        headline: &Headline,
        followed: Option<&str>,
    ) -> Option<(Millis, Edit)> {
        if headline.exposed.is_empty() || self.is_live() {
            return None;
        }
        let run = self.run(Flavor::Kaas)?;
        let placement = run.placement();
        let states = placement.states_of(self.scope()?.first..self.actions_started());
        let moves = takeovers(placement, states, run.position()).into_iter();
        let moves = moves.flat_map(|(state, all)| all.into_iter().map(move |one| (state, one)));
        let mut moves = Vec::from_iter(moves.filter(|(_, (id, _))| headline.exposed.contains(id)));
        moves.order_by_key(|(_, (id, _))| Some(&**id) != followed);
        // Restoring a state is slow, so only one is tried.
        let (first, _) = *moves.first()?;
        let simulation = run.playback().state_at(first.frames);
        let cluster = simulation.system().kaas().ok()?;
        let commit = |group: &Arc<str>, broker: &Arc<str>| {
            if commits_before_join(run.events(), first.at, group, broker) {
                return None;
            }
            let file = cluster.offsets_file(group)?.ok()?;
            let [repeated, _, ..] = file.offsets.as_slice() else {
                return None;
            };
            let (topic, partition) = parse_key(&repeated.key)?;
            let partitions =
                json!([{"partitionIndex": partition, "committedOffset": repeated.offset}]);
            let body =
                json!({"groupId": group, "topics": [{"name": topic, "partitions": partitions}]});
            Some(json!({"request": "OffsetCommit", "broker": broker, "body": body}))
        };
        let mut simultaneous = moves.iter().filter(|(state, _)| state.at == first.at);
        let step = simultaneous.find_map(|(_, (group, broker))| commit(group, broker))?;
        Some((first.at, Edit::Steps(vec![step.into()])))
    }
}

/// Whether the group's own consumers commit to `broker` before they join it, and so would store the erased offsets again.
fn commits_before_join(events: &[Event], from: Millis, group: &str, broker: &str) -> bool {
    let later = events.iter().filter(|event| event.at >= from);
    later
        .filter(|event| {
            event.group.as_deref() == Some(group) && event.broker.as_deref() == Some(broker)
        })
        .find_map(|event| match event.what {
            EventKind::GroupCreated => Some(false),
            EventKind::OffsetsStored { .. } => Some(true),
            _ => None,
        })
        .unwrap_or(false)
}
