//! Divides the stage between a figure and its chart. Each is whole or absent.

use yew::prelude::*;

use super::StageProps;
use crate::views::cluster::state::Shown;

/// The space between two figures. The style sheet has the same.
pub const GAP: i32 = 10;

/// The least height at which a figure is whole, and the most that it can use.
pub type Heights = (i32, i32);

/// The height of the figure and of the chart, or `None` for one that is absent. On a phone, 0 means any height.
///
/// `default` is what to show if only one fits. It is `None` while there is no chart. The figure then has the height
/// that it will have beside the chart, so that the first action does not move its controls.
#[hook]
pub fn use_arrangement(
    stage: &StageProps,
    height: i32,
    figure: Heights,
    chart: Heights,
    default: Option<Shown>,
) -> (Option<i32>, Option<i32>) {
    let spare = height - GAP - figure.0 - chart.0;
    let shown =
        (default.filter(|_| spare < 0)).map(|default| stage.options.shown.unwrap_or(default));
    use_effect_with((shown, stage.on_switch.clone()), |(shown, on_switch)| on_switch.emit(*shown));
    match shown {
        Some(Shown::State) => (Some(height), None),
        Some(Shown::Time) => (None, Some(height)),
        None if spare < 0 => (Some(height), None),
        None => {
            let for_figure = (figure.1 - figure.0).clamp(0, spare * 2 / 3);
            let for_chart = (chart.1 - chart.0).clamp(0, spare - for_figure);
            (Some(figure.0 + spare - for_chart), default.and(Some(chart.0 + for_chart)))
        }
    }
}
