//! Reads values from the texts of figures, so that a reworded message fails the test that reads it.

use orrery_testing::Tally;

/// The whole text of a message. It has `{n}` for a number, `{id}` for one word, and `{text}` for anything.
pub type Phrase = &'static str;

/// Fails the test unless it has found each of its phrases at least once.
pub struct Reader(Tally<Phrase>);

impl Reader {
    pub fn new(phrases: &[Phrase]) -> Self {
        Self(Tally::new(phrases))
    }

    /// The values in the text, if it is this phrase.
    pub fn read<'t, const N: usize>(&self, phrase: Phrase, text: &'t str) -> Option<[&'t str; N]> {
        Some(self.values(phrase, text)?.try_into().unwrap())
    }

    /// The values in each of the texts that is this phrase.
    pub fn all<'t, const N: usize>(
        &self,
        phrase: Phrase,
        texts: &'t [String],
    ) -> Vec<[&'t str; N]> {
        Vec::from_iter(texts.iter().filter_map(|text| self.read(phrase, text)))
    }

    /// How often the texts have one of the phrases.
    pub fn count(&self, phrases: &[Phrase], texts: &[String]) -> usize {
        let count = |phrase: &Phrase| texts.iter().filter(|text| self.is(phrase, text)).count();
        phrases.iter().map(count).sum()
    }

    pub fn is(&self, phrase: Phrase, text: &str) -> bool {
        self.values(phrase, text).is_some()
    }

    fn values<'t>(&self, phrase: Phrase, text: &'t str) -> Option<Vec<&'t str>> {
        values(phrase, text).inspect(|_| self.0.count(phrase))
    }
}

/// The value of an `{n}`.
pub fn number(value: &str) -> usize {
    value.replace(',', "").parse().unwrap()
}

fn values<'t>(phrase: &str, text: &'t str) -> Option<Vec<&'t str>> {
    let Some((start, rest)) = phrase.split_once('{') else {
        return (phrase == text).then(Vec::new);
    };
    let text = text.strip_prefix(start)?;
    let (kind, rest) = rest.split_once('}').unwrap();
    let end = match kind {
        "n" => text.find(|c| !matches!(c, '0'..='9' | ',' | '.' | '-')),
        "id" => text.find(' '),
        "text" => None,
        _ => panic!("{phrase:?} has an unknown placeholder"),
    };
    let longest = &text[..end.unwrap_or(text.len())];
    let with = |(at, _): (usize, &str)| {
        let value = (at > 0 || kind == "text").then(|| &text[..at])?;
        Some([vec![value], values(rest, &text[at..])?].concat())
    };
    if rest.is_empty() || longest.is_empty() {
        return with((longest.len(), ""));
    }
    // The value ends where the next words of the phrase begin.
    text.match_indices(rest.split('{').next().unwrap())
        .take_while(|(at, _)| *at <= longest.len())
        .find_map(with)
}

#[test]
fn a_phrase_is_the_whole_text() {
    for (phrase, text, expected) in [
        ("{n}, {id}", "1,200, kaas-1", Some(vec!["1,200", "kaas-1"])),
        ("{n} mod {n}", "hash mod 3", None),
        ("{n} moved", " moved", None),
        ("{id} is dead", "sees that kaas-1 is dead", None),
        ("{id} is dead", "kaas-1 is dead now", None),
        ("{text}: {n} s.", "a: b: 1.5 s.", Some(vec!["a: b", "1.5"])),
        ("total{text}", "total", Some(vec![""])),
        ("swept", "swept", Some(vec![])),
        ("swept", "3 swept", None),
    ] {
        assert_eq!(values(phrase, text), expected, "{phrase}: {text}");
    }
}
