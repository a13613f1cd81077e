//! Fills the names of a finding into the commands of its steps.

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::collect::grouped;

use super::catalog::ASSIGNMENT_IGNORED;
use super::{Finding, NO_BROKER};
use crate::answer::{BrokerAction, Command, ResetTo, System};
use crate::ignore::{BROKER_NOT_BACK, Field, Subject};

/// What the command of a finding does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    /// There is no command.
    Nothing,
    /// Creates a topic, which makes the controller write a new assignment.
    Recompute,
    /// Saves the finding's file on the operator's machine.
    Backup,
    /// Replaces that file with a corrected one.
    PutBack,
    /// Lists the finding's file on the volume.
    List,
    /// Lists the broker pods.
    Pods,
    /// Describes the pod of the finding's broker.
    Pod,
    /// Deletes that pod, although it is not Ready.
    ReplacePod,
    /// Deletes the pod of the controller, although brokers ignore its assignment.
    RestartController,
    /// Writes the producer id block of the finding's broker.
    NextBlock,
    /// Prints the log of the transaction coordinator or of the finding's broker.
    Log,
    /// Prints the configured number of transaction slots.
    Slots,
    /// Lists the members of the finding's group.
    Members,
    /// Describes Apache Kafka's `__consumer_offsets`, with these further flags.
    OffsetsTopic(&'static str),
    /// Describes Apache Kafka's controllers.
    Quorum,
    /// Lists its running reassignments.
    Reassignments,
    /// Lists the partitions of all topics that this flag selects.
    Topics(&'static str),
    /// Describes the finding's group in Apache Kafka, with these further flags.
    Group(&'static str),
    /// Corrects the finding's offsets file, if it has one right content.
    Repair,
    /// Resets the finding's partitions to their first offsets.
    Reset,
    /// Restarts the coordinator of the finding's group under `guard`.
    Restart,
}

impl Finding {
    pub(crate) fn command_for(&self, action: Action) -> Option<Command> {
        let facts = self.facts();
        let broker = self
            .acted_on()
            .map(|id| &**id)
            .filter(|id| *id != NO_BROKER);
        let group = self
            .groups
            .first()
            .map(String::as_str)
            .filter(|id| *id != UNNAMED_GROUP);
        let shown = |name: Option<&str>| name.filter(|_| !self.is_redacted).map(str::to_owned);
        match action {
            Action::Pod
            | Action::ReplacePod
            | Action::RestartController
            | Action::Log
            | Action::Restart
                if broker.is_none() =>
            {
                None
            }
            Action::Members if self.groups.is_empty() => None,
            Action::Repair => Some(Command::RepairFile(shown(Some(&self.file)), facts.fix?)),
            Action::Reset
                if !self.is_redacted && self.parts.iter().any(|part| part.place().is_some()) =>
            {
                let topics = grouped(self.parts.iter().filter_map(Subject::place)).into_iter();
                let resets = topics
                    .map(|(topic, partitions)| reset(shown(group), shown(Some(topic)), partitions));
                Some(Command::All(resets.collect()))
            }
            _ => action.command(
                [Some(self.file.as_str()), group, broker].map(shown),
                facts.accepts,
            ),
        }
    }
}

impl Action {
    /// The command with a variable for every name.
    pub fn template(self) -> Option<Command> {
        self.command([None, None, None], Vec::new())
    }

    fn command(
        self,
        [file, group, broker]: [Option<String>; 3],
        accepts: Vec<String>,
    ) -> Option<Command> {
        let delete_pod = |broker, own_code: Option<&str>| {
            let own = own_code.map(|code| Subject::of(Field::Code, code).entry());
            BrokerAction::DeletePods(vec![vec![broker]])
                .guarded(System::Kaas, own.into_iter().chain(accepts).collect())
        };
        Some(match self {
            Self::Nothing | Self::Repair => return None,
            Self::Recompute => Command::Recompute,
            Self::Backup => Command::SaveFile(file),
            Self::PutBack => Command::PutFile(file),
            Self::List => Command::ListFile(file),
            Self::Pods => Command::ListPods,
            Self::Pod => Command::DescribePod(broker),
            // Another broker that is not back must not keep this one from being replaced.
            Self::ReplacePod => delete_pod(broker, Some(BROKER_NOT_BACK)),
            Self::RestartController => delete_pod(broker, Some(ASSIGNMENT_IGNORED.name())),
            Self::NextBlock => {
                Command::SetNextBlock(broker.map(|id| format!("producer_ids/{id}.json")))
            }
            Self::Log => Command::PodLog(broker),
            Self::Slots => Command::PrintSlots,
            Self::Members => Command::Members(group),
            Self::OffsetsTopic(flags) => Command::OffsetsTopic(flags),
            Self::Quorum => Command::DescribeQuorum,
            Self::Reassignments => Command::ListReassignments,
            Self::Topics(filter) => Command::Topics(filter),
            Self::Group(flags) => Command::Group(group, flags),
            Self::Restart => delete_pod(broker, None),
            Self::Reset => reset(group, None, Vec::new()),
        })
    }
}

const fn reset(group: Option<String>, topic: Option<String>, partitions: Vec<u32>) -> Command {
    Command::Reset {
        group,
        topic,
        partitions,
        to: ResetTo::PartitionStart,
        offset: None,
    }
}
