//! Fuzzy matching for the command palette.

/// Typed words, each of which must be found.
pub struct Query(Vec<String>);

impl Query {
    /// From the text of a field.
    pub fn new(typed: &str) -> Self {
        Self(typed.split_whitespace().map(str::to_lowercase).collect())
    }

    /// Whether nothing is typed, so that everything matches.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// How well a text matches: 0 best, `None` not at all.
    ///
    /// A word prefix ranks before a substring, and a substring before a subsequence.
    pub fn rank(&self, text: &str) -> Option<usize> {
        let text = text.to_lowercase();
        self.0.iter().map(|word| word_rank(&text, word)).sum()
    }
}

fn word_rank(text: &str, word: &str) -> Option<usize> {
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
    fn prefixes_rank_first_and_subsequences_last() {
        let texts =
            ["Kill kaas-1", "Kill kaas-2", "Select risk.limits", "Skill test", "Drain kaas-1"];
        let ranks = |typed: &str| texts.map(|text| Query::new(typed).rank(text));
        assert_eq!(ranks("kill 1"), [Some(0), None, None, None, None]);
        assert_eq!(ranks("KILL"), [Some(0), Some(0), None, Some(1), None]);
        assert_eq!(ranks("limits"), [None, None, Some(0), None, None]);
        assert_eq!(ranks("kk1"), [Some(10), None, None, None, None]);
        assert_eq!(ranks(""), [Some(0); 5]);
    }
}
