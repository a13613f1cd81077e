//! Analysis of an Apache Kafka cluster from its [admin tables](orrery_input::tables).

mod assign;
mod explain;
mod report;
mod verdict;

pub use self::assign::{AssignorInput, assignor_input};
pub use self::explain::{Explanation, ExplanationStep, explain, explain_redacted};
#[doc(hidden)]
pub use self::report::Analysis;
pub use self::report::{BrokerReport, GroupReport, Report, Totals, analyze};
pub(crate) use self::verdict::skipped;
pub use crate::detectors::kafka::checks::{findings, group_findings};
#[doc(hidden)]
pub use crate::detectors::kafka::lag::has_lag;
pub use crate::detectors::kafka::lag::{Lag, MemberLag, PartitionLag, TopicLag};
#[doc(hidden)]
pub use crate::detectors::kafka::replication::lacks_replicas;
pub use crate::difference::conditions::TrendConditions;
pub use crate::evidence::changes::trend::Trend;
#[doc(hidden)]
pub use crate::evidence::lacking_tables::unchecked;
#[doc(hidden)]
pub use crate::evidence::replicas::Replicas;
pub use crate::evidence::unseen;

pub use crate::released::tables_diff::{Diff, GroupTrend, diff};
#[doc(hidden)]
pub use crate::verdict::{GroupData, Unchecked};

/// The commands whose output allows every check.
pub const COLLECT_COMMANDS: &str = r#"kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --describe --topic __consumer_offsets
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --list --state
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --describe --all-groups
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --describe --all-groups --state"#;
