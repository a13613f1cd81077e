//! The scenario files that claims cite and that the page offers as examples.
//!
//! Each is a test or a vector that `examples.txt` lists.

use std::sync::LazyLock;

use super::unpacked;

/// Returns the text of a bundled scenario, given its path below `tests/` without `.json`.
#[must_use]
pub fn bundled_scenario(path: &str) -> Option<&'static str> {
    static FILES: LazyLock<Vec<(String, String)>> =
        LazyLock::new(|| unpacked(include_bytes!(concat!(env!("OUT_DIR"), "/examples.deflate"))));
    let (_, text) = FILES.iter().find(|(name, _)| name == path)?;
    Some(text)
}
