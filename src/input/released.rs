//! Recovers the facts that released types hold only as a message or as text.
//!
//! `Tables`, `Volume` and their errors have only public fields, so they cannot gain a typed reason.

use orrery_model::base::json::JsonError;
use orrery_model::base::messages::Locale;

use crate::keys;
use crate::policy::Problem;
use crate::tables::Tables;

impl Tables {
    /// Whether a part that could not be read may be about groups.
    #[must_use]
    pub fn has_unread_groups(&self) -> bool {
        let of_groups = [
            keys::TABLES_ROW,
            keys::TABLES_HEADER,
            keys::TABLES_OTHER_OFFSETS,
            keys::TABLES_NO_HEADER,
            keys::TABLES_NO_ROWS,
            keys::TABLES_MISSING_LAG,
        ];
        let mut reasons = self.unread.iter().map(|error| error.reason.key);
        reasons.any(|key| of_groups.contains(&key))
    }
}

/// Whether the document is blank or cut off.
pub(crate) fn ends_early(error: &JsonError) -> bool {
    [keys::JSON_UNEXPECTED_END, keys::JSON_EMPTY].contains(&error.message.key)
}

/// Whether a file was not read because it is a link.
///
/// A file's problem arrives as text, in the language of the front end that read it.
pub(crate) fn is_link(reason: &str) -> bool {
    [Locale::English, Locale::Chinese]
        .into_iter()
        .any(|locale| Problem::Link.text_in(locale) == reason)
}
