//! The state machines of classic and KIP-848 groups.

use orrery::protocol::api::consumer_group::GroupType;
use orrery::protocol::group::GroupState::{
    self, Assigning, CompletingRebalance as Completing, Empty, PreparingRebalance as Preparing,
    Reconciling, Stable,
};
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t};

/// A transition with its SVG path and its usual cause.
type Arrow = (GroupState, GroupState, &'static str, Key);

struct Machine {
    /// The states in the order of [`BOXES`].
    states: [GroupState; 4],
    arrows: &'static [Arrow],
    /// Rarer transitions, which are drawn only when they are taken.
    shortcuts: &'static [Arrow],
}

/// The x, y and width of each box, clockwise from the top left.
const BOXES: [(i32, i32, i32); 4] = [(1, 1, 88), (125, 1, 184), (125, 53, 184), (1, 53, 88)];

const CLASSIC: Machine = Machine {
    states: [Empty, Preparing, Completing, Stable],
    arrows: &[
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
    ],
    // Only kaas goes to Empty without a rebalance.
    shortcuts: &[
        (Stable, Empty, "M45 50V30", keys::INSPECTOR_ON_LAST_LEAVE),
        (
            Completing,
            Empty,
            "M127 53L87 28",
            keys::INSPECTOR_ON_LAST_LEAVE,
        ),
    ],
};

const CONSUMER: Machine = Machine {
    states: [Empty, Assigning, Reconciling, Stable],
    arrows: &[
        (Empty, Assigning, "M93 9H121", keys::INSPECTOR_ON_JOIN),
        (
            Assigning,
            Reconciling,
            "M207 30V50",
            keys::PROTOCOL_ON_TARGET,
        ),
        (
            Reconciling,
            Assigning,
            "M227 50V30",
            keys::PROTOCOL_ON_EPOCH,
        ),
        (
            Reconciling,
            Stable,
            "M121 71H93",
            keys::PROTOCOL_ON_RECONCILED,
        ),
        (Stable, Reconciling, "M93 61H121", keys::PROTOCOL_ON_TARGET),
        (Stable, Assigning, "M87 53L127 28", keys::PROTOCOL_ON_EPOCH),
        (Stable, Empty, "M55 50V30", keys::INSPECTOR_ON_LAST_LEAVE),
    ],
    // One heartbeat can raise the epoch, compute the target and reconcile its sender.
    shortcuts: &[
        (Empty, Stable, "M35 30V50", keys::INSPECTOR_ON_JOIN),
        (Empty, Reconciling, "M87 28L127 53", keys::INSPECTOR_ON_JOIN),
        (
            Assigning,
            Stable,
            "M134 31L94 56",
            keys::PROTOCOL_ON_RECONCILED,
        ),
        (
            Assigning,
            Empty,
            "M121 19H93",
            keys::INSPECTOR_ON_LAST_LEAVE,
        ),
        (
            Reconciling,
            Empty,
            "M127 53L87 28",
            keys::INSPECTOR_ON_LAST_LEAVE,
        ),
    ],
};

/// Draws the states, and highlights `current` and the arrow to it from `previous`.
pub fn diagram(
    group_type: GroupType,
    previous: Option<GroupState>,
    current: Option<GroupState>,
) -> Html {
    let machine = match group_type {
        GroupType::Classic => CLASSIC,
        GroupType::Consumer => CONSUMER,
    };
    let is_taken = |&(from, to, ..): &Arrow| (Some(from), Some(to)) == (previous, current);
    let shortcut = machine.shortcuts.iter().find(|arrow| is_taken(arrow));
    let arrows = machine.arrows.iter().chain(shortcut).map(|arrow| {
        let ((from, to, path, cause), is_taken) = (*arrow, is_taken(arrow));
        let marker = if is_taken { "url(#state-arrow-taken)" } else { "url(#state-arrow)" };
        html! {
            <path class={classes!("transition", is_taken.then_some("taken"))} d={path} marker-end={marker}>
                <title>{ format!("{from} → {to}: {}", t(cause)) }</title>
            </path>
        }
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
            for (state, (x, y, width)) in machine.states.into_iter().zip(BOXES) {
                <g class={classes!((Some(state) == current).then_some("current"))}>
                    <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height="26" rx="13" />
                    <text x={(x + width / 2).to_string()} y={(y + 18).to_string()}>{ state.as_str() }</text>
                </g>
            }
        </svg>
    }
}

/// Kafka's name of a state. `None` is a group that the broker does not hold.
pub fn state_name(state: Option<GroupState>) -> String {
    state.map_or_else(
        || t(keys::INSPECTOR_NOT_IN_MEMORY),
        |state| state.to_string(),
    )
}
