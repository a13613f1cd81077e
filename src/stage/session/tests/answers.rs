//! The answers for runs and for comparisons of both systems.

use orrery_measure::answer::{Answer, Metric};
use orrery_measure::ownership::impact::RunImpact;
use orrery_model::base::limits::within;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::protocol::Timer;
use orrery_scenario::{Scenario, run_to_end};
use orrery_session::ScenarioAnswer;
use orrery_testing::{Tally, files, parse};
use serde_json::{Value, json};

use crate::support::*;

fn answer(session: &Session) -> Answer {
    session.headline(None).unwrap().answer
}

fn reason(answer: &Answer) -> String {
    answer.reason.as_ref().unwrap().text()
}

fn cost(answer: &Answer, label: &str) -> Option<Vec<String>> {
    let mut rows = answer.costs.rows.iter();
    let row = rows.find(|row| row.label.text() == label)?;
    Some(row.texts().map(Message::text).collect())
}

/// What the conclusion states, or chance decides, is left to scripts.
fn hidden_cost(answer: &Answer, metric: Metric) -> Vec<String> {
    let row = answer.costs.hidden_rows.iter().find(|row| row.metric == metric).unwrap();
    row.texts().map(Message::text).collect()
}

/// Two consumers of `search`, and then these steps.
fn file(mut head: Value, steps: &[Value]) -> Scenario {
    let start = json!({"client": "start", "id": "c", "group": "search", "count": 2,
        "autoCommitIntervalMs": 5_000, "recordsPerSecond": 10, "producedPerSecond": 5});
    (head["scenario"], head["name"], head["title"]) = (json!(1), json!("t"), json!("t"));
    head["steps"] = json!([&[start], steps].concat());
    scenario::parse(&head.to_string()).unwrap()
}

fn told(scenario: &Scenario) -> ScenarioAnswer {
    let (report, last) = run_to_end(scenario, None);
    ScenarioAnswer::of_run(scenario, None, &report, last)
}

fn counted(scenario: &Scenario) -> RunImpact {
    RunImpact::of_run(scenario, &mut run_to_end(scenario, None).1.unwrap())
}

#[test]
fn a_rolling_restart_is_worse_in_kaas_because_each_move_is_a_rebalance() {
    let both = after(&shown(&example(), Systems::Both), [Edit::RollingRestart]);
    let answer = answer(&both);
    assert_eq!(
        answer.conclusion.text(),
        "Rolling restart of 3 brokers: kaas is worse than Apache Kafka, with 360 partition-seconds without a consumer instead of 0"
    );
    assert!(reason(&answer).contains("each move is a rebalance"));
    assert_eq!(cost(&answer, "Coordinator moves").unwrap(), ["20", "20"]);
    assert_eq!(hidden_cost(&answer, Metric::Unconsumed), ["360", "0"]);
    assert_eq!(
        Vec::from_iter(answer.limits.iter().map(Message::text)),
        [
            "2 groups can have offsets rewound on real kaas 0.3.68: analytics, email.",
            "Only coordination is counted, not the leaders of data partitions."
        ]
    );
}

#[test]
fn a_run_that_stopped_at_a_limit_has_no_costs_and_says_why() {
    let scenario = file(json!({"flavor": "kaas"}), &[]);
    let (mut report, last) = run_to_end(&scenario, None);
    let limit = within("events", 2, 1).unwrap_err().message();
    report.stopped = Some(limit.clone());
    let answer = ScenarioAnswer::of_run(&scenario, None, &report, last).answer;
    assert!(answer.conclusion.text().starts_with("Cannot tell"));
    assert_eq!((answer.reason, answer.costs.rows.len()), (Some(limit), 0));
}

#[test]
fn the_timing_of_commits_does_not_make_a_system_worse() {
    let crash = json!({"at": 22_000, "client": "crash", "id": "c-1"});
    let answer = ScenarioAnswer::of_both_systems(&file(json!({"flavor": "kafka"}), &[crash]));
    assert_eq!(
        answer.conclusion.text(),
        "c-1 crashed: kaas and Apache Kafka do not clearly differ"
    );
    assert_eq!(hidden_cost(&answer, Metric::Repeated), ["40", "10"]);
}

#[test]
fn a_conclusion_names_the_faulty_rule() {
    let session = after(&example(), [rule("divisor", "alive-count"), kill("kaas-1")]);
    let conclusion = answer(&session).conclusion.text();
    let expected =
        "kaas-1 crashed under the faulty rule “Hash over alive brokers”: 7 of 10 groups moved";
    assert!(conclusion.starts_with(expected), "{conclusion}");
}

#[test]
fn a_pin_to_a_dead_broker_is_not_told_as_a_move() {
    let pin = Edit::Pin { groups: vec!["email".into()], broker: Some("kaas-1".into()) };
    let session = after(&example(), [kill("kaas-1"), pin]);
    let phases = session.phases_of(session.actions().len() - 1);
    let mut texts = Vec::from_iter(phases.iter().filter_map(|phase| session.phase_title(phase)));
    assert!(!texts.is_empty());
    texts.push(answer(&session).conclusion);
    for text in texts.iter().map(Message::text) {
        assert!(!text.contains("moved"), "{text}");
    }
}

#[test]
fn pins_explain_why_marking_a_broker_dead_moves_no_group() {
    let session = after(&example(), [kill("kaas-0"), Edit::Start("kaas-0".into())]);
    let mut file: Value = serde_json::from_str(&assignment(&session)).unwrap();
    file["brokers"][2]["health"] = json!("dead");
    let answer = answer(&after(&session, [write(&file.to_string(), true)]));
    assert!(answer.conclusion.text().ends_with(": no group moved"));
    assert!(reason(&answer).contains("pinned to kaas-2, and a pin holds"), "{}", reason(&answer));
}

#[test]
fn a_scenario_is_answered_as_a_whole_until_it_is_edited() {
    let steps = [
        json!({"at": 22_000, "client": "crash", "id": "c-1"}),
        json!({"at": 100_000, "cluster": "kill", "broker": "kaas-1"}),
        json!({"at": 130_000, "cluster": "restart", "broker": "kaas-1"}),
    ];
    let scenario = file(json!({"flavor": "kaas", "clock": "auto", "elections": "auto"}), &steps);
    let session = Session::open(&scenario, None).unwrap().finish().unwrap();
    let whole = answer(&session);
    assert_eq!(
        whole.conclusion.text(),
        "c-1 crashed: partitions of search had no consumer for 44 s"
    );
    let repeated = grouped(counted(&scenario).total.repeated_records.unwrap());
    assert_eq!(cost(&whole, "Records processed twice").unwrap(), [repeated]);
    let edited = answer(&after(&session, [kill("kaas-0")]));
    assert!(edited.conclusion.text().starts_with("kaas-0 crashed: "));
}

#[test]
fn a_failover_that_is_switched_off_names_the_setting() {
    let brokers = ["kaas-0", "kaas-1", "kaas-2"];
    for (head, victims, setting) in [
        (json!({"flavor": "kaas"}), &["kaas-1"][..], "because periodic tasks are"),
        (json!({"flavor": "kaas"}), &brokers[..2], "periodic tasks and elections"),
        (json!({"flavor": "kaas", "clock": "auto"}), &brokers[..2], "because elections"),
        (json!({"flavor": "kafka", "brokers": brokers}), &["kaas-0"][..], "because elections"),
    ] {
        let kill = |id| json!({"at": 22_000, "cluster": "kill", "broker": id});
        let steps = Vec::from_iter(victims.iter().map(kill));
        let answer = told(&file(head.clone(), &steps)).answer;
        assert!(reason(&answer).starts_with("Nothing will move"), "{head}");
        assert!(reason(&answer).contains(setting), "{head}");
        assert!(answer.steps[0].prose().text().contains(r#""failover": "auto""#));
        assert_eq!(cost(&answer, "Records processed twice").unwrap(), ["unknown"]);

        let mut head = head;
        head["failover"] = json!("auto");
        let answer = told(&file(head, &steps)).answer;
        assert!(answer.steps.is_empty() && answer.conclusion.text().contains("1 group moved"));
    }
}

#[test]
fn a_failover_is_not_advised_if_no_replica_is_left() {
    let head = json!({"flavor": "kafka", "brokers": ["b0", "b1", "b2"], "offsetsReplicas": {"*": ["b0", "b1"]}});
    let kills = ["b0", "b1"].map(|id| json!({"at": 22_000, "cluster": "kill", "broker": id}));
    let answer = told(&file(head, &kills)).answer;
    assert!(answer.conclusion.text().contains("cannot commit"));
    assert_eq!(answer.steps, []);
}

#[test]
fn an_outage_that_ends_without_a_failover_is_counted_and_not_compared() {
    let step = |at, command| json!({"at": at, "cluster": command, "broker": "kaas-1"});
    let steps = [step(22_000, "kill"), step(622_000, "restart")];
    let scenario = file(json!({"flavor": "kaas"}), &steps);
    let answer = told(&scenario).answer;
    assert!(reason(&answer).contains("groups on the restarted kaas-1"));
    let mut values = answer.costs.rows.iter().flat_map(|row| row.texts());
    assert!(values.any(|value| value.text() == "10 min"));
    assert!(answer.limits[0].text().contains(r#""failover": "auto""#));
    let both = ScenarioAnswer::of_both_systems(&scenario);
    assert!(both.conclusion.text().ends_with("cannot be compared"));
}

#[test]
fn a_timer_is_the_reason_only_for_a_pause_that_it_mostly_explains() {
    for (ending, back_at, setting) in [
        ("stop", 80_000, None),
        ("crash", 200_000, None),
        ("crash", 30_000, Some("session.timeout.ms (45 s) from the last contact")),
    ] {
        let end = |id| json!({"at": 20_000, "client": ending, "id": id});
        let start = json!({"at": back_at, "client": "start", "id": "d", "group": "search"});
        let steps = [end("c-0"), end("c-1"), start];
        let answer = told(&file(json!({"flavor": "kafka"}), &steps)).answer;
        let reason = answer.reason.map(|reason| reason.text()).unwrap_or_default();
        let waited_for = reason.split_once("waited for ");
        let named = waited_for.map(|(_, rest)| rest.trim_end_matches('.'));
        assert_eq!(named, setting, "{ending} {back_at}");
    }
}

#[test]
fn a_run_that_is_too_large_for_phases_has_the_same_costs() {
    let crash = json!({"at": 22_000, "client": "crash", "id": "c-1"});
    let scenario = file(json!({"flavor": "kafka"}), &[crash]);
    let (mut report, last) = run_to_end(&scenario, None);
    report.events.resize(100_001, report.events[0].clone());
    let large = ScenarioAnswer::of_run(&scenario, None, &report, last);
    assert_eq!(
        large.answer.conclusion.text(),
        "Ran 2 steps: 2 partitions had no consumer for 44 s"
    );
    assert_eq!(
        (large.phases(), large.answer.costs.rows),
        (vec![], told(&scenario).answer.costs.rows)
    );
}

#[test]
fn the_command_and_the_page_answer_every_sample_alike() {
    let tally = Tally::new(&["with costs", "without costs"]);
    let folders = ["scenarios", "scenarios/clients", "scenarios/kaas", "scenarios/kafka"];
    for path in folders.into_iter().flat_map(files) {
        let scenario = parse(&path);
        let page = answer(&Session::open(&scenario, None).unwrap().finish().unwrap());
        assert_eq!(told(&scenario).answer, page, "{}", path.display());
        let text = page.markdown(1, Default::default());
        assert!(!text.contains("outcome-") && !text.contains("{$"), "{text}");
        tally.count(if page.costs.rows.is_empty() { "without costs" } else { "with costs" });
    }
}

#[test]
fn the_first_joins_of_other_groups_are_not_an_effect_of_an_edit() {
    let mut start = example();
    start.seek_time(0);
    let joined = after(&start, [add_consumers("billing", 1)]);
    let outcome = joined.outcome(joined.primary().flavor()).unwrap();
    assert_eq!(outcome.consumers.rejoined, 3);
}

#[test]
fn added_partitions_play_until_the_group_finds_them_and_the_answer_names_the_remedy() {
    let grow = Edit::AddPartitions { topic: "events".into(), partitions: 7 };
    let answer = answer(&after(&example(), [grow]));
    let conclusion = answer.conclusion.text();
    assert!(conclusion.ends_with("events: 10 groups skipped 26,000 records"), "{conclusion}");
    assert!(reason(&answer).starts_with("A new partition has no committed offset"));
    assert!(answer.steps[0].prose().text().contains("auto.offset.reset=earliest"));
}

#[test]
fn only_a_classic_group_waits_for_its_metadata_when_it_gets_new_partitions() {
    use serde_json::json;
    let grow = json!({"at": 41_000, "cluster": "addPartitions", "topic": "t", "partitions": 4});
    let create = json!({"at": 41_000, "cluster": "createTopic", "topic": "n", "partitions": 2});
    let crash = json!({"at": 200_000, "client": "crash", "id": "b"});
    for (protocol, max_age_ms, changes) in [
        ("classic", 300_000, vec![grow.clone()]),
        ("classic", 300_000, vec![create]),
        ("classic", 300_000, vec![grow.clone(), crash]),
        ("consumer", 42_000, vec![grow]),
    ] {
        let mut topics = vec!["t", changes[0]["topic"].as_str().unwrap()];
        topics.dedup();
        let start = |at: u32, id: &str| {
            json!({
                "at": at, "client": "start", "id": id, "group": "g", "topics": topics,
                "groupProtocol": protocol, "metadataMaxAgeMs": max_age_ms, "pollMs": 1_300,
            })
        };
        let end = json!({"at": 340_000, "expectGroup": "g", "is": {"$any": true}});
        let steps = [vec![start(0, "a"), start(100, "b")], changes.clone(), vec![end]].concat();
        let file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": "kafka", "topics": {"t": 2}, "steps": steps});
        let scenario = orrery_scenario::parse(&file.to_string()).unwrap();
        let session = Session::open(&scenario, None).unwrap().finish().unwrap();
        let is_classic = protocol == "classic";
        let reason = answer(&session).reason.map(|text| text.text()).unwrap_or_default();
        assert_eq!(
            reason.contains("metadata.max.age.ms"),
            is_classic && changes.len() == 1,
            "{changes:?} {reason}"
        );
        let phases = (0..session.actions().len()).flat_map(|action| session.phases_of(action));
        let events = phases.filter_map(|phase| phase.event.as_ref());
        let refreshes = events.filter(|event| event.because.timer() == Some(Timer::Metadata));
        let refreshes = Vec::from_iter(refreshes.filter_map(|event| event.client.as_deref()));
        let leader = (is_classic && changes.len() == 1).then_some("a");
        assert_eq!(refreshes, Vec::from_iter(leader), "{changes:?}");
    }
}

#[test]
fn a_second_action_says_what_its_numbers_cover_and_where_its_pause_comes_from() {
    let answer = answer(&after(&old_example(), [Edit::AddBroker(None), kill("kaas-1")]));
    assert_eq!(
        answer.costs.caption().unwrap().text(),
        "All groups since the action, at 10 records/s per partition"
    );
    assert!(answer.conclusion.text().ends_with("no consumer for 3 s"));
    assert!(reason(&answer).ends_with("an initial delay of 3 s."));
    assert_eq!(
        Vec::from_iter(answer.limits.iter().map(Message::text)),
        [
            "2 groups can have offsets erased on real kaas 0.3.7: checkout, search.",
            "Records also wait while their partitions get new leaders and brokers start. That is not simulated, so real pauses are longer."
        ]
    );
    assert!(answer.notes.last().unwrap().text().contains("kaas loses offsets if a commit"));
}

#[test]
fn the_first_costs_of_a_comparison_show_where_each_system_is_worse() {
    let session = after(&shown(&example(), Systems::Both), [kill("kaas-1")]);
    let brief = session.headline(None).unwrap().brief.unwrap();
    let rows = brief.differences.rows.iter();
    let kaas_is_worse = rows.map(|row| (row.metric, row.values[0].number > row.values[1].number));
    assert_eq!(
        Vec::from_iter(kaas_is_worse),
        [(Metric::LongestPause, true), (Metric::LongestOutage, false)]
    );
}

#[test]
fn a_rebalance_that_waits_for_a_batch_names_its_consumer() {
    let steps = [
        json!({"client": "start", "id": "etl", "group": "search", "pollMs": 200_000}),
        json!({"at": 20_000, "client": "stop", "id": "c-1"}),
    ];
    let eager = " With an eager assignor (range), 2 members gave up all their partitions to rejoin: 3 partitions of t.";
    // In kaas, the longest pause is a later one, in which c-0 has lost its partitions with its session.
    for (flavor, revoked) in [("kaas", ""), ("kafka", eager)] {
        let answer = told(&file(json!({"flavor": flavor}), &steps)).answer;
        assert_eq!(
            reason(&answer),
            format!(
                "Consumer etl had a batch to finish (pollMs), and the rebalance waited for that.{revoked}"
            )
        );
    }
}

#[test]
fn consumers_that_never_commit_are_stated_beside_a_worse_harm() {
    let steps = [
        json!({"client": "start", "id": "d", "group": "audit", "count": 2, "recordsPerSecond": 10, "producedPerSecond": 5}),
        json!({"at": 20_000, "client": "crash", "id": "d-1"}),
    ];
    assert_eq!(
        reason(&told(&file(json!({"flavor": "kaas"}), &steps)).answer),
        "d-1 crashed without leaving, so the coordinator waited for session.timeout.ms (45 s) from the last contact. \
         Consumer d-0 did not commit what it processed: auto-commit is off unless autoCommitIntervalMs is set."
    );
}

#[test]
fn the_later_events_continue_the_trace_through_the_last_phase() {
    let stall = json!({"at": 20_000, "client": "pause", "id": "c-1", "what": "poll"});
    let scenario = file(json!({"flavor": "kafka"}), std::slice::from_ref(&stall));
    let ((mut report, last), told) = (run_to_end(&scenario, None), told(&scenario));
    report.events.extend(told.later_events(&scenario, last.unwrap()));
    assert!(report.trace().contains("MemberRemoved"));
    assert!(report.events.last().unwrap().at >= told.phases().last().unwrap().0);
    let end = json!({"at": 400_000, "expectGroup": "search", "is": {"$any": true}});
    let (longer, _) = run_to_end(&file(json!({"flavor": "kafka"}), &[stall, end]), None);
    assert!(longer.events.starts_with(&report.events));
}

#[test]
fn only_a_pin_to_a_dead_broker_gets_a_remedy() {
    let killed = after(&example(), [kill("kaas-1")]);
    let steps = ["kaas-0", "kaas-1"].map(|broker| {
        after(&killed, [pin("billing", Some(broker))]).headline(None).unwrap().answer.steps.len()
    });
    assert_eq!(steps, [0, 1]);
}

#[test]
fn an_outage_that_the_next_file_ends_names_the_dead_broker_and_needs_no_remedy() {
    let mut session = after(&example(), [kill("kaas-1"), Edit::Start("kaas-1".into())]);
    session.seek_action(session.actions().len() - 1);
    for broker in ["kaas-2", "kaas-1"] {
        session = after(&session, [Edit::RemoveBroker(broker.into())]);
    }
    let answer = answer(&session);
    let conclusion = answer.conclusion.text();
    assert!(conclusion.contains("cannot commit"), "{conclusion}");
    assert!(reason(&answer).contains("kaas-2"), "{}", reason(&answer));
    assert_eq!(answer.steps.len(), 0);
}

#[test]
fn the_reason_explains_the_move_unless_an_election_has_cost_more() {
    let of = |edit| reason(&answer(&after(&example(), [edit])));
    let of_controller = of(kill("kaas-0"));
    assert!(of_controller.starts_with("The controller was down"), "{of_controller}");
    let brief = after(&example(), [kill("kaas-1")]).headline(None).unwrap().brief.unwrap();
    let (why_moved, why_paused) = brief.reason.unwrap();
    assert!(why_moved.text().starts_with("The hash still selects kaas-1"));
    assert!(why_paused.text().starts_with("kaas keeps members only in memory"));
    assert_eq!(of(kill("kaas-1")), format!("{} {}", why_moved.text(), why_paused.text()));
    assert_eq!(
        of(Edit::RemoveBroker("kaas-1".into())),
        "The hash now divides by 2, so 3 groups have also left a broker that remains. kaas keeps members only in memory, so each moved group rebalances, with an initial delay of 3 s."
    );
}

#[test]
fn a_removal_does_not_say_that_the_hash_selects_the_same_broker() {
    let drained = after(&example(), [Edit::Drain("kaas-2".into()), Edit::AddBroker(None)]);
    let why = reason(&answer(&after(&drained, [Edit::RemoveBroker("kaas-1".into())])));
    assert!(!why.contains("still selects"), "{why}");
}

#[test]
fn the_time_without_any_broker_ends_when_one_starts() {
    let kills = ["kaas-0", "kaas-1", "kaas-2"].map(kill);
    let session = after(&after(&example(), kills), [Edit::Start("kaas-1".into())]);
    let [.., last_kill, start] = session.actions() else {
        panic!("too few actions");
    };
    let expected = format!("every broker was down for {} s", (start.at - last_kill.at) / 1_000);
    let conclusion = answer(&session).conclusion.text();
    assert!(conclusion.ends_with(&expected), "{conclusion}");
}
