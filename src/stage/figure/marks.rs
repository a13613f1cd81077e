//! The symbols of figures. They differ in shape as well as in colour.

use orrery_model::base::messages::Message;
use orrery_session::SceneGroup;
use orrery_session::view::inspect::Activity;

use super::draw::{Area, Colour, Line, Pattern, Point, SWATCH_WIDTH, Shape};
use crate::keys;

const PIN: &str = "M-3 -6h6M-2 -6v4l-3 4h10l-3 -4v-4M0 2v5";

/// A symbol, in the order of legends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// A consumer.
    Consumer(Activity),
    /// A group that the hash places.
    Hashed,
    /// A group that is pinned to the broker that the hash selects.
    Pinned,
    /// A group that is pinned to another broker.
    OffHash,
    /// A group that has moved.
    Moved,
    /// A group that has left a healthy broker, unlike in the run that it is compared with.
    Needless,
    /// The place that a group has left.
    Left,
    /// A group in the memory of a broker that does not coordinate it.
    Stale,
    /// A group that more than one broker accepts.
    TwoOwners,
    /// A partition without an owner.
    Unconsumed,
    /// A partition whose owner processes nothing.
    NotProcessed,
    /// A partition with two owners.
    Duplicate,
    /// A consumer revokes a partition.
    Revoked,
    /// The part of the lag that no consumer has processed.
    Unprocessed,
    /// A committed offset.
    Committed,
}

impl Mark {
    /// How a kaas group is placed.
    #[must_use]
    pub fn of_placement(group: &SceneGroup) -> Self {
        if !group.pinned {
            Self::Hashed
        } else if group.coordinator == group.hash_broker {
            Self::Pinned
        } else {
            Self::OffHash
        }
    }

    /// The symbol's meaning, as a legend states it.
    #[must_use]
    pub fn label(self) -> Message {
        Message::new(match self {
            Self::Consumer(activity) => {
                return Message::new(keys::FIGURE_MARK_CONSUMER)
                    .with("activity", vec![activity.label()]);
            }
            Self::Hashed => keys::FIGURE_MARK_HASHED,
            Self::Pinned => keys::FIGURE_MARK_PINNED,
            Self::OffHash => keys::FIGURE_MARK_OFF_HASH,
            Self::Moved => keys::FIGURE_MARK_MOVED,
            Self::Needless => keys::FIGURE_MARK_NEEDLESS,
            Self::Left => keys::FIGURE_MARK_LEFT,
            Self::Stale => keys::FIGURE_MARK_STALE,
            Self::TwoOwners => keys::FIGURE_MARK_TWO_OWNERS,
            Self::Unconsumed => keys::FIGURE_MARK_UNCONSUMED,
            Self::NotProcessed => keys::FIGURE_MARK_NOT_PROCESSED,
            Self::Duplicate => keys::FIGURE_MARK_DUPLICATE,
            Self::Revoked => keys::FIGURE_MARK_REVOKED,
            Self::Unprocessed => keys::FIGURE_MARK_UNPROCESSED,
            Self::Committed => keys::FIGURE_MARK_COMMITTED,
        })
    }

    /// The symbol around a point. It is at most 16 pixels wide and high.
    #[must_use]
    pub fn symbol(self, (x, y): (i32, i32)) -> Vec<Shape> {
        match self {
            Self::Consumer(activity) => vec![consumer(activity, (x, y))],
            Self::Pinned => vec![Shape::icon((x, y), PIN).stroke(Colour::PIN, 1)],
            Self::OffHash => {
                vec![Shape::icon((x, y), PIN).fill(Colour::PIN).stroke(Colour::PIN, 1)]
            }
            Self::Revoked => vec![Shape::rect(Area::new(x, y - 7, 1, 14), 0).fill(Colour::INK)],
            Self::Unprocessed => {
                vec![Shape::icon((x, y), "M-8 6l10 -12l6 12z").fill(Colour::ERROR_LINE)]
            }
            Self::Committed => {
                vec![Line::straight((x, y - 7), (x, y + 7)).style(Colour::INK, 2).shape()]
            }
            _ => {
                let swatch = Area::new(x - SWATCH_WIDTH / 2, y - 6, SWATCH_WIDTH, 12);
                vec![self.paint(Shape::rect(swatch, 2))]
            }
        }
    }

    /// Paints a group's row or a partition's interval.
    pub(super) fn paint(self, shape: Shape) -> Shape {
        match self {
            Self::Moved => shape.fill(Colour::MOVE_SOFT).stroke(Colour::MOVE_LINE, 1),
            Self::Needless => shape.fill(Colour::MOVE_SOFT).stroke(Colour::MOVE, 2),
            Self::Left => shape.stroke(Colour::HATCH, 1),
            Self::Stale => shape.stroke(Colour::OUTLINE, 1).dashes(3, 3),
            Self::TwoOwners => {
                shape.fill(Colour::ERROR_SOFT).stroke(Colour::ERROR_LINE, 2).dashes(9, 3)
            }
            Self::Unconsumed => shape.pattern(Pattern::Unconsumed),
            Self::NotProcessed => shape.pattern(Pattern::Stalled),
            Self::Duplicate => shape.pattern(Pattern::Duplicate),
            _ => shape.fill(Colour::RAISED).stroke(Colour::LINE, 1),
        }
    }

    /// The colour of text that names a consumer's activity.
    pub(super) const fn colour_of(activity: Activity) -> Colour {
        match activity {
            Activity::Reading => Colour::OK,
            Activity::Idle => Colour::FAINT,
            Activity::Stopped | Activity::Fenced => Colour::ERROR,
            _ => Colour::WARNING,
        }
    }
}

fn consumer(activity: Activity, centre: Point) -> Shape {
    let (colour, ring) = (Mark::colour_of(activity), Shape::circle(centre, 5));
    let icon = |data| Shape::icon(centre, data).stroke(colour, 2);
    match activity {
        Activity::Reading => ring.fill(colour),
        Activity::Idle => ring.stroke(colour, 1),
        Activity::StaleCoordinator => ring.stroke(colour, 2),
        Activity::FindingCoordinator => icon("M0 -5l5 5l-5 5l-5 -5z"),
        Activity::Joining => icon("M-4 -4l8 4l-8 4z").stroke(Colour::WARNING_LINE, 2),
        Activity::Stalled => icon("M-3 -5v10M3 -5v10"),
        Activity::Frozen => icon("M-4 -4h8v8h-8z").fill(colour),
        Activity::Fenced => icon("M-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0h10"),
        Activity::Stopped | Activity::Closing => icon("M-4 -4l8 8M4 -4l-8 8"),
    }
}
