//! The steps that a comparison advises.

use orrery_input::copy::Rollout;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use crate::answer::{Command, Step, System};
use crate::keys;
use crate::wording::listed;

pub enum Remedy<'a> {
    SwapCopies,
    CopyKafka,
    CompareAgain(System),
    EnterInterval,
    DiagnoseStall,
    CheckConsumers,
    CheckPods,
    AwaitRollout,
    PauseRollout(&'a Rollout),
    /// Resumes the rollout with the `partition` that the `StatefulSet` had before the pause.
    ResumeRollout(u32),
    CheckBroker(&'a str),
    /// The list is empty if the brokers are not known.
    StartBrokers(Vec<u32>),
    AvoidOutage,
    AddReplicas,
    RestartProducers,
    ElectLeaders,
}

impl Remedy<'_> {
    pub fn step(self) -> Step {
        match self {
            Self::SwapCopies => Step::new(keys::DIFF_DO_SWAP),
            Self::CopyKafka => Step::new(keys::WORSE_DO_COPY).running(Command::Copy(System::Kafka)),
            Self::CompareAgain(system) => {
                Step::new(keys::WORSE_DO_COMPARE).running(Command::CompareAgain(system))
            }
            Self::EnterInterval => Step::new(keys::WORSE_DO_INTERVAL),
            Self::DiagnoseStall => Step::new(keys::DIFF_DO_DIAGNOSE).running(Command::Diagnose),
            Self::CheckConsumers => Step::new(keys::WORSE_DO_CONSUMERS).running(Command::Diagnose),
            Self::CheckPods => Step::new(keys::WORSE_DO_POD).running(Command::ListPods),
            Self::AwaitRollout => {
                Step::new(keys::WORSE_DO_AWAIT_ROLLOUT).running(Command::AwaitRollout)
            }
            Self::PauseRollout(rollout) => Step::new(
                Message::new(keys::WORSE_DO_PAUSE)
                    .with("ordinal", rollout.partition.unwrap_or_default()),
            )
            .running(Command::HoldPodsBelow(rollout.desired_replicas))
            .under(keys::WORSE_HEADING_PAUSE),
            Self::ResumeRollout(partition) => Step::new(keys::GUARD_DO_RESUME)
                .running(Command::ResumeRollout(partition))
                .under(keys::GUARD_HEADING_FINISH),
            Self::CheckBroker(id) => {
                Step::new(Message::new(keys::WORSE_DO_CHECK).with("broker", id))
                    .running(Command::DescribePod(Some(id.to_owned())))
            }
            Self::StartBrokers(ids) => {
                let text = Message::new(keys::WORSE_DO_START)
                    .with("count", u32_of(ids.len()))
                    .with("items", listed(ids));
                Step::new(text).running(Command::UNDER_REPLICATED)
            }
            Self::AvoidOutage => {
                Step::new(keys::WORSE_DO_AVOID_OUTAGE).running(Command::UNDER_REPLICATED)
            }
            Self::AddReplicas => Step {
                caveat: Some(keys::WORSE_UNLESS_REDUCED.into()),
                ..Step::new(keys::WORSE_DO_ADD_REPLICAS).running(Command::Reassign)
            },
            Self::RestartProducers => Step::new(keys::WORSE_DO_PRODUCERS),
            Self::ElectLeaders => Step::new(keys::WORSE_DO_ELECT).running(Command::ElectLeaders),
        }
    }
}
