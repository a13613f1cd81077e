//! A restart plan leads with its decision, and a report with its worst problem.

use orrery_analysis::ignore::Ignore;
use orrery_analysis::overview::Overview;
use orrery_analysis::plan::{
    Decision, KafkaPlanner, PlanInputs, PlanOptions, PlanStart, Verdict, plan,
};
use orrery_analysis::volume::report::{LazyReport, Options, analyze};
use orrery_analysis::volume::{File, Gap, RecomputeForecast, Volume, next_recompute};
use orrery_analysis::{registry, tables};
use orrery_input::tables::Tables;
use orrery_measure::answer::{Answer, Command, System, Urgency};
use orrery_measure::plan::{AllKeyword, BrokerSelection, Change, ShutdownMode};
use orrery_model::base::json;
use orrery_model::base::messages::Locale;
use orrery_model::sim::{Uninterrupted, complete};
use orrery_testing::{read, tests};

use crate::samples::volume;

/// The sample volume, with no broker frozen.
fn start(name: &str) -> PlanStart {
    let volume = volume(name);
    let mut start = PlanStart::of_volume(&volume).unwrap();
    start.has_file_times = true;
    start
}

fn restart(start: &PlanStart, batch: u32, limits: &[&str]) -> (Verdict, Answer) {
    let change = Change::Restart {
        restart: BrokerSelection::All(AllKeyword::All),
        how: ShutdownMode::Crash,
        batch: batch.try_into().unwrap(),
    };
    let options = PlanOptions {
        limits: limits.iter().map(|limit| limit.parse().unwrap()).collect(),
        ..PlanOptions::default()
    };
    let inputs = PlanInputs { start, changes: &[change], options: &options };
    let planned = complete(inputs.answered(None, &Uninterrupted)).unwrap();
    (planned.rollout.verdict, planned.answer)
}

fn kafka(names: &[&str]) -> Tables {
    let text: String = names
        .iter()
        .map(|name| read(&tests().join(format!("cases/kafka-tables/{name}.txt"))))
        .collect();
    Tables::read([("input", text.as_str())]).ok().unwrap()
}

fn kafka_plan(names: &[&str], changes: &str) -> (Verdict, Answer) {
    let tables = kafka(names);
    let planner = KafkaPlanner::new(&tables, &json::parse(changes).unwrap()).unwrap();
    let planned =
        complete(planner.answered(&PlanOptions::default(), false, &Uninterrupted)).unwrap();
    (planned.rollout.verdict, planned.answer)
}

#[track_caller]
fn assert_decides((verdict, answer): &(Verdict, Answer), decision: Decision, part: &str) {
    let text = answer.markdown(1, Locale::English);
    assert_eq!(verdict.decision, Some(decision), "{text}");
    assert!(text.contains(part), "{text}");
}

#[test]
fn a_risk_an_outage_damage_and_an_exceeded_limit_each_make_a_kaas_restart_no_go() {
    let healthy = start("healthy");
    assert_decides(&restart(&healthy, 1, &[]), Decision::NoGo, "offsets-at-risk");
    let stopped = PlanStart { committing: Some(Default::default()), ..healthy.clone() };
    assert_decides(&restart(&stopped, 1, &[]), Decision::Go, "kaas-orrery guard");
    let outage = "No-go: 24 of 24 groups cannot commit";
    assert_decides(&restart(&healthy, 5, &[]), Decision::NoGo, outage);
    assert_decides(&restart(&healthy, 1, &["moved>1"]), Decision::NoGo, "limit");
    assert_decides(
        &restart(&start("messy"), 1, &[]),
        Decision::NoGo,
        "9 groups with damaged files",
    );
}

#[test]
fn missing_data_is_never_a_go_and_does_not_hide_an_outage() {
    let mut partial = start("healthy");
    partial.gaps.push(Gap::AssignmentOnly);
    let mut untimed = start("healthy");
    untimed.has_file_times = false;
    let mut frozen = start("healthy");
    let mut of_broker = start("messy")
        .problems
        .into_iter()
        .find(|one| one.kind == registry::ENTRY_NAMES_DEAD_BROKER)
        .unwrap();
    of_broker.kind = registry::BROKER_STOPPED_COMMITTING;
    frozen.problems.push(of_broker);
    for (start, reason) in
        [(partial, "Use the whole volume"), (untimed, "times"), (frozen, "may be frozen")]
    {
        assert_decides(&restart(&start, 1, &[]), Decision::Unknown, reason);
        assert_decides(&restart(&start, 5, &[]), Decision::NoGo, "cannot commit");
    }
}

#[test]
fn a_kafka_restart_is_decided_by_its_offsets_partitions() {
    let (all, topic) =
        (["healthy/offsets-topic", "healthy/list-state-type"], ["healthy/offsets-topic"]);
    let (single, pairs) = (r#"{"restart":"all"}"#, r#"{"restart":"all","batch":2}"#);
    assert_decides(&kafka_plan(&all, single), Decision::Go, "Every group");
    assert_decides(&kafka_plan(&all, pairs), Decision::NoGo, "12 of 12 groups");
    assert_decides(&kafka_plan(&topic, single), Decision::Unknown, "--list");
    assert_decides(&kafka_plan(&topic, pairs), Decision::NoGo, "offsets partitions");
}

#[test]
fn the_decision_is_null_without_a_restart() {
    let decision =
        |(verdict, _)| serde_json::to_value::<Verdict>(verdict).unwrap()["decision"].clone();
    assert_eq!(decision(restart(&start("healthy"), 5, &[])), "no-go");
    assert!(decision(kafka_plan(&["healthy/offsets-topic"], r#"{"down":"1"}"#)).is_null());
}

#[test]
fn the_worst_problem_leads() {
    let outage = kafka(&["faults/two-down", "healthy/list-state-type"]);
    let of_tables = tables::Analysis::new(&outage, &mut Ignore::default()).answer();
    for (answer, code) in [
        (answer("messy", ""), "entry-names-dead-broker"),
        (answer("mid-rollout", ""), "broker-not-back"),
        (answer("mid-rollout", "code=broker-not-back"), "marker-for-down-broker"),
        (of_tables, "offsets-below-min-isr"),
    ] {
        assert_eq!(answer.leading_harm().unwrap().kinds[0], code);
    }
    let counts = ["messy", "mid-rollout"].map(|name| analyze(&volume(name)).totals);
    assert_eq!(counts.map(|own| (own.errors, own.warnings)), [(23, 31), (0, 10)]);
}

#[test]
fn a_restart_that_risks_offsets_is_no_go_after_another_change() {
    let restart = Change::Restart {
        restart: BrokerSelection::All(AllKeyword::All),
        how: ShutdownMode::Crash,
        batch: 1.try_into().unwrap(),
    };
    let changes = [Change::Down { down: "kaas-1".into() }, restart];
    let verdict = plan(&start("healthy"), &changes, &PlanOptions::default()).unwrap().verdict;
    assert_eq!(verdict.decision, Some(Decision::NoGo));
}

fn answer(name: &str, ignored: &str) -> Answer {
    let (volume, mut ignore) = (volume(name), Ignore::parse([ignored]).unwrap());
    let report = LazyReport::of_copy(&volume, &Default::default(), Options::default(), &mut ignore);
    report.answer(&volume)
}

#[test]
fn an_answer_names_its_groups_and_has_one_remedy_for_all() {
    let both = answer("messy", "");
    assert_eq!(both.conclusion.text(), r#"No coordinator for "roaster-ctl" and "till-audit""#);
    let cause = both.cause().unwrap().text();
    assert!(cause.contains("kaas-3") && cause.contains("assignment.json:1:1745"), "{cause}");
    let main = (both.steps.iter()).filter(|step| step.heading == both.steps[0].heading);
    assert_eq!(
        Vec::from_iter(main.filter_map(|step| step.command.clone())),
        [Command::Copy(System::Kaas), Command::Recompute, Command::Check]
    );
    let facts = both.harms.iter().flat_map(|harm| &harm.facts);
    assert!(Vec::from_iter(facts.map(|fact| fact.text())).concat().contains(r#""shift-pay""#));
    assert!(both.steps[3].prose().text().contains("producer_ids/kaas-3"));

    let files = answer("messy", "code=entry-*\ncode=fence-*");
    assert!(files.cause().unwrap().text().contains(r#""bom", "#));
    let mut repair = (files.steps.iter()).take_while(|step| step.heading == files.steps[0].heading);
    assert!(repair.any(|step| step.prose().text().contains("other problems")));
}

#[test]
fn an_answer_says_to_wait_only_for_what_ends_by_itself() {
    let worse = [
        "entry",
        "fence",
        "fences",
        "offsets",
        "group",
        "slot",
        "transaction",
        "producer",
        "directory",
    ];
    let only_markers = worse.map(|code| format!("code={code}-*")).join("\n");
    for (name, ignored, urgency) in [
        ("messy", "", Urgency::ActNow),
        ("messy", &only_markers, Urgency::Check),
        ("mid-rollout", "", Urgency::Check),
        ("mid-rollout", "code=broker-not-back", Urgency::Wait),
        // This copy lacks its modification times.
        ("healthy", "", Urgency::Check),
    ] {
        let answer = answer(name, ignored);
        assert_eq!(answer.urgency, Some(urgency), "{name} {ignored}");
        assert!(!answer.steps.is_empty());
    }
}

#[test]
fn a_long_age_is_in_whole_days() {
    let mut findings = analyze(&volume("messy")).findings.into_iter();
    let overdue = findings.find(|one| one.code() == "transaction-overdue");
    assert!(overdue.unwrap().message.text().contains("at least 8 days"));
}

#[test]
fn a_rebalance_elsewhere_does_not_hide_a_stalled_group() {
    let watched = read(&tests().join("cases/clusters/watched.txt"));
    let files = [
        File::new("a.txt", watched),
        File::new("b.txt", "GROUP  STATE\nother  PreparingRebalance\n"),
    ];
    let (tables, extras) = Tables::read_copy(&files).ok().unwrap();
    let analysis = tables::Analysis::of_copy(&tables, &extras, &mut Ignore::default());
    let answer = analysis.answer();
    assert_eq!(answer.urgency, Some(Urgency::ActNow));
    assert!(answer.conclusion.text().contains("\"mailer\" is stalled"));
    let lines = Overview::of_tables(&analysis).lines;
    assert_eq!(
        Vec::from_iter(lines.iter().map(|line| line.kind.name)),
        ["consumption-stopped", "group-rebalancing"]
    );
}

fn recompute_step(answer: &Answer) -> String {
    let mut steps = answer.steps.iter();
    let step = steps.find(|step| step.command == Some(Command::Recompute));
    step.unwrap().prose().text()
}

#[test]
fn a_forced_recompute_names_the_working_groups_that_move() {
    // One is pinned twice, and the other to a draining broker. An ignored group moves too.
    for ignored in ["", "code=entry-names-unknown-broker", "code=entry-names-d*"] {
        let text = recompute_step(&answer("messy", ignored));
        assert!(text.ends_with(r#"(2): "bean-import", "roaster-alarm"."#), "{text}");
    }
}

#[test]
fn a_single_finding_names_the_working_groups_that_move() {
    let volume = volume("messy");
    let report = LazyReport::of(&volume, Options::default());
    let mut found =
        report.problems(&volume).filter(|one| one.kind.name == "entry-names-unknown-broker");
    let steps = RecomputeForecast::of(&volume, &report).steps(&found.next().unwrap());
    assert!(steps[2].prose().text().contains("roaster-alarm"), "{steps:?}");
}

#[test]
fn a_forced_recompute_counts_as_the_forecast_of_all_groups_does() {
    let row = |(id, health)| format!(r#"{{"id":"b-{id}","health":"{health}","lastSeen":"t"}}"#);
    let rows = [(0, "alive"), (1, "alive"), (2, "draining"), (0, "alive")].map(row);
    let pin = |id: &str, broker| format!(r#"{{"groupId":"{id}","broker":"b-{broker}","epoch":1}}"#);
    for (listed, pinned) in [(3, 2), (3, 12), (3, 600), (4, 12)] {
        let mut pins = Vec::from_iter((0..pinned).map(|n| pin(&format!("g{n}"), n % 3)));
        pins.push(pin("unserved", 9));
        let assignment = format!(
            r#"{{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b-0",
            "brokers":[{}],"partitions":[],"consumerGroups":[{}]}}"#,
            rows[..listed].join(","),
            pins.join(",")
        );
        let mut files = vec![File::new("assignment.json", assignment)];
        files.extend((0..20).map(|n| File::new(format!("__consumer_offsets/h{n}.json"), "{}")));
        let volume = Volume::read(files);
        let report = LazyReport::of(&volume, Options::default());
        let expected = match next_recompute(&volume, &report, 0..report.len()).len() - 1 {
            0 => None,
            count => Some(count),
        };
        let text = recompute_step(&report.answer(&volume));
        let count = text.split(['(', ')']).nth(1).map(|n| n.parse().unwrap());
        assert_eq!(count, expected, "{text}");
    }
}

#[test]
fn a_headline_about_transactions_or_producers_states_the_effect() {
    let messy = volume("messy");
    let kinds = LazyReport::of(&messy, Options::default()).findings_by_kind(0);
    for (code, effect) in [
        ("marker-for-down-broker", "block read_committed consumers"),
        ("slot-never-read", "block read_committed consumers"),
        ("slot-refused", "block read_committed consumers"),
        ("transaction-overdue", "block read_committed consumers"),
        ("transaction-without-timeout", "block read_committed"),
        ("transaction-in-wrong-slot", "duplicate records"),
        ("producer-id-shared", "lose records"),
        ("fences-refused", "duplicate records"),
    ] {
        let others = kinds.iter().map(|one| one.kind.name).filter(|other| *other != code);
        let ignored =
            Vec::from_iter(others.chain(["broker-not-back"]).map(|other| format!("code={other}")));
        let headline = answer("messy", &ignored.join("\n")).conclusion.text();
        assert!(headline.contains(effect), "{code}: {headline}");
    }
}

#[test]
fn a_headline_does_not_claim_a_coordinator_for_ignored_groups() {
    let kinds = LazyReport::of(&volume("messy"), Options::default()).findings_by_kind(0);
    let all = Vec::from_iter(kinds.iter().map(|one| format!("code={}", one.kind.name)));
    let answer = answer("messy", &all.join("\n"));
    assert_eq!(answer.leading_harm().unwrap().kinds, ["broker-not-back"]);
    assert!(!answer.conclusion.text().contains("coordinator"));
}
