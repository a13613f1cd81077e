//! Makes steps of the remedies for a cause in a log. Their catalogue is in the crate `diagnose`.

use orrery_model::base::messages::Message;

use crate::answer::{Command, Step};

/// One remedy of a cause.
#[derive(Clone)]
pub struct CauseRemedy {
    pub heading: Option<Message>,
    pub text: Message,
    pub command: Option<Command>,
    pub is_alternative: bool,
    /// Whether the remedies before it are safe without it.
    pub is_further: bool,
}

impl CauseRemedy {
    #[must_use]
    pub fn new(text: impl Into<Message>, command: Option<Command>) -> Self {
        Self {
            heading: None,
            text: text.into(),
            command,
            is_alternative: false,
            is_further: false,
        }
    }

    #[must_use]
    pub fn instead(self) -> Self {
        Self {
            is_alternative: true,
            is_further: true,
            ..self
        }
    }

    #[must_use]
    pub fn under(self, heading: impl Into<Message>) -> Self {
        Self {
            heading: Some(heading.into()),
            ..self
        }
    }

    #[must_use]
    pub fn steps(self) -> Vec<Step> {
        let mut step = Step::new(self.text).running(self.command);
        (step.0.heading, step.0.is_alternative, step.0.is_further) =
            (self.heading, self.is_alternative, self.is_further);
        vec![step]
    }
}
