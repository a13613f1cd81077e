//! Finds groups that are drawn as dots or pixels.

use orrery_figure::cluster::Cells;

/// Square cells, one per group, in rows from the top left.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    pub count: usize,
    pub columns: usize,
    /// The side of a cell in CSS pixels.
    pub side: f64,
}

impl Grid {
    pub fn of(cells: &Cells) -> Self {
        Self { count: cells.groups.len(), columns: cells.columns, side: cells.side.into() }
    }

    pub fn last(self) -> usize {
        self.count.saturating_sub(1)
    }

    /// The cell nearest to a point in CSS pixels.
    pub fn nearest(self, x: f64, y: f64) -> usize {
        // The casts turn negative values into zero.
        let column = ((x / self.side) as usize).min(self.columns - 1);
        let row = ((y / self.side) as usize).min(self.last() / self.columns);
        (row * self.columns + column).min(self.last())
    }

    /// The cells of the rectangle with these two corners.
    pub fn rectangle(self, first: usize, second: usize) -> impl Iterator<Item = usize> {
        let span = |a: usize, b: usize| a.min(b)..=a.max(b);
        let columns = span(first % self.columns, second % self.columns);
        span(first / self.columns, second / self.columns)
            .flat_map(move |row| columns.clone().map(move |column| row * self.columns + column))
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
    const GRID: Grid = Grid { count: 5, columns: 3, side: 2.0 };

    #[test]
    fn points_and_rectangles_select_existing_cells() {
        assert_eq!(GRID.nearest(3.9, 2.1), 4);
        assert_eq!(GRID.nearest(5.0, 3.0), 4);
        assert_eq!(GRID.nearest(-4.0, 99.0), 3);
        assert!(GRID.rectangle(4, 0).eq([0, 1, 3, 4]));
        assert!(GRID.rectangle(2, 4).eq([1, 2, 4]));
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
