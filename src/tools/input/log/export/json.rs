//! Splits JSON as a stream, without knowing any service's fields: each element of a list is a
//! record. So a response of any size on one line reads like the same response indented.

use super::records::{MESSAGE_KEYS, Records};

/// Lists under these keys, and a list that is the whole document, have a record in each string.
const LINES_KEYS: [&[u8]; 6] = [b"data", b"events", b"lines", b"logs", b"messages", b"results"];
const KEY_BYTES_MAX: usize = 16;
const DEPTH_MAX: usize = 64;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    List {
        has_lines: bool,
    },
    /// An object that is a part of a record.
    Object,
    /// An object that is a record.
    Element,
    /// A list in a list is one record, as are Loki's pairs and CloudWatch's lists of fields.
    Tuple,
    InTuple,
}

#[derive(Default)]
pub(super) struct Json {
    scopes: Vec<Scope>,
    /// Where the current string starts in the innermost record.
    string: Option<usize>,
    is_escaped: bool,
    key: Vec<u8>,
    /// Whether the document is the record of a logger, whose lists are values.
    has_logger: bool,
}

impl Json {
    pub fn feed(&mut self, bytes: &[u8], line: u64, records: &mut Records) {
        bytes.iter().for_each(|byte| self.byte(*byte, line, records));
    }

    /// Returns whether the document is complete.
    pub fn end_line(&mut self) -> bool {
        (self.string, self.is_escaped) = (None, false);
        self.scopes.is_empty()
    }

    fn byte(&mut self, byte: u8, line: u64, records: &mut Records) {
        if let Some(start) = self.string {
            records.append(&[byte]);
            if byte == b'"' && !self.is_escaped {
                self.end_string(start, line, records);
            }
            self.is_escaped = byte == b'\\' && !self.is_escaped;
            return;
        }
        let scope = self.scopes.last().copied();
        let in_list = matches!(scope, Some(Scope::List { .. }));
        match byte {
            b'{' | b'[' if self.scopes.len() < DEPTH_MAX => {
                self.has_logger &= scope.is_some();
                let inner = match (scope, byte) {
                    (_, b'[') if self.has_logger => Scope::InTuple,
                    (Some(Scope::Tuple | Scope::InTuple), _) => Scope::InTuple,
                    (_, b'[') if in_list => Scope::Tuple,
                    (_, b'[') => Scope::List {
                        has_lines: scope.is_none() || LINES_KEYS.contains(&&*self.key),
                    },
                    _ if in_list => Scope::Element,
                    _ => Scope::Object,
                };
                if in_list || scope.is_none() {
                    records.begin(line);
                }
                self.scopes.push(inner);
                records.append(&[byte]);
            }
            b'}' | b']' => {
                records.append(&[byte]);
                if matches!(self.scopes.pop(), Some(Scope::Element | Scope::Tuple))
                    || self.scopes.is_empty()
                {
                    records.end();
                }
            }
            b'"' => {
                if scope == Some(Scope::List { has_lines: true }) || records.open.is_empty() {
                    records.begin(line);
                }
                records.append(b"\"");
                self.string = records.open.last().map(|record| record.text.len());
            }
            // Items that are records of their own leave nothing to separate.
            b',' if in_list && !ends_with(records, &[b"[", b","]) => records.append(b","),
            b',' | b' ' | b'\t' if in_list || scope.is_none() => {}
            b' ' | b'\t' if ends_with(records, &[b" ", b"{", b"[", b"\",", b"\":"]) => {}
            _ => {
                if records.open.is_empty() {
                    records.begin(line);
                }
                records.append(&[byte]);
            }
        }
    }

    fn end_string(&mut self, start: usize, line: u64, records: &mut Records) {
        self.string = None;
        let Some(record) = records.open.last_mut() else {
            return;
        };
        let content =
            record.text.get(start..record.text.len().saturating_sub(1)).unwrap_or_default();
        let is_value = record.text.get(..start).is_some_and(|before| before.ends_with(b":\""));
        let weight = (is_value && MESSAGE_KEYS.contains(&&*self.key), content.len());
        let is_second_message = !is_value && content == b"message" && record.weight.0;
        self.has_logger |= content == b"logger" && self.scopes == [Scope::Object];
        self.key.clear();
        self.key.extend(content.iter().take(KEY_BYTES_MAX));
        record.weigh(weight, line);
        if self.scopes.last() == Some(&Scope::List { has_lines: true }) {
            records.end();
        } else if is_second_message {
            // An object that holds several records without a list.
            records.end();
            records.begin(line);
            records.append(b"{\"message\"");
        }
    }
}

fn ends_with(records: &Records, ends: &[&[u8]]) -> bool {
    let text = records.open.last().map_or(&[][..], |record| &record.text);
    ends.iter().any(|end| text.ends_with(end))
}

/// Whether a line without its indentation starts a document that can have several records.
pub(super) fn starts(content: &[u8]) -> bool {
    let is_followed_by = |mark: u8, next: &[u8]| {
        memchr::memchr_iter(mark, content).any(|at| {
            let mut rest = content.iter().skip(at + 1);
            rest.find(|byte| **byte != b' ').is_some_and(|byte| next.contains(byte))
        })
    };
    match content.trim_ascii_end() {
        b"{"
        | b"["
        | [b'[', b'{' | b'"', ..]
        | [b'[', b' ', b'{' | b'"', ..]
        | [b'[', b'[', b'"' | b'{', ..] => true,
        [b'{', ..] => is_followed_by(b'[', b"{[\"") || is_followed_by(b'}', b"{"),
        _ => false,
    }
}
