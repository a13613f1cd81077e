//! What the Rust tests of all crates share: the data in `tests/`, golden files, seeds and the tally of a judge's rules.
#![allow(clippy::disallowed_methods, reason = "tests read files and the environment")]

mod files;
pub mod random;
mod reference;
mod tally;

pub use files::*;
pub use reference::generated_page;
pub use tally::Tally;
