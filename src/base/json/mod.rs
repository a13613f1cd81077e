//! JSON text with the place of every value.
//!
//! [`parse`] accepts and refuses exactly what `serde_json::from_str::<serde_json::Value>` does
//! (serde_json 1.0.154 without `arbitrary_precision`), because that is what kaas reads its files
//! with. In particular it refuses an empty text, a byte order mark, anything after the value,
//! raw control characters in strings, escapes of lone surrogates, more than 127 levels of arrays
//! and objects, and numbers beyond a 64-bit float (`1e400`).
//!
//! [`parse_skipping`] accepts and refuses what serde_json does when it only skips the text
//! (`serde::de::IgnoredAny`): numbers of any size, any `\u` escape and any depth pass. That is
//! what happens to fields a reader does not know. What cannot be held as a value becomes
//! [`Kind::Raw`]; readers of known fields refuse it.
//!
//! Places: lines count from 1 and end at LF; columns count characters from 1 and point at the
//! first character of the value, or at the first character that cannot be right. (serde_json
//! counts bytes, and reports the last character it had read, so its columns differ.)

pub(crate) mod de;
mod fields;
mod parser;
mod path;
mod value;
mod writer;

pub(crate) use fields::{Fields, integer, list, not_an_object, string, variant};
pub(crate) use parser::Members;
pub use parser::{parse, parse_skipping};
pub use path::{Path, Step};
pub use value::{Json, JsonError, Kind, Member, Pos};
pub use writer::quoted;
pub(crate) use writer::{digits, safe, safe_or_null, shortened};
