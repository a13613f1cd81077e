//! Without the cause that a run's reason names, the harm must shrink.
//!
//! The judge reads the English answer, edits the scenario, and measures both runs itself. It shares
//! only the simulator with the answer.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use orrery_model::client::ownership_log::Entry;
use orrery_model::sim::Simulation;
use orrery_testing::Tally;
use orrery_testing::random::every_seed;
use serde_json::{Value, json};

use crate::incidents;
use crate::support::{open, scenario};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    Pause,
    Repeats,
    Skips,
}

/// How to take a cause out of a scenario.
#[derive(Clone, Copy)]
enum Undo {
    /// Drops this command for those whom the reason names, and their recovery.
    Steps(&'static [&'static str]),
    /// Changes a setting of the consumers that the reason names.
    Named(&'static str, u64),
    /// Changes a setting of all consumers, to this JSON.
    All(&'static str, &'static str),
    /// Changes a setting of the brokers.
    Brokers(&'static str, u64),
    /// Drops the failure of a broker. Its return can move a group away from another one.
    Failover,
    /// Drops the consumers that start together with the first.
    Peers,
}

/// Every claim that a sentence makes is checked by itself. A session timeout stays above two heartbeat
/// intervals, or else kaas would evict healthy members after every rebalance.
const CLAIMS: &[(&str, Undo)] = &[
    (" crashed", Undo::Steps(&["crash"])),
    (" shut down", Undo::Steps(&["stop"])),
    (" froze", Undo::Steps(&["pause"])),
    (" stopped polling", Undo::Steps(&["pause"])),
    (" network fault", Undo::Steps(&["cut"])),
    (" joined", Undo::Steps(&["start"])),
    (" was down", Undo::Steps(&["kill"])),
    ("Topic ", Undo::Steps(&["addPartitions"])),
    ("only in memory", Undo::Failover),
    ("replaced their file", Undo::Failover),
    (" batch", Undo::Named("pollMs", 0)),
    ("autoCommitIntervalMs", Undo::Named("autoCommitIntervalMs", 100)),
    ("for max.poll.interval.ms", Undo::Named("maxPollIntervalMs", 18_000)),
    ("rebalance timeout", Undo::All("maxPollIntervalMs", "18000")),
    ("session expired", Undo::All("sessionTimeoutMs", "7000")),
    ("at the start", Undo::Peers),
    (" session.timeout.ms", Undo::All("sessionTimeoutMs", "7000")),
    ("for session.timeout.ms", Undo::Named("sessionTimeoutMs", 7_000)),
    ("(heartbeat.interval.ms", Undo::All("heartbeatIntervalMs", "170")),
    ("metadata.max.age.ms", Undo::All("metadataMaxAgeMs", "700")),
    ("cooperative", Undo::All("assignor", "\"range\"")),
    ("auto.offset.reset", Undo::All("autoOffsetReset", "\"earliest\"")),
    ("consumer.session.timeout.ms", Undo::Brokers("groupConsumerSessionTimeoutMs", 6_000)),
    ("consumer.heartbeat.interval.ms", Undo::Brokers("groupConsumerHeartbeatIntervalMs", 170)),
    ("initial.rebalance.delay.ms", Undo::Brokers("groupInitialRebalanceDelayMs", 0)),
];

/// Seeds in which a second cause does the harm without the obvious one.
const RIVAL_CAUSES: &[u64] = &[
    10035, 10091, 10134, 10140, 10157, 10171, 10368, 10396, 10398, 730_057, 730_128, 730_244,
    730_250, 840_005, 840_110, 840_243, 840_279, 840_724, 840_875, 841_100, 950_133, 950_197,
    950_502, 950_595, 1_060_030, 1_060_205, 1_060_566, 1_060_677, 1_170_365,
];

fn without(file: &Value, undo: Undo, sentence: &str) -> Value {
    let words = Vec::from_iter(sentence.split([' ', ',', '.', ':']));
    let subject = |step: &Value| {
        let mut names = ["id", "broker", "topic"].into_iter();
        names.find_map(|key| step[key].as_str()).unwrap().to_owned()
    };
    let is_named = |step: &Value| {
        words.contains(&&*subject(step))
            || step["group"] == words[0]
            || sentence.contains(" other consumers")
            || sentence.starts_with("The controller") && step["broker"].is_string()
    };
    let mut file = file.clone();
    let steps = file["steps"].as_array_mut().unwrap();
    let starts = steps.iter_mut().filter(|step| step["client"] == "start");
    match undo {
        Undo::Steps(commands) => {
            let mut spared = BTreeSet::new();
            steps.retain(|step| {
                let command = step["client"].as_str().or(step["cluster"].as_str());
                if commands.contains(&command.unwrap()) && is_named(step) {
                    spared.insert(subject(step));
                }
                !spared.contains(&subject(step))
            });
        }
        Undo::Named(key, value) => {
            starts.filter(|step| is_named(step)).for_each(|step| step[key] = json!(value))
        }
        Undo::All(key, value) => starts.for_each(|step| step[key] = value.parse().unwrap()),
        Undo::Brokers(key, value) => file["config"][key] = json!(value),
        Undo::Peers => steps.retain(|step| step["id"] != "c1" && step["id"] != "c2"),
        Undo::Failover => steps.retain(|step| step["broker"].is_null()),
    }
    file
}

fn play(file: &Value, end: u64) -> Simulation {
    let mut file = file.clone();
    let last = json!({"at": end, "expectGroup": "g", "is": {"$any": true}});
    let steps = file["steps"].as_array_mut().unwrap();
    steps.retain(|step| step["at"].as_u64() < Some(end));
    steps.push(last);
    let (report, last) = scenario::run_to_end(&scenario::parse(&file.to_string()).unwrap(), None);
    assert_eq!(report.stopped, None, "{file}");
    last.unwrap()
}

/// The total, and the worst of one partition.
fn measure(file: &Value, harm: Harm, end: u64) -> [u64; 2] {
    let amounts = match harm {
        Harm::Pause => Vec::from_iter(pauses(&play(file, end)).iter().map(length)),
        // A consumer that has gone back needs a moment to process the records again.
        _ => records(&play(file, end + 2_000), harm),
    };
    [amounts.iter().sum(), amounts.into_iter().max().unwrap_or(0)]
}

const fn length(time: &Range<u64>) -> u64 {
    time.end.saturating_sub(time.start)
}

/// Whether the edit relieves the pause that the answer tells of, and not just a lesser one.
fn relieves(file: &Value, edited: &Value, end: u64, is_open: bool) -> bool {
    let [before, after] = [file, edited].map(|file| pauses(&play(file, end)));
    let told = before.iter().filter(|time| !is_open || time.end == end);
    let longest = told.clone().map(length).max();
    told.filter(|time| Some(length(time)) == longest).any(|told| {
        let share =
            |time: &Range<u64>| length(&(time.start.max(told.start)..time.end.min(told.end)));
        let [before, after] = [&before, &after].map(|times| times.iter().map(share));
        after.clone().max() < longest || after.sum::<u64>() < before.sum()
    })
}

/// The times in which a partition has no running owner, once it has had one or was added.
fn pauses(last: &Simulation) -> Vec<Range<u64>> {
    let (mut known, mut consumers) = (BTreeSet::new(), BTreeMap::new());
    let (mut since, mut pauses) = (BTreeMap::new(), Vec::new());
    for (at, entry) in last.clients().ownership_log().entries() {
        match entry {
            Entry::Topics(topics) if *at > 0 => known.extend(0..topics.counts["t"] as i32),
            Entry::Owned(consumer, owned) => {
                let read = owned.partitions.iter().filter(|_| owned.status.is_processing);
                let read = Vec::from_iter(read.map(|one| one.partition));
                known.extend(read.clone());
                consumers.insert(consumer, read);
            }
            _ => continue,
        }
        for partition in &known {
            if consumers.values().any(|read| read.contains(partition)) {
                pauses.extend(since.remove(partition).map(|start| start..*at));
            } else {
                since.entry(*partition).or_insert(*at);
            }
        }
    }
    pauses.extend(since.values().map(|start| *start..last.now()));
    pauses
}

/// Counts how often each record was processed.
fn records(last: &Simulation, harm: Harm) -> Vec<u64> {
    let (mut ends, mut times) = (BTreeMap::new(), BTreeMap::<_, Vec<u64>>::new());
    let entries = Vec::from_iter(last.clients().ownership_log().entries());
    for (at, entry) in entries.into_iter().rev() {
        let Entry::Reads(consumer, reads) = entry else {
            continue;
        };
        let end = ends.insert(consumer, *at).unwrap_or(last.now());
        for (partition, cursor) in &reads.cursors {
            let times = times.entry(partition).or_default();
            let [from, to] = [*at, end].map(|at| cursor.at(at) as usize);
            times.resize(times.len().max(to), 0);
            times[from..to].iter_mut().for_each(|count| *count += 1);
        }
    }
    let amount = |count: &u64| match harm {
        Harm::Skips => u64::from(*count == 0),
        _ => count.saturating_sub(1),
    };
    Vec::from_iter(times.values().map(|times| times.iter().map(amount).sum()))
}

fn harm_in(text: &str) -> Option<Harm> {
    let harms = [
        ("skipped", Harm::Skips),
        ("twice", Harm::Repeats),
        ("no partition", Harm::Pause),
        ("partition", Harm::Pause),
    ];
    let (words, harm) = harms.into_iter().find(|(words, _)| text.contains(words))?;
    (words != "no partition").then_some(harm)
}

/// Whether the named broker coordinated the group just before a broker stopped or started.
fn names_former_coordinator(file: &Value, sentence: &str) -> bool {
    let steps = file["steps"].as_array().unwrap().iter();
    steps.filter(|step| step["broker"].is_string()).any(|step| {
        let before = play(file, step["at"].as_u64().unwrap());
        let coordinator = before.system().kaas().unwrap().coordinator("g");
        coordinator.is_some_and(|id| sentence.contains(id))
    })
}

fn verdict(
    file: &Value,
    sentence: &str,
    harm: Harm,
    end: u64,
    is_open: bool,
) -> Result<&'static str, String> {
    // A position advances only with a batch.
    let (end, before) = match measure(file, harm, end) {
        [0, 0] if harm != Harm::Pause => (end + 70_000, measure(file, harm, end + 70_000)),
        before => (end, before),
    };
    let mut verdict = Err("it names no cause".to_owned());
    for (words, undo) in CLAIMS.iter().filter(|(words, _)| sentence.contains(words)) {
        if *words == "only in memory" && !names_former_coordinator(file, sentence) {
            return Err("the named broker never lost the group".to_owned());
        }
        let edited = without(file, *undo, sentence);
        let shrinks = |end, [total, worst]: [u64; 2]| {
            let after = measure(&edited, harm, end);
            after[0] < total || after[1] < worst
        };
        // A later incident can do the same harm instead, so the runs may end once the worst is over.
        let steps = file["steps"].as_array().unwrap().iter();
        let ends = steps.filter_map(|step| step["at"].as_u64().filter(|at| *at > 0));
        let earlier = ends.map(|end| (end, measure(file, harm, end)));
        let mut first = earlier.filter(|(_, so_far)| so_far[1] == before[1]).take(1);
        if !shrinks(end, before) && !first.any(|(end, so_far)| shrinks(end, so_far)) {
            return Err(format!("{before:?} does not shrink without {words:?}"));
        }
        if harm == Harm::Pause && !relieves(file, &edited, end, is_open) {
            return Err(format!("only another pause shrinks without {words:?}"));
        }
        verdict = Ok("confirmed");
    }
    verdict
}

#[test]
fn of_two_equal_pauses_the_first_is_explained() {
    let file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": "kaas", "failover": "auto", "steps": [
        {"client": "start", "id": "c", "group": "billing"},
        {"at": 22_000, "cluster": "kill", "broker": "kaas-1"},
        {"at": 60_000, "cluster": "restart", "broker": "kaas-1"},
    ]});
    let answer = open(&file.to_string()).headline(None).unwrap().answer;
    let reason = answer.reason.unwrap().text();
    assert!(reason.contains("leaving kaas-1"), "{reason}");
}

#[test]
fn the_reason_names_what_has_ended_the_pause() {
    for (seed, words) in [
        (840_128, "c0 crashed, so the coordinator waited for the rebalance timeout"),
        (840_487, "c0 crashed, so the coordinator waited for the rebalance timeout"),
        (840_336, "c0 crashed, and kaas kept the rebalance open"),
        (841_117, "That pause was at the start"),
    ] {
        let session = open(&incidents::scenario(seed).to_string());
        let reason = session.headline(None).unwrap().answer.reason.unwrap().text();
        assert!(reason.starts_with(words), "{seed}: {reason}");
    }
}

#[test]
fn a_pause_with_two_starts_has_no_reason_and_lists_both() {
    let session = open(&incidents::scenario(840_243).to_string());
    let answer = session.headline(None).unwrap().answer;
    assert_eq!(answer.reason, None);
    let listed = "No single event explains the pause. Consumer c0 had a batch to finish (pollMs). c1 crashed.";
    assert!(answer.notes.iter().any(|note| note.text() == listed));
}

#[test]
fn the_harm_shrinks_without_the_cause_that_the_reason_names() {
    let tally = Tally::new(&[Harm::Pause, Harm::Repeats, Harm::Skips]).at_least(20, Harm::Pause);
    let (mut counts, mut wrong) = (BTreeMap::<_, u32>::new(), Vec::new());
    let mut judge = |seed: u64, is_verbose: bool| {
        let file = incidents::scenario(seed);
        let session = open(&file.to_string());
        let answer = session.headline(None).unwrap().answer;
        let conclusion = answer.conclusion.text();
        if is_verbose {
            println!("{file}\n{}", answer.markdown(1, Default::default()));
        }
        let Some(worst) = harm_in(conclusion.rsplit(": ").next().unwrap()) else {
            return;
        };
        let reason = answer.reason.map(|reason| reason.text());
        let mut sentences = reason.iter().flat_map(|reason| reason.split(". "));
        let mut told = vec![(worst, sentences.next())];
        // Repeats beside a worse harm are explained after it, or in a note.
        let notes = Vec::from_iter(answer.notes.iter().map(|note| note.text()));
        if worst != Harm::Repeats && measure(&file, Harm::Repeats, session.now())[0] > 0 {
            let mut others = sentences.chain(notes.iter().map(String::as_str));
            let is_about_repeats = |text: &&str| {
                text.contains("commit")
                    && text.contains("processed")
                    && !text.contains("auto.offset.reset")
            };
            told.push((Harm::Repeats, others.find(is_about_repeats)));
        }
        for (harm, sentence) in told {
            tally.count_if(harm, sentence.is_some());
            let verdict = sentence.map_or(Ok("no reason"), |text| {
                let is_open = conclusion.contains(" still not read");
                verdict(&file, text, harm, session.now(), is_open)
            });
            let verdict = verdict.unwrap_or_else(|why| {
                wrong.push(format!(
                    "SEED={seed} {harm:?} {conclusion} | {} | {why}",
                    sentence.unwrap()
                ));
                "wrong"
            });
            *counts.entry((harm, verdict)).or_default() += 1;
        }
    };
    every_seed(50, &mut judge);
    // A chosen range of seeds is counted by itself.
    if ["FROM", "SEED"].iter().all(|name| std::env::var(name).is_err()) {
        RIVAL_CAUSES.iter().for_each(|seed| judge(*seed, false));
    }
    println!("{counts:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
