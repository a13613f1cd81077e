//! A Mermaid sequence diagram: what was done, what was asked and answered, who handed groups to whom.

use std::collections::BTreeMap;

use orrery::scenario::editing::Edit;

use crate::app::messages::{keys, say, t};
use crate::app::model::{self, Model};
use crate::app::names;

/// The steps up to the present one.
pub fn sequence(model: &Model) -> String {
    let scene = model.scene();
    let mut brokers: BTreeMap<String, usize> = BTreeMap::new();
    let mut out = "sequenceDiagram\n  participant C as ".to_owned();
    out.push_str(&format!("{}\n", plain(&t(keys::CLIENTS))));
    for (at, card) in scene.cards.iter().enumerate() {
        out.push_str(&format!("  participant B{at} as {}\n", plain(&card.id)));
        brokers.insert(card.id.to_string(), at);
    }
    let last = scene.cards.len().saturating_sub(1);
    let everybody = if last > 0 {
        format!("B0,B{last}")
    } else {
        "C".to_owned()
    };
    let first = model.cursor().saturating_sub(STEPS_MAX);
    let mut moves = model.moves().into_iter().peekable();
    let name = |broker: &str| brokers.get(broker).map(|at| format!("B{at}"));
    for (at, step) in model.steps().iter().enumerate().take(model.cursor()) {
        let moved = moves.next_if(|(step, ..)| *step == at + 1);
        if at < first {
            continue;
        }
        let text = plain(&model::sentence(&step.edit).text());
        match sent(&step.edit).and_then(|broker| name(&broker)) {
            Some(broker) => out.push_str(&format!("  C->>{broker}: {text}\n")),
            None => out.push_str(&format!("  Note over {everybody}: {text}\n")),
        }
        let mut ways: BTreeMap<(String, String), u64> = BTreeMap::new();
        for moved in moved.map(|(_, _, moved)| moved).unwrap_or_default() {
            let end = |id: Option<&str>| id.and_then(name).unwrap_or_else(|| "C".to_owned());
            let way = (end(moved.from.as_deref()), end(moved.to.as_deref()));
            *ways.entry(way).or_default() += 1;
        }
        for ((from, to), count) in ways {
            let text = plain(&say(keys::GROUPS_COUNT).count("count", count).text());
            out.push_str(&format!("  {from}-->>{to}: {text}\n"));
        }
    }
    out
}

/// The broker that a request goes to.
fn sent(edit: &Edit) -> Option<String> {
    let Edit::Request { request } = edit else {
        return None;
    };
    match &request.action {
        orrery::scenario::Action::Request(sent) => Some(sent.broker.clone()),
        _ => None,
    }
}

/// A text that Mermaid takes for nothing but text.
fn plain(text: &str) -> String {
    let mut out = String::new();
    for c in names::shown(text).chars() {
        match c {
            '#' | ';' | '<' | '>' | '{' | '}' | '%' | '"' => {
                out.push_str(&format!("#{};", u32::from(c)));
            }
            _ => out.push(c),
        }
    }
    // The word ends a block, also inside a text.
    let words = out.split(' ').map(|word| match word {
        "end" => "#101;nd",
        word => word,
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Steps drawn, the last ones: more would not fit any page.
const STEPS_MAX: usize = 40;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_demo_hands_groups_from_the_draining_broker_to_others() {
        let text = sequence(&Model::demo());
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(lines.first(), Some(&"sequenceDiagram"));
        assert!(lines.contains(&"  participant B1 as kaas-1"), "{text}");
        assert!(lines.contains(&"  B1-->>B2: 8 groups"), "{text}");
    }
}
