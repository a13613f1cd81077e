//! `guard`, and `diff --fail-on worse` on two copies, around a seeded fault in a simulated cluster.
//!
//! Both must stop at every harm that their copies show, and name the group. A damaged copy gives the
//! clean result or names the cause. `--nocapture` prints the counts, and how long the guard waits.

mod cells;
mod cluster;
mod copy;
mod faults;
mod guard;
mod guide;
mod judge;
mod recorded;
mod rules;
mod scripted;
mod tables;
mod worsen;

use std::collections::BTreeMap;

use orrery_testing::random::{Random, every_seed};
use strum::VariantArray;

use self::cluster::{Cluster, Habit, Offsets};
use self::copy::Damage;
use self::faults::Fault;
use self::guard::{Run, Taken};
use self::judge::{Before, Expected, Harm};
use self::rules::{NO_HARM_PASSES, NO_HARM_STOPS, Rules, Verdict};

/// The time from a step to the second of two copies.
const WAIT_MS: u64 = 90_000;
const ENDED_OUTAGE_STOPS: &str = "an outage that has ended stops";
/// With `auto.offset.reset=latest`, a group skips the first records of a new partition. No file shows that setting.
const POLICY_UNKNOWN: &str = "new partitions cannot be cleared";

#[derive(Default)]
struct Score {
    /// The seeds by what was checked, and its result.
    seeds: BTreeMap<(&'static str, Verdict), Vec<(u64, Fault)>>,
    waits_ms: BTreeMap<String, Vec<u64>>,
}

#[test]
fn the_gate_stops_at_shown_harm_and_only_there() {
    let (rules, mut score) = (Rules::new(), Score::default());
    every_seed(4 * Fault::VARIANTS.len() as u64, |seed, is_shown| {
        play(seed, is_shown, &rules, &mut score)
    });
    let errors = Vec::from_iter(score.seeds.keys().filter(|(_, result)| result.is_err()));
    assert!(errors.is_empty(), "{errors:?}");
    for (gate, percent) in [("guard", 99), ("pair", 97)] {
        let [passed, stopped] = [NO_HARM_PASSES, NO_HARM_STOPS]
            .map(|name| score.seeds.get(&(gate, Ok(name))).map_or(0, Vec::len));
        assert!(
            passed * 100 >= (passed + stopped) * percent,
            "{gate}: {stopped} harmless steps stop unexplained, and {passed} pass"
        );
    }
}

fn play(seed: u64, is_shown: bool, rules: &Rules, score: &mut Score) {
    let random = &mut Random::new(seed);
    // The stride gives even a few seeds both harmful and harmless steps.
    let fault = Fault::VARIANTS[(seed / 2 * 5) as usize % Fault::VARIANTS.len()];
    let cluster =
        &mut Cluster::new(random, seed.is_multiple_of(2), fault.habit(), fault == Fault::Expired);
    cluster.is_shown = is_shown;
    if fault == Fault::StoppedConsumers {
        cluster.end_consumers(0, random.one_of(&["stop", "stop", "crash"]));
    }
    let mut run = Run::start(cluster, random, Vec::new());
    let mut results = vec![("start", rules.of_start(&run, !cluster.down.is_empty()))];

    let has_remarks = random.below(2) == 0;
    let (first, before) = (copy::save(cluster, has_remarks), Before::of(cluster));
    cluster.wait(random.below(30_000));
    let target = faults::inject(fault, cluster, random);
    let second_at = target.at + WAIT_MS + random.below(30_000);
    let mut second = None;
    let mut wait = |cluster: &mut Cluster, ms| {
        let end = cluster.now() + ms;
        if second.is_none() && end >= second_at {
            cluster.wait(second_at - cluster.now());
            let harm = Harm::of(fault, &target, &before, cluster);
            second = Some((copy::save(cluster, has_remarks), before.lost_and_reset(cluster), harm));
        }
        cluster.wait(end - cluster.now());
    };
    if random.below(2) == 0 {
        run.watch(20_000 + random.below(130_000), cluster, random, &mut wait);
    }
    let restart_ms = target.at.saturating_sub(cluster.now());
    run.finish(cluster, random, &mut wait);
    let is_stall_over = judge::is_stall_over(&target, cluster);
    let rest_ms = second_at.saturating_sub(cluster.now());
    wait(cluster, rest_ms);
    let (second, truth, harm) = second.unwrap();

    let mut set_back = set_back_in_copies(&run, |copies| &copies[run.prepared - 1]);
    let stepwise = set_back_in_copies(&run, |copies| copies.last().unwrap());
    let mut places = stepwise.iter().flat_map(Offsets::keys);
    let needs_history =
        places.any(|place| !set_back.iter().any(|offsets| offsets.contains_key(place)));
    set_back.extend(stepwise);
    let mut expected = harm.of_guard(&set_back, is_stall_over);
    // On a volume, a group that has committed since the step looks like one without new records.
    if fault == Fault::LateStall
        && !(cluster.is_kafka
            && run.can_show_stall(target.at, cluster.groups[target.group].commit_ms))
    {
        expected = Expected::Hidden;
    }
    // A restart beside an ignored dead broker is an outage. Once it has ended, only the copies in between show it.
    let had_outage = cluster.has_refused_writes && !cluster.refuses_writes();
    let is_outage_shown = run.copies.iter().any(|copy| copy.shows_outage);
    let verdict = match run.outcome().exit_code {
        0 if is_outage_shown => Err("it passes an outage that a copy shows"),
        2 if fault == Fault::MorePartitions && expected == Expected::Pass => Ok(POLICY_UNKNOWN),
        1 if had_outage && expected == Expected::Pass => Ok(ENDED_OUTAGE_STOPS),
        _ => rules.of_guard(&expected, &run, restart_ms, needs_history),
    };
    score.add_waits(cluster, &run, verdict);
    results.push(("guard", verdict));
    let [earlier, old, new] = run.decisive();
    if new.is_during_step {
        let is_true = fault.is_harmful() || had_outage || !set_back.iter().all(Offsets::is_empty);
        results.push((
            "a copy during the step",
            is_true.then_some("proves a loss").ok_or("stops a harmless step"),
        ));
    }
    // An older file would bring a lost offset back.
    if set_back.iter().all(Offsets::is_empty) {
        let series = worsen::series(&old.read, &new.read, cluster, random);
        results.push(("series", rules.of_series(&run, &series, random.below(2) == 0)));
    }

    // Only an earlier copy shows that consumers had stopped before the first.
    let earlier = (fault == Fault::StoppedConsumers).then_some(&earlier.read);
    let mut copies = [first, second];
    let clean = guide::run(earlier, &copies, second_at);
    let (damage, how) = copy::damage(&mut copies[random.below(2) as usize], random);
    let damaged = guide::run(earlier, &copies, second_at);
    if is_shown {
        let answer = guide::text(&run.outcome().answer);
        println!(
            "{}\n{fault:?}: {harm:?}\nguard: {answer}\n{clean:?}\n{how}\n{damaged:?}",
            cluster.steps.join("\n")
        );
        copies.iter().for_each(copy::print);
    }
    let of_clean = rules.of_offsets(&truth, &clean, Damage::Harmless);
    let of_pair = match rules.of_clean(&harm.of_pair(&truth), &clean) {
        // Two copies can show such an outage too, by the leaders that it has left.
        Ok(NO_HARM_STOPS) if had_outage && clean.exit_code == 1 => Ok(ENDED_OUTAGE_STOPS),
        Ok(NO_HARM_STOPS) if fault == Fault::MorePartitions && clean.exit_code == 2 => {
            Ok(POLICY_UNKNOWN)
        }
        verdict => verdict,
    };
    results.push(("pair", of_clean.and(of_pair)));
    let of_damaged = rules.of_offsets(&truth, &damaged, damage);
    results.push(("damage", of_damaged.and(rules.of_damaged(damage, &clean, &damaged))));
    for (check, mut result) in results {
        if result == Ok(NO_HARM_STOPS) && harm.has_idled_broker {
            result = Ok("no harm stops: the only writer of a kaas broker has finished");
        }
        score.seeds.entry((check, result)).or_default().push((seed, fault));
    }
}

/// The offsets that were gone or lower when any copy during or after the step was taken, unless a failover hid their group.
///
/// `base` selects the copy to compare with, from those taken so far.
fn set_back_in_copies(run: &Run, base: impl Fn(&[Taken]) -> &Taken) -> Vec<Offsets> {
    let copies = (run.prepared..run.copies.len()).flat_map(|index| {
        let (old, new) = (base(&run.copies[..index]), &run.copies[index]);
        judge::lost_and_reset(&old.committed, &new.committed).map(|mut offsets| {
            offsets.retain(|(group, ..), _| {
                !old.omitted.contains(group) && !new.omitted.contains(group)
            });
            offsets
        })
    });
    copies.collect()
}

impl Score {
    fn add_waits(&mut self, cluster: &Cluster, run: &Run, verdict: Verdict) {
        let system = if cluster.is_kafka { "Kafka" } else { "kaas" };
        let is_brisk = cluster.groups.iter().all(|group| {
            group.commit_ms <= 5_000 && ![Habit::Behind, Habit::Poisoned].contains(&group.habit)
        });
        let mut add = |name: String, ms| self.waits_ms.entry(name).or_default().push(ms);
        for groups in
            ["any groups"].into_iter().chain(is_brisk.then_some("5 s commits, no backlog"))
        {
            add(format!("{system}, {groups}, before"), run.waited_ms[0]);
            if let Ok(verdict @ (NO_HARM_PASSES | "shown harm stops")) = verdict {
                add(format!("{system}, {groups}, until {verdict}"), run.waited_ms[1]);
            }
        }
    }
}

/// The counts of a long run survive a seed that panics.
impl Drop for Score {
    fn drop(&mut self) {
        for ((check, result), seeds) in &self.seeds {
            let first = Vec::from_iter(seeds.iter().take(12).map(|(seed, _)| seed));
            println!("{check}: {result:?}: {}, first in {first:?}", seeds.len());
            if ["guard", "pair"].contains(check) {
                let mut faults = BTreeMap::<_, [u32; 2]>::new();
                for (seed, fault) in seeds {
                    faults.entry(fault).or_default()[*seed as usize % 2] += 1;
                }
                println!("    in [Kafka, kaas]: {faults:?}");
            }
        }
        for (name, waits) in &mut self.waits_ms {
            waits.sort_unstable();
            let [median, p95, most] =
                [50, 95, 100].map(|percent| waits[(waits.len() - 1) * percent / 100] / 1_000);
            println!(
                "{name}: median {median} s, p95 {p95} s, at most {most} s, of {}",
                waits.len()
            );
        }
    }
}
