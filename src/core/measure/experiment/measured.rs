//! A metric's value in one variant, and whether it is clearly below that of another.

use std::cmp::Ordering;

use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

use super::Unit;
use crate::answer::Amount;
use crate::keys;

/// Values that depend on timing or chance are the same if they differ by at most the larger one divided by this number.
const NOISE_DIVISOR: u64 = 10;
/// Samples that differ by fewer standard deviations are the same.
const DEVIATIONS: u64 = 3;

/// A count, or a time in milliseconds. Less is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measured {
    /// Of several runs, the median.
    pub value: u64,
    /// The least and the greatest value of all runs.
    pub range: [u64; 2],
    bound: Bound,
    noise: Noise,
    unit: Unit,
    /// Whether it is a mean, which whole seconds would round away.
    is_mean: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Bound {
    Exact,
    /// It is 0, but the real system can do worse.
    InThisRun,
    /// A part of the window was not measured.
    AtLeast,
    /// It had not ended when the run did.
    Open,
}

/// How far the phase of timers can change the value of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Noise {
    None,
    /// By this much, or by a share of the value.
    Within(u64),
    /// To any value, also to 0.
    Any,
    /// The value counts groups with generated ids, and other ids would give another.
    Sampled,
}

impl Measured {
    pub(super) const fn exact(value: u64) -> Self {
        Self {
            value,
            range: [value; 2],
            bound: Bound::Exact,
            noise: Noise::None,
            unit: Unit::Count,
            is_mean: false,
        }
    }

    pub(super) const fn in_unit(self, unit: Unit) -> Self {
        Self { unit, ..self }
    }

    pub(super) const fn give_or_take(self, most: u64) -> Self {
        Self { noise: Noise::Within(most), ..self }
    }

    pub(super) const fn by_chance_if(self, applies: bool) -> Self {
        if applies { Self { noise: Noise::Any, ..self } } else { self }
    }

    /// For a count among groups with generated ids.
    #[must_use]
    pub const fn sampled(self) -> Self {
        Self { noise: Noise::Sampled, ..self }
    }

    /// `None` if there are no parts.
    pub(super) fn mean(self, parts: u64) -> Option<Self> {
        let value = self.value.checked_div(parts)?;
        Some(Self { value, range: [value; 2], is_mean: true, ..self })
    }

    /// Whether the phase of timers alone decides it.
    pub(crate) fn is_chance(self) -> bool {
        self.noise == Noise::Any
    }

    pub(super) fn in_this_run_if(self, applies: bool) -> Self {
        self.bounded(applies, Bound::InThisRun)
    }

    pub(super) fn at_least_if(self, applies: bool) -> Self {
        self.bounded(applies, Bound::AtLeast)
    }

    pub(super) fn open_if(self, applies: bool) -> Self {
        self.bounded(applies, Bound::Open)
    }

    fn bounded(mut self, applies: bool, bound: Bound) -> Self {
        if applies {
            self.bound = self.bound.max(bound);
        }
        self
    }

    /// Joins runs with different phases of their timers. Their range then shows what the phase explains.
    pub(super) fn of_runs(mut runs: Vec<Self>) -> Option<Self> {
        runs.order_by_key(|run| run.value);
        let median = *runs.get(runs.len() / 2)?;
        Some(Self {
            range: [runs.first()?.value, runs.last()?.value],
            bound: runs.iter().map(|run| run.bound).max()?,
            noise: if runs.len() > 1 { Noise::None } else { median.noise },
            ..median
        })
    }

    #[must_use]
    pub fn has_ended(self) -> bool {
        self.bound != Bound::Open
    }

    /// A value in the steps in which it is compared, which for times are whole seconds.
    pub(super) const fn rounded(self, value: u64) -> u64 {
        match self.unit {
            Unit::Ms | Unit::PartitionSeconds => seconds(value),
            Unit::Count => value,
        }
    }

    /// Whether it is less than `other` by more than the phase of timers explains. What has not ended is never less.
    #[must_use]
    pub fn is_clearly_below(self, other: Self) -> bool {
        if !self.has_ended() || !other.has_ended() {
            return self.has_ended();
        }
        let ([_, high], [low, _]) = (self.range, other.range);
        self.rounded(high) < self.rounded(low)
            && match self.noise.max(other.noise) {
                _ if self.is_chance() => false,
                _ if self.rounded(high) == 0 => true,
                Noise::None => true,
                Noise::Within(most) => low - high > most.max(low / NOISE_DIVISOR),
                Noise::Any => false,
                Noise::Sampled => !is_within_chance(high, low),
            }
    }

    /// `Equal` unless one is [clearly below](Self::is_clearly_below) the other.
    #[must_use]
    pub fn compared_with(self, other: Self) -> Ordering {
        other.is_clearly_below(self).cmp(&self.is_clearly_below(other))
    }

    /// As a cell of a table. A period that has not ended shows no duration, and scripts get its length so far.
    #[must_use]
    pub fn amount(self) -> Amount {
        let amount = match (self.unit, self.range.map(|value| self.rounded(value))) {
            _ if self.is_mean => Amount::seconds(self.value),
            (Unit::Ms, _) => Amount::time(self.value),
            (_, [low, high]) if low == high => Amount::count(low),
            (_, [low, high]) => Amount::range(
                [low, high],
                Message::new(keys::COST_RANGE).with("low", low).with("high", high),
            ),
        };
        match (self.bound, self.unit) {
            (Bound::Exact, _) => amount,
            (Bound::InThisRun, _) => Amount::worded(amount.number, keys::COST_CAN_SKIP),
            (Bound::Open, Unit::Ms) => Amount {
                is_lower_bound: true,
                ..Amount::worded(amount.number, keys::COST_NOT_ENDED)
            },
            (Bound::AtLeast, _) if self.value == 0 => Amount::unknown(),
            (Bound::AtLeast | Bound::Open, _) => amount.at_least_if(true),
        }
    }
}

/// Whether chance explains the difference between two counts of groups.
#[must_use]
pub const fn is_within_chance(first: u64, second: u64) -> bool {
    first.abs_diff(second).pow(2) <= DEVIATIONS.pow(2) * (first + second)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pause(ms: u64) -> Measured {
        Measured::exact(ms).in_unit(Unit::Ms).give_or_take(3_000)
    }

    #[test]
    fn a_difference_that_the_phase_of_timers_explains_is_the_same() {
        let order = |one, other| pause(one).compared_with(pause(other));
        assert_eq!(
            [order(3_000, 5_900), order(46_000, 50_000), order(0, 400)],
            [Ordering::Equal; 3]
        );
        assert_eq!([order(0, 1_000), order(3_000, 9_000)], [Ordering::Less; 2]);
    }

    #[test]
    fn what_the_phase_of_timers_decides_differs_only_from_a_certain_zero() {
        let [none, some] = [0, 984].map(|count| Measured::exact(count).by_chance_if(true));
        assert_eq!(none.compared_with(some), Ordering::Equal);
        assert_eq!(Measured::exact(0).compared_with(some), Ordering::Less);
    }

    #[test]
    fn what_has_not_ended_is_never_better() {
        let open = pause(1_000).open_if(true);
        assert_eq!(open.compared_with(pause(60_000)), Ordering::Greater);
        assert_eq!(open.compared_with(pause(60_000).open_if(true)), Ordering::Equal);
    }

    #[test]
    fn several_runs_differ_only_if_their_ranges_are_apart() {
        let runs = |all: [u64; 3]| Measured::of_runs(all.map(pause).into()).unwrap();
        let low = runs([1_000, 2_000, 3_000]);
        assert!(low.is_clearly_below(runs([4_000; 3])));
        assert!(!low.is_clearly_below(runs([3_000, 20_000, 30_000])));
    }
}
