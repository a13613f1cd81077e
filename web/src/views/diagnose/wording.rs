//! Where a message of the core names a command for what the page does, the page refers to itself.

use orrery::base::messages::Message;
use yew::prelude::*;

use crate::app::messages::{Key, keys, reword};
use crate::app::names;
use crate::widgets::ui;

/// By the id of the core's message.
const REWORDED: [(&str, Key); 7] = [
    ("note-volume", keys::DIAGNOSE_HERE_VOLUME),
    ("file-bad-volume", keys::DIAGNOSE_HERE_BAD_VOLUME),
    ("unexplained-kaas-offsets", keys::DIAGNOSE_HERE_LOST_OFFSET),
    (
        "coordinator-unavailable-confirmation",
        keys::DIAGNOSE_HERE_COORDINATOR,
    ),
    (
        "coordinator-unavailable-advice-refuses-kaas",
        keys::DIAGNOSE_HERE_NOT_COORDINATOR,
    ),
    (
        "invalid-session-timeout-confirmation",
        keys::DIAGNOSE_HERE_SESSION_TIMEOUT,
    ),
    (
        "conflicting-settings-confirmation",
        keys::DIAGNOSE_HERE_SETTINGS,
    ),
];

/// The page's own text for a message, if it has one.
pub fn reworded(message: &Message) -> Option<String> {
    let (_, key) = REWORDED.into_iter().find(|(id, _)| *id == message.key.id)?;
    Some(reword(message, key))
}

/// Like [`ui::prose`], in the page's wording.
pub fn prose(message: &Message) -> Html {
    match reworded(message) {
        Some(text) => ui::with_code(&names::visible(&text)),
        None => ui::prose(message),
    }
}
