//! The steps that restore lost offsets.

use std::collections::BTreeSet;
use std::fmt::Display;

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use crate::answer::{Command, ResetTo, Step, then};
use crate::difference::Request;
use crate::difference::restore::{Obstacle, Restore, SCRIPT};
use crate::keys;
use crate::wording::listed;

/// More resets than these are too long to paste, and become one command with variables.
const RESETS_MAX: usize = 100;

/// A group, and one of its topics.
type Subscription<'r> = (&'r str, &'r str);

pub fn steps(restore: &Restore, request: &Request) -> Vec<Step> {
    let write = |directory| {
        let has_earlier = restore.has_earlier;
        Step::new(keys::DIFF_DO_WRITE).running(Command::WriteRestore {
            directory,
            has_earlier,
        })
    };
    if restore.is_wiped && restore.groups.is_empty() && !restore.left_out.is_empty() {
        return vec![Step::new(keys::WORSE_DO_DISKS)];
    }
    if request.is_redacted {
        return Vec::from_iter((!restore.groups.is_empty()).then(|| write("restore".to_owned())));
    }
    let written = request.restore_directory.as_ref();
    let left_out = |reason| {
        restore
            .left_out
            .iter()
            .filter(move |row| row.reason == reason)
    };
    let [recreated, deleted] = [Obstacle::TopicRecreated, Obstacle::TopicDeleted].map(|reason| {
        let mut topics = Vec::from_iter(left_out(reason).map(|row| (&*row.group_id, &*row.topic)));
        topics.dedup();
        topics
    });
    let deleted = naming(keys::DIFF_LEFT_DELETED, deleted);
    let mut groups = BTreeSet::from_iter(restore.groups.iter().map(|group| &*group.id));
    groups.extend(recreated.iter().map(|(group, _)| group));
    if groups.is_empty() {
        return Vec::from_iter(deleted.map(Step::new));
    }

    let groups = first_few(groups.into_iter().map(quoted), RESETS_MAX);
    let mut steps = vec![Step::new(
        Message::new(keys::DIFF_DO_STOP).with("items", groups),
    )];
    if !restore.groups.is_empty() {
        let directory = written.cloned().unwrap_or_else(|| restore.directory());
        let script = format!("{}/{SCRIPT}", directory.trim_end_matches('/'));
        if written.is_none() {
            steps.insert(0, write(directory));
        }
        let count = u32_of(restore.groups.len());
        let mut text = Message::new(keys::DIFF_DO_RESTORE).with("count", count);
        if !restore.has_topic_ids {
            text = then(text, keys::DIFF_DO_EDIT.into());
        }
        steps.push(Step::new(text).running(Command::RunRestore {
            script: script.clone(),
        }));
        if restore.is_kaas {
            steps.push(Step::new(keys::DIFF_DO_CHECK).running(Command::CheckRestore { script }));
        }
    }
    steps.extend(reset_to_start(&recreated));
    let unknown = left_out(Obstacle::NotInFirstCopy)
        .map(|row| (&*row.group_id, format!("{}-{}", row.topic, row.partition)));
    let remarks = naming(keys::DIFF_LEFT_UNKNOWN, unknown)
        .into_iter()
        .chain(deleted);
    steps.push(Step::new(remarks.fold(keys::DIFF_DO_START.into(), then)));
    steps.insert(0, Step::new(keys::DIFF_DO_INTENDED));
    steps
}

fn reset_to_start(topics: &[Subscription<'_>]) -> Option<Step> {
    let reset = |names: Option<&Subscription<'_>>| {
        let (group, topic) = names.copied().unzip();
        Command::Reset {
            group: group.filter(|id| *id != UNNAMED_GROUP).map(str::to_owned),
            topic: topic.map(str::to_owned),
            partitions: Vec::new(),
            to: ResetTo::TopicStart,
        }
    };
    let command = match topics.len() {
        ..=RESETS_MAX => Command::All(topics.iter().map(Some).map(reset).collect()),
        _ => reset(None),
    };
    Some(Step::new(naming(keys::DIFF_DO_RECREATED, topics.iter().copied())?).running(command))
}

/// Lists topics or partitions with their groups. `None` without any.
fn naming<'r>(
    key: Key,
    items: impl IntoIterator<Item = (&'r str, impl Display)>,
) -> Option<Message> {
    let items = items
        .into_iter()
        .map(|(group, name)| format!("{name} ({})", quoted(group)));
    Message::new(key).naming("items", listed(items))
}
