//! The groups that brokers drop or list although the assignment says otherwise, as under a faulty rule.

use orrery_model::kaas::cluster::Cluster;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Playback;

pub(crate) fn dropped_until(replay: &Playback, position: u32) -> usize {
    let sweeps = (0..position).filter(|frame| replay.events_of(*frame).iter().any(is_drop));
    let counts = sweeps.map(|frame| {
        let after = replay.state_at(frame + 1);
        after.system().kaas().map_or(0, |cluster| dropped(cluster, replay.events_of(frame)))
    });
    counts.sum()
}

const fn is_drop(event: &Event) -> bool {
    matches!(event.what, EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. })
}

/// Groups dropped by the broker that they are pinned to or, without an entry, hashed to.
fn dropped(cluster: &Cluster, events: &[Event]) -> usize {
    let wrongly = |event: &&Event| {
        let (Some(broker), Some(group)) = (&event.broker, &event.group) else {
            return false;
        };
        let coordinates = cluster.applied(broker).is_some_and(|view| {
            view.entry(group).or_else(|| view.hash_answer(group)) == Some(&**broker)
        });
        is_drop(event) && coordinates
    };
    events.iter().filter(wrongly).count()
}

pub(crate) fn listed(cluster: &Cluster) -> usize {
    let wrongly = |broker: &std::sync::Arc<str>| {
        let view = cluster.applied(broker);
        let elsewhere = cluster
            .list(broker)
            .into_iter()
            .filter(|group| view.is_some_and(|view| view.owner(group).broker != Some(&**broker)));
        elsewhere.count()
    };
    cluster.live().iter().map(wrongly).sum()
}
