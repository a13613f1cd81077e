//! The workspace's directories and crate selections.
//!
//! Cargo unifies features across the crates of one call and recompiles a dependency whose features
//! change. Every check on the host therefore uses one of the two selections below.

use std::{
    env,
    path::{Path, PathBuf},
};

/// The product's crates, for the host.
pub const NATIVE: &[&str] = &["--workspace", "--exclude=xtask"];

/// This crate, selected as the `cargo xtask` alias selects it.
pub const XTASK: &[&str] = &["--package=xtask"];

/// The target triple of the page and the package.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The root of the checkout. It is read at run time, so that checkouts can share a target directory.
pub fn root() -> PathBuf {
    let xtask = env::var_os("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
    let xtask = Path::new(&xtask);
    xtask.parent().unwrap_or(xtask).to_owned()
}

/// Cargo's target directory.
pub fn target_dir() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or("target".into()))
}
