//! Message keys, and formatting by key.

use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};

use self::source::Source;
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
    #[doc(hidden)]
    pub const fn within(translations: Parts, catalogue: Catalogue, id: &'static str) -> Self {
        Self {
            id,
            catalogue,
            source: Source::new(translations),
            part: None,
        }
    }

    pub(super) fn part(self, part: Part) -> Option<Self> {
        let texts = self.source.translations(self.catalogue)?;
        texts.has_part(self.id, part).then_some(Self {
            part: Some(part),
            ..self
        })
    }

    /// Formats the message. A key that the catalogue lacks is shown as its id.
    #[must_use]
    pub fn format(self, locale: Locale, args: &[(&str, Arg)]) -> String {
        let texts = self.source.translations(self.catalogue);
        let text = texts.and_then(|texts| texts.format_part(self.id, self.part, locale, args));
        text.unwrap_or_else(|| self.id.to_owned())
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

/// With the feature `released`, this crate has every text, so a key needs no pointer to its own.
/// A constant key is then a valid `match` pattern, which a function pointer would rule out.
#[cfg(feature = "released")]
mod source {
    use super::{Catalogue, Parts, Translations};

    #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
    pub struct Source;

    impl Source {
        pub const fn new(_: Parts) -> Self {
            Self
        }

        pub fn translations(self, catalogue: Catalogue) -> Option<&'static Translations> {
            crate::released::translations(catalogue)
        }
    }
}

/// Without that feature, a key points to the texts of the crate that has its message.
#[cfg(not(feature = "released"))]
mod source {
    use std::cmp::Ordering;

    use super::{Catalogue, Parts, Translations};

    #[derive(Clone, Copy)]
    pub struct Source(Parts);

    impl Source {
        pub const fn new(parts: Parts) -> Self {
            Self(parts)
        }

        pub fn translations(self, catalogue: Catalogue) -> Option<&'static Translations> {
            self.0(catalogue)
        }
    }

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
}
