//! Finds the JSON among a shell's prompts or the lines of a chat.

use serde::de::IgnoredAny;

use crate::detect::{Format, is_log};
use crate::tables::is_prompt;

/// How many lines above or below the JSON are searched for a prompt.
const PROMPT_LINES_MAX: usize = 8;
/// How many lines above it may be those of a chat.
const CHAT_LINES_MAX: usize = 100;

/// The JSON object at its own line numbers, or `None` if there is none or nothing around it can be left out.
///
/// Unless the text `was_wrapped`, only prompts and sentences count as its surroundings, because anything else may be damage.
pub(crate) fn document(text: &str, was_wrapped: bool) -> Option<String> {
    let lines = text.lines().take(CHAT_LINES_MAX).position(starts_object)?;
    let start = text.split_inclusive('\n').take(lines).map(str::len).sum();
    let (above, rest) = text.split_at_checked(start)?;
    let is_pasted = |other: &str| was_wrapped || has_sentence(other) || has_sentence(above);
    // Other JSON may be one line of a log, whose other lines must stay.
    let is_around = |other: &str| {
        has_prompt(other) || is_pasted(other) && is_chat(other) && Format::by_keys(rest).is_some()
    };
    let is_first = above.trim().is_empty();
    if is_first && rest.trim_end().ends_with('}') || !is_first && !is_around(above) {
        return None;
    }
    let json = match split_value(rest) {
        // The reader says where it is broken.
        None => (!is_first).then_some(rest)?,
        Some((json, below)) => {
            // kaas' files have no final line feed, so a prompt can follow on the same line. Anything else there is damage.
            let is_apart =
                has_prompt(below) || below.lines().next().is_none_or(|end| end.trim().is_empty());
            let is_last = below.trim().is_empty()
                || is_apart && is_around(below) && !below.lines().any(starts_object);
            is_last.then_some(json)?
        }
    };
    Some("\n".repeat(lines) + json)
}

/// The first JSON value, and the text after it.
fn split_value(text: &str) -> Option<(&str, &str)> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
    values.next()?.ok()?;
    text.split_at_checked(values.byte_offset())
}

fn starts_object(line: &str) -> bool {
    let rest = line.strip_prefix('{').map(str::trim);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('"'))
}

fn has_prompt(text: &str) -> bool {
    let mut lines = text.lines().take(PROMPT_LINES_MAX);
    // cmd.exe puts no blank between its prompt and the command.
    lines.any(|line| !line.contains("\":") && (is_prompt(line) || line.contains(">kubectl ")))
}

/// Whether the text is neither a log nor what a torn write leaves of JSON.
fn is_chat(text: &str) -> bool {
    let is_json =
        |line: &str| line.contains("\":") || line.trim_start().starts_with(['}', ']', '"']);
    let is_binary = |ch: char| ch.is_control() && !ch.is_whitespace();
    !text.contains(is_binary) && !text.lines().any(is_json) && !is_log(text)
}

/// Whether the text has a line of several words, or Chinese characters.
fn has_sentence(text: &str) -> bool {
    let is_word = |word: &&str| word.starts_with(char::is_alphabetic);
    text.lines().any(|line| line.split(' ').filter(is_word).nth(1).is_some())
        || text.contains(|ch| matches!(ch, '\u{4e00}'..='\u{9fff}'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removes_the_prompts_of_usual_shells() {
        for json in [r#"{"a":"} $ "}"#, "{\n  \"a\": 1\n}"] {
            for prompt in [
                "me@host:~$ ",
                "[me@host ~]# ",
                "PS C:\\> ",
                "C:\\>",
                "%\nme@mac ~ % ",
                "\n~/ops\n❯ ",
                "➜  ~ ",
            ] {
                let above = format!("{prompt}kubectl exec kaas-0 -- cat assignment.json\n");
                for (above, below) in [(&*above, prompt), ("", prompt), (&above, "")] {
                    let expected = "\n".repeat(above.lines().count()) + json;
                    assert_eq!(
                        document(&format!("{above}{json}{below}"), false),
                        Some(expected),
                        "{prompt}"
                    );
                }
            }
        }
    }

    #[test]
    fn keeps_other_text_and_a_second_object() {
        for text in [
            "{\"a\":1}",
            "{\"a\":1}]",
            "{\"a\":[{}host$ ",
            "{\"a\":1}$ cat b\n{\"a\":2}$ ",
            "com.acme.Job$\n{id}",
        ] {
            assert_eq!(document(text, false), None, "{text}");
        }
    }
}
