//! Suggests the intended name for a mistyped one.

use crate::base::messages::{Message, keys};

/// A message argument that asks "Did you mean …?", or is empty if no name is [`likely`].
pub(crate) fn hint<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Vec<Message> {
    let question = |name| Message::new(keys::NAME_HINT).with("name", name);
    Vec::from_iter(likely(name, known).map(question))
}

/// The known name that `name` most likely stands for, if one is close.
///
/// Numbers are never corrected: `kaas-9` is another broker, not a misspelling of `kaas-0`.
#[must_use]
pub fn likely<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if name.len() > NAME_BYTES_MAX {
        return None;
    }
    let name = name.trim().to_lowercase();
    let (stem, number) = split_number(&name);
    let distances = known.into_iter().filter_map(|candidate| {
        let lower = candidate.to_lowercase();
        let (known_stem, known_number) = split_number(&lower);
        let distance = (number == known_number).then(|| strsim::osa_distance(stem, known_stem))?;
        let is_part =
            !number.is_empty() && (stem.ends_with(known_stem) || known_stem.ends_with(stem));
        (is_part || distance <= known_stem.len() / 3).then_some((distance, candidate))
    });
    distances.min().map(|(_, candidate)| candidate)
}

/// Splits a name before its trailing digits.
#[must_use]
pub fn split_number(name: &str) -> (&str, &str) {
    name.split_at(name.trim_end_matches(|ch: char| ch.is_ascii_digit()).len())
}

/// Bounds the quadratic cost of comparing names.
const NAME_BYTES_MAX: usize = 255;
