//! The part of a file that a finding is about.
//!
//! kaas writes each file as one line. An excerpt is therefore the enclosing JSON entry: a window
//! around the position would show the entries of other groups.

use orrery_model::base::json::Pos;
use orrery_model::base::messages::needs_escaping;
use serde::de::IgnoredAny;
use serde_json::Deserializer;
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::names;

#[derive(Debug, PartialEq, Eq)]
pub struct Excerpt {
    before: String,
    marked: String,
    after: String,
}

impl Excerpt {
    /// Cuts out the entry that begins at `start`, or else the file, and marks the value at `mark`.
    pub fn new(text: &str, start: Option<Pos>, mark: Option<Pos>) -> Self {
        let Some(mark) = mark.map(|mark| offset(text, mark)) else {
            return Self {
                before: head(text, PLAIN_MAX),
                marked: String::new(),
                after: String::new(),
            };
        };
        let start = start.map_or(0, |start| offset(text, start)).min(mark);
        // Where the text is not valid JSON, the context is all that there is to show.
        let (start, end) = entry_end(text, start).map_or((0, text.len()), |end| (start, end));
        let mark_end = value_end(text, mark).unwrap_or_else(|| text.ceil_char_boundary(mark + 1));
        Self {
            before: tail(&text[start..mark], CONTEXT_MAX),
            marked: head(&text[mark..mark_end], CONTEXT_MAX),
            after: head(&text[mark_end..end.max(mark_end)], CONTEXT_MAX),
        }
    }

    pub fn figure(self, caption: &str) -> Html {
        html! {
            <figure class="diagnose-excerpt">
                <figcaption class="hint">{ names::shown(caption) }</figcaption>
                if self.before.is_empty() && self.marked.is_empty() {
                    <p>{ t(keys::DIAGNOSE_EMPTY_FILE) }</p>
                } else {
                    <pre>{ self.before }if !self.marked.is_empty() { <mark>{ self.marked }</mark> }{ self.after }</pre>
                }
            </figure>
        }
    }
}

/// The byte offset of a position, whose column counts characters.
fn offset(text: &str, position: Pos) -> usize {
    let line: usize = text
        .split_inclusive('\n')
        .take(position.line.saturating_sub(1) as usize)
        .map(str::len)
        .sum();
    let mut rest = text[line..].chars();
    if let Some(skipped) = position.column.checked_sub(2) {
        rest.nth(skipped as usize);
    }
    text.len() - rest.as_str().len()
}

/// The end of the value at `start`, or of the member if that value is a key.
fn entry_end(text: &str, start: usize) -> Option<usize> {
    let end = value_end(text, start)?;
    match text[end..].trim_start().strip_prefix(':') {
        Some(value) => value_end(text, text.len() - value.len()),
        None => Some(end),
    }
}

fn value_end(text: &str, start: usize) -> Option<usize> {
    let mut values = Deserializer::from_str(&text[start..]).into_iter::<IgnoredAny>();
    values.next()?.ok()?;
    Some(start + values.byte_offset())
}

fn head(text: &str, bytes: usize) -> String {
    let end = text.floor_char_boundary(bytes);
    printable(&text[..end]) + if end < text.len() { "…" } else { "" }
}

fn tail(text: &str, bytes: usize) -> String {
    let start = text.ceil_char_boundary(text.len().saturating_sub(bytes));
    [if start > 0 { "…" } else { "" }, &printable(&text[start..])].concat()
}

fn printable(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        match needs_escaping(c) && !matches!(c, '\n' | '\r' | '\t') {
            true => out.push_str(&names::visible(&c.to_string())),
            false => out.push(c),
        }
    }
    out
}

/// Bytes of the marked value, and on each side of it.
const CONTEXT_MAX: usize = 200;
/// Bytes of a file without a mark.
const PLAIN_MAX: usize = 1_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::examples::sample_volume;
    use crate::app::progress::block_on;

    fn excerpt(text: &str, start: (u32, u32), mark: (u32, u32)) -> String {
        let [start, mark] = [start, mark].map(|(line, column)| Some(Pos { line, column }));
        let Excerpt { before, marked, after } = Excerpt::new(text, start, mark);
        format!("{before}«{marked}»{after}")
    }

    #[test]
    fn cuts_out_the_entry_and_marks_the_value() {
        assert_eq!(excerpt(r#"[{"é":1},{"b":[2]},3]"#, (1, 10), (1, 15)), r#"{"b":«[2]»}"#);
        assert_eq!(excerpt("{\n\"a\": 1,\n\"b\": 2}", (2, 1), (2, 1)), r#"«"a"»: 1"#);
    }

    #[test]
    fn shows_context_in_invalid_json() {
        assert_eq!(excerpt("{\u{202e}x}", (1, 3), (1, 3)), "{⟨U+202E⟩«x»}");
        assert_eq!(excerpt("{\"a\"", (9, 9), (9, 9)), "{\"a\"«»");
        let context = "é".repeat(CONTEXT_MAX / 2);
        assert_eq!(
            excerpt(&"é".repeat(1000), (1, 1), (1, 500)),
            format!("…{context}«é»{context}…")
        );
    }

    #[test]
    fn a_finding_about_a_pin_shows_only_its_own_group() {
        let document = block_on(sample_volume).unwrap().document;
        let volume = document.volume().unwrap();
        let mut checked = Vec::new();
        for finding in &volume.diagnosis.findings {
            if let [group] = finding.groups.as_slice()
                && finding.path.as_ref().is_some_and(|path| path.starts_with("$.consumerGroups["))
            {
                let excerpt = Excerpt::new(
                    volume.text(&finding.file).unwrap(),
                    finding.excerpt_start(),
                    finding.at,
                );
                let entry: serde_json::Value =
                    serde_json::from_str(&[excerpt.before, excerpt.marked, excerpt.after].concat())
                        .unwrap();
                assert_eq!(entry["groupId"], **group);
                checked.push(group.as_str());
            }
        }
        assert!(checked.contains(&"roaster-ctl"));
    }
}
