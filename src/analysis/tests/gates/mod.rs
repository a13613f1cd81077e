//! The guide's gate, on copies of simulated clusters before and after a seeded fault.
//!
//! It must stop at every harm that the copies show, name the group, and pass 97 % of the harmless steps
//! that do not look like a frozen broker.
//! A damaged copy gives the clean result or names the cause. `--nocapture` prints the counts.

mod cluster;
mod copy;
mod faults;
mod guide;
mod judge;
mod rules;
mod tables;

use std::collections::BTreeMap;

use orrery_testing::random::{Random, every_seed, is_quick};
use strum::VariantArray;

use self::cluster::Cluster;
use self::copy::Damage;
use self::faults::Fault;
use self::judge::Before;
use self::rules::{NO_HARM_PASSES, NO_HARM_STOPS, Rules};

/// The guide's wait after a step.
const WAIT_MS: u64 = 90_000;

#[test]
fn the_gate_stops_at_shown_harm_and_only_there() {
    let rules = Rules::new();
    let mut seeds = BTreeMap::<_, Vec<_>>::new();
    let play = |seed: u64, is_shown| {
        let mut random = Random::new(seed);
        let fault = Fault::VARIANTS[(seed / 2) as usize % Fault::VARIANTS.len()];
        let mut cluster = Cluster::new(
            &mut random,
            seed.is_multiple_of(2),
            fault.habit(),
            fault == Fault::Expired,
        );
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
        let of_clean = rules.of_offsets(&truth, &clean, Damage::Harmless);
        let of_damaged = rules.of_offsets(&truth, &damaged, damage);
        for result in [
            of_clean.and(rules.of_clean(&expected, &clean)),
            of_damaged.and(rules.of_damaged(damage, &clean, &damaged)),
        ] {
            seeds.entry(result).or_default().push((seed, fault));
        }
    };
    every_seed(300, play);
    for (result, seeds) in &seeds {
        println!(
            "{result:?}: {}, first in {:?}",
            seeds.len(),
            &seeds[..seeds.len().min(8)]
        );
    }
    let [passed, stopped] =
        [NO_HARM_PASSES, NO_HARM_STOPS].map(|name| seeds.get(&Ok(name)).map_or(0, Vec::len));
    seeds.retain(|result, _| result.is_err());
    seeds.values_mut().for_each(|seeds| seeds.truncate(12));
    assert!(seeds.is_empty(), "{seeds:?}");
    // The quick test has too few harmless steps for a rate.
    assert!(
        is_quick() || passed * 100 >= (passed + stopped) * 97,
        "{stopped} of {} harmless steps stop",
        passed + stopped
    );
}
