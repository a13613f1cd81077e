//! The steps that a comparison advises.

use orrery_model::base::messages::Message;

use crate::answer::Step;
use crate::keys;
use crate::volume::{LIST_PODS, describe_offsets_topic, elect_preferred};
use crate::wording::shell_word;

const DIAGNOSE: &str = "kaas-orrery diagnose LOGS";

/// The kind of the two copies.
#[derive(Clone, Copy)]
pub enum Copies {
    Volumes,
    Tables,
}

pub enum Remedy<'a> {
    SwapCopies,
    StopConsumers(Copies),
    /// Write the lost offsets to `offsets.csv`.
    ListOffsets(Copies),
    /// Commit the offsets in `offsets.csv` for this group, or for a placeholder.
    Restore(Option<&'a str>),
    DiagnoseStall,
    CheckConsumers,
    CheckPods,
    CheckBroker(&'a str),
    StartBroker,
    ElectLeaders,
}

impl Remedy<'_> {
    pub fn step(self) -> Step {
        match self {
            Self::SwapCopies => Step::new(keys::DIFF_DO_SWAP),
            Self::StopConsumers(Copies::Volumes) => Step::new(keys::DIFF_DO_STOP_KAAS),
            Self::StopConsumers(Copies::Tables) => Step::new(keys::DIFF_DO_STOP_KAFKA),
            Self::ListOffsets(Copies::Volumes) => Step::new(keys::DIFF_DO_LIST_KAAS),
            Self::ListOffsets(Copies::Tables) => Step::new(keys::DIFF_DO_LIST_KAFKA),
            Self::Restore(group) => Step::new(keys::DIFF_DO_RESTORE).running(format!(
                "kafka-consumer-groups.sh --bootstrap-server \"$BOOTSTRAP\" --group={} --reset-offsets --from-file offsets.csv --execute",
                shell_word("", group.unwrap_or("GROUP"))
            )),
            Self::DiagnoseStall => Step::new(keys::DIFF_DO_DIAGNOSE).running(DIAGNOSE.to_owned()),
            Self::CheckConsumers => Step::new(keys::WORSE_DO_CONSUMERS).running(DIAGNOSE.to_owned()),
            Self::CheckPods => Step::new(keys::VERDICT_OUTAGE_ADVICE).running(LIST_PODS.to_owned()),
            Self::CheckBroker(id) => Step::new(Message::new(keys::WORSE_DO_CHECK).with("broker", id)),
            Self::StartBroker => Step::new(keys::WORSE_DO_START).running(describe_offsets_topic()),
            Self::ElectLeaders => Step::new(keys::WORSE_DO_ELECT).running(elect_preferred()),
        }
    }
}
