//! Analysis of an Apache Kafka cluster from its [admin tables](orrery_input::tables).

mod assign;
mod explain;
mod report;

pub use self::assign::{AssignorInput, assignor_input};
pub use self::explain::{Explainer, Explanation, ExplanationStep, explain};
pub use self::report::Analysis;
pub use self::report::{BrokerReport, GroupReport, Report, Totals, analyze};

pub use crate::detectors::kafka::lag::has_lag;
pub use crate::detectors::kafka::lag::{Lag, MemberLag, PartitionLag, TopicLag};

pub use crate::difference::conditions::TrendConditions;
pub use crate::evidence::changes::trend::Trend;
pub use crate::evidence::lacking_tables::unchecked;
pub use crate::evidence::replicas::Replicas;
pub use crate::evidence::unseen;

pub use crate::evidence::unchecked::{GroupData, Unchecked};
