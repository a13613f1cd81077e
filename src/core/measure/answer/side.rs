//! The sides of a comparison, under the names that scripts read.

use orrery_scenario::Flavor;
use serde::{Serialize, Serializer};

/// One of the things that an answer compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// The run in one system.
    System(Flavor),
    /// The deployment under one rebalance protocol.
    Protocol { name: &'static str, is_static: bool },
    /// The first of two scenarios.
    First,
    /// The second of them.
    Second,
    /// The second of two copies.
    After,
    /// The replay of an incident as it happened.
    Original,
    /// The replay of an incident with its fix.
    Fixed,
}

impl Serialize for Side {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Self::System(flavor) => serializer.serialize_str(flavor.as_str()),
            Self::Protocol { name, is_static } if is_static => {
                serializer.collect_str(&format_args!("{name}-static"))
            }
            Self::Protocol { name, .. } => serializer.serialize_str(name),
            Self::First => serializer.serialize_str("first"),
            Self::Second => serializer.serialize_str("second"),
            Self::After => serializer.serialize_str("after"),
            Self::Original => serializer.serialize_str("original"),
            Self::Fixed => serializer.serialize_str("fixed"),
        }
    }
}

/// Where consumers fare worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Worse {
    /// No side is clearly worse.
    Neither,
    /// The input does not tell.
    Unknown,
    /// This side is the worst.
    #[serde(untagged)]
    Side(Side),
}
