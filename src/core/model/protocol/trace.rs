//! The text of an event: one line of a trace.

use std::borrow::Cow;
use std::fmt;

use super::api::ApiKey;
use super::event::{Cause, Event, EventKind, PartitionOffset};
use crate::base::messages::{Arg, Message, joined, needs_escaping};

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "t={}", self.at)?;
        if let Some(broker) = &self.broker {
            write!(f, " {}", token(broker))?;
        }
        if let Some(client) = &self.client {
            write!(f, " client:{}", token(client))?;
        }
        write!(f, " {}", self.what.name())?;
        if let Some(group) = &self.group {
            write!(f, " {}", token(group))?;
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
    fn details(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ReportsQuiet { groups } => {
                if groups.is_empty() {
                    return f.write_str(" groups=all");
                }
                f.write_str(" groups=")?;
                for (at, group) in groups.iter().enumerate() {
                    write!(f, "{}{}", if at == 0 { "" } else { "," }, token(group))?;
                }
                Ok(())
            }
            Self::ControllerElected { epoch } => write!(f, " epoch={epoch}"),
            Self::Recomputed { version } => write!(f, " v{version}"),
            Self::EntryMinted { to, epoch } => write!(f, " to={} epoch={epoch}", token(to)),
            Self::EntryRepicked { from, to, epoch } => {
                write!(f, " from={} to={} epoch={epoch}", token(from), token(to))
            }
            Self::EntryRetired { from } => write!(f, " from={}", token(from)),
            Self::FileWritten { path }
            | Self::FileWriteFailed { path }
            | Self::FileRemoved { path }
            | Self::WritesFail { path }
            | Self::WritesWork { path } => write!(f, " {}", token(path)),
            Self::AssignmentApplied { epoch, version } => write!(f, " v{version} epoch={epoch}"),
            Self::AssignmentRefused { reason } => write!(f, " {}", reason.as_str()),
            Self::GroupLost { to, version } => {
                write!(f, " v{version} to={}", token_or_none(to.as_deref()))
            }
            Self::GroupGained { from, version } => {
                write!(f, " v{version} from={}", token_or_none(from.as_deref()))
            }
            Self::GroupRelinquished { version } => write!(f, " v{version}"),
            Self::TopicChanged { topic, partitions } => {
                write!(f, " {} partitions={partitions}", token(topic))
            }
            _ => self.consumer_group_details(f),
        }
    }

    fn consumer_group_details(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::GroupEpochBumped { epoch } => write!(f, " epoch={epoch}"),
            Self::TargetAssigned { epoch, assignor } => write!(f, " {assignor} epoch={epoch}"),
            Self::MemberReconciled { member, epoch, state, partitions: assigned, revoking } => {
                write!(f, " {} {state} epoch={epoch}", token(member))?;
                partitions(f, assigned)?;
                f.write_str(if revoking.is_empty() { "" } else { " revoking" })?;
                partitions(f, revoking)
            }
            Self::StaticMemberLeft { member } => write!(f, " {}", token(member)),
            Self::RegexResolved { regex, topics } => {
                write!(f, " regex={}", token(regex))?;
                topics.iter().try_for_each(|topic| write!(f, " {}", token(topic)))
            }
            Self::GroupConverted { to } => write!(f, " to={to}"),
            _ => self.group_details(f),
        }
    }

    /// Writes the details of coordinator and client events.
    fn group_details(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Answered { request, api, error, inputs } => {
                let api = api.map_or("", ApiKey::as_str);
                write!(f, " {api} {} {error}", token(request))?;
                for (name, value) in &inputs.0 {
                    match value {
                        Arg::Text(text) => write!(f, " {name}={}", token(text))?,
                        Arg::Count(count) => write!(f, " {name}={count}")?,
                        Arg::Messages(sentences) => {
                            write!(f, " {name}={}", token(&joined(sentences, Message::text)))?;
                        }
                    }
                }
                Ok(())
            }
            Self::Parked { request, api } | Self::RequestForgotten { request, api } => {
                write!(f, " {api} {}", token(request))
            }
            Self::StateChanged { from, to, generation } => {
                write!(f, " {from} -> {to} generation={generation}")
            }
            Self::MemberReplaced { old, member } => {
                write!(f, " {} old={}", token(member), token(old))
            }
            Self::MemberIdGiven { member }
            | Self::MemberAdded { member }
            | Self::MemberRemoved { member }
            | Self::LeaderChosen { member }
            | Self::ProtocolChosen { protocol: member } => write!(f, " {}", token(member)),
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
            Self::TransactionChanged { transaction, from, to, epoch } => {
                write!(f, " {} {from} -> {to} epoch={epoch}", token(transaction))
            }
            Self::GroupLoaded { state, generation } => {
                write!(f, " {state} generation={generation}")
            }
            Self::OffsetsLeaderChanged { partitions, to } => {
                let partitions: Vec<_> = partitions.iter().map(u32::to_string).collect();
                write!(f, " {} to={}", partitions.join(","), token_or_none(to.as_deref()))
            }
            Self::CoordinatorFound { by } | Self::CoordinatorLost { by } => {
                write!(f, " by={}", token(by))
            }
            Self::ClientCalled { by, api } => write!(f, " {api} by={}", token(by)),
            Self::ClientRefused { by, api, error } => {
                write!(f, " {api} {error} by={}", token(by))
            }
            Self::ClientJoined { generation, leads } => {
                write!(f, " generation={generation}")?;
                f.write_str(if *leads { " leads" } else { "" })
            }
            Self::ClientStateChanged { from, to, epoch } => {
                write!(f, " {from} -> {to} epoch={epoch}")
            }
            Self::ClientMisconfigured { setting, value, session_timeout_ms } => {
                write!(f, " {setting}={value} session.timeout.ms={session_timeout_ms}")
            }
            Self::ClientAssigned { partitions: all }
            | Self::ClientAssignmentRejected { partitions: all }
            | Self::ClientOffsetMissing { partitions: all }
            | Self::PartitionsGivenUp { partitions: all } => partitions(f, all),
            _ => Ok(()),
        }
    }
}

fn partitions(f: &mut fmt::Formatter<'_>, offsets: &[PartitionOffset]) -> fmt::Result {
    offsets.iter().try_for_each(|at| {
        write!(f, " {}/{}", token(&at.topic), at.partition)?;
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
            Self::Request { request } => write!(f, "request:{}", token(request)),
            Self::Timer { timer } => write!(f, "timer:{timer}"),
        }
    }
}

/// Formats a name as one token of a trace line. Names are arbitrary strings, so any name that could
/// break the token or the line is quoted and escaped.
fn token(name: &str) -> Cow<'_, str> {
    let plain = !name.is_empty()
        && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '_' | '-' | '/' | '*'));
    if plain {
        return name.into();
    }
    let mut out = String::from("\"");
    for c in name.chars() {
        match c {
            '"' | '\\' => {
                out.push('\\');
                out.push(c);
            }
            c if needs_escaping(c) => out.push_str(&format!("\\u{{{:x}}}", u32::from(c))),
            c => out.push(c),
        }
    }
    out.push('"');
    out.into()
}

fn token_or_none(name: Option<&str>) -> Cow<'_, str> {
    name.map_or("<none>".into(), token)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::rules::RuleId;

    #[test]
    fn trace_lines_escape_special_characters_in_names() {
        let event = Event {
            at: 3000,
            broker: Some("kaas-1".into()),
            client: None,
            group: Some("a b\"\n\u{202e}x".into()),
            what: EventKind::GroupLost { to: None, version: 7 },
            because: Cause::Applied { version: 7 },
            rule: RuleId::Sweep,
        };
        assert_eq!(
            event.to_string(),
            "t=3000 kaas-1 GroupLost \"a b\\\"\\u{a}\\u{202e}x\" v7 to=<none> because=applied:v7 rule=sweep"
        );
    }
}
