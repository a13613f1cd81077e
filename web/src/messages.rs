//! The page's sentences: keys of `locales/en.ftl`, filled in with values.

use std::cell::Cell;

pub use orrery::base::messages::Key;
use orrery::base::messages::{Arg, Catalogue, Message, chosen, english, filled, joined};
use yew::prelude::*;

use crate::names;

/// One constant per key, made at build time: a key that is missing does not compile, an unused one is dead code.
pub mod keys {
    use super::Key;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

/// A language other than English.
#[derive(Clone, Copy, Debug)]
pub struct Language {
    /// The page's sentences.
    pub page: Catalogue,
    /// The core's.
    pub core: Catalogue,
    /// What [`claims`] returns.
    claims: &'static str,
}

impl Language {
    /// Simplified Chinese. Named by `later.rs` alone, so that it travels apart from the page.
    pub const CHINESE: Self = Self {
        page: Catalogue {
            messages: include!(concat!(env!("OUT_DIR"), "/zh.rs")),
            plural: without_plural,
        },
        core: Catalogue {
            messages: include!(concat!(env!("OUT_DIR"), "/zh-core.rs")),
            plural: without_plural,
        },
        claims: include_str!(concat!(env!("OUT_DIR"), "/claims.zh")),
    };
}

fn without_plural(_: u64) -> &'static str {
    "other"
}

thread_local! {
    static SPOKEN: Cell<Option<Language>> = const { Cell::new(None) };
}

/// From now on sentences are in this language; `None`: English.
pub fn speak(language: Option<Language>) {
    SPOKEN.set(language);
}

/// A sentence of the core.
pub fn tell(message: &Message) -> String {
    let translated = SPOKEN.get().and_then(|language| {
        let args: Vec<(&str, Arg)> = message
            .args
            .iter()
            .map(|(name, value)| match value {
                Arg::Sentences(sentences) => (*name, Arg::Text(joined(sentences, tell))),
                value => (*name, value.clone()),
            })
            .collect();
        language.core.text(message.key.id, &args)
    });
    translated.unwrap_or_else(|| message.text())
}

/// The titles of the documents of `claims/`, each with what its claims say and why they hold or not, by line.
pub fn claims() -> &'static str {
    SPOKEN.get().map_or(
        include_str!(concat!(env!("OUT_DIR"), "/claims.en")),
        |language| language.claims,
    )
}

/// A sentence under construction.
#[derive(Clone, Debug)]
pub struct Say {
    key: Key,
    args: Vec<(&'static str, Arg)>,
}

/// Begins a sentence.
pub fn say(key: Key) -> Say {
    Say {
        key,
        args: Vec::new(),
    }
}

/// A sentence without values.
pub fn t(key: Key) -> String {
    say(key).text()
}

impl Say {
    /// Fills in a number: thousands are grouped, plural rules see it.
    #[must_use]
    pub fn count(mut self, name: &'static str, count: impl TryInto<u64>) -> Self {
        self.args
            .push((name, Arg::Count(count.try_into().unwrap_or(u64::MAX))));
        self
    }

    /// Fills in a name or a value: shown as text, and emphasised by [`Self::html`].
    #[must_use]
    pub fn name(mut self, name: &'static str, value: &str) -> Self {
        self.args.push((name, Arg::Text(value.to_owned())));
        self
    }

    /// The sentence as text.
    pub fn text(&self) -> String {
        self.format(|_, name| names::shown(name))
    }

    /// The sentence with its names in bold, each isolated from the direction of the text around it.
    pub fn html(&self) -> Html {
        // A name is put in after the sentence is cut, so nothing in it can be taken for a cut.
        let sentence = self.format(|at, _| format!("{CUT}{at}{CUT}"));
        sentence
            .split(CUT)
            .enumerate()
            .map(|(at, part)| {
                match (
                    at % 2,
                    part.parse::<usize>().ok().and_then(|at| self.args.get(at)),
                ) {
                    (1, Some((_, Arg::Text(name)))) => {
                        html! { <b><bdi>{ names::shown(name) }</bdi></b> }
                    }
                    _ => html! { {part} },
                }
            })
            .collect()
    }

    fn format(&self, name_at: impl Fn(usize, &str) -> String) -> String {
        let args: Vec<(&str, Arg)> = self
            .args
            .iter()
            .enumerate()
            .map(|(at, (name, value))| match value {
                Arg::Count(count) => (*name, Arg::Count(*count)),
                Arg::Text(text) => (*name, Arg::Text(name_at(at, text))),
                Arg::Sentences(sentences) => (*name, Arg::Text(joined(sentences, tell))),
            })
            .collect();
        // Choices are made by the values themselves, whatever stands for them in the text.
        let translated = SPOKEN
            .get()
            .and_then(|language| language.page.chosen(self.key.id, &self.args));
        let text = translated.unwrap_or_else(|| chosen(self.key.english, english, &self.args));
        filled(&text, &args)
    }
}

/// Stands around the number of a name while a sentence is cut; no catalogue text holds it.
const CUT: char = '\u{e000}';
