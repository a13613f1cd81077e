//! What is wrong with a cluster before the first step, and what a plan cannot know.

use orrery_input::volume::Gap;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};

use super::Partitions;
use crate::answer::sentence;
use crate::keys;
use crate::plan::Plan;
use crate::problem::WorstProblem;
use crate::verdict::Unchecked;
use crate::wording::listed;

/// A variant that holds a name needs a case in `plan/redaction.rs`.
#[derive(Clone, PartialEq, Eq)]
pub enum Warning {
    Findings {
        errors: u32,
        warnings: u32,
    },
    FrozenBroker,
    InactiveBroker,
    /// These brokers may be frozen.
    SuspectBrokers(Vec<String>),
    /// The number of groups whose offsets file kaas cannot load.
    CorruptOffsets(u32),
    /// Groups have no coordinator for an unknown time.
    OutageTime,
    MissingFiles(Gap),
    NoOffsetsFiles,
    NoListedGroup,
    NoFileTimes,
    /// The number of groups that seem inactive, but may have members.
    InferredInactive(u32),
    /// The number of groups that the options declare inactive, but that may have members.
    DeclaredInactive(u32),
    /// The number of rebalances of groups whose partitions are unknown.
    Unmeasured(u32),
    /// Offsets partitions lack in-sync replicas before the first step.
    Degraded(Partitions),
    /// Partitions cannot be written for an unknown time.
    UnwritableTime,
    /// Replicas of any topic are out of sync before the first step, on the listed brokers.
    MissingReplicas(Vec<String>),
    /// The sentence of a finding about the controllers of Kafka.
    MissingControllers(Message),
    /// A kaas broker is down or draining before the first step.
    MissingBroker,
    UnfinishedRollout,
    Reassignment,
    Problem(WorstProblem),
    ReplacedTopic,
    Tables(Unchecked),
}

impl Warning {
    pub fn unmeasured(plan: &Plan) -> Option<Self> {
        let rebalances = plan.bill.unmeasured_rebalances;
        (rebalances > 0).then_some(Self::Unmeasured(rebalances))
    }

    /// The sentence for the command line, which may name a flag or a command.
    pub fn message(&self) -> Message {
        self.worded(|with_flags, _| with_flags)
    }

    /// The sentence that also suits the page.
    pub fn without_flags(&self) -> Message {
        self.worded(|_, without_flags| without_flags)
    }

    fn worded(&self, choose: fn(Key, Key) -> Key) -> Message {
        let either = |with_flags, without_flags| Message::new(choose(with_flags, without_flags));
        match self {
            Self::Findings { errors, warnings } => {
                either(keys::PLAN_FINDINGS, keys::PLAN_NOTE_FINDINGS)
                    .with("errors", *errors)
                    .with("warnings", *warnings)
            }
            Self::FrozenBroker => either(keys::PLAN_FROZEN_BROKER, keys::PLAN_NOTE_FROZEN),
            Self::InactiveBroker => either(keys::PLAN_INACTIVE_BROKER, keys::PLAN_NOTE_NO_COMMITS),
            Self::SuspectBrokers(brokers) => {
                Message::new(keys::GATE_FROZEN_BROKERS).with("items", brokers.join(", "))
            }
            Self::CorruptOffsets(count) => {
                Message::new(keys::PLAN_CORRUPT_OFFSETS).with("count", *count)
            }
            Self::OutageTime => keys::PLAN_MISSING_OUTAGE.into(),
            Self::MissingFiles(Gap::AssignmentOnly) => keys::PLAN_MISSING_VOLUME.into(),
            Self::MissingFiles(gap) if gap.is_damage() => {
                either(keys::PLAN_MISSING_FILES, keys::PLAN_NOTE_FILES)
            }
            Self::MissingFiles(gap) => gap.message(),
            Self::NoOffsetsFiles => keys::GATE_NO_OFFSETS.into(),
            Self::NoListedGroup => keys::GATE_NO_LISTED_GROUP.into(),
            Self::NoFileTimes => keys::VERDICT_NO_FILE_TIMES.into(),
            Self::InferredInactive(count) => {
                either(keys::PLAN_MISSING_ACTIVITY, keys::PLAN_NOTE_INACTIVE).with("count", *count)
            }
            Self::DeclaredInactive(count) => {
                either(keys::PLAN_EXCLUDED_ACTIVITY, keys::PLAN_NOTE_EXCLUDED).with("count", *count)
            }
            Self::Unmeasured(count) => {
                either(keys::PLAN_MISSING_PARTITIONS, keys::PLAN_NOTE_PARTITIONS)
                    .with("count", *count)
            }
            Self::Degraded(partitions) => partitions.message(keys::TABLES_PLAN_DEGRADED),
            Self::UnwritableTime => keys::TABLES_PLAN_OUTAGE_TIME.into(),
            Self::MissingReplicas(ids) => Message::new(keys::TABLES_PLAN_UNDER_REPLICATED)
                .with("count", u32_of(ids.len()))
                .with("brokers", listed(ids)),
            Self::MissingControllers(finding) => finding.clone(),
            Self::Problem(problem) => sentence(problem.message()),
            Self::MissingBroker => keys::PLAN_MISSING_BROKER.into(),
            Self::UnfinishedRollout => keys::PLAN_UNFINISHED_ROLLOUT.into(),
            Self::Reassignment => keys::TABLES_PLAN_REASSIGNMENT.into(),
            Self::ReplacedTopic => keys::TABLES_REPLACED_TOPIC.into(),
            Self::Tables(unchecked) => unchecked.message(),
        }
    }
}
