//! The geometry of groups that are drawn as dots or pixels.

use crate::views::cluster::state::Density;

/// Square cells, one per group, in rows from the top left.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    pub count: usize,
    pub columns: usize,
    /// The side of a cell in device pixels.
    pub cell: usize,
    /// Device pixels per CSS pixel.
    pub ratio: f64,
}

impl Grid {
    /// Fits whole cells into `width` CSS pixels.
    pub fn new(density: Density, count: usize, width: f64, ratio: f64) -> Self {
        let side = if density == Density::Field { 2.0 } else { 12.0 };
        let cell = ((side * ratio).round() as usize).max(1);
        Self {
            count,
            columns: ((width * ratio) as usize / cell).max(1),
            cell,
            ratio,
        }
    }

    /// The width and height in device pixels.
    pub fn size(self) -> [usize; 2] {
        [self.columns, self.count.div_ceil(self.columns)].map(|cells| cells * self.cell)
    }

    /// The side of a cell in CSS pixels.
    pub fn side(self) -> f64 {
        self.cell as f64 / self.ratio
    }

    /// The top left corner of a cell in CSS pixels.
    pub fn corner(self, cell: usize) -> [f64; 2] {
        [cell % self.columns, cell / self.columns].map(|cells| cells as f64 * self.side())
    }

    pub fn last(self) -> usize {
        self.count.saturating_sub(1)
    }

    /// The cell nearest to a point in CSS pixels.
    pub fn nearest(self, x: f64, y: f64) -> usize {
        // The casts turn negative values into zero.
        let column = ((x / self.side()) as usize).min(self.columns - 1);
        let row = ((y / self.side()) as usize).min(self.last() / self.columns);
        (row * self.columns + column).min(self.last())
    }

    /// The cells of the rectangle with these two corners.
    pub fn rectangle(self, first: usize, second: usize) -> impl Iterator<Item = usize> {
        let span = |a: usize, b: usize| a.min(b)..=a.max(b);
        let columns = span(first % self.columns, second % self.columns);
        span(first / self.columns, second / self.columns)
            .flat_map(move |row| {
                columns
                    .clone()
                    .map(move |column| row * self.columns + column)
            })
            .filter(move |cell| *cell < self.count)
    }

    /// The cell that a navigation key moves to.
    pub fn after_key(self, cell: usize, key: &str) -> Option<usize> {
        let next = match key {
            "ArrowLeft" => cell.saturating_sub(1),
            "ArrowRight" => cell + 1,
            "ArrowUp" => cell.checked_sub(self.columns).unwrap_or(cell),
            "ArrowDown" => cell + self.columns,
            "Home" => 0,
            "End" => self.last(),
            _ => return None,
        };
        Some(next.min(self.last()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Two rows: 0 1 2 and 3 4.
    const GRID: Grid = Grid {
        count: 5,
        columns: 3,
        cell: 2,
        ratio: 1.0,
    };

    #[test]
    fn points_and_rectangles_select_existing_cells() {
        assert_eq!(GRID.nearest(3.9, 2.1), 4);
        assert_eq!(GRID.nearest(5.0, 3.0), 4);
        assert_eq!(GRID.nearest(-4.0, 99.0), 3);
        assert!(GRID.rectangle(4, 0).eq([0, 1, 3, 4]));
        assert!(GRID.rectangle(2, 4).eq([1, 2, 4]));
    }

    #[test]
    fn cells_are_whole_device_pixels() {
        let grid = Grid::new(Density::Field, 51, 101.0, 1.5);
        assert_eq!(
            (grid.cell, grid.size(), grid.corner(50)),
            (3, [150, 6], [0.0, 2.0])
        );
    }

    #[test]
    fn arrow_keys_stop_at_the_edges() {
        for (from, key, to) in [
            (2, "ArrowRight", 3),
            (4, "ArrowRight", 4),
            (0, "ArrowLeft", 0),
            (2, "ArrowDown", 4),
            (4, "ArrowUp", 1),
            (1, "ArrowUp", 1),
        ] {
            assert_eq!(GRID.after_key(from, key), Some(to), "{from} {key}");
        }
    }
}
