//! What assignors cost, and how that grows with the group.
//!
//! `cargo bench --bench assignors` prints it; `-- --json` prints one JSON object instead. Exit 1 if a limit is missed.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    clippy::as_conversions
)]

#[allow(dead_code, reason = "another benchmark has lower limits, too")]
mod support;

use std::process::ExitCode;
use std::sync::Arc;

use orrery_model::assignor::{Assignor, Group, Member, Report, Topic};
use support::{Contestants, Rounds, millis};

fn main() -> ExitCode {
    let mut bench = Bench {
        eighth: group(125, true),
        quarter: group(250, true),
        half: group(500, true),
        whole: group(1_000, true),
        unequal: group(1_000, false),
    };
    let rounds = Rounds::play(&mut bench, CONTESTANTS);
    // n log n makes 2.2 times a doubling, and 10.3 times three of them.
    let ratios = [
        rounds.at_most(
            3.0,
            "sticky, 250 members / 125",
            "sticky, 250 members",
            "sticky, 125 members",
        ),
        rounds.at_most(
            3.0,
            "sticky, 500 members / 250",
            "sticky, 500 members",
            "sticky, 250 members",
        ),
        rounds.at_most(3.0, "sticky, 1,000 members / 500", "sticky", "sticky, 500 members"),
        rounds.at_most(12.0, "sticky, 1,000 members / 125", "sticky", "sticky, 125 members"),
    ];
    rounds.report("1,000 members, 10,000 partitions, one member new", &ratios)
}

struct Bench {
    eighth: Group,
    quarter: Group,
    half: Group,
    whole: Group,
    unequal: Group,
}

const CONTESTANTS: &Contestants<Bench> = &[
    ("range", |bench| cost(Assignor::Range, &bench.whole)),
    ("roundrobin", |bench| cost(Assignor::RoundRobin, &bench.whole)),
    ("sticky", |bench| cost(Assignor::Sticky, &bench.whole)),
    ("sticky, 500 members", |bench| cost(Assignor::Sticky, &bench.half)),
    ("sticky, 250 members", |bench| cost(Assignor::Sticky, &bench.quarter)),
    ("sticky, 125 members", |bench| cost(Assignor::Sticky, &bench.eighth)),
    ("cooperative-sticky", |bench| cost(Assignor::CooperativeSticky, &bench.whole)),
    ("uniform", |bench| cost(Assignor::Uniform, &bench.whole)),
    ("server-range", |bench| cost(Assignor::ServerRange, &bench.whole)),
    ("sticky, unequal subscriptions", |bench| cost(Assignor::Sticky, &bench.unequal)),
    ("uniform, unequal subscriptions", |bench| cost(Assignor::Uniform, &bench.unequal)),
];

fn cost(assignor: Assignor, group: &Group) -> f64 {
    millis(|| assignor.assign(group).unwrap())
}

/// Ten partitions a member in ten topics; all but one member have what `sticky` gave them.
fn group(members: u32, alike: bool) -> Group {
    let mut group = Group::default();
    for topic in 0..10_u32 {
        let (partitions, id) = (members, u128::from(topic + 1) << 70);
        group.topics.insert(
            Arc::from(format!("topic-{topic}")),
            Topic { partitions, id, racks: Vec::new() },
        );
    }
    let topics: Vec<Arc<str>> = group.topics.keys().cloned().collect();
    let member = |number: usize| Member {
        id: Arc::from(format!("consumer-{number}")),
        topics: topics
            .iter()
            .enumerate()
            .filter(|(topic, _)| alike || !(topic + number).is_multiple_of(3))
            .map(|(_, name)| Arc::clone(name))
            .collect(),
        ..Member::default()
    };
    group.members = (1..members as usize).map(member).collect();
    let mut group = Report::of(Assignor::Sticky, &group).next(&group);
    group.members.push(member(0));
    group
}
