//! A parser with serde_json's grammar and limits that tracks positions.

pub(super) mod rows;

use super::{Json, JsonError, Kind, Member, Path, Pos, Step, shortened};
use crate::base::cast::u32_of;
use crate::base::limits::{JSON_VALUES_MAX, VOLUME_FILE_VALUES_MAX};
use crate::base::messages::{Key, Message};
use crate::keys;

/// Parses text like `serde_json::from_str::<Value>`, but keeps positions, duplicate keys and the text
/// of numbers.
///
/// # Errors
/// serde_json would reject the text.
pub fn parse(text: &str) -> Result<Json, JsonError> {
    Parser::new(text, false).document().map_err(|failure| failure.into_error())
}

/// Parses text as leniently as serde_json skips an ignored value.
///
/// # Errors
/// `serde_json::from_str::<IgnoredAny>` would reject the text.
pub fn parse_skipping(text: &str) -> Result<Json, JsonError> {
    Parser::new(text, true).document().map_err(|failure| failure.into_error())
}

/// Recursive descent; the depth is limited, so the stack is too.
#[derive(Clone, Copy)]
struct Parser<'a> {
    text: &'a str,
    /// Byte index of the next character.
    next: usize,
    position: Pos,
    /// Arrays and objects that are open.
    depth: u32,
    /// Values held in memory so far.
    values: u32,
    skipping: bool,
}

impl<'a> Parser<'a> {
    const fn new(text: &'a str, skipping: bool) -> Self {
        Self { text, next: 0, position: Pos { line: 1, column: 1 }, depth: 0, values: 0, skipping }
    }

    fn document(mut self) -> Result<Json, SyntaxError> {
        self.white_space();
        if self.peek().is_none() {
            return Err(self.failure(Message::new(keys::JSON_EMPTY)));
        }
        let value = self.value()?;
        self.end().map(|()| value)
    }

    fn end(&mut self) -> Result<(), SyntaxError> {
        self.white_space();
        match self.peek() {
            None => Ok(()),
            Some(_) => Err(self.error_between_tokens(keys::JSON_TRAILING_CHARACTERS)),
        }
    }

    fn count_value(&mut self) -> Result<(), SyntaxError> {
        let limit = if self.skipping { VOLUME_FILE_VALUES_MAX } else { JSON_VALUES_MAX };
        self.values += 1;
        if self.values > limit {
            return Err(self.failure(Message::new(keys::JSON_TOO_MANY_VALUES).with("limit", limit)));
        }
        Ok(())
    }

    fn value(&mut self) -> Result<Json, SyntaxError> {
        self.count_value()?;
        let at = self.position;
        let start = self.next;
        let kind = match self.peek() {
            Some(b'n') => self.word("null", Kind::Null)?,
            Some(b't') => self.word("true", Kind::Bool(true))?,
            Some(b'f') => self.word("false", Kind::Bool(false))?,
            Some(b'"') => match self.string()? {
                Some(text) => Kind::String(text),
                None => Kind::Raw(self.since(start)),
            },
            Some(b'-' | b'0'..=b'9') => self.number()?,
            Some(b'[' | b'{') if self.depth >= DEPTH_MAX => self.too_deep()?,
            Some(b'[') => self.array()?,
            Some(b'{') => match self.object()? {
                Some(members) => Kind::Object(members),
                None => Kind::Raw(self.since(start)),
            },
            _ => return Err(self.unexpected_value()),
        };
        Ok(Json { kind, at })
    }

    fn array(&mut self) -> Result<Kind, SyntaxError> {
        self.depth += 1;
        self.bump();
        let mut elements = Vec::new();
        self.white_space();
        if self.peek() == Some(b']') {
            self.bump();
        } else {
            loop {
                self.white_space();
                let index = u32_of(elements.len());
                elements
                    .push(self.value().map_err(|failure| failure.inside(Step::Element(index)))?);
                if self.comma_or(b']', keys::JSON_EXPECTED_COMMA_OR_BRACKET)? {
                    break;
                }
            }
        }
        self.depth -= 1;
        Ok(Kind::Array(elements))
    }

    /// `None` if a name cannot be held as text.
    fn object(&mut self) -> Result<Option<Vec<Member>>, SyntaxError> {
        self.depth += 1;
        self.bump();
        let mut members = Some(Vec::new());
        self.white_space();
        if self.peek() == Some(b'}') {
            self.bump();
        } else {
            loop {
                self.white_space();
                let member = self.member()?;
                match (&mut members, member) {
                    (Some(list), Some(member)) => list.push(member),
                    _ => members = None,
                }
                if self.comma_or(b'}', keys::JSON_EXPECTED_COMMA_OR_BRACE)? {
                    break;
                }
            }
        }
        self.depth -= 1;
        Ok(members)
    }

    fn member(&mut self) -> Result<Option<Member>, SyntaxError> {
        let at = self.position;
        let key = self.name()?;
        self.white_space();
        let value = self.value().map_err(|failure| match &key {
            Some(key) => failure.inside(Step::Member(key.clone())),
            None => failure,
        })?;
        Ok(key.map(|key| Member { key, at, value }))
    }

    /// The name of a member and its colon; `None` if the name cannot be held as text.
    fn name(&mut self) -> Result<Option<String>, SyntaxError> {
        if self.peek() != Some(b'"') {
            return Err(self.error_between_tokens(keys::JSON_EXPECTED_NAME));
        }
        let name = self.string()?;
        self.white_space();
        if self.peek() != Some(b':') {
            return Err(self.error_between_tokens(keys::JSON_EXPECTED_COLON));
        }
        self.bump();
        Ok(name)
    }

    /// After an element: true at the closing sign, false after a comma that another follows.
    fn comma_or(&mut self, close: u8, otherwise: Key) -> Result<bool, SyntaxError> {
        self.white_space();
        match self.peek() {
            Some(byte) if byte == close => {
                self.bump();
                Ok(true)
            }
            Some(b',') => {
                let comma = self.position;
                self.bump();
                self.white_space();
                if self.peek() == Some(close) {
                    return Err(SyntaxError::new(Message::new(keys::JSON_TRAILING_COMMA), comma));
                }
                Ok(false)
            }
            _ => Err(self.error_between_tokens(otherwise)),
        }
    }

    fn word(&mut self, word: &str, kind: Kind) -> Result<Kind, SyntaxError> {
        for byte in word.bytes() {
            if self.peek() != Some(byte) {
                return Err(self.unexpected_value());
            }
            self.bump();
        }
        Ok(kind)
    }

    fn number(&mut self) -> Result<Kind, SyntaxError> {
        let (start, at) = (self.next, self.position);
        if self.peek() == Some(b'-') {
            self.bump();
        }
        let leading_zero = self.peek() == Some(b'0');
        let whole = self.digits();
        let mut well_formed = whole == 1 || (whole > 1 && !leading_zero);
        if well_formed && self.peek() == Some(b'.') {
            self.bump();
            well_formed = self.digits() > 0;
        }
        if well_formed && matches!(self.peek(), Some(b'e' | b'E')) {
            self.bump();
            if matches!(self.peek(), Some(b'+' | b'-')) {
                self.bump();
            }
            well_formed = self.digits() > 0;
        }
        let text = self.since(start);
        if !well_formed {
            if self.peek().is_none() {
                return Err(self.failure(Message::new(keys::JSON_UNEXPECTED_END)));
            }
            let message =
                Message::new(keys::JSON_NUMBER_MALFORMED).with("number", shortened(&text));
            return Err(SyntaxError::new(message, at));
        }
        if fits_f64(&text) {
            Ok(Kind::Number(text))
        } else if self.skipping {
            Ok(Kind::Raw(text))
        } else {
            let message =
                Message::new(keys::JSON_NUMBER_TOO_LARGE).with("number", shortened(&text));
            Err(SyntaxError::new(message, at))
        }
    }

    fn digits(&mut self) -> u32 {
        let mut count: u32 = 0;
        while matches!(self.peek(), Some(b'0'..=b'9')) {
            self.bump();
            count = count.saturating_add(1);
        }
        count
    }

    /// A string at its opening quote. `None` if it has a lone surrogate and the text is skipped.
    fn string(&mut self) -> Result<Option<String>, SyntaxError> {
        self.bump();
        let mut out = Some(String::new());
        loop {
            let run = self.unescaped_run();
            if let Some(out) = &mut out {
                out.push_str(run);
            }
            match self.peek() {
                Some(b'"') => {
                    self.bump();
                    return Ok(out);
                }
                Some(b'\\') => match (self.escape()?, &mut out) {
                    (Some(sign), Some(out)) => out.push(sign),
                    _ => out = None,
                },
                Some(byte) => {
                    let code = format!("U+{byte:04X}");
                    let message =
                        Message::new(keys::JSON_CONTROL_CHARACTER).with("character", code);
                    return Err(self.failure(message));
                }
                None => return Err(self.failure(Message::new(keys::JSON_UNEXPECTED_END))),
            }
        }
    }

    /// Consumes the characters of a string up to a quote, a backslash or a control character.
    fn unescaped_run(&mut self) -> &'a str {
        let rest = self.rest();
        let (mut bytes, mut characters) = (0, 0);
        for byte in rest.bytes().take_while(|byte| !matches!(byte, b'"' | b'\\' | 0..=0x1f)) {
            bytes += 1;
            characters += usize::from(!is_continuation(byte));
        }
        self.next += bytes;
        self.position.column = self.position.column.saturating_add(u32_of(characters));
        rest.get(..bytes).unwrap_or_default()
    }

    /// An escape at its backslash; `None` for a lone surrogate in a skipped text.
    fn escape(&mut self) -> Result<Option<char>, SyntaxError> {
        let at = self.position;
        self.bump();
        let sign = match self.peek() {
            Some(b'"') => '"',
            Some(b'\\') => '\\',
            Some(b'/') => '/',
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(b'n') => '\n',
            Some(b'r') => '\r',
            Some(b't') => '\t',
            Some(b'u') => return self.unicode_escape(at),
            Some(_) => return Err(self.error_here(keys::JSON_ESCAPE_UNKNOWN)),
            None => return Err(self.failure(Message::new(keys::JSON_UNEXPECTED_END))),
        };
        self.bump();
        Ok(Some(sign))
    }

    /// At the `u` of an escape that began at `at`.
    fn unicode_escape(&mut self, at: Pos) -> Result<Option<char>, SyntaxError> {
        self.bump();
        let first = self.hex()?;
        if let Some(sign) = char::from_u32(first) {
            return Ok(Some(sign));
        }
        if self.skipping {
            return Ok(self.low_surrogate_ahead(first));
        }
        let pair = if self.rest().starts_with("\\u") && first < SURROGATE_LOW {
            self.bump();
            self.bump();
            surrogate_pair(first, self.hex()?)
        } else {
            None
        };
        pair.map(Some).ok_or_else(|| {
            let escape = format!("\\u{first:04x}");
            SyntaxError::new(Message::new(keys::JSON_LONE_SURROGATE).with("escape", escape), at)
        })
    }

    /// Skipped text: takes the second half of a pair only if it is one; else the first is alone.
    fn low_surrogate_ahead(&mut self, first: u32) -> Option<char> {
        let digits = self.rest().strip_prefix("\\u")?.get(..4)?;
        let second = hex_value(digits)?;
        let sign = surrogate_pair(first, second)?;
        for _ in 0..6 {
            self.bump();
        }
        Some(sign)
    }

    fn hex(&mut self) -> Result<u32, SyntaxError> {
        let Some(digits) = self.rest().get(..4) else {
            // The text ends, or a longer character stands within the next four bytes.
            return Err(self.bad_hex_error());
        };
        let Some(value) = hex_value(digits) else {
            return Err(self.bad_hex_error());
        };
        for _ in 0..4 {
            self.bump();
        }
        Ok(value)
    }

    fn bad_hex_error(&mut self) -> SyntaxError {
        while self.peek().is_some_and(|byte| byte.is_ascii_hexdigit()) {
            self.bump();
        }
        self.error_here(keys::JSON_ESCAPE_HEX)
    }

    /// At an array or object that would be one level too many.
    fn too_deep(&mut self) -> Result<Kind, SyntaxError> {
        if !self.skipping {
            let message = Message::new(keys::JSON_TOO_DEEP).with("limit", DEPTH_MAX);
            return Err(self.failure(message));
        }
        let start = self.next;
        self.skip_nested()?;
        Ok(Kind::Raw(self.since(start)))
    }

    /// Skips one array or object of any depth, with a list of open signs instead of the stack.
    fn skip_nested(&mut self) -> Result<(), SyntaxError> {
        let mut open = Vec::new();
        loop {
            // At the start of a value.
            self.white_space();
            match self.peek() {
                Some(sign @ (b'[' | b'{')) => {
                    self.bump();
                    self.white_space();
                    let close = if sign == b'[' { b']' } else { b'}' };
                    if self.peek() != Some(close) {
                        open.push(close);
                        if close == b'}' {
                            self.name()?;
                        }
                        continue;
                    }
                    self.bump();
                }
                // A leaf: the depth is not counted here, and `value` does not descend.
                _ => {
                    self.value()?;
                }
            }
            // After a value: close what ends here.
            loop {
                let Some(close) = open.last().copied() else {
                    return Ok(());
                };
                let otherwise = if close == b']' {
                    keys::JSON_EXPECTED_COMMA_OR_BRACKET
                } else {
                    keys::JSON_EXPECTED_COMMA_OR_BRACE
                };
                if !self.comma_or(close, otherwise)? {
                    if close == b'}' {
                        self.name()?;
                    }
                    break;
                }
                open.pop();
            }
        }
    }

    fn white_space(&mut self) {
        while matches!(self.peek(), Some(b' ' | b'\n' | b'\t' | b'\r')) {
            self.bump();
        }
    }

    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.next).copied()
    }

    /// One byte further; the column moves on at the first byte of each character.
    fn bump(&mut self) {
        match self.peek() {
            Some(b'\n') => {
                self.position = Pos { line: self.position.line.saturating_add(1), column: 1 };
            }
            Some(byte) if !is_continuation(byte) => {
                self.position.column = self.position.column.saturating_add(1);
            }
            _ => {}
        }
        self.next = self.next.saturating_add(1);
    }

    fn rest(&self) -> &'a str {
        self.text.get(self.next..).unwrap_or_default()
    }

    fn since(&self, start: usize) -> String {
        self.text.get(start..self.next).unwrap_or_default().to_owned()
    }

    fn failure(&self, message: Message) -> SyntaxError {
        SyntaxError::new(message, self.position)
    }

    /// A failure that names the next character.
    fn error_here(&self, key: Key) -> SyntaxError {
        match self.rest().chars().next() {
            Some('"') => self.failure(Message::new(key).with("found", "quote")),
            Some(sign) => self.failure(Message::new(key).with("found", visible(sign))),
            None => self.failure(Message::new(keys::JSON_UNEXPECTED_END)),
        }
    }

    fn error_between_tokens(&self, key: Key) -> SyntaxError {
        match ["//", "/*", "#"].iter().any(|start| self.rest().starts_with(start)) {
            true => self.failure(Message::new(keys::JSON_COMMENT)),
            false => self.error_here(key),
        }
    }

    fn unexpected_value(&self) -> SyntaxError {
        if self.next == 0 && self.rest().starts_with('\u{feff}') {
            return self.failure(Message::new(keys::JSON_BYTE_ORDER_MARK));
        }
        self.error_between_tokens(keys::JSON_EXPECTED_VALUE)
    }
}

/// A syntax error. Its path is collected while returning, innermost step first.
struct SyntaxError(Box<(Message, Pos, Vec<Step>)>);

impl SyntaxError {
    fn new(message: Message, at: Pos) -> Self {
        Self(Box::new((message, at, Vec::new())))
    }

    fn inside(mut self, step: Step) -> Self {
        self.0.2.push(step);
        self
    }

    fn into_error(self) -> JsonError {
        let (message, at, mut steps) = *self.0;
        steps.reverse();
        JsonError { message, path: Path { steps }.to_string(), line: at.line, column: at.column }
    }
}

/// Whether serde_json accepts this well-formed number. Its rounding near `f64::MAX` differs from std's.
fn fits_f64(number: &str) -> bool {
    number.parse::<i64>().is_ok() || serde_json::from_str::<f64>(number).is_ok()
}

fn surrogate_pair(first: u32, second: u32) -> Option<char> {
    let is_pair = (SURROGATE_HIGH..SURROGATE_LOW).contains(&first)
        && (SURROGATE_LOW..=SURROGATE_LAST).contains(&second);
    if !is_pair {
        return None;
    }
    char::from_u32(0x1_0000 + ((first - SURROGATE_HIGH) << 10) + (second - SURROGATE_LOW))
}

/// Four hexadecimal digits; `from_str_radix` alone would also take a sign.
fn hex_value(digits: &str) -> Option<u32> {
    if digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        u32::from_str_radix(digits, 16).ok()
    } else {
        None
    }
}

const fn is_continuation(byte: u8) -> bool {
    byte & 0b1100_0000 == 0b1000_0000
}

/// A character for a message: as JSON would escape it if it cannot be seen.
fn visible(sign: char) -> String {
    if sign.is_control() || sign == '\u{feff}' {
        format!("U+{:04X}", u32::from(sign))
    } else {
        sign.to_string()
    }
}

/// serde_json counts 128 down and stops at zero.
const DEPTH_MAX: u32 = 127;
const SURROGATE_HIGH: u32 = 0xd800;
const SURROGATE_LOW: u32 = 0xdc00;
const SURROGATE_LAST: u32 = 0xdfff;

#[cfg(test)]
mod tests {
    use super::*;

    fn error(text: &str) -> (String, String, u32, u32) {
        let error = parse(text).unwrap_err();
        (error.message.text(), error.path, error.line, error.column)
    }

    #[test]
    fn errors_have_path_and_position() {
        let cases = [
            ("", "The text is empty; a JSON value is required.", "$", 1, 1),
            (" \n ", "The text is empty; a JSON value is required.", "$", 2, 2),
            (
                "\u{feff}{}",
                "The text begins with a byte order mark (U+FEFF), which JSON does not allow.",
                "$",
                1,
                1,
            ),
            ("{\"a\":[1,\n  é]}", "Expected a value, found \"é\".", "$.a[1]", 2, 3),
            ("[1 2]", "Expected \",\" or \"]\" after an element, found \"2\".", "$", 1, 4),
            (
                "{\"é\" \"\"}",
                "Expected \":\" after a member name, found a double quote.",
                "$",
                1,
                6,
            ),
            ("{\"odd key\":{\"x\":01}}", "01 is not a JSON number.", "$[\"odd key\"].x", 1, 17),
            (
                "[1e400]",
                "1e400 is beyond the range of a 64-bit floating-point number.",
                "$[0]",
                1,
                2,
            ),
            ("[1,]", "JSON does not allow a trailing comma.", "$", 1, 3),
            ("// a\n[]", "JSON does not allow comments.", "$", 1, 1),
            ("[1 /* a */]", "JSON does not allow comments.", "$", 1, 4),
            ("[] # a", "JSON does not allow comments.", "$", 1, 4),
            (
                "{} x",
                "Expected the end of the text after its one JSON value, found \"x\".",
                "$",
                1,
                4,
            ),
            (
                "[\"a\nb\"]",
                "The control character U+000A must be escaped in a string.",
                "$[0]",
                1,
                4,
            ),
            (r#"["\ud800x"]"#, "The escape \\ud800 is half of a surrogate pair.", "$[0]", 1, 3),
            (r#"["\x"]"#, "\"x\" cannot follow a backslash in a string.", "$[0]", 1, 4),
            (r#"["\u12g4"]"#, "\\u needs four hexadecimal digits, found \"g\".", "$[0]", 1, 7),
            ("[\"a", "The text ends before its value is complete.", "$[0]", 1, 4),
        ];
        for (text, message, path, line, column) in cases {
            assert_eq!(
                error(text),
                (message.to_owned(), path.to_owned(), line, column),
                "{text:?}"
            );
        }
        let deep = "[".repeat(128);
        assert_eq!(error(&deep).0, "Arrays and objects are nested more than 127 levels deep.");
    }

    #[test]
    fn columns_count_characters() {
        let json = parse("{\n \"😀\": [true,\r\n null] }").unwrap();
        let list = json.get("😀").unwrap();
        let places = [json.at, list.at, list.element(0).unwrap().at, list.element(1).unwrap().at];
        let shown: Vec<_> = places.map(|at| (at.line, at.column)).into();
        assert_eq!(shown, [(1, 1), (2, 7), (2, 8), (3, 2)]);
        assert_eq!(json.as_object().unwrap()[0].at, Pos { line: 2, column: 2 });
    }

    #[test]
    fn text_survives_unchanged() {
        let text = r#"{"a":-0,"a":[1E+2,18446744073709551616,1.50],"\"":"\u0001é\\"}"#;
        assert_eq!(parse(text).unwrap().to_text(), text);
        let pretty = "{\n  \"a\": [\n    1,\n    {}\n  ],\n  \"b\": []\n}";
        assert_eq!(parse(pretty).unwrap().to_pretty(), pretty);
    }

    #[test]
    fn of_duplicate_members_the_last_is_read_and_all_are_kept() {
        let json = parse(r#"{"a":1,"a":2}"#).unwrap();
        assert_eq!(json.get("a").unwrap().to_text(), "2");
        assert_eq!(json.as_object().unwrap().len(), 2);
    }

    #[test]
    fn skipped_text_is_kept_whatever_it_holds() {
        let deep = format!("{}1{}", "[{\"k\":".repeat(100_000), "}]".repeat(100_000));
        let cases =
            [r#"["\ud800","\ud83d\ude00"]"#, r#"{"\udc00x":[]}"#, "[1e400,-1e999]", deep.as_str()];
        for text in cases {
            assert!(parse(text).is_err());
            let _ = parse_skipping(text).unwrap();
        }
        assert_eq!(
            parse_skipping(r#"{"a":["\ud800","\ud83d\ude00"],"b":{"\udc00":1},"c":1e400}"#)
                .unwrap()
                .to_text(),
            r#"{"a":["\ud800","😀"],"b":{"\udc00":1},"c":1e400}"#,
        );
        assert!(parse_skipping(&deep.replace('1', "")).is_err());
        assert!(parse_skipping(&"[".repeat(100_000)).is_err());
    }

    #[test]
    fn paths_are_rendered_and_followed() {
        let json = parse(r#"{"a_1":[{"odd \"key\"":7}]}"#).unwrap();
        let path = Path::root().member("a_1").element(0).member("odd \"key\"");
        assert_eq!(path.to_string(), r#"$.a_1[0]["odd \"key\""]"#);
        assert_eq!(json.at_path(&path).and_then(Json::as_integer::<i64>), Some(7));
        assert_eq!(json.at_path(&Path::root().element(0)), None);
    }
}
