//! Scenarios, format version 1: a head that configures a cluster, and steps at virtual times.
//!
//! [`parse`] validates a file, [`Scenario::to_text`] writes it, [`run`] executes it and [`record`]
//! fills in its expectations. [`StepParser`] parses single steps. docs/SCENARIO.md describes the
//! format.
//!
//! It does not read users' volumes, tables or logs, and does not interpret a run beyond its
//! expectations.

mod builder;
mod check;
mod error;
mod expand;
mod fields;
mod limits;
mod pattern;
mod play;
mod read;
mod reference;
mod request;
pub mod rolling;
mod step;
mod step_parser;
mod subjects;
mod syntax;
mod touch;
pub mod value;
mod variation;
pub mod walkthrough;
pub mod wire;
mod write;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_model::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use orrery_model::base::json::Json;
use orrery_model::base::names::split_number;
use orrery_model::base::time::Millis;
use orrery_model::kaas::command::Setup;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::design::Rules;
use orrery_model::sim::System;
use serde::{Deserialize, Serialize};

pub use crate::check::body::check_resolved;
pub use builder::ScenarioBuilder;
pub use check::Context;
pub use error::{Problem, ScenarioError};
pub use fields::{Api, Field, Type, requests};
pub use fields::{api, error_code, failure_name, fault_apis};
pub use limits::FileLimits;
pub use pattern::{Difference, escaped, literal};
pub use play::*;
pub(crate) use read::as_written;
pub use read::{ParseOptions, head_from_json, parse, parse_head, parse_with, setup, snapshot_of};
pub use read::{checked, read_json, scenario_from_head};
pub use reference::reference;
pub use request::answer;
pub use step::{
    Action, Answer, Expectation, ExpectedResponse, Lost, Moment, Request, StateQuery, Step, Until,
};
pub use step_parser::{StepParser, command, command_from_json};
pub use syntax::{setting_names, written};
pub use touch::{TOUCH, Touch};
pub use touch::{is_touch_step, touched_group};
pub use value::for_javascript;
pub use variation::{RebalanceProtocol, Variation};
pub use variation::{design_title, overridden_rules, variant_name, variant_names, variant_title};
pub use write::{head_json, lines_to_text, to_text, with_at, with_design};

/// A valid scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// The initial configuration.
    pub head: Head,
    /// The steps in file order.
    pub steps: Vec<Step>,

    /// The head as written, without the steps. `None` if the scenario was built in memory.
    source: Option<Json>,
    /// The indexes of the steps that continue a `rollingRestart`, and so have no place of their own in the file.
    added: Vec<usize>,
}

/// The head of a scenario with its defaults filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct Head {
    /// Kebab-case, equals the file name without `.json`.
    pub name: String,
    /// A one-line title.
    pub title: String,
    /// A description of what the scenario shows.
    pub about: String,
    /// The system to simulate.
    pub flavor: Flavor,
    /// The setup for flavor `kaas`.
    pub setup: Setup,
    /// The setup for flavor `kafka`.
    pub kafka: kafka::Setup,
    /// A directory of initial volume files, relative to the scenario file.
    pub snapshot: Option<String>,
    /// Determines the random part of member ids. Without it, the scenario should pass with any seed.
    pub seed: Option<u64>,
    /// Whether it records a lab. Such a file has larger limits and may have any name.
    pub is_recording: bool,
}

impl Head {
    /// The ids of the initial brokers.
    #[must_use]
    pub fn brokers(&self) -> &[String] {
        match self.flavor {
            Flavor::Kafka => &self.kafka.brokers,
            Flavor::Kaas => &self.setup.brokers,
        }
    }
}

/// The modelled system.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, BorshSerialize, BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Flavor {
    /// The classic group protocol of Kafka's Java coordinator.
    Kafka,
    /// kaas-rs/kaas 44f5471.
    Kaas,
}

impl Flavor {
    /// The other system.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Kafka => Self::Kaas,
            Self::Kaas => Self::Kafka,
        }
    }

    /// The product's name, which is the same in every language.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Kafka => orrery_model::kafka::NAME,
            Self::Kaas => orrery_model::kaas::NAME,
        }
    }

    /// The flavor of a running system.
    #[must_use]
    pub const fn of(system: &System) -> Self {
        match system {
            System::Kaas(_) => Self::Kaas,
            System::Kafka(_) => Self::Kafka,
        }
    }

    /// What a reader sees for a broker's id. Apache Kafka runs the steps of a kaas scenario under the
    /// same ids, and shows `kaas-1` as `broker-1`, like the brokers of its tables.
    #[must_use]
    pub fn broker_name(self, id: &str) -> String {
        match (self, split_number(id)) {
            (Self::Kafka, ("kaas-" | "", number)) if !number.is_empty() => {
                format!("broker-{number}")
            }
            _ => id.to_owned(),
        }
    }

    /// The [name](Self::broker_name) of each broker.
    #[must_use]
    pub fn broker_names(self, ids: &[Arc<str>]) -> Vec<Arc<str>> {
        ids.iter().map(|id| self.broker_name(id).into()).collect()
    }

    /// The value of `flavor` in a file.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Kafka => "kafka",
            Self::Kaas => "kaas",
        }
    }
}

impl Scenario {
    /// Builds a scenario from a head and steps. The result equals that of [`parse`] on its text.
    ///
    /// # Errors
    /// The head or a step violates a rule or limit of the format.
    pub fn compose(head: &Head, steps: &[Step]) -> Result<Self, ScenarioError> {
        parse(&to_text(&write::head_json(head), steps.iter().map(|step| &step.source)))
    }

    /// Writes the file, with one head field or step on each line. [`parse`] restores the scenario.
    #[must_use]
    pub fn to_text(&self) -> String {
        to_text(&self.head_source(), self.steps.iter().map(|step| &step.source))
    }

    /// When the consumers have reacted to the last step. A last step that is an expectation sets the end itself.
    pub fn settled_end(&self) -> Millis {
        let has_consumers = self.steps.iter().any(|step| step.source.get("client").is_some());
        self.steps.last().map_or(0, |last| match last.action {
            Action::Expect(_) => last.at,
            _ => last.at + if has_consumers { SETTLE_MS } else { 0 },
        })
    }

    /// The place in the file of the step with this index.
    fn written_index(&self, index: usize) -> usize {
        index - self.added.partition_point(|added| *added <= index)
    }

    pub fn head_source(&self) -> Json {
        self.source.clone().unwrap_or_else(|| head_json(&self.head))
    }

    /// The variants of all of kaas' rules.
    #[must_use]
    pub const fn design(&self) -> Rules {
        self.head.setup.rules
    }
}

/// Starts the name of each request of a real client in a recording.
/// With a hyphen, the names would be those of the consumers of a group `lab`.
pub const RECORDED_PREFIX: &str = "lab_";

/// The number in a name, if that has the form of a real client's request.
pub fn recorded_number(name: &str) -> Option<u32> {
    name.strip_prefix(RECORDED_PREFIX)?.parse().ok()
}

/// The maximum size in bytes of a file that is not a recording. docs/SCENARIO.md, Limits.
pub const FILE_MAX: usize = 1 << 20;
