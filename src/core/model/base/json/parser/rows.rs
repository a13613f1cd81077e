//! Parses an object with large arrays in batches, without building a tree of their elements.

use super::{Parser, SyntaxError};
use crate::base::cast::usize_of;
use crate::base::json::{Json, JsonError, Kind, Member, Pos, Step};
use crate::keys;

/// Receives the elements of the streamed arrays.
pub(crate) trait RowSink {
    /// The top-level members whose elements are streamed. They are empty in the resulting tree.
    const LISTS: &'static [&'static str];

    /// Offers an object that has only scalar members. If declined, it goes to [`Self::tree`].
    fn flat(&mut self, list: &str, at: Pos, members: &[Scalar<'_>]) -> bool;

    /// Takes any element. Returns how many of its values were decoded and so are not kept as JSON.
    fn tree(&mut self, list: &str, index: usize, row: &Json) -> u32;
}

/// A member whose value is a string without escapes, or an unsigned integer.
pub(crate) struct Scalar<'a> {
    pub key: &'a str,
    /// The position of the value.
    pub at: Pos,
    /// The digits, or the string without its quotes.
    pub text: &'a str,
    pub is_string: bool,
}

/// An incremental [`parse_skipping`](super::parse_skipping) with the same errors.
#[derive(Default)]
pub(crate) struct RowReader {
    /// The parser's byte offset, position and value count after the last batch.
    resume: Option<(usize, Pos, u32)>,
    at: Pos,
    members: Vec<Member>,
    /// The array being streamed and the index of its next element.
    list: Option<(&'static str, u32)>,
    /// Whether a member name has a lone surrogate, which makes the object [`Kind::Raw`].
    is_raw: bool,
}

impl RowReader {
    /// Parses the next batch of `text`, which must be the same on every call. The last call returns
    /// the document.
    pub fn step(&mut self, text: &str, sink: &mut impl RowSink) -> Result<Option<Json>, JsonError> {
        self.batch(text, sink).map_err(SyntaxError::into_error)
    }

    fn batch<S: RowSink>(&mut self, text: &str, sink: &mut S) -> Result<Option<Json>, SyntaxError> {
        let mut parser = Parser::new(text, true);
        if let Some(state) = self.resume {
            (parser.next, parser.position, parser.values) = state;
        } else {
            parser.white_space();
            self.at = parser.position;
            if !parser.enter(b'{', b'}') {
                return parser.document().map(Some);
            }
        }
        let mut scalars = Vec::new();
        for _ in 0..BATCH_SIZE {
            self.list = match self.list {
                Some((list, index)) => parser
                    .row(list, index, &mut scalars, sink)
                    .map_err(|error| error.inside(Step::Member(list.to_owned())))?
                    .then_some((list, index + 1)),
                None => self.member(&mut parser, S::LISTS)?.map(|list| (list, 0)),
            };
            if self.list.is_none() && parser.comma_or(b'}', keys::JSON_EXPECTED_COMMA_OR_BRACE)? {
                parser.end()?;
                return Ok(Some(self.finish(text)));
            }
        }
        self.resume = Some((parser.next, parser.position, parser.values));
        Ok(None)
    }

    /// Reads a member, or only the start of a streamed array, whose name it then returns.
    fn member(
        &mut self,
        parser: &mut Parser<'_>,
        lists: &[&'static str],
    ) -> Result<Option<&'static str>, SyntaxError> {
        parser.depth = 1;
        let mut ahead = *parser;
        let name = ahead.name()?;
        ahead.white_space();
        let at = ahead.position;
        if let Some(&list) = lists.iter().find(|list| name.as_deref() == Some(**list))
            && ahead.enter(b'[', b']')
        {
            let kind = Kind::Array(Vec::new());
            self.members.push(Member {
                key: list.to_owned(),
                at: parser.position,
                value: Json { kind, at },
            });
            *parser = ahead;
            return Ok(Some(list));
        }
        self.is_raw |= name.is_none();
        self.members.extend(parser.member()?);
        Ok(None)
    }

    fn finish(&mut self, text: &str) -> Json {
        let kind = if self.is_raw {
            Kind::Raw(text.trim().to_owned())
        } else {
            Kind::Object(std::mem::take(&mut self.members))
        };
        Json { kind, at: self.at }
    }
}

impl<'a> Parser<'a> {
    /// Moves to the first item of an array or object, if a non-empty one starts here.
    fn enter(&mut self, open: u8, close: u8) -> bool {
        let mut ahead = *self;
        let has_items = ahead.token(open).is_some() && ahead.peek() != Some(close);
        if has_items {
            *self = ahead;
        }
        has_items
    }

    /// Passes one element to the sink and returns whether another follows.
    fn row(
        &mut self,
        list: &str,
        index: u32,
        scalars: &mut Vec<Scalar<'a>>,
        sink: &mut impl RowSink,
    ) -> Result<bool, SyntaxError> {
        self.depth = 2;
        let mut ahead = *self;
        if ahead.flat_object(scalars).is_some() && sink.flat(list, self.position, scalars) {
            *self = ahead;
        } else {
            let row = self.value().map_err(|error| error.inside(Step::Element(index)))?;
            self.values = self.values.saturating_sub(sink.tree(list, usize_of(index), &row));
        }
        Ok(!self.comma_or(b']', keys::JSON_EXPECTED_COMMA_OR_BRACKET)?)
    }

    /// Reads a small object of [`Scalar`]s without allocating. `None` for anything else.
    fn flat_object(&mut self, scalars: &mut Vec<Scalar<'a>>) -> Option<()> {
        scalars.clear();
        self.token(b'{')?;
        while scalars.len() < FLAT_MEMBERS_MAX {
            let key = self.plain_string()?;
            self.token(b':')?;
            let (at, is_string) = (self.position, self.peek() == Some(b'"'));
            let text = if is_string { self.plain_string()? } else { self.plain_integer()? };
            scalars.push(Scalar { key, at, text, is_string });
            if self.token(b',').is_none() {
                return self.token(b'}');
            }
        }
        None
    }

    fn plain_string(&mut self) -> Option<&'a str> {
        (self.peek() == Some(b'"')).then(|| self.bump())?;
        let text = self.unescaped_run();
        self.token(b'"').map(|()| text)
    }

    fn plain_integer(&mut self) -> Option<&'a str> {
        let start = self.next;
        let count = self.digits();
        let text = self.text.get(start..self.next)?;
        self.white_space();
        (count == 1 || (count > 1 && !text.starts_with('0'))).then_some(text)
    }

    /// Consumes this byte and the white space after it.
    fn token(&mut self, byte: u8) -> Option<()> {
        (self.peek() == Some(byte)).then(|| {
            self.bump();
            self.white_space();
        })
    }
}

/// Members or elements parsed per step.
const BATCH_SIZE: usize = 2_000;
const FLAT_MEMBERS_MAX: usize = 8;
