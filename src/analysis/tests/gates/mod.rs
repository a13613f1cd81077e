//! The guide's gate, on copies of simulated clusters before and after a seeded fault.
//!
//! It must stop at every harm that the copies show, name the group, and pass a sound cluster.
//! A damaged copy gives the clean result or names the cause. `--nocapture` prints the counts.

mod cluster;
mod copy;
mod faults;
mod guide;
mod judge;
mod tables;

use std::collections::BTreeMap;

use orrery_testing::random::{Random, every_seed};
use strum::VariantArray;

use self::cluster::{Cluster, Offsets};
use self::copy::Damage;
use self::faults::Fault;
use self::guide::Outcome;
use self::judge::{Before, Expected};

/// The guide's wait after a step.
const WAIT_MS: u64 = 90_000;

#[test]
fn the_gate_stops_at_shown_harm_and_only_there() {
    let mut seeds = BTreeMap::<_, Vec<_>>::new();
    every_seed(300, |seed, is_shown| {
        let mut random = Random::new(seed);
        let fault = Fault::VARIANTS[(seed / 2) as usize % Fault::VARIANTS.len()];
        let mut cluster = Cluster::new(&mut random, seed % 2 == 0, fault == Fault::Expired);
        let has_remarks = random.below(2) == 0;
        let (first, before) = (copy::save(&cluster, has_remarks), Before::of(&cluster));
        cluster.wait(random.below(30_000));
        let target = faults::inject(fault, &mut cluster, &mut random);
        cluster.wait(WAIT_MS + random.below(30_000));
        let mut copies = [first, copy::save(&cluster, has_remarks)];

        let truth = before.lost_and_reset(&cluster);
        let expected = judge::expected(fault, &target, &before, &cluster);
        let clean = guide::run(&copies[0], &copies[1], cluster.now());
        let (damage, how) = copy::damage(&mut copies[random.below(2) as usize], &mut random);
        let damaged = guide::run(&copies[0], &copies[1], cluster.now());
        if is_shown {
            println!(
                "{}\n{fault:?}: {expected:?}\n{clean:#?}\n{how}\n{damaged:#?}",
                cluster.steps.join("\n")
            );
            copies.iter().for_each(copy::print);
        }
        for result in [
            of_offsets(&truth, &clean, Damage::Harmless).and(of_clean(&expected, &clean)),
            of_offsets(&truth, &damaged, damage).and(of_damaged(damage, &clean, &damaged)),
        ] {
            seeds.entry(result).or_default().push((seed, fault));
        }
    });
    for (result, seeds) in &seeds {
        println!("{result:?}: {}", seeds.len());
    }
    seeds.retain(|result, _| result.is_err());
    seeds.values_mut().for_each(|seeds| seeds.truncate(12));
    assert!(seeds.is_empty(), "{seeds:?}");
}

/// Checks the lists of `diff`, and its conditions `lost` and `reset` one at a time.
fn of_offsets(truth: &[Offsets; 2], outcome: &Outcome, damage: Damage) -> Result<(), &'static str> {
    let lists = [&outcome.offsets.lost, &outcome.offsets.reset];
    for ((truth, listed), exit_code) in truth.iter().zip(lists).zip(outcome.alone) {
        let listed = Offsets::from_iter(listed.iter().map(|own| {
            (
                (
                    own.group_id.to_string(),
                    own.topic.to_string(),
                    own.partition as i32,
                ),
                own.before as i64,
            )
        }));
        let is_excused = |group: &str| outcome.offsets.not_compared.iter().any(|id| **id == *group);
        let is_told = |key: &(String, _, _)| listed.contains_key(key) || is_excused(&key.0);
        let is_true = listed
            .iter()
            .all(|(key, offset)| truth.get(key) == Some(offset));
        // A row that is cut off without a trace looks like a lost offset, or like none.
        match damage {
            Damage::Silent => {}
            _ if !is_true => return Err("diff lists an offset that is sound"),
            _ if !truth.is_empty() && exit_code == 0 => {
                return Err("a condition of diff passes alone");
            }
            Damage::Harmless if !truth.keys().all(is_told) => return Err("diff omits an offset"),
            _ => {}
        }
    }
    Ok(())
}

fn of_clean(expected: &Expected, outcome: &Outcome) -> Result<&'static str, &'static str> {
    match (expected, outcome.exit_code) {
        (Expected::Stop(_), 0) => Err("false pass"),
        (Expected::Stop(names), _) if names.iter().all(|name| outcome.text.contains(name)) => {
            Ok("shown harm stops")
        }
        (Expected::Stop(_), _) => Err("the group or broker is not named"),
        (Expected::Hidden, 0) => Ok("hidden harm passes"),
        (Expected::Hidden, _) => Ok("hidden harm stops"),
        (Expected::Pass | Expected::Undecidable, 0) => Ok("no harm passes"),
        (Expected::Undecidable, 2) => {
            Ok("no harm is unknown, because the files cannot rule it out")
        }
        (Expected::Undecidable, _) if outcome.text.contains("may be frozen") => {
            Ok("idle groups fail as a frozen broker")
        }
        (Expected::Pass | Expected::Undecidable, _) => Err("false failure"),
    }
}

fn of_damaged(
    damage: Damage,
    clean: &Outcome,
    damaged: &Outcome,
) -> Result<&'static str, &'static str> {
    let causes = [
        "refused: ",
        "cut off",
        "could not be read",
        "reported an error",
        "is incomplete",
        "ends early",
    ];
    let names_cause = causes.iter().any(|cause| damaged.text.contains(cause));
    match damage {
        _ if damaged.exit_code == clean.exit_code => Ok("damage gives the clean result"),
        _ if damaged.exit_code == 0 => Err("damage gives a different pass"),
        Damage::Harmless => Err("a whole copy gives another result"),
        Damage::Evident if names_cause => Ok("damage is named"),
        Damage::Evident => Err("damage is not named"),
        Damage::Silent => Ok("a cut without a trace stops"),
    }
}
