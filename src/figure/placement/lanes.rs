//! The ground of each row, which shows the state of its broker, or the worst state of several.

use orrery_model::kaas::assignment::Health;

use super::Track;
use super::rows::Rows;
use crate::Figure;
use crate::draw::{Area, Colour, Pattern, Shape};

pub(super) fn draw(track: &Track, rows: &Rows, figure: &mut Figure) {
    let states = Vec::from_iter(track.placement.states.iter().zip(&track.spans));
    for row in 0..rows.len() {
        let health = |index: usize| {
            let (state, _) = states.get(index)?;
            let own = rows
                .lanes(row)
                .iter()
                .filter_map(|lane| state.health_of(*lane));
            own.max_by_key(|health| (*health == Health::Dead, *health == Health::Draining))
        };
        let indexes = Vec::from_iter(0..states.len());
        for same in indexes.chunk_by(|one, next| health(*one) == health(*next)) {
            let Some((first, last)) = same.first().zip(same.last()) else {
                continue;
            };
            let start = |index: usize| {
                states
                    .get(index)
                    .map_or(track.end, |(_, (start, _))| *start)
            };
            let (left, right) = (start(*first), start(last + 1));
            let area = Area::new(
                left,
                rows.centre(row) - rows.each / 2 + 1,
                right - left,
                rows.each - 2,
            );
            let ground = Shape::rect(area, 3);
            figure
                .shapes
                .extend(health(*first).filter(|_| left < right).map(|health| {
                    match health {
                        Health::Alive => ground.fill(Colour::RAISED),
                        Health::Draining => ground
                            .fill(Colour::WARNING_SOFT)
                            .stroke(Colour::WARNING, 1)
                            .dashes(2, 2),
                        Health::Dead => ground
                            .pattern(Pattern::Dead)
                            .stroke(Colour::OUTLINE, 1)
                            .dashed()
                            .class("down"),
                    }
                }));
        }
    }
}
