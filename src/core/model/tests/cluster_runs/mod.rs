//! Plays the runs of a real Kafka cluster on the model. docs/EVIDENCE.md says what is compared.

mod recording;
mod script;
mod simulated;

use std::collections::{BTreeMap, BTreeSet};

use recording::Recording;

const FAULTS: [&str; 5] =
    ["broker-kill", "controlled-shutdown", "consumer-crash", "slow-poll", "static-restart"];

/// What happened, in order, by subject.
#[derive(Default)]
struct Sequences(BTreeMap<String, Vec<String>>);

impl Sequences {
    fn push(&mut self, subject: String, item: String) {
        self.0.entry(subject).or_default().push(item);
    }

    fn group_state(&mut self, state: &str, epoch: i32) {
        self.push("group".to_owned(), format!("{state} {epoch}"));
    }

    fn member_state(&mut self, consumer: &str, from: &str, to: &str, epoch: i32) {
        self.push(
            format!("{consumer} states"),
            format!("{epoch} transitioned from {from} to {to}"),
        );
    }

    fn error(&mut self, consumer: &str, api: &str, error: &str) {
        if !["NONE", "DISCONNECTED"].contains(&error) {
            self.push(consumer.to_owned(), format!("{api} {error}"));
        }
    }

    /// The number of repeated lookups depends on Java's random backoff.
    fn coordinator(&mut self, consumer: &str, is_first: bool) {
        let item = format!("finds the {} coordinator", if is_first { "first" } else { "new" });
        if self.0.get(consumer).and_then(|items| items.last()) != Some(&item) {
            self.push(consumer.to_owned(), item);
        }
    }

    /// Which partitions the uniform assignor picks depends on the random member ids.
    fn partitions(
        &mut self,
        run: &Recording,
        consumer: &str,
        verb: &str,
        partitions: &BTreeSet<i32>,
    ) {
        let item = match run.is_classic() {
            true => format!("{verb} {partitions:?}"),
            false => format!("{verb} {}", partitions.len()),
        };
        self.push(consumer.to_owned(), item);
    }

    fn differences(&self, model: &Self) -> Vec<String> {
        let subjects: BTreeSet<_> = self.0.keys().chain(model.0.keys()).collect();
        let differences = subjects.into_iter().filter_map(|subject| {
            let (real, model) = (self.0.get(subject), model.0.get(subject));
            (real != model).then(|| format!("{subject}\n  Kafka: {real:?}\n  model: {model:?}"))
        });
        differences.collect()
    }
}

#[test]
fn the_model_gives_the_states_errors_and_recovery_of_real_kafka() {
    let (mut differences, mut rows) = (Vec::new(), String::new());
    for name in ["classic", "consumer"]
        .iter()
        .flat_map(|protocol| FAULTS.map(|fault| format!("{protocol}-{fault}")))
    {
        let run = Recording::read(&name);
        let report = orrery_scenario::run(&script::scenario(&run), None);
        assert_eq!(report.to_text(&name), "");
        let (real, recovery_ms) = (run.sequences(), simulated::recovery_ms(&run, &report.events));
        let own = real.differences(&simulated::sequences(&run, &report.events));
        differences.extend(own.iter().map(|difference| format!("{name}: {difference}")));
        if recovery_ms.abs_diff(run.recovery_ms) > run.heartbeat_interval_ms() {
            differences.push(format!(
                "{name}: recovery after {recovery_ms} ms instead of {}",
                run.recovery_ms
            ));
        }
        let items = real.0.values().flatten().count();
        rows += &format!(
            "\n| `{name}` | {items} | {} | {} ms | {recovery_ms} ms |",
            run.errors_while_loading(),
            run.recovery_ms
        );
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    let head = "| Run | Items compared | Errors while loading | Recovery in Kafka | Recovery in the model |\n|---|---|---|---|---|";
    orrery_testing::golden_table("EVIDENCE.md", head, &rows);
}
