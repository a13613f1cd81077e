//! Time as a line on which stretches without anything to see are short.

use orrery::scenario::Playback;

/// The line: virtual time and place go up together.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Axis {
    /// Virtual ms with their places, in order.
    knots: Vec<Knot>,
}

/// A moment on the line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Knot {
    /// Virtual ms.
    pub at: u64,
    /// Its place.
    pub x: u64,
    /// Whether the time before it is drawn shorter than it was.
    pub cut: bool,
}

impl Axis {
    /// The line of some films, so that what is the same stands below each other.
    pub fn new<'f>(films: impl Iterator<Item = &'f Playback>) -> Self {
        let mut moments: Vec<u64> = vec![0];
        for playback in films {
            moments.extend(playback.frames().iter().map(|frame| frame.at));
            moments.push(playback.end());
        }
        moments.sort();
        moments.dedup();
        let mut knots: Vec<Knot> = Vec::with_capacity(moments.len());
        for at in moments {
            let last = knots.last().copied().unwrap_or_default();
            let passed = at - last.at;
            knots.push(Knot {
                at,
                x: last.x + passed.min(STILL_MS),
                cut: passed > STILL_MS,
            });
        }
        Self { knots }
    }

    /// The place of a moment as a share of the line.
    pub fn share(&self, at: u64) -> f64 {
        let after = self.knots.partition_point(|knot| knot.at <= at);
        let before = after.checked_sub(1).and_then(|at| self.knots.get(at));
        let before = before.copied().unwrap_or_default();
        let passed = (at - before.at.min(at)) as f64;
        let pace = self
            .knots
            .get(after)
            .map_or(0.0, |next| pace(before, *next));
        (before.x as f64 + passed * pace) / self.length()
    }

    /// The moment at a share of the line.
    pub fn moment(&self, share: f64) -> u64 {
        // A share is not quite the place that it was made of.
        let x = share.clamp(0.0, 1.0) * self.length() + 0.001;
        let after = self.knots.partition_point(|knot| knot.x as f64 <= x);
        let before = after.checked_sub(1).and_then(|at| self.knots.get(at));
        let before = before.copied().unwrap_or_default();
        let next = self.knots.get(after);
        let passed = next.map_or(0.0, |next| (x - before.x as f64) / pace(before, *next));
        before.at + passed as u64
    }

    /// Where time is drawn shorter than it was, as shares.
    pub fn cuts(&self) -> impl Iterator<Item = f64> {
        let cuts = self.knots.iter().filter(|knot| knot.cut);
        cuts.map(|knot| self.of_all(knot.x))
    }

    /// Moments that are far enough apart to be written, with their shares.
    pub fn marks(&self, count: u32) -> Vec<(u64, f64)> {
        let apart = 1.0 / f64::from(count.max(1));
        let mut marks: Vec<(u64, f64)> = Vec::new();
        for knot in &self.knots {
            let share = self.of_all(knot.x);
            if marks.last().is_none_or(|(_, last)| share - last >= apart) {
                marks.push((knot.at, share));
            }
        }
        marks
    }

    fn length(&self) -> f64 {
        self.knots.last().map_or(1.0, |last| last.x.max(1) as f64)
    }

    fn of_all(&self, x: u64) -> f64 {
        x as f64 / self.length()
    }
}

/// How much of the line a ms takes between two moments.
fn pace(before: Knot, next: Knot) -> f64 {
    (next.x - before.x) as f64 / (next.at - before.at) as f64
}

/// Time in which nothing shows takes at most so much.
const STILL_MS: u64 = 1500;

#[cfg(test)]
mod tests {
    use orrery::scenario::Playback;

    use super::*;

    #[test]
    fn idle_time_is_short_and_every_moment_has_its_place() {
        let story = crate::views::cluster::model::story::example().unwrap();
        let playback = Playback::new(story, 120_000).unwrap();
        let axis = Axis::new([&playback].into_iter());
        assert_eq!((axis.share(0), axis.share(120_000)), (0.0, 1.0));
        let shares: Vec<f64> = playback
            .frames()
            .iter()
            .map(|frame| axis.share(frame.at))
            .collect();
        assert!(shares.is_sorted());
        for frame in playback.frames() {
            // A place is found again to the thousandth of a second that a share can tell.
            assert!(axis.moment(axis.share(frame.at)).abs_diff(frame.at) <= 1);
        }
        assert!(axis.cuts().count() >= 2, "before the crash and after it");
        assert!(axis.share(50_000) < axis.share(60_000));
    }
}
