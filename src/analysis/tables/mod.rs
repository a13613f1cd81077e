//! Analysis of an Apache Kafka cluster from its [admin tables](orrery_input::tables).

mod assign;
mod checks;
mod diff;
mod explain;
mod lag;
pub(crate) mod progress;
mod report;
mod trend;
mod trend_gate;

pub use self::assign::{AssignorInput, assignor_input};
pub use self::checks::{findings, group_findings};
pub(crate) use self::checks::{remaining, tally};
pub use self::diff::{Diff, diff};
pub use self::explain::{Explanation, ExplanationStep, explain, explain_redacted};
pub(crate) use self::lag::LAG_MIN;
#[doc(hidden)]
pub use self::lag::has_lag;
pub use self::lag::{Lag, MemberLag, PartitionLag, TopicLag};
#[doc(hidden)]
pub use self::report::analyze_ignoring;
pub use self::report::{BrokerReport, GroupReport, Report, Totals, analyze};
pub(crate) use self::report::{skipped, unchecked, unread};
pub use self::trend::{GroupTrend, Trend};
pub(crate) use self::trend_gate::Checked;
pub use self::trend_gate::TrendConditions;
pub use super::volume::catalog::table_kinds as finding_kinds;

/// The commands whose output allows every check.
pub const COLLECT_COMMANDS: &str = r#"kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --describe --topic __consumer_offsets
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --list --state
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --describe --all-groups
kafka-consumer-groups.sh --bootstrap-server "$BOOTSTRAP" --describe --all-groups --state"#;

/// Joins the first few items with commas.
pub(crate) fn listed<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    orrery_model::base::names::first_few(items, ITEMS_SHOWN)
}

const ITEMS_SHOWN: usize = 8;
