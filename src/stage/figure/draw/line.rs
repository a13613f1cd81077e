//! Lines and arrows.

use super::{Colour, Point, Shape};

const HEAD_LENGTH: i32 = 8;

/// A line with its final direction, which orients an arrowhead.
pub struct Line {
    data: String,
    before_end: Point,
    end: Point,
    colour: Colour,
    width: i32,
    is_dashed: bool,
}

impl Line {
    fn new(data: String, before_end: Point, end: Point) -> Self {
        Self { data, before_end, end, colour: Colour::OUTLINE, width: 1, is_dashed: false }
    }

    pub fn straight(from: Point, to: Point) -> Self {
        Self::new(format!("M{} {}L{} {}", from.0, from.1, to.0, to.1), from, to)
    }

    /// Vertical to the height `lane`, then horizontal, then vertical again.
    pub fn elbow(from: Point, lane: i32, to: Point) -> Self {
        let data = format!("M{} {}V{lane}H{}V{}", from.0, from.1, to.0, to.1);
        Self::new(data, (to.0, lane), to)
    }

    /// A curve that starts and ends horizontally.
    pub fn across((x1, y1): Point, (x2, y2): Point) -> Self {
        let middle = (x1 + x2) / 2;
        let data = format!("M{x1} {y1}C{middle} {y1} {middle} {y2} {x2} {y2}");
        Self::new(data, (middle, y2), (x2, y2))
    }

    pub fn style(self, colour: Colour, width: i32) -> Self {
        Self { colour, width, ..self }
    }

    pub fn dashed_if(self, is_dashed: bool) -> Self {
        Self { is_dashed, ..self }
    }

    pub fn shape(self) -> Shape {
        let shape = Shape::path(self.data).stroke(self.colour, self.width);
        if self.is_dashed { shape.dashed() } else { shape }
    }

    /// The line, and a head at its end.
    pub fn arrow(self, class: &'static str) -> [Shape; 2] {
        let (x, y) = self.end;
        let (dx, dy) = (x - self.before_end.0, y - self.before_end.1);
        let length = dx.saturating_pow(2).saturating_add(dy.saturating_pow(2)).isqrt().max(1);
        let (dx, dy) = (dx * HEAD_LENGTH / length, dy * HEAD_LENGTH / length);
        let (base_x, base_y) = (x - dx, y - dy);
        let head = format!(
            "M{x} {y}L{} {}L{} {}z",
            base_x - dy / 2,
            base_y + dx / 2,
            base_x + dy / 2,
            base_y - dx / 2
        );
        let head = Shape::path(head).fill(self.colour).stroke(self.colour, 1);
        [self.shape().class(class), head]
    }
}
