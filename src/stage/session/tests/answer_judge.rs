//! The headline agrees with the simulation in every phase of the figures' generated sequences.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_measure::answer::Metric;
use orrery_model::client;
use orrery_model::protocol::version::Behaviour;
use orrery_model::sim::Simulation;
use orrery_scenario::Flavor;
use orrery_session::{Action, Outcome, Run, Session};
use orrery_testing::Tally;
use orrery_testing::random::every_seed;

use crate::phrases::{Phrase, Reader, number};
use crate::sequences::{frames, sessions, unrecovered};
use crate::simulated_states::{State, Truth, broker_name};

const MOVED_TO: Phrase = "{n} of {n} groups moved to {text}";
const MOVED: Phrase = "{n} of {n} groups moved";
const NOT_MOVED: [Phrase; 2] = ["no group moved", "no group has moved yet"];
const UNSERVED: Phrase = "{n} {text}of {n} {text}cannot commit";
const SCALED: Phrase = "{text}Scaled from {n} to {n} broker{text}";
const ADDED: Phrase = "Added {n} group{text}";
const CRASHED: Phrase = "{text} crashed{text}";
const OFFSETS: [&str; 4] =
    ["can have offsets", "may be lost", "lost committed offsets", "offsets are replicated"];

const RULES: [&str; 13] = [
    "costs say what they cover",
    "a number of records has its rate",
    "an outage that has not ended has no duration",
    "a pause that has not ended has no duration",
    "no text is internal",
    "it counts the moved groups",
    "it names their brokers",
    "no group has moved",
    "it counts the groups without a coordinator",
    "it counts the brokers",
    "it counts the new groups",
    "a slide keeps the warning about offsets",
    "a release that loads on use has no warning without a stale cache",
];

#[test]
fn no_headline_of_a_generated_sequence_contradicts_the_simulation() {
    let tally = Tally::new(&RULES);
    let single = [MOVED_TO, MOVED, UNSERVED, SCALED, ADDED, CRASHED];
    let reader = Reader::new(&[&single[..], &NOT_MOVED].concat());
    let check = |seed, sessions: Vec<(String, Session)>| {
        let mut earlier = Vec::new();
        for (name, session) in sessions {
            let truths = Truth::of_edited(session.runs(), &earlier);
            for (phase, session) in frames(&session) {
                for (run, truth) in session.runs().iter().zip(&truths) {
                    let Some(outcome) = session.outcome(run.flavor()) else {
                        continue;
                    };
                    for (rule, holds) in rules(&reader, &session, run, &outcome, truth.at(run)) {
                        assert!(
                            holds,
                            "{rule}: SEED={seed} {name}, {phase}: {:?}",
                            texts(&session, run)
                        );
                        tally.count(rule);
                    }
                }
            }
            earlier = session.runs().iter().cloned().zip(truths).collect();
        }
    };
    every_seed(24, |seed, _| check(seed, sessions(seed)));
    for session in unrecovered() {
        check(0, vec![session]);
    }
}

/// The conclusion, and the other sentences.
fn texts(session: &Session, run: &Run) -> (String, Vec<String>) {
    let answer = session.action_answer(run.flavor()).unwrap();
    let others = answer.reason.iter().chain(&answer.limits).chain(&answer.notes);
    (answer.conclusion.text(), others.map(|text| text.text()).collect())
}

/// Whether a partition that a running consumer had before the last action still exists, and has no such consumer now.
fn has_open_pause(run: &Run, state: &State) -> bool {
    let held = |simulation: &Simulation| {
        let running = simulation.clients().iter().filter(|(_, consumer)| {
            use client::State::{Dead, Fenced, Paused};
            !matches!(consumer.state(), Dead | Fenced | Paused)
        });
        BTreeSet::from_iter(running.flat_map(|(_, consumer)| {
            let partitions = consumer.positions().partitions();
            partitions.map(|partition| (consumer.settings().group.clone(), partition.clone()))
        }))
    };
    let topics = run.simulation().cluster().partition_counts();
    let (before, now) = (held(run.before()), held(run.simulation()));
    let mut dropped = before.difference(&now);
    dropped.any(|(group, partition)| {
        state.coordinators.contains_key(group) && topics.contains_key(&partition.topic)
    })
}

/// The rules that apply to a headline, and whether each holds.
fn rules(
    reader: &Reader,
    session: &Session,
    run: &Run,
    outcome: &Outcome,
    now: &State,
) -> Vec<(&'static str, bool)> {
    let (title, sentences) = texts(session, run);
    let (before, total) = (run.before().cluster(), now.coordinators.len());
    let mut earlier = before.all_groups();
    earlier.extend(
        run.events()
            .iter()
            .take(run.events().len() - run.recent_events().len())
            .filter_map(|event| event.group.clone()),
    );
    let moved = now.coordinators.iter().filter(|(group, broker)| {
        earlier.contains(*group)
            && broker.is_some()
            && before.coordinator(group) != broker.as_deref()
    });
    let destinations = Vec::from_iter(moved.filter_map(|(_, broker)| broker.as_deref()));
    let unserved = now.unserved();
    let is_internal =
        |text: &String| ["{", "outcome-", "flavor", "Some("].iter().any(|part| text.contains(part));
    let mut rules =
        vec![("no text is internal", !sentences.iter().chain([&title]).any(is_internal))];
    let costs = session.action_answer(run.flavor()).unwrap().costs;
    for row in &costs.rows {
        let caption = costs.caption().map(|text| text.text()).unwrap_or_default();
        let says = |action: &Arc<Action>| {
            caption.starts_with(&match action.at {
                0 => "All groups, whole run".to_owned(),
                _ => "All groups since the action".to_owned(),
            })
        };
        rules.push(("costs say what they cover", session.actions().iter().any(says)));
        if row.metric == Metric::Repeated && row.values[0].number.is_some() {
            let rate =
                format!("at {} records/s per partition", session.workload().unwrap().produced);
            rules.push(("a number of records has its rate", caption.ends_with(&rate)));
        }
    }
    for row in costs.rows.iter().chain(&costs.hidden_rows) {
        let rule = match row.metric {
            Metric::LongestOutage if unserved > 0 => "an outage that has not ended has no duration",
            Metric::LongestPause if has_open_pause(run, now) => {
                "a pause that has not ended has no duration"
            }
            _ => continue,
        };
        let amount = &row.values[0];
        let holds = amount.is_lower_bound && !amount.text.text().contains(char::is_numeric);
        rules.push((rule, holds));
    }
    let effects = title.rsplit_once(": ").map_or("", |(_, effects)| effects);
    for effect in effects.split("; ") {
        let known = rules.len();
        let moved_to = reader.read(MOVED_TO, effect);
        let counts = moved_to.map(|[count, of, _]| [count, of]);
        if let Some(counts) = counts.or_else(|| reader.read(MOVED, effect)) {
            let holds = counts.map(number) == [destinations.len(), total];
            rules.push(("it counts the moved groups", holds));
        }
        if let Some([_, _, names]) = moved_to.filter(|[_, _, names]| !names.contains('…')) {
            let named = BTreeSet::from_iter(names.split(" and ").map(str::to_owned));
            rules.push((
                "it names their brokers",
                named == BTreeSet::from_iter(destinations.iter().map(|id| broker_name(run, id))),
            ));
        }
        if NOT_MOVED.iter().any(|phrase| reader.is(phrase, effect)) {
            rules.push(("no group has moved", destinations.is_empty()));
        }
        if let Some([count, _, of, _]) = reader.read(UNSERVED, effect) {
            let holds = [count, of].map(number) == [unserved, total];
            rules.push(("it counts the groups without a coordinator", holds));
        }
        assert!(
            rules.len() > known || !(effect.contains("moved") || effect.contains("cannot commit")),
            "no rule reads {effect:?}"
        );
    }
    if let Some([_, old, new, _]) = reader.read(SCALED, &title) {
        let brokers =
            [before, run.simulation().cluster()].map(|cluster| cluster.all_brokers().len());
        rules.push(("it counts the brokers", [old, new].map(number) == brokers));
    }
    let added = reader.read(ADDED, &title);
    if let Some([count, _]) = added.filter(|_| outcome.finished && outcome.earlier.is_empty()) {
        let new = now.coordinators.keys().filter(|group| !earlier.contains(*group)).count();
        rules.push(("it counts the new groups", number(count) == new));
    }
    if reader.is(CRASHED, &title) && !destinations.is_empty() && outcome.earlier.is_empty() {
        let is_about_offsets = |text: &str| OFFSETS.iter().any(|words| text.contains(words));
        let mut texts = vec![title.clone()];
        match run.flavor() {
            Flavor::Kaas => {
                let runs = [(orrery_measure::answer::value::name("kaas"), session.after_action())];
                let slide = Session::account(&runs, None, None).unwrap().answer;
                texts.extend(
                    slide.reason.iter().chain(&slide.limits).map(|paragraph| paragraph.text()),
                );
            }
            Flavor::Kafka => texts.extend(sentences),
        }
        let warns = texts.iter().any(|text| is_about_offsets(text));
        let newer = (run.before().system().kaas().ok())
            .filter(|kaas| kaas.design().version.has(Behaviour::LoadsOnUse));
        if newer.is_some_and(|kaas| !kaas.has_stale_offsets()) {
            rules
                .push(("a release that loads on use has no warning without a stale cache", !warns));
        } else if newer.is_none() && (outcome.finished || run.flavor() == Flavor::Kafka) {
            rules.push(("a slide keeps the warning about offsets", warns));
        }
    }
    rules
}
