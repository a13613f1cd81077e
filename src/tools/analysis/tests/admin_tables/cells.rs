//! A table as people save it gives the clean result or names the row, and never passes in silence.

use orrery_analysis::assessment::Conditions;
use orrery_analysis::tables::analyze;
use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::read;

const HEADER: &str =
    "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";
/// What stands before the first cell, between two, and after the last.
const LAYOUTS: [[&str; 3]; 5] =
    [["", "  ", ""], ["", ";", ""], ["", "\t", ""], ["\"", "\",\"", "\""], ["| ", " | ", " |"]];

fn row(partition: usize, end: &str) -> Vec<String> {
    let cells =
        ["billing", "orders", &partition.to_string(), "0", end, end, "m-1", "/192.0.2.1", "app"];
    Vec::from_iter(cells.map(str::to_owned))
}

/// Three rows with a lag of 10 each, and a further one at this place.
fn table([start, separator, end]: [&str; 3], added: Option<(Index, Vec<String>)>) -> String {
    let mut rows = Vec::from_iter((0..3).map(|partition| row(partition, "10")));
    if let Some((place, row)) = added {
        rows.insert(place.index(rows.len() + 1), row);
    }
    rows.insert(0, HEADER.split(' ').map(str::to_owned).collect());
    String::from_iter(rows.iter().map(|cells| format!("{start}{}{end}\n", cells.join(separator))))
}

fn exit_code(text: &str) -> u8 {
    let tables = read(text);
    let conditions = Conditions::parse(&["lag>1000".to_owned()], false).unwrap();
    conditions
        .judge_tables(&orrery_analysis::tables::Analysis::new(&tables, &mut Default::default()))
        .gate
        .exit_code
}

proptest! {
    #![proptest_config(orrery_testing::random::property(256))]

    #[test]
    fn a_lag_above_the_limit_never_passes_however_it_is_written(
        layout in select(&LAYOUTS[..]),
        lag in select(&["12000", "12 000", "12\u{a0}000", "12\u{202f}000", "12,000", "12.000", "12'000", "12_000", "12k", "1.2e4", "1.2E+04", "12000.0", "###", "#VALUE!"][..]),
        place: Index,
    ) {
        prop_assert_eq!(exit_code(&table(layout, None)), 0);
        let text = table(layout, Some((place, row(3, lag))));
        prop_assert_ne!(exit_code(&text), 0, "{}", text);
    }

    #[test]
    fn a_row_that_is_cut_off_never_passes(layout in select(&LAYOUTS[..]), cells in 2..6_usize, place: Index) {
        let text = table(layout, Some((place, row(3, "10")[..cells].to_vec())));
        prop_assert_eq!(exit_code(&text), 2, "{}", text);
    }

    #[test]
    fn an_empty_row_hides_no_other(layout in select(&LAYOUTS[..]), place: Index) {
        let text = table(layout, Some((place, vec![String::new(); 9])));
        let lag = |text: &str| analyze(&read(text)).lag;
        prop_assert_eq!((exit_code(&text), lag(&text)), (0, lag(&table(layout, None))), "{}", text);
    }
}

#[test]
fn a_line_that_may_hide_lag_is_named() {
    let [spaces, csv] = [["", " ", ""], ["", ",", ""]].map(|layout| table(layout, None));
    for (table, line, expected) in [
        (&spaces, "Total 30", 0),
        (&spaces, "billing orders 3 10 15 5 1234 /h app", 0),
        (&spaces, "Total 90005", 2),
        (&spaces, "Total - - 10 90015 90005", 2),
        (&spaces, "search total 0 10 90010 90000", 2),
        (&spaces, "\nsearch orders 0 1,0 90,01 9.0E4 m-2 /h app", 2),
        (&csv, "\nsearch,orders,0,10,90010,90000,m-2,/h,app,note: x", 2),
        (&csv, "billing,orders,3,1000,13000,12,m-1,/h,app", 2),
    ] {
        assert_eq!(exit_code(&format!("{table}{line}\n")), expected, "{line}");
    }
}
