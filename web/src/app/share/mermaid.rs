//! A Mermaid sequence diagram of the actions, and of the groups that passed between brokers.

use std::collections::BTreeMap;

use orrery::session::ActionKind;

use super::journal::JournalEntry;
use crate::app::document::{Document, action_label};
use crate::app::messages::{keys, say, t};
use crate::app::names;

pub fn sequence(document: &Document, journal: &[JournalEntry]) -> String {
    let journal = &journal[journal.len().saturating_sub(ACTIONS_MAX)..];
    let mut brokers: Vec<&str> = document
        .primary()
        .scene()
        .brokers
        .iter()
        .map(|broker| &*broker.id)
        .collect();
    // Brokers that have since been removed.
    for id in journal
        .iter()
        .flat_map(|entry| &entry.moves)
        .filter_map(|moved| moved.from.as_deref())
    {
        if !brokers.contains(&id) {
            brokers.push(id);
        }
    }
    let mut out = format!(
        "sequenceDiagram\n  participant C as {}\n",
        t(keys::SHARE_CLIENTS)
    );
    for (index, id) in brokers.iter().enumerate() {
        out.push_str(&format!(
            "  participant B{index} as {}\n",
            escape(&names::shown(id))
        ));
    }
    let participant = |id: Option<&str>| match brokers.iter().position(|broker| Some(*broker) == id)
    {
        Some(index) => format!("B{index}"),
        None => "C".to_owned(),
    };
    for JournalEntry { action, moves } in journal.iter().filter(|entry| !entry.action.is_setup()) {
        let label = escape(&action_label(&action.kind));
        let receiver = action
            .steps
            .first()
            .and_then(|step| step.get("broker")?.as_str());
        out.push_str(&match action.kind {
            ActionKind::Request { .. } if receiver.is_some() => {
                format!("  C->>{}: {label}\n", participant(receiver))
            }
            _ => format!(
                "  Note over C,{}: {label}\n",
                participant(brokers.last().copied())
            ),
        });
        let mut counts = BTreeMap::<_, usize>::new();
        for moved in moves {
            *counts
                .entry((
                    moved.system.name(),
                    moved.from.as_deref(),
                    moved.to.as_deref(),
                ))
                .or_default() += 1;
        }
        for ((system, from, to), count) in counts {
            let groups = say(keys::SHARE_GROUPS).count("count", count).text();
            out.push_str(&format!(
                "  {}-->>{}: {groups} ({system})\n",
                participant(from),
                participant(to)
            ));
        }
    }
    out
}

/// Escapes Mermaid's syntax, including the word `end`, which closes a block even inside a text.
pub fn escape(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        if c.is_alphanumeric() || " .,-_/".contains(c) {
            out.push(c);
        } else {
            out.push_str(&format!("#{};", u32::from(c)));
        }
    }
    let words = out
        .split(' ')
        .map(|word| if word == "end" { "#101;nd" } else { word });
    words.collect::<Vec<_>>().join(" ")
}

/// Only the latest actions are drawn.
const ACTIONS_MAX: usize = 40;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_not_syntax() {
        assert_eq!(
            escape("订单-1 end <b>;\n"),
            "订单-1 #101;nd #60;b#62;#59;#10;"
        );
    }
}
