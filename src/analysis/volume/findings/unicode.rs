//! Which names are one for a file system: Unicode's canonical decomposition and its case folding.
//!
//! By hand, because the tables of the crate are 8 kB heavier after gzip than those that the build
//! script makes of them.

use std::sync::OnceLock;

/// The canonical decomposition (NFD): each character taken apart, runs of marks in canonical order.
pub(super) fn decomposed(text: &str) -> String {
    if text.is_ascii() {
        return text.to_owned();
    }
    let mut parts = String::new();
    for sign in text.chars() {
        take_apart(sign, &mut parts);
    }
    let mut signs: Vec<(u8, char)> = parts.chars().map(|part| (class(part), part)).collect();
    for run in signs.chunk_by_mut(|left, right| (left.0 == 0) == (right.0 == 0)) {
        // Starters have class 0 and stay where they are; the sort is stable.
        let mut sorted = run.to_vec();
        sorted.sort_by_key(|left| left.0);
        run.copy_from_slice(&sorted);
    }
    signs.into_iter().map(|(_, sign)| sign).collect()
}

/// A decomposed text with its case folded as file systems do it.
pub(super) fn folded(text: &str) -> String {
    static TABLE: OnceLock<Table> = OnceLock::new();
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let table = TABLE.get_or_init(|| table(FOLDS));
    let mut out = String::new();
    for sign in text.chars() {
        replace(sign, table, &mut out);
    }
    out
}

fn take_apart(sign: char, out: &mut String) {
    static TABLE: OnceLock<Table> = OnceLock::new();
    // Hangul: leading consonant, vowel and, in most, a final consonant, by arithmetic.
    if ('\u{ac00}'..='\u{d7a3}').contains(&sign) {
        let index = u32::from(sign) - 0xac00;
        let last = index % 28;
        let parts = [
            0x1100 + index / 588,
            0x1161 + index % 588 / 28,
            0x11a7 + last,
        ];
        let count = if last == 0 { 2 } else { 3 };
        out.extend(parts.into_iter().take(count).filter_map(char::from_u32));
        return;
    }
    replace(sign, TABLE.get_or_init(|| table(DECOMPOSITIONS)), out);
}

/// Signs in order, each with the text that stands for it: its first sign and the rest.
type Table = Vec<(char, char, &'static str)>;

/// Puts the columns together that the build script made.
fn table([distances, firsts, rests]: [&'static str; 3]) -> Table {
    let mut code = 0;
    let signs = distances.chars().filter_map(|distance| {
        code += u32::from(distance);
        char::from_u32(code)
    });
    let texts = firsts.chars().zip(rests.split(' '));
    signs
        .zip(texts)
        .map(|(sign, (first, rest))| (sign, first, rest))
        .collect()
}

fn replace(sign: char, table: &Table, out: &mut String) {
    let found = table.binary_search_by_key(&sign, |entry| entry.0);
    match found.ok().and_then(|at| table.get(at)) {
        Some((_, first, rest)) => {
            out.push(*first);
            out.push_str(rest);
        }
        None => out.push(sign),
    }
}

/// The canonical combining class.
fn class(sign: char) -> u8 {
    let code = u32::from(sign);
    let at = CLASSES.partition_point(|(_, last, _)| *last < code);
    CLASSES
        .get(at)
        .filter(|(first, ..)| *first <= code)
        .map_or(0, |(.., class)| *class)
}

include!(concat!(env!("OUT_DIR"), "/decompositions.rs"));

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use unicode_normalization::UnicodeNormalization as _;

    use super::*;

    #[test]
    fn every_sign_comes_apart_as_in_the_crate() {
        for sign in '\0'..=char::MAX {
            let parts = decomposed(&sign.to_string());
            assert_eq!(parts, sign.to_string().nfd().collect::<String>());
            let class_of = unicode_normalization::char::canonical_combining_class;
            assert_eq!(class(sign), class_of(sign), "{sign:?}");
            let upper = parts.chars().flat_map(char::to_uppercase);
            assert_eq!(
                folded(&parts),
                upper.flat_map(char::to_lowercase).collect::<String>()
            );
        }
    }

    proptest! {
        #[test]
        fn the_decomposition_is_that_of_the_crate(
            text in any::<String>(),
            marked in "[aeé각\u{300}-\u{36f}\u{1d15f}]{0,8}",
        ) {
            for text in [text, marked] {
                prop_assert_eq!(decomposed(&text), text.nfd().collect::<String>());
            }
        }
    }

    #[test]
    fn names_meet_as_file_systems_fold_them() {
        let same =
            |left: &str, right: &str| folded(&decomposed(left)) == folded(&decomposed(right));
        assert!(same("Payments", "payments") && same("STRASSE", "straße") && same("ΣΑΣ", "σας"));
        assert!(same("É", "e\u{301}") && !same("e", "é") && !same("a", "b"));
    }
}
