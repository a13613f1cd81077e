//! Every change of state, with its cause and the rule that caused it.

use std::fmt;
use std::sync::Arc;

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use crate::base::messages::{Arg, Message, disturbs, joined};
use crate::base::time::Millis;
use crate::protocol::api::ErrorCode;
use crate::protocol::rules::RuleId;

/// One change of state. `Display` is its line in a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// Virtual time in ms.
    pub at: Millis,
    /// Broker at which it happened, if at one.
    pub broker: Option<Arc<str>>,
    /// Client that it happened to, if to one that acts by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<Arc<str>>,
    /// Group concerned, if one.
    pub group: Option<Arc<str>>,
    /// What happened.
    #[serde(flatten)]
    pub what: EventKind,
    /// What led to it.
    pub because: Cause,
    /// The rule that says so.
    pub rule: RuleId,
}

/// What happened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(
    tag = "what",
    rename_all = "camelCase",
    rename_all_fields = "camelCase"
)]
pub enum EventKind {
    /// A process starts; its memory is empty.
    BrokerStarted,
    /// A process ends and its memory is gone.
    BrokerStopped,
    /// The broker announces its shutdown; it still serves.
    BrokerDrains,
    /// The heartbeat stream to the controller ends.
    BrokerDisconnected,
    /// The heartbeat stream to the controller is there.
    BrokerConnected,
    /// Reads neither the file nor hears from the controller; clients still reach it.
    BrokerIsolated,
    /// Ends the isolation.
    BrokerRejoined,
    /// Gets an address that clients can be given.
    BrokerRegistered,
    /// Its address is gone.
    BrokerDeregistered,
    /// Its reports leave out groups (none named: all of them).
    ReportsQuiet {
        /// The groups left out.
        groups: Vec<Arc<str>>,
    },
    /// Its reports are truthful again.
    ReportsTruthful,
    /// Takes the lease.
    ControllerElected {
        /// Lease transitions so far.
        #[serde(serialize_with = "crate::base::json::safe")]
        epoch: i64,
    },
    /// The controller computes a version.
    Recomputed {
        /// The version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The group gets its first entry.
    EntryMinted {
        /// Broker picked; empty if nobody is alive.
        to: Arc<str>,
        /// Epoch of the entry.
        epoch: u32,
    },
    /// The entry's broker is not alive and the group is reported.
    EntryRepicked {
        /// Broker of the old entry.
        from: Arc<str>,
        /// Broker picked; empty if nobody is alive.
        to: Arc<str>,
        /// Epoch of the entry.
        epoch: u32,
    },
    /// The entry is dropped.
    EntryRetired {
        /// Broker of the old entry.
        from: Arc<str>,
    },
    /// A file under `__cluster` is written.
    FileWritten {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// A write fails and the old content stays.
    FileWriteFailed {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// A file under `__cluster` is removed.
    FileRemoved {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// Writes to a path fail from now on.
    WritesFail {
        /// Path or `dir/*`.
        path: Arc<str>,
    },
    /// Writes to a path work again.
    WritesWork {
        /// Path or `dir/*`.
        path: Arc<str>,
    },
    /// The broker works with this version from now on.
    AssignmentApplied {
        /// Controller epoch of the file.
        #[serde(serialize_with = "crate::base::json::safe")]
        epoch: i64,
        /// Version of the file.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The broker keeps what it has.
    AssignmentRefused {
        /// Why.
        reason: Refusal,
    },
    /// The cluster's group source replaces the one that says yes to everything.
    SourceSwapped,
    /// The group comes into memory, without members.
    GroupCreated,
    /// kaas' log line on the losing broker; the group leaves its memory.
    GroupLost {
        /// The new coordinator, if anybody.
        to: Option<Arc<str>>,
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The group leaves memory without a log line (the older sweep).
    GroupRelinquished {
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// kaas' log line on the gaining broker, for explicit entries only.
    GroupGained {
        /// The old coordinator, if anybody.
        from: Option<Arc<str>>,
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// A join at a broker that does not coordinate the group.
    JoinRefused,
    /// A topic appears or changes its number of partitions.
    TopicChanged {
        /// Topic name.
        topic: Arc<str>,
        /// Number of partitions; 0: deleted.
        partitions: u32,
    },
    /// A request is answered.
    Answered {
        /// Name or number of the request.
        request: Arc<str>,
        /// Kafka's name of it.
        api: &'static str,
        /// Error of the whole answer.
        error: ErrorCode,
        /// What the rule looked at.
        inputs: Inputs,
    },
    /// A request waits for others.
    Parked {
        /// Name or number of the request.
        request: Arc<str>,
        /// Kafka's name of it.
        api: &'static str,
    },
    /// A request that waits will not be answered as long as the broker runs.
    RequestForgotten {
        /// Name or number of the request.
        request: Arc<str>,
        /// Kafka's name of it.
        api: &'static str,
    },
    /// A group changes its state.
    StateChanged {
        /// Kafka's name of the old state.
        from: &'static str,
        /// Kafka's name of the new state.
        to: &'static str,
        /// The generation from now on.
        generation: i32,
    },
    /// A member id is given out; its owner has still to join.
    MemberIdGiven {
        /// The id.
        member: Arc<str>,
    },
    /// A member is in the group.
    MemberAdded {
        /// Its id.
        member: Arc<str>,
    },
    /// A static member came back under a new id.
    MemberReplaced {
        /// Its id until now.
        old: Arc<str>,
        /// Its id from now on.
        member: Arc<str>,
    },
    /// A member, or an id that was given out, is gone.
    MemberRemoved {
        /// Its id.
        member: Arc<str>,
    },
    /// Another member leads the group.
    LeaderChosen {
        /// Its id.
        member: Arc<str>,
    },
    /// The members' protocol for the generation that begins.
    ProtocolChosen {
        /// Its name.
        protocol: Arc<str>,
    },
    /// The join phase goes on until then, or until everybody is in.
    JoinPhaseEnds {
        /// Virtual time in ms.
        by: Millis,
    },
    /// Offsets are stored, or pending in a transaction.
    OffsetsStored {
        /// Partitions and their offsets.
        offsets: Vec<PartitionOffset>,
        /// The producer whose transaction holds them back.
        #[serde(serialize_with = "crate::base::json::digits")]
        producer: Option<i64>,
    },
    /// Offsets are gone.
    OffsetsRemoved {
        /// The partitions.
        offsets: Vec<PartitionOffset>,
    },
    /// A transaction ends on the partition of the group's offsets.
    TransactionEnded {
        /// The producer.
        #[serde(serialize_with = "crate::base::json::digits")]
        producer: Option<i64>,
        /// Whether its offsets show from now on.
        commit: bool,
    },
    /// A round has no timer any more and still goes on.
    RoundWithoutTimer,
    /// The offsets file does not load, which counts as none.
    OffsetsIgnored,
    /// The group id names no place where a file could be: its offsets stay in memory.
    OffsetsUnstorable,
    /// The entry of a transactional producer is written.
    TransactionChanged {
        /// The transactional id.
        transaction: Arc<str>,
        /// Kafka's name of the old state.
        from: &'static str,
        /// Kafka's name of the new state.
        to: &'static str,
        /// The producer's epoch.
        epoch: i16,
    },
    /// The group is no more.
    GroupRemoved,
    /// The broker no longer leads the group's partition, and forgets it.
    GroupUnloaded,
    /// The broker has read the group from the partition.
    GroupLoaded {
        /// Kafka's name of its state.
        state: &'static str,
        /// Its generation.
        generation: i32,
    },
    /// Offsets partitions get another leader.
    OffsetsLeaderChanged {
        /// The partitions.
        partitions: Vec<u32>,
        /// The leader from now on.
        to: Option<Arc<str>>,
    },
    /// A client begins to poll.
    ClientStarted,
    /// A client ends, in order, without a word or by an error.
    ClientEnded,
    /// Another process has taken the client's instance id or transactional id, which ends it.
    ClientFenced,
    /// A client stands still, or its application does.
    ClientPaused,
    /// It goes on.
    ClientResumed,
    /// A client subscribes to other topics.
    ClientSubscribed,
    /// A client hears that topics have changed.
    TopicsSeen,
    /// A client knows its coordinator.
    CoordinatorFound {
        /// Who.
        by: Arc<str>,
    },
    /// A client does not know its coordinator any more.
    CoordinatorLost {
        /// Who it was.
        by: Arc<str>,
    },
    /// A client is told to join again.
    ClientCalled {
        /// Who says so.
        by: Arc<str>,
        /// Kafka's name of the request.
        api: &'static str,
    },
    /// A client is answered an error. Repeated at once it is told once.
    ClientRefused {
        /// Who answered.
        by: Arc<str>,
        /// Kafka's name of the request.
        api: &'static str,
        /// Kafka's name of the error; `DISCONNECTED` for a connection that broke.
        error: &'static str,
    },
    /// A client is in its group.
    ClientJoined {
        /// The generation.
        generation: i32,
        /// Whether it assigns partitions to all members.
        leads: bool,
    },
    /// A client leaves its group.
    ClientLeft,
    /// A client is given its assignment.
    ClientAssigned {
        /// All partitions that it reads from now on.
        partitions: Vec<PartitionOffset>,
    },
    /// A client does not read partitions any more.
    PartitionsGivenUp {
        /// The partitions.
        partitions: Vec<PartitionOffset>,
    },
}

/// A partition, and its offset if that is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PartitionOffset {
    /// Topic name.
    pub topic: Arc<str>,
    /// Partition.
    pub partition: i32,
    /// The offset.
    #[serde(serialize_with = "crate::base::json::digits")]
    pub offset: Option<i64>,
}

/// What a rule looked at when it decided: names and values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inputs(pub Vec<(&'static str, Arg)>);

/// Names are the model's own, never user data.
impl Serialize for Inputs {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.0.len()))?;
        for (name, value) in &self.0 {
            map.serialize_entry(name, value)?;
        }
        map.end()
    }
}

/// Why a broker refuses a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Refusal {
    /// There is no file.
    Missing,
    /// The text is torn or has another shape.
    Unreadable,
    /// The file's controller epoch is below the lease epoch.
    StaleEpoch,
    /// Same epoch, and not a higher version.
    NotNewer,
}

/// What led to an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(
    tag = "cause",
    rename_all = "camelCase",
    rename_all_fields = "camelCase"
)]
pub enum Cause {
    /// A command: somebody outside did it.
    Command,
    /// A recompute that was asked for.
    Recompute {
        /// The version computed.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The controller saw another alive set.
    AliveSetChanged,
    /// A broker became controller.
    BecameController,
    /// A topic appeared or went.
    TopicEvent,
    /// A broker read the file.
    FileRead,
    /// A version was applied.
    Applied {
        /// The version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// A client joined.
    Join,
    /// A request.
    Request {
        /// Name or number of the request.
        request: Arc<str>,
    },
    /// Time ran out.
    Timer {
        /// Which timer.
        timer: &'static str,
    },
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "t={}", self.at)?;
        if let Some(broker) = &self.broker {
            write!(f, " {}", word(broker))?;
        }
        if let Some(client) = &self.client {
            write!(f, " client:{}", word(client))?;
        }
        write!(f, " {}", self.what.name())?;
        if let Some(group) = &self.group {
            write!(f, " {}", word(group))?;
        }
        self.what.details(f)?;
        write!(f, " because={} rule={}", self.because, self.rule.as_str())?;
        match self.rule.verdict() {
            Some(verdict) => write!(f, " verdict={}", verdict.as_str()),
            None => Ok(()),
        }
    }
}

impl EventKind {
    /// The name in a trace and in reports.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::BrokerStarted => "BrokerStarted",
            Self::BrokerStopped => "BrokerStopped",
            Self::BrokerDrains => "BrokerDrains",
            Self::BrokerDisconnected => "BrokerDisconnected",
            Self::BrokerConnected => "BrokerConnected",
            Self::BrokerIsolated => "BrokerIsolated",
            Self::BrokerRejoined => "BrokerRejoined",
            Self::BrokerRegistered => "BrokerRegistered",
            Self::BrokerDeregistered => "BrokerDeregistered",
            Self::ReportsQuiet { .. } => "ReportsQuiet",
            Self::ReportsTruthful => "ReportsTruthful",
            Self::ControllerElected { .. } => "ControllerElected",
            Self::Recomputed { .. } => "Recomputed",
            Self::EntryMinted { .. } => "EntryMinted",
            Self::EntryRepicked { .. } => "EntryRepicked",
            Self::EntryRetired { .. } => "EntryRetired",
            Self::FileWritten { .. } => "FileWritten",
            Self::FileWriteFailed { .. } => "FileWriteFailed",
            Self::FileRemoved { .. } => "FileRemoved",
            Self::WritesFail { .. } => "WritesFail",
            Self::WritesWork { .. } => "WritesWork",
            Self::AssignmentApplied { .. } => "AssignmentApplied",
            Self::AssignmentRefused { .. } => "AssignmentRefused",
            Self::SourceSwapped => "SourceSwapped",
            Self::GroupCreated => "GroupCreated",
            Self::GroupLost { .. } => "GroupLost",
            Self::GroupRelinquished { .. } => "GroupRelinquished",
            Self::GroupGained { .. } => "GroupGained",
            Self::JoinRefused => "JoinRefused",
            Self::TopicChanged { .. } => "TopicChanged",
            Self::Answered { .. } => "Answered",
            Self::Parked { .. } => "Parked",
            Self::RequestForgotten { .. } => "RequestForgotten",
            Self::StateChanged { .. } => "StateChanged",
            Self::MemberIdGiven { .. } => "MemberIdGiven",
            Self::MemberAdded { .. } => "MemberAdded",
            Self::MemberReplaced { .. } => "MemberReplaced",
            Self::MemberRemoved { .. } => "MemberRemoved",
            Self::LeaderChosen { .. } => "LeaderChosen",
            Self::ProtocolChosen { .. } => "ProtocolChosen",
            Self::JoinPhaseEnds { .. } => "JoinPhaseEnds",
            Self::OffsetsStored { .. } => "OffsetsStored",
            Self::OffsetsRemoved { .. } => "OffsetsRemoved",
            Self::TransactionEnded { .. } => "TransactionEnded",
            Self::RoundWithoutTimer => "RoundWithoutTimer",
            Self::OffsetsIgnored => "OffsetsIgnored",
            Self::OffsetsUnstorable => "OffsetsUnstorable",
            Self::TransactionChanged { .. } => "TransactionChanged",
            Self::GroupRemoved => "GroupRemoved",
            Self::GroupUnloaded => "GroupUnloaded",
            Self::GroupLoaded { .. } => "GroupLoaded",
            Self::OffsetsLeaderChanged { .. } => "OffsetsLeaderChanged",
            Self::ClientStarted => "ClientStarted",
            Self::ClientEnded => "ClientEnded",
            Self::ClientFenced => "ClientFenced",
            Self::ClientPaused => "ClientPaused",
            Self::ClientResumed => "ClientResumed",
            Self::ClientSubscribed => "ClientSubscribed",
            Self::TopicsSeen => "TopicsSeen",
            Self::CoordinatorFound { .. } => "CoordinatorFound",
            Self::CoordinatorLost { .. } => "CoordinatorLost",
            Self::ClientCalled { .. } => "ClientCalled",
            Self::ClientRefused { .. } => "ClientRefused",
            Self::ClientJoined { .. } => "ClientJoined",
            Self::ClientLeft => "ClientLeft",
            Self::ClientAssigned { .. } => "ClientAssigned",
            Self::PartitionsGivenUp { .. } => "PartitionsGivenUp",
        }
    }

    fn details(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ReportsQuiet { groups } => {
                if groups.is_empty() {
                    return f.write_str(" groups=all");
                }
                f.write_str(" groups=")?;
                for (at, group) in groups.iter().enumerate() {
                    write!(f, "{}{}", if at == 0 { "" } else { "," }, word(group))?;
                }
                Ok(())
            }
            Self::ControllerElected { epoch } => write!(f, " epoch={epoch}"),
            Self::Recomputed { version } => write!(f, " v{version}"),
            Self::EntryMinted { to, epoch } => write!(f, " to={} epoch={epoch}", word(to)),
            Self::EntryRepicked { from, to, epoch } => {
                write!(f, " from={} to={} epoch={epoch}", word(from), word(to))
            }
            Self::EntryRetired { from } => write!(f, " from={}", word(from)),
            Self::FileWritten { path }
            | Self::FileWriteFailed { path }
            | Self::FileRemoved { path }
            | Self::WritesFail { path }
            | Self::WritesWork { path } => write!(f, " {}", word(path)),
            Self::AssignmentApplied { epoch, version } => write!(f, " v{version} epoch={epoch}"),
            Self::AssignmentRefused { reason } => write!(f, " {}", reason.as_str()),
            Self::GroupLost { to, version } => {
                write!(f, " v{version} to={}", somebody(to.as_deref()))
            }
            Self::GroupGained { from, version } => {
                write!(f, " v{version} from={}", somebody(from.as_deref()))
            }
            Self::GroupRelinquished { version } => write!(f, " v{version}"),
            Self::TopicChanged { topic, partitions } => {
                write!(f, " {} partitions={partitions}", word(topic))
            }
            _ => self.group_details(f),
        }
    }

    /// What the events of Kafka's group coordinator add; nothing for those that are told by their name.
    fn group_details(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Answered {
                request,
                api,
                error,
                inputs,
            } => {
                write!(f, " {api} {} {error}", word(request))?;
                for (name, value) in &inputs.0 {
                    match value {
                        Arg::Text(text) => write!(f, " {name}={}", word(text))?,
                        Arg::Count(count) => write!(f, " {name}={count}")?,
                        Arg::Sentences(sentences) => {
                            write!(f, " {name}={}", word(&joined(sentences, Message::text)))?;
                        }
                    }
                }
                Ok(())
            }
            Self::Parked { request, api } | Self::RequestForgotten { request, api } => {
                write!(f, " {api} {}", word(request))
            }
            Self::StateChanged {
                from,
                to,
                generation,
            } => write!(f, " {from} -> {to} generation={generation}"),
            Self::MemberReplaced { old, member } => {
                write!(f, " {} old={}", word(member), word(old))
            }
            Self::MemberIdGiven { member }
            | Self::MemberAdded { member }
            | Self::MemberRemoved { member }
            | Self::LeaderChosen { member }
            | Self::ProtocolChosen { protocol: member } => write!(f, " {}", word(member)),
            Self::JoinPhaseEnds { by } => write!(f, " by={by}"),
            Self::OffsetsStored { offsets, producer } => {
                partitions(f, offsets)?;
                producer.map_or(Ok(()), |producer| write!(f, " producer={producer}"))
            }
            Self::OffsetsRemoved { offsets } => partitions(f, offsets),
            Self::TransactionEnded { producer, commit } => {
                let end = if *commit { "commit" } else { "abort" };
                write!(f, " {end} producer={}", producer.unwrap_or_default())
            }
            Self::TransactionChanged {
                transaction,
                from,
                to,
                epoch,
            } => write!(f, " {} {from} -> {to} epoch={epoch}", word(transaction)),
            Self::GroupLoaded { state, generation } => {
                write!(f, " {state} generation={generation}")
            }
            Self::OffsetsLeaderChanged { partitions, to } => {
                let partitions: Vec<_> = partitions.iter().map(u32::to_string).collect();
                write!(
                    f,
                    " {} to={}",
                    partitions.join(","),
                    somebody(to.as_deref())
                )
            }
            Self::CoordinatorFound { by } | Self::CoordinatorLost { by } => {
                write!(f, " by={}", word(by))
            }
            Self::ClientCalled { by, api } => write!(f, " {api} by={}", word(by)),
            Self::ClientRefused { by, api, error } => {
                write!(f, " {api} {error} by={}", word(by))
            }
            Self::ClientJoined { generation, leads } => {
                write!(f, " generation={generation}")?;
                f.write_str(if *leads { " leads" } else { "" })
            }
            Self::ClientAssigned { partitions: all }
            | Self::PartitionsGivenUp { partitions: all } => partitions(f, all),
            _ => Ok(()),
        }
    }
}

fn partitions(f: &mut fmt::Formatter<'_>, offsets: &[PartitionOffset]) -> fmt::Result {
    offsets.iter().try_for_each(|at| {
        write!(f, " {}/{}", word(&at.topic), at.partition)?;
        at.offset.map_or(Ok(()), |offset| write!(f, "={offset}"))
    })
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Command => f.write_str("command"),
            Self::Recompute { version } => write!(f, "recompute:v{version}"),
            Self::AliveSetChanged => f.write_str("alive-set-changed"),
            Self::BecameController => f.write_str("became-controller"),
            Self::TopicEvent => f.write_str("topic-event"),
            Self::FileRead => f.write_str("file-read"),
            Self::Applied { version } => write!(f, "applied:v{version}"),
            Self::Join => f.write_str("join"),
            Self::Request { request } => write!(f, "request:{}", word(request)),
            Self::Timer { timer } => write!(f, "timer:{timer}"),
        }
    }
}

impl Refusal {
    /// The word in a trace.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Missing => "missing",
            Self::Unreadable => "unreadable",
            Self::StaleEpoch => "stale-epoch",
            Self::NotNewer => "not-newer",
        }
    }
}

/// A name as one word of a trace line: names are arbitrary strings, so anything that could end
/// the word or the line is written as a JSON string.
fn word(name: &str) -> String {
    let plain = !name.is_empty()
        && name
            .chars()
            .all(|c| c.is_alphanumeric() || matches!(c, '.' | '_' | '-' | '/' | '*'));
    if plain {
        return name.to_owned();
    }
    let mut out = String::from("\"");
    for c in name.chars() {
        match c {
            '"' | '\\' => {
                out.push('\\');
                out.push(c);
            }
            c if disturbs(c) => out.push_str(&format!("\\u{{{:x}}}", u32::from(c))),
            c => out.push(c),
        }
    }
    out.push('"');
    out
}

fn somebody(name: Option<&str>) -> String {
    name.map_or_else(|| "<none>".to_owned(), word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_line_is_one_line_whatever_the_name() {
        let event = Event {
            at: 3000,
            broker: Some("kaas-1".into()),
            client: None,
            group: Some("a b\"\n\u{202e}x".into()),
            what: EventKind::GroupLost {
                to: None,
                version: 7,
            },
            because: Cause::Applied { version: 7 },
            rule: RuleId::Sweep,
        };
        assert_eq!(
            event.to_string(),
            "t=3000 kaas-1 GroupLost \"a b\\\"\\u{a}\\u{202e}x\" v7 to=<none> because=applied:v7 rule=sweep"
        );
    }
}
