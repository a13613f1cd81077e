//! The runbook, lessons, drills and claims, embedded with their data.
//!
//! The data files store neither correct answers nor verdicts. Both are derived from expectations
//! that the simulation checks, so a test fails when a text and the model disagree.
//!
//! It embeds only files of its own directory, and draws nothing.

mod built_in;
mod claim;
mod course;
mod drill;
mod evidence;
mod lesson;
mod runbook;
mod scenarios;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

use orrery_model::base::messages::Locale;
use serde::{Deserialize, Serialize};

pub use built_in::{BuiltIn, TOUR};
pub use claim::{Claim, Document, SentenceRef, Verdict, claims, documents};
pub use course::Chapter;
pub use course::{Section, course};
pub use drill::{Drill, DrillStatus, LabDrill, Observation};
pub use drill::{DrillAction, DrillOutcome, KaasCause, KaasDrill};
pub use evidence::{BrokerSet, Check, Evidence, InvariantCheck, MovementCheck, SearchOutcome};
pub use lesson::{Answer, Lesson, lesson, lessons};
pub use runbook::{RunbookEntry, RunbookMatches, Scope, runbook, search_runbook};
pub use scenarios::bundled_scenario;

/// A text in every supported locale.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Translated {
    /// English.
    pub en: String,
    /// Simplified Chinese.
    pub zh: String,
}

impl Translated {
    /// Returns the text in `locale`.
    #[must_use]
    pub fn get(&self, locale: Locale) -> &str {
        match locale {
            Locale::English => &self.en,
            Locale::Chinese => &self.zh,
        }
    }
}

/// Parses embedded files, given as name and text.
#[expect(clippy::panic, reason = "the files are constants, and the tests parse all of them")]
fn load<T, E: std::fmt::Display>(
    files: &[(&str, &str)],
    parse: fn(&str) -> Result<T, E>,
) -> Vec<T> {
    files
        .iter()
        .map(|(name, text)| parse(text).unwrap_or_else(|error| panic!("{name}.json: {error}")))
        .collect()
}

/// The name and text of each file that `build.rs` has packed.
fn unpacked(packed: &[u8]) -> Vec<(String, String)> {
    let text =
        std::io::read_to_string(flate2::read::DeflateDecoder::new(packed)).unwrap_or_default();
    let files = text.split('\0').filter_map(|file| file.split_once('\n'));
    files.map(|(name, text)| (name.to_owned(), text.to_owned())).collect()
}

/// Embeds the named JSON files of a directory as pairs of name and text.
macro_rules! embed {
    ($directory:literal, [$($name:literal),+ $(,)?]) => {
        &[$(($name, include_str!(concat!($directory, "/", $name, ".json")))),+]
    };
}
use embed;
