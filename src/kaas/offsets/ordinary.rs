//! The text that brokers write, read in one pass: no value of JSON is made of it first.
//!
//! A volume has one such file per group. Whatever is not as usual is left to the parser, which knows its places.

use super::{Committed, Fence, Oddity, OddityKind, OffsetsFile, SAFE_MAX, is_likely};
use crate::base::cast::u32_of;
use crate::base::json::{Path, Pos};

/// `None`: something is not as usual, be it right or wrong.
pub(super) fn parse(text: &str) -> Option<OffsetsFile> {
    let mut rest = Rest { whole: text, text };
    rest.skip("{\"offsets\":{")?;
    let mut offsets = Vec::new();
    loop {
        let (at, key) = (rest.at(), rest.string()?.to_owned());
        rest.skip(":")?;
        let committed = Committed {
            key,
            offset: rest.number()?,
            metadata: None,
            at,
        };
        let (topic, partition) = committed.place()?;
        if !is_likely(topic, partition) {
            return None;
        }
        offsets.push(committed);
        if rest.skip("}").is_some() {
            break;
        }
        rest.skip(",")?;
    }
    let is_sorted = |all: &[Committed]| all.is_sorted_by(|left, right| left.key < right.key);
    if !is_sorted(&offsets) {
        offsets.sort_by(|left, right| left.key.cmp(&right.key));
        if !is_sorted(&offsets) {
            // A key stands twice.
            return None;
        }
    }
    if rest.skip(",\"metadata\":{").is_some() {
        rest.metadata(&mut offsets)?;
    }
    let mut file = OffsetsFile {
        offsets,
        ..OffsetsFile::default()
    };
    if rest.skip(",\"fence\":").is_some() {
        file.fence_at = Some(rest.at());
        file.fence = rest.fence().filter(|fence| fence.is_set())?;
    } else {
        let start = Pos { line: 1, column: 1 };
        let oddity = Oddity::new(OddityKind::NoFence, &Path::root(), start, Vec::new());
        file.oddities.push(oddity);
    }
    (rest.text == "}").then_some(file)
}

/// What is still to be read.
struct Rest<'a> {
    whole: &'a str,
    text: &'a str,
}

impl<'a> Rest<'a> {
    /// Only ASCII has been read, on one line.
    fn at(&self) -> Pos {
        let read = self.whole.len() - self.text.len();
        Pos {
            line: 1,
            column: u32_of(read + 1),
        }
    }

    fn skip(&mut self, part: &str) -> Option<()> {
        self.text = self.text.strip_prefix(part)?;
        Some(())
    }

    /// As many bytes as `is` says yes to.
    fn run(&mut self, is: impl Fn(u8) -> bool) -> Option<&'a str> {
        let end = self.text.bytes().position(|byte| !is(byte))?;
        let (run, rest) = self.text.split_at_checked(end)?;
        self.text = rest;
        Some(run)
    }

    fn string(&mut self) -> Option<&'a str> {
        self.skip("\"")?;
        let string =
            self.run(|byte| matches!(byte, b' '..=b'~') && !matches!(byte, b'"' | b'\\'))?;
        self.skip("\"")?;
        Some(string)
    }

    /// A number that JavaScript holds exactly.
    fn number(&mut self) -> Option<i64> {
        let digits = self.run(|byte| byte.is_ascii_digit())?;
        let number = digits.parse().ok().filter(|number| *number <= SAFE_MAX)?;
        (digits == "0" || !digits.starts_with('0')).then_some(number)
    }

    /// Texts of keys that have an offset, each once.
    fn metadata(&mut self, offsets: &mut [Committed]) -> Option<()> {
        loop {
            let key = self.string()?;
            self.skip(":")?;
            let text = self.string()?.to_owned();
            let at = offsets.binary_search_by(|committed| committed.key.as_str().cmp(key));
            let committed = offsets.get_mut(at.ok()?)?;
            if committed.metadata.replace(text).is_some() {
                return None;
            }
            if self.skip("}").is_some() {
                return Some(());
            }
            self.skip(",")?;
        }
    }

    fn fence(&mut self) -> Option<Fence> {
        self.skip("{\"controller_epoch\":")?;
        let controller_epoch = self.number()?;
        self.skip(",\"assignment_version\":")?;
        let assignment_version = self.number()?;
        self.skip("}")?;
        Some(Fence {
            controller_epoch,
            assignment_version,
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn what_brokers_write_needs_no_parser() {
        let texts = [
            r#"{"offsets":{"t/0":1}}"#,
            r#"{"offsets":{"t/1":1,"t/0":2},"fence":{"controller_epoch":3,"assignment_version":4}}"#,
            r#"{"offsets":{"t/0":0},"metadata":{"t/0":"host a"},"fence":{"controller_epoch":0,"assignment_version":4}}"#,
        ];
        for text in texts {
            assert_eq!(parse(text), OffsetsFile::parse_any(text).ok(), "{text}");
            assert!(parse(text).is_some(), "{text}");
        }
    }

    /// Pieces of such texts in their order, some of them wrong, missing or twice.
    fn text() -> impl Strategy<Value = String> {
        let pattern = |text: String| prop::string::string_regex(&text).unwrap();
        let key = r#""(t|u|é|a/b|\\\\|)/?(0|1|12|07|-1|\+1)""#;
        let number = "0|7|-1|-0|01|1\\.5|9007199254740991|9007199254740992|99999999999999999999";
        let offsets = prop::collection::vec(pattern(format!("{key}:({number})")), 0..4);
        let metadata = prop::collection::vec(pattern(format!(r#"{key}:(""|"m"|"\\n"|1)"#)), 0..3);
        let fence = format!(
            r#"(,"fence":\{{"controller_epoch":({number}),"assignment_version":({number})\}})?"#
        );
        let end = r"\}|\}|\}|\} |,\}|";
        (offsets, prop::option::of(metadata), pattern(fence), end).prop_map(
            |(offsets, metadata, fence, end)| {
                let metadata = metadata.map(|all| format!(",\"metadata\":{{{}}}", all.join(",")));
                let metadata = metadata.unwrap_or_default();
                format!(
                    "{{\"offsets\":{{{}}}{metadata}{fence}{end}",
                    offsets.join(",")
                )
            },
        )
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(4_000))]
        #[test]
        fn the_quick_way_says_what_the_parser_says(text in text()) {
            if let Some(file) = parse(&text) {
                prop_assert_eq!(Ok(file), OffsetsFile::parse_any(&text));
            }
        }
    }
}
