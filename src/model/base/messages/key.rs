//! Message keys, and formatting by key.

use std::cmp::Ordering;
use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};

use super::{Arg, Catalogue, Locale, Translations};

/// Identifies a message in a catalogue.
#[derive(Clone, Copy, BorshSerialize, BorshDeserialize)]
pub struct Key {
    /// The Fluent message id.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub id: &'static str,
    catalogue: Catalogue,
    #[borsh(skip)]
    source: Source,
}

/// Finds the texts of the crate that has the message.
#[derive(Clone, Copy)]
struct Source(fn(Catalogue) -> Option<&'static Translations>);

/// For a key in a checkpoint. A simulation holds only messages of this crate.
impl Default for Source {
    fn default() -> Self {
        #[cfg(not(feature = "released"))]
        use crate::keys::translations;
        #[cfg(feature = "released")]
        use crate::released::translations;
        Self(translations)
    }
}

impl Key {
    /// Creates the key of a message that `translations` has. The generated constants use it.
    #[must_use]
    #[doc(hidden)]
    pub const fn within(
        translations: fn(Catalogue) -> Option<&'static Translations>,
        catalogue: Catalogue,
        id: &'static str,
    ) -> Self {
        let source = Source(translations);
        Self {
            id,
            catalogue,
            source,
        }
    }

    /// Formats the message. A key that the catalogue lacks is shown as its id.
    #[must_use]
    pub fn format(self, locale: Locale, args: &[(&str, Arg)]) -> String {
        let texts = self.source.0(self.catalogue);
        let text = texts.and_then(|texts| texts.format(self.id, locale, args));
        text.unwrap_or_else(|| self.id.to_owned())
    }
}

impl PartialEq for Key {
    fn eq(&self, other: &Self) -> bool {
        (self.id, self.catalogue) == (other.id, other.catalogue)
    }
}

impl Eq for Key {}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Key {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.id, self.catalogue).cmp(&(other.id, other.catalogue))
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Key")
            .field("id", &self.id)
            .field("catalogue", &self.catalogue)
            .finish()
    }
}
