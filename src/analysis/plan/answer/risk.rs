//! What keeps the answer of a plan from being a go: a known harm, or a doubt.

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use crate::answer::{Harm, OffsetsRepair, Remedy, Tone, then};
use crate::ignore::Subject;
use crate::plan::Plan;
use crate::plan::decision::Outage;
use crate::plan::facts::{Effect, Partitions, System, Warning};
use crate::{keys, registry};

const NAMES_SHOWN: usize = 2;

/// The worst effect on consumers.
pub enum WorstHarm<'a> {
    /// Groups have no coordinator. Here and in `Unwritable`, the messages explain why Kafka's partitions fail.
    Outage(Outage, Vec<Message>),
    Unwritable(Partitions, Vec<Message>),
    /// Partitions of other topics are lost or unavailable: the conclusion and its reason.
    Topics((Message, Message)),
    /// The sentence on the step that costs Kafka's controllers their majority.
    Quorum(Message),
    Damage(Damage<'a>),
}

/// The damaged files that a broker would load. At least one of the lists has an entry.
pub struct Damage<'a> {
    pub offsets: Vec<&'a OffsetsRepair>,
    pub producer_ids: Vec<&'a String>,
}

/// What the changes risk in any order.
pub struct Condition {
    /// The conclusion and its reason.
    pub described: (Message, Message),
    /// What the user has neither ruled out nor accepted.
    pub unmet: Vec<Subject>,
}

impl Condition {
    pub const fn is_unmet(&self) -> bool {
        !self.unmet.is_empty()
    }
}

/// Why the input does not show that the plan is safe.
pub enum Doubt<'a> {
    Input(&'a Warning),
    /// A broker may be frozen. The list has the suspects, if they are known.
    Broker(Warning, &'a [String]),
    /// The volume has errors, of which `unrepaired` remain after the repair of damaged files.
    Errors {
        count: u32,
        unrepaired: u32,
    },
    NoFileTimes,
    /// The cluster is not ready, so that `guard` would not run a step either.
    Hold(Warning),
}

impl WorstHarm<'_> {
    /// The conclusion and its reason.
    pub fn describe(&self, plan: &Plan, system: System) -> (Message, Message) {
        match self {
            Self::Outage(outage, causes) => {
                let reason = Message::new(match system {
                    System::Kaas => keys::PLAN_REASON_OUTAGE,
                    System::Kafka => keys::TABLES_PLAN_REASON_OUTAGE,
                });
                let action = plan.steps.get(outage.step).map(|step| step.action.clone());
                let effect = Message::new(keys::PLAN_ANSWER_OUTAGE)
                    .with("count", plan.unserved())
                    .with("groups", plan.groups);
                let reason = reason.with("action", Vec::from_iter(action));
                (effect, causes.iter().cloned().fold(reason, then))
            }
            Self::Unwritable(partitions, causes) => (
                Effect::Unwritable(*partitions).message(plan),
                (causes.iter().cloned()).fold(keys::TABLES_PLAN_REASON_UNWRITABLE.into(), then),
            ),
            Self::Quorum(fact) => (keys::TABLES_PLAN_QUORUM_LOST.into(), fact.clone()),
            Self::Topics(described) => described.clone(),
            Self::Damage(damage) if damage.offsets.is_empty() => {
                let brokers = first_few(&damage.producer_ids, NAMES_SHOWN);
                let effect = Message::new(keys::PLAN_ANSWER_PRODUCER_IDS).with("items", brokers);
                (effect, keys::PLAN_REASON_PRODUCER_IDS.into())
            }
            Self::Damage(Damage { offsets, .. }) => {
                let counted = |key| Message::new(key).with("count", u32_of(offsets.len()));
                let groups = first_few(offsets.iter().map(|(id, _)| quoted(id)), NAMES_SHOWN);
                let effect = counted(keys::PLAN_ANSWER_OFFSETS).with("items", groups);
                (effect, keys::PLAN_REASON_OFFSETS.into())
            }
        }
    }
}

impl Outage {
    /// The outage in the list of harms.
    pub(in crate::plan) fn harm(self, plan: &Plan) -> Harm {
        let action = plan.steps.get(self.step).map(|step| step.action.clone());
        let fact = Message::new(keys::PLAN_HARM_OUTAGE)
            .with("count", plan.unserved())
            .with("groups", plan.groups)
            .with("action", Vec::from_iter(action));
        Harm::of(registry::COMMITS_FAIL, Tone::Error, [fact])
    }
}

impl Damage<'_> {
    pub fn repairs(&self) -> Vec<Remedy<'_>> {
        // A repair changes the files, so the offsets are saved before it.
        let mut advice = vec![Remedy::SaveOffsets];
        if !self.offsets.is_empty() {
            advice.push(Remedy::RepairOffsets(&self.offsets));
        }
        if !self.producer_ids.is_empty() {
            advice.push(Remedy::RepairProducerIds(&self.producer_ids));
        }
        advice
    }
}

impl Doubt<'_> {
    /// Whether settling the doubt changes the input, so that this plan must not be carried out.
    pub fn needs_new_plan(&self) -> bool {
        match self {
            Self::Input(_) | Self::Hold(_) | Self::Broker(Warning::FrozenBroker, _) => true,
            Self::Errors { unrepaired, .. } => *unrepaired > 0,
            Self::Broker(..) | Self::NoFileTimes => false,
        }
    }

    /// The step that settles the doubt.
    pub fn advice(&self) -> Option<Remedy<'_>> {
        Some(match *self {
            Self::Input(_) => Remedy::CompleteInput,
            Self::Broker(_, []) => Remedy::CheckInactiveBroker,
            Self::Broker(_, suspects) => Remedy::CheckBrokers(suspects),
            Self::Errors { unrepaired: 0, .. } => return None,
            Self::Errors { unrepaired, .. } => Remedy::ResolveErrors(unrepaired),
            Self::Hold(Warning::UnfinishedRollout) => Remedy::AwaitRolloutAndPlan,
            // The harms have the repairs.
            Self::Hold(
                Warning::MissingReplicas(_)
                | Warning::MissingControllers(_)
                | Warning::Reassignment,
            ) => Remedy::PlanAgain(System::Kafka),
            Self::Hold(_) => Remedy::ResolveHold,
            Self::NoFileTimes => Remedy::CheckAllBrokers,
        })
    }

    /// The warning that says the same as the doubt.
    pub fn warning(&self) -> Option<&Warning> {
        match self {
            Self::Input(warning) => Some(warning),
            Self::Broker(warning, _) | Self::Hold(warning) => Some(warning),
            Self::Errors { .. } | Self::NoFileTimes => None,
        }
    }

    pub fn reason(&self) -> Message {
        match self {
            Self::Input(warning) => warning.without_flags(),
            Self::Broker(warning, _) | Self::Hold(warning) => warning.without_flags(),
            Self::Errors { count, .. } => {
                Message::new(keys::PLAN_REASON_ERRORS).with("count", *count)
            }
            Self::NoFileTimes => keys::PLAN_REASON_TIMES.into(),
        }
    }
}
