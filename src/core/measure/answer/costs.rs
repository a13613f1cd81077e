//! The figures of an answer.

use orrery_model::base::duration;
use orrery_model::base::messages::{Message, grouped};

use super::{Metric, Side};
use crate::keys;

/// A table with a row per figure. A duration comes before a total in partition-seconds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    /// Which groups and time the rows cover, and at what rate of records.
    pub scope: Option<Message>,
    /// Whether following the answer's steps avoids these costs. The table is then shown after the steps.
    pub is_avoidable: bool,
    /// The names of the compared runs. Empty for a single run.
    pub columns: Vec<Message>,
    /// What each column stands for. An answer that only the page shows may have none.
    pub sides: Vec<Side>,
    /// The rows that readers see.
    pub rows: Vec<Cost>,
    /// The rows that only scripts get, because the conclusion states them or they add nothing to it.
    pub hidden_rows: Vec<Cost>,
}

/// One figure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// What is counted.
    pub metric: Metric,
    /// The name of the row.
    pub label: Message,
    /// One amount per run.
    pub values: Vec<Amount>,
}

impl Cost {
    /// The amounts as they are written.
    pub fn texts(&self) -> impl Iterator<Item = &Message> {
        self.values.iter().map(|amount| &amount.text)
    }
}

impl Costs {
    /// The scope, if readers see a row.
    #[must_use]
    pub fn caption(&self) -> Option<&Message> {
        self.scope.as_ref().filter(|_| !self.rows.is_empty())
    }

    /// Whether no amount of this figure is unknown or only a lower bound.
    #[must_use]
    pub fn is_exact(&self, metric: Metric) -> bool {
        let rows = self.rows.iter().chain(&self.hidden_rows).filter(|row| row.metric == metric);
        rows.flat_map(|row| &row.values)
            .all(|amount| amount.number.is_some() && !amount.is_lower_bound)
    }

    /// Adds a row with one amount per run.
    pub fn add(&mut self, metric: Metric, values: impl IntoIterator<Item = Amount>) {
        self.add_as(metric, metric, values);
    }

    /// Adds a row that readers see only if `is_shown`.
    pub fn record(
        &mut self,
        is_shown: bool,
        metric: Metric,
        values: impl IntoIterator<Item = Amount>,
    ) {
        let rows = if is_shown { &mut self.rows } else { &mut self.hidden_rows };
        rows.push(Cost { metric, label: metric.into(), values: values.into_iter().collect() });
    }

    /// Adds a row whose label says more than the name of its metric.
    pub fn add_as(
        &mut self,
        metric: Metric,
        label: impl Into<Message>,
        values: impl IntoIterator<Item = Amount>,
    ) {
        self.rows.push(Cost { metric, label: label.into(), values: values.into_iter().collect() });
    }
}

/// A number in the unit of its [`Metric`], and how it is written.
///
/// A duration is in milliseconds, and a time that is summed over partitions is in seconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Amount {
    /// The number, or the low end of a range. `None` if it is not known.
    pub number: Option<u64>,
    /// The high end of a range.
    pub up_to: Option<u64>,
    /// Whether the true number may be higher.
    pub is_lower_bound: bool,
    /// The number for a reader, which may be rounded.
    pub text: Message,
}

impl Amount {
    /// A number, or the lack of one, that is written as `text`.
    #[must_use]
    pub fn worded(number: Option<u64>, text: impl Into<Message>) -> Self {
        Self { number, up_to: None, is_lower_bound: false, text: text.into() }
    }

    /// A number with thousands separators.
    #[must_use]
    pub fn count(count: u64) -> Self {
        Self::worded(Some(count), value::count(count))
    }

    /// A length of time with its unit, in milliseconds if it is less than a second.
    #[must_use]
    pub fn time(ms: u64) -> Self {
        let text = match ms {
            1..1_000 => duration::rounded_up(ms),
            _ => duration::approximate(ms),
        };
        Self::worded(Some(ms), text)
    }

    /// A length of time in seconds, with a decimal where whole ones would hide a difference.
    #[must_use]
    pub fn seconds(ms: u64) -> Self {
        let seconds = match ms {
            1..9_950 => duration::tenths(ms),
            _ => grouped(duration::seconds(ms)),
        };
        Self::worded(Some(ms), Message::new(keys::DEPLOYMENT_SECONDS).with("seconds", seconds))
    }

    /// A range that is written as `text`.
    #[must_use]
    pub fn range([low, high]: [u64; 2], text: Message) -> Self {
        Self { up_to: Some(high), ..Self::worded(Some(low), text) }
    }

    /// A figure that was not measured, which must not read as 0.
    #[must_use]
    pub fn unknown() -> Self {
        Self::worded(None, keys::COST_UNKNOWN)
    }

    /// Makes the amount a lower bound if `is_partial`.
    #[must_use]
    pub fn at_least_if(mut self, is_partial: bool) -> Self {
        if is_partial {
            self.is_lower_bound = true;
            self.text = Message::new(keys::COST_AT_LEAST).with("value", vec![self.text]);
        }
        self
    }

    /// Whether the amount is known to be exactly 0.
    #[must_use]
    pub fn is_zero(&self) -> bool {
        self.up_to.or(self.number) == Some(0) && !self.is_lower_bound
    }
}

/// Numbers and names as messages.
pub mod value {
    use orrery_model::base::messages::Message;

    use crate::keys;

    /// A number with thousands separators.
    #[must_use]
    pub fn count(count: u64) -> Message {
        Message::new(keys::COST_COUNT).with("count", count)
    }

    /// A name that is the same in every language, such as that of a system.
    #[must_use]
    pub fn name(name: &str) -> Message {
        Message::new(keys::COST_NAME).with("name", name)
    }
}
