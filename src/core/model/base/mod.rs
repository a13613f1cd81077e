//! Building blocks with no knowledge of consumer groups: virtual time, hashes, limits, JSON positions, messages.

pub mod cast;
pub mod collect;
pub mod doc;
pub mod duration;
pub mod error;
pub mod hash;
pub mod json;
pub mod limits;
pub mod list;
pub mod lookup;
pub mod markdown;
pub mod messages;
pub mod names;
pub mod pseudonyms;
pub mod re2;
pub(crate) mod restore;
pub mod sort;
pub mod time;
pub mod undo;
