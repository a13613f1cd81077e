//! Exports of the current document.

pub mod csv;
