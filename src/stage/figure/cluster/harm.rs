//! What is wrong with a group or a broker: offsets that the run has lost, or a finding about the snapshot.

use orrery_measure::answer::Tone;
use orrery_model::base::messages::Message;

use super::ClusterState;
use crate::draw::Colour;
use crate::keys;

/// A harm outranks every other mark.
#[derive(Clone, Debug)]
pub(super) struct Harm {
    pub(super) label: Message,
    pub(super) is_error: bool,
}

impl Harm {
    fn found((tone, label): &(Tone, Message)) -> Self {
        Self { label: label.clone(), is_error: *tone == Tone::Error }
    }

    /// The colours of a fill, and of a line or a text on it.
    pub(super) const fn colours(is_error: bool) -> (Colour, Colour) {
        match is_error {
            true => (Colour::ERROR_SOFT, Colour::ERROR),
            false => (Colour::WARNING_SOFT, Colour::WARNING),
        }
    }
}

impl ClusterState<'_> {
    pub(super) fn harm(&self, group: &str) -> Option<Harm> {
        let kaas = self.system().and_then(|system| system.kaas().ok());
        if kaas.is_some_and(|cluster| cluster.lost_offsets().has_group(group)) {
            return Some(Harm { label: keys::FIGURE_OFFSETS_LOST.into(), is_error: true });
        }
        self.diagnosed?.groups.get(group).map(Harm::found)
    }

    /// Kafka's tables name a broker by its number alone.
    pub(super) fn broker_harm(&self, id: &str) -> Option<Harm> {
        let (brokers, prefix) = (&self.diagnosed?.brokers, orrery_session::broker_prefix(id));
        let number = id.strip_prefix(prefix).unwrap_or(id);
        brokers.get(id).or(brokers.get(number)).map(Harm::found)
    }

    /// What is wrong with a group, in a few words.
    #[must_use]
    pub fn harm_label(&self, group: &str) -> Option<Message> {
        Some(self.harm(group)?.label)
    }
}
