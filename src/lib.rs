//! An exact model of consumer-group coordination in Apache Kafka and kaas, and the checks of the command `kaas-orrery`.
//!
//! ```
//! use orrery::Simulation;
//! use orrery::command::Command::{Kill, Recompute};
//! use orrery::sim::{Command, Setup};
//!
//! let mut simulation = Simulation::new(&Setup::Kaas(Default::default()))?;
//! assert_eq!(simulation.cluster().coordinator_of("search").as_deref(), Some("kaas-1"));
//!
//! simulation.apply(&Command::Kaas(Kill { broker: "kaas-1".into() }))?;
//! simulation.apply(&Command::Kaas(Recompute { apply: None }))?;
//! assert_eq!(simulation.cluster().coordinator_of("search").as_deref(), Some("kaas-2"));
//! # Ok::<(), orrery::error::ModelError>(())
//! ```
//!
//! | To | Use |
//! |---|---|
//! | read a snapshot of either system | [`Snapshot`] |
//! | say what is wrong in it | [`analyze`] |
//! | find a group's coordinator, and the reason | [`explain`] |
//! | compare snapshots | [`diff`] |
//! | predict a change of brokers | [`plan`] |
//! | find the cause of an incident in logs | [`diagnose`] |
//! | run a cluster of either system, with or without consumers | [`Simulation`], and [`History`] to undo and branch |
//!
//! All but the last row need the feature `tools`, which is on by default.
//!
//! Each result serializes to the JSON of the command. The crate has no clock, randomness or I/O. docs/RUST.md says what is promised.
#![warn(missing_docs)]

#[cfg(feature = "tools")]
pub mod messages;

pub use orrery_model::base::hash::{fnv1a_32, java_hash_code};
pub use orrery_model::base::list::List;
pub use orrery_model::base::messages::{Locale, Message};
pub use orrery_model::base::time::WallTime;
pub use orrery_model::kaas::assignment::Health;
pub use orrery_model::kaas::ownership::Tier;
pub use orrery_model::kaas::routing::partition_for;
pub use orrery_model::protocol::design::Rules;
pub use orrery_model::protocol::version::Version;
pub use orrery_model::sim::{History, Simulation};
#[cfg(feature = "tools")]
pub use {
    orrery_analysis::assessment::{Conditions as AnalyzeConditions, Status},
    orrery_analysis::ignore::Ignore,
    orrery_analysis::judge::Gate,
    orrery_analysis::plan::{Limit, Metric, PlanOptions as PlanAssumptions},
    orrery_analysis::problem::Finding,
    orrery_analysis::registry::Severity,
    orrery_analysis::tables::{Trend, TrendConditions as DiffConditions},
    orrery_diagnose::Inputs as DiagnosisInputs,
    orrery_diagnose::incident::Cause,
    orrery_input::volume::File,
    orrery_measure::answer::GateStatus,
    orrery_measure::answer::Tone,
    orrery_measure::plan::{Active, AllKeyword, BrokerSelection, Change, Consumers, ShutdownMode},
    orrery_results::analyze::{AnalyzeOptions, KaasReport, KafkaReport, Report, analyze},
    orrery_results::diagnose::{DiagnoseOptions, Diagnosis, DiagnosisReport, diagnose},
    orrery_results::diff::{Diff, DiffOptions, KaasDiff, KafkaDiff, diff},
    orrery_results::explain::{
        ExplainOptions, Explanation, KaasExplanation, KafkaExplanation, explain,
    },
    orrery_results::plan::{Changes, KaasPlan, KafkaPlan, Plan, PlanOptions, plan},
    orrery_results::{Answer, Error, Snapshot},
};

/// What a [`Simulation`] of kaas starts from, and what it can be told to do.
pub mod command {
    pub use orrery_model::kaas::command::{Command, Setup};
}

/// The same for either system.
pub mod sim {
    pub use orrery_model::sim::{Command, Setup};
}

/// Why a [`Simulation`] refuses a setup or a command.
pub mod error {
    pub use orrery_model::base::error::ModelError;
}
