//! The states of a group and its consumers, in words and as counted symbols.

use std::collections::BTreeMap;

use orrery_figure::Mark;
use orrery_model::base::messages::grouped;
use orrery_session::view::inspect::Activity;
use orrery_session::{ConsumerStatus, Run, SceneGroup};
use yew::prelude::*;

use crate::app::messages::{keys, say, t, tell};
use crate::widgets::figure;

/// The group state at the coordinator.
pub fn state(run: &Run, group: &SceneGroup) -> String {
    run.group_state(&group.id).map_or_else(|| t(keys::CLUSTER_MARK_NOT_IN_MEMORY), str::to_owned)
}

pub fn consumer_totals(consumers: &[ConsumerStatus]) -> Html {
    let total = |(activity, count): (Activity, u64)| {
        html! {
            <span class="cluster-symbols" role="img" title={describe_count((activity, count))} data-count={grouped(count)}>
                { figure::symbol(Mark::Consumer(activity)) }
            </span>
        }
    };
    count_by_activity(consumers).into_iter().map(total).collect()
}

/// For example "2 consumers reading", for each activity.
pub fn describe_consumers(consumers: &[ConsumerStatus]) -> impl Iterator<Item = String> {
    count_by_activity(consumers).into_iter().map(describe_count)
}

fn describe_count((activity, count): (Activity, u64)) -> String {
    say(keys::CLUSTER_CONSUMER_COUNT)
        .count("count", count)
        .arg("state", tell(&activity.label()))
        .text()
}

fn count_by_activity(consumers: &[ConsumerStatus]) -> BTreeMap<Activity, u64> {
    let mut counts = BTreeMap::new();
    for consumer in consumers {
        *counts.entry(consumer.activity).or_default() += 1;
    }
    counts
}
