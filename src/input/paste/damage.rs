//! Tells JSON that a person or a terminal has damaged from JSON that is damaged on the volume.

use serde::de::IgnoredAny;

/// What people write in place of a part.
const ELLIPSES: [&str; 5] = ["...", "…", "<snip>", "[snip]", "[truncated]"];

fn is_json(text: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(text).is_ok()
}

/// Whether an ellipsis stands outside its strings.
pub(crate) fn is_shortened(text: &str) -> bool {
    let plain = text.replace("\\\\", "").replace("\\\"", "");
    let mut outside = plain.split('"').step_by(2);
    outside.any(|part| ELLIPSES.iter().any(|mark| part.contains(mark)))
}

/// Whether it is invalid only because of its line ends.
pub(crate) fn is_wrapped(text: &str) -> bool {
    !is_json(text) && is_json(&text.replace(['\r', '\n'], ""))
}
