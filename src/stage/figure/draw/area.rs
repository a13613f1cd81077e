//! Positions and lengths, in whole pixels so that every platform draws the same.

pub type Point = (i32, i32);

/// A rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Area {
    /// The left edge.
    pub x: i32,
    /// The top edge.
    pub y: i32,
    /// The width.
    pub width: i32,
    /// The height.
    pub height: i32,
}

impl Area {
    /// A rectangle. A negative size counts as zero.
    #[must_use]
    pub fn new(x: i32, y: i32, width: i32, height: i32) -> Self {
        Self { x, y, width: width.max(0), height: height.max(0) }
    }

    /// The right edge.
    #[must_use]
    pub const fn right(self) -> i32 {
        self.x + self.width
    }

    /// The bottom edge.
    #[must_use]
    pub const fn bottom(self) -> i32 {
        self.y + self.height
    }

    pub const fn centre_x(self) -> i32 {
        self.x + self.width / 2
    }

    pub const fn centre_y(self) -> i32 {
        self.y + self.height / 2
    }

    pub fn around((x, y): Point, radius: i32) -> Self {
        Self::new(x - radius, y - radius, 2 * radius, 2 * radius)
    }
}

/// Converts a count so that it can multiply a length. No figure comes near the upper bound.
pub fn px(count: usize) -> i32 {
    i32::try_from(count.min(1 << 20)).unwrap_or_default()
}

/// How many items of a size fit into a length.
pub fn slots(length: i32, size: i32) -> usize {
    usize::try_from(length / size.max(1)).unwrap_or_default()
}

/// The share `value / whole` of a length, rounded, and at most the length.
pub fn scaled(value: u64, whole: u64, length: i32) -> i32 {
    let length = u128::from(length.max(0).unsigned_abs());
    let whole = u128::from(whole.max(1));
    let share = (u128::from(value).min(whole) * length + whole / 2) / whole;
    i32::try_from(share).unwrap_or_default()
}
