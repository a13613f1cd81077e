//! Searches the full simulation for an order of events in which a group's generation goes back.
//!
//! `cargo xtask bless` regenerates the counterexample.

use std::collections::BTreeSet;

use orrery_model::kaas::cluster::Cluster;
use orrery_scenario::{self as scenario, Interpreter, Outcome};
use orrery_testing::golden;
use orrery_verify::explore;

#[test]
fn generation_goes_back_after_four_events() {
    let (trace, expected) = shortest("{}").unwrap();
    assert_eq!(trace.events, ["join kaas-1", "join kaas-1", "restart kaas-1", "join kaas-1"]);
    let steps = [trace.steps.join(",\n  "), expected].join(",\n  ");
    let about =
        r#""name": "a-generation-returns", "title": "The generation of a group never goes back.""#;
    let file =
        format!(r#"{{"scenario": 1, {about}, "flavor": "kaas", {BROKERS}, "steps": [{steps}]}}"#);
    let parsed = scenario::parse(&file).unwrap();
    golden("scenarios/offsets/a-generation-returns.json", &parsed.to_text());
    let report = scenario::run(&parsed, None);
    let failed: Vec<_> = report.failures.iter().map(|failure| failure.step).collect();
    let last = u32::try_from(trace.steps.len()).unwrap();
    assert_eq!((report.outcome(), failed), (Outcome::Failed, vec![last]));
}

#[test]
fn no_faulty_rule_changes_that_unless_nobody_can_join() {
    for (rule, variant) in explore::variants() {
        let found = shortest(&format!(r#"{{"{rule}": "{variant}"}}"#));
        let expected = (variant != "explicit-everywhere").then_some(4);
        assert_eq!(found.map(|(trace, _)| trace.events.len()), expected, "{rule} {variant}");
    }
}

/// The shortest violating trace and its failing assertion; `None` if there is none within
/// `EVENTS_MAX` events.
fn shortest(rules: &str) -> Option<(Trace, String)> {
    let mut traces = vec![Trace::start(rules)];
    let mut seen = BTreeSet::new();
    for _ in 0..EVENTS_MAX {
        let mut next = Vec::new();
        for (trace, event) in
            traces.iter().flat_map(|trace| EVENTS.iter().map(move |event| (trace, event)))
        {
            for broker in event.brokers {
                let Some(trace) = trace.with(event, broker) else {
                    continue;
                };
                let least = trace.generation;
                if event.word == "join" && trace.generation_at(broker) < least {
                    let is = format!(r#"{{"generationId": {{"$atLeast": {least}}}}}"#);
                    let step =
                        format!(r#"{{"expectGroup": "search", "broker": "{broker}", "is": {is}}}"#);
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
    /// The highest generation so far.
    generation: i32,
    events: Vec<String>,
    steps: Vec<String>,
}

impl Trace {
    fn start(rules: &str) -> Self {
        Self {
            live: Interpreter::new(&format!(r#"{{"rules": {rules}, {BROKERS}}}"#)).unwrap(),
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
        for step in event.steps {
            let step = step.replace("BROKER", broker);
            let now = trace.cluster().now();
            trace.live.apply(&format!("{{{step}}}")).ok()?;
            trace.steps.push(format!(r#"{{"at": {now}, {step}}}"#));
            // Wait out the initial rebalance delay.
            let wait = if step.contains("JoinGroup") { 3000 } else { 0 };
            trace.live.advance_to(now + wait).unwrap();
        }
        let answers = serde_json::to_string(&trace.live.take_responses()).unwrap();
        let refusals = ["NOT_COORDINATOR", "disconnected"];
        if refusals.iter().any(|refusal| answers.contains(refusal)) {
            return None;
        }
        trace.events.push(format!("{} {broker}", event.word));
        Some(trace)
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
            let memory = (cluster.resident(id), self.generation_at(id));
            (cluster.process(id), view.health(id), applied, memory)
        });
        let file = (version(view), view.entry("search"));
        format!("{brokers:?} {file:?} {}", self.generation)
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
