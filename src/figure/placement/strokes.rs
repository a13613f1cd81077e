//! Collects the many pieces of a chart into one path for each kind.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::Track;
use crate::draw::{Colour, Pattern, Point, Shape};

/// What a piece stands for, back to front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Stays,
    Moves,
    Traced,
    Outage,
}

pub(super) struct Strokes {
    /// By kind, and whether the piece is a prediction.
    paths: BTreeMap<(Kind, bool), String>,
    /// Where predictions begin.
    preview: i32,
}

impl Kind {
    pub(super) const fn colour(self) -> Colour {
        match self {
            Self::Stays => Colour::OUTLINE,
            Self::Moves => Colour::MOVE_LINE,
            Self::Traced => Colour::ACCENT,
            Self::Outage => Colour::ERROR_LINE,
        }
    }

    const fn class(self) -> &'static str {
        match self {
            Self::Stays => "placed",
            Self::Moves => "flow",
            Self::Traced => "traced",
            Self::Outage => "outage",
        }
    }
}

impl Strokes {
    pub(super) fn new(track: &Track) -> Self {
        Self {
            paths: BTreeMap::new(),
            preview: track.preview.map_or(i32::MAX, |(_, x)| x),
        }
    }

    fn path(&mut self, kind: Kind, x: i32) -> &mut String {
        self.paths.entry((kind, x >= self.preview)).or_default()
    }

    /// The parts of a stretch before and after predictions begin.
    fn divided(&self, from: i32, to: i32) -> impl Iterator<Item = (i32, i32)> + use<> {
        let middle = self.preview.clamp(from, to.max(from));
        [(from, middle), (middle, to)]
            .into_iter()
            .filter(|(from, to)| from < to)
    }

    pub(super) fn level(&mut self, kind: Kind, (from, to): (i32, i32), y: i32) {
        for (from, to) in self.divided(from, to) {
            let _ = write!(self.path(kind, from), "M{from} {y}H{to}");
        }
    }

    pub(super) fn curve(&mut self, kind: Kind, (x1, y1): Point, (x2, y2): Point) {
        let middle = x1.midpoint(x2);
        let _ = write!(
            self.path(kind, x1),
            "M{x1} {y1}C{middle} {y1} {middle} {y2} {x2} {y2}"
        );
    }

    pub(super) fn band(&mut self, kind: Kind, (from, to): (i32, i32), top: i32, height: i32) {
        for (from, to) in self.divided(from, to) {
            let _ = write!(self.path(kind, from), "M{from} {top}H{to}v{height}H{from}z");
        }
    }

    /// A band between two left and right upper corners.
    pub(super) fn ribbon(&mut self, kind: Kind, (x1, y1): Point, (x2, y2): Point, height: i32) {
        self.curve(kind, (x1, y1), (x2, y2));
        let (middle, left, right) = (x1.midpoint(x2), y1 + height, y2 + height);
        let _ = write!(
            self.path(kind, x1),
            "v{height}C{middle} {right} {middle} {left} {x1} {left}z"
        );
    }

    /// The paths as lines with this distance, or else as bands.
    pub(super) fn shapes(self, pitch: Option<i32>) -> impl Iterator<Item = Shape> {
        self.paths
            .into_iter()
            .map(move |((kind, is_preview), data)| {
                let (path, colour) = (Shape::path(data), kind.colour());
                let shape = match (pitch, kind) {
                    (Some(pitch), Kind::Outage) => path.stroke(colour, pitch / 2 + 1).dashes(3, 2),
                    (Some(pitch), Kind::Stays) => {
                        path.stroke(colour, (pitch / 2).min(3)).translucent()
                    }
                    (Some(pitch), _) => path.stroke(colour, (pitch / 2).clamp(2, 3)),
                    (None, Kind::Traced) => path.stroke(colour, 2),
                    (None, _) if is_preview => path.stroke(colour, 1),
                    (None, Kind::Stays) => path.fill(colour).translucent(),
                    // The outline keeps a steep ribbon visible.
                    (None, Kind::Moves) => path.fill(colour).stroke(colour, 1),
                    (None, Kind::Outage) => path.pattern(Pattern::Unconsumed).stroke(colour, 1),
                };
                match is_preview {
                    true => shape.dashed().class("preview"),
                    false => shape.class(kind.class()),
                }
            })
    }
}
