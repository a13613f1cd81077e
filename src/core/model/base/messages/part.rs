//! The parts of a message that tells the reader what to do.
//!
//! Such a message has no value. Its parts are Fluent attributes, and its text is all of them in the order of the file:
//!
//! ```ftl
//! step-delete-pod =
//!     .warning = Do not use --force.
//!     .action = Delete the pod of { $broker }.
//! ```

use super::Locale;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Part {
    /// The heading of the step that this one can replace. It is not in the text.
    Either,
    /// The heading of an alternative.
    Or,
    /// When to skip the step.
    Condition,
    /// What to know before it. It must not refer to the action as "it" or "that".
    Warning,
    /// One sentence that is understood alone. A message without parts is only this.
    Action,
    /// How to do it, and what follows from it.
    Note,
}

/// Gives each message that has parts a value which refers to them, so that other messages can refer to its whole text.
#[must_use]
pub fn with_whole_texts(source: &str, locale: Locale) -> String {
    let (space, full_stop) = match locale {
        Locale::English => (" ", "."),
        Locale::Chinese => ("", "。"),
    };
    let (mut lines, mut whole) = (source.lines(), String::with_capacity(source.len()));
    while let Some(line) = lines.next() {
        whole += line;
        if let Some(id) = line.strip_suffix(" =").filter(|id| !id.starts_with([' ', '#'])) {
            let own = lines.clone().take_while(|line| line.starts_with([' ', '}']));
            let parts =
                own.filter_map(|line| Some(line.strip_prefix("    .")?.split_once(" =")?.0));
            let references = parts.filter(|part| *part != "either").map(|part| {
                format!("{{ {id}.{part} }}{}", if part == "or" { full_stop } else { "" })
            });
            whole += &Vec::from_iter(references).join(space);
        }
        whole.push('\n');
    }
    whole
}
