//! The symbols on brokers, groups and consumers, and their legend.

use std::collections::{BTreeMap, BTreeSet};

use orrery::base::collect::CollectByInsertion as _;
use orrery::base::messages::grouped;
use orrery::client::State;
use orrery::protocol::group::GroupState;
use orrery::scenario::Flavor;
use orrery::session::{ConsumerStatus, Run, Scene, SceneGroup};
use yew::prelude::*;

use super::RunState;
use crate::app::messages::{keys, say, t};
use crate::views::cluster::state::{Density, ViewOptions};
use crate::widgets::ui;

/// A symbol, in the order of the legend. Symbols differ in shape as well as colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    Reading,
    Reconnecting,
    Rejoining,
    Stalled,
    Stopped,
    Hashed,
    Pinned,
    /// Pinned to another broker than the hash selects.
    OffHash,
    Moved,
    Stale,
    /// The group state at the coordinator, or `None` if the group is not in its memory.
    State(Option<GroupState>),
    Controller,
}

impl Mark {
    pub fn of_placement(group: &SceneGroup) -> Self {
        match group.pinned {
            false => Self::Hashed,
            true if group.coordinator == group.hash_broker => Self::Pinned,
            true => Self::OffHash,
        }
    }

    /// The only mark of a group that is drawn as a dot or as pixels.
    pub fn of_dot(group: &SceneGroup) -> Self {
        if group.moved {
            Self::Moved
        } else {
            Self::of_placement(group)
        }
    }

    pub fn of_state(run: &Run, group: &SceneGroup) -> Self {
        Self::State(run.simulation().cluster().group_state(&group.id))
    }

    /// Stable has no mark: it is the normal state, and its icon resembles a consumer.
    pub fn of_unstable(run: &Run, group: &SceneGroup) -> Option<Self> {
        Some(Self::of_state(run, group))
            .filter(|mark| *mark != Self::State(Some(GroupState::Stable)))
    }

    fn of_consumer(consumer: &ConsumerStatus) -> Self {
        match consumer.state {
            State::Stable if consumer.reading => Self::Reading,
            State::Stable | State::Rediscovering => Self::Reconnecting,
            State::Rebalancing => Self::Rejoining,
            State::Paused => Self::Stalled,
            State::Fenced | State::Dead => Self::Stopped,
        }
    }

    pub fn label(self) -> String {
        t(match self {
            Self::Reading => keys::CLUSTER_MARK_READING,
            Self::Reconnecting => keys::CLUSTER_MARK_RECONNECTING,
            Self::Rejoining => keys::CLUSTER_MARK_REJOINING,
            Self::Stalled => keys::CLUSTER_MARK_STALLED,
            Self::Stopped => keys::CLUSTER_MARK_STOPPED,
            Self::Hashed => keys::CLUSTER_MARK_HASHED,
            Self::Pinned => keys::CLUSTER_MARK_PINNED,
            Self::OffHash => keys::CLUSTER_MARK_OFF_HASH,
            Self::Moved => keys::CLUSTER_MARK_MOVED,
            Self::Stale => keys::CLUSTER_MARK_STALE,
            Self::State(Some(state)) => return state.to_string(),
            Self::State(None) => keys::CLUSTER_MARK_NOT_IN_MEMORY,
            Self::Controller => keys::CLUSTER_MARK_CONTROLLER,
        })
    }

    /// The symbol on a card or a named group.
    pub fn symbol(self) -> Html {
        match self {
            Self::Pinned => ui::icon_as("pin", "cluster-pin"),
            Self::OffHash => {
                html! { <span class="cluster-off-hash">{ ui::icon("pin") }{ ui::icon("neq") }</span> }
            }
            _ => self.shape(),
        }
    }

    /// The symbol among dots.
    fn shape(self) -> Html {
        let class = match self {
            Self::Reading => "reading",
            Self::Reconnecting => "reconnecting",
            Self::Rejoining => "rejoining",
            Self::Stalled => "stalled",
            Self::Hashed => "hashed",
            Self::Pinned => "pinned",
            Self::OffHash => "off-hash",
            Self::Moved => "moved",
            Self::Stale => "stale",
            Self::Stopped => return ui::icon_as("x", "error-text"),
            Self::State(state) => return ui::icon_as(ui::state_icon(state), "dim"),
            Self::Controller => return ui::icon_as("crown", "dim"),
        };
        html! { <i class={classes!("cluster-mark", class)}></i> }
    }

    /// The symbol with an accessible name.
    pub fn labelled(self) -> Html {
        html! { <span class="cluster-symbols" role="img" title={self.label()}>{ self.symbol() }</span> }
    }

    fn is_consumer(self) -> bool {
        self <= Self::Stopped
    }
}

/// One symbol per consumer, or counts if there are many.
pub fn consumers(consumers: &[ConsumerStatus]) -> Html {
    match consumers.len() {
        0 => Html::default(),
        1..=6 => {
            html! { <span class="cluster-symbols">{ for consumers.iter().map(|consumer| Mark::of_consumer(consumer).symbol()) }</span> }
        }
        _ => consumer_totals(consumers),
    }
}

pub fn consumer_totals<'a>(consumers: impl IntoIterator<Item = &'a ConsumerStatus>) -> Html {
    let total = |(mark, count): (Mark, u64)| {
        html! { <span class="cluster-symbols" role="img" title={describe_count((mark, count))} data-count={grouped(count)}>{ mark.symbol() }</span> }
    };
    count_by_mark(consumers).into_iter().map(total).collect()
}

/// For example "2 consumers reading", for each state.
pub fn describe_consumers(consumers: &[ConsumerStatus]) -> impl Iterator<Item = String> {
    count_by_mark(consumers).into_iter().map(describe_count)
}

fn describe_count((mark, count): (Mark, u64)) -> String {
    say(keys::CLUSTER_CONSUMER_COUNT)
        .count("count", count)
        .arg("state", mark.label())
        .text()
}

fn count_by_mark<'a>(
    consumers: impl IntoIterator<Item = &'a ConsumerStatus>,
) -> BTreeMap<Mark, u64> {
    let mut counts = BTreeMap::new();
    for consumer in consumers {
        *counts.entry(Mark::of_consumer(consumer)).or_default() += 1;
    }
    counts
}

#[derive(PartialEq, Properties)]
pub struct LegendProps {
    /// What the simulation assumes, if it starts from Kafka's tables.
    pub note: Option<String>,
    pub runs: Vec<RunState>,
    pub options: ViewOptions,
}

/// Lists only the marks that the cards show.
#[component]
pub fn Legend(
    LegendProps {
        note,
        runs,
        options,
    }: &LegendProps,
) -> Html {
    let scenes: Vec<_> = runs.iter().map(RunState::shared_scene).collect();
    let of_scenes = use_memo((scenes, *options), |(scenes, options)| {
        scenes
            .iter()
            .flat_map(|scene| scene_marks(scene, *options))
            .collect_by_insertion::<BTreeSet<_>>()
    });
    let has_chips = options.density == Density::Chips;
    let mut marks = (*of_scenes).clone();
    for run in runs {
        marks.extend(
            run.all_consumers()
                .values()
                .flatten()
                .map(Mark::of_consumer),
        );
        if has_chips && options.memory {
            marks.extend(
                run.scene()
                    .groups
                    .iter()
                    .filter_map(|group| Mark::of_unstable(run, group)),
            );
        }
    }
    html! {
        <ul class="cluster-legend" aria-label={t(keys::CLUSTER_LEGEND)}>
            for mark in marks {
                <li>
                    { if has_chips { mark.symbol() } else { mark.shape() } }
                    { if mark.is_consumer() { say(keys::CLUSTER_CONSUMER).arg("state", mark.label()).text() } else { mark.label() } }
                </li>
            }
            if let Some(note) = note {
                <li class="dim">{ note }</li>
            } else if runs.iter().any(|run| run.flavor() == Flavor::Kafka && !run.has_real_clients()) { <li class="dim">{ t(keys::CLUSTER_KAFKA_NOTE) }</li> }
        </ul>
    }
}

fn scene_marks(scene: &Scene, options: ViewOptions) -> BTreeSet<Mark> {
    let mut marks = BTreeSet::new();
    if options.density == Density::Chips {
        marks.extend(
            scene
                .groups
                .iter()
                .filter(|group| group.pinned)
                .map(Mark::of_placement),
        );
    } else {
        marks.extend(scene.groups.iter().map(Mark::of_dot));
    }
    marks.extend((options.memory && scene.stale_copies > 0).then_some(Mark::Stale));
    marks.extend(
        scene
            .brokers
            .iter()
            .any(|broker| broker.controller)
            .then_some(Mark::Controller),
    );
    marks
}
