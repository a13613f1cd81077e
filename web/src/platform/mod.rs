//! Browser APIs: storage, the address, the clipboard, files and the canvas.

pub mod archive;
pub mod browser;
pub mod paint;
pub mod reading;
