//! The performance statements of this project: ratios of two ways to do one thing, in one run.
//!
//! `cargo bench --bench ratios` prints them; `-- --json` prints one JSON object instead. Exit 1 if a limit is missed.
//!
//! 1,000,000 group ids, 9 brokers, one dead; plans are made for some thousand groups. Each round runs every contestant once, in turn, so that a slow moment of
//! the machine hits all of them; the ratio is the median of the ratios of the rounds, noise is their middle half.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    clippy::as_conversions
)]

mod support;

use std::collections::HashMap;
use std::num::NonZeroU32;
use std::process::ExitCode;
use std::sync::Arc;

use orrery_analysis::plan::{PlanOptions, PlanStart, plan};
use orrery_measure::plan::{BrokerSelection, Change, Plan, ShutdownMode, Start};
use orrery_model::base::hash::{FNV_BASIS, FNV_PRIME, fnv1a_32};
use orrery_model::kaas::assignment::{Assignment, BrokerRow, GroupEntry, Health};
use orrery_model::kaas::placement::{Entries, Placement, coordinators_of, coordinators_of_lines};
use orrery_model::kaas::routing::Brokers;
use support::{Contestants, Rounds, millis};

fn main() -> ExitCode {
    let mut bench = Bench::new();
    bench.check();
    let rounds = Rounds::play(&mut bench, CONTESTANTS);
    let ratios = [
        rounds.at_most(1.3, "bulk route / bare FNV loop", "bulk route", "bare FNV loop"),
        rounds.at_most(
            1.3,
            "bulk route of lines / bare FNV loop over lines",
            "bulk route of lines",
            "bare FNV loop over lines",
        ),
        rounds.at_most(
            1.3,
            "placement, first resolution / bare FNV loop",
            "placement, first resolution",
            "bare FNV loop",
        ),
        rounds.at_least(
            6.0,
            "clone, sort, hash map per call / bulk route",
            "clone, sort, hash map per call",
            "bulk route",
        ),
        rounds.at_least(
            6.0,
            "clone, sort, hash map per call / one route call",
            "clone, sort, hash map per call",
            "one route call per id",
        ),
        rounds.at_most(
            0.1,
            "toggle a broker / placement, first resolution",
            "toggle a broker on the placement",
            "placement, first resolution",
        ),
        // 2 is linear, 4 is quadratic.
        rounds.at_most(
            3.0,
            "plan of a restart, twice the groups / once",
            "plan of a restart, twice the groups",
            "plan of a restart",
        ),
    ];
    let about = format!("{KEYS} group ids, {BROKERS} brokers, one dead");
    rounds.report(&about, &ratios)
}

const CONTESTANTS: &Contestants<Bench> = &[
    ("bare FNV loop", |bench| {
        let hashes = bench.keys.iter().map(|key| fnv1a_32(key.as_bytes()));
        millis(|| hashes.fold(0, |sum, hash| sum ^ hash))
    }),
    ("bare FNV loop over lines", |bench| millis(|| bare_lines(bench.lines.as_bytes()))),
    ("bulk route", |bench| {
        millis(|| coordinators_of(bench.keys.iter().map(String::as_str), &bench.brokers))
    }),
    ("bulk route of lines", |bench| {
        millis(|| coordinators_of_lines(bench.lines.as_bytes(), &bench.brokers).unwrap())
    }),
    ("one route call per id", |bench| millis(|| bench.calls())),
    ("clone, sort, hash map per call", |bench| millis(|| naive(&bench.keys, &bench.ids))),
    ("placement, first resolution", |bench| {
        let keys = bench.keys.iter().map(String::as_str);
        millis(|| {
            let placement = Placement::of(keys, &Entries::none(), &bench.brokers).unwrap();
            placement.coordinators_into(&bench.brokers, &mut bench.coordinators);
            placement
        })
    }),
    ("toggle a broker on the placement", |bench| {
        let coordinators = &mut bench.coordinators;
        millis(|| bench.placement.coordinators_into(&bench.toggled, coordinators))
    }),
    ("plan of a restart", |bench| millis(|| restart(&bench.assignment))),
    ("plan of a restart, twice the groups", |bench| millis(|| restart(&bench.assignment_twice))),
];

struct Bench {
    keys: Vec<String>,
    lines: String,
    ids: Vec<String>,
    brokers: Brokers,
    toggled: Brokers,
    placement: Placement,
    coordinators: Vec<u32>,
    /// assignment.json with an entry for each group.
    assignment: String,
    assignment_twice: String,
}

impl Bench {
    fn new() -> Self {
        let keys: Vec<String> = (0..KEYS).map(shape).collect();
        let ids: Vec<String> = (0..BROKERS).map(|n| format!("kaas-{n}")).collect();
        let brokers = Brokers::from_ids(&ids, &ids).with_alive("kaas-4", false);
        let toggled = brokers.clone().with_alive("kaas-7", false);
        let placement =
            Placement::of(keys.iter().map(String::as_str), &Entries::none(), &brokers).unwrap();
        Self {
            lines: keys.join("\n"),
            coordinators: placement.coordinators(&brokers),
            assignment: assignment(&keys[..PLANNED], &brokers),
            assignment_twice: assignment(&keys[..2 * PLANNED], &brokers),
            keys,
            ids,
            brokers,
            toggled,
            placement,
        }
    }

    /// All contestants do the same work.
    fn check(&self) {
        let expected = naive(&self.keys, &self.ids);
        assert_eq!(coordinators_of(self.keys.iter().map(String::as_str), &self.brokers), expected);
        assert_eq!(coordinators_of_lines(self.lines.as_bytes(), &self.brokers).unwrap(), expected);
        assert_eq!(self.placement.coordinators(&self.brokers), expected);
        assert_eq!(self.calls(), expected);
    }

    fn calls(&self) -> Vec<u32> {
        self.keys.iter().map(|key| self.brokers.route(key).coordinator.unwrap()).collect()
    }
}

/// FNV-1a 32 of bytes in which a line feed ends each id, and nothing but that.
fn bare_lines(bytes: &[u8]) -> u32 {
    let (mut sum, mut hash) = (0, FNV_BASIS);
    for &byte in bytes {
        if byte == b'\n' {
            sum ^= hash;
            hash = FNV_BASIS;
        } else {
            hash = (hash ^ u32::from(byte)).wrapping_mul(FNV_PRIME);
        }
    }
    sum ^ hash
}

/// The form to beat: for each id it clones and sorts the broker ids and builds a map of who is alive.
fn naive(keys: &[String], ids: &[String]) -> Vec<u32> {
    let coordinator = |key: &String| {
        let mut sorted = ids.to_vec();
        sorted.sort();
        let alive: HashMap<String, bool> =
            sorted.iter().map(|id| (id.clone(), id != "kaas-4")).collect();
        let slot = fnv1a_32(key.as_bytes()) as usize % sorted.len();
        if alive[&sorted[slot]] {
            return slot as u32;
        }
        let up: Vec<usize> = (0..sorted.len()).filter(|&index| alive[&sorted[index]]).collect();
        up[slot % up.len()] as u32
    };
    keys.iter().map(coordinator).collect()
}

fn assignment(groups: &[String], brokers: &Brokers) -> String {
    let rows = brokers.ids().iter().map(|id| BrokerRow {
        id: id.clone(),
        health: Health::Alive,
        last_seen: String::new(),
        extra: Vec::new(),
    });
    let entries = groups.iter().map(|group| GroupEntry {
        group_id: Arc::from(group.as_str()),
        broker: Arc::from(
            brokers.ids()[brokers.route(group).coordinator.unwrap() as usize].as_str(),
        ),
        epoch: 1,
        extra: Vec::new(),
    });
    let assignment = Assignment {
        brokers: rows.collect(),
        consumer_groups: entries.collect(),
        ..Assignment::default()
    };
    assignment.to_text()
}

fn restart(assignment: &str) -> Plan {
    let restart = Change::Restart {
        restart: BrokerSelection::These(vec!["kaas-0".to_owned(), "kaas-1".to_owned()]),
        how: ShutdownMode::Crash,
        batch: NonZeroU32::MIN,
    };
    let assignment = Assignment::parse(assignment).unwrap();
    plan(&PlanStart::from(Start::new(assignment, [])), &[restart], &PlanOptions::default())
        .unwrap()
        .plan
}

/// Ids as they occur: short ones, connector names, dotted ones with a suffix.
fn shape(n: u32) -> String {
    match n % 3 {
        0 => format!("group-{n}"),
        1 => format!("connect-sink-orders-{n}"),
        _ => format!("svc.{}.{n}", n % 97),
    }
}

const KEYS: u32 = 1_000_000;
const BROKERS: u32 = 9;
/// Groups of the smaller plan.
const PLANNED: usize = 5000;
