//! A result and its document, which JavaScript reads in parts. Lists are JSON arrays with one element per line.

use std::mem::take;

use orrery::{Answer, Error, List, Locale};
use orrery_measure::answer::Layout;
use orrery_model::base::doc::{Block, Doc};
use orrery_model::base::markdown;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::error::ThrownError;
use crate::messages::locale;

/// The length of Markdown after which JavaScript gets a piece.
const PIECE_BYTES: usize = 1 << 16;

/// A list as the JSON of its elements.
pub struct Lines(List<Result<String, JsValue>>);

impl Lines {
    /// Leaves the list empty.
    pub fn take<T: Serialize + 'static>(list: &mut List<T>) -> Self {
        Self(take(list).map(|item| to_json(&item)))
    }

    fn read(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let lines: Vec<String> = self.0.slice(start..end).into_iter().collect::<Result<_, _>>()?;
        Ok(format!("[{}]", lines.join(",\n")))
    }
}

/// A result whose long lists are computed on demand.
#[wasm_bindgen]
pub struct Output {
    json: String,
    lists: Vec<(&'static str, Lines)>,
    answer: Answer,
    svg: Option<String>,
}

impl Output {
    /// `lists` are the fields that were taken out of the result.
    pub fn new(
        result: &impl Serialize,
        answer: &Answer,
        lists: Vec<(&'static str, Lines)>,
    ) -> Result<Self, JsValue> {
        Ok(Self { json: to_json(result)?, lists, answer: answer.clone(), svg: None })
    }

    pub fn with_figure(self, svg: Option<String>) -> Self {
        Self { svg, ..self }
    }
}

#[wasm_bindgen]
impl Output {
    /// The result with its long lists empty, once.
    pub fn json(&mut self) -> String {
        take(&mut self.json)
    }

    /// The name and the length of each long list, as JSON.
    pub fn lists(&self) -> Result<String, JsValue> {
        to_json(&Vec::from_iter(self.lists.iter().map(|(name, lines)| (name, lines.0.len()))))
    }

    /// Elements `start..end` of one of those.
    pub fn list(&self, index: usize, start: usize, end: usize) -> Result<String, JsValue> {
        self.lists.get(index).ok_or("no such list")?.1.read(start, end)
    }

    /// The figure, if one was asked for.
    pub fn svg(&mut self) -> Option<String> {
        self.svg.take()
    }

    /// The document in the language of the command. `names` are those of the inputs.
    #[must_use]
    pub fn document(&self, all: bool, is_report: bool, names: Vec<String>) -> Blocks {
        Blocks::of(self.answer.document(layout(all, is_report), &names))
    }
}

pub fn layout(all: bool, is_report: bool) -> Layout {
    Layout { locale: locale(), all, is_report }
}

/// A document that is read once: block by block, or as Markdown.
#[wasm_bindgen]
pub struct Blocks {
    blocks: Doc,
    /// The rows or items of the last block.
    lines: Option<Lines>,
    markdown: Option<Box<dyn Iterator<Item = String>>>,
}

impl Blocks {
    pub fn of(blocks: impl IntoIterator<Item = Block, IntoIter: 'static>) -> Self {
        Self { blocks: Box::new(blocks.into_iter()), lines: None, markdown: None }
    }
}

#[wasm_bindgen]
impl Blocks {
    /// Takes the JSON of the blocks that a command has listed itself.
    #[wasm_bindgen(constructor)]
    pub fn new(json: &str) -> Result<Self, JsError> {
        Ok(Self::of(serde_json::from_str::<Vec<Block>>(json)?))
    }

    /// The JSON of the next block and of the number of its rows or items, which [`Self::lines`] reads.
    #[wasm_bindgen(js_name = nextBlock)]
    pub fn next_block(&mut self) -> Result<Option<String>, JsValue> {
        let Some(mut block) = self.blocks.next() else {
            return Ok(None);
        };
        self.lines = match &mut block {
            Block::Items { texts, .. } => Some(Lines::take(texts)),
            Block::Table { rows, .. } => Some(Lines::take(rows)),
            _ => None,
        };
        to_json(&(block, self.lines.as_ref().map_or(0, |lines| lines.0.len()))).map(Some)
    }

    pub fn lines(&self, start: usize, end: usize) -> Result<String, JsValue> {
        self.lines.as_ref().ok_or("no such list")?.read(start, end)
    }

    /// The next piece of the Markdown. It is empty at the end.
    #[wasm_bindgen(js_name = nextMarkdown)]
    pub fn next_markdown(&mut self) -> String {
        let blocks = std::mem::replace(&mut self.blocks, Box::new(std::iter::empty()));
        let mut piece = String::new();
        for line in self.markdown.get_or_insert_with(|| Box::new(markdown::pieces(blocks, 1))) {
            piece += &line;
            if piece.len() >= PIECE_BYTES {
                break;
            }
        }
        piece
    }
}

/// An answer that has no details, in the language with this tag.
pub fn answer(answer: orrery_measure::answer::Answer, language: &str) -> Answer {
    Answer::new(answer, Locale::from_tag(language))
}

pub fn thrown(error: Error) -> JsValue {
    let thrown = ThrownError::new(error.argument, error.cause);
    error.file.into_iter().fold(thrown, ThrownError::in_file).into()
}
