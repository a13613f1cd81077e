//! Message keys, and formatting by key.

use std::{fmt, ptr};

use super::{Arg, Catalogue, Locale};

/// Identifies a message in a catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The Fluent message id.
    pub id: &'static str,
    catalogue: Catalogue,
}

/// A part of a formatted message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    /// Text from the catalogue, including formatted counts.
    Literal(String),
    /// The value of an [`Arg::Text`].
    Argument(String),
}

impl Key {
    /// Creates a key. Prefer the generated constants, which are checked at build time.
    #[must_use]
    pub const fn new(catalogue: Catalogue, id: &'static str) -> Self {
        Self { id, catalogue }
    }

    /// Formats the message. A key that the catalogue lacks is shown as its id.
    #[must_use]
    pub fn format(self, locale: Locale, args: &[(&str, Arg)]) -> String {
        let text = self.catalogue.format(self.id, locale, args);
        text.unwrap_or_else(|| self.id.to_owned())
    }

    /// Like [`Self::format`], but keeps text arguments separate so that a caller can style them.
    #[must_use]
    pub fn segments(self, locale: Locale, args: &[(&str, Arg)]) -> Vec<Segment> {
        let mut writer = SegmentWriter {
            args,
            segments: Vec::new(),
        };
        match self.catalogue.write(&mut writer, self.id, locale, args) {
            Some(()) => writer.segments,
            None => vec![Segment::Literal(self.id.to_owned())],
        }
    }
}

/// Splits Fluent's output into segments.
///
/// Fluent has no API for this, and wrapping arguments in markers would break variants that select
/// on their values. It writes a borrowed argument unchanged, so the address identifies one.
struct SegmentWriter<'a> {
    args: &'a [(&'a str, Arg)],
    segments: Vec<Segment>,
}

impl fmt::Write for SegmentWriter<'_> {
    fn write_str(&mut self, piece: &str) -> fmt::Result {
        let is_argument = self
            .args
            .iter()
            .any(|(_, value)| matches!(value, Arg::Text(text) if ptr::eq(text.as_str(), piece)));
        match self.segments.last_mut() {
            _ if is_argument => self.segments.push(Segment::Argument(piece.to_owned())),
            Some(Segment::Literal(text)) => text.push_str(piece),
            _ => self.segments.push(Segment::Literal(piece.to_owned())),
        }
        Ok(())
    }
}
