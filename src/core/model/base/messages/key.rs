//! Message keys, and formatting by key.

use std::cmp::Ordering;
use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};

use super::{Arg, Catalogue, Locale, Part, Translations};

/// Identifies a message in a catalogue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
pub struct Key {
    /// The Fluent message id.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub id: &'static str,
    catalogue: Catalogue,
    #[borsh(skip)]
    source: Source,
    /// `None` for the whole message.
    #[borsh(skip)]
    part: Option<Part>,
}

/// Finds a crate's part of a catalogue.
type Parts = fn(Catalogue) -> Option<&'static Translations>;

impl Key {
    /// Creates the key of a message that `translations` has. The generated constants use it.
    #[must_use]
    pub const fn within(translations: Parts, catalogue: Catalogue, id: &'static str) -> Self {
        Self { id, catalogue, source: Source(translations), part: None }
    }

    pub(super) fn part(self, part: Part) -> Option<Self> {
        let texts = self.source.0(self.catalogue)?;
        texts.has_part(self.id, part).then_some(Self { part: Some(part), ..self })
    }

    /// Formats the message. A key that the catalogue lacks is shown as its id.
    #[must_use]
    pub fn format(self, locale: Locale, args: &[(&str, Arg)]) -> String {
        let texts = self.source.0(self.catalogue);
        let text = texts.and_then(|texts| texts.format_part(self.id, self.part, locale, args));
        text.unwrap_or_else(|| self.id.to_owned())
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Key").field("id", &self.id).field("catalogue", &self.catalogue).finish()
    }
}

/// The texts of the crate that has the message of a key.
#[derive(Clone, Copy)]
struct Source(Parts);

/// For a key in a checkpoint. A simulation holds only messages of this crate.
impl Default for Source {
    fn default() -> Self {
        Self(crate::keys::translations)
    }
}

/// The catalogue and the id identify a message, so all sources compare as equal.
impl Ord for Source {
    fn cmp(&self, _: &Self) -> Ordering {
        Ordering::Equal
    }
}

impl PartialOrd for Source {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Source {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Source {}
