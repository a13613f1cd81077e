//! Compiles Kafka's RE2/J patterns with the `regex` crate, rewriting where their syntax differs.

use std::borrow::Cow;
use std::sync::LazyLock;

use borsh::{BorshDeserialize, BorshSerialize, io};
use regex::{Regex, RegexBuilder};

/// Compiles a pattern that must match a whole topic name. Returns `None` if it is invalid.
pub(crate) fn compile(pattern: &str) -> Option<Pattern> {
    let mut translated = String::new();
    let (mut depth, mut after_repetition) = (0_u32, false);
    for token in TOKEN.as_ref()?.captures_iter(pattern) {
        let text = token.get(0)?.as_str();
        let is_repetition = token.name("repetition").is_some();
        if is_repetition && (after_repetition || exceeds_repetition_limit(text)) {
            return None;
        }
        after_repetition = is_repetition;
        match text {
            "(" => depth += 1,
            ")" => depth = depth.checked_sub(1)?,
            _ if token.name("invalid").is_some() => return None,
            _ => {}
        }
        if let Some(quoted) = token.name("quoted") {
            translated += &regex::escape(quoted.as_str());
        } else if let Some(class) = text.strip_prefix('[') {
            translated.push('[');
            let items = CLASS_ITEM.as_ref()?.find_iter(class);
            translated.extend(items.map(|item| translate(item.as_str())));
        } else {
            translated += &*translate(text);
        }
    }
    Pattern::new(&format!("^(?:{translated})$"))
}

/// Returns whether a pattern is valid RE2.
pub fn is_valid(pattern: &str) -> bool {
    compile(pattern).is_some()
}

/// A compiled pattern.
#[derive(Clone, Debug)]
pub(crate) struct Pattern(Regex);

impl Pattern {
    fn new(translated: &str) -> Option<Self> {
        RegexBuilder::new(translated).octal(true).build().ok().map(Self)
    }

    pub(crate) fn is_match(&self, text: &str) -> bool {
        self.0.is_match(text)
    }
}

impl BorshSerialize for Pattern {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        self.0.as_str().serialize(writer)
    }
}

impl BorshDeserialize for Pattern {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        Self::new(&String::deserialize_reader(reader)?)
            .ok_or_else(|| io::ErrorKind::InvalidData.into())
    }
}

fn translate(token: &str) -> Cow<'_, str> {
    // RE2 also negates a Unicode class inside the braces.
    for (negated, opposite) in [(r"\p{^", r"\P{"), (r"\P{^", r"\p{")] {
        if let Some(rest) = token.strip_prefix(negated) {
            return Cow::Owned([opposite, rest].concat());
        }
    }
    Cow::Borrowed(match token {
        // Operators in `regex`, literals in RE2.
        "{" => r"\{",
        "[" => r"\[",
        "&" => r"\&",
        "~" => r"\~",
        r"\<" => "<",
        r"\>" => ">",
        // ASCII only in RE2.
        r"\w" => "[[:word:]]",
        r"\W" => "[[:^word:]]",
        r"\d" => "[0-9]",
        r"\D" => "[^0-9]",
        _ => token,
    })
}

fn exceeds_repetition_limit(repetition: &str) -> bool {
    let counts = repetition.split(|c: char| !c.is_ascii_digit());
    counts.filter_map(|count| count.parse::<u64>().ok()).any(|count| count > 1_000)
}

static TOKEN: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let pattern = r"(?sx)
        \\Q (?<quoted> .*? ) (?: \\E | $ )
        | \\[pPx] \{ [^}]* \} | \\[1-7][0-7] | \\[^1-9uU]
        | \[ \^? \]? (?: \[: \^? [a-z]+ :\] | \\. | [^\]\\] )* \]
        | (?<repetition> (?: [*+?] | \{ [0-9]+ (?: , [0-9]* )? \} ) \?? )
        | (?<invalid> \[ | \\ | \( \? [a-zA-Z-]* [xuR] )
        | .";
    Regex::new(pattern).ok()
});

static CLASS_ITEM: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r"(?s)\[:\^?[a-z]+:\]|\\[pPx]\{[^}]*\}|\\.|.").ok());
