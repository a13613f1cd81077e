//! Message templates such as `Member {member} in group {group} has failed`.
//!
//! Unlike a regular expression, a template can also write the message again from its fields.

use std::ops::Range;

use memchr::memmem::Finder;

use super::Field;

/// Longer values do not match.
pub(crate) const VALUE_BYTES_MAX: usize = 1024;
/// A literal of this length rarely occurs in other messages.
const DISTINCTIVE_BYTES: usize = 14;

pub(super) type Captures<'a> = Vec<(Field, &'a str)>;

#[derive(Debug)]
pub(super) struct Template(Vec<Part>);

#[derive(Debug)]
enum Part {
    Literal(&'static str, Box<Finder<'static>>),
    Value(Field),
    /// `*`: any text.
    Gap,
}

impl Template {
    /// Braces that enclose no field name are literal text.
    pub fn parse(mut text: &'static str) -> Self {
        let mut parts = Vec::new();
        while !text.is_empty() {
            let mut starts = text.match_indices(['*', '{']);
            let next = starts.find_map(|(at, _)| Some((at, placeholder(text.get(at..)?)?)));
            let (literal, _) = text.split_at(next.as_ref().map_or(text.len(), |(at, _)| *at));
            if !literal.is_empty() {
                parts.push(Part::Literal(literal, Box::new(Finder::new(literal))));
            }
            let Some((_, (part, rest))) = next else { break };
            parts.push(part);
            text = rest;
        }
        Self(parts)
    }

    /// The pieces of literal text that no JSON or CSV writer escapes.
    pub fn words(&self) -> impl DoubleEndedIterator<Item = &'static str> {
        let literals = self.0.iter().filter_map(|part| match part {
            Part::Literal(text, _) => Some(*text),
            _ => None,
        });
        literals.flat_map(|text| text.split(['"', '\'', '=', '<', '>', '/']))
    }

    /// Text that every matching line contains. Related messages differ at their end.
    pub fn anchor(&self) -> Option<&'static str> {
        let last = self.words().rfind(|word| word.len() >= DISTINCTIVE_BYTES);
        last.or_else(|| self.words().max_by_key(|word| word.len()))
    }

    /// The literal text that it starts with.
    pub fn start(&self) -> &'static str {
        match self.0.first() {
            Some(Part::Literal(text, _)) => text,
            _ => "",
        }
    }

    /// Whether no literal text shows where its last value ends.
    pub fn ends_in_value(&self) -> bool {
        matches!(self.0.last(), Some(Part::Value(_)))
    }

    /// The values, and the part of the line that matches.
    ///
    /// Matches at `start`, or else anywhere, in linear time: each literal is taken at its first occurrence.
    pub fn captures<'a>(
        &self,
        line: &'a str,
        mut start: Option<usize>,
    ) -> Option<(Captures<'a>, Range<usize>)> {
        let mut rest = line.get(start.unwrap_or(0)..)?;
        // Most candidates share their first words with the line, and fail at their last.
        if let [_, _, .., Part::Literal(_, last)] | [_, _, .., Part::Literal(_, last), _] =
            &self.0[..]
        {
            last.find(rest.as_bytes())?;
        }
        let mut captures = Captures::new();
        let mut may_skip = start.is_none();
        let mut parts = self.0.iter().peekable();
        while let Some(part) = parts.next() {
            match part {
                Part::Gap => {}
                Part::Literal(text, finder) if may_skip => {
                    let at = finder.find(rest.as_bytes())?;
                    start.get_or_insert(line.len() - rest.len() + at);
                    rest = rest.get(at + text.len()..)?;
                }
                Part::Literal(text, _) => rest = rest.strip_prefix(text)?,
                Part::Value(field) => {
                    let value = value_at(rest, *field, parts.peek().copied())?;
                    rest = rest.get(value.len()..)?;
                    captures.extend((!value.is_empty()).then_some((*field, value)));
                }
            }
            may_skip = matches!(part, Part::Gap);
        }
        Some((captures, start.unwrap_or(0)..line.len() - rest.len()))
    }

    /// Writes the message, with `…` for each gap.
    pub fn render(&self, mut value: impl FnMut(Field) -> String) -> String {
        let pieces = self.0.iter().map(|part| match part {
            Part::Literal(text, _) => (*text).to_owned(),
            Part::Value(field) => value(*field),
            Part::Gap => "…".to_owned(),
        });
        pieces.collect()
    }
}

fn placeholder(text: &str) -> Option<(Part, &str)> {
    if let Some(rest) = text.strip_prefix('*') {
        return Some((Part::Gap, rest));
    }
    let (name, rest) = text.strip_prefix('{')?.split_once('}')?;
    Some((Part::Value(name.parse().ok()?), rest))
}

fn value_at<'a>(text: &'a str, field: Field, next: Option<&Part>) -> Option<&'a str> {
    let value = match next {
        _ if field.is_number() => {
            let is_numeric = |byte: &u8| matches!(byte, b'0'..=b'9' | b'+' | b'-');
            text.get(..text.bytes().take_while(is_numeric).count())?
        }
        Some(Part::Literal(_, finder)) => text.get(..finder.find(text.as_bytes())?)?,
        // A layout may put the logger after the message.
        _ if text.starts_with('(') => return None,
        _ => token(text),
    };
    // In a spliced line, the text between two literals may be anything, such as `password=...`.
    let is_spliced = value.contains(['=', ':']) && value.contains(' ');
    // Before 4.0, a member of a KIP-848 group has no id until the coordinator gives it one.
    let least = usize::from(field != Field::Member || next.is_none());
    ((least..=VALUE_BYTES_MAX).contains(&value.len()) && !is_spliced).then_some(value)
}

/// The name at the start of a text, without the punctuation after it.
pub(crate) fn token(text: &str) -> &str {
    let mut words = text.split([' ', '\t', '\n', '\r', ',', ';', '"', '\'', ')', ']', '}']);
    words.next().unwrap_or_default().trim_end_matches(['.', ':'])
}
