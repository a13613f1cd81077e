//! The commands of declared steps, without their names.

use orrery_measure::answer::{BrokerAction, Command, ResetTo, System};
use orrery_model::protocol::version::Version;

use crate::registry;

/// What the command of a declared step does. The problem supplies the names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// There is no command.
    Nothing,
    /// Takes a snapshot of kaas.
    Snapshot,
    /// Takes a snapshot of Apache Kafka.
    SnapshotOfKafka,
    /// Plans the restart of all brokers from a snapshot.
    PlanRestart,
    /// Creates a topic, which makes the controller write a new assignment.
    Recompute,
    /// Saves the problem's file on the operator's machine.
    Backup,
    /// Replaces that file with a corrected one.
    PutBack,
    /// Lists the problem's file on the volume.
    List,
    /// Lists the broker pods.
    Pods,
    /// Describes the pod of the problem's broker.
    Pod,
    /// Deletes that pod, although it is not Ready.
    ReplacePod,
    /// Deletes that pod, although the finding with this name holds a restart.
    RestartDespite(&'static str),
    /// Deletes the pod of a controller that sends no heartbeats, although that has left brokers dead or without writes.
    RestartController,
    /// Rolls the Helm release back under `guard`.
    RollBack,
    /// Undoes the last change of the `StatefulSet` under `guard`.
    Undo,
    /// Writes the producer id block of the problem's broker.
    NextBlock,
    /// Prints the log of the transaction coordinator or of the problem's broker.
    Log,
    /// Prints the configured number of transaction slots.
    Slots,
    /// Lists the members of the problem's group.
    Members,
    /// Describes Apache Kafka's `__consumer_offsets`, with these further flags.
    OffsetsTopic(&'static str),
    /// Describes Apache Kafka's controllers.
    Quorum,
    /// Gives partitions other replicas.
    Reassign,
    /// Makes the problem's Kafka broker copy its replicas again.
    SetReplicasAside,
    /// Saves the offsets of all groups in a file.
    Export,
    /// Commits that file.
    Import,
    /// Lists the `KafkaTopic` resources of kaas.
    TopicResources,
    /// Lists Kafka's running reassignments.
    Reassignments,
    /// Lists the partitions of all topics that this flag selects.
    Topics(&'static str),
    /// Describes the problem's group in Apache Kafka, with these further flags.
    Group(&'static str),
    /// Corrects the problem's offsets file, if it has one right content.
    Repair,
    /// Gives that file the name under which the newest release of kaas looks for it.
    Rename,
    /// Resets the problem's group.
    Reset(ResetTo),
    /// Saves the offsets of that group in a file that a reset can commit.
    ExportGroup,
    /// Saves the offsets from which that kaas group should resume in such a file.
    ListResumeOffsets,
    /// Deletes that group, and commits that file.
    ReplaceGroup,
    /// Prints its offsets file on kaas.
    PrintOffsets,
    /// Deletes it with all its offsets.
    DeleteGroup,
    /// Deletes its offsets of one topic.
    DeleteOffsets,
    /// Restarts the coordinator of the problem's group under `guard`.
    Restart,
}

impl Action {
    /// An unknown name becomes a shell variable. `accepts` has entries of `--ignore` for `guard`.
    pub(crate) fn command(
        self,
        [file, group, broker]: [Option<String>; 3],
        accepts: Vec<String>,
    ) -> Option<Command> {
        let delete_pod = |broker, own_codes: &[&str]| {
            let own = own_codes.iter().map(|code| format!("code={code}"));
            BrokerAction::DeletePods(vec![vec![broker]])
                .guarded(System::Kaas, own.chain(accepts.clone()).collect())
        };
        Some(match self {
            Self::Nothing | Self::Repair => return None,
            Self::Snapshot => Command::Copy(System::Kaas),
            Self::SnapshotOfKafka => Command::Copy(System::Kafka),
            Self::PlanRestart => Command::PlanRestart,
            Self::Recompute => Command::Recompute,
            Self::Backup => Command::SaveFile(file),
            Self::PutBack => Command::PutFile(file),
            Self::Rename => {
                let new = group.and_then(|id| Version::default().offsets_path(&id));
                Command::RenameFile([file, new])
            }
            Self::List => Command::ListFile(file),
            Self::Pods => Command::ListPods,
            Self::Pod => Command::DescribePod(broker),
            // Another broker that is not back must not keep this one from being replaced.
            Self::ReplacePod => delete_pod(broker, &[registry::BROKER_NOT_BACK.name]),
            Self::RestartDespite(code) => delete_pod(broker, &[code]),
            Self::RestartController => delete_pod(
                broker,
                &[registry::BROKER_NOT_BACK.name, registry::PARTITION_STOPPED.name],
            ),
            Self::RollBack => BrokerAction::RollBackRelease.guarded(System::Kaas, accepts),
            Self::Undo => BrokerAction::UndoRollout.guarded(System::Kaas, accepts),
            Self::NextBlock => {
                Command::SetNextBlock(broker.map(|id| format!("producer_ids/{id}.json")))
            }
            Self::Log => Command::PodLog(broker),
            Self::Slots => Command::PrintSlots,
            Self::Members => Command::Members(group),
            Self::OffsetsTopic(flags) => Command::OffsetsTopic(flags),
            Self::Quorum => Command::DescribeQuorum,
            Self::Reassign => Command::Reassign(Vec::new()),
            Self::SetReplicasAside => Command::SetReplicasAside(broker),
            Self::Export => Command::ExportOffsets,
            Self::Import => Command::ImportOffsets,
            Self::TopicResources => Command::ListTopicResources,
            Self::Reassignments => Command::ListReassignments,
            Self::Topics(filter) => Command::Topics(filter),
            Self::Group(flags) => Command::Group(group, flags),
            Self::Restart => delete_pod(broker, &[]),
            Self::Reset(to) => Command::Reset { group, topic: None, partitions: Vec::new(), to },
            Self::ExportGroup => Command::ExportGroup,
            Self::ListResumeOffsets => {
                Command::ListResumeOffsets { file, group, has_staged: false }
            }
            Self::ReplaceGroup => Command::ReplaceGroup(group),
            Self::PrintOffsets => Command::PrintOffsets(group),
            Self::DeleteGroup => Command::DeleteGroup,
            Self::DeleteOffsets => Command::DeleteOffsets,
        })
    }
}
