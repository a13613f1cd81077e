//! The result in one line.

use orrery_input::log::Timestamp;
use orrery_measure::answer::Answer;
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::seconds;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use crate::{Confidence, DiagnosedCause, Diagnosis, Investigation, keys};

pub(crate) enum Headline {
    /// The most important of the causes that were found.
    Diagnosed(Box<Diagnosis>),
    /// The inputs are only tables, and this is what `analyze` says of them.
    Tables {
        verdict: Message,
        answer: Box<Answer>,
    },
    Unrecognized,
    Unexplained,
    Incomplete,
    UnknownLines,
    /// The alarming lines are normal, but the log does not show that the group works.
    Harmless,
    TooLittle,
    /// The inputs show normal operation, with the times of their first and last events.
    Healthy(Option<[Timestamp; 2]>),
    /// The inputs are only settings, and have no conflict.
    ValidSettings,
}

impl Investigation {
    /// The result in one line.
    #[must_use]
    pub fn headline(&self) -> Message {
        match &self.headline {
            Headline::Diagnosed(first) => self.diagnosed(first),
            Headline::Tables { verdict, .. } => verdict.clone(),
            Headline::Unrecognized => keys::HEADLINE_UNRECOGNIZED.into(),
            Headline::Unexplained if self.has_ended_consumer() => keys::HEADLINE_ENDED.into(),
            Headline::Unexplained => keys::HEADLINE_UNEXPLAINED.into(),
            Headline::Incomplete => keys::HEADLINE_INCOMPLETE.into(),
            Headline::UnknownLines => keys::HEADLINE_UNKNOWN_LINES.into(),
            Headline::TooLittle => keys::HEADLINE_TOO_LITTLE.into(),
            Headline::Healthy(_) | Headline::Harmless if self.longest_wait_ms > 0 => {
                Message::new(keys::HEADLINE_STREAMS_WAIT)
                    .with("seconds", seconds(self.longest_wait_ms))
            }
            Headline::Harmless => keys::HEADLINE_HARMLESS.into(),
            Headline::Healthy(None) => keys::HEADLINE_HEALTHY.into(),
            Headline::Healthy(Some(span)) => healthy(*span),
            Headline::ValidSettings => keys::HEADLINE_SETTINGS.into(),
        }
    }

    fn diagnosed(&self, first: &Diagnosis) -> Message {
        let headline = match (&first.group_id, self.causes.len()) {
            _ if first.confidence == Confidence::Low => Message::new(keys::HEADLINE_POSSIBLE),
            (None, 1) => Message::new(keys::HEADLINE_CAUSE),
            (Some(group), 1) => {
                Message::new(keys::HEADLINE_CAUSE_IN_GROUP).with("group", quoted(group))
            }
            (_, count) => Message::new(keys::HEADLINE_CAUSES)
                .with("count", u64_of(count))
                .with("groups", self.affected_groups()),
        };
        let title = self.causes.first().map(DiagnosedCause::title);
        headline.with("cause", Vec::from_iter(title))
    }
}

fn healthy(span: [Timestamp; 2]) -> Message {
    let [from, to] = span.map(|time| {
        let text = time.to_string();
        text.split('.').next().unwrap_or_default().to_owned()
    });
    if from == to {
        return Message::new(keys::HEADLINE_HEALTHY_AT).with("time", from);
    }
    let date = from.split_once(' ').map_or("", |(date, _)| date);
    let to = to.strip_prefix(date).unwrap_or(&to).trim_start().to_owned();
    Message::new(keys::HEADLINE_HEALTHY_BETWEEN).with("from", from).with("to", to)
}
