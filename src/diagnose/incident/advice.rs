//! What to do about each cause, by client library, group protocol and system.

use Condition::{NoVariant, Not, Variant};
use orrery_model::base::messages::{Key, Message};
use orrery_scenario::Flavor;

use super::catalogue::entry;
use super::parameters::is_plain_name;
use super::{Cause, ClientLibrary, Detail, Facts, Incident, Protocol};
use crate::keys;

/// The remedies that apply to an incident, most useful first.
#[must_use]
pub fn advice(cause: Cause, facts: &Facts) -> Vec<Message> {
    let incident = Incident::new(cause, facts);
    let mut conditions = entry(cause)
        .remedies
        .iter()
        .flat_map(|(_, conditions)| *conditions);
    let assumes_java = facts.client.is_none()
        && facts.detail.is_none()
        && conditions.any(|each| matches!(each, Condition::Client(_) | Condition::Java));
    // Any other id would need quoting, which differs between shells.
    let group = facts.group.as_deref().filter(|id| is_plain_name(id));
    entry(cause)
        .remedies
        .iter()
        .filter(|(_, conditions)| conditions.iter().all(|each| each.holds(&incident)))
        .map(|(key, _)| remedy(*key, group, facts.client.unwrap_or_default()))
        .chain(incident.suggestion())
        .chain(assumes_java.then(|| Message::new(keys::ADVICE_UNKNOWN_CLIENT)))
        .collect()
}

/// Every remedy of a cause, for the runbook.
#[must_use]
pub fn remedies(cause: Cause) -> Vec<Remedy> {
    let scoped = |(key, conditions): &(Key, &[Condition])| {
        let client = conditions.iter().find_map(|condition| match condition {
            Condition::Client(library) => Some(*library),
            _ => None,
        });
        let text = remedy(*key, None, client.unwrap_or_default());
        let mut scope: Vec<_> = conditions.iter().filter_map(Condition::label).collect();
        // Other clients give this setting another name and another meaning.
        let java = ClientLibrary::Java.client();
        if client.is_none() && !scope.contains(&java.name) && text.text().contains(java.poll) {
            scope.insert(0, java.name);
        }
        Remedy { scope, text }
    };
    let remedies = entry(cause).remedies.iter();
    remedies
        .filter(|(_, conditions)| !matches!(conditions, [Condition::UnknownSystem, ..]))
        .map(scoped)
        .collect()
}

/// A remedy in a client's own names for its settings.
fn remedy(key: Key, group: Option<&str>, library: ClientLibrary) -> Message {
    let client = library.client();
    Message::new(key)
        .with("group", group.unwrap_or("GROUP"))
        .with("session", client.session)
        .with("heartbeat", client.heartbeat)
        .with("poll", client.poll)
        .with("batch", client.batch)
        .with("assignor", client.assignor)
        .with("reset", client.reset)
}

/// One thing to do about a cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// The client library, protocol and system that it is limited to.
    pub scope: Vec<&'static str>,
    /// The instruction.
    pub text: Message,
}

pub(super) enum Condition {
    Client(ClientLibrary),
    /// The Java client, or a framework around it.
    Java,
    Go,
    Protocol(Protocol),
    /// The known system, or else the assumed one.
    System(Flavor),
    /// The input does not show the system, and Apache Kafka is assumed.
    UnknownSystem,
    Variant(Detail),
    NoVariant,
    Not(&'static Self),
}

impl Condition {
    fn holds(&self, incident: &Incident) -> bool {
        match *self {
            Self::Client(client) => incident.facts.client.unwrap_or_default() == client,
            Self::Java => incident.client().is_java,
            Self::Go => !incident.client().time_unit.is_empty(),
            Self::UnknownSystem => {
                incident.facts.flavor.is_none() && incident.flavor() == Flavor::Kafka
            }
            Self::Protocol(protocol) => incident.protocol() == protocol,
            Self::System(flavor) => incident.flavor() == flavor,
            Variant(detail) => incident.is(detail),
            NoVariant => incident.facts.detail.is_none(),
            Not(condition) => !condition.holds(incident),
        }
    }

    fn label(&self) -> Option<&'static str> {
        Some(match self {
            Self::Client(library) => library.client().name,
            Self::Java => "Java",
            Self::Go => "Go",
            Self::Protocol(Protocol::Classic) => "group.protocol=classic",
            Self::Protocol(Protocol::Consumer) => "group.protocol=consumer",
            Self::System(Flavor::Kafka) => "Kafka",
            Self::System(Flavor::Kaas) => "kaas",
            Self::UnknownSystem | Variant(_) | NoVariant | Not(_) => return None,
        })
    }
}
