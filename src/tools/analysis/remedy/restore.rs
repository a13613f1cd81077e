//! The steps that give groups their lost offsets back.

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{Command, Step, System};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::Remedy;
use crate::keys;

/// What a comparison has found to restore.
#[derive(Default)]
pub(crate) struct Restoration {
    pub groups: Vec<String>,
    /// Those of them that may have consumers.
    pub running: Vec<String>,
    /// `None` if no group has older offsets that still fit its topics.
    pub files: Option<Files>,
    /// The resets of partitions whose records are gone, each with its sentence.
    pub resets: Vec<(Message, Command)>,
    /// An alternative to the last reset.
    pub other_reset: Option<(Message, Command)>,
    /// The release of kaas, if a group with `assign()` may get no offsets until it has joined.
    pub needs_join: Option<RunningVersion>,
}

/// The files with the older offsets.
pub(crate) struct Files {
    pub group_count: usize,
    /// `None` if they have been written.
    pub write: Option<Command>,
    pub script: String,
    /// Whether the snapshots would show that a topic was created again.
    pub has_topic_ids: bool,
    /// kaas can report success for a commit that it has not stored.
    pub needs_check: bool,
}

impl Restoration {
    /// The steps for a group of any name in either system.
    pub(super) fn template() -> Vec<Step> {
        let (groups, directory) = (vec![String::new()], "restore".to_owned());
        let files = Files {
            group_count: 1,
            script: format!("{directory}/restore.sh"),
            write: Some(Command::WriteRestore { directory, has_earlier: false }),
            has_topic_ids: false,
            needs_check: true,
        };
        let restoration =
            Self { running: groups.clone(), groups, files: Some(files), ..Self::default() };
        let steps = restoration.steps().into_iter();
        steps
            .map(|mut step| {
                step.heading = Some(keys::DIFF_HEADING_RESTORE_UNNAMED.into());
                if !std::mem::take(&mut step.groups).is_empty() {
                    step.action = keys::DIFF_DO_STOP_UNNAMED.into();
                }
                step
            })
            .map(|step| match step.command {
                Some(Command::CheckRestore { .. }) => step.only_on(System::Kaas),
                _ => step,
            })
            .collect()
    }

    /// The only step for an answer that has no real names.
    pub fn step_without_names(write: Command) -> Step {
        let step = Step::new(keys::DIFF_DO_WRITE).running(write);
        step.unless(keys::DIFF_UNLESS_INTENDED).under(keys::DIFF_HEADING_RESTORE_UNNAMED)
    }

    pub fn steps(self) -> Vec<Step> {
        let Some(first) = self.groups.first() else {
            return Vec::new();
        };
        let (heading, condition) = match self.files {
            Some(_) => (keys::DIFF_HEADING_RESTORE, keys::DIFF_UNLESS_INTENDED),
            None => (keys::DIFF_HEADING_RESET, keys::DIFF_UNLESS_READ),
        };
        let heading = Message::new(heading)
            .with("count", u32_of(self.groups.len()))
            .with("group", first.as_str());
        let has_consumers = !self.running.is_empty();
        let mut steps = Vec::from_iter(
            has_consumers.then(|| Step::for_groups(keys::DIFF_DO_STOP, self.running)),
        );
        steps.extend(self.files.into_iter().flat_map(Files::steps));
        steps.extend(self.resets.into_iter().map(|(text, reset)| Step::new(text).running(reset)));
        steps.extend(self.other_reset.map(|(text, reset)| Step::alternative(text).running(reset)));
        steps.extend(self.needs_join.map(|version| Remedy::LoadOffsets(version).step()));
        steps.extend(has_consumers.then(|| Step::new(keys::DIFF_DO_START)));
        if let Some(first) = steps.first_mut() {
            *first = first.clone().unless(condition);
        }
        steps.into_iter().map(|step| step.under(heading.clone())).collect()
    }
}

impl Files {
    /// Writes the files, commits them, and checks that they are stored.
    fn steps(self) -> impl Iterator<Item = Step> {
        let write = self.write.map(|command| Step::new(keys::DIFF_DO_WRITE).running(command));
        let mut commit =
            Step::new(Message::new(keys::DIFF_DO_RESTORE).with("count", u32_of(self.group_count)));
        commit.warnings.extend((!self.has_topic_ids).then(|| keys::DIFF_DO_EDIT.into()));
        let commit = commit.running(Command::RunRestore { script: self.script.clone() });
        let check =
            Step::new(keys::DIFF_DO_CHECK).running(Command::CheckRestore { script: self.script });
        write.into_iter().chain([commit]).chain(self.needs_check.then_some(check))
    }
}
