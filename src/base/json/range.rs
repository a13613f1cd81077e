//! Which numbers serde_json refuses because no 64-bit float holds them.

/// Whether serde_json takes this well-formed JSON number as a float.
///
/// It collects digits in 64 bits, counts those it leaves out and multiplies by a power of ten
/// (`f64_from_parts` in its de.rs, without `float_roundtrip`). Only the last step can fail, and when it does
/// depends on integers alone, so no float and none of the tables to read one are needed.
pub(super) fn holds(number: &str) -> bool {
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let mut significand = 0;
    let dropped = collect(&mut significand, whole.trim_start_matches('-'));
    // A digit of the fraction is taken if it fits, even where one of the whole part did not.
    let taken = count(fraction) - collect(&mut significand, fraction);
    let exponent = exponent.parse().unwrap_or(if exponent.starts_with('-') {
        i64::MIN
    } else {
        i64::MAX
    });
    let largest = match exponent.saturating_add(dropped - taken) {
        ..289 => u64::MAX,
        // Two roundings, of the significand and of the product, decide about these.
        289 => 17_976_931_348_623_156_224,
        290 => 1_797_693_134_862_315_648,
        291 => 179_769_313_486_231_599,
        // The digits of the largest float.
        exponent => u32::try_from(exponent - 292)
            .ok()
            .and_then(|places| 10_u64.checked_pow(places))
            .map_or(0, |scale| 17_976_931_348_623_157 / scale),
    };
    significand <= largest
}

/// Appends digits while they fit; how many do not, from the first on.
fn collect(significand: &mut u64, digits: &str) -> i64 {
    for (at, digit) in digits.bytes().enumerate() {
        let longer = significand
            .checked_mul(10)
            .and_then(|tens| tens.checked_add(u64::from(digit - b'0')));
        match longer {
            Some(longer) => *significand = longer,
            None => return count(digits) - i64::try_from(at).unwrap_or(i64::MAX),
        }
    }
    0
}

fn count(digits: &str) -> i64 {
    i64::try_from(digits.len()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn agrees(number: &str) {
        let theirs = serde_json::from_str::<f64>(number).is_ok();
        assert_eq!(holds(number), theirs, "{number}");
    }

    #[test]
    fn the_edge_is_where_serde_json_has_it() {
        for exponent in 285..=312_u32 {
            let digits = 17_976_931_348_623_157_081_u128;
            let edge = digits.checked_div(10_u128.pow(exponent - 285)).unwrap();
            let around = (edge * 10_000 / 10_003..edge + 3).rev().take(5000);
            for significand in around.chain([0, 1, 2, 9, 10, u64::MAX.into(), (1 << 64)]) {
                agrees(&format!("{significand}e{exponent}"));
            }
        }
        for number in [
            "0e999",
            "-0.0e99999999999",
            "1e2147483647",
            "1e2147483648",
            "1e-99999999999999999999",
            "1e99999999999999999999",
            "-1e+309",
            "1E308",
            "0.1e309",
            "0.00e+999",
        ] {
            agrees(number);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(20_000))]

        #[test]
        fn digits_on_both_sides_of_the_point_count_as_in_serde_json(
            sign in "-?",
            whole in "0|[1-9][0-9]{0,24}|1797693134862315[5-9][0-9]{0,8}|1[78][0-9]{300,310}",
            fraction in "(\\.[0-9]{1,24}|\\.0{0,30}1797693134862315[5-9][0-9]{0,6})?",
            around in -3..=3_i64,
        ) {
            // The exponent that brings the number to the edge.
            let point = if whole == "0" {
                -i64::try_from(fraction.chars().skip(1).take_while(|digit| *digit == '0').count()).unwrap()
            } else {
                count(&whole)
            };
            agrees(&format!("{sign}{whole}{fraction}"));
            agrees(&format!("{sign}{whole}{fraction}e{}", 309 - point + around));
        }
    }
}
