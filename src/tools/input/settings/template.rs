//! Makes Helm templates and Maven's filtered resources valid YAML, with the same lines.

/// Stands for what a template inserts. Like any value with `$`, it counts as a placeholder.
const INSERTED: &str = "$TEMPLATE";

/// The text without `{{ … }}` and `@…@`, and the index of the first line that inserts whole keys.
pub(super) fn without_actions(text: &str) -> (String, Option<usize>) {
    let (mut plain, mut include) = (String::with_capacity(text.len()), None);
    let mut is_inside = false;
    for (index, line) in text.lines().enumerate() {
        let (mut kept, mut rest, had_action) =
            (String::new(), line, is_inside || line.contains("{{"));
        loop {
            let mark = if is_inside { "}}" } else { "{{" };
            let (before, after) =
                rest.split_once(mark).map_or((rest, None), |(before, after)| (before, Some(after)));
            if !is_inside {
                kept.push_str(before);
            } else if !kept.trim().is_empty() && !before.contains("indent") && !is_control(before) {
                kept.push_str(INSERTED);
            } else if ["include", "toYaml", "tpl", "range"].iter().any(|word| before.contains(word))
            {
                include.get_or_insert(index);
            }
            let Some(after) = after else { break };
            (rest, is_inside) = (after, !is_inside);
        }
        if had_action && kept.trim_start().starts_with(':') {
            kept.clear();
        }
        match kept.split_once(": @") {
            Some((key, _)) if kept.trim_end().ends_with('@') => plain.extend([key, ": ", INSERTED]),
            _ => plain.push_str(&kept),
        }
        plain.push('\n');
    }
    (plain, include)
}

fn is_control(action: &str) -> bool {
    let word = action.split(['-', ' ']).find(|word| !word.is_empty());
    matches!(word, Some("if" | "else" | "end" | "with" | "range" | "/*"))
}
