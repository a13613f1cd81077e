//! Finds the time in a line of unknown layout.

use std::fmt;

use time::{Date, Duration, Month, UtcDateTime};

pub const DAY_MS: i64 = 86_400_000;

/// A date with a bracket and a separator, which leaves no room for a key.
const DATE_BYTES_MAX: usize = 14;

/// Milliseconds since 1970, or since midnight if the line has no date. A time without a zone is
/// taken as UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timestamp {
    pub ms: i64,
    pub has_date: bool,
    /// Whether it has the name of a zone that several zones share, such as CST. It is then taken as UTC.
    pub has_ambiguous_zone: bool,
}

impl Timestamp {
    /// The first date and time, else a Unix time, else the first time of day.
    pub(crate) fn find(line: &str) -> Option<Self> {
        // Google Cloud's CSV has the time of receipt first, and that of the record in the last column.
        let is_cloud_row = line.ends_with('Z') && line.contains(",projects/");
        let line = line.rsplit(',').next().filter(|_| is_cloud_row).unwrap_or(line);
        let mut undated = None;
        for colon in memchr::memchr_iter(b':', line.as_bytes()) {
            let parts = colon
                .checked_sub(2)
                .map(|at| at + usize::from(line.as_bytes().get(at) == Some(&b' ')))
                .and_then(|at| line.split_at_checked(at));
            let Some((before, text)) = parts else {
                continue;
            };
            let Some((ms, after)) = time_of_day(text) else {
                continue;
            };
            if let Some(date) = numeric_date(before).or_else(|| named_date(before)) {
                let midnight = date.midnight().as_utc().unix_timestamp() * 1000;
                if before.len() > DATE_BYTES_MAX && is_receipt(before) {
                    continue;
                }
                let offset = zone_offset(after).or_else(|| named_zone(after));
                return Some(Self {
                    has_ambiguous_zone: ["CST", "IST", "BST", "AST"].contains(&zone_name(after)),
                    ..Self::dated(midnight + ms - offset.unwrap_or(0))
                });
            }
            undated = undated.or(Some(Self { has_date: false, ..Self::dated(ms) }));
        }
        unix_time(line).map(Self::dated).or(undated)
    }

    pub const fn dated(ms: i64) -> Self {
        Self { ms, has_date: true, has_ambiguous_zone: false }
    }
}

impl fmt::Display for Timestamp {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = UtcDateTime::UNIX_EPOCH.saturating_add(Duration::milliseconds(self.ms));
        if self.has_date {
            write!(out, "{} ", time.date())?;
        }
        let (hour, minute, second, milli) = time.as_hms_milli();
        write!(out, "{hour:02}:{minute:02}:{second:02}.{milli:03}")
    }
}

/// Reads exactly `count` digits.
fn digits(text: &str, count: usize) -> Option<(i64, &str)> {
    let (number, rest) = text.split_at_checked(count)?;
    let add = |sum, digit: char| Some(sum * 10 + i64::from(digit.to_digit(10)?));
    Some((number.chars().try_fold(0, add)?, rest))
}

/// Reads the digits after a decimal mark as milliseconds.
fn fraction(text: &str) -> (i64, &str) {
    let scaled = |(count, scale)| Some(digits(text, count)?.0 * scale);
    let ms = [(3, 1), (2, 10), (1, 100)].into_iter().find_map(scaled);
    (ms.unwrap_or(0), text.trim_start_matches(|digit: char| digit.is_ascii_digit()))
}

fn time_of_day(text: &str) -> Option<(i64, &str)> {
    let (hour, text) = digits(text, 2).or_else(|| digits(text, 1))?;
    let (minute, text) = digits(text.strip_prefix(':')?, 2)?;
    let (second, text) = digits(text.strip_prefix(':')?, 2)?;
    let (ms, text) = text.strip_prefix(['.', ',']).map_or((0, text), fraction);
    let (hour, text) = match text.split_at_checked(3) {
        Some((" AM", rest)) => (hour % 12, rest),
        Some((" PM", rest)) => (hour % 12 + 12, rest),
        _ => (hour, text),
    };
    (hour < 24 && minute < 60 && second <= 60)
        .then_some((((hour * 60 + minute) * 60 + second) * 1000 + ms, text))
}

/// `+08:00`, `-0500` or `+01`, in milliseconds.
fn zone_offset(text: &str) -> Option<i64> {
    let is_attached = !text.starts_with(' ');
    let text = text.strip_prefix(' ').unwrap_or(text);
    let (hours, rest) = digits(text.strip_prefix(['+', '-'])?, 2)?;
    let (minutes, _) = digits(rest.trim_start_matches(':'), 2)
        .or((is_attached && hours <= 14).then_some((0, rest)))?;
    let sign = if text.starts_with('-') { -1 } else { 1 };
    Some(sign * (hours * 60 + minutes) * 60_000)
}

fn zone_name(text: &str) -> &str {
    let mut words =
        text.strip_prefix(' ').unwrap_or(text).split(|mark: char| !mark.is_ascii_alphabetic());
    words.next().unwrap_or_default()
}

/// The offset in milliseconds of a zone whose abbreviation is unambiguous.
fn named_zone(text: &str) -> Option<i64> {
    let hours = match zone_name(text) {
        "PST" => -8,
        "PDT" | "MST" => -7,
        "MDT" => -6,
        "CDT" | "EST" => -5,
        "EDT" => -4,
        "BRT" => -3,
        "CET" | "WEST" | "WAT" => 1,
        "CEST" | "EET" | "SAST" => 2,
        "EEST" | "MSK" | "TRT" => 3,
        "ICT" | "WIB" => 7,
        "HKT" | "SGT" | "AWST" => 8,
        "JST" | "KST" => 9,
        "AEST" => 10,
        "AEDT" => 11,
        "NZST" => 12,
        "NZDT" => 13,
        "GMT" | "UTC" => return zone_offset(text.trim_start().get(3..)?),
        _ => return None,
    };
    Some(hours * 3_600_000)
}

/// Whether the date at the end of the text says when a log service received the record.
fn is_receipt(text: &str) -> bool {
    let key =
        text.get(text.floor_char_boundary(text.len().saturating_sub(34))..).unwrap_or_default();
    ["receiveTime", "ingest"].iter().any(|word| key.contains(word))
}

/// `2026-03-09` and one separator, at the end of the text.
fn numeric_date(text: &str) -> Option<Date> {
    let (year, text) = digits(text.get(text.len().checked_sub(11)?..)?, 4)?;
    let (month, text) = digits(text.strip_prefix(['-', '/', '.'])?, 2)?;
    let (day, _) = digits(text.strip_prefix(['-', '/', '.'])?, 2)?;
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    Date::from_calendar_date(year.try_into().ok()?, month, day.try_into().ok()?).ok()
}

/// The number of a month with an English name of three letters.
pub(crate) fn month(name: &str) -> Option<u8> {
    let names = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(' ');
    names.zip(1..).find_map(|(own, number)| (own == name).then_some(number))
}

/// Kibana's `Mar 9, 2026 @` or log4j's `09 Mar 2026`, at the end of the text.
fn named_date(text: &str) -> Option<Date> {
    let words = text.rsplit(|mark: char| !mark.is_ascii_alphanumeric());
    let mut words = words.filter(|word| !word.is_empty());
    let year = words.next().filter(|year| year.len() == 4)?.parse().ok()?;
    let (second, first) = (words.next()?, words.next()?);
    let month = month(first).or_else(|| month(second))?;
    let day = first.parse().or_else(|_| second.parse()).ok()?;
    Date::from_calendar_date(year, Month::try_from(month).ok()?, day).ok()
}

/// Seconds or a finer unit since 1970: in librdkafka's prefix, a JSON field or the first column.
fn unix_time(line: &str) -> Option<i64> {
    const KEYS: [&str; 7] =
        ["|", "timeMillis\"", "epochSecond\"", "timestamp\"", "TIMESTAMP\"", "\"time\"", "\"ts\""];
    let values = KEYS.iter().flat_map(|key| line.split(key).skip(1).take(3));
    // CloudWatch's text output has the time in the last column.
    let last_column = line.starts_with("EVENTS\t").then(|| line.rsplit('\t').next()).flatten();
    last_column.into_iter().chain([line]).chain(values).find_map(|value| {
        let (seconds, rest) = digits(value.trim_start_matches([':', ' ', '"', '[']), 10)?;
        let (ms, _) = fraction(rest.trim_start_matches('.'));
        (seconds >= 1_000_000_000).then_some(seconds * 1000 + ms)
    })
}
