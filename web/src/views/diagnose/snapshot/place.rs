//! A file's text at one place: the lines around it, and what the place holds.

use orrery::base::json::Pos;
use orrery::base::messages::needs_escaping;

/// A line, or the part of a long one that matters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// Its number, from 1.
    pub number: usize,
    /// Text up to the place; all of it in the lines around.
    pub before: String,
    /// The value at the place; empty in the lines around.
    pub value: String,
    /// Text after it.
    pub after: String,
}

/// The lines around a place; from the start of the text if there is none.
pub fn around(text: &str, at: Option<Pos>) -> Vec<Line> {
    let line = at.map_or(1, |at| at.line as usize).max(1);
    let first = line.saturating_sub(AROUND).max(1);
    let lines = text.split('\n').enumerate().skip(first - 1);
    lines
        .take(line - first + 1 + AROUND)
        .map(|(index, text)| {
            let number = index + 1;
            match at {
                Some(at) if number == line => here(number, text, at.column as usize),
                _ => Line {
                    number,
                    before: cut(text.chars(), WIDEST),
                    ..Line::default()
                },
            }
        })
        .collect()
}

fn here(number: usize, text: &str, column: usize) -> Line {
    let at = column.saturating_sub(1);
    let (before, rest): (Vec<char>, Vec<char>) = (
        text.chars().take(at).collect(),
        text.chars().skip(at).take(WIDEST * 2).collect(),
    );
    let skipped = before.len().saturating_sub(LEFT);
    let (value, after) = rest.split_at(extent(&rest).min(rest.len()));
    let dots = if skipped > 0 { "…" } else { "" };
    Line {
        number,
        before: format!("{dots}{}", cut(before.into_iter().skip(skipped), LEFT)),
        value: cut(value.iter().copied(), WIDEST),
        after: cut(after.iter().copied(), LEFT),
    }
}

/// How many signs the value at the start takes. Of one that is long, the first sign.
fn extent(signs: &[char]) -> usize {
    let mut depth = 0_usize;
    let mut in_string = false;
    let mut is_escaped = false;
    for (at, sign) in signs.iter().enumerate() {
        match sign {
            _ if is_escaped => is_escaped = false,
            '\\' if in_string => is_escaped = true,
            '"' => in_string = !in_string,
            _ if in_string => {}
            '[' | '{' => depth += 1,
            ']' | '}' if depth == 0 => return at.max(1),
            ']' | '}' => depth -= 1,
            ',' | ':' if depth == 0 => return at.max(1),
            _ => {}
        }
        if depth == 0 && !in_string && matches!(sign, '"' | ']' | '}') {
            return at + 1;
        }
    }
    if depth > 0 { 1 } else { signs.len() }
}

/// So many signs as text that changes nothing around it, and dots for the rest.
fn cut(signs: impl Iterator<Item = char>, most: usize) -> String {
    let mut out = String::new();
    for (at, sign) in signs.enumerate() {
        match sign {
            _ if at == most => {
                out.push('…');
                return out;
            }
            '\t' => out.push_str("  "),
            '\r' => {}
            sign if needs_escaping(sign) => out.push_str(&format!("⟨U+{:04X}⟩", u32::from(sign))),
            sign => out.push(sign),
        }
    }
    out
}

/// Lines shown before and after.
const AROUND: usize = 2;
/// Signs shown on each side of the value.
const LEFT: usize = 90;
const WIDEST: usize = 240;

#[cfg(test)]
mod tests {
    use super::*;

    fn line(number: usize, before: &str, value: &str, after: &str) -> Line {
        Line {
            number,
            before: before.to_owned(),
            value: value.to_owned(),
            after: after.to_owned(),
        }
    }

    #[test]
    fn the_value_stands_among_its_neighbours() {
        let text = "{\n  \"a\": 1,\n  \"b\": {\"c\": [1, 2]},\n  \"d\": \"x, y\"\n}";
        let at = |line, column| Some(Pos { line, column });
        assert_eq!(
            around(text, at(3, 8)),
            [
                line(1, "{", "", ""),
                line(2, "  \"a\": 1,", "", ""),
                line(3, "  \"b\": ", "{\"c\": [1, 2]}", ","),
                line(4, "  \"d\": \"x, y\"", "", ""),
                line(5, "}", "", ""),
            ]
        );
        assert_eq!(
            around(text, at(4, 8))[2],
            line(4, "  \"d\": ", "\"x, y\"", "")
        );
        assert_eq!(around(text, at(2, 8))[1], line(2, "  \"a\": ", "1", ","));
        assert_eq!(around("", None), [line(1, "", "", "")]);
    }

    #[test]
    fn a_long_line_is_cut_around_the_place_and_nothing_in_it_disturbs() {
        let text = format!("{}\u{202e}\"here\"{}", "é".repeat(500), "z".repeat(500));
        let lines = around(
            &text,
            Some(Pos {
                line: 1,
                column: 502,
            }),
        );
        let expected = line(
            1,
            &format!("…{}⟨U+202E⟩", "é".repeat(LEFT - 1)),
            "\"here\"",
            &format!("{}…", "z".repeat(LEFT)),
        );
        assert_eq!(lines, [expected]);
    }

    #[test]
    fn places_beyond_the_text_show_what_there_is() {
        let beyond = Some(Pos { line: 1, column: 9 });
        assert_eq!(around("{\"a\"", beyond), [line(1, "{\"a\"", "", "")]);
        assert_eq!(around("x", Some(Pos { line: 9, column: 1 })), []);
    }
}
