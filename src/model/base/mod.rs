//! Building blocks with no knowledge of consumer groups: virtual time, hashes, limits, JSON positions, messages.

pub mod cast;
pub mod collect;
pub mod duration;
pub mod error;
pub mod hash;
pub mod json;
pub mod limits;
#[doc(hidden)]
pub mod lookup;
pub mod markdown;
pub mod messages;
pub mod names;
#[doc(hidden)]
pub mod pseudonyms;
#[doc(hidden)]
pub mod re2;
pub(crate) mod restore;
pub mod time;
#[doc(hidden)]
pub mod undo;
