//! View data of the Stage and Run views.

pub mod density;
pub mod due;
pub mod news;
pub mod plot;
pub mod requests;
pub mod scene;
pub mod story;
pub mod timeline;
