//! The state machine of a classic consumer group.

use orrery::analysis::inspect::ResidentState::{
    self, Absent, Completing, Empty, Preparing, Stable,
};
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t};

/// Each state with the x, y and width of its box.
const BOXES: [(ResidentState, i32, i32, i32); 4] = [
    (Empty, 1, 1, 88),
    (Preparing, 125, 1, 184),
    (Completing, 125, 53, 184),
    (Stable, 1, 53, 88),
];

/// Each transition with its SVG path and its usual cause.
const ARROWS: [(ResidentState, ResidentState, &str, Key); 8] = [
    (Empty, Preparing, "M93 9H121", keys::INSPECTOR_ON_JOIN),
    (
        Preparing,
        Empty,
        "M121 19H93",
        keys::INSPECTOR_ON_LAST_LEAVE,
    ),
    (
        Preparing,
        Completing,
        "M207 30V50",
        keys::INSPECTOR_ON_JOINED,
    ),
    (
        Completing,
        Preparing,
        "M227 50V30",
        keys::INSPECTOR_ON_CHANGE,
    ),
    (Completing, Stable, "M121 66H93", keys::INSPECTOR_ON_SYNC),
    (
        Stable,
        Preparing,
        "M87 53L127 28",
        keys::INSPECTOR_ON_CHANGE,
    ),
    (Stable, Empty, "M45 50V30", keys::INSPECTOR_ON_LAST_LEAVE),
    (
        Completing,
        Empty,
        "M127 53L87 28",
        keys::INSPECTOR_ON_LAST_LEAVE,
    ),
];

/// Draws the states, and highlights `current` and the arrow to it from `previous`.
pub fn diagram(previous: Option<ResidentState>, current: ResidentState) -> Html {
    let arrows = ARROWS.iter().filter_map(|&(from, to, path, cause)| {
        let is_taken = (Some(from), to) == (previous, current);
        // Only kaas goes to Empty without a rebalance, so those arrows appear when they are taken.
        let is_shortcut = to == Empty && from != Preparing;
        let marker = if is_taken { "url(#state-arrow-taken)" } else { "url(#state-arrow)" };
        (is_taken || !is_shortcut).then(|| html! {
            <path class={classes!("transition", is_taken.then_some("taken"))} d={path} marker-end={marker}>
                <title>{ format!("{} → {}: {}", state_name(from), state_name(to), t(cause)) }</title>
            </path>
        })
    });
    let label = say(keys::INSPECTOR_DIAGRAM)
        .name("state", &state_name(current))
        .text();
    html! {
        <svg class="inspector-diagram" viewBox="0 0 310 80" role="img" aria-label={label}>
            for id in ["state-arrow", "state-arrow-taken"] {
                <marker {id} viewBox="0 0 8 8" refX="6" refY="4" markerUnits="userSpaceOnUse" markerWidth="7" markerHeight="7" orient="auto">
                    <path d="M0 0L8 4L0 8z" />
                </marker>
            }
            { for arrows }
            for (state, x, y, width) in BOXES {
                <g class={classes!((state == current).then_some("current"))}>
                    <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height="26" rx="13" />
                    <text x={(x + width / 2).to_string()} y={(y + 18).to_string()}>{ state_name(state) }</text>
                </g>
            }
        </svg>
    }
}

/// Kafka's name of a state.
pub fn state_name(state: ResidentState) -> String {
    match state {
        Absent => t(keys::INSPECTOR_NOT_IN_MEMORY),
        Empty => "Empty".to_owned(),
        Preparing => "PreparingRebalance".to_owned(),
        Completing => "CompletingRebalance".to_owned(),
        Stable => "Stable".to_owned(),
    }
}
