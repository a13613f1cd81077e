//! Rectangles, paths and text, with their paint.

use super::{Area, CARD_RADIUS, Colour, Point, Text};

/// One element of a figure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shape {
    pub(super) geometry: Geometry,
    pub(super) fill: Fill,
    pub(super) stroke: Option<(Colour, i32)>,
    pub(super) dashes: Option<(i32, i32)>,
    /// The opacity in percent.
    pub(super) opacity: u8,
    /// The CSS class by which style sheets and scripts find the shape.
    pub(super) class: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Geometry {
    /// A rectangle and the radius of its corners.
    Rect(Area, i32),
    /// SVG path data, relative to a point.
    Path(Point, String),
    /// A text, anchored at the middle of its first line.
    Text(Point, Text),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fill {
    None,
    Solid(Colour),
    Pattern(Pattern),
}

/// A texture, so that no meaning rests on colour alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Pattern {
    Unconsumed,
    Duplicate,
    Stalled,
    Dead,
}

impl Shape {
    pub(super) const fn new(geometry: Geometry) -> Self {
        Self { geometry, fill: Fill::None, stroke: None, dashes: None, opacity: 100, class: "" }
    }

    pub const fn rect(area: Area, radius: i32) -> Self {
        Self::new(Geometry::Rect(area, radius))
    }

    pub fn circle(centre: Point, radius: i32) -> Self {
        Self::rect(Area::around(centre, radius), radius)
    }

    pub fn path(data: impl Into<String>) -> Self {
        Self::icon((0, 0), data)
    }

    /// A path whose coordinates count from `origin`.
    pub fn icon(origin: Point, data: impl Into<String>) -> Self {
        Self::new(Geometry::Path(origin, data.into()))
    }

    /// The white box that a figure or a broker stands on.
    pub fn panel(area: Area) -> Self {
        Self::rect(area, CARD_RADIUS).fill(Colour::SURFACE).stroke(Colour::LINE, 1)
    }

    /// The bounding box of a text, or `None` for any other shape.
    pub(crate) fn text_area(&self) -> Option<Area> {
        let Geometry::Text((x, y), text) = &self.geometry else {
            return None;
        };
        let left = match text.anchor {
            "middle" => x - text.width() / 2,
            "end" => x - text.width(),
            _ => *x,
        };
        let top = y - text.line_height() / 2;
        Some(Area::new(left, top, text.width(), text.height()))
    }

    pub fn fill(self, colour: Colour) -> Self {
        Self { fill: Fill::Solid(colour), ..self }
    }

    pub(crate) fn pattern(self, pattern: Pattern) -> Self {
        Self { fill: Fill::Pattern(pattern), ..self }
    }

    pub fn stroke(self, colour: Colour, width: i32) -> Self {
        Self { stroke: Some((colour, width)), ..self }
    }

    pub fn dashed(self) -> Self {
        self.dashes(5, 4)
    }

    pub fn dashes(self, dash: i32, gap: i32) -> Self {
        Self { dashes: Some((dash, gap)), ..self }
    }

    pub fn opacity(self, opacity: u8) -> Self {
        Self { opacity, ..self }
    }

    pub fn class(self, class: &'static str) -> Self {
        Self { class, ..self }
    }

    pub(crate) fn has_class(&self, class: &str) -> bool {
        self.class == class
    }
}
