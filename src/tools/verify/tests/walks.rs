//! Random walks through models too large to search: the invariants hold and the full simulation
//! agrees.
//!
//! Set `SEED=7` to run and print one walk of 100 events. `RUNS=100000` runs ten million events, and
//! `FROM=100000 RUNS=100000` the next ten million.

use std::sync::LazyLock;

use orrery_model::protocol::design::Rules;
use orrery_scenario::{self as scenario, Outcome};
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use orrery_verify::explore::{Model, Walk, variants};

#[test]
fn random_walks_keep_invariants_and_match_the_simulation() {
    let excused = Tally::new(&KNOWN_VIOLATIONS);
    every_seed(2_000, |seed, print| {
        let mut random = Random::new(seed);
        // One walk in four uses an incorrect variant; docs/RULES.md lists its violations.
        let is_broken = random.one_of(&[true, false, false, false]);
        let (_, model) = match is_broken {
            true => &BROKEN[random.below(BROKEN.len() as u64) as usize],
            false => &*REAL,
        };
        let mut walk = Walk::new(model);
        while walk.events() < EVENTS {
            for invariant in walk.step(random.below(1 << 32) as u32) {
                assert!(
                    is_broken || KNOWN_VIOLATIONS.contains(&invariant.id),
                    "{} is broken:\n{}",
                    invariant.id,
                    walk.verdict(invariant).scenario.unwrap_or_default()
                );
                excused.count_if(invariant.id, !is_broken);
            }
        }
        if print {
            println!("{}", walk.story().unwrap().to_text());
        }
        if !simulation_agrees(&walk) {
            let short = walk.shortened(|walk| !simulation_agrees(walk)).story().unwrap();
            let report = scenario::run(&short, None).to_text("walk");
            panic!("a whole cluster does something else:\n{}{report}", short.to_text());
        }
    });
}

/// A violation between loading an assignment and sweeping has no scenario.
#[test]
fn long_counterexamples_shrink() {
    let mut shrunk = Vec::new();
    for (variant, model) in &*BROKEN {
        let mut random = Random::new(7);
        let mut walk = Walk::new(model);
        let mut seen = Vec::from(KNOWN_VIOLATIONS);
        while walk.events() < 5 * EVENTS {
            for invariant in walk.step(random.below(1 << 32) as u32) {
                if seen.contains(&invariant.id) {
                    continue;
                }
                seen.push(invariant.id);
                let verdict = walk.verdict(invariant);
                let failed = verdict.scenario.map(|story| {
                    let story = scenario::parse(&story).unwrap();
                    let failures = scenario::run(&story, None).failures;
                    let failed: Vec<_> =
                        failures.iter().map(|failure| failure.step as usize).collect();
                    failed == [story.steps.len() - 1]
                });
                let (long, short) = (walk.events(), verdict.steps.len());
                shrunk.push((*variant, invariant.id, long, short, failed));
            }
        }
    }
    // Variant, invariant, events before and after shrinking, and whether the scenario fails at its
    // last step.
    let expected = [
        ("alive-count", "narrow-moves", 1, 1, Some(true)),
        ("alive-only", "narrow-moves", 1, 1, Some(true)),
        ("rendezvous", "narrow-moves", 23, 3, Some(true)),
        ("rendezvous", "first-entry-confirms", 23, 3, Some(true)),
        ("group-quiet", "entries-outlive-silence", 31, 3, Some(true)),
        ("group-quiet", "no-move-without-cause", 85, 7, Some(true)),
        ("explicit-only", "a-sweep-spares-its-own", 178, 8, Some(true)),
        ("explicit-everywhere", "every-group-is-served", 1, 1, Some(true)),
        ("owned", "no-ghosts-after-a-sweep", 187, 8, Some(true)),
        ("none", "no-ghosts-after-a-sweep", 121, 7, Some(true)),
        ("off", "lists-are-filtered", 121, 6, None),
    ];
    assert_eq!(shrunk, expected);
}

fn simulation_agrees(walk: &Walk<'_>) -> bool {
    scenario::run(&walk.story().unwrap(), None).outcome() == Outcome::Passed
}

fn model(rules: Rules) -> Model {
    Model::new(4, 2, rules).unwrap()
}

static REAL: LazyLock<(&str, Model)> = LazyLock::new(|| ("", model(Rules::default())));

/// A model for each incorrect rule variant.
static BROKEN: LazyLock<Vec<(&str, Model)>> = LazyLock::new(|| {
    let broken = variants().map(|(rule, variant)| {
        let mut rules = Rules::default();
        rules.set(rule, variant).unwrap();
        (variant, model(rules))
    });
    broken.collect()
});

/// Invariants that the default rules also violate; see docs/RULES.md.
const KNOWN_VIOLATIONS: [&str; 2] = ["one-coordinator", "deleted-stays-deleted"];
const EVENTS: u32 = 100;
