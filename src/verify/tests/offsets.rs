//! Searches the full simulation for event orders that lose committed offsets or reuse generations.
//!
//! `cargo xtask bless` regenerates the table in docs/RULES.md and the counterexamples.

use std::collections::BTreeSet;

use orrery_model::kaas::cluster::Cluster;
use orrery_scenario::{self as scenario, Interpreter, Outcome};
use orrery_testing as support;
use orrery_verify::explore;
use support::{golden, golden_table};

#[test]
fn shortest_counterexamples_match_golden_files() {
    let variants: Vec<_> = explore::variants().collect();
    let mut rows = String::new();
    for (name, title, check) in PROPERTIES {
        let (trace, expected) = shortest("{}", *check).unwrap();
        let steps = [trace.steps.join(",\n  "), expected].join(",\n  ");
        let head = format!(r#""name": "{name}", "title": "{title}", "flavor": "kaas", {BROKERS}"#);
        let file = format!("{{\"scenario\": 1, {head}, \"steps\": [\n  {steps}\n ]}}");
        let parsed = scenario::parse(&file).unwrap();
        golden(&format!("scenarios/offsets/{name}.json"), &parsed.to_text());
        let report = scenario::run(&parsed, None);
        let failed: Vec<_> = report.failures.iter().map(|failure| failure.step).collect();
        let last = u32::try_from(trace.steps.len()).unwrap();
        assert_eq!((report.outcome(), failed), (Outcome::Failed, vec![last]));
        rows += &format!(
            "\n| {title} | `{name}`: {} | {} |",
            trace.events.join(", "),
            trace.events.len()
        );
        for (rule, variant) in &variants {
            let found = shortest(&format!(r#"{{"{rule}": "{variant}"}}"#), *check);
            rows += &found.map_or_else(
                || " |".to_owned(),
                |(trace, _)| format!(" {} |", trace.events.len()),
            );
        }
    }
    let heads = variants
        .iter()
        .map(|(rule, variant)| format!(" `{rule}` `{variant}` |"));
    let heads = heads.collect::<String>();
    let lines = "---|".repeat(variants.len() + 3);
    let start = "| in whole clusters | scenario and events | the real rules |";
    golden_table("RULES.md", &format!("{start}{heads}\n|{lines}"), &rows);
}

/// Scenario name, violated expectation and check.
const PROPERTIES: &[(&str, &str, Check)] = &[
    (
        "a-commit-is-forgotten",
        "Whoever joins is told the last committed offset.",
        |trace, broker| {
            let last = trace
                .committed
                .filter(|last| trace.fetched_offset(broker) != Some(*last))?;
            Some(format!(r#""offsets": {{"t/0": {last}}}"#))
        },
    ),
    (
        "a-deleted-offset-returns",
        "Whoever joins a deleted group finds no offsets.",
        |trace, broker| {
            let is_resurrected =
                trace.committed.is_none() && trace.fetched_offset(broker).is_some();
            is_resurrected.then(|| r#""offsets": {}"#.to_owned())
        },
    ),
    (
        "a-generation-returns",
        "The generation of a group never goes back.",
        |trace, broker| {
            let least = trace.generation;
            (trace.generation_at(broker) < least)
                .then(|| format!(r#""generationId": {{"$atLeast": {least}}}"#))
        },
    ),
];

/// Checks a broker after a join. On a violation, returns the expected group fields.
type Check = fn(&Trace, &str) -> Option<String>;

/// The shortest violating trace and its failing assertion; `None` if there is none within
/// `EVENTS_MAX` events.
fn shortest(rules: &str, check: Check) -> Option<(Trace, String)> {
    let mut traces = vec![Trace::start(rules)];
    let mut seen = BTreeSet::new();
    for _ in 0..EVENTS_MAX {
        let mut next = Vec::new();
        for (trace, event) in traces
            .iter()
            .flat_map(|trace| EVENTS.iter().map(move |event| (trace, event)))
        {
            for broker in event.brokers {
                let Some(trace) = trace.with(event, broker) else {
                    continue;
                };
                let joined = event.word == "join";
                if let Some(is) = joined.then(|| check(&trace, broker)).flatten() {
                    let step = format!(
                        r#"{{"expectGroup": "search", "broker": "{broker}", "is": {{{is}}}}}"#
                    );
                    return Some((trace, step));
                }
                if seen.insert(trace.state()) {
                    next.push(trace);
                }
            }
        }
        traces = next;
    }
    None
}

/// A sequence of events and the resulting state.
#[derive(Clone)]
struct Trace {
    live: Interpreter,
    /// Number of commits; also the offset of the latest one.
    commits: i64,
    /// The last offset accepted since the group was deleted.
    committed: Option<i64>,
    /// The highest generation since the group was deleted.
    generation: i32,
    events: Vec<String>,
    steps: Vec<String>,
}

impl Trace {
    fn start(rules: &str) -> Self {
        Self {
            live: Interpreter::new(&format!(r#"{{"rules": {rules}, {BROKERS}}}"#)).unwrap(),
            commits: 0,
            committed: None,
            generation: 0,
            events: Vec::new(),
            steps: Vec::new(),
        }
    }

    /// Appends an event. Returns `None` if the broker rejects it.
    fn with(&self, event: &Event, broker: &str) -> Option<Self> {
        let mut trace = self.clone();
        // Record the generation before this event.
        trace.generation = ["kaas-0", "kaas-1"]
            .map(|broker| self.generation_at(broker))
            .into_iter()
            .fold(self.generation, i32::max);
        trace.commits += i64::from(event.word == "commit");
        for step in event.steps {
            let step = step.replace("BROKER", broker);
            let step = step.replace("OFFSET", &trace.commits.to_string());
            let now = trace.cluster().now();
            trace.live.apply(&format!("{{{step}}}")).ok()?;
            trace.steps.push(format!(r#"{{"at": {now}, {step}}}"#));
            // Wait out the initial rebalance delay.
            let wait = if step.contains("JoinGroup") { 3000 } else { 0 };
            trace.live.advance_to(now + wait).unwrap();
        }
        let answers = trace.live.take_responses();
        let refusals = ["NOT_COORDINATOR", "GROUP_ID_NOT_FOUND", "disconnected"];
        if refusals.iter().any(|refusal| answers.contains(refusal)) {
            return None;
        }
        match event.word {
            "commit" => trace.committed = Some(trace.commits),
            "delete" => (trace.committed, trace.generation) = (None, 0),
            _ => {}
        }
        trace.events.push(format!("{} {broker}", event.word));
        Some(trace)
    }

    /// The committed offset that a broker returns.
    fn fetched_offset(&self, broker: &str) -> Option<i64> {
        let offsets = self.cluster().group_offsets("search", Some(broker));
        offsets.memory?.first()?.offset
    }

    fn generation_at(&self, broker: &str) -> i32 {
        let group = self.cluster().group("search", Some(broker));
        group.map_or(0, |group| group.generation())
    }

    /// A key for deduplicating states.
    fn state(&self) -> String {
        let cluster = self.cluster();
        let view = cluster.file_view().unwrap();
        let version = |view: &std::sync::Arc<orrery_model::kaas::ownership::View>| {
            view.assignment().assignment_version
        };
        let brokers = ["kaas-0", "kaas-1"].map(|id| {
            let applied = cluster.applied(id).map(version);
            let memory = (
                cluster.resident(id),
                self.generation_at(id),
                self.fetched_offset(id),
            );
            (cluster.process(id), view.health(id), applied, memory)
        });
        let file = (version(view), view.entry("search"));
        let offsets = cluster.file_text("__consumer_offsets/search.json");
        format!(
            "{brokers:?} {file:?} {offsets:?} {:?} {}",
            self.committed, self.generation
        )
    }

    fn cluster(&self) -> &Cluster {
        self.live.kaas().unwrap()
    }
}

struct Event {
    word: &'static str,
    brokers: &'static [&'static str],
    steps: &'static [&'static str],
}

const EVENTS: &[Event] = &[
    Event {
        word: "join",
        brokers: &["kaas-0", "kaas-1"],
        steps: &[
            r#""request": "JoinGroup", "broker": "BROKER", "body": {"groupId": "search", "memberId": "c1"}"#,
            r#""request": "LeaveGroup", "broker": "BROKER", "body": {"groupId": "search", "members": [{"memberId": "c1"}]}"#,
        ],
    },
    Event {
        word: "commit",
        brokers: &["kaas-0", "kaas-1"],
        steps: &[
            r#""request": "OffsetCommit", "broker": "BROKER", "body": {"groupId": "search", "topics": [{"name": "t", "partitions": [{"partitionIndex": 0, "committedOffset": OFFSET}]}]}"#,
        ],
    },
    Event {
        word: "delete",
        brokers: &["kaas-0", "kaas-1"],
        steps: &[
            r#""request": "DeleteGroups", "broker": "BROKER", "body": {"groupsNames": ["search"]}"#,
        ],
    },
    Event {
        word: "read",
        brokers: &["kaas-0", "kaas-1"],
        steps: &[r#""cluster": "apply", "broker": "BROKER""#],
    },
    // kaas-1 is the group's home broker and kaas-0 its fallback.
    Event {
        word: "drain",
        brokers: &["kaas-1"],
        steps: &[
            r#""cluster": "drain", "broker": "BROKER""#,
            r#""cluster": "recompute", "apply": "none""#,
        ],
    },
    Event {
        word: "kill",
        brokers: &["kaas-1"],
        steps: &[
            r#""cluster": "kill", "broker": "BROKER""#,
            r#""cluster": "recompute", "apply": "none""#,
        ],
    },
    Event {
        word: "restart",
        brokers: &["kaas-1"],
        steps: &[
            r#""cluster": "restart", "broker": "BROKER""#,
            r#""cluster": "recompute", "apply": ["BROKER"]"#,
        ],
    },
];

const BROKERS: &str = r#""brokers": ["kaas-0", "kaas-1"]"#;
const EVENTS_MAX: usize = 8;
