//! The axis of a plan. It names each step in its column, or else numbers the steps and lists them.

use orrery_model::base::messages::Message;

use super::{Plot, Track};
use crate::draw::{Area, Colour, LINE_HEIGHT, PADDING, Shape, Text, px};
use crate::timeline::TimeScale;
use crate::{Figure, Frame, keys};

pub const STEP_AXIS_HEIGHT: i32 = 66;
const GAP: i32 = 5;
const OUTAGE_HEIGHT: i32 = 4;
const TICK_LENGTH: i32 = 7;
const LABEL_Y: i32 = 17;

/// The texts of the axis, each with its x and its line.
pub(super) fn labels(frame: Frame, track: &Track, scale: &TimeScale) -> Vec<(Text, i32, i32)> {
    let states = track.placement.states.iter().skip(1);
    let steps = states.map(|state| scale.x(state.at)).zip(&track.labels);
    let start = steps.clone().next().map_or(0, |(left, _)| left);
    let column = (scale.x(track.placement.end) - start) / px(track.labels.len()).max(1);
    let outage = |count: u32| {
        let text = frame.say(Message::new(keys::FIGURE_PLAN_OUTAGE).with("count", count));
        (count > 0).then(|| Text::new(text).colour(Colour::WARNING).bold())
    };
    for lines in [1, 2] {
        let mut all = Vec::new();
        for (left, (action, unserved)) in steps.clone() {
            let name = frame.say(action.clone());
            let parts = Vec::from_iter(name.rsplitn(lines, ' ').map(Text::new));
            let texts = parts.into_iter().rev().chain(outage(*unserved));
            all.extend(texts.zip(0..).map(|(text, line)| (text, left, line)));
        }
        if all.iter().all(|(text, ..)| text.width() + GAP <= column) {
            return all;
        }
    }
    let every = (Text::new(track.labels.len().to_string()).width() + GAP) / column.max(1) + 1;
    let (mut all, mut x, mut line) = (Vec::new(), PADDING, 1);
    for (number, (left, (action, unserved))) in (1..).zip(steps) {
        if number % every == 0 {
            all.push((Text::new(number.to_string()).centred(), left, 0));
        }
        let name = Text::new(format!("{number}: {}", frame.say(action.clone())));
        let lines = name.dim().wrap(frame.width - 2 * PADDING, usize::MAX);
        for text in lines.split().into_iter().chain(outage(*unserved)) {
            let width = text.width();
            if x + width > frame.width - PADDING {
                (x, line) = (PADDING, line + 1);
            }
            all.push((text, x, line));
            x += width + 3 * GAP;
        }
    }
    all
}

pub(super) fn draw(frame: Frame, plot: &Plot<'_>, figure: &mut Figure) {
    let top = plot.strip.bottom() + 2;
    for ((_, time), (_, unserved)) in plot.periods().skip(1).zip(&plot.track.labels) {
        let (left, right) = plot.scale.edges(&time);
        if *unserved > 0 {
            figure.add(
                Shape::rect(Area::new(left, top, right - left, OUTAGE_HEIGHT), 0)
                    .fill(Colour::WARNING_LINE),
            );
        }
        figure.add(Shape::rect(Area::new(left, top, 1, TICK_LENGTH), 0).fill(Colour::OUTLINE));
    }
    let title = Text::new(frame.say(keys::PLACEMENT_STEP)).dim();
    figure.add(title.at(PADDING, top + LABEL_Y));
    for (text, x, line) in labels(frame, plot.track, plot.scale) {
        figure.add(text.at(x, top + LABEL_Y + line * LINE_HEIGHT));
    }
}
