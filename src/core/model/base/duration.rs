//! How a duration is read and written, in the core and in both front ends.
//!
//! A length of time is rounded to the nearest unit. An age or a position on a clock is rounded down,
//! and the time left is rounded up, so that neither shows a second that has not come yet.

use super::messages::Message;
use super::time::Millis;
use crate::keys;

const SECOND: Millis = 1_000;
const MINUTE: Millis = 60 * SECOND;
const HOUR: Millis = 60 * MINUTE;
const DAY: Millis = 24 * HOUR;

/// Parses a number with a unit, such as `300ms`, `1.5s`, `5m`, `5 min` or `2h`, to the nearest millisecond.
#[must_use]
pub fn parse(text: &str) -> Option<Millis> {
    let text = text.trim().to_ascii_lowercase();
    let (number, unit) = text.split_at(text.find(|c: char| c.is_ascii_alphabetic())?);
    let unit = match unit {
        "ms" => 1,
        "s" => SECOND,
        "m" | "min" => MINUTE,
        "h" => HOUR,
        _ => return None,
    };
    let number = number.strip_suffix(' ').unwrap_or(number);
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if !is_digits(whole) || !is_digits(fraction) {
        return None;
    }
    let billionths: u64 = format!("{fraction:0<9.9}").parse().ok()?;
    let part = nearest(billionths * unit, 1_000_000_000);
    whole.parse::<Millis>().ok()?.checked_mul(unit)?.checked_add(part)
}

/// A length of time in whole seconds.
#[must_use]
pub const fn seconds(ms: Millis) -> u64 {
    nearest(ms, SECOND)
}

/// An age or a position in whole seconds.
#[must_use]
pub const fn seconds_passed(ms: Millis) -> u64 {
    ms / SECOND
}

/// The time left, or an upper bound, in whole seconds.
#[must_use]
pub const fn seconds_left(ms: Millis) -> u64 {
    ms.div_ceil(SECOND)
}

/// A length of time in seconds with one decimal: `1.5`.
#[must_use]
pub fn tenths(ms: Millis) -> String {
    let tenths = nearest(ms, 100);
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// An age or a position in seconds with one decimal.
#[must_use]
pub fn tenths_passed(ms: Millis) -> String {
    tenths(ms - ms % 100)
}

/// Seconds without rounding or trailing zeros: `45` or `1.25`.
#[must_use]
pub fn exact_seconds(ms: Millis) -> String {
    let text = format!("{}.{:03}", ms / SECOND, ms % SECOND);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A length of time in the largest unit of which it has at least two: `90 s`, `5 min` or `3 days`.
#[must_use]
pub fn approximate(ms: Millis) -> Message {
    let (unit, count) = approximation(ms);
    in_unit(unit, count)
}

/// The unit and the number that [`approximate`] writes.
#[must_use]
pub fn approximation(ms: Millis) -> (&'static str, u64) {
    let units = [("days", DAY), ("hours", HOUR), ("minutes", MINUTE)];
    let large = units.into_iter().find(|(_, length)| ms >= 2 * length);
    let (unit, length) = large.unwrap_or(("seconds", SECOND));
    (unit, nearest(ms, length).max(u64::from(ms > 0)))
}

/// A length of time that is compared with a timeout. It is rounded up, and has no minutes, so that
/// 310 s does not read like a timeout of 5 minutes.
#[must_use]
pub fn rounded_up(ms: Millis) -> Message {
    let units = [("days", DAY), ("hours", HOUR), ("seconds", SECOND)];
    let large = units.into_iter().find(|(_, length)| ms >= 3 * length);
    let (unit, length) = large.unwrap_or(("ms", 1));
    in_unit(unit, ms.div_ceil(length))
}

fn in_unit(unit: &str, count: u64) -> Message {
    Message::new(keys::DURATION).with("unit", unit).with("count", count)
}

/// The ways to write a position on a clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// `1:05`
    Seconds,
    /// `01:05.2`
    Tenths,
    /// `01:05.250`
    Millis,
    /// `00:01:05`, and from the second day `+1d 00:01:05`.
    TimeOfDay,
}

impl Clock {
    /// Writes a time since the start.
    #[must_use]
    pub fn format(self, at: Millis) -> String {
        let (minutes, seconds, ms) = (at / MINUTE, at % MINUTE / SECOND, at % SECOND);
        match self {
            Self::Seconds => format!("{minutes}:{seconds:02}"),
            Self::Tenths => format!("{minutes:02}:{seconds:02}.{}", ms / 100),
            Self::Millis => format!("{minutes:02}:{seconds:02}.{ms:03}"),
            Self::TimeOfDay if at >= DAY => format!("+{}d {}", at / DAY, self.format(at % DAY)),
            Self::TimeOfDay => format!("{:02}:{:02}:{seconds:02}", minutes / 60, minutes % 60),
        }
    }
}

const fn nearest(value: u64, unit: u64) -> u64 {
    value.saturating_add(unit / 2) / unit
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_is_a_decimal_number_with_a_unit() {
        for (text, ms) in [
            ("300ms", 300),
            ("1.5s", 1_500),
            (" 5 MIN ", 300_000),
            ("5m", 300_000),
            ("0.25h", 900_000),
            ("0.0005s", 1),
            ("1.0000000000001s", 1_000),
        ] {
            assert_eq!(parse(text), Some(ms), "{text}");
        }
        for text in [
            "",
            "5",
            "s",
            "-1s",
            "+1s",
            "1.s",
            ".5s",
            "1,5s",
            "1e3s",
            "5 days",
            "1m30s",
            "99999999999999999h",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }

    #[test]
    fn lengths_round_to_the_nearest_ages_down_and_the_time_left_up() {
        let whole = |ms| [seconds(ms), seconds_passed(ms), seconds_left(ms)];
        assert_eq!([1_499, 1_500, 2_000].map(whole), [[1, 1, 2], [2, 1, 2], [2, 2, 2]]);
        assert_eq!([tenths(1_950), tenths_passed(1_950)], ["2.0", "1.9"]);
        assert_eq!([0, 50, 1_250, 40_000].map(exact_seconds), ["0", "0.05", "1.25", "40"]);
        assert_eq!(
            [500, 1_000, 119_000, 150_000, 2 * HOUR, 7 * DAY].map(|ms| approximate(ms).text()),
            ["1 s", "1 s", "119 s", "3 min", "2 h", "7 days"]
        );
        assert_eq!(
            [500, 309_001, 3 * HOUR].map(|ms| rounded_up(ms).text()),
            ["500 ms", "310 s", "3 h"]
        );
    }

    #[test]
    fn clocks_show_no_time_that_has_not_come_yet() {
        let clocks = [Clock::Seconds, Clock::Tenths, Clock::Millis, Clock::TimeOfDay];
        assert_eq!(
            clocks.map(|clock| clock.format(65_999)),
            ["1:05", "01:05.9", "01:05.999", "00:01:05"]
        );
        assert_eq!(Clock::TimeOfDay.format(DAY + HOUR), "+1d 01:00:00");
    }
}
