//! A group's offsets file on kaas' volume, and what brokers have done with it.

use std::sync::Arc;

use orrery_measure::ownership::is_fenced;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::rules::LOAD_OFFSETS;
use orrery_model::protocol::event::{Event, EventKind};

use crate::keys;

/// What a broker has done with an offsets file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum FileUse {
    /// It wrote the file.
    Written,
    /// It loaded the file.
    Loaded,
    /// The file's fence rejected its write.
    Fenced,
}

/// The last use of a group's offsets file among the events, with the broker.
#[must_use]
pub fn last_file_use(events: &[Event], group: &str) -> Option<(Arc<str>, FileUse)> {
    let mut of_group = events.iter().rev().filter(|event| event.group.as_deref() == Some(group));
    of_group.find_map(|event| {
        let what = match event.what {
            EventKind::FileWritten { .. } => FileUse::Written,
            EventKind::OffsetsStored { .. } if event.rule.as_str() == LOAD_OFFSETS.id => {
                FileUse::Loaded
            }
            _ if is_fenced(event) => FileUse::Fenced,
            _ => return None,
        };
        Some((event.broker.clone()?, what))
    })
}

/// A group's offsets file in one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetsFileSummary {
    /// Its name, content, fence and last use.
    pub text: Message,
    /// Whether the file exists.
    pub exists: bool,
    /// Whether it has lost offsets, cannot be read or has rejected the last write.
    pub has_problem: bool,
}

/// Describes the file. `events` are all events so far, and losses count from `since`.
#[must_use]
pub fn offsets_file(
    cluster: &Cluster,
    events: &[Event],
    since: Millis,
    group: &str,
) -> OffsetsFileSummary {
    let named = |key| Message::new(key).with("group", shown(group));
    let summary = |text, exists, has_problem| OffsetsFileSummary { text, exists, has_problem };
    let file = match cluster.offsets_file(group) {
        None => return summary(named(keys::OFFSETS_FILE_NONE), false, false),
        Some(Err(_)) => return summary(named(keys::OFFSETS_FILE_INVALID), true, true),
        Some(Ok(file)) => file,
    };
    let lost = cluster.lost_offsets().since(since).filter(|(id, _)| ***id == *group).count();
    if lost > 0 {
        return summary(named(keys::OFFSETS_FILE_LOST).with("count", u64_of(lost)), true, true);
    }
    let last = last_file_use(events, group);
    let text = named(keys::OFFSETS_FILE)
        .with("count", u64_of(file.offsets.len()))
        .with(
            "fence",
            if file.fence.is_set() {
                file.fence.assignment_version.to_string()
            } else {
                "none".into()
            },
        )
        .with("use", last.as_ref().map_or("none", |(_, what)| what.into()))
        .with("broker", last.as_ref().map(|(broker, _)| shown(broker)).unwrap_or_default());
    summary(text, true, matches!(last, Some((_, FileUse::Fenced))))
}
