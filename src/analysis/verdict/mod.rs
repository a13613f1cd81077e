//! The verdict on a volume or on admin tables, as facts.

mod unchecked;

pub use self::unchecked::{GroupData, GroupNames, Unchecked};
