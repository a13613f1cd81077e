//! A plan in words: its result, what is unknown and what was assumed.

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use super::Decision;

/// The sentences that summarize a plan. They contain no names and need no redaction.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Whether to go ahead. `None` for a plan without a restart.
    pub decision: Option<Decision>,
    /// The decision and its reason in one sentence.
    #[serde(serialize_with = "Message::as_optional_text")]
    pub decision_text: Option<Message>,
    /// How many groups are left without a coordinator or, if none is, how many move.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// What consumers and operators will notice.
    #[serde(serialize_with = "Message::as_texts")]
    pub effects: Vec<Message>,
    /// The volume's findings, and the data that the plan lacks.
    #[serde(serialize_with = "Message::as_texts")]
    pub warnings: Vec<Message>,
    /// What the numbers depend on.
    #[serde(serialize_with = "Message::as_texts")]
    pub assumptions: Vec<Message>,
}

localize_fields!(Verdict: decision_text, headline, effects, warnings, assumptions);

impl Verdict {
    /// The sentence to show first: the decision, or the headline if there is none.
    #[must_use]
    pub fn title(&self) -> &Message {
        self.decision_text.as_ref().unwrap_or(&self.headline)
    }
}
