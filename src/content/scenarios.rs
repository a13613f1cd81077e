//! The scenario files that claims cite and that the page offers as examples.
//!
//! `examples/` has them. Each is a copy of a test or a vector, and `cargo xtask bless` keeps it equal.

use std::sync::LazyLock;

use super::unpacked;

/// Returns the text of a bundled scenario, given its path below `examples/` without `.json`.
#[must_use]
pub fn bundled_scenario(path: &str) -> Option<&'static str> {
    static FILES: LazyLock<Vec<(String, String)>> = LazyLock::new(|| {
        unpacked(include_bytes!(concat!(
            env!("OUT_DIR"),
            "/examples.deflate"
        )))
    });
    let (_, text) = FILES.iter().find(|(name, _)| name == path)?;
    Some(text)
}
