//! Reads logs and settings as a stream.
//!
//! A `Decoder` turns bytes into text, and a `Scanner` finds the messages of `patterns.tsv` and
//! the allowed settings in it. No line is kept: an `Event` holds only its pattern and the values
//! of the pattern's fields, so the rest of a line cannot reach any output.

mod decode;
mod event;
mod indented;
mod layout;
mod pattern;
mod scan;
mod settings;
mod signal;
mod store;
mod template;
mod timestamp;
mod trace;

pub(crate) use self::decode::{Decoder, Ending, archive_limit};
pub(crate) use self::event::{Event, Field, client_of};
pub use self::pattern::{Pattern, Program, patterns};
pub use self::scan::LINE_BYTES_MAX;
pub(crate) use self::scan::Scanner;
pub(crate) use self::settings::{Setting, Settings};
pub(crate) use self::signal::Signal;
pub use self::store::GROUPS_MAX;
pub(crate) use self::store::Store;
pub(crate) use self::timestamp::{DAY_MS, Timestamp};

/// Whether the first megabyte of a text has a known log message or a group setting.
#[must_use]
pub fn is_diagnosable(text: &str) -> bool {
    let (mut scanner, mut store) = (Scanner::new(0), Store::default());
    let start = text.as_bytes().chunks(1 << 20).next();
    scanner.push(start.unwrap_or_default(), &mut store);
    let counts = scanner.finish(&mut store);
    counts.events + counts.settings > 0
}
