//! Analysis of an Apache Kafka cluster from its [admin tables](orrery_input::tables).

mod assign;
mod checks;
pub(crate) mod controllers;
mod explain;
mod lag;
pub(crate) mod replicas;
pub(crate) mod replication;
mod report;
pub(crate) mod settings;
mod unchecked;
#[doc(hidden)]
pub mod unseen;
mod verdict;

pub use self::assign::{AssignorInput, assignor_input};
pub use self::checks::{findings, group_findings};
pub(crate) use self::checks::{remaining, tally};
pub use self::explain::{Explanation, ExplanationStep, explain, explain_redacted};
pub(crate) use self::lag::LAG_MIN;
#[doc(hidden)]
pub use self::lag::has_lag;
pub use self::lag::{Lag, MemberLag, PartitionLag, TopicLag};
#[doc(hidden)]
pub use self::replicas::Replicas;
#[doc(hidden)]
pub use self::replication::lacks_replicas;
#[doc(hidden)]
pub use self::report::Analysis;
pub use self::report::{BrokerReport, GroupReport, Report, Totals, analyze};
#[doc(hidden)]
pub use self::unchecked::unchecked;
pub(crate) use self::unchecked::{unread, unread_parts};
pub(crate) use self::verdict::skipped;
pub use super::volume::catalog::table_kinds as finding_kinds;
pub use crate::difference::meaning::conditions::TrendConditions;
pub use crate::difference::meaning::trend::Trend;
pub use crate::released::tables_diff::{Diff, GroupTrend, diff};
#[doc(hidden)]
pub use crate::verdict::{GroupData, Unchecked};
pub(crate) use crate::wording::listed;

/// The commands whose output allows every check.
pub const COLLECT_COMMANDS: &str = r#"kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --describe --topic __consumer_offsets
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --list --state
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --describe --all-groups
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --describe --all-groups --state"#;
