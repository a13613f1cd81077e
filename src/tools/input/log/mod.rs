//! Reads logs as a stream.
//!
//! A `Decoder` turns bytes into text. A `Scanner` splits that into records and finds in them the
//! messages of `vocabulary.tsv`, the errors of `errors.tsv`, any other trouble of a Kafka client, and the
//! allowed settings of dumps. A client's other lines are counted by template.
//! An `Event` keeps an excerpt of its line, which must be masked before it is shown.

mod assignment;
mod author;
mod clients;
mod decode;
mod dotnet;
mod dump;
mod errors;
mod event;
mod export;
mod fault;
mod layout;
mod level;
mod message;
mod metadata;
mod pattern;
mod record;
mod relevance;
mod scan;
mod search;
mod signal;
mod store;
mod structured;
mod template;
mod timestamp;
mod trace;
mod unknown;
mod vocabulary;
mod wrapped;
mod writers;

pub use self::assignment::Partitions;
pub use self::author::Author;
pub use self::clients::Client;
pub use self::clients::ClientLibrary;
pub use self::decode::{Decoder, Ending, archive_limit, undecoded_line};
pub(crate) use self::dump::{DUMP_HEADER, is_dumped};
pub use self::errors::{KafkaError, errors_named_in, kafka_errors};
pub use self::event::{Event, Field, client_of};
pub use self::fault::Fault;
pub(crate) use self::level::Level;
pub use self::pattern::{Pattern, Program};
pub use self::scan::LINE_BYTES_MAX;
pub use self::scan::Scanner;
pub use self::search::OFFSET_KEEPERS;
pub use self::signal::{Kind, Signal};
pub use self::store::GROUPS_MAX;
pub use self::store::Store;
pub(crate) use self::template::{VALUE_BYTES_MAX, token};
pub use self::timestamp::DAY_MS;
pub use self::timestamp::Timestamp;
pub(crate) use self::timestamp::month;
pub use self::unknown::Tally;
pub use self::vocabulary::{patterns, texts_of};
pub use super::settings::{Setting, Settings};

/// Whether the first megabyte of a text has a known log message or a group setting.
#[must_use]
pub fn is_diagnosable(text: &str) -> bool {
    let (mut scanner, mut store) = (Scanner::new(0), Store::default());
    let start = text.as_bytes().chunks(1 << 20).next();
    scanner.push(start.unwrap_or_default(), &mut store);
    let counts = scanner.finish(&mut store);
    // The admin tools print their own warnings among their tables.
    let is_unknown = store.events().all(|(event, _)| event.pattern.program == Program::Other);
    let has_settings = || super::settings::read(text, "", false).is_recognized();
    counts.settings > 0
        || (counts.events > 0 && !(is_unknown && crate::tables::is_table(text)))
        || has_settings()
}
