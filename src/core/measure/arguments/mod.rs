//! What the parsers of JSON arguments share: a strict reader and the error that it returns.

mod error;
mod syntax;

pub use error::{ArgumentError, Problem};
pub use syntax::{BrokerList, Count, GroupSelection, HealthName, Selection, TopicId, read};
