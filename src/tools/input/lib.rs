//! Reads user input: archives, text files, lists and volume snapshots, under one read policy.
//!
//! [`open()`] is the entry for bytes of any kind.
//!
//! It is given bytes: it opens no file, simulates nothing and draws no conclusion.

pub mod archive;
pub mod brokers;
mod compression;
pub mod copy;
pub mod detect;
mod encoding;
mod error;
pub mod list;
pub mod log;
mod open;
mod paste;
pub mod policy;
pub mod settings;
mod signature;
mod steps;
pub mod tables;
pub mod text;
pub mod volume;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_model::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

pub use self::error::InputError;
pub use self::open::open_unless_logs;
pub use self::open::{Opened, open, open_file, open_in_steps, open_stream};
pub use self::steps::Steps;
pub use self::text::{Repair, Text};
