//! What an answer marks in a figure.

use std::collections::BTreeMap;

use orrery_model::base::messages::Message;

use super::Tone;

/// What the answer for a real cluster finds, for a figure of its simulation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosed {
    /// The group that the answer is about.
    pub named: Option<String>,
    /// What is wrong with each affected group, in a few words.
    pub groups: BTreeMap<String, (Tone, Message)>,
    /// The same for brokers.
    pub brokers: BTreeMap<String, (Tone, Message)>,
}
