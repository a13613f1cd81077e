//! A deployment's runs, below the restarts that they share.

use std::sync::Arc;

use orrery_measure::answer::Metric;
use orrery_measure::deployment::{DeploymentComparison, Outcome};
use orrery_measure::ownership::Ownership;
use orrery_model::base::messages::Message;

use super::summary::{Measure, stalled};
use super::{Chart, Track, rows};
use crate::draw::{Area, Colour, LABEL_RADIUS, PADDING, Shape, Text};
use crate::{Figure, Frame, keys};

const RESTARTS_HEIGHT: i32 = 28;
const TAG_TOP: i32 = 8;
const TAG_HEIGHT: i32 = 20;
const TAG_GAP: i32 = 4;
const LABEL_Y: i32 = 18;
const TAG_PADDING: i32 = 5;
const TAG_EXTRA_WIDTH: i32 = 2 * TAG_PADDING;

/// Draws the median run of each outcome. `has_links` leaves room to open them.
#[must_use]
pub fn draw(frame: Frame, comparison: &DeploymentComparison, has_links: bool) -> Figure {
    let workload = comparison.deployment.workload;
    let histories = Vec::from_iter(comparison.outcomes.iter().map(Outcome::ownership));
    let end = histories.iter().map(|history| history.end).max();
    let track = |(outcome, mut ownership): (&Outcome, Ownership)| {
        // The runs differ in length by their timing, and each keeps its last state.
        ownership.end = end.unwrap_or_default();
        let ownership = Arc::new(ownership);
        Track {
            measures: measures(outcome, &ownership, comparison.mean_pause(outcome).text),
            warning: (!outcome.recovered).then(|| keys::FIGURE_NOT_RECOVERED.into()),
            has_link: has_links,
            stops: outcome
                .restarts()
                .iter()
                .map(|restart| (restart.stop, restart.old.clone()))
                .collect(),
            ..Track::new(frame.say(outcome.title()), ownership, workload)
        }
    };
    let tracks: Vec<_> = comparison.outcomes.iter().zip(histories).map(track).collect();
    let restarts = comparison.outcomes.first().map_or(&[][..], Outcome::restarts);
    let Chart { mut figure, scale, .. } = Chart::new(frame, &tracks, RESTARTS_HEIGHT, workload);
    let colours = rows::colour_order(&tracks);
    let label = Text::new(frame.say(keys::FIGURE_RESTARTS));
    // The pauses differ between the runs. The names are at the times of the first, and each run has its own marks.
    let mut free = PADDING + label.width() + TAG_GAP;
    figure.add(label.dim().at(PADDING, LABEL_Y));
    for batch in restarts.chunk_by(|one, next| one.stop == next.stop) {
        let [first, others @ ..] = batch else {
            continue;
        };
        let text = match others.len() {
            0 => Text::name(&first.old),
            more => Text::name(&format!("{} +{more}", first.old)),
        };
        let area =
            Area::new(scale.x(first.stop), TAG_TOP, text.width() + TAG_EXTRA_WIDTH, TAG_HEIGHT);
        if area.x >= free && area.right() <= frame.width {
            let colour = colours.iter().position(|id| **id == *first.old);
            figure.add(
                Shape::rect(area, LABEL_RADIUS).fill(Colour::owner(colour.unwrap_or_default())),
            );
            figure.add(text.at(area.x + TAG_PADDING, area.centre_y()));
            free = area.right() + TAG_GAP;
        }
    }
    figure
}

fn measures(outcome: &Outcome, ownership: &Ownership, mean_pause: Message) -> Vec<Measure> {
    if !outcome.recovered {
        return Vec::new();
    }
    let [low, high] = outcome.unconsumed_range();
    let mut unconsumed =
        Measure::new(Metric::Unconsumed, keys::FIGURE_UNCONSUMED, outcome.unconsumed_seconds());
    if low < high {
        let range = Message::new(keys::FIGURE_RANGE).with("low", low).with("high", high);
        unconsumed.label = range.with("total", vec![unconsumed.label]);
    }
    let each = Message::new(keys::FIGURE_PER_PARTITION).with("time", vec![mean_pause]);
    unconsumed.label = each.with("total", vec![unconsumed.label]);
    let revoked = Measure::new(Metric::RevokedPartitions, keys::FIGURE_REVOKED, outcome.revoked);
    let mut measures = vec![unconsumed, revoked];
    if let Some(count @ 1..) = outcome.repeated_records() {
        measures.push(Measure::new(Metric::Repeated, keys::FIGURE_REPEATED, count));
    }
    measures.extend(stalled(ownership));
    measures
}
