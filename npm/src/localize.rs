//! Gives results and messages the language of the command line.

use orrery_model::base::messages::{Localize, Message};

use crate::messages::locale;

/// The result with its sentences in the selected language.
pub fn localized<T: Localize>(result: T) -> T {
    result.localized(locale())
}

/// Formats the messages in the selected language.
pub fn texts(messages: &[Message]) -> Vec<String> {
    let text = |message: &Message| message.text_in(locale());
    messages.iter().map(text).collect()
}
