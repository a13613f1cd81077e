//! The frame around the views: header, menus, help and keyboard.

pub mod app;
pub mod header;
pub mod help;
pub mod keyboard;
pub mod matching;
pub mod more;
pub mod palette;
pub mod scenarios;
pub mod share;
