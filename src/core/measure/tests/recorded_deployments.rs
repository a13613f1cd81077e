//! `deploy` beside the rolling deployments that `cargo xtask record-kafka deployments` records.

use orrery_measure::deployment::DeploymentComparison;
use orrery_testing::{read, tests};
use serde_json::Value;

use crate::deployment::compared;

/// The options of some real runs, and the model's comparison for them.
struct Setting {
    options: String,
    model: DeploymentComparison,
    /// The runs of each protocol.
    real: Vec<Vec<Value>>,
}

fn settings(name: &str, produced_per_second: u32) -> Vec<Setting> {
    let file = read(&tests().join(format!("cases/kafka-runs/{name}.json")));
    let recorded: Value = serde_json::from_str(&file).unwrap();
    let key = |case: &Value| (case["options"].clone(), case["autoCommit"].clone());
    let cases = recorded["cases"].as_array().unwrap();
    let setting = |cases: &[Value]| {
        let mut options = cases[0]["options"].clone();
        options["producedPerSecond"] = produced_per_second.into();
        options["manualCommits"] = (cases[0]["autoCommit"] != true).into();
        options["pollVariationPercent"] =
            options["pollVariationPercent"].as_u64().unwrap_or(0).into();
        let model = compared(&options.to_string());
        let protocols = model.outcomes.iter().map(|own| own.protocol.as_str());
        assert!(protocols.eq(cases.iter().map(|case| &case["protocol"])));
        let runs = |case: &Value| case["runs"].as_array().unwrap().clone();
        Setting { options: options.to_string(), model, real: cases.iter().map(runs).collect() }
    };
    let all = Vec::from_iter(cases.chunk_by(|one, next| key(one) == key(next)).map(setting));
    assert!(all.len() >= 4, "{name}");
    all
}

fn times(runs: &[Value]) -> impl Iterator<Item = u64> {
    runs.iter().map(|run| run["unconsumedMs"].as_u64().unwrap())
}

fn mean(runs: &[Value]) -> u64 {
    times(runs).sum::<u64>() / runs.len() as u64
}

/// The cases whose mean is off the model's range by more than a quarter.
fn far_from_their_range(settings: &[Setting]) -> Vec<String> {
    let mut misses = Vec::new();
    for Setting { options, model, real } in settings {
        for (outcome, runs) in model.outcomes.iter().zip(real) {
            let (low, high, mean) =
                (outcome.min_unconsumed_ms, outcome.max_unconsumed_ms, mean(runs));
            let protocol = outcome.protocol.as_str();
            let line = format!("{options} {protocol}: {low} to {high} ms, really {mean}");
            println!("{line}");
            misses.extend((mean * 4 < low * 3 || mean * 4 > high * 5).then_some(line));
        }
    }
    misses
}

/// Counts the settings in which the headline names a protocol that Kafka's runs speak against. One without a winner names all.
///
/// First, those in which each run of a named protocol is worse than each run of one that is not named.
/// Second, those in which the mean of a named one exceeds the best by more than a quarter.
fn wrongly_named(settings: &[Setting]) -> [usize; 2] {
    let mut counts = [0; 2];
    for Setting { options, model, real } in settings {
        let headline = model.headline.text();
        println!("{options} {headline}");
        let winners = crate::deployment::winners(model);
        let protocols = model.outcomes.iter().map(|own| own.protocol.as_str());
        let (named, others): (Vec<_>, Vec<_>) = (protocols.zip(real))
            .partition(|(protocol, _)| winners.is_empty() || winners.contains(protocol));
        let least = real.iter().map(|runs| mean(runs)).min().unwrap();
        let is_worse =
            |runs: &[Value]| others.iter().any(|(_, other)| times(other).max() < times(runs).min());
        counts[0] += usize::from(named.iter().any(|(_, runs)| is_worse(runs)));
        counts[1] += usize::from(named.iter().any(|(_, runs)| mean(runs) * 4 > least * 5));
    }
    counts
}

#[test]
fn real_deployments_with_equal_batches_lie_within_a_quarter_of_the_ranges_except_one() {
    // docs/EVIDENCE.md explains the exception.
    let exception = r#"{"pollMs":1000,"producedPerSecond":10,"manualCommits":true,"pollVariationPercent":0} eager: 36952 to 63604 ms, really 81235"#;
    for (name, produced_per_second, misses) in
        [("deployments", 0, &[][..]), ("deployments-with-records", 10, &[exception])]
    {
        let settings = settings(name, produced_per_second);
        assert_eq!(far_from_their_range(&settings), misses);
        for Setting { options, model, real } in settings {
            for (own, runs) in model.outcomes.iter().zip(real) {
                let agrees =
                    |run: &Value| run["revoked"] == own.revoked && run["moved"] == own.moved;
                assert!(runs.iter().all(agrees), "{options}");
            }
        }
    }
}

#[test]
fn with_varying_batches_no_worse_protocol_is_named() {
    let page = read(&tests().join("../docs/EVIDENCE.md"));
    for (title, set) in [("Development", "development"), ("Held-out", "held-out")] {
        let settings = settings(&format!("deployments-varying-{set}"), 10);
        assert_eq!(far_from_their_range(&settings), [""; 0]);
        let ([worse, ties], count) = (wrongly_named(&settings), settings.len());
        assert_eq!(worse, 0);
        let row = format!("| {title} | {count} | {worse} | {ties} |");
        assert!(page.lines().any(|line| line == row), "docs/EVIDENCE.md lacks {row}");
    }
}
