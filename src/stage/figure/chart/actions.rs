//! The marks that say when each action of a run happened.

use std::ops::Range;

use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use super::Track;
use crate::draw::{Area, Colour, LABEL_GAP, Shape, Text};
use crate::timeline::TimeScale;
use crate::{Figure, Frame};

pub(super) const HEIGHT: i32 = 20;
/// The time after an action that stays to scale. It covers a failover that pauses no consumer.
const EFFECT_MS: Millis = 15_000;
const MARK_HALF_WIDTH: i32 = 4;
const LABEL_DROP: i32 = 14;

impl Track {
    /// Marks these actions. Of those whose labels collide, only the first in the list is marked.
    pub fn with_actions(mut self, mut actions: Vec<(Millis, Message)>) -> Self {
        actions.retain(|(at, _)| (self.ownership.start..=self.ownership.end).contains(at));
        self.kept = Vec::from_iter(actions.iter().map(|(at, _)| *at..at + EFFECT_MS));
        Self { actions, ..self }
    }
}

/// Draws the marks below a plot.
pub(super) fn draw(frame: Frame, track: &Track, scale: &TimeScale, plot: Area, part: &mut Figure) {
    let mut taken = Vec::<Range<i32>>::new();
    for (at, label) in &track.actions {
        let (x, y) = (scale.x(*at), plot.bottom());
        let text = Text::new(frame.say(label.clone())).bold();
        let width = text.width();
        let mut places =
            [x - width / 2, x - MARK_HALF_WIDTH, x + MARK_HALF_WIDTH - width].into_iter();
        let left = places.find(|left| {
            let is_apart = |other: &Range<i32>| left + width <= other.start || other.end <= *left;
            (0..frame.width - width).contains(left) && taken.iter().all(is_apart)
        });
        if let Some(left) = left {
            let line = Shape::path(format!("M{x} {}V{y}", plot.y)).stroke(Colour::INK, 1);
            part.shapes.insert(0, line.dashes(2, 3));
            let mark = Shape::icon((x, y), "M0 0l-4 6h8z").fill(Colour::INK);
            part.add(mark.class("action"));
            taken.push(left - 2 * LABEL_GAP..left + width + 2 * LABEL_GAP);
            part.add(text.at(left, y + LABEL_DROP));
        }
    }
}
