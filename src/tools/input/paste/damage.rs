//! Tells JSON that a person or a terminal has damaged from JSON that is damaged on the volume.

use serde::de::IgnoredAny;

/// What people write in place of a part.
const ELLIPSES: [&str; 5] = ["...", "…", "<snip>", "[snip]", "[truncated]"];
/// The words of a note such as `/* 40 more */` or `<omitted>`. Any other comment may be an edit of the file on the volume.
const OMISSIONS: [&str; 8] =
    ["elided", "etc", "more", "omitted", "redacted", "snip", "snipped", "truncated"];

fn is_json(text: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(text).is_ok()
}

/// Whether an ellipsis or a note of an omission stands outside its strings, an ellipsis is an item of a list, or an editor has
/// ended a cut string with a newline.
pub(crate) fn is_shortened(text: &str) -> bool {
    let plain = text.replace("\\\\", "").replace("\\\"", "");
    let parts = Vec::from_iter(plain.split('"'));
    let has_mark = |part: &&str| {
        let mut words = part.split(|ch: char| !ch.is_alphabetic());
        ELLIPSES.iter().any(|mark| part.contains(mark))
            || words.any(|word| OMISSIONS.iter().any(|own| own.eq_ignore_ascii_case(word)))
    };
    let is_item = |around: &[&str]| {
        matches!(around, [before, item, after] if ELLIPSES.contains(item)
            && before.trim_end().ends_with(['[', ','])
            && after.trim_start().starts_with([']', ',']))
    };
    let is_cut = parts.len().is_multiple_of(2)
        && text.ends_with('\n')
        && serde_json::from_str::<IgnoredAny>(text.trim_end()).is_err_and(|error| error.is_eof());
    is_cut || parts.iter().step_by(2).any(has_mark) || parts.windows(3).step_by(2).any(is_item)
}

/// Whether it is invalid only because of its line ends.
pub(crate) fn is_wrapped(text: &str) -> bool {
    !is_json(text) && is_json(&text.replace(['\r', '\n'], ""))
}
