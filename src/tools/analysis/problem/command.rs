//! Fills the names of a finding into the commands of its steps.

use orrery_input::tables::UNNAMED_GROUP;
use orrery_measure::answer::{Command, ResetTo};
use orrery_model::base::collect::grouped;

use super::facts::MarkerType;
use super::{NO_BROKER, Problem};
use crate::ignore::Subject;
use crate::remedy::Action;

impl Problem {
    pub(crate) fn command_for(&self, action: Action) -> Option<Command> {
        let facts = self.facts();
        let broker = self.acted_on().map(|id| &**id).filter(|id| *id != NO_BROKER);
        let group = self.groups.first().map(String::as_str).filter(|id| *id != UNNAMED_GROUP);
        let shown = |name: Option<&str>| name.filter(|_| !self.is_redacted).map(str::to_owned);
        match action {
            Action::Pod
            | Action::ReplacePod
            | Action::RestartDespite(_)
            | Action::RestartController
            | Action::Log
            | Action::Restart
                if broker.is_none() =>
            {
                None
            }
            Action::Members if self.groups.is_empty() => None,
            Action::Repair => Some(Command::RepairFile(shown(Some(&self.file)), facts.fix?)),
            Action::ListResumeOffsets => Some(Command::ListResumeOffsets {
                file: shown(Some(&self.file)),
                group: shown(group),
                has_staged: facts.marker == Some(MarkerType::Commit),
            }),
            Action::Reset(ResetTo::PartitionStart)
                if !self.is_redacted && self.parts.iter().any(|part| part.place().is_some()) =>
            {
                let topics = grouped(self.parts.iter().filter_map(Subject::place)).into_iter();
                let resets = topics.map(|(topic, partitions)| {
                    let (group, topic) = (shown(group), shown(Some(topic)));
                    Command::Reset { group, topic, partitions, to: ResetTo::PartitionStart }
                });
                Some(Command::All(resets.collect()))
            }
            _ => {
                action.command([Some(self.file.as_str()), group, broker].map(shown), facts.accepts)
            }
        }
    }
}
