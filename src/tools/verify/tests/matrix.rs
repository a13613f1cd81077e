//! The counts of Verify are those of its cells.

use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_verify::explore::Bounds;
use orrery_verify::matrix::{Matrix, Progress, conclusion};
use orrery_verify::offsets::situation::Table;
use orrery_verify::search::{Search, Subject};

#[test]
fn a_loss_that_is_longer_than_the_search_counts_as_broken() {
    let (kaas, subject) = (Rules::of(Version::V0_3_7), Subject::Offsets);
    let known = Table::of(kaas).unwrap();
    for depth in 1..=3 {
        let bounds = Bounds { brokers: 2, groups: 1, depth, states: 100_000 };
        let mut search = Search::new(subject, kaas, bounds).unwrap();
        while search.advance().unwrap() {}
        let report = search.searched().report;
        let matrix = Matrix::new(subject, kaas, &known, |design| match design == kaas {
            true => Progress::Finished(&report),
            false => Progress::NotRun,
        });
        let words = matrix.rows.iter().map(|row| row.cells[0].text().text());
        let hold = words.filter(|word| ["holds", "kept"].contains(&word.as_str())).count();
        assert!(hold <= 5, "{depth}");
        let summary = matrix.summary().unwrap().text();
        assert!(summary.contains(&format!(" {hold} of 9 guarantees hold")), "{summary}");
        assert_eq!(
            conclusion(&[matrix]).unwrap().text(),
            format!("kaas 0.3.7 breaks {} of 9 guarantees", 9 - hold)
        );
    }
}

#[test]
fn nothing_is_counted_before_the_search_has_finished() {
    let (kaas, known) = (Rules::default(), Table::of(Rules::default()).unwrap());
    let matrix = Matrix::new(Subject::Offsets, kaas, &known, |_| Progress::Running(7));
    assert_eq!((matrix.summary(), conclusion(&[matrix])), (None, None));
}
