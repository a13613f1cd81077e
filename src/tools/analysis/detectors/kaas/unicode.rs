//! Normalizes names as case-insensitive and normalizing file systems do.

use unicode_normalization::UnicodeNormalization as _;

/// The canonical decomposition (NFD).
pub(super) fn decomposed(text: &str) -> String {
    if text.is_ascii() {
        return text.to_owned();
    }
    text.nfd().collect()
}

/// Folds the case of decomposed text. Uppercasing first makes `ς` equal `σ`, and `ß` equal `ss`.
pub(super) fn folded(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    text.chars().flat_map(char::to_uppercase).flat_map(char::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folds_case_and_normalization_but_not_accents() {
        let same =
            |left: &str, right: &str| folded(&decomposed(left)) == folded(&decomposed(right));
        assert!(same("Payments", "payments") && same("STRASSE", "straße") && same("ΣΑΣ", "σας"));
        assert!(same("É", "e\u{301}") && !same("e", "é") && !same("a", "b"));
    }
}
