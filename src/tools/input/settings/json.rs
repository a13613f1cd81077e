//! Rewrites what JSON files have and a YAML parser rejects.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::{Captures, Regex};

/// The text without the comments that .NET and editors allow, and with each escaped surrogate pair as
/// its character. Every line keeps its number.
pub(super) fn as_yaml(text: &str) -> Cow<'_, str> {
    static STRING_OR_COMMENT: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(r#""(?:[^"\\\n]|\\.)*"|'[^'"\n]*'|://|//.*|/\*(?s:.*?)\*/"#).ok()
    });
    let rewritten = |found: &Captures<'_>| {
        let part = found.get_match().as_str();
        match part.starts_with('/') {
            false if part.contains("\\u") => serde_json::from_str::<String>(part).map_or_else(
                |_| part.to_owned(),
                |string| serde_json::Value::from(string).to_string(),
            ),
            false => part.to_owned(),
            true => format!("{} ", "\n".repeat(part.matches('\n').count())),
        }
    };
    STRING_OR_COMMENT.as_ref().map_or(text.into(), |parts| parts.replace_all(text, rewritten))
}

/// Whether the text opens an object or an array, after any comments.
pub(super) fn is_json(text: &str) -> bool {
    let mut rest = text.trim_start();
    loop {
        let after = match rest.split_at_checked(2) {
            Some(("/*", comment)) => comment.split_once("*/"),
            _ if super::text::is_comment(rest) => rest.split_once('\n'),
            _ => return rest.starts_with(['{', '[']),
        };
        rest = after.unwrap_or_default().1.trim_start();
    }
}
