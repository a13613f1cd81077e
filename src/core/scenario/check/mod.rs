//! The rules that depend on the head or on earlier steps: names, references, brokers, topics, times.
//!
//! The input is already [well-formed](super::syntax). Checks consult a step's source for the
//! positions of its values.

pub(crate) mod body;
mod commands;
mod context;
mod expectations;
mod head;
pub(crate) mod matchers;
mod messages;
mod placeholders;
pub(crate) mod problems;
mod requests;

pub(super) use commands::volume_path;
pub use context::Context;
pub(super) use head::head;
pub(super) use messages::{name_taken, other_flavor_command};
pub(crate) use placeholders::PLACEHOLDER_FIELDS;
pub(super) use placeholders::placeholders;

pub(crate) use super::syntax::kind_of;

/// Whether a path points outside `__cluster`.
fn escapes_volume(path: &str) -> bool {
    path.starts_with('/') || path.split('/').any(|part| part == "..")
}
