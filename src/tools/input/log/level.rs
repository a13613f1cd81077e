//! Finds the level of a record of unknown layout.

use std::sync::LazyLock;

use regex::{Regex, RegexSet};

use super::dotnet;

/// A line with a level of [`Level::Warning`] or above has one of these, as do most errors without a level.
pub(super) const ANCHORS: [&str; 28] = [
    "ailed", "WARN", "Warn", "warn", "WRN", "ERR", "Error", "error", "FATA", "atal", "FTL",
    "=panic", "\"panic", "SEVERE", "CRITICAL", "%0|", "%1|", "%2|", "%3|", "%4|", "fail: ",
    "crit: ", "\":40", "\":50", "\":60", "\": 40", "\": 50", "\": 60",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Level {
    /// Also the levels below it, at which clients log what they have handled.
    Info,
    Warning,
    Error,
    /// An error after which the program ends.
    Fatal,
}

impl Level {
    /// The level, and the text after it.
    pub(super) fn find(record: &str) -> Option<(Self, &str)> {
        let text = record.split_once("textPayload").map_or(record, |(_, payload)| payload);
        let keyed =
            |text, keys: &[&str]| Some((keys.iter().find_map(|key| Self::after(key, text))?, text));
        let own = || keyed(text, &["level\":\"", "level\": \"", "level=", "\"level\":", "\"@l\":"]);
        let in_layout = || Self::in_layout(text);
        let logged =
            syslog(text).or_else(|| dotnet::level(text)).or_else(|| match text.starts_with('{') {
                true => own().or_else(in_layout),
                false => in_layout().or_else(own),
            });
        // Log services give everything on stderr the level ERROR.
        let guessed = || {
            let cells = [",error,", ",warn,", ",\"error\",", ",\"warn\","];
            let in_column = || {
                cells.iter().any(|cell| record.contains(cell)).then_some((Self::Warning, record))
            };
            keyed(record, &["\"status\":\"", "\"severity\":\"", "\nseverity: "]).or_else(in_column)
        };
        logged
            .or_else(|| guessed().map(|(level, text)| (level.min(Self::Warning), text)))
            .filter(|(level, _)| *level == Self::Info || !sets_a_logger(text))
    }

    /// The level that is the value of a key. pino writes it as a number.
    fn after(key: &str, text: &str) -> Option<Self> {
        let value = text.split_once(key)?.1.trim_start_matches([' ', '"']);
        match value.split(|mark: char| !mark.is_ascii_alphanumeric()).next()? {
            "10" | "20" | "30" => Some(Self::Info),
            "40" => Some(Self::Warning),
            "50" | "panic" => Some(Self::Error),
            "60" => Some(Self::Fatal),
            word => Self::named(&word.to_ascii_uppercase()),
        }
    }

    /// The first word that is a level in capitals, in brackets or between tabs. A name such as `USER_INFO` is none.
    fn in_layout(text: &str) -> Option<(Self, &str)> {
        let mut at = 0;
        let separates = |mark: char| {
            mark.is_ascii() && !(mark.is_ascii_alphanumeric() || matches!(mark, '_' | '-'))
        };
        text.split(separates).find_map(|word| {
            let (before, after) = (text.get(..at)?, text.get(at + word.len()..)?);
            at += word.len() + 1;
            let is_bracketed =
                word.len() <= 8 && before.ends_with(['[', '\t']) && after.starts_with([']', '\t']);
            let level = if is_bracketed {
                Self::named(&word.to_ascii_uppercase())
            } else {
                Self::named(word)
            };
            Some((level?, after))
        })
    }

    pub(super) fn named(word: &str) -> Option<Self> {
        match word {
            "TRACE" | "DEBUG" | "DBG" | "FINE" | "INFO" | "INF" | "NOTICE" => Some(Self::Info),
            "WARN" | "WARNING" | "WRN" => Some(Self::Warning),
            "ERROR" | "ERRO" | "ERR" | "SEVERE" | "CRITICAL" => Some(Self::Error),
            "FATAL" | "FATA" | "FTL" => Some(Self::Fatal),
            _ => None,
        }
    }
}

/// librdkafka's `%4|`.
fn syslog(text: &str) -> Option<(Level, &str)> {
    let (_, rest) = text.split_once('%')?;
    let level = match rest.as_bytes() {
        [b'0'..=b'3', b'|', ..] => Level::Error,
        [b'4', b'|', ..] => Level::Warning,
        [b'5'..=b'7', b'|', ..] => Level::Info,
        _ => return None,
    };
    Some((level, rest))
}

/// Whether a record's own level is [`Level::Fatal`]. Settings, messages and PostgreSQL's errors have these words too.
pub(super) fn ends_program(text: &str) -> bool {
    static LAYOUTS: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let after_time = r"[0-9]:[0-9]{2}\S*\s+(?:(?:\[[^\]]*\]|[-|])\s+)*\[?(?:FATAL|FTL)[\s\]]";
        // A layout may have no time, or a logger before the level.
        let after_names = r"(?:^|[0-9]:[0-9]{2}\S*\s+(?:\S+\s+){1,3})\[?FATAL[\s\]]";
        let message = r#""(?:msg|message|error)":| msg="#;
        Regex::new(&format!(r"{after_time}|{after_names}|{message}|FATA\[|crit: ")).ok()
    });
    Level::find(text).is_some_and(|(level, _)| level == Level::Fatal)
        && LAYOUTS.as_ref().is_some_and(|layouts| layouts.is_match(text))
}

/// Whether the words of a line report an error, whatever its level. Fields such as `error=<nil>` and `failed=0` do not.
pub(super) fn reports_error(text: &str) -> bool {
    static WORDS: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let error = r#"(?:Exception|[Ee]rror)(?:: | [a-z]|="?[^"<n0 ]|": ?"[^"])"#;
        Regex::new(&format!(r#"{error}|[Ff]ailed(?::? [A-Za-z]|"|$)|[a-z]Exception$"#)).ok()
    });
    WORDS.as_ref().is_some_and(|words| words.is_match(text))
}

/// Whether a line says that the record at an offset is skipped. A duplicate or an empty record is no loss.
pub(super) fn reports_skip(text: &str) -> bool {
    static WORDS: LazyLock<Option<RegexSet>> = LazyLock::new(|| {
        RegexSet::new([
            "[^a-z_.](?:skipp|dropp|discard)(?:ing|ed)(?:[^=a-z_]|$)",
            "record|message|event",
            r#"offset"?[ =:]+[0-9]|-[0-9]+@[0-9]"#,
            "duplicate|already|tombstone|null value|empty|(?:not|never|no|0) (?:[a-z]+ )?(?:skipp|dropp|discard)",
        ])
        .ok()
    });
    let found = (WORDS.as_ref()).map(|words| words.matches(&text.to_ascii_lowercase()));
    found.is_some_and(|found| found.iter().eq(0..3))
}

/// Whether the line is a setting, such as `log4j.logger.kafka=WARN, stdout` or `LOGGERS: a=WARN,b=ERROR`.
pub(super) fn sets_a_logger(line: &str) -> bool {
    let is_name = |text: &str| {
        let is_allowed = |ch: char| ch.is_ascii_alphanumeric() || "._-$".contains(ch);
        text.starts_with(char::is_alphabetic) && text.chars().all(is_allowed)
    };
    let line = line.trim_start_matches([' ', '\t', '-', '#', '"', '\'']);
    let Some((key, value)) = line.split_once(['=', ':']) else {
        return false;
    };
    let mut words = value.split([',', '=']).map(|word| word.trim_matches([' ', '"', '\'', '\r']));
    let key = key.trim_end_matches([' ', '"', '\'']);
    is_name(key)
        && Level::named(key).is_none()
        && !key.ends_with("Exception")
        && words.all(|word| word.is_empty() || is_name(word))
}
