//! Browser APIs: storage, the address, the clipboard, files and the canvas.

pub mod archive;
pub mod browser;
mod budget;
pub mod paint;
pub mod reading;
