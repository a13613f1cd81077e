//! One way from runs to a ranking, which the [narrator](crate::narrator) puts in words.
//!
//! A run yields a [`Trace`] of its window, which begins with the action and ends when the cluster has settled. A [`Metric`] is a query
//! over a trace. The variants of a comparison are the columns of a [`Table`], which ranks them.

mod consumers;
mod measured;
mod metric;
pub mod rest;
mod table;
mod trace;
mod turn;

pub use self::consumers::{
    Assumption, ConsumerExperiment, POLL_VARIATION_PERCENT, opposite_variation,
};

pub use self::measured::{Measured, is_within_chance};
pub use self::metric::{Metric, Unit, Weight};
pub use self::table::{Column, Ranking, Table};
pub use self::trace::{Coordination, HARMS, Marks, Trace};
pub use self::turn::Turn;
