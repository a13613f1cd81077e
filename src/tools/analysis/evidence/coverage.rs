//! What a verdict rests on.

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

/// What one verdict has read, lacks and assumes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Coverage {
    /// What was read and checked.
    #[serde(serialize_with = "Message::as_texts")]
    pub read: Vec<Message>,
    /// What the verdict needs, but is absent or was not understood.
    #[serde(serialize_with = "Message::as_texts")]
    pub missing: Vec<Message>,
    /// What was taken as given, or lies outside the verdict.
    #[serde(serialize_with = "Message::as_texts")]
    pub assumed: Vec<Message>,
}

localize_fields!(Coverage: read, missing, assumed);

impl Coverage {
    pub(crate) fn messages_mut(&mut self) -> impl Iterator<Item = &mut Message> {
        self.read.iter_mut().chain(&mut self.missing).chain(&mut self.assumed)
    }

    /// Adds the sentences of another that it lacks.
    pub(crate) fn add(&mut self, other: &Self) {
        for (all, more) in [
            (&mut self.read, &other.read),
            (&mut self.missing, &other.missing),
            (&mut self.assumed, &other.assumed),
        ] {
            let new = Vec::from_iter(more.iter().filter(|message| !all.contains(message)).cloned());
            all.extend(new);
        }
    }
}
