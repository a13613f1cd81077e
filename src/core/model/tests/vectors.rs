//! Golden vectors made by running the real systems' code.

use orrery_scenario::{self as scenario, Outcome};
use orrery_testing as support;
use sha2::{Digest as _, Sha256};
use support::{files, golden, parse, read, stem, tests};

/// A scenario without a seed must hold for every seed.
#[test]
fn vectors_pass_with_every_seed() {
    let exceptions = exceptions();
    let mut unused = exceptions.clone();
    let mut told = String::new();
    let mut failures = String::new();
    for set in SETS {
        let (mut passed, mut excepted) = (0, 0);
        for file in files(&format!("vectors/{set}")) {
            let scenario = parse(&file);
            let name = format!("{set}/{}", stem(&file));
            let is_excepted = exceptions.contains(&name);
            unused.retain(|unused| *unused != name);
            let seeds: &[_] = match *set {
                SEEDED => &[None],
                // These can hold literal member ids, which were generated from the default seed.
                _ if file.starts_with(tests().join("superseding")) => &[None],
                _ => &[None, Some(1), Some(9_007_199_254_740_991)],
            };
            let reports: Vec<_> =
                seeds.iter().map(|seed| scenario::run(&scenario, *seed)).collect();
            let is = |outcome| reports.iter().all(|report| report.outcome() == outcome);
            if is(Outcome::Passed) {
                passed += 1;
                if is_excepted {
                    failures += &format!("{name} passes: drop its exception\n");
                }
            } else if is_excepted {
                excepted += 1;
            } else {
                failures.extend(reports.iter().map(|report| report.to_text(&name)));
            }
        }
        told += &format!("{set}: {passed} passed, {excepted} excepted\n");
    }
    println!("{told}");
    assert_eq!(failures, "");
    assert_eq!(unused, Vec::<String>::new(), "exceptions of vectors that are not there");
    golden("vectors/counts.txt", &told);
}

/// The package compares its traces with the same hashes, so native and Wasm give the same bytes.
#[test]
fn traces_of_all_vectors_stay_the_same() {
    let mut lines = String::new();
    for set in SETS {
        for file in files(&format!("vectors/{set}")) {
            let hash = Sha256::digest(scenario::run(&parse(&file), None).trace());
            let digits: String = hash.iter().map(|byte| format!("{byte:02x}")).collect();
            lines += &format!("{digits}  {set}/{}\n", stem(&file));
        }
    }
    golden("vectors/traces.sha256", &lines);
}

/// Names in `tests/exceptions.toml`: tables with a reason and a link.
fn exceptions() -> Vec<String> {
    let mut exceptions: Vec<String> = Vec::new();
    let mut fields: Vec<String> = Vec::new();
    let is_complete =
        |name: &str, fields: &[String]| assert_eq!(fields, ["reason", "link"], "exception {name}");
    for line in read(&tests().join("exceptions.toml")).lines().map(str::trim) {
        if let Some(name) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            if let Some(before) = exceptions.last() {
                is_complete(before, &std::mem::take(&mut fields));
            }
            exceptions.push(name.trim_matches('"').to_owned());
        } else if let Some((key, value)) = line.split_once('=').filter(|_| !line.starts_with('#')) {
            assert!(value.trim().len() > 2, "exceptions.toml: {key} is empty");
            fields.push(key.trim().to_owned());
        }
    }
    if let Some(last) = exceptions.last() {
        is_complete(last, &fields);
    }
    exceptions
}

/// These vectors state their seed, because server-side assignments depend on member ids.
const SEEDED: &str = "kafka-consumer";

const SETS: &[&str] = &[
    "kafka",
    "kafka-recorded",
    "kafka-recorded-b",
    SEEDED,
    "kaas",
    "kaas-sharp-edges",
    "kaas-edges",
    "kaas-deviations",
    "kaas-recorded",
    "kaas-rule-variants",
    "kaas-proposals",
    "kaas-0.3.63",
    "kaas-0.3.68",
    "incidents",
];
