//! Where the boxes of a route go.

use crate::draw::{Area, px};

pub(super) const PADDING: i32 = 12;
/// From the boxes down to the slots.
pub(super) const LANES_HEIGHT: i32 = 26;
/// A box with a title and two lines.
const HEIGHT: i32 = 58;
/// The group's name above the boxes.
const NAME_HEIGHT: i32 = 36;

/// The size that a box asks for.
pub(super) struct Wanted {
    pub(super) width: i32,
    /// The width that its lines need. Below `width`, only its title is cut.
    pub(super) least: i32,
    pub(super) lines: usize,
}

/// The room of a route. Its height does not depend on the group, so that pointing at groups moves nothing.
pub(crate) struct RouteLayout {
    pub(crate) top: i32,
    pub(super) width: i32,
    /// The top of the brokers' slots.
    pub(crate) bottom: i32,
}

impl RouteLayout {
    pub(crate) const fn new(width: i32, top: i32) -> Self {
        let height = match width {
            900.. => HEIGHT,
            520.. => NAME_HEIGHT + HEIGHT,
            _ => NAME_HEIGHT + 3 * HEIGHT + 8,
        };
        Self {
            top,
            width,
            bottom: top + PADDING - 2 + height + LANES_HEIGHT,
        }
    }

    pub(crate) const fn is_vertical(&self) -> bool {
        self.width < 520
    }

    const fn gap(&self) -> i32 {
        if self.width >= 1000 { 30 } else { 14 }
    }

    /// The box of a group's name of this width.
    pub(super) fn group(&self, name: i32) -> Area {
        let y = self.top + PADDING - 2;
        match self.width {
            900.. => Area::new(PADDING, y + 10, (name + 28).clamp(110, self.width / 4), 38),
            520.. => Area::new(
                PADDING,
                y,
                (name + 28).clamp(130, self.width - 2 * PADDING),
                24,
            ),
            _ => Area::new(PADDING, y, self.width - 3 * PADDING, 24),
        }
    }

    fn left(&self, group: Area) -> i32 {
        if self.width >= 900 {
            group.right() + self.gap()
        } else {
            PADDING
        }
    }

    /// Whether boxes of these widths fit.
    pub(super) fn fits(&self, group: Area, widths: &[i32]) -> bool {
        match self.is_vertical() {
            true => widths.iter().all(|width| *width <= group.width),
            false => widths.iter().sum::<i32>() <= self.room(group, widths.len()),
        }
    }

    fn room(&self, group: Area, count: usize) -> i32 {
        self.width - PADDING - self.left(group) - (px(count) - 1) * self.gap()
    }

    /// The boxes in order. If they do not fit, their titles are cut before their lines.
    pub(super) fn boxes(&self, group: Area, wanted: &[Wanted]) -> Vec<Area> {
        let height = |lines: usize| if lines > 1 { HEIGHT } else { HEIGHT - 14 };
        let total: i32 = wanted.iter().map(|own| own.width).sum();
        let least: i32 = wanted.iter().map(|own| own.least).sum();
        let room = self.room(group, wanted.len()).min(total);
        let width = |own: &Wanted| match room >= least {
            true => own.least + (own.width - own.least) * (room - least) / (total - least).max(1),
            false => own.least * room / least.max(1),
        };
        let bottom = self.bottom - LANES_HEIGHT;
        let (mut x, mut y) = (self.left(group), group.bottom());
        let spare = bottom - y - wanted.iter().map(|own| height(own.lines)).sum::<i32>();
        let place = |own @ &Wanted { lines, .. }: &Wanted| match self.is_vertical() {
            true => {
                let area = Area::new(x, y + (spare / 3).min(18), group.width, height(lines));
                y = area.bottom();
                area
            }
            false => {
                let area = Area::new(
                    x,
                    bottom - HEIGHT.midpoint(height(lines)),
                    width(own),
                    height(lines),
                );
                x = area.right() + self.gap();
                area
            }
        };
        wanted.iter().map(place).collect()
    }
}
