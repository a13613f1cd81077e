//! Formats messages in the page's current locale.

use std::cell::Cell;

pub use orrery_model::base::messages::Locale;
use orrery_model::base::messages::{Arg, Message, Segment, Translations};
use yew::prelude::*;

use crate::app::names;

/// One generated constant per message of `web/messages/en`.
pub mod keys {
    use super::Key;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

/// Identifies a message of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// The Fluent message id.
    pub id: &'static str,
}

static MESSAGES: Translations = Translations::new(ENGLISH, CHINESE);
const ENGLISH: &str = include_str!(concat!(env!("OUT_DIR"), "/en.ftl"));
const CHINESE: &str = include_str!(concat!(env!("OUT_DIR"), "/zh.ftl"));

thread_local! {
    static LOCALE: Cell<Locale> = const { Cell::new(Locale::English) };
}

/// The current locale.
pub fn locale() -> Locale {
    LOCALE.get()
}

/// Sets the locale for all messages formatted from now on.
pub fn set_locale(locale: Locale) {
    LOCALE.set(locale);
}

/// Formats a message of the core.
pub fn tell(message: &Message) -> String {
    message.text_in(locale())
}

/// A builder for a message with arguments.
#[derive(Clone, Debug)]
pub struct Say {
    key: Key,
    args: Vec<(&'static str, Arg)>,
}

/// Starts a message with arguments.
pub fn say(key: Key) -> Say {
    Say { key, args: Vec::new() }
}

/// Formats a message without arguments.
pub fn t(key: Key) -> String {
    say(key).text()
}

impl Say {
    /// Adds a number, which gets thousands separators and selects plural forms.
    #[must_use]
    pub fn count(mut self, name: &'static str, count: impl TryInto<u64>) -> Self {
        self.args.push((name, Arg::Count(count.try_into().unwrap_or(u64::MAX))));
        self
    }

    /// Adds a text, which is escaped and shortened by [`names::shown`].
    #[must_use]
    pub fn name(mut self, name: &'static str, value: &str) -> Self {
        self.args.push((name, Arg::Text(names::shown(value))));
        self
    }

    /// Adds a text verbatim.
    #[must_use]
    pub fn arg(mut self, name: &'static str, value: impl ToString) -> Self {
        self.args.push((name, Arg::Text(value.to_string())));
        self
    }

    /// Formats the message as plain text.
    pub fn text(&self) -> String {
        self.text_in(locale())
    }

    /// Like [`Self::text`], in `locale`.
    pub fn text_in(&self, locale: Locale) -> String {
        MESSAGES.format(self.key.id, locale, &self.args).unwrap_or_default()
    }

    /// Formats the message with its text arguments in bold and bidi-isolated.
    pub fn html(&self) -> Html {
        let segments = MESSAGES.segments(self.key.id, locale(), &self.args);
        segments
            .into_iter()
            .flatten()
            .map(|segment| match segment {
                Segment::Literal(text) => html! { { text } },
                Segment::Argument(name) => html! { <b><bdi>{ name }</bdi></b> },
            })
            .collect()
    }
}
