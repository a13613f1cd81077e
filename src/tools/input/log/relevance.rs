//! Decides whether a message that matches is about a consumer group, given who logged it and at which level.

use std::ops::Range;

use super::pattern::Position;
use super::record::{Found, Source};
use super::search::Candidates;
use super::writers::has_broker_logger;
use super::{ClientLibrary, Level, Pattern, Program, Signal};

/// Applications use names such as `INVALID_REQUEST` too, clients log at INFO what they have handled,
/// and brokers log their own replication with the errors that consumers get.
pub(super) fn is_relevant(
    pattern: &Pattern,
    source: Source<'_>,
    client: Option<ClientLibrary>,
    level: Option<Level>,
) -> bool {
    let is_anyones = matches!(pattern.program, Program::Any | Program::Protocol)
        && client.is_none()
        && level.is_some();
    match pattern.signal {
        // Applications log the records that they receive, and the exceptions that they would not retry.
        Signal::RecordFailed | Signal::Undeserializable => {
            level != Some(Level::Info) || pattern.position != Position::Anywhere
        }
        _ if pattern.error.is_none() => true,
        // An application may write "rebalance in progress" about anything.
        _ if is_anyones
            && level == Some(Level::Info)
            && pattern.text.contains(' ')
            && pattern.is_respelled =>
        {
            false
        }
        Signal::OtherError | Signal::LeaderChange if level == Some(Level::Info) => false,
        signal if signal.is_of_group() => true,
        _ if is_brokers_own(source.head) => false,
        _ => {
            !is_anyones
                || level > Some(Level::Info)
                    && is_distinctive(pattern)
                    && !has_broker_logger(source.text)
        }
    }
}

/// Whether an application that logs this wording of an error can only mean Kafka's.
fn is_distinctive(pattern: &Pattern) -> bool {
    pattern.program == Program::Protocol
        || pattern.error.is_some_and(|error| !error.spellings.is_empty())
}

/// Whether an application's INFO line only quotes a client's message, or lists an error among others.
pub(super) fn is_quotation(found: &Found<'_>, text: &str, candidates: &Candidates) -> bool {
    let is_by_application = found.pattern.position == Position::Anywhere
        && !found.range.is_empty()
        && found.pattern.program != Program::Kafka
        && candidates.writers().next().is_none()
        && candidates.level(text) == Some(Level::Info);
    if !is_by_application {
        return false;
    }
    // Applications also put the errors that they really got in quotes, so only a list counts for those.
    let Some(error) = found.pattern.error else {
        return follows_opening_quote(text, found.range.start);
    };
    let mut others =
        candidates.matches(text, |own| own.error.is_some_and(|other| other.code != error.code));
    list_around(text, found.range.start)
        .is_some_and(|list| others.any(|other| list.contains(&other.range.start)))
}

/// Whether a quotation starts at a position within a sentence that reports no failure.
fn follows_opening_quote(text: &str, at: usize) -> bool {
    let before = text.get(..at).unwrap_or_default();
    let sentence = before.strip_suffix(['"', '\'']).and_then(|rest| rest.strip_suffix(' '));
    sentence.is_some_and(|words| {
        words.ends_with(char::is_lowercase)
            && !["error", "failed"].iter().any(|word| words.ends_with(word))
    })
}

/// The inside of the brackets around a position, if it is a list of names.
fn list_around(text: &str, at: usize) -> Option<Range<usize>> {
    let (before, after) = text.split_at_checked(at)?;
    let list = before.rfind('[')? + 1..at + after.find(']')?;
    let is_name = |name: &str| {
        let mut marks = name.trim_matches([' ', '"', '\'']).chars();
        marks.all(|mark| mark.is_ascii_alphanumeric() || "_.".contains(mark))
    };
    text.get(list.clone())?.split(',').all(is_name).then_some(list)
}

/// Whether a message says that all is well. An error may quote one.
pub(super) const fn is_normal(pattern: &Pattern) -> bool {
    matches!(
        pattern.signal,
        Signal::Routine
            | Signal::Revoking
            | Signal::Stopping
            | Signal::Started
            | Signal::Joined
            | Signal::Stable
            | Signal::TopicIdChanged
            | Signal::ManualAssignment
            | Signal::PositionReset
            | Signal::OffsetFound
    )
}

/// These errors only ask a client to join again, and kafkajs logs them at ERROR. They should end no program.
pub(super) fn is_fatal_rejoin(pattern: &Pattern, text: &str) -> bool {
    matches!(pattern.signal, Signal::RebalanceInProgress | Signal::MemberIdRequired)
        && ["FATAL", "CRITICAL", "Unexpected error"].iter().any(|word| text.contains(word))
}

/// Whether a record is about a broker's work other than coordinating groups.
pub(super) fn is_brokers_own(head: Option<&str>) -> bool {
    let mut candidates = Candidates::default();
    head.is_some_and(|head| {
        candidates.find(head);
        let found = candidates.matches(head, |_| true).next();
        found.is_some_and(|found| found.pattern.is_brokers_own())
    })
}
