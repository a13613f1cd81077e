//! Building blocks for the sentences about real clusters.

use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

/// An age, rounded down. It has no minutes, because it stands beside timeouts in seconds.
pub(crate) fn age(ms: u64) -> Vec<Message> {
    const HOUR: u64 = 3_600_000;
    let large = [24 * HOUR, HOUR].into_iter().find(|unit| ms >= 2 * unit);
    let whole = ms - ms % large.unwrap_or(1_000);
    vec![match large {
        None if ms >= 60_000 => duration::rounded_up(whole),
        _ => duration::approximate(whole),
    }]
}

/// A time in RFC 3339, in whole seconds.
pub fn utc_time(unix_ms: i64) -> Option<String> {
    let time = time::UtcDateTime::from_unix_timestamp(unix_ms.div_euclid(1_000)).ok()?;
    time.format(&time::format_description::well_known::Rfc3339).ok()
}

/// Joins the first few items with commas.
pub(crate) fn listed<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    first_few(items, ITEMS_SHOWN)
}

/// Lists the first few partitions as Kafka names them: `topic-0`.
pub(crate) fn listed_partitions<'t>(
    partitions: impl IntoIterator<Item = (&'t str, u32)>,
) -> String {
    let name = |(topic, index)| format!("{topic}-{index}");
    listed(partitions.into_iter().map(name))
}

const ITEMS_SHOWN: usize = 8;

/// Lists the first few group ids in quotes. `None` without an id.
pub(crate) fn listed_groups(ids: impl IntoIterator<Item = impl AsRef<str>>) -> Option<String> {
    let list = listed(ids.into_iter().map(|id| quoted(id.as_ref())));
    (!list.is_empty()).then_some(list)
}

/// A sentence that also counts its names has this many of them.
pub(crate) const NAMES_MAX: usize = 3;

/// A message with the number of these groups and the first of them, unless there is none.
pub(crate) fn listing(key: Key, ids: &[impl AsRef<str>]) -> Option<Message> {
    let items = first_few(ids.iter().map(|id| quoted(id.as_ref())), NAMES_MAX);
    Message::new(key).with("count", u32_of(ids.len())).naming("items", items)
}

pub(crate) fn unreachable_broker((id, address): (&u32, &String)) -> Message {
    Message::new(crate::keys::WORSE_UNREACHABLE)
        .with("broker", id.to_string())
        .with("address", &**address)
}
