//! How names from user data are shown: as text, nothing lost, nothing that disturbs its surroundings.

pub use orrery_model::base::names::{shown, visible};

/// A name in a narrow place beside what matters more: cut in the middle much earlier.
pub fn short(name: &str) -> String {
    let chars: Vec<char> = visible(name).chars().collect();
    if chars.len() <= SHORT {
        return shown(name);
    }
    let end = chars.iter().skip(chars.len() - SHORT / 2);
    let start = chars.iter().take(SHORT / 2);
    start.chain(&['…']).chain(end).collect()
}

/// A name in a picture, where it has room for so many characters: cut at the end.
pub fn clipped(name: &str, most: usize) -> String {
    let shown = shown(name);
    if shown.chars().count() <= most {
        return shown;
    }
    let start: String = shown.chars().take(most.saturating_sub(1)).collect();
    format!("{start}…")
}

/// Characters of a name in a narrow place.
const SHORT: usize = 10;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_narrow_place_keeps_both_ends() {
        assert_eq!(short("payments-eu-west-7f9c-1"), "payme…f9c-1");
        assert_eq!(short("payments-1"), "payments-1");
    }
}
