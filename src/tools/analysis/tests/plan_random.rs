//! Planning by equivalence class must give the same result as planning each group alone.
//!
//! Set `SEED=7` to run and print one case, or `RUNS=100000` to run more.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_analysis::plan::{PlanOptions, PlanStart, plan};
use orrery_measure::plan::{
    Active, AllKeyword, BrokerSelection, Change, Plan, ShutdownMode, Start,
};
use orrery_model::kaas::assignment::{Assignment, BrokerRow, GroupEntry, Health};
use orrery_model::kaas::movement::Move;
use orrery_model::protocol::design::RULES;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use strum::VariantArray;

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Rule {
    MovesAreEqual,
    UnservedGroupsAreEqual,
    ErrorIsTheSame,
}

#[test]
fn class_plan_equals_per_group_plans() {
    let tally = Tally::new(Rule::VARIANTS);
    every_seed(150, |seed, print| {
        let mut random = Random::new(seed);
        let (assignment, groups) = volume(&mut random);
        let changes: Vec<Change> =
            (0..=random.below(3)).map(|_| change(&mut random, &assignment)).collect();
        let active = match random.below(3) {
            0 => Active::Entries,
            1 => Active::All,
            _ => Active::These(groups.iter().step_by(2).cloned().collect()),
        };
        let mut options = PlanOptions { active, ..PlanOptions::default() };
        if random.below(2) == 0 {
            let rule = random.one_of(RULES);
            options.rules.set(rule.id, random.one_of(rule.variants));
        }
        if print {
            println!("{options:?}\n{changes:?}");
            println!("{}", assignment.to_text());
        }
        let run = |start: PlanStart| {
            let mut options = options.clone();
            if let Active::These(listed) = &mut options.active {
                listed.retain(|group| start.cluster.groups.contains_key(group));
            }
            plan(&start, &changes, &options).map(|forecast| forecast.plan)
        };
        let whole = run(PlanStart::from(Start::new(assignment.clone(), groups.clone())));
        let alone = groups.iter().map(|group| {
            let mut assignment = assignment.clone();
            let is_own = |entry: &GroupEntry| entry.group_id == *group;
            assignment.consumer_groups.retain(is_own);
            run(PlanStart::from(Start::new(assignment, [group.clone()])))
        });
        match whole {
            Ok(whole) => {
                let has_outage = whole.steps.iter().any(|step| step.unserved > 0);
                tally.count_if(Rule::UnservedGroupsAreEqual, has_outage);
                tally.count_if(Rule::MovesAreEqual, whole.moves > 0);
                assert_eq!(
                    combine(&[whole]),
                    combine(&alone.map(Result::unwrap).collect::<Vec<_>>())
                );
            }
            Err(error) => {
                tally.count(Rule::ErrorIsTheSame);
                alone.for_each(|alone| assert_eq!(alone.unwrap_err(), error));
            }
        }
    });
}

/// Combines plans for disjoint sets of groups.
fn combine(plans: &[Plan]) -> (Vec<Move>, [u32; 4], Vec<Step>) {
    let sum = |count: fn(&Plan) -> u32| plans.iter().map(count).sum();
    let steps = (0..plans[0].steps.len()).map(|at| {
        let steps = || plans.iter().map(|plan| &plan.steps[at]);
        let mut loads: BTreeMap<Arc<str>, (u32, u32)> = BTreeMap::new();
        for load in steps().flat_map(|step| &step.load) {
            let sum = loads.entry(load.broker.clone()).or_default();
            *sum = (sum.0 + load.entries, sum.1 + load.hash);
        }
        Step {
            action: steps().next().unwrap().action.text(),
            moved: steps().flat_map(|step| step.moved.clone()).collect(),
            unserved: steps().map(|step| step.unserved).sum(),
            loads,
        }
    });
    let moved = plans.iter().flat_map(|plan| plan.moved.clone()).collect();
    let counts = [
        sum(|plan| plan.groups),
        sum(|plan| plan.moves),
        sum(|plan| plan.touched),
        sum(|plan| plan.bill.rebalances),
    ];
    (moved, counts, steps.collect())
}

#[derive(Debug, PartialEq)]
struct Step {
    action: String,
    moved: Vec<Move>,
    unserved: u32,
    /// By entry and by hash.
    loads: BTreeMap<Arc<str>, (u32, u32)>,
}

/// Up to six brokers of any health and forty groups, most of them with an entry, some with two.
fn volume(random: &mut Random) -> (Assignment, BTreeSet<Arc<str>>) {
    let health = [Health::Alive, Health::Alive, Health::Alive, Health::Draining, Health::Dead];
    let rows = 1 + random.below(6);
    let mut row = |at: u64| BrokerRow {
        id: format!("kaas-{at}"),
        health: random.one_of(&health),
        last_seen: String::new(),
        extra: Vec::new(),
    };
    let mut brokers: Vec<BrokerRow> = (0..rows).map(&mut row).collect();
    if rows == 4 {
        // A duplicated broker counts toward the divisor each time.
        let again = [row(2), row(2), row(2), row(2)];
        brokers.extend_from_slice(&again[..1 + random.below(4) as usize]);
    }
    let groups: BTreeSet<Arc<str>> = (0..40).map(|n| Arc::from(format!("group-{n}"))).collect();
    let mut entries = Vec::new();
    for group in groups.iter().chain(groups.iter().step_by(7)) {
        if random.below(4) > 0 {
            entries.push(GroupEntry {
                group_id: group.clone(),
                // An entry may point to an unlisted broker.
                broker: Arc::from(format!("kaas-{}", random.below(rows + 1))),
                epoch: 1,
                extra: Vec::new(),
            });
        }
    }
    let assignment = Assignment {
        controller: "kaas-0".to_owned(),
        brokers,
        consumer_groups: entries,
        ..Assignment::default()
    };
    (assignment, groups)
}

fn change(random: &mut Random, assignment: &Assignment) -> Change {
    let broker = format!("kaas-{}", random.below(assignment.brokers.len() as u64));
    let how = random.one_of(&[ShutdownMode::Crash, ShutdownMode::Drain, ShutdownMode::Replace]);
    match random.below(7) {
        0 => Change::Down { down: broker },
        1 => Change::Drain { drain: broker },
        2 => Change::Add { add: format!("kaas-{}", random.below(9)) },
        3 => Change::Remove { remove: broker },
        4 => {
            let rule = random.one_of(RULES);
            Change::Rule { rule: rule.id, variant: random.one_of(rule.variants) }
        }
        5 => Change::Restart {
            restart: BrokerSelection::These(vec![broker]),
            how,
            batch: NonZeroU32::MIN,
        },
        _ => Change::Restart {
            restart: BrokerSelection::All(AllKeyword::All),
            how,
            batch: NonZeroU32::new(1 + random.below(3) as u32).unwrap(),
        },
    }
}
