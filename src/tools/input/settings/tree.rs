//! Parses YAML and JSON into trees, within limits.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery_model::base::cast::u64_of;
use saphyr_parser::{Event, Parser, ScalarStyle};

use super::Problem;

const DEPTH_MAX: usize = 64;
/// The most bytes of all values with aliases expanded. Each value counts as [`NODE_BYTES`] more.
const WEIGHT_MAX: usize = 16 << 20;
const NODE_BYTES: usize = 32;

/// A value. An alias shares the node of its anchor.
pub(super) struct Node {
    pub value: Value,
    /// From 1.
    pub line: u64,
    weight: usize,
    depth: usize,
}

pub(super) enum Value {
    /// With whether its lines are those of the file.
    Text(String, bool),
    List(Vec<Rc<Node>>),
    /// Keys and values in turn.
    Map(Vec<Rc<Node>>),
}

impl Node {
    pub fn text(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text, _) => Some(text),
            _ => None,
        }
    }

    /// The keys and values of a map as they are written.
    pub fn entries(&self) -> impl Iterator<Item = (&Node, &Node)> {
        let children = match &self.value {
            Value::Map(children) => children.as_slice(),
            _ => &[],
        };
        children.as_chunks().0.iter().map(|[key, value]| (&**key, &**value))
    }

    pub fn get(&self, name: &str) -> Option<&Node> {
        self.entries().find(|(key, _)| key.text() == Some(name)).map(|(_, value)| value)
    }
}

/// The documents of a text. `weight` is what earlier texts of the file have used of the limit.
pub(super) fn parse(text: &str, weight: &mut usize) -> Result<Vec<Rc<Node>>, (Problem, u64)> {
    let (mut documents, mut anchors) = (Vec::new(), BTreeMap::<usize, Rc<Node>>::new());
    // The unfinished collections, each with its anchor, line and children.
    let mut open: Vec<(usize, u64, Vec<Rc<Node>>)> = Vec::new();
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| {
            let is_deep = error.info().contains("recursion limit");
            (if is_deep { Problem::Depth } else { Problem::Syntax }, u64_of(error.marker().line()))
        })?;
        let line = u64_of(span.start.line());
        let (node, anchor) = match event {
            Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                open.push((anchor, line, Vec::new()));
                *weight += NODE_BYTES;
                if open.len() > DEPTH_MAX {
                    return Err((Problem::Depth, line));
                }
                continue;
            }
            Event::MappingEnd | Event::SequenceEnd => {
                let (anchor, line, children) = open.pop().ok_or((Problem::Syntax, line))?;
                let node = Node {
                    line,
                    weight: children.iter().fold(NODE_BYTES, |sum, child| sum + child.weight),
                    depth: children.iter().map(|child| child.depth).max().unwrap_or(0) + 1,
                    value: match event {
                        Event::MappingEnd => Value::Map(children),
                        _ => Value::List(children),
                    },
                };
                (Rc::new(node), anchor)
            }
            Event::Scalar(text, style, anchor, _) => {
                *weight += NODE_BYTES + text.len();
                let node = Node {
                    line,
                    weight: NODE_BYTES + text.len(),
                    depth: 0,
                    value: Value::Text(text.into_owned(), style == ScalarStyle::Literal),
                };
                (Rc::new(node), anchor)
            }
            Event::Alias(anchor) => {
                let node = anchors.get(&anchor).ok_or((Problem::Syntax, line))?;
                *weight += node.weight;
                (node.clone(), 0)
            }
            _ => continue,
        };
        if *weight > WEIGHT_MAX {
            return Err((Problem::Aliases, line));
        }
        if open.len() + node.depth > DEPTH_MAX {
            return Err((Problem::Depth, line));
        }
        if anchor > 0 {
            anchors.insert(anchor, node.clone());
        }
        match open.last_mut() {
            Some((_, _, children)) => children.push(node),
            None => documents.push(node),
        }
    }
    Ok(documents)
}
