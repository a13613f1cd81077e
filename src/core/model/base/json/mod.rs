//! A JSON reader that keeps the position of every value.
//!
//! serde_json cannot replace it: findings and validation errors need the line and column of values
//! that parsed successfully, duplicate keys must be reported, and rewritten files must keep the exact
//! text of their numbers.
//!
//! [`parse`] accepts exactly what `serde_json::from_str::<Value>` accepts (1.0.154, without
//! `arbitrary_precision`), because kaas reads its files that way. It rejects empty text, a byte order
//! mark, trailing characters, raw control characters in strings, escaped lone surrogates, more than
//! 127 levels of nesting, and numbers beyond `f64`.
//!
//! [`parse_skipping`] accepts what serde_json accepts in a field that it ignores: numbers of any size,
//! any `\u` escape and any depth. Such values become [`Kind::Raw`], which readers of known fields
//! reject.
//!
//! Both stop at a [limit](super::limits) on the number of values, which bounds memory.
//!
//! Lines and columns count from 1, and lines end at LF. A column counts characters and points at the
//! start of the value or at the first invalid character. serde_json's columns differ: it counts bytes
//! and reports the last one read.

pub mod de;
mod fields;
mod parser;
mod path;
mod value;
mod writer;

pub use de::{Entries, Node};
pub(crate) use fields::{Fields, integer, not_an_object, variant};
pub use fields::{list, string};
pub(crate) use parser::rows::{RowReader, RowSink, Scalar};
pub use parser::{parse, parse_skipping};
pub use path::{Path, Step};
pub use value::{Json, JsonError, Kind, Member, Pos};
pub(crate) use writer::digits;
pub use writer::quoted;
pub use writer::{safe, safe_or_null, shortened};
