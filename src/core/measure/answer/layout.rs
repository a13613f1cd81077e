//! The language and the length of a document, and the blocks that depend on them.

use orrery_model::base::cast::u64_of;
use orrery_model::base::doc::{self, Block, Style};
use orrery_model::base::list::List;
use orrery_model::base::messages::{Key, Locale, Message, grouped};
use orrery_model::base::names::with_escapes;

use crate::keys;

const ROWS_MAX: usize = 50;
const ITEMS_MAX: usize = 20;
const NAME_CHARS_MAX: usize = 60;

/// How much a document shows, and in which language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The language.
    pub locale: Locale,
    /// Whether it has every part, and no list or name is shortened.
    pub all: bool,
    /// Whether it is kept, as in a ticket. It then has every section, whose lists may still be shortened.
    pub is_report: bool,
}

impl Layout {
    /// Everything.
    #[must_use]
    pub const fn whole(locale: Locale) -> Self {
        Self { locale, all: true, is_report: true }
    }

    #[must_use]
    pub const fn has_sections(self) -> bool {
        self.all || self.is_report
    }

    pub fn say(self, message: impl Into<Message>) -> String {
        message.into().text_in(self.locale)
    }

    pub fn line(self, message: impl Into<Message>, tone: impl Into<Option<Style>>) -> Block {
        Block::line(self.say(message), tone)
    }

    pub fn section(
        self,
        name: impl Into<Message>,
        blocks: impl IntoIterator<Item = Block>,
    ) -> Vec<Block> {
        doc::section(self.say(name), blocks)
    }

    #[must_use]
    pub fn withheld(self, topic: Key) -> Block {
        Block::Withheld { topic: self.say(topic) }
    }

    /// A name as one word. It is in quotes if it could be misread, and a dash if there is none.
    pub fn named<'a>(self, name: impl Into<Option<&'a str>>) -> String {
        let Some(name) = name.into() else {
            return "-".to_owned();
        };
        let length = name.chars().count();
        let is_whole = self.all || length <= NAME_CHARS_MAX;
        let kept = String::from_iter(name.chars().take(if is_whole {
            length
        } else {
            NAME_CHARS_MAX - 20
        }));
        if with_escapes(&kept) == name
            && !["", "-"].contains(&name)
            && name.trim() == name
            && !name.contains(['"', '\\', ','])
        {
            return kept;
        }
        let quoted =
            format!("\"{}\"", with_escapes(&kept.replace('\\', "\\\\").replace('"', "\\\"")));
        match is_whole {
            true => quoted,
            false => self.say(
                Message::new(keys::SHOW_SHORTENED)
                    .with("name", quoted)
                    .with("count", u64_of(length)),
            ),
        }
    }

    /// The names of columns that are aligned left, and then of those that are aligned right.
    #[must_use]
    pub fn columns(self, left: &[Key], right: &[Key]) -> Vec<String> {
        let right = right.iter().map(|key| format!(">{}", self.say(*key)));
        left.iter().map(|key| self.say(*key)).chain(right).collect()
    }

    /// A table, or nothing if there are no rows.
    #[must_use]
    pub fn table(self, columns: Vec<String>, rows: &List<Vec<String>>) -> Vec<Block> {
        self.short_table(columns, rows, ROWS_MAX)
    }

    /// Like [`Self::table`], with this many rows unless all are wanted.
    #[must_use]
    pub fn short_table(
        self,
        columns: Vec<String>,
        rows: &List<Vec<String>>,
        limit: usize,
    ) -> Vec<Block> {
        self.shortened(rows, limit, |rows| Block::Table { columns, rows })
    }

    /// A list, or nothing if there are no texts.
    #[must_use]
    pub fn items(self, texts: &List<String>) -> Vec<Block> {
        self.shortened(texts, ITEMS_MAX, |texts| Block::Items { texts, numbered: false })
    }

    /// Says how many are left out, if any.
    #[must_use]
    pub fn omitted(self, more: usize) -> Option<Block> {
        (more > 0).then(|| {
            self.line(Message::new(keys::SHOW_MORE).with("count", u64_of(more)), Style::Dim)
        })
    }

    fn shortened<T: 'static>(
        self,
        all: &List<T>,
        limit: usize,
        block: impl FnOnce(List<T>) -> Block,
    ) -> Vec<Block> {
        let shown = all.first(if self.all { usize::MAX } else { limit });
        let more = self.omitted(all.len() - shown.len());
        (!all.is_empty()).then(|| block(shown)).into_iter().chain(more).collect()
    }
}

/// A number with thousands separators, or a dash if it is unknown.
pub fn count<N: Into<i128>>(number: Option<N>) -> String {
    let Some(number) = number.map(Into::into) else {
        return "-".to_owned();
    };
    let sign = if number < 0 { "-" } else { "" };
    format!("{sign}{}", grouped(number.unsigned_abs().try_into().unwrap_or(u64::MAX)))
}
