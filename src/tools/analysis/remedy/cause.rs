//! Makes steps of the remedies for a cause in a log. Their catalogue is in the crate `diagnose`.

use orrery_measure::answer::{Command, ResetTo, Step};
use orrery_model::base::messages::Message;

use super::Procedure;
use super::procedure::steps_for;
use crate::keys;

/// One remedy of a cause.
#[derive(Clone)]
pub struct CauseRemedy {
    /// An alternative with a heading in its text keeps that.
    pub heading: Option<Message>,
    /// Whom it is for. It stands before the condition.
    pub scope: Option<Message>,
    pub condition: Option<Message>,
    /// Comes before its first step.
    pub warning: Option<Message>,
    /// The actions that prepare the one in `text`.
    pub preparations: Vec<Message>,
    pub text: Message,
    pub remarks: Vec<Message>,
    pub command: Option<Command>,
    /// The steps that it shares with other problems.
    pub procedure: Procedure,
    /// The broker that they act on, if the logs name it.
    pub broker: Option<String>,
    /// The actions after those.
    pub later: Vec<Message>,
    pub is_alternative: bool,
}

impl CauseRemedy {
    #[must_use]
    pub fn new(text: impl Into<Message>, command: Option<Command>) -> Self {
        Self {
            heading: None,
            scope: None,
            condition: None,
            warning: None,
            preparations: Vec::new(),
            text: text.into(),
            remarks: Vec::new(),
            command,
            procedure: &[],
            broker: None,
            later: Vec::new(),
            is_alternative: false,
        }
    }

    #[must_use]
    pub fn instead(self) -> Self {
        Self { is_alternative: true, ..self }
    }

    #[must_use]
    pub fn under(self, heading: impl Into<Message>) -> Self {
        Self { heading: Some(heading.into()), ..self }
    }

    /// Whether it resets a group. One that is yet to get its id has no consumers to stop.
    #[must_use]
    pub fn stops_consumers(&self) -> bool {
        matches!(self.command, Some(Command::Reset { to, .. }) if to != ResetTo::NewGroup)
    }

    #[must_use]
    pub fn steps(self) -> Vec<Step> {
        let stops_consumers = self.stops_consumers();
        let mut own = Step::new(self.text.clone()).noting(self.remarks);
        let (mut stop, mut start) = (None, None);
        if let Some(Command::Reset { group, .. }) = &self.command
            && stops_consumers
        {
            let named =
                |id: &String| Message::new(keys::STEP_STOP_FOR_RESET).with("group", id.as_str());
            stop = Some(Step::new(
                group.as_ref().map_or_else(|| keys::STEP_STOP_UNNAMED.into(), named),
            ));
            start = Some(Step::new(keys::STEP_START_AFTER_RESET));
            own = own.noting([keys::STEP_RESET_WAITS]);
        }
        // What decides on the whole remedy stands before its first step.
        let condition = self.condition.or_else(|| own.condition.take());
        let warnings = self.warning.into_iter().chain(std::mem::take(&mut own.warnings));
        let mut steps = Vec::from_iter(stop);
        steps.extend(self.preparations.into_iter().map(Step::new));
        steps.push(own.running(self.command));
        steps.extend(start.into_iter().chain(steps_for(self.broker, self.procedure)));
        steps.extend(self.later.into_iter().map(Step::new));
        if let Some(first) = steps.first_mut() {
            first.warnings.splice(..0, warnings);
            let conditions = condition.into_iter().chain(self.scope);
            *first = conditions.fold(first.clone(), Step::unless);
        }
        let placed = |mut step: Step| {
            if self.is_alternative {
                step = step.instead(&self.text);
            }
            self.heading.clone().into_iter().fold(step, Step::under)
        };
        steps.into_iter().map(placed).collect()
    }
}
