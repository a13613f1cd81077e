//! Finds what the steps of a restore act on.

use std::fmt::Display;

use orrery_input::tables::UNNAMED_GROUP;
use orrery_measure::answer::{Command, ResetTo, Step};
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};

use crate::difference::Request;
use crate::difference::restore::{LeftOut, Obstacle, Restore, SCRIPT, UNCLEARED};
use crate::keys;
use crate::remedy::{Files, Restoration};
use crate::wording::listed;

/// More resets than these are too long to paste, and become one command with variables.
const RESETS_MAX: usize = 100;

/// `has_changed_pods` says whether a pod of kaas was replaced, added or removed between the snapshots.
pub fn steps(restore: &Restore, request: &Request, has_changed_pods: bool) -> Vec<Step> {
    if restore.is_wiped && restore.groups.is_empty() {
        return Vec::new();
    }
    let has_files = !restore.groups.is_empty();
    if request.is_redacted {
        return Vec::from_iter(
            has_files
                .then(|| Restoration::step_without_names(write(restore, "restore".to_owned()))),
        );
    }
    let [recreated, truncated] =
        [Obstacle::TopicRecreated, Obstacle::LogTruncated].map(|reason| left_out(restore, reason));
    let mut groups = restore.groups.iter().map(|group| &*group.id).into_set();
    groups.extend(recreated.iter().chain(&truncated).map(|row| &*row.group_id));
    // Only topic ids tell for sure whether a topic was created again.
    let whole = match restore.has_topic_ids {
        true => keys::DIFF_DO_RECREATED,
        false => keys::DIFF_DO_MAYBE_RECREATED,
    };
    let of_topics =
        |key, rows| Some((naming(key, topics(rows))?, reset(rows, ResetTo::TopicStart)));
    let partial = naming(keys::DIFF_DO_TRUNCATED, partitions(&truncated))
        .map(|text| (text, reset(&truncated, ResetTo::PartitionStart)));
    let running = groups.iter().filter(|id| !restore.idle.contains(**id));
    let restoration = Restoration {
        running: running.map(ToString::to_string).collect(),
        groups: groups.iter().map(ToString::to_string).collect(),
        files: has_files.then(|| files(restore, request)),
        resets: of_topics(whole, &recreated).into_iter().chain(partial).collect(),
        other_reset: of_topics(keys::DIFF_OR_RECREATED, &truncated)
            .filter(|_| !restore.has_topic_ids),
        needs_join: restore.needs_join.filter(|_| has_changed_pods),
    };
    restoration.steps()
}

/// How to restore the groups that are not cleared. Neither a redacted answer nor the page, which asks for times, has files for that.
pub fn choice(request: &Request) -> Option<Message> {
    let directory = request.restore_directory.as_deref();
    let script =
        format!("{}/{UNCLEARED}/{SCRIPT}", directory.unwrap_or("DIR").trim_end_matches('/'));
    let choice = Message::new(keys::WORSE_NOT_CLEARED_CHOICE)
        .with("written", u32::from(directory.is_some()));
    (!request.is_redacted).then(|| choice.with("path", script))
}

/// The offsets that the steps do not restore.
pub fn omissions(restore: &Restore) -> impl Iterator<Item = Message> + use<> {
    let [unknown, deleted] =
        [Obstacle::NotInFirstCopy, Obstacle::TopicDeleted].map(|reason| left_out(restore, reason));
    let unnamed =
        (restore.other_ids.iter()).map(|(id, other)| format!("{} / {}", quoted(id), quoted(other)));
    [
        Message::new(keys::DIFF_LEFT_UNNAMED).naming("items", listed(unnamed)),
        naming(keys::DIFF_LEFT_UNKNOWN, partitions(&unknown)),
        naming(keys::DIFF_LEFT_DELETED, topics(&deleted)),
    ]
    .into_iter()
    .flatten()
}

fn left_out(restore: &Restore, reason: Obstacle) -> Vec<&LeftOut> {
    let rows = restore.left_out.iter();
    rows.filter(|row| row.reason == reason).collect()
}

const fn write(restore: &Restore, directory: String) -> Command {
    Command::WriteRestore { directory, has_earlier: restore.has_earlier }
}

fn files(restore: &Restore, request: &Request) -> Files {
    let written = request.restore_directory.as_ref();
    let directory = written.cloned().unwrap_or_else(|| restore.directory());
    Files {
        group_count: restore.groups.len(),
        script: format!("{}/{SCRIPT}", directory.trim_end_matches('/')),
        write: written.is_none().then(|| write(restore, directory)),
        has_topic_ids: restore.has_topic_ids,
        needs_check: restore.is_kaas,
    }
}

/// Resets these partitions, or their whole topics, to their first offsets.
fn reset(rows: &[&LeftOut], to: ResetTo) -> Command {
    let command = |names: Option<(&str, &str)>, partitions| Command::Reset {
        group: names.map(|(id, _)| id.to_owned()).filter(|id| id != UNNAMED_GROUP),
        topic: names.map(|(_, topic)| topic.to_owned()),
        partitions,
        to,
    };
    let resets = grouped(rows.iter().map(|row| ((&*row.group_id, &*row.topic), row.partition)));
    match resets.len() {
        ..=RESETS_MAX => {
            let resets = resets.into_iter();
            Command::All(resets.map(|(names, own)| command(Some(names), own)).collect())
        }
        _ => command(None, Vec::new()),
    }
}

/// Each group with each of its topics.
fn topics<'r>(rows: &[&'r LeftOut]) -> Vec<(&'r str, &'r str)> {
    let mut topics = Vec::from_iter(rows.iter().map(|row| (&*row.group_id, &*row.topic)));
    topics.dedup();
    topics
}

/// Each group with each of its partitions.
fn partitions<'r>(rows: &[&'r LeftOut]) -> Vec<(&'r str, String)> {
    let name = |row: &&'r LeftOut| (&*row.group_id, format!("{}-{}", row.topic, row.partition));
    rows.iter().map(name).collect()
}

/// Lists topics or partitions with their groups. `None` without any.
fn naming(key: Key, items: Vec<(&str, impl Display)>) -> Option<Message> {
    let items = items.into_iter().map(|(group, name)| format!("{name} ({})", quoted(group)));
    Message::new(key).naming("items", listed(items))
}
