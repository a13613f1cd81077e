//! Random groups that grow and shrink: what holds for every assignment, whoever computes it.
//!
//! Set `SEED=7` to play and print one run, or `RUNS=100000` to play more of them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::assignor::{Assignor, Group, Member, Partition, Report, Topic, Why};
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use strum::VariantArray;

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Rule {
    PartitionGoesToASubscriber,
    OwnedPartitionIsWithheld,
    EachTopicIsSharedFairly,
    AllPartitionsAreSharedFairly,
    StickyKeepsAllThatCanStay,
}

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum ClaimRule {
    ExceptionIsReported,
    NoPartitionIsGivenTwice,
}

#[test]
fn every_partition_goes_to_one_subscriber_and_shares_are_fair() {
    let tally = Tally::new(Rule::VARIANTS);
    every_seed(20_000, |seed, print| {
        let mut random = Random::new(seed);
        let alike = random.below(2) == 0;
        let mut group = group(&mut random, alike);
        for assignor in Assignor::ALL {
            let mut group = group.clone();
            for _ in 0..3 {
                let next = settle(&tally, assignor, &group, alike, print);
                group = change(&mut random, next, alike);
            }
        }
        group.members.clear();
        for assignor in Assignor::ALL {
            assert_eq!(assignor.assign(&group), Ok(Vec::new()), "nobody is there");
        }
    });
}

#[test]
fn claims_that_no_client_sends_end_in_an_answer_or_an_exception_of_kafka() {
    let tally = Tally::new(ClaimRule::VARIANTS);
    every_seed(20_000, |seed, print| {
        let mut random = Random::new(seed);
        let mut group = group(&mut random, false);
        group.generation_seen = Some(random.below(9) as i32);
        let names = ["t0", "t1", "t2", "unknown"];
        for member in &mut group.members {
            let claim = |random: &mut Random| Partition {
                topic: Arc::from(random.one_of(&names)),
                partition: random.below(9) as i32 - 1,
            };
            member.owned = (0..random.below(9)).map(|_| claim(&mut random)).collect();
            member.generation = random.below(4) as i32 - 1;
            member.subscription_generation = random.below(4) as i32 - 1;
            if random.below(4) == 0 {
                member.topics.clear();
            }
        }
        for assignor in Assignor::ALL {
            let result = assignor.assign(&group);
            if print {
                println!("{assignor:?}: {result:?}");
            }
            tally.count_if(ClaimRule::ExceptionIsReported, result.is_err());
            assert_eq!(Report::of(assignor, &group).exception, result.clone().err());
            let places = result.unwrap_or_default().into_iter().map(|placed| placed.partition);
            let places: Vec<Partition> = places.collect();
            let distinct = places.iter().collect::<BTreeSet<_>>().len();
            // Where a partition that does not exist is claimed, Kafka itself gives others to two members.
            let is_there = |claimed: &Partition| {
                let topic = group.topics.get(&claimed.topic);
                topic.is_none_or(|topic| (0..topic.partitions as i32).contains(&claimed.partition))
            };
            let mut claimed = group.members.iter().flat_map(|member| &member.owned);
            let applies = places.len() > 1 && claimed.all(is_there);
            if tally.count_if(ClaimRule::NoPartitionIsGivenTwice, applies) {
                assert_eq!(distinct, places.len(), "{assignor:?}");
            }
        }
    });
}

fn group(random: &mut Random, alike: bool) -> Group {
    let mut group = Group::default();
    let with_racks = random.below(4) == 0;
    for topic in 0..random.below(4) {
        let partitions = random.below(9) as u32;
        let racks = || (0..partitions).map(|partition| vec![rack(u64::from(partition))]).collect();
        let racks = if with_racks { racks() } else { Vec::new() };
        let id = u128::from(random.below(1 << 40)) << 64;
        group.topics.insert(Arc::from(format!("t{topic}")), Topic { partitions, racks, id });
    }
    group = change(random, group, alike);
    group
}

/// Members come and go, and subscribe to the same topics or to their own.
fn change(random: &mut Random, mut group: Group, alike: bool) -> Group {
    group.members.retain(|_| random.below(4) > 0);
    for _ in 0..=random.below(4) {
        let id = format!("m{}", random.below(1 << 20));
        if group.members.iter().any(|member| *member.id == *id) {
            continue;
        }
        let mut topics: Vec<Arc<str>> = group.topics.keys().cloned().collect();
        topics.retain(|_| alike || random.below(3) > 0);
        if topics.is_empty() {
            topics.push(Arc::from("t0"));
        }
        group.members.push(Member {
            instance: (random.below(5) == 0).then(|| Arc::from(format!("i{id}"))),
            rack: (random.below(3) == 0).then(|| rack(random.below(3))),
            id: Arc::from(id),
            topics,
            ..Member::default()
        });
    }
    group
}

fn rack(number: u64) -> Arc<str> {
    Arc::from(format!("r{}", number % 3))
}

/// Plays rounds until nothing is withheld, and checks each.
fn settle(
    tally: &Tally<Rule>,
    assignor: Assignor,
    group: &Group,
    alike: bool,
    print: bool,
) -> Group {
    let mut group = group.clone();
    for _ in 0..ROUNDS_MAX {
        let report = Report::of(assignor, &group);
        if print {
            println!("{group:#?}\n{report:#?}");
        }
        check(tally, assignor, &group, &report, alike);
        group = report.next(&group);
        if report.totals.withheld == 0 {
            return group;
        }
    }
    panic!("{assignor:?} never comes to an end");
}

fn check(tally: &Tally<Rule>, assignor: Assignor, group: &Group, report: &Report, alike: bool) {
    assert_eq!(report.exception, None);
    let read = group.topics.iter().filter(|(name, _)| subscribers(group, name).next().is_some());
    let expected = read.flat_map(|(name, topic)| {
        (0..topic.partitions as i32).map(move |number| (&**name, number))
    });
    let given = report.partitions.iter().map(|row| (&*row.topic, row.partition));
    assert_eq!(given.collect::<Vec<_>>(), expected.collect::<Vec<_>>(), "each once");
    for row in &report.partitions {
        tally.count(Rule::PartitionGoesToASubscriber);
        assert!(subscribers(group, &row.topic).any(|member| member.id == row.to), "{row:?}");
        let holders = group.members.iter().filter(|member| {
            let own = member
                .owned
                .iter()
                .any(|own| own.topic == row.topic && own.partition == row.partition);
            own && member.id != row.to
        });
        if assignor == Assignor::CooperativeSticky && holders.count() > 0 {
            tally.count(Rule::OwnedPartitionIsWithheld);
            assert_eq!(row.why, Why::Withheld, "{row:?}: somebody still reads it");
        }
    }
    if matches!(assignor, Assignor::Range | Assignor::ServerRange) {
        let mut shares: BTreeMap<&str, BTreeMap<&str, u32>> = BTreeMap::new();
        for row in &report.partitions {
            *shares.entry(&row.topic).or_default().entry(&row.to).or_default() += 1;
        }
        for (topic, shares) in shares {
            tally.count(Rule::EachTopicIsSharedFairly);
            let least = if shares.len() < subscribers(group, topic).count() {
                0
            } else {
                *shares.values().min().unwrap()
            };
            assert!(shares.values().max().unwrap() - least <= 1, "{topic}: {shares:?}");
        }
    } else if alike && report.totals.withheld == 0 {
        tally.count(Rule::AllPartitionsAreSharedFairly);
        assert!(report.totals.most - report.totals.least <= 1, "{:?}", report.totals);
    }
    if alike
        && assignor == Assignor::Sticky
        && group.members.iter().all(|member| member.rack.is_none())
    {
        tally.count_if(Rule::StickyKeepsAllThatCanStay, report.totals.kept > 0);
        assert_eq!(report.totals.kept, most_that_can_stay(group, report.totals.partitions));
    }
}

fn subscribers<'g>(group: &'g Group, topic: &'g str) -> impl Iterator<Item = &'g Member> {
    let subscribes = move |member: &&Member| member.topics.iter().any(|own| **own == *topic);
    group.members.iter().filter(subscribes)
}

/// Everybody keeps up to the smaller share, and as many as may have the larger one keep one more.
fn most_that_can_stay(group: &Group, partitions: u32) -> u32 {
    let members = group.members.len() as u32;
    let (share, larger) = (partitions / members, partitions % members);
    let owned = || group.members.iter().map(|member| member.owned.len() as u32);
    let above = owned().filter(|owned| *owned > share).count() as u32;
    owned().map(|owned| owned.min(share)).sum::<u32>() + above.min(larger)
}

const ROUNDS_MAX: usize = 4;
