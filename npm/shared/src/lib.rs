//! What both Wasm modules of the package contain: conversions, errors, messages and the allocator.

pub mod convert;
pub mod error;
pub mod events;
pub mod files;
pub mod memory;
pub mod messages;
mod text;
