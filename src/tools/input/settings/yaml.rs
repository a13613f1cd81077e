//! Finds the keys in YAML and JSON, and in the files and command lines that their strings hold.

use std::collections::BTreeSet;

use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;

use super::template::without_actions;
use super::tree::{self, Node, Value};
use super::{Found, Problem, keys};

/// A manifest can hold a file that holds a command line.
const EMBEDDED_MAX: u32 = 3;
const KEY_BYTES_MAX: usize = 256;

/// Turns the lines of a parsed text into those of the file.
#[derive(Clone, Copy)]
struct Lines {
    first: u64,
}

impl Lines {
    const fn of(self, line: u64) -> u64 {
        self.first + line.saturating_sub(1)
    }
}

impl Found {
    /// Fails with the line of a syntax error.
    pub(super) fn read_yaml(&mut self, text: &str, first: u64) -> Result<(), u64> {
        let lines = Lines { first };
        let (plain, include) = without_actions(text);
        let documents = tree::parse(&plain, &mut self.weight).map_err(|(problem, line)| {
            if problem != Problem::Syntax {
                self.refuse(problem, lines.of(line));
            }
            lines.of(line)
        })?;
        let are_several = documents.len() > 1;
        for document in documents {
            self.document += 1;
            // Spring Boot merges the documents of a file. Any others are separate objects.
            let is_spring = document
                .entries()
                .any(|(key, _)| key.text().is_some_and(|key| key.starts_with("spring")));
            let is_separate = are_several && !is_spring;
            self.path.extend(is_separate.then(|| format!("#{}", self.document)));
            if let Some(index) = include {
                self.add("envFrom", None, first + u64_of(index), false);
            }
            self.read_node(&document, lines);
            self.path.pop_if(|_| is_separate);
        }
        Ok(())
    }

    fn read_node(&mut self, node: &Node, lines: Lines) {
        match &node.value {
            _ if self.has_stopped() => {}
            Value::Text(text, is_literal) => {
                // The text of a literal block starts below its indicator.
                let line = lines.of(node.line) + u64::from(*is_literal);
                self.read_string(text, line, *is_literal);
            }
            Value::List(items) => self.read_list(items.iter().map(|item| &**item), lines),
            Value::Map(_) => {
                let mut entries = Vec::new();
                merge(node, &mut BTreeSet::new(), &mut entries);
                for (key, value) in entries {
                    let line = lines.of(key.line);
                    self.read_entry(key.text().unwrap_or_default(), line, value, lines);
                }
            }
        }
    }

    fn read_list<'n>(&mut self, items: impl Iterator<Item = &'n Node>, lines: Lines) {
        let mut option = None;
        for (index, item) in items.enumerate() {
            let line = lines.of(item.line);
            let name = item.get("name").or(item.get("key"));
            let variable = name.and_then(|name| Some((name.text()?, lines.of(name.line))));
            match (variable, item.get("value"), item.text()) {
                (Some((name, line)), Some(value), _) => self.read_entry(name, line, value, lines),
                (Some((name, line)), None, _) if item.get("valueFrom").is_some() => {
                    self.add(name, None, line, false)
                }
                (_, _, Some(text)) => {
                    // The arguments of a command.
                    if let Some((key, line)) = option.take().filter(|_| !text.starts_with('-')) {
                        self.add(key, Some(text), line, true);
                    }
                    option =
                        text.strip_prefix("--").filter(|key| !key.contains('=')).zip(Some(line));
                    self.read_node(item, lines);
                }
                _ => {
                    self.path.push(format!("#{index}"));
                    self.read_node(item, lines);
                    self.path.pop();
                }
            }
        }
    }

    fn read_entry(&mut self, key: &str, line: u64, value: &Node, lines: Lines) {
        // Compose's extension fields only hold anchors.
        if key.len() > KEY_BYTES_MAX || key.starts_with("x-") {
            self.read_lines.extend((line..=lines.of(last_line(value))).take(10_000));
            return;
        }
        match &value.value {
            Value::Text(text, _) => self.add(key, Some(text), line, false),
            Value::List(items) => {
                let texts: Option<Vec<_>> = items.iter().map(|item| item.text()).collect();
                self.add(key, texts.map(|texts| texts.join(",")).as_deref(), line, false);
            }
            Value::Map(_) => match value.get("value").and_then(Node::text) {
                Some(text) => self.add(key, Some(text), line, false),
                None if keys::named_in(key).is_some() => self.add(key, None, line, false),
                None => {
                    self.read_lines.insert(line);
                }
            },
        }
        self.path.push(key.to_owned());
        self.read_node(value, lines);
        self.path.pop();
    }

    /// Reads a string that is itself a file, a variable or a command line.
    fn read_string(&mut self, text: &str, line: u64, is_literal: bool) {
        let is_text = text.contains(['=', '\n', ' ', '{']) && !text.starts_with('$');
        if !is_text
            || self.embedded == EMBEDDED_MAX
            || !(keys::may_have_setting(text) || keys::may_have_marker(text))
        {
            self.read_lines.insert(line);
            return;
        }
        let (start, read_lines) = (self.mentions.len(), std::mem::take(&mut self.read_lines));
        self.embedded += 1;
        self.read_text(text, line, false);
        self.embedded -= 1;
        let mut inner = std::mem::replace(&mut self.read_lines, read_lines);
        if !is_literal {
            self.mentions.iter_mut().skip(start).for_each(|mention| mention.line = line);
            // A folded string may go on for as many lines as it has words.
            let count = if inner.is_empty() { 0 } else { text.split(' ').count() };
            inner = (line..).take(count.min(1_000)).into_set();
        }
        self.read_lines.extend(inner);
    }
}

/// The entries of a map with those that `<<` adds. A key that is written overrides a merged one.
fn merge<'n>(
    map: &'n Node,
    hidden: &mut BTreeSet<&'n str>,
    entries: &mut Vec<(&'n Node, &'n Node)>,
) {
    let is_merge = |(key, _): &(&Node, &Node)| key.text() == Some("<<");
    let own = map.entries().filter(|entry| !is_merge(entry));
    let start = entries.len();
    entries.extend(own.filter(|(key, _)| key.text().is_some_and(|key| !hidden.contains(key))));
    hidden.extend(entries.iter().skip(start).filter_map(|(key, _)| key.text()));
    for (_, merged) in map.entries().filter(is_merge) {
        match &merged.value {
            Value::List(maps) => maps.iter().for_each(|map| merge(map, hidden, entries)),
            _ => merge(merged, hidden, entries),
        }
    }
}

fn last_line(node: &Node) -> u64 {
    match &node.value {
        Value::Text(text, _) => node.line + u64_of(text.matches('\n').count()),
        Value::List(children) | Value::Map(children) => {
            children.last().map_or(node.line, |last| last_line(last))
        }
    }
}
