//! Selects the groups that a comparison lists.

use std::fmt;

use orrery::analysis::comparison::{Comparison, GroupComparison, Location};
use orrery::ownership::Tier;

use super::summary::location_name;
use crate::app::messages::{keys, say, t};

#[derive(Clone, Copy, PartialEq)]
pub enum Filter {
    /// The groups with this location before and after. `None` is any other location.
    Between(Option<Location>, Option<Location>),
    /// The groups that moved and became pinned.
    Pinned,
    /// The groups that moved and lost their pin.
    Unpinned,
}

impl Filter {
    pub const MOVED: Self = Self::Between(None, None);
    pub const ONLY_BEFORE: Self = Self::Between(None, Some(Location::Unknown));
    pub const ONLY_AFTER: Self = Self::Between(Some(Location::Unknown), None);

    /// The inverse of `to_string`. Other text selects all moved groups.
    pub fn parse(text: &str) -> Self {
        let location = |text: &str| match text {
            "none" => Some(Location::NoCoordinator),
            "absent" => Some(Location::Unknown),
            index => index.parse().ok().map(Location::Broker),
        };
        match (text, text.split_once('-')) {
            ("pinned", _) => Self::Pinned,
            ("unpinned", _) => Self::Unpinned,
            (_, Some((from, to))) => Self::Between(location(from), location(to)),
            (_, None) => Self::MOVED,
        }
    }

    pub fn includes(self, group: &GroupComparison) -> bool {
        let pins = [group.was, group.is].map(|source| source.tier == Tier::Explicit);
        match self {
            Self::Between(Some(from), Some(to)) => (group.from, group.to) == (from, to),
            Self::ONLY_BEFORE => group.to == Location::Unknown,
            Self::ONLY_AFTER => group.from == Location::Unknown,
            _ if group.moved.is_none() => false,
            Self::Between(from, to) => {
                from.is_none_or(|from| from == group.from) && to.is_none_or(|to| to == group.to)
            }
            Self::Pinned => pins == [false, true],
            Self::Unpinned => pins == [true, false],
        }
    }

    /// The filter that a click on this one selects.
    pub fn toggled(self, current: Self) -> Self {
        if self == current { Self::MOVED } else { self }
    }

    pub fn label(self, comparison: &Comparison, count: usize) -> String {
        let name = |location| location_name(comparison, location);
        let label = match self {
            Self::Between(None, None) => t(keys::PLAN_FILTER_MOVED),
            Self::ONLY_BEFORE => t(keys::PLAN_ONLY_BEFORE),
            Self::ONLY_AFTER => t(keys::PLAN_ONLY_AFTER),
            Self::Pinned => t(keys::PLAN_FILTER_PINNED),
            Self::Unpinned => t(keys::PLAN_FILTER_UNPINNED),
            Self::Between(Some(from), None) => {
                say(keys::PLAN_FILTER_FROM).arg("from", name(from)).text()
            }
            Self::Between(None, Some(to)) => say(keys::PLAN_FILTER_TO).arg("to", name(to)).text(),
            Self::Between(Some(from), Some(to)) => {
                let key = if from == to {
                    keys::PLAN_FILTER_STAYED
                } else {
                    keys::PLAN_FILTER_BETWEEN
                };
                say(key).arg("from", name(from)).arg("to", name(to)).text()
            }
        };
        say(keys::PLAN_FILTER)
            .arg("label", label)
            .count("count", count)
            .text()
    }
}

impl fmt::Display for Filter {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let word = |location| match location {
            None => String::new(),
            Some(Location::Broker(index)) => index.to_string(),
            Some(Location::NoCoordinator) => "none".to_owned(),
            Some(Location::Unknown) => "absent".to_owned(),
        };
        match *self {
            Self::MOVED => Ok(()),
            Self::Pinned => out.write_str("pinned"),
            Self::Unpinned => out.write_str("unpinned"),
            Self::Between(from, to) => write!(out, "{}-{}", word(from), word(to)),
        }
    }
}
