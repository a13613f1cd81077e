//! Collects the many pieces of a chart into one path for each kind.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::draw::{Colour, Pattern, Point, Shape};

const PREVIEW_OPACITY_MAX: u8 = 80;
const HARM_WIDTH_MIN: i32 = 3;
const HARM_WIDTH_MAX: i32 = 7;
const LINE_WIDTH_MIN: i32 = 2;
const LINE_WIDTH_MAX: i32 = 5;
/// The dashes of a move whose cost is unknown.
pub(super) const MOVE_DASH: i32 = 3;

/// What a piece stands for, back to front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Stays,
    /// A move after which the group's consumers keep consuming.
    Harmless,
    /// A move whose cost is unknown.
    Moves,
    /// A move after which the group's consumers pause.
    Pausing,
    Traced,
    Outage,
    Pause,
    /// The number of groups that pause.
    Strip,
}

pub(super) struct Strokes {
    /// The path data, by kind and by whether it is a prediction.
    paths: BTreeMap<(Kind, bool), String>,
    /// The x position at which predictions begin.
    preview: i32,
}

impl Kind {
    /// Its class, colour and opacity.
    pub(super) const fn style(self) -> (&'static str, Colour, u8) {
        match self {
            Self::Stays => ("placed", Colour::HATCH, 100),
            Self::Harmless => ("flow", Colour::OUTLINE, 80),
            Self::Moves => ("flow", Colour::MOVE_LINE, 55),
            Self::Pausing => ("flow", Colour::MOVE_LINE, 90),
            Self::Traced => ("traced", Colour::ACCENT, 100),
            Self::Pause => ("pause", Colour::ERROR_LINE, 100),
            Self::Outage => ("outage", Colour::WARNING_LINE, 100),
            Self::Strip => ("paused", Colour::ERROR_LINE, 100),
        }
    }
}

impl Strokes {
    pub(super) fn new(preview: Option<i32>) -> Self {
        Self { paths: BTreeMap::new(), preview: preview.unwrap_or(i32::MAX) }
    }

    fn path(&mut self, kind: Kind, x: i32) -> &mut String {
        self.paths.entry((kind, x >= self.preview)).or_default()
    }

    /// The parts of a stretch before and after predictions begin.
    fn divided(&self, (from, to): (i32, i32)) -> impl Iterator<Item = (i32, i32)> + use<> {
        let middle = self.preview.clamp(from, to.max(from));
        let parts = [(from, middle), (middle, to)].into_iter();
        parts.filter(|(from, to)| from < to)
    }

    /// The part between two edges of a line that starts and ends level.
    pub(super) fn line(
        &mut self,
        kind: Kind,
        [(x1, y1), (x2, y2)]: [Point; 2],
        (from, to): (i32, i32),
    ) {
        for (from, to) in self.divided((from.max(x1), to.min(x2))) {
            let path = self.path(kind, from);
            if y1 == y2 {
                let _ = write!(path, "M{from} {y1}H{to}");
                continue;
            }
            // A control point of the part, from the blossom of the whole curve, whose x is linear.
            let point = |xs: [i32; 3]| {
                let [a, b, c] = xs.map(|x| i64::from(x - x1));
                let width = i64::from(x2 - x1);
                let share = width * (a * b + a * c + b * c) - 2 * a * b * c;
                let y = i64::from(y1) + i64::from(y2 - y1) * share / width.pow(3);
                format!("{} {y}", xs.iter().sum::<i32>() / 3)
            };
            let [start, one, two, end] =
                [[from; 3], [from, from, to], [from, to, to], [to; 3]].map(point);
            let _ = write!(path, "M{start}C{one} {two} {end}");
        }
    }

    pub(super) fn band(&mut self, kind: Kind, edges: (i32, i32), top: i32, height: i32) {
        for (from, to) in self.divided(edges) {
            let _ = write!(self.path(kind, from), "M{from} {top}H{to}v{height}H{from}z");
        }
    }

    /// A band between two left and right upper corners.
    pub(super) fn ribbon(&mut self, kind: Kind, [(x1, y1), (x2, y2)]: [Point; 2], height: i32) {
        let (middle, left, right) = (x1.midpoint(x2), y1 + height, y2 + height);
        let _ = write!(
            self.path(kind, x1),
            "M{x1} {y1}C{middle} {y1} {middle} {y2} {x2} {y2}v{height}C{middle} {right} {middle} {left} {x1} {left}z"
        );
    }

    /// The paths as lines with this distance, or else as bands.
    pub(super) fn shapes(self, pitch: Option<i32>) -> impl Iterator<Item = Shape> {
        self.paths.into_iter().map(move |((kind, is_preview), data)| {
            let (path, (class, colour, opacity)) = (Shape::path(data), kind.style());
            let shape = match (pitch, kind) {
                // Harm is thicker, so that it does not differ by its colour alone.
                (Some(pitch), Kind::Outage) => {
                    path.stroke(colour, (pitch * 2 / 3).clamp(HARM_WIDTH_MIN, HARM_WIDTH_MAX))
                }
                (_, Kind::Pause | Kind::Strip) if is_preview => path.stroke(colour, 1),
                (_, Kind::Pause | Kind::Strip) => {
                    path.pattern(Pattern::Unconsumed).stroke(colour, 1)
                }
                (_, Kind::Traced) => path.stroke(colour, 2),
                (Some(_), Kind::Moves) => {
                    path.stroke(colour, LINE_WIDTH_MIN).dashes(MOVE_DASH, MOVE_DASH)
                }
                (Some(pitch), _) => {
                    path.stroke(colour, (pitch / 2).clamp(LINE_WIDTH_MIN, LINE_WIDTH_MAX))
                }
                (None, _) if is_preview => path.stroke(colour, 1),
                // The outline keeps a steep ribbon visible.
                (None, Kind::Harmless | Kind::Moves | Kind::Pausing) => {
                    path.fill(colour).stroke(colour, 1)
                }
                (None, _) => path.fill(colour),
            };
            if is_preview {
                shape.dashes(6, 3).opacity(opacity.min(PREVIEW_OPACITY_MAX)).class("preview")
            } else {
                shape.opacity(opacity).class(class)
            }
        })
    }
}
