//! Names from user data: how they are shown and ordered, and which one a mistyped name means.

use std::borrow::Cow;

use crate::base::cast::u64_of;
use crate::base::messages::{Message, grouped, needs_escaping};
use crate::keys;

/// A message argument that asks "Did you mean …?", or is empty if no name is [`likely`].
pub fn hint<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Vec<Message> {
    let question = |name| Message::new(keys::NAME_HINT).with("name", name);
    Vec::from_iter(likely(name, known).map(question))
}

/// Joins the first `max` items with commas. An ellipsis stands for the others.
pub fn first_few(items: impl IntoIterator<Item = impl ToString>, max: usize) -> String {
    let mut items = items.into_iter();
    let mut shown = Vec::from_iter(items.by_ref().take(max).map(|item| item.to_string()));
    shown.extend(items.next().map(|_| "…".to_owned()));
    shown.join(", ")
}

/// Whether a file name without its extension is `name`, or that of a copy such as `name (1)` or
/// `Copy of Name`.
#[must_use]
pub fn is_file_name_of(stem: &str, name: &str) -> bool {
    let stem = stem.to_lowercase();
    stem.split_once(&name.to_lowercase()).is_some_and(|(before, after)| {
        let is_letter = |ch: char| ch.is_ascii_alphabetic();
        !before.ends_with(is_letter) && !after.starts_with(is_letter)
    })
}

/// The known name that `name` most likely stands for, if one is close.
///
/// Numbers are never corrected: `kaas-9` is another broker, not a misspelling of `kaas-0`.
#[must_use]
pub fn likely<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if name.len() > NAME_BYTES_MAX {
        return None;
    }
    let name = name.trim().to_lowercase();
    let (stem, number) = split_number(&name);
    let distances = known.into_iter().filter_map(|candidate| {
        let lower = candidate.to_lowercase();
        let (known_stem, known_number) = split_number(&lower);
        let distance = (number == known_number).then(|| strsim::osa_distance(stem, known_stem))?;
        let is_part =
            !number.is_empty() && (stem.ends_with(known_stem) || known_stem.ends_with(stem));
        (is_part || distance <= known_stem.len() / 3).then_some((distance, candidate))
    });
    distances.min().map(|(_, candidate)| candidate)
}

/// Splits a name before its trailing digits.
#[must_use]
pub fn split_number(name: &str) -> (&str, &str) {
    name.split_at(name.trim_end_matches(|ch: char| ch.is_ascii_digit()).len())
}

/// Bounds the quadratic cost of comparing names.
const NAME_BYTES_MAX: usize = 255;

/// A name for display: blank ends and control characters made visible, very long ones cut in the middle.
/// The length stands at the cut, so that a figure which cuts the name further still shows both of its ends.
#[must_use]
pub fn shown(name: &str) -> String {
    if name.is_empty() {
        return "\"\"".to_owned();
    }
    let visible = visible(name);
    if visible.chars().count() <= LONGEST {
        return visible.into_owned();
    }
    let chars: Vec<char> = visible.chars().collect();
    let (head, tail) = (LONGEST * 2 / 3, LONGEST / 3);
    let start: String = chars.iter().take(head).collect();
    let end: String = chars.iter().skip(chars.len() - tail).collect();
    format!("{start}…({} bytes in all)…{end}", grouped(u64_of(name.len())))
}

/// The whole name with blank ends and control characters made visible.
#[must_use]
pub fn visible(name: &str) -> Cow<'_, str> {
    let inner = name.trim_matches(' ');
    if inner.len() == name.len() && !name.chars().any(needs_escaping) {
        return Cow::Borrowed(name);
    }
    let start = name.len() - name.trim_start_matches(' ').len();
    let end = if inner.is_empty() { 0 } else { name.len() - name.trim_end_matches(' ').len() };
    let mut out = "␠".repeat(start);
    for c in inner.chars() {
        match needs_escaping(c) {
            true => out.push_str(&format!("⟨U+{:04X}⟩", u32::from(c))),
            false => out.push(c),
        }
    }
    out.push_str(&"␠".repeat(end));
    Cow::Owned(out)
}

/// A sort key that puts `app-2` before `app-10`.
#[must_use]
pub fn natural_key(name: &str) -> Vec<u8> {
    let mut key = Vec::with_capacity(name.len() + 4);
    let is_same_run = |one: &u8, next: &u8| one.is_ascii_digit() == next.is_ascii_digit();
    for run in name.as_bytes().chunk_by(is_same_run) {
        if run.first().is_some_and(u8::is_ascii_digit) {
            key.extend([b'0', u8::try_from(run.len()).unwrap_or(u8::MAX)]);
        }
        key.extend(run);
    }
    key
}

/// The text with each control and invisible mark written as `\u{…}`, as `--ignore` takes it.
#[must_use]
pub fn with_escapes(text: &str) -> Cow<'_, str> {
    let is_invisible = |ch| {
        needs_escaping(ch)
            || matches!(ch, '\u{ad}' | '\u{61c}' | '\u{180e}' | '\u{2060}'..='\u{206f}' | '\u{fff9}'..='\u{fffb}' | '\u{e0001}'..='\u{e007f}')
    };
    if !text.contains(is_invisible) {
        return Cow::Borrowed(text);
    }
    let mut out = String::new();
    for ch in text.chars() {
        match is_invisible(ch) {
            true => out.extend(ch.escape_unicode()),
            false => out.push(ch),
        }
    }
    Cow::Owned(out)
}

/// Applies `escape` to all but the joiners within emoji and in scripts such as Persian.
#[must_use]
pub fn keeping_joiners(text: &str, escape: fn(&str) -> Cow<'_, str>) -> String {
    let is_wide = |ch: char| !ch.is_ascii() && !needs_escaping(ch);
    let (mut out, mut start) = (String::new(), 0);
    for (at, joiner) in text.match_indices(['\u{200c}', '\u{200d}']) {
        let (before, after) = (text.get(start..at), text.get(at + joiner.len()..));
        if let Some((before, after)) = before.zip(after)
            && before.ends_with(is_wide)
            && after.starts_with(is_wide)
        {
            out.extend([&escape(before), joiner]);
            start = at + joiner.len();
        }
    }
    out + &escape(text.get(start..).unwrap_or_default())
}

/// The most characters of a name that [`shown`] keeps.
const LONGEST: usize = 96;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_in_names_sort_by_value() {
        let sorted = ["app", "app-2", "app-2-9", "app-2-10", "app-10", "app-a", "b1"];
        assert!(sorted.is_sorted_by_key(|name| natural_key(name)));
    }

    #[test]
    fn nothing_of_a_hostile_name_is_lost_or_reorders_its_surroundings() {
        let cases = [
            ("orders", "orders"),
            ("", "\"\""),
            ("   ", "␠␠␠"),
            (" a b ", "␠a b␠"),
            ("<img src=x onerror=alert(1)>", "<img src=x onerror=alert(1)>"),
            ("__proto__", "__proto__"),
            ("a\u{202e}b\nc", "a⟨U+202E⟩b⟨U+000A⟩c"),
            ("👩‍🚀", "👩⟨U+200D⟩🚀"),
        ];
        for (name, expected) in cases {
            assert_eq!(shown(name), expected);
        }
    }

    #[test]
    fn a_long_name_keeps_both_ends_and_says_its_length() {
        let name = format!("start{}end", "x".repeat(10_232));
        let shown = shown(&name);
        let parts = Vec::from_iter(shown.split('…').map(|part| part.trim_matches('x')));
        assert_eq!(parts, ["start", "(10,240 bytes in all)", "end"]);
        assert_eq!(shown.chars().filter(|c| *c == 'x').count(), LONGEST - 8);
    }
}
