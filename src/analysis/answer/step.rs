//! The steps of a remedy.

use std::ops::Deref;

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use super::{Command, Shell, Target};
use crate::keys;

/// The text of a step names at most this many groups.
const GROUPS_NAMED_MAX: usize = 12;

/// One thing to do. Anyone can read its parts, but only the remedies and the composer can make or change it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step(pub(super) StepParts);

impl Deref for Step {
    type Target = StepParts;

    fn deref(&self) -> &StepParts {
        &self.0
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepParts {
    /// An instruction, with what it can lose.
    pub text: Message,
    /// What to run. See [`variables`].
    pub command: Option<Command>,
    /// Whether this step is an alternative to the preceding steps. It then has no number, and its text begins with "Or".
    pub is_alternative: bool,
    /// Whether the preceding steps are safe without this step.
    pub is_further: bool,
    /// Whether it repairs nothing, as when it carries out a plan or accepts a problem.
    pub is_routine: bool,
    /// Whether it is shown only on request.
    pub is_detail: bool,
    /// What it achieves together with its neighbours, such as the repair of one harm. See [`sections`].
    pub heading: Option<Message>,
    /// When to skip this step and the later ones under its heading.
    pub caveat: Option<Message>,
    /// All groups that it acts on.
    pub groups: Vec<String>,
    /// Whether the text names all of `groups`. Otherwise they are listed below it.
    pub names_groups: bool,
}

impl Step {
    pub(super) fn new(text: impl Into<Message>) -> Self {
        Self(StepParts {
            text: text.into(),
            command: None,
            is_alternative: false,
            is_further: false,
            is_routine: false,
            is_detail: false,
            heading: None,
            caveat: None,
            groups: Vec::new(),
            names_groups: true,
        })
    }

    /// A step whose text has the argument `whose`, which names or counts these groups.
    pub(super) fn for_groups(
        text: impl Into<Message>,
        groups: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        let groups = Vec::from_iter(groups.into_iter().map(Into::into));
        let names_groups = groups.len() <= GROUPS_NAMED_MAX;
        let names = groups.iter().map(|id| quoted(id));
        let whose = Message::new(keys::STEP_GROUPS)
            .with("named", u32::from(names_groups))
            .with("count", u32_of(groups.len()))
            .with("items", first_few(names, GROUPS_NAMED_MAX));
        let mut step = Self::new(text.into().with("whose", vec![whose]));
        (step.0.groups, step.0.names_groups) = (groups, names_groups);
        step
    }

    pub(super) fn alternative(text: impl Into<Message>) -> Self {
        let mut step = Self::new(text);
        (step.0.is_alternative, step.0.is_further) = (true, true);
        step
    }

    pub(super) fn under(mut self, heading: impl Into<Message>) -> Self {
        self.0.heading = Some(heading.into());
        self
    }

    pub(super) const fn routine(mut self) -> Self {
        self.0.is_routine = true;
        self
    }

    pub(super) const fn detail_if(mut self, is_detail: bool) -> Self {
        self.0.is_detail = is_detail;
        self
    }

    pub(super) fn unless(mut self, caveat: impl Into<Message>) -> Self {
        self.0.caveat = Some(caveat.into());
        self
    }

    pub(super) fn running(mut self, command: impl Into<Option<Command>>) -> Self {
        self.0.command = command.into();
        self
    }

    /// The groups that a layout lists below the text.
    #[must_use]
    pub fn listed_groups(&self) -> &[String] {
        if self.names_groups { &[] } else { &self.groups }
    }
}

/// Consecutive steps with the same heading.
pub struct Section<'a> {
    pub heading: Message,
    /// See [`numbered`]. The numbers continue from one section to the next.
    pub steps: Vec<(Option<usize>, &'a Step)>,
}

/// Divides the steps by their headings. Those without one stand under "What to do".
#[must_use]
pub fn sections(steps: &[Step]) -> Vec<Section<'_>> {
    let mut rest = numbered(steps);
    let runs = steps.chunk_by(|one, next| one.heading == next.heading);
    runs.map(|run| {
        let heading = run.first().and_then(|step| step.heading.clone());
        Section {
            heading: heading.unwrap_or_else(|| keys::STEPS_HEADING.into()),
            steps: rest.by_ref().take(run.len()).collect(),
        }
    })
    .collect()
}

/// Each step with its number, from 1. An alternative has none, and neither has a lone step.
pub fn numbered(steps: &[Step]) -> impl Iterator<Item = (Option<usize>, &Step)> {
    steps.iter().scan(0, move |number, step| {
        *number += usize::from(!step.is_alternative);
        Some((
            (!step.is_alternative && steps.len() > 1).then_some(*number),
            step,
        ))
    })
}

/// Explains the shell variables that the commands use.
#[must_use]
pub fn variables(steps: &[Step], target: &Target) -> Option<Message> {
    each_variable(steps, target).into_iter().reduce(super::then)
}

/// Like [`variables`], with a sentence for each.
#[must_use]
pub fn each_variable(steps: &[Step], target: &Target) -> Vec<Message> {
    let shell = Shell::new(target);
    for command in steps.iter().filter_map(|step| step.command.as_ref()) {
        command.written(&shell);
    }
    let names = shell.variables.take().into_iter().map(<&str>::from);
    names
        .map(|name| Message::new(keys::STEP_VARIABLE).with("name", name))
        .collect()
}
