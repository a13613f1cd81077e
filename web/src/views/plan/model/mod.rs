//! View data of the Compare view.

pub mod comparison;
pub mod plan;
