//! The rules for the chart of who consumes each partition.

use orrery_figure::chart::{self, Track};
use orrery_measure::ownership::{Ownership, Workload};
use orrery_session::Run;

use super::WIDE;
use super::judge::{Judge, Rule};
use crate::drawing::Drawing;
use crate::phrases::Phrase;

const GROUP: &str = "billing";
const TOTAL: Phrase = "This group, {text}: {n} partition-second{text}";
const PEAK_LAG: Phrase = "peak: {n} records";
const RISING_LAG: Phrase = "peak so far: {n} records";
const INSTANT_GAP: Phrase = "handover in 0 ms (simulated requests take no time)";
pub const PHRASES: &[Phrase] = &[TOTAL, PEAK_LAG, RISING_LAG, INSTANT_GAP];

pub fn texts_of_chart(run: &Run) -> Vec<String> {
    let (history, workload) = (Ownership::of(run.playback(), GROUP), Workload::default());
    let track = Track::new(chart::title().text(), history.into(), workload);
    Drawing::of(&chart::draw(WIDE, &[track], workload).figure).texts
}

pub fn check(judge: &Judge, run: &Run, texts: &[String]) {
    let has = |phrase| judge.reader.count(&[phrase], texts) > 0;
    let total = judge.reader.all(TOTAL, texts).pop();
    judge.check(Rule::TotalSaysWhatItCovers, total.is_some(), texts);
    judge.check(Rule::PeakLagIsLabelled, has(PEAK_LAG) != has(RISING_LAG), texts);
    if matches!(total, Some([_, "0", _])) && run.unconsumed_partitions(GROUP) > 0 {
        judge.check(Rule::InstantGapIsExplained, has(INSTANT_GAP), texts);
    }
}
