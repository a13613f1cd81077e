//! Wrappers for browser APIs.

pub mod address;
pub mod browser;
pub mod dom;
