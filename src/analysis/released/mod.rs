//! Conversions between the typed facts and the released types, which cannot grow.

pub(crate) mod moves;
