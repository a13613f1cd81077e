//! The entry on resetting a group's offsets, which is a task and not a fault.

use orrery_analysis::answer::{Command, ResetTo, Target};
use orrery_model::base::messages::{Key, Locale, Message};

use super::RunbookEntry;
use crate::keys;

pub(super) fn entry(locale: Locale) -> RunbookEntry {
    let text = |key: Key| Message::new(key).text_in(locale);
    let running = |key: Key, command: Command| {
        let line = command.text(&Target::default()).replace('\n', " ");
        Message::new(key).with("command", line).text_in(locale)
    };
    let reset = |to| Command::Reset {
        offset: None,
        group: None,
        topic: None,
        partitions: Vec::new(),
        to,
    };
    RunbookEntry {
        id: "reset-and-replay",
        title: text(keys::REPLAY_GROUP_TITLE),
        systems: text(keys::RUNBOOK_BOTH),
        errors: vec!["Assignments can only be reset if the group"],
        explanation: text(keys::REPLAY_GROUP_EXPLANATION),
        remedies: vec![
            text(keys::REPLAY_GROUP_STOP),
            text(keys::REPLAY_GROUP_SAVE),
            running(keys::REPLAY_GROUP_FROM_TIME, reset(ResetTo::Time)),
            running(keys::REPLAY_GROUP_FROM_START, reset(ResetTo::TopicStart)),
            running(keys::REPLAY_GROUP_FROM_OFFSET, reset(ResetTo::Offset)),
            running(keys::REPLAY_GROUP_ON_KAAS, reset(ResetTo::File)),
            text(keys::REPLAY_GROUP_START),
        ],
        checks: vec![running(keys::REPLAY_GROUP_CHECK, Command::Group(None, ""))],
        lesson: None,
    }
}
