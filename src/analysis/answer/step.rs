//! The steps of a remedy.

use orrery_model::base::messages::Message;

use super::{Command, Shell, Target};
use crate::keys;

/// One thing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// An instruction, with what it can lose.
    pub text: Message,
    /// What to run. See [`variables`].
    pub command: Option<Command>,
    /// Whether it is another way than the steps before it. It then has no number, and its text
    /// begins with "Or".
    pub is_alternative: bool,
    /// Whether a summary may leave it out, because the steps before it are safe without it.
    pub is_further: bool,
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

    /// What a consumer with `assign()` needs after a restart of kaas.
    pub(crate) fn load_offsets() -> Self {
        Self::new(keys::STEP_LOAD_OFFSETS).running(Command::LoadOffsets)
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
