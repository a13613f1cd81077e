//! Reads the output of `date` in other orders than that of the C locale.

use crate::log::{Timestamp, month};

/// The time in milliseconds. The year comes first, or else the weekday does and the month has its English name.
pub(super) fn parse(words: &[&str]) -> Option<i64> {
    let at = words.iter().position(|word| word.matches(':').count() == 2)?;
    let (before, after) = words.split_at_checked(at)?;
    let (time, after) = after.split_first()?;
    let is_year = |word: &&str| number(word).is_some_and(|year| (1_970..10_000).contains(&year));
    let (year, month, day) = match before {
        [year, month, day, ..] if is_year(year) => (*year, number(month)?, number(day)?),
        [_, first, second, rest @ ..] => {
            let (day, name) = match number(first) {
                Some(day) => (day, second),
                None => (number(second)?, first),
            };
            let mut others = rest.iter().chain(after).copied();
            (others.find(is_year)?, u32::from(month(name)?), day)
        }
        _ => return None,
    };
    let (year, zone) = (number(year)?, after.join(" "));
    let time = Timestamp::find(&format!("{year}-{month:02}-{day:02} {time} {zone}"))?;
    time.has_date.then_some(time.ms)
}

/// A number with a mark after it, as in `11.` or `11日`.
fn number(word: &str) -> Option<u32> {
    let digits = word.trim_end_matches(['.', ',', '年', '月', '日']);
    digits.parse().ok()
}
