//! Reads the output of `date` in other locales than C.

use crate::log::Timestamp;

/// How each month starts in English, German, Dutch, French, Spanish, Portuguese, Italian, Polish and Russian.
const MONTHS: [&str; 12] = [
    "jan jän ene gen sty янв",
    "feb fév fev lut фев",
    "mar mär mrz mrt мар",
    "apr avr abr kwi апр",
    "may mai mei mag maj мая май",
    "jun juin giu cze июн",
    "jul juil lug lip июл",
    "aug aoû ago sie авг",
    "sep set wrz сен",
    "oct okt out ott paź окт",
    "nov lis ноя",
    "dec dez déc dic gru дек",
];

/// The time in milliseconds. The year comes first, or else the weekday does and the month has a name.
pub(super) fn parse(words: &[&str]) -> Option<i64> {
    let at = words
        .iter()
        .position(|word| word.matches(':').count() == 2)?;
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
            (others.find(is_year)?, month(name)?, day)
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

fn month(name: &str) -> Option<u32> {
    let name = name.to_lowercase();
    let is_named = |starts: &&str| starts.split(' ').any(|start| name.starts_with(start));
    let (number, _) = (1..).zip(MONTHS).find(|(_, starts)| is_named(starts))?;
    Some(number)
}
