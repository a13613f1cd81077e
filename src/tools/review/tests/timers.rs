//! What a changed timer does to the events of a review.

use orrery_measure::answer::Metric;
use orrery_review::Population;
use orrery_review::{Event, Review, Trend};
use orrery_session::TimedDesign;
use orrery_testing::random::{Random, every_seed};

use crate::recorded::before;
use crate::support::*;

/// The outage of a crash and its moves, for kaas and with one timer changed, and the trend of the outage.
fn crash_under(
    review: &mut Review,
    cluster: &Session,
    timer: &str,
    ms: u64,
) -> ([u64; 2], [u64; 2], Trend) {
    let mut design = TimedDesign::default();
    design.set(timer, &ms.to_string()).unwrap();
    review.update(&cluster.redesign(design).unwrap().finish().unwrap());
    while review
        .comparison(Population::Generated)
        .events
        .iter()
        .all(|own| own.event != Event::Crash)
    {
        review.advance().unwrap();
    }
    let rows = review.comparison(Population::Generated).events.remove(0).rows;
    let row = |metric| rows.iter().find(|row| row.measure == metric).unwrap();
    let [outage, moves] = [Metric::LongestOutage, Metric::Moves]
        .map(|metric| row(metric).values.each_ref().map(|own| own.amount.number.unwrap()));
    (outage, moves, row(Metric::LongestOutage).trend)
}

#[test]
fn a_slower_timer_never_shortens_the_wait_that_it_governs() {
    let cluster = example();
    let mut review = Review::new(&cluster);
    assert_eq!(
        crash_under(&mut review, &cluster, "aliveCheckMs", 10_000),
        ([1_999, 9_999], [4, 4], Trend::Worse)
    );
    every_seed(12, |seed, _| {
        let random = &mut Random::new(seed);
        let (timer, usual) = random.one_of(&[("aliveCheckMs", 2_000), ("filePollMs", 1_000)]);
        let ms = usual + random.below(58_000);
        let ([kaas, own], [moves, own_moves], trend) =
            crash_under(&mut review, &cluster, timer, ms);
        assert!(
            own >= kaas && own_moves == moves && trend != Trend::Better,
            "{timer}={ms}: {kaas} {own}, {moves} {own_moves}"
        );
    });
}

#[test]
fn the_groups_of_a_snapshot_still_move_under_a_slow_liveness_check() {
    let cluster = before("runs/kaas-pod-deleted-1.tar.gz");
    let ([kaas, own], [moves, own_moves], _) =
        crash_under(&mut Review::new(&cluster), &cluster, "aliveCheckMs", 10_000);
    assert!(own >= kaas && moves > 0 && own_moves == moves, "{kaas} {own}, {moves} {own_moves}");
}
