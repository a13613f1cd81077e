//! The simulated consumers beside real Java consumers, on generated schedules.
//!
//! Each test computes a row of the table in docs/EVIDENCE.md. `--nocapture` lists the schedules that
//! differ. With `SCHEDULE=0-5`, it also prints that one's trace.

mod judge;
mod recording;
mod replay;
mod single_runs;

use std::collections::BTreeSet;

use orrery_model::protocol::event::EventKind;
use orrery_testing::{Tally, read, tests};
use strum::VariantArray;

use self::judge::{Rule, agreement, summary};
use self::recording::{Batch, Counts, Schedule, batches};

/// Returns the number of schedules, of those that meet each criterion, and of those that meet all.
fn score(set: &str, other: impl Fn(&Batch, &Schedule) -> Vec<Counts>) -> [usize; 5] {
    let tally = Tally::new(Rule::VARIANTS);
    let mut score = [0; 5];
    for batch in batches(set) {
        for schedule in &batch.schedules {
            let counts = other(&batch, schedule);
            let [whether, count, time] = agreement(&tally, &batch, schedule, &counts);
            let all = whether && count && time;
            for (total, holds) in score.iter_mut().zip([true, whether, count, time, all]) {
                *total += usize::from(holds);
            }
            if !all {
                println!("{} {:?} {:?}", schedule.name, [whether, count, time], schedule.settings);
                println!("  real  {}\n  other {}", summary(&schedule.partitions), summary(&counts));
            }
        }
    }
    score
}

#[track_caller]
fn assert_documented(title: &str, [count, agreeing @ ..]: [usize; 5]) {
    let cells = agreeing.map(|own| format!("{own} ({} %)", (200 * own + count) / (2 * count)));
    let row = format!("| {title} | {count} | {} |", cells.join(" | "));
    let page = read(&tests().join("../docs/EVIDENCE.md"));
    assert!(page.lines().any(|line| line == row), "docs/EVIDENCE.md lacks {row}");
}

fn model(batch: &Batch, schedule: &Schedule) -> Vec<Counts> {
    let playback = replay::play(batch, schedule, &replay::aligned(batch, schedule));
    if std::env::var("SCHEDULE").is_ok_and(|name| name == schedule.name) {
        playback.events().iter().for_each(|event| println!("{event}"));
    }
    replay::counts(&playback, &schedule.group_id)
}

fn unaligned(batch: &Batch, schedule: &Schedule) -> Vec<Counts> {
    let playback = replay::play(batch, schedule, &schedule.actions);
    replay::counts(&playback, &schedule.group_id)
}

#[test]
fn development_schedules() {
    assert_documented("The model, development set", score("development", model));
}

#[test]
fn held_out_schedules() {
    assert_documented("The model, held-out set", score("held-out", model));
}

#[test]
fn held_out_schedules_without_alignment() {
    assert_documented("The model, held-out set, not aligned", score("held-out", unaligned));
}

#[test]
fn schedules_on_the_labs_kaas_flavour() {
    assert_documented("The model, on the lab's kaas flavour", score("kaas-lab", model));
}

fn twice(first: &str, second: &str) -> [usize; 5] {
    let first = batches(first);
    score(second, |_, again| {
        let mut all = first.iter().flat_map(|batch| &batch.schedules);
        let earlier = all.find(|schedule| schedule.name == again.name);
        earlier.unwrap().partitions.clone()
    })
}

#[test]
fn kafka_beside_itself() {
    assert_documented("Kafka, recorded twice", twice("development", "again"));
}

#[test]
fn development_schedules_with_changing_topics() {
    let title = "Topics: the model, development set";
    assert_documented(title, score("topics-development", model));
}

#[test]
fn held_out_schedules_with_changing_topics() {
    let title = "Topics: the model, held-out set, not aligned";
    assert_documented(title, score("topics-held-out", unaligned));
}

#[test]
fn kafka_beside_itself_with_changing_topics() {
    let title = "Topics: Kafka, held-out set recorded twice";
    assert_documented(title, twice("topics-held-out", "topics-again"));
}

#[test]
fn the_consumers_that_find_no_offset_are_those_that_fail_in_java() {
    const RULE: &str = "a real consumer finds no offset";
    let tally = Tally::new(&[RULE]).at_least(5, RULE);
    let (mut real, mut simulated) = (BTreeSet::new(), BTreeSet::new());
    for batch in batches("development") {
        for schedule in &batch.schedules {
            let name = |consumer: &str| format!("{}/{consumer}", schedule.name);
            let failures =
                schedule.failures.iter().filter(|one| one.error == "NoOffsetForPartitionException");
            for failure in failures {
                tally.count_if(RULE, real.insert(name(&failure.consumer)));
            }
            let playback = replay::play(&batch, schedule, &schedule.actions);
            let events = playback.events().iter();
            let missing =
                events.filter(|event| matches!(event.what, EventKind::ClientOffsetMissing { .. }));
            simulated.extend(missing.map(|event| name(event.client.as_deref().unwrap())));
        }
    }
    assert_eq!(simulated, real);
}
