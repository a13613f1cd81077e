//! What the page shows of a simulation, as data.

pub mod activity;
pub mod compose;
pub mod inspect;
