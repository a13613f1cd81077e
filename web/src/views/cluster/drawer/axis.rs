//! A time axis on which long idle periods are shortened.

/// The widest gap between two instants, in ms of axis.
const GAP_MAX: u64 = 4000;
/// The space before the first and after the last instant.
const MARGIN: f64 = 0.01;

/// Pairs of virtual time and distance from the start, both ascending.
#[derive(PartialEq)]
pub struct Axis(Vec<(f64, f64)>);

impl Axis {
    /// An axis from 0 to the latest of the instants.
    pub fn new(mut instants: Vec<u64>) -> Self {
        instants.extend([0, 1]);
        instants.sort();
        instants.dedup();
        let (mut previous, mut distance) = (0, 0);
        let points = instants.into_iter().map(|at| {
            distance += (at - std::mem::replace(&mut previous, at)).min(GAP_MAX);
            (at as f64, distance as f64)
        });
        Self(points.collect())
    }

    /// The position of a time, from 0 to 1.
    pub fn fraction(&self, at: u64) -> f64 {
        MARGIN + self.interpolate(at as f64, |point| point) * self.scale()
    }

    /// The inverse of [`Self::fraction`].
    pub fn time(&self, fraction: f64) -> u64 {
        self.interpolate((fraction - MARGIN) / self.scale(), |(at, distance)| {
            (distance, at)
        })
        .round() as u64
    }

    /// Instants that are at least `spacing` apart and leave that much room for a label.
    pub fn ticks(&self, spacing: f64) -> Vec<u64> {
        let mut ticks: Vec<u64> = self.0.iter().map(|(at, _)| *at as u64).collect();
        ticks.retain(|at| self.fraction(*at) <= 1.0 - spacing);
        ticks.dedup_by(|later, kept| self.fraction(*later) - self.fraction(*kept) < spacing);
        ticks
    }

    fn scale(&self) -> f64 {
        (1.0 - 2.0 * MARGIN) / self.0[self.0.len() - 1].1
    }

    fn interpolate(&self, x: f64, orient: impl Fn((f64, f64)) -> (f64, f64)) -> f64 {
        let after = self
            .0
            .partition_point(|point| orient(*point).0 <= x)
            .clamp(1, self.0.len() - 1);
        let ((x0, y0), (x1, y1)) = (orient(self.0[after - 1]), orient(self.0[after]));
        y0 + (y1 - y0) * ((x - x0) / (x1 - x0)).clamp(0.0, 1.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_time_is_shortened_and_positions_map_back_to_times() {
        let axis = Axis::new(vec![4000, 304_000]);
        assert!((axis.fraction(4000) - 0.5).abs() < 1e-9);
        for at in [0, 1, 2500, 4000, 100_000, 304_000] {
            assert_eq!(axis.time(axis.fraction(at)), at);
        }
        assert_eq!([axis.time(-1.0), axis.time(2.0)], [0, 304_000]);
        assert_eq!(axis.ticks(0.1), [0, 4000]);
    }
}
