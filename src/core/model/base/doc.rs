//! What a person reads, as blocks. [`markdown`](super::markdown) writes them for tickets, and the command for a terminal.

use serde::{Deserialize, Serialize};

use super::list::List;

/// The blocks of a document, which are laid out while they are read.
pub type Doc = Box<dyn Iterator<Item = Block>>;

/// One part of a document. Its texts are plain, so each renderer escapes them.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "lowercase", rename_all_fields = "camelCase")]
pub enum Block {
    Title {
        text: String,
        tone: Option<Style>,
    },
    Heading {
        text: String,
        tone: Option<Style>,
    },
    Line {
        text: String,
        tone: Option<Style>,
    },
    /// A line in which backticks mark code.
    Prose {
        text: String,
        tone: Option<Style>,
    },
    Items {
        texts: List<String>,
        numbered: bool,
    },
    Step {
        number: Option<usize>,
        text: String,
        note: Option<String>,
        groups: Vec<String>,
        command: Option<String>,
        marks_code: bool,
    },
    Facts {
        rows: Vec<Fact>,
    },
    /// A column whose name starts with `>` is aligned right.
    Table {
        columns: Vec<String>,
        rows: List<Vec<String>>,
    },
    /// Stands for a part that is shown only on request. A terminal names it at the end.
    Withheld {
        topic: String,
    },
    Commands {
        lines: Vec<String>,
    },
    /// Lines of a log or of a terminal, under their label.
    Code {
        label: String,
        lines: Vec<String>,
    },
    /// `path` is that of a file that is written with the document.
    Image {
        text: String,
        path: String,
    },
    Link {
        text: String,
        url: String,
    },
    /// A blank line between two parts that have no heading.
    Gap,
}

/// A label with its texts.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Fact {
    pub label: String,
    pub texts: Vec<String>,
    pub tone: Option<Style>,
}

/// How a terminal marks a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Style {
    Error,
    Warning,
    Ok,
    Dim,
    Strong,
}

impl Block {
    pub fn title(text: String, tone: impl Into<Option<Style>>) -> Self {
        Self::Title { text, tone: tone.into() }
    }

    pub fn heading(text: String, tone: impl Into<Option<Style>>) -> Self {
        Self::Heading { text, tone: tone.into() }
    }

    pub fn line(text: String, tone: impl Into<Option<Style>>) -> Self {
        Self::Line { text, tone: tone.into() }
    }

    pub fn items(texts: impl IntoIterator<Item = String>) -> Self {
        Self::Items { texts: List::from_iter(texts), numbered: false }
    }

    pub fn numbered(texts: impl IntoIterator<Item = String>) -> Self {
        Self::Items { texts: List::from_iter(texts), numbered: true }
    }

    pub fn table(
        columns: impl IntoIterator<Item = String>,
        rows: impl IntoIterator<Item = Vec<String>>,
    ) -> Self {
        Self::Table { columns: Vec::from_iter(columns), rows: List::from_iter(rows) }
    }
}

/// The blocks after a blank line, or nothing if there are none.
pub fn apart(blocks: impl IntoIterator<Item = Block>) -> Vec<Block> {
    led_by(Block::Gap, blocks)
}

/// The blocks under a heading, or nothing if there are none.
pub fn section(name: String, blocks: impl IntoIterator<Item = Block>) -> Vec<Block> {
    led_by(Block::heading(name, None), blocks)
}

fn led_by(first: Block, blocks: impl IntoIterator<Item = Block>) -> Vec<Block> {
    let mut blocks = blocks.into_iter().peekable();
    let first = blocks.peek().map(|_| first);
    first.into_iter().chain(blocks).collect()
}

/// Makes the title a heading, and the headings lines below that.
pub fn as_section(blocks: impl IntoIterator<Item = Block>) -> Vec<Block> {
    let lowered = |block| match block {
        Block::Heading { text, .. } => apart([Block::line(text, Style::Strong)]),
        Block::Title { text, tone } => vec![Block::heading(text, tone)],
        other => vec![other],
    };
    blocks.into_iter().flat_map(lowered).collect()
}
