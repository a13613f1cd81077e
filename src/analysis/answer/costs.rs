//! The figures of an answer, under the same names everywhere.

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::keys;

/// A table with a row per figure. A duration comes before a total in partition-seconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Costs {
    /// The names of the compared runs. Empty for a single run.
    #[serde(serialize_with = "Message::as_texts")]
    pub columns: Vec<Message>,
    /// The rows.
    pub rows: Vec<Cost>,
}

/// One figure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cost {
    /// What is counted.
    #[serde(serialize_with = "Message::as_text")]
    pub label: Message,
    /// One [`value`] per run.
    #[serde(serialize_with = "Message::as_texts")]
    pub values: Vec<Message>,
}

localize_fields!(Costs: columns, rows);
localize_fields!(Cost: label, values);

impl Costs {
    /// Adds a row. Its label is a [`Metric`], unless only one kind of answer has the figure.
    pub fn push(&mut self, label: impl Into<Message>, values: impl IntoIterator<Item = Message>) {
        self.rows.push(Cost {
            label: label.into(),
            values: values.into_iter().collect(),
        });
    }
}

/// The figures that several kinds of answers have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    /// The longest time for which a partition was not consumed without a break.
    LongestPause,
    /// The time for which partitions were not consumed, summed over all of them.
    Unconsumed,
    /// Records that were processed more than once.
    Repeated,
    /// Records that no consumer processes.
    Skipped,
    /// The largest lag at any time.
    PeakLag,
    /// Completed rebalances.
    Rebalances,
    /// Changes of a group's coordinator.
    Moves,
}

impl From<Metric> for Message {
    fn from(metric: Metric) -> Self {
        Self::new(match metric {
            Metric::LongestPause => keys::COST_LONGEST_PAUSE,
            Metric::Unconsumed => keys::COST_UNCONSUMED,
            Metric::Repeated => keys::COST_REPEATED,
            Metric::Skipped => keys::COST_SKIPPED,
            Metric::PeakLag => keys::COST_PEAK_LAG,
            Metric::Rebalances => keys::COST_REBALANCES,
            Metric::Moves => keys::COST_MOVES,
        })
    }
}

/// The cells of [`Costs`].
pub mod value {
    use orrery_model::base::duration;
    use orrery_model::base::messages::Message;
    use orrery_model::base::time::Millis;

    use crate::keys;

    /// A number with thousands separators.
    #[must_use]
    pub fn count(count: u64) -> Message {
        Message::new(keys::COST_COUNT).with("count", count)
    }

    /// A length of time with its unit.
    #[must_use]
    pub fn time(ms: Millis) -> Message {
        duration::approximate(ms)
    }

    /// A lower bound.
    #[must_use]
    pub fn at_least(value: Message) -> Message {
        Message::new(keys::COST_AT_LEAST).with("value", vec![value])
    }

    /// For a figure that was not measured, which must not read as 0.
    #[must_use]
    pub fn unknown() -> Message {
        Message::new(keys::COST_UNKNOWN)
    }

    /// A name that is the same in every language, such as that of a system.
    #[must_use]
    pub fn name(name: &str) -> Message {
        Message::new(keys::COST_NAME).with("name", name)
    }
}
