//! The Stage and Run views.

pub mod card;
pub mod chip;
pub mod dense;
pub mod editors;
pub mod flights;
pub mod health;
pub mod inspector;
pub mod model;
pub mod requests;
pub mod selection;
pub mod send;
pub mod several;
pub mod stage;
pub mod story;
pub mod table;
pub mod timeline;
pub mod trails;
