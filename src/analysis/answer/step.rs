//! The steps of a remedy.

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use super::{Command, Shell, Target};
use crate::keys;

/// The text of a step names at most this many groups.
const GROUPS_NAMED_MAX: usize = 12;

/// One thing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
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
    /// A step without a command.
    #[must_use]
    pub fn new(text: impl Into<Message>) -> Self {
        Self {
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
        }
    }

    /// A step whose text has the argument `whose`, which names or counts these groups.
    pub(crate) fn for_groups(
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
        Self {
            groups,
            names_groups,
            ..Self::new(text.into().with("whose", vec![whose]))
        }
    }

    /// The groups that a layout lists below the text.
    #[must_use]
    pub fn listed_groups(&self) -> &[String] {
        if self.names_groups { &[] } else { &self.groups }
    }

    /// Sets the heading.
    #[must_use]
    pub fn under(self, heading: impl Into<Message>) -> Self {
        Self {
            heading: Some(heading.into()),
            ..self
        }
    }

    /// An alternative without a command.
    #[must_use]
    pub fn alternative(text: impl Into<Message>) -> Self {
        Self {
            is_alternative: true,
            is_further: true,
            ..Self::new(text)
        }
    }

    /// Sets [`Self::is_routine`].
    #[must_use]
    pub fn routine(self) -> Self {
        Self {
            is_routine: true,
            ..self
        }
    }

    /// Sets the caveat.
    #[must_use]
    pub fn unless(self, caveat: impl Into<Message>) -> Self {
        Self {
            caveat: Some(caveat.into()),
            ..self
        }
    }

    /// Sets the command.
    #[must_use]
    pub fn running(self, command: impl Into<Option<Command>>) -> Self {
        Self {
            command: command.into(),
            ..self
        }
    }
}

/// Puts steps under one heading.
#[must_use]
pub fn under(heading: &Message, steps: Vec<Step>) -> Vec<Step> {
    let steps = steps.into_iter();
    steps.map(|step| step.under(heading.clone())).collect()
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
