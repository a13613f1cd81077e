//! The simulated consumers beside real Java consumers, on generated schedules. See docs/MODEL.md.
//!
//! `--nocapture` lists the schedules that differ. With `SCHEDULE=0-5`, it also prints that one's trace.

mod judge;
mod recording;
mod replay;

use self::judge::{CRITERIA, agreement, ranked};
use self::recording::{Batch, Counts, Schedule, batches};

/// Counts the schedules of a set, those that meet each criterion, and those that meet all.
fn score(set: &str, other: impl Fn(&Batch, &Schedule) -> Vec<Counts>) -> [usize; 5] {
    let mut score = [0; 5];
    for batch in batches(set) {
        for schedule in &batch.schedules {
            let counts = other(&batch, schedule);
            let [whether, count, time] = agreement(&batch, schedule, &counts);
            let all = whether && count && time;
            for (total, holds) in score.iter_mut().zip([true, whether, count, time, all]) {
                *total += usize::from(holds);
            }
            if !all {
                let missed = CRITERIA.iter().zip([whether, count, time]).filter(|(_, holds)| !holds);
                println!("{} {:?} {:?}", schedule.name, Vec::from_iter(missed.map(|(name, _)| name)), schedule.settings);
                println!("  real  {}\n  other {}", summary(&schedule.partitions), summary(&counts));
            }
        }
    }
    score
}

fn summary(partitions: &[Counts]) -> String {
    format!(
        "repeated {:?} skipped {:?} unconsumed {:?}",
        ranked(partitions, |one| one.repeated),
        ranked(partitions, |one| one.skipped),
        ranked(partitions, |one| one.unconsumed_ms),
    )
}

fn model(batch: &Batch, schedule: &Schedule) -> Vec<Counts> {
    let playback = replay::play(batch, schedule, &replay::aligned(batch, schedule));
    if std::env::var("SCHEDULE").is_ok_and(|name| name == schedule.name) {
        playback.events().iter().for_each(|event| println!("{}", serde_json::to_string(event).unwrap()));
    }
    replay::counts(&playback, &schedule.group_id)
}

fn unaligned_model(batch: &Batch, schedule: &Schedule) -> Vec<Counts> {
    replay::counts(&replay::play(batch, schedule, &schedule.actions), &schedule.group_id)
}

#[test]
fn scores() {
    let set = std::env::var("SET").unwrap();
    println!("ALIGNED {:?}", score(&set, model));
    if std::env::var("FREE").is_ok() {
        println!("FREE {:?}", score(&set, unaligned_model));
    }
}
