//! A report for an issue, a wiki or a chat: what happened, who moved, and the way back to the page.

use orrery::kaas::movement::Move;

use crate::app::messages::{keys, say, t, tell};
use crate::app::model::{self, Model};
use crate::app::names;

/// The steps up to the present one, the moves of the last, and a link if there is one.
pub fn report(model: &Model, link: Option<(&str, String)>) -> String {
    let mut out = format!("## {}\n\n", plain(&model.title));
    let steps: Vec<String> = model
        .steps()
        .iter()
        .take(model.cursor())
        .enumerate()
        .map(|(at, step)| {
            let moved = match model.moved_in(at) {
                0 => String::new(),
                moved => format!(
                    " ({})",
                    say(keys::MOVES).count("count", moved as u64).text()
                ),
            };
            let text = model::sentence(&step.edit).text();
            format!("{}. {}{moved}\n", at + 1, plain(&text))
        })
        .collect();
    let hidden = steps.len().saturating_sub(STEPS_MAX);
    out.extend(steps.into_iter().skip(hidden));
    if let Some((_, _, moves)) = model
        .moves()
        .pop()
        .filter(|(step, ..)| *step == model.cursor())
    {
        out.push_str(&table(&moves));
    }
    if let Some((page, link)) = link {
        out.push_str(&format!("\n[{}]({page}#{link})\n", t(keys::OPEN_IN_ORRERY)));
    }
    out
}

fn table(moves: &[Move]) -> String {
    let heads = [
        keys::COLUMN_GROUP,
        keys::COLUMN_FROM,
        keys::COLUMN_TO,
        keys::COLUMN_WHY,
    ];
    let mut out = format!("\n| {} |\n|---|---|---|---|\n", heads.map(t).join(" | "));
    let broker = |id: Option<&str>| id.map_or_else(|| t(keys::NOBODY), plain);
    for moved in moves.iter().take(MOVES_MAX) {
        let [from, to] = [&moved.from, &moved.to].map(|id| broker(id.as_deref()));
        let (group, why) = (plain(&moved.group_id), plain(&tell(&moved.reason)));
        out.push_str(&format!("| {group} | {from} | {to} | {why} |\n"));
    }
    if let Some(more) = moves.len().checked_sub(MOVES_MAX).filter(|more| *more > 0) {
        let text = say(keys::AND_MORE).count("count", more as u64).text();
        out.push_str(&format!("| {text} | | | |\n"));
    }
    out
}

/// A text that stands in Markdown as it is: no markup, no mention, no line of its own.
fn plain(text: &str) -> String {
    let mut out = String::new();
    for c in names::shown(text).chars() {
        match c {
            '@' => out.push_str("&#64;"),
            '<' => out.push_str("&lt;"),
            '&' => out.push_str("&amp;"),
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' | '#' | '!' => {
                out.push('\\');
                out.push(c);
            }
            _ => out.push(c),
        }
    }
    out
}

/// Steps listed, the last ones.
const STEPS_MAX: usize = 30;
/// Moves listed.
const MOVES_MAX: usize = 50;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_report_has_steps_moves_and_a_link() {
        let text = report(
            &Model::demo(),
            Some(("https://example.org/", "1=AA".to_owned())),
        );
        assert!(
            text.starts_with("## Rolling restart: one dead, one draining\n\n1. 33 groups join\n"),
            "{text}"
        );
        assert!(
            text.contains("| risk.limits | kaas-1 | kaas-2 | "),
            "{text}"
        );
        assert!(text.ends_with("(https://example.org/#1=AA)\n"), "{text}");
    }

    #[test]
    fn names_are_no_markup() {
        let text = plain("<b>@all</b>|`x`\n[a](b)");
        assert_eq!(text, "&lt;b>&#64;all&lt;/b>\\|\\`x\\`⟨U+000A⟩\\[a\\](b)");
    }
}
