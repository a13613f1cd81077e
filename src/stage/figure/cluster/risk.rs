//! The red corner that marks a group which can lose offsets. It needs no room, so every row and dot can have it.

use std::fmt::Write as _;

use crate::Figure;
use crate::draw::{Area, Colour, Point, Shape};

const CLASS: &str = "at-risk";
/// The length of the corner's edges on a named row, and in the legend.
pub(super) const ROW_SIZE: i32 = 10;

/// Fills the top right corner of each area. Returns `None` if there is no area.
pub(super) fn corners(areas: impl IntoIterator<Item = Area>, size: i32) -> Option<Shape> {
    let mut data = String::new();
    for area in areas {
        let _ = write!(data, "M{} {}v{size}l-{size} -{size}z", area.right(), area.y);
    }
    (!data.is_empty()).then(|| Shape::path(data).fill(Colour::ERROR).class(CLASS))
}

/// The legend's symbol.
pub(super) fn symbol(centre: Point) -> Vec<Shape> {
    Vec::from_iter(corners([Area::around(centre, ROW_SIZE / 2)], ROW_SIZE))
}

/// Whether the figure or one of its parts has the mark.
pub(super) fn is_drawn_in(figure: &Figure) -> bool {
    figure.shapes.iter().any(|shape| shape.has_class(CLASS)) || figure.parts.iter().any(is_drawn_in)
}
