//! How a problem stands in time, and the facts that only some problems have.

use orrery_input::copy::Rollout;
use orrery_measure::answer::{Assigned, Urgency};
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use serde::Serialize;

use crate::evidence::changes::differences::Difference;
use crate::evidence::changes::progress::Flow;
use crate::problem::Subject;

/// Whether a problem is foreseen, new or old, and whether the evidence proves it. The gravest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Standing {
    /// A plan would cause it, and another plan or a repair would not.
    Foreseen,
    /// A plan risks it in any order of its steps, so the user must rule it out or accept it.
    Risked,
    /// It is new or graver since the snapshot before.
    Worse,
    /// It is only suspected.
    Unknown,
    /// It is new, but a healthy cluster can show it too, or the user has accepted its risk.
    Changed,
    /// The cluster has it, and no earlier snapshot shows that it is new.
    Known,
}

/// The facts by which a guard waits, and a figure chooses what to draw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    None,
    /// A kaas broker has no health if it is not listed. It `is_leaving` while a scale-down removes it.
    KaasBroker {
        health: Option<Health>,
        is_leaving: bool,
    },
    /// A Kafka broker that is in sync has only lost its leadership.
    KafkaBroker {
        is_unsynced: bool,
    },
    /// A subject for each replica that is out of sync.
    Replicas(Vec<Subject>),
    /// The replicas that partitions had. It is empty if their names are pseudonyms.
    FormerReplicas(Vec<Assigned>),
    Lag {
        flow: Flow,
        needs_interval: bool,
    },
    /// A running group has committed nothing for longer than any usual commit interval.
    Halted,
    /// A broker's replicas lack records that the others have.
    CutReplicas,
    /// The partitions of a topic have lost records or their end offsets.
    Log,
    /// Its message names a step of a plan, which its headline does not.
    OfStep,
    /// See [`Problem::in_log`](super::Problem::in_log).
    Cause {
        urgency: Urgency,
        words: Box<[Message; 2]>,
    },
    Rollout(Box<Rollout>),
    Settings(Vec<Difference>),
}
