//! What a person means who types a few letters.

/// Typed words, each of which must be found.
pub struct Wanted(Vec<String>);

impl Wanted {
    /// From the text of a field.
    pub fn new(typed: &str) -> Self {
        Self(typed.split_whitespace().map(str::to_lowercase).collect())
    }

    /// Whether nothing is typed, so that everything fits.
    pub fn is_anything(&self) -> bool {
        self.0.is_empty()
    }

    /// How well a text fits: 0 best, `None` not at all.
    ///
    /// A word counts least where it begins a word of the text, more inside one, and most where only
    /// its letters are there in their order.
    pub fn rank(&self, text: &str) -> Option<usize> {
        let text = text.to_lowercase();
        self.0.iter().map(|word| place(&text, word)).sum()
    }
}

fn place(text: &str, word: &str) -> Option<usize> {
    let found = text.match_indices(word).map(|(at, _)| {
        let before = text.get(..at).and_then(|before| before.chars().next_back());
        usize::from(before.is_some_and(char::is_alphanumeric))
    });
    found.min().or_else(|| {
        let mut rest = text.chars();
        let in_order = word.chars().all(|letter| rest.any(|c| c == letter));
        in_order.then_some(SCATTERED)
    })
}

const SCATTERED: usize = 10;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_beginnings_come_first_and_scattered_letters_last() {
        let texts = [
            "Kill kaas-1",
            "Kill kaas-2",
            "Select risk.limits",
            "Skill test",
            "Drain kaas-1",
        ];
        let ranks = |typed: &str| texts.map(|text| Wanted::new(typed).rank(text));
        assert_eq!(ranks("kill 1"), [Some(0), None, None, None, None]);
        assert_eq!(ranks("KILL"), [Some(0), Some(0), None, Some(1), None]);
        assert_eq!(ranks("limits"), [None, None, Some(0), None, None]);
        assert_eq!(ranks("kk1"), [Some(10), None, None, None, None]);
        assert_eq!(ranks(""), [Some(0); 5]);
    }
}
