//! Removes the shell's prompts around JSON that was copied from a terminal.

use serde::de::IgnoredAny;

use crate::tables::is_prompt;

/// How many lines above or below the JSON are searched for a prompt.
const LINES_MAX: usize = 8;

/// The JSON object at its own line numbers, or `None` if there is none or it has no prompt around it.
pub(crate) fn without_prompts(text: &str) -> Option<String> {
    let lines = text.lines().take(LINES_MAX).position(starts_object)?;
    let start = text.split_inclusive('\n').take(lines).map(str::len).sum();
    let (above, rest) = text.split_at_checked(start)?;
    let json = before_prompt(rest);
    let is_pasted = has_prompt(above) || above.trim().is_empty() && json.is_some();
    is_pasted.then(|| "\n".repeat(lines) + json.unwrap_or(rest))
}

/// kaas' files have no final line feed, so the next prompt follows on the same line.
fn before_prompt(text: &str) -> Option<&str> {
    if text.trim_end().ends_with('}') {
        return None;
    }
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
    values.next()?.ok()?;
    let (json, below) = text.split_at_checked(values.byte_offset())?;
    (has_prompt(below) && !below.lines().any(starts_object)).then_some(json)
}

fn starts_object(line: &str) -> bool {
    let rest = line.strip_prefix('{').map(str::trim);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('"'))
}

fn has_prompt(text: &str) -> bool {
    let mut lines = text.lines().take(LINES_MAX);
    // cmd.exe puts no blank between its prompt and the command.
    lines.any(|line| !line.contains("\":") && (is_prompt(line) || line.contains(">kubectl ")))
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
                        without_prompts(&format!("{above}{json}{below}")),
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
            assert_eq!(without_prompts(text), None, "{text}");
        }
    }
}
