//! The steps that restore lost offsets.

use std::collections::BTreeSet;
use std::fmt::Display;

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};

use crate::answer::{Command, Remedy, ResetTo, Step, System, then};
use crate::difference::Request;
use crate::difference::restore::{LeftOut, Obstacle, Restore, SCRIPT, UNCLEARED};
use crate::keys;
use crate::wording::listed;

/// More resets than these are too long to paste, and become one command with variables.
const RESETS_MAX: usize = 100;

/// `has_changed_pods` says whether a pod of kaas was replaced, added or removed between the copies.
pub fn steps(restore: &Restore, request: &Request, has_changed_pods: bool) -> Vec<Step> {
    if restore.is_wiped && restore.groups.is_empty() {
        return Vec::new();
    }
    if request.is_redacted {
        let write = (!restore.groups.is_empty()).then(|| write(restore, "restore".to_owned()));
        let write = write.map(|step| {
            step.unless(keys::DIFF_UNLESS_INTENDED)
                .under(keys::DIFF_HEADING_RESTORE_UNNAMED)
        });
        return Vec::from_iter(write);
    }
    let [recreated, truncated] =
        [Obstacle::TopicRecreated, Obstacle::LogTruncated].map(|reason| left_out(restore, reason));
    let mut groups = BTreeSet::from_iter(restore.groups.iter().map(|group| &*group.id));
    groups.extend(recreated.iter().chain(&truncated).map(|row| &*row.group_id));
    let Some(&first) = groups.first() else {
        return Vec::new();
    };
    let heading = Message::new(match restore.groups.is_empty() {
        true => keys::DIFF_HEADING_RESET,
        false => keys::DIFF_HEADING_RESTORE,
    })
    .with("count", u32_of(groups.len()))
    .with("group", first);

    groups.retain(|id| !restore.idle.contains(*id));
    let has_consumers = !groups.is_empty();
    let mut steps =
        Vec::from_iter(has_consumers.then(|| Step::for_groups(keys::DIFF_DO_STOP, groups)));
    steps.extend(commit_files(restore, request));
    steps.extend(resets(&recreated, &truncated, restore.has_topic_ids));
    steps.extend(has_changed_pods.then(|| Remedy::LoadOffsets.step()));
    steps.extend(has_consumers.then(|| Step::new(keys::DIFF_DO_START)));
    if let Some(first) = steps.first_mut() {
        first.0.caveat = Some(Message::new(match restore.groups.is_empty() {
            true => keys::DIFF_UNLESS_READ,
            false => keys::DIFF_UNLESS_INTENDED,
        }));
    }
    steps
        .into_iter()
        .map(|step| step.under(heading.clone()))
        .collect()
}

/// The steps without a comparison, for a group of any name.
pub(super) fn template(system: Option<System>) -> Vec<Step> {
    let restore = Restore::of_unnamed_group(system != Some(System::Kafka));
    steps(&restore, &Request::default(), false)
}

/// How to restore the groups that are not cleared. Neither a redacted answer nor the page, which asks for times, has files for that.
pub fn choice(request: &Request) -> Option<Message> {
    let directory = request.restore_directory.as_deref();
    let script = format!(
        "{}/{UNCLEARED}/{SCRIPT}",
        directory.unwrap_or("DIR").trim_end_matches('/')
    );
    let choice = Message::new(keys::WORSE_NOT_CLEARED_CHOICE)
        .with("written", u32::from(directory.is_some()));
    (!request.asks_for_times && !request.is_redacted).then(|| choice.with("path", script))
}

/// The offsets that the steps do not restore.
pub fn omissions(restore: &Restore) -> impl Iterator<Item = Message> + use<> {
    let [unknown, deleted] =
        [Obstacle::NotInFirstCopy, Obstacle::TopicDeleted].map(|reason| left_out(restore, reason));
    [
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

fn write(restore: &Restore, directory: String) -> Step {
    Step::new(keys::DIFF_DO_WRITE).running(Command::WriteRestore {
        directory,
        has_earlier: restore.has_earlier,
    })
}

/// Writes the files unless the caller has, commits them, and checks that kaas has stored them.
fn commit_files(restore: &Restore, request: &Request) -> Vec<Step> {
    if restore.groups.is_empty() {
        return Vec::new();
    }
    let written = request.restore_directory.as_ref();
    let directory = written.cloned().unwrap_or_else(|| restore.directory());
    let script = format!("{}/{SCRIPT}", directory.trim_end_matches('/'));
    let mut steps = Vec::from_iter(written.is_none().then(|| write(restore, directory)));
    let mut text = Message::new(keys::DIFF_DO_RESTORE).with("count", u32_of(restore.groups.len()));
    if !restore.has_topic_ids {
        text = then(text, keys::DIFF_DO_EDIT.into());
    }
    steps.push(Step::new(text).running(Command::RunRestore {
        script: script.clone(),
    }));
    if restore.is_kaas {
        steps.push(Step::new(keys::DIFF_DO_CHECK).running(Command::CheckRestore { script }));
    }
    steps
}

/// Only topic ids tell for sure whether a topic was created again.
fn resets(recreated: &[&LeftOut], truncated: &[&LeftOut], has_topic_ids: bool) -> Vec<Step> {
    let of_topics = |key, rows| naming(key, topics(rows));
    let key = match has_topic_ids {
        true => keys::DIFF_DO_RECREATED,
        false => keys::DIFF_DO_MAYBE_RECREATED,
    };
    let whole = of_topics(key, recreated).map(Step::new);
    let partial = naming(keys::DIFF_DO_TRUNCATED, partitions(truncated)).map(Step::new);
    let or_whole = of_topics(keys::DIFF_OR_RECREATED, truncated).filter(|_| !has_topic_ids);
    [
        (whole, recreated, ResetTo::TopicStart),
        (partial, truncated, ResetTo::PartitionStart),
        (
            or_whole.map(Step::alternative),
            truncated,
            ResetTo::TopicStart,
        ),
    ]
    .into_iter()
    .filter_map(|(step, rows, to)| Some(step?.running(reset(rows, to))))
    .collect()
}

/// Resets these partitions, or their whole topics, to their first offsets.
fn reset(rows: &[&LeftOut], to: ResetTo) -> Command {
    let command = |names: Option<(&str, &str)>, partitions| Command::Reset {
        group: names
            .map(|(id, _)| id.to_owned())
            .filter(|id| id != UNNAMED_GROUP),
        topic: names.map(|(_, topic)| topic.to_owned()),
        partitions,
        to,
        offset: None,
    };
    let resets = grouped(
        rows.iter()
            .map(|row| ((&*row.group_id, &*row.topic), row.partition)),
    );
    match resets.len() {
        ..=RESETS_MAX => {
            let resets = resets.into_iter();
            Command::All(
                resets
                    .map(|(names, own)| command(Some(names), own))
                    .collect(),
            )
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
    let items = items
        .into_iter()
        .map(|(group, name)| format!("{name} ({})", quoted(group)));
    Message::new(key).naming("items", listed(items))
}
