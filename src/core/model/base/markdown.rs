//! Writes [blocks](Block) as Markdown, in which users' text stays text.

use std::iter::once;

use super::doc::Block;
use super::names::{keeping_joiners, with_escapes};

const TEXT_CHARS_MAX: usize = 2_000;
const NAMES_PER_ROW: usize = 6;

/// The whole text. A title is a heading of this level.
pub fn text(blocks: impl IntoIterator<Item = Block>, level: usize) -> String {
    pieces(blocks.into_iter(), level).collect()
}

/// Like [`text`], in pieces, because a long table may not fit into memory.
pub fn pieces(blocks: impl Iterator<Item = Block>, level: usize) -> impl Iterator<Item = String> {
    let shown = blocks.filter(|block| !matches!(block, Block::Gap | Block::Withheld { .. }));
    shown.enumerate().flat_map(move |(index, block)| {
        let gap = (index > 0).then(String::new);
        gap.into_iter().chain(lines(block, level)).map(|line| line + "\n")
    })
}

fn lines(block: Block, level: usize) -> Box<dyn Iterator<Item = String>> {
    let heading = |level, text: &str| vec![format!("{} {}", "#".repeat(level), inline(text))];
    let lines = match block {
        Block::Title { text, .. } => heading(level, &text),
        Block::Heading { text, .. } => heading(level + 1, &text),
        Block::Line { text, .. } => vec![paragraph(&text, false)],
        Block::Prose { text, .. } => vec![paragraph(&text, true)],
        Block::Items { texts, numbered } => {
            return Box::new(texts.iter().zip(1_usize..).map(
                move |(text, number)| match numbered {
                    true => format!("{number}. {}", paragraph(&text, false)),
                    false => format!("- {}", paragraph(&text, false)),
                },
            ));
        }
        Block::Step { number, text, note, groups, command, marks_code } => {
            let marker = number.map(|number| format!("{number}. ")).unwrap_or_default();
            let mut rest = Vec::from_iter(
                groups.chunks(NAMES_PER_ROW).map(|names| paragraph(&names.join(", "), false)),
            );
            rest.iter_mut().rev().skip(1).for_each(|row| row.push(','));
            rest.extend(note.map(|note| paragraph(&note, marks_code)));
            rest.extend(command.iter().flat_map(|command| fenced(command.lines())));
            let indent = " ".repeat(marker.len());
            let rest = rest.iter().map(|line| format!("{indent}{line}"));
            once(marker + &paragraph(&text, marks_code)).chain(rest).collect()
        }
        Block::Facts { rows } => Vec::from_iter(rows.iter().map(|row| {
            let texts = Vec::from_iter(row.texts.iter().map(|text| inline(text)));
            format!("- **{}**: {}", inline(&row.label), texts.join(" "))
        })),
        Block::Table { columns, rows } => {
            let names = columns.iter().map(|name| name.strip_prefix('>').unwrap_or(name));
            let rules =
                columns.iter().map(|name| if name.starts_with('>') { "---:|" } else { "---|" });
            let head = [row(names), format!("|{}", String::from_iter(rules))];
            return Box::new(
                head.into_iter()
                    .chain(rows.iter().map(|cells| row(cells.iter().map(String::as_str)))),
            );
        }
        Block::Commands { lines } => fenced(lines.iter().map(String::as_str)),
        Block::Code { label, lines } => {
            let lines = lines.iter().map(|line| format!("    {}", with_escapes(line)));
            [format!("**{}**", inline(&label)), String::new()].into_iter().chain(lines).collect()
        }
        Block::Image { text, path } => vec![format!("![{}]({path})", inline(&text))],
        Block::Link { text, url } => vec![format!("[{}](<{url}>)", inline(&text))],
        Block::Gap | Block::Withheld { .. } => Vec::new(),
    };
    Box::new(lines.into_iter())
}

fn row<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    format!("| {} |", Vec::from_iter(cells.map(inline)).join(" | "))
}

/// Inside a line, backticks cannot end the block.
fn fenced<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<String> {
    let all = once("```sh").chain(lines).chain(["```"]);
    all.map(|line| with_escapes(line).into_owned()).collect()
}

fn inline(text: &str) -> String {
    let text = keeping_joiners(text, with_escapes);
    match text.char_indices().nth(TEXT_CHARS_MAX) {
        Some((end, _)) => escape_markup(text.get(..end).unwrap_or_default()) + "…",
        None => escape_markup(&text),
    }
}

/// Also escapes what would start a list, a quote, a rule or a code block.
///
/// A backtick in a name can only shift the code spans, and their content is never markup.
fn paragraph(text: &str, marks_code: bool) -> String {
    let has_code =
        marks_code && text.matches('`').count().is_multiple_of(2) && !text.contains("``");
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => inline(part),
        _ => format!("`{}`", with_escapes(part)),
    };
    let mut text =
        if has_code { text.split('`').enumerate().map(part).collect() } else { inline(text) };
    let rest = text.trim_start_matches(|ch: char| ch.is_ascii_digit());
    let digits = text.len() - rest.len();
    match (digits, rest.as_bytes()) {
        (0, [b' ', ..]) => text.replace_range(..1, "&#32;"),
        (0, [b'-' | b'+' | b'=' | b'>', ..]) | (1.., [b'.' | b')'] | [b'.' | b')', b' ', ..]) => {
            text.insert(digits, '\\')
        }
        _ => {}
    }
    text
}

/// Escapes markup and mentions in a text that has no control characters.
///
/// HTML becomes character references, because only CommonMark promises that a backslash escapes it.
fn escape_markup(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '@' => out.push_str("&#64;"),
            '<' => out.push_str("&lt;"),
            '&' => out.push_str("&amp;"),
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' | '#' | '!' | '$' => {
                out.extend(['\\', c])
            }
            _ => out.push(c),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_not_markup() {
        let line = |own: &str| text([Block::line(own.to_owned(), None)], 1);
        assert_eq!(
            line("<b>@all</b>|`x`\n[a](b)"),
            "&lt;b>&#64;all&lt;/b>\\|\\`x\\`\\\\u{a}\\[a\\](b)\n"
        );
        assert_eq!(
            ["- a", "1. a", "1.5 s", "    a"].map(line),
            ["\\- a\n", "1\\. a\n", "1.5 s\n", "&#32;   a\n"]
        );
    }

    #[test]
    fn only_paired_backticks_mark_code() {
        let prose = |own: &str| text([Block::Prose { text: own.to_owned(), tone: None }], 1);
        assert_eq!(
            ["set `a_b` for c_d", "`a` <b> `"].map(prose),
            ["set `a_b` for c\\_d\n", "\\`a\\` &lt;b> \\`\n"]
        );
    }
}
