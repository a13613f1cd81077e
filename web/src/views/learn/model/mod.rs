//! View data of the lessons.

pub mod lessons;
