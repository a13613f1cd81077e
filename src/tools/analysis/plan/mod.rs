//! Predicts which groups move at each step of a rolling restart, scaling operation or rule change.
//!
//! The library, the command line and the page all call [`plan`], or [`KafkaPlanner`] for Apache Kafka.

mod changes;
mod costs;
mod damage;
pub(crate) mod decision;
pub(crate) mod facts;
pub(crate) mod gate;
mod inputs;
mod judgement;
mod procedure;

mod kaas;
mod kafka;
mod order;
mod redaction;

mod rollout;
mod settings;
mod start;

mod written;

use orrery_measure::plan::{Active, Change, Consumers};
use orrery_model::base::error::ModelError;
use orrery_model::localize_fields;
use orrery_model::protocol::design::Rules;

use crate::ignore::Ignore;

pub use self::changes::{StepError, check_steps, parse_changes};
pub use self::decision::{Decision, Verdict};
pub use self::gate::{Gate, Limit, Metric};
pub use self::inputs::PlanInputs;
pub(crate) use self::kaas::exposed_by;

pub use self::kafka::KafkaPlanner;
pub use self::kafka::Unavailable;
pub use self::order::Order;

pub use self::rollout::{AnsweredRollout, answered_rollout};
pub use self::rollout::{Rollout, VariantOutcome, rollout, rollout_of_volume};
pub use self::settings::{consumers_from_json, parse_active_groups};
pub use self::start::PlanStart;

pub use self::written::{WrittenStep, number_or_text, split_restart_flag, step_flags};

/// The assumptions and limits of a plan.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlanOptions {
    /// Which groups have members.
    pub active: Active,
    /// The consumers of each active group.
    pub consumers: Consumers,
    /// The rule variants at the start.
    pub rules: Rules,
    /// The limits to check.
    pub limits: Vec<Limit>,
    /// Whether the plan fails unless it may begin at once. By default it does, except for a proposal.
    pub requires_go: Option<bool>,
    /// Whether a rollout leaves out the faulty rules and the other orders, which take most of its time.
    pub skips_alternatives: bool,
}

localize_fields!(Gate: text, coverage);

impl PlanOptions {
    /// Removes the exempt groups from the list of active groups, which would add them to the plan again.
    #[must_use]
    pub fn ignoring(mut self, ignore: &mut Ignore) -> Self {
        if let Active::These(ids) = &mut self.active {
            ids.retain(|id| !ignore.exempt_group(id));
        }
        self
    }
}

/// Simulates the changes. Active groups rejoin at their new coordinator after each step.
///
/// # Errors
/// A change names an unknown broker or adds an existing one, or there are too many brokers or
/// steps.
pub fn plan(
    start: &PlanStart,
    changes: &[Change],
    options: &PlanOptions,
) -> Result<Rollout, ModelError> {
    rollout(start, changes, &PlanOptions { skips_alternatives: true, ..options.clone() })
}
