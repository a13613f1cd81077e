//! What the rules on failed records share.

use std::collections::BTreeMap;

use orrery_input::log::{Fault, Field, Kind, Signal};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

use super::common::{MINUTE, SECOND};
use crate::group::Group;
use crate::keys;
use crate::timeline::{Entry, NEIGHBOURS_MAX, during};

/// The exception of a record follows its line within this time.
const EXCEPTION_MS: i64 = SECOND;
/// A retry this close to a failed record is for that record.
pub const RETRY_MS: i64 = MINUTE;

pub const ATTEMPTS: &[Signal] =
    &[Signal::RecordFailed, Signal::RecordRetried, Signal::Seek, Signal::Undeserializable];

/// Whether the log of a line has one of the ordered `failures`, from `before` ms earlier to `after` ms later.
pub fn near(line: &Entry<'_>, failures: &[Entry<'_>], before: i64, after: i64) -> bool {
    let close = during(failures, &line.window(before, after)).iter();
    close.take(NEIGHBOURS_MAX).any(|failure| failure.file == line.file)
}

/// How often the commonest message occurs. A framework logs several messages for one delivery.
pub fn deliveries(lines: &[Entry<'_>]) -> u64 {
    let mut counts = BTreeMap::<_, u64>::new();
    for line in lines {
        *counts.entry(line.pattern.text).or_default() += line.count;
    }
    counts.into_values().max().unwrap_or(0)
}

/// The other attempts around these failures.
pub fn retries<'a>(failures: &[Entry<'a>], group: &Group<'a>) -> Vec<Entry<'a>> {
    let mut lines = group.open(ATTEMPTS);
    lines.retain(|line| {
        near(line, failures, RETRY_MS, RETRY_MS)
            && failures.binary_search_by_key(&line.id, |own| own.id).is_err()
    });
    lines
}

/// The errors about a dead-letter topic beside the failed writes to it. They are not about a topic that the group reads.
pub fn beside<'a>(failures: &[Entry<'a>], group: &Group<'a>) -> Vec<Entry<'a>> {
    let mut writes = failures.to_vec();
    writes.retain(|line| matches!(line.kind(), Some(Kind::DeadLetter | Kind::LostLetter)));
    let mut lines =
        group.open(&[Signal::TopicNotAuthorized, Signal::TopicMissing, Signal::TopicUnknown]);
    lines.retain(|line| near(line, &writes, EXCEPTION_MS, EXCEPTION_MS));
    lines
}

/// Adds the lines of their exceptions that show a [`Fault`] or name a setting, and returns the fault in words.
pub fn explain<'a>(failures: &mut Vec<Entry<'a>>, group: &Group<'a>) -> Option<Message> {
    let mut lines = group.open(&[
        Signal::OtherError,
        Signal::RecordFailed,
        Signal::Undeserializable,
        Signal::GaveUp,
    ]);
    lines.retain(|line| line.fault.is_some() && near(line, failures, EXCEPTION_MS, EXCEPTION_MS));
    let clearest = *lines.iter().min_by_key(|line| line.fault)?;
    let is_of_registry = failures.iter().any(|line| line.signal() == Signal::Undeserializable)
        || lines.iter().any(|line| line.fault == Some(Fault::Schema));
    failures.push(clearest);
    failures.extend(lines.iter().find(|line| line.get(Field::Setting).is_some()));
    failures.order_by_key(|line| line.id);
    failures.dedup_by_key(|line| line.id);
    let key = match clearest.fault? {
        Fault::Login if is_of_registry => keys::REGISTRY_REFUSES_LOGIN,
        Fault::Login => keys::REFUSED_LOGIN,
        Fault::Outage if is_of_registry => keys::REGISTRY_DOWN,
        Fault::Outage => keys::FAILING_DEPENDENCY,
        Fault::Schema => keys::SCHEMA_UNAVAILABLE,
        Fault::Setup => keys::WRONG_SETUP,
    };
    Some(key.into())
}
