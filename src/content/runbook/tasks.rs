//! The entries on what operators do to a group, which are tasks and not faults.

use orrery_analysis::answer::{Command, ResetTo, Target};
use orrery_model::base::messages::{Key, Locale, Message};

use super::RunbookEntry;
use crate::keys;

pub(super) fn entries(locale: Locale) -> [RunbookEntry; 3] {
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
    let replay = RunbookEntry {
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
    };
    let static_member = RunbookEntry {
        id: "remove-static-member",
        title: text(keys::REMOVE_MEMBER_TITLE),
        systems: text(keys::RUNBOOK_BOTH),
        errors: Vec::new(),
        explanation: text(keys::REMOVE_MEMBER_EXPLANATION),
        remedies: vec![
            text(keys::REMOVE_MEMBER_STOP),
            text(keys::REMOVE_MEMBER_CALL),
            text(keys::REMOVE_MEMBER_WAIT),
        ],
        checks: vec![running(keys::REMOVE_MEMBER_CHECK, Command::Members(None))],
        lesson: None,
    };
    let left_topic = RunbookEntry {
        id: "remove-offsets-of-topic",
        title: text(keys::REMOVE_OFFSETS_TITLE),
        systems: text(keys::RUNBOOK_BOTH),
        errors: vec!["GROUP_SUBSCRIBED_TO_TOPIC"],
        explanation: text(keys::REMOVE_OFFSETS_EXPLANATION),
        remedies: vec![
            text(keys::REMOVE_OFFSETS_SAVE),
            text(keys::REMOVE_OFFSETS_ON_KAAS),
            running(keys::REMOVE_OFFSETS_DELETE, Command::DeleteOffsets),
        ],
        checks: vec![running(
            keys::REMOVE_OFFSETS_CHECK,
            Command::Group(None, ""),
        )],
        lesson: None,
    };
    [replay, static_member, left_topic]
}
