//! Events as sentences for people.

use std::fmt::Write as _;

use orrery::protocol::api::ErrorCode;
use orrery::protocol::event::{Event, EventKind};

use crate::app::messages::{Say, keys, say, t};
use crate::app::model::Model;
use crate::widgets::ui;

/// Every event of a session in order, by its place: the events themselves stay where they are.
#[derive(Debug, Default)]
pub struct Index(Vec<Entry>);

/// The place of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Number of its step, from 1.
    pub step: usize,
    /// Its place in the step.
    at: usize,
    kind: Kind,
}

/// What a filter of the log asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Neither of the others.
    Plain,
    /// A broker takes a group over.
    Move,
    /// Something is refused or fails.
    Error,
}

impl Index {
    /// The events of all steps, also of those that were undone.
    pub fn new(model: &Model) -> Self {
        let mut entries = Vec::new();
        for (before, step) in model.steps().iter().enumerate() {
            entries.extend(step.events.iter().enumerate().map(|(at, event)| Entry {
                step: before + 1,
                at,
                kind: kind(event),
            }));
        }
        Self(entries)
    }

    /// The events of this kind, or all, in which a text occurs.
    pub fn find(&self, model: &Model, wanted: Option<Kind>, text: &str) -> Vec<Entry> {
        let text = text.trim().to_lowercase();
        let of_kind = self.0.iter().copied();
        let of_kind = of_kind.filter(|entry| wanted.is_none_or(|kind| entry.kind == kind));
        // One buffer for all of them: there may be 100,000.
        let mut line = String::new();
        let mut says = |event: &Event| {
            line.clear();
            let _ = write!(line, "{event}");
            line.to_lowercase().contains(&text)
                || sentence(event).text().to_lowercase().contains(&text)
        };
        of_kind
            .filter(|entry| text.is_empty() || entry.event(model).is_some_and(&mut says))
            .collect()
    }

    /// How many events of this kind, or of all, there are up to a step.
    pub fn count(&self, wanted: Option<Kind>, steps: usize) -> usize {
        let played = self.0.iter().take_while(|entry| entry.step <= steps);
        let wanted = played.filter(|entry| wanted.is_none_or(|kind| entry.kind == kind));
        wanted.count()
    }
}

impl Entry {
    /// The event.
    pub fn event(self, model: &Model) -> Option<&Event> {
        let step = model.steps().get(self.step.checked_sub(1)?)?;
        step.events.get(self.at)
    }
}

fn kind(event: &Event) -> Kind {
    match mark(event).1 {
        "mv" => Kind::Move,
        "er" => Kind::Error,
        _ => Kind::Plain,
    }
}

/// Kafka's name of the error that a client got.
pub fn error(event: &Event) -> Option<&'static str> {
    match &event.what {
        EventKind::Answered { error, .. } if *error != ErrorCode::None => Some(error.as_str()),
        EventKind::JoinRefused => Some(ErrorCode::NotCoordinator.as_str()),
        EventKind::ClientRefused { error, .. } => Some(error),
        _ => None,
    }
}

/// What happened, without the broker and the group, which stand before it.
pub fn sentence(event: &Event) -> Say {
    let nobody = || t(keys::NOBODY);
    match &event.what {
        EventKind::BrokerStarted => say(keys::EVENT_STARTED),
        EventKind::BrokerStopped => say(keys::EVENT_STOPPED),
        EventKind::BrokerDrains => say(keys::EVENT_DRAINS),
        EventKind::BrokerDisconnected => say(keys::EVENT_DISCONNECTED),
        EventKind::BrokerConnected => say(keys::EVENT_CONNECTED),
        EventKind::BrokerIsolated => say(keys::EVENT_ISOLATED),
        EventKind::BrokerRejoined => say(keys::EVENT_REJOINED),
        EventKind::BrokerRegistered => say(keys::EVENT_REGISTERED),
        EventKind::BrokerDeregistered => say(keys::EVENT_DEREGISTERED),
        EventKind::ReportsQuiet { groups } => {
            say(keys::EVENT_QUIET).count("count", groups.len() as u64)
        }
        EventKind::ReportsTruthful => say(keys::EVENT_TRUTHFUL),
        EventKind::ControllerElected { epoch } => {
            say(keys::EVENT_ELECTED).name("epoch", &epoch.to_string())
        }
        EventKind::Recomputed { version } => {
            say(keys::EVENT_RECOMPUTED).name("version", &version.to_string())
        }
        EventKind::EntryMinted { to, epoch } => say(keys::EVENT_MINTED)
            .name("to", to)
            .count("epoch", *epoch),
        EventKind::EntryRepicked { from, to, epoch } => say(keys::EVENT_REPICKED)
            .name("from", from)
            .name("to", to)
            .count("epoch", *epoch),
        EventKind::EntryRetired { from } => say(keys::EVENT_RETIRED).name("from", from),
        EventKind::FileWritten { path } => say(keys::EVENT_WRITTEN).name("path", path),
        EventKind::FileWriteFailed { path } => say(keys::EVENT_WRITE_FAILED).name("path", path),
        EventKind::FileRemoved { path } => say(keys::EVENT_REMOVED).name("path", path),
        EventKind::WritesFail { path } => say(keys::EVENT_WRITES_FAIL).name("path", path),
        EventKind::WritesWork { path } => say(keys::EVENT_WRITES_WORK).name("path", path),
        EventKind::AssignmentApplied { version, .. } => {
            say(keys::EVENT_APPLIED).name("version", &version.to_string())
        }
        EventKind::AssignmentRefused { reason } => {
            say(keys::EVENT_REFUSED).name("reason", reason.as_str())
        }
        EventKind::SourceSwapped => say(keys::EVENT_SWAPPED),
        EventKind::GroupCreated => say(keys::EVENT_CREATED),
        EventKind::GroupLost { to, .. } => {
            say(keys::EVENT_LOST).name("to", to.as_deref().unwrap_or(&nobody()))
        }
        EventKind::GroupRelinquished { .. } => say(keys::EVENT_RELINQUISHED),
        EventKind::GroupGained { from, .. } => {
            say(keys::EVENT_GAINED).name("from", from.as_deref().unwrap_or(&nobody()))
        }
        EventKind::JoinRefused => say(keys::EVENT_JOIN_REFUSED),
        EventKind::TopicChanged { topic, partitions } => say(keys::EVENT_TOPIC)
            .name("topic", topic)
            .count("partitions", *partitions),
        EventKind::OffsetsStored { offsets, producer } => {
            let key = match producer {
                None => keys::EVENT_OFFSETS,
                Some(_) => keys::EVENT_OFFSETS_PENDING,
            };
            say(key).count("count", offsets.len() as u64)
        }
        EventKind::OffsetsRemoved { offsets } => {
            say(keys::EVENT_OFFSETS_GONE).count("count", offsets.len() as u64)
        }
        EventKind::OffsetsIgnored => say(keys::EVENT_OFFSETS_IGNORED),
        EventKind::OffsetsUnstorable => say(keys::EVENT_OFFSETS_UNSTORABLE),
        EventKind::GroupRemoved => say(keys::EVENT_GROUP_REMOVED),
        what => member_sentence(what),
    }
}

/// What happens to requests, members, rounds and transactions.
fn member_sentence(what: &EventKind) -> Say {
    match what {
        EventKind::Answered { api: "", .. } => say(keys::EVENT_HUNG_UP),
        EventKind::Answered { api, error, .. } => {
            let key = match error {
                ErrorCode::None => keys::EVENT_ANSWERED,
                _ => keys::EVENT_ANSWERED_ERROR,
            };
            say(key).name("request", api)
        }
        EventKind::Parked { api, .. } => say(keys::EVENT_PARKED).name("request", api),
        EventKind::RequestForgotten { api, .. } => say(keys::EVENT_FORGOTTEN).name("request", api),
        EventKind::StateChanged {
            from,
            to,
            generation,
        } => say(keys::EVENT_STATE)
            .name("from", from)
            .name("to", to)
            .name("generation", &generation.to_string()),
        EventKind::MemberIdGiven { member } => say(keys::EVENT_MEMBER_ID).name("member", member),
        EventKind::MemberAdded { member } => say(keys::EVENT_MEMBER_ADDED).name("member", member),
        EventKind::MemberReplaced { old, member } => say(keys::EVENT_MEMBER_REPLACED)
            .name("member", member)
            .name("old", old),
        EventKind::MemberRemoved { member } => {
            say(keys::EVENT_MEMBER_REMOVED).name("member", member)
        }
        EventKind::LeaderChosen { member } => say(keys::EVENT_LEADER).name("member", member),
        EventKind::ProtocolChosen { protocol } => {
            say(keys::EVENT_PROTOCOL).name("protocol", protocol)
        }
        EventKind::JoinPhaseEnds { by } => {
            say(keys::EVENT_JOIN_PHASE).name("time", &ui::clock(*by))
        }
        EventKind::TransactionEnded { producer, commit } => {
            let key = match commit {
                true => keys::EVENT_COMMITTED,
                false => keys::EVENT_ABORTED,
            };
            say(key).name("producer", &producer.unwrap_or_default().to_string())
        }
        EventKind::TransactionChanged {
            transaction,
            from,
            to,
            ..
        } => say(keys::EVENT_TRANSACTION)
            .name("transaction", transaction)
            .name("from", from)
            .name("to", to),
        EventKind::RoundWithoutTimer => say(keys::EVENT_NO_TIMER),
        EventKind::GroupUnloaded => say(keys::EVENT_UNLOADED),
        EventKind::GroupLoaded { state, generation } => say(keys::EVENT_LOADED)
            .name("state", state)
            .name("generation", &generation.to_string()),
        EventKind::OffsetsLeaderChanged { partitions, to } => say(keys::EVENT_PARTITION_LEADER)
            .count("count", partitions.len() as u64)
            .name("to", to.as_deref().unwrap_or(&t(keys::NOBODY))),
        what => client_sentence(what),
    }
}

/// What happens to clients that act by themselves.
fn client_sentence(what: &EventKind) -> Say {
    match what {
        EventKind::ClientStarted => say(keys::EVENT_CLIENT_STARTED),
        EventKind::ClientEnded => say(keys::EVENT_CLIENT_ENDED),
        EventKind::ClientFenced => say(keys::EVENT_CLIENT_FENCED),
        EventKind::ClientPaused => say(keys::EVENT_CLIENT_PAUSED),
        EventKind::ClientResumed => say(keys::EVENT_CLIENT_RESUMED),
        EventKind::ClientSubscribed => say(keys::EVENT_CLIENT_SUBSCRIBED),
        EventKind::TopicsSeen => say(keys::EVENT_CLIENT_SEES_TOPICS),
        EventKind::CoordinatorFound { by } => say(keys::EVENT_CLIENT_FOUND).name("by", by),
        EventKind::CoordinatorLost { by } => say(keys::EVENT_CLIENT_LOST).name("by", by),
        EventKind::ClientCalled { by, .. } => say(keys::EVENT_CLIENT_CALLED).name("by", by),
        EventKind::ClientRefused { by, api, .. } => say(keys::EVENT_CLIENT_REFUSED)
            .name("request", api)
            .name("by", by),
        EventKind::ClientJoined { generation, leads } => {
            let key = match leads {
                true => keys::EVENT_CLIENT_LEADS,
                false => keys::EVENT_CLIENT_JOINED,
            };
            say(key).name("generation", &generation.to_string())
        }
        EventKind::ClientLeft => say(keys::EVENT_CLIENT_LEFT),
        EventKind::ClientAssigned { partitions } => {
            say(keys::EVENT_CLIENT_ASSIGNED).count("count", partitions.len() as u64)
        }
        EventKind::PartitionsGivenUp { partitions } => {
            say(keys::EVENT_CLIENT_GIVEN_UP).count("count", partitions.len() as u64)
        }
        // Told above.
        other => say(keys::EVENT_OTHER).name("what", other.name()),
    }
}

/// Pictogram of an event, and how it is marked.
pub fn mark(event: &Event) -> (&'static str, &'static str) {
    match &event.what {
        EventKind::BrokerStopped | EventKind::BrokerDeregistered => ("x", ""),
        EventKind::BrokerDrains => ("half", ""),
        EventKind::ControllerElected { .. } | EventKind::Recomputed { .. } => ("crown", ""),
        EventKind::EntryMinted { .. } | EventKind::EntryRepicked { .. } => ("pin", ""),
        EventKind::GroupGained { .. } => ("arrow", "mv"),
        EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. } => ("broom", ""),
        EventKind::EntryRetired { .. } => ("hash", ""),
        EventKind::FileWritten { .. } | EventKind::FileRemoved { .. } => ("file", ""),
        EventKind::FileWriteFailed { .. }
        | EventKind::AssignmentRefused { .. }
        | EventKind::JoinRefused
        | EventKind::WritesFail { .. } => ("warn", "er"),
        EventKind::AssignmentApplied { .. } => ("eye", ""),
        EventKind::GroupCreated => ("st-empty", ""),
        EventKind::Answered { api, error, .. } if api.is_empty() || *error != ErrorCode::None => {
            ("warn", "er")
        }
        EventKind::Answered { .. } => ("arrow", ""),
        EventKind::StateChanged { to, .. } => (ui::state_icon(Some(to)), ""),
        EventKind::Parked { .. } | EventKind::JoinPhaseEnds { .. } => ("clock", ""),
        EventKind::MemberAdded { .. } | EventKind::ClientJoined { .. } => ("plus", ""),
        EventKind::MemberRemoved { .. } | EventKind::ClientLeft => ("minus", ""),
        EventKind::ClientRefused { .. } | EventKind::CoordinatorLost { .. } => ("warn", "er"),
        _ => ("dot", ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::UserCommand;

    #[test]
    fn the_log_finds_events_by_kind_by_what_they_say_and_by_their_line_in_a_trace() {
        let mut model = Model::demo();
        model.push(UserCommand::Read, false).unwrap();
        let index = Index::new(&model);
        let found = |kind, text: &str| index.find(&model, kind, text).len();
        let all = model.trace().len();
        assert_eq!(
            (index.count(None, model.len()), found(None, " ")),
            (all, all)
        );
        assert_eq!(found(Some(Kind::Error), ""), 0);
        assert_eq!(
            found(None, "Kaas-2 COORDINATES it"),
            found(None, "GroupLost") - 2
        );
        let first = index.find(&model, None, "drains").first().copied().unwrap();
        assert_eq!(first.step, 3);
        assert!(index.count(Some(Kind::Move), 3) < index.count(Some(Kind::Move), 5));
    }
}
