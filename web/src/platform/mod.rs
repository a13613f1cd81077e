//! Wrappers for browser APIs.

pub mod address;
pub mod browser;
pub mod clicks;
pub mod database;
pub mod dom;
pub mod files;
pub mod http;
pub mod raster;
