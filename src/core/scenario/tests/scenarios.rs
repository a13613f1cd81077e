//! Reading, writing, running and recording scenarios.

use orrery_model::kaas::command::{Apply, ApplyWord, Command};
use orrery_model::protocol::design::RULES;
use orrery_scenario::{self as scenario, Action, Flavor, Outcome, ParseOptions, Scenario, Step};
use orrery_testing as support;
use serde_json::json;
use support::{files, golden, parse, read, stem, tests, try_parse};

#[test]
fn format_cases_keep_their_verdicts() {
    let mut told = String::new();
    for kind in ["invalid", "valid"] {
        for file in files(&format!("format-cases/{kind}")) {
            let verdict = match try_parse(&file) {
                Ok(_) => "accepted".to_owned(),
                Err(error) => error.to_string(),
            };
            told.push_str(&format!("{kind}/{}: {verdict}\n", stem(&file)));
        }
    }
    golden("format-cases/verdicts.txt", &told);
}

/// How many of the first steps are expectations.
fn expectations(scenario: &Scenario, steps: usize) -> usize {
    let steps = scenario.steps.iter().take(steps);
    steps.filter(|step| matches!(step.action, Action::Expect(_))).count()
}

#[test]
fn a_written_scenario_reads_back_as_the_same() {
    for file in SETS
        .iter()
        .flat_map(|set| files(&format!("vectors/{set}")))
        .chain(files("format-cases/valid"))
    {
        let scenario = parse(&file);
        let text = scenario.to_text();
        let options = ParseOptions { file_stem: Some(stem(&file)), ..ParseOptions::default() };
        let again = scenario::parse_with(&text, options)
            .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        assert!(again == scenario, "{}", file.display());
        assert_eq!(again.to_text(), text, "{}", file.display());
        let lines = text.lines().filter(|line| line.starts_with("  {")).count();
        assert_eq!(lines, scenario.steps.len(), "one step a line: {}", file.display());
    }
}

/// What a run tells, in text and as JSON, of files that fail or cannot be played to their end.
#[test]
fn failed_runs_report_step_and_differences() {
    let mut told = String::new();
    let mut reports = Vec::new();
    for file in files("scenarios/failing") {
        let report = scenario::run(&parse(&file), None);
        told += &report.to_text(&format!("{}.json", stem(&file)));
        told += &serde_json::to_string(&report.summary(Some(&format!("{}.json", stem(&file)))))
            .unwrap();
        told.push('\n');
        reports.push(report);
    }
    told += &scenario::total(&reports);
    golden("scenarios/failing/report.txt", &(told + "\n"));
}

#[test]
fn recording_fills_placeholders() {
    let file = read(&tests().join("scenarios/matchers-on-real-state.json"));
    let recorded = scenario::record(&file, false, ParseOptions::default()).unwrap();
    assert_eq!(scenario::parse(&recorded).unwrap().steps, scenario::parse(&file).unwrap().steps);
    let holes = [
        (
            r#""is": {"$exactly": {"broker": "kaas-1", "epoch": 1}}"#,
            r#""is": "?""#,
            r#""is": {"broker": "kaas-1", "epoch": 1}"#,
        ),
        (
            r#""via": "kaas-2", "is": {"broker": "kaas-1"}"#,
            r#""via": "kaas-2", "is": {"broker": "?"}"#,
            r#""via": "kaas-2", "is": {"broker": "kaas-1"}"#,
        ),
        (
            r#""is": ["search", "$$b", "billing"]"#,
            r#""is": ["search", "?", "billing"]"#,
            r#""is": ["search", "$$b", "billing"]"#,
        ),
        (
            r#""exact": true, "is": {"offsets": {"t/0": 42, "t/1": "9007199254740993"}"#,
            r#""exact": true, "is": {"offsets": "?""#,
            r#""exact": true, "is": {"offsets": {"t/0": 42, "t/1": 9007199254740993}"#,
        ),
        (
            r#""expectEntry": "nobody", "is": null"#,
            r#""expectEntry": "nobody", "is": "?""#,
            r#""expectEntry": "nobody", "is": null"#,
        ),
    ];
    for (written, hole, filled) in holes {
        let with_hole = file.replacen(written, hole, 1);
        assert!(scenario::parse(&with_hole).is_err(), "a plain run refuses {hole}");
        let recorded = scenario::record(&with_hole, false, ParseOptions::default()).unwrap();
        assert_eq!(
            recorded.matches(filled).count(),
            scenario::parse(&file)
                .unwrap()
                .to_text()
                .replacen(written, filled, 1)
                .matches(filled)
                .count(),
            "{filled}"
        );
        assert!(recorded.contains(filled), "{recorded}");
    }
    let refused = |written: &str, hole: &str| {
        scenario::record(&file.replacen(written, hole, 1), false, ParseOptions::default())
            .unwrap_err()
            .to_string()
    };
    assert_eq!(
        refused(r#"{"$not": {"$contains": "orders"}}"#, r#"{"$not": "?"}"#),
        "line 18, column 3: $.steps[9]: The placeholder \"?\" in this step has no single value."
    );
}

/// The new text would have one of the two values.
#[test]
fn recording_rejects_duplicate_keys() {
    let text = r#"{"scenario":1,"name":"twice","title":"Twice","about":"a","about":"b","flavor":"kaas","steps":[
{"cluster":"kill","broker":"kaas-1","broker":"kaas-1"}]}"#;
    assert!(scenario::parse(text).is_ok());
    let refused = scenario::record(text, true, ParseOptions::default()).unwrap_err();
    assert_eq!(
        refused.to_string(),
        "line 1, column 58: $.about: The field \"about\" occurs twice.\n\
         line 2, column 37: $.steps[0].broker: The field \"broker\" occurs twice."
    );
}

#[test]
fn recording_rejects_a_result_that_could_not_be_read() {
    let record = |count| {
        let mut steps = vec![json!({"cluster": "heal"}); count];
        steps.push(json!({"cluster": "addGroups", "groups": ["g"]}));
        let file = json!({"scenario": 1, "name": "long", "title": "Long", "flavor": "kaas", "steps": steps});
        scenario::record(&file.to_string(), true, ParseOptions::default())
    };
    assert!(scenario::parse(&record(4_900).unwrap()).is_ok());
    let error = record(4_999).unwrap_err().to_string();
    assert!(error.contains("the limits are 5,000 and"), "{error}");
}

#[test]
fn clients_act_while_a_file_is_recorded() {
    let file = "scenarios/clients/client-joins-with-the-id-it-is-given.json";
    let file = read(&tests().join(file));
    let (written, hole) = (r#""state": "Stable""#, r#""state": "?""#);
    let recorded = file.replacen(written, hole, 1);
    let recorded = scenario::record(&recorded, false, ParseOptions::default()).unwrap();
    assert!(recorded.contains(written), "{recorded}");
}

/// What `record --all` writes holds, for the commands of every scenario of ours.
#[test]
fn everything_recorded_holds() {
    for file in files("scenarios") {
        let recorded = scenario::record(&read(&file), true, ParseOptions::default()).unwrap();
        let scenario = scenario::parse(&recorded).unwrap();
        let report = scenario::run(&scenario, None);
        assert_eq!(report.to_text(stem(&file)), "");
        assert!(expectations(&scenario, scenario.steps.len()) > 0, "{}", file.display());
        assert_eq!(scenario::record(&recorded, true, ParseOptions::default()).unwrap(), recorded);
    }
}

#[test]
fn a_touch_reads_back_whatever_the_group_is_called() {
    let groups = [
        "orders",
        "",
        " ",
        "$b",
        "$$b",
        "$j1.memberId",
        "__proto__",
        "<img onerror=x>",
        "../x",
        "👩‍🚀",
        "a\nb",
        "touch-1",
    ];
    let mut steps = Vec::new();
    for group in groups {
        let id = if group.starts_with('$') { format!("${group}") } else { group.to_owned() };
        steps.extend([
            json!({"request": "JoinGroup", "body": {"groupId": id, "memberId": "touch-1"}}),
            json!({"request": "LeaveGroup", "body": {"groupId": id, "members": [{"memberId": "touch-1"}]}}),
        ]);
    }
    let file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": "kaas", "steps": steps});
    let scenario = scenario::parse(&file.to_string()).unwrap();
    let again = scenario::parse(&scenario.to_text()).unwrap();
    let read: Vec<_> =
        (0..steps.len()).step_by(2).map(|index| again.touch_at(index).unwrap().group).collect();
    assert_eq!(read, groups);
    assert_eq!((1..steps.len()).step_by(2).find_map(|index| again.touch_at(index)), None);
}

/// A head made of a setup starts the same cluster.
#[test]
fn setups_read_back() {
    for file in
        SETS.iter().flat_map(|set| files(&format!("vectors/{set}"))).chain(files("scenarios"))
    {
        let mut head = parse(&file).head;
        if head.flavor == Flavor::Kafka {
            continue;
        }
        head.setup.volume.extend([
            ("a.json".to_owned(), r#"{"a":1,"a":2}"#.to_owned()),
            ("b.json".to_owned(), r#"{"a": 1.50}"#.to_owned()),
            ("c.json".to_owned(), r#"[1.50,"\u00e9"]"#.to_owned()),
            ("d.json".to_owned(), "{".to_owned()),
            ("e.json".to_owned(), r#"{"offsets":{"t/0":9007199254740993}}"#.to_owned()),
        ]);
        let steps = [Step::wait_until(0).unwrap()];
        let again = Scenario::compose(&head, &steps).unwrap();
        assert_eq!(again.head, head, "{}", file.display());
        assert!(again.to_text().contains(r#""e.json": {"offsets": {"t/0": 9007199254740993}}"#));
    }
}

/// A command that a file can say is the same after writing and reading.
#[test]
fn commands_read_back() {
    let text = |text: &str| text.to_owned();
    let some = |id: &str| Some(id.to_owned());
    let brokers = || Some(Apply::Brokers(vec![text("kaas-0"), text("kaas-2")]));
    let broker = || text("kaas-1");
    let assignment = r#"{"controllerEpoch":1,"a":[1.50,"x"]}"#;
    let commands = [
        Command::Kill { broker: broker() },
        Command::Reconfigure {
            broker: broker(),
            config: vec![(text("filePollMs"), 3000), (text("txnNumSlots"), 7)],
        },
        Command::Restart { broker: broker() },
        Command::Drain { broker: broker() },
        Command::Disconnect { broker: broker() },
        Command::Reconnect { broker: broker() },
        Command::Isolate { broker: broker(), volume: true },
        Command::Isolate { broker: broker(), volume: false },
        Command::Rejoin { broker: broker() },
        Command::Add { broker: text("kaas-3") },
        Command::Remove { broker: text("kaas-3") },
        Command::Quiet { broker: broker(), groups: None },
        Command::Quiet { broker: broker(), groups: Some(vec![text("$b"), text("")]) },
        Command::Report { broker: broker() },
        Command::Recompute { apply: None },
        Command::Recompute { apply: Some(Apply::Word(ApplyWord::None)) },
        Command::Recompute { apply: brokers() },
        Command::Apply { broker: None },
        Command::Apply { broker: Some(vec![broker()]) },
        Command::CrashController { to: None, apply: None },
        Command::CrashController { to: some("kaas-2"), apply: brokers() },
        Command::MoveController { to: broker(), apply: Some(Apply::Word(ApplyWord::All)) },
        Command::SetAssignment { text: text(assignment), apply: brokers() },
        Command::PutFile { path: text("a/b.json"), text: text("{torn") },
        Command::RemoveFile { path: text("a/b.json") },
        Command::WriteFails { path: text("a/*"), broker: some("kaas-1"), times: Some(3) },
        Command::WriteFails { path: text("a/*"), broker: None, times: None },
        Command::WriteWorks { path: text("a/*"), broker: None },
        Command::HotSwap { broker: broker() },
        Command::ElectFirst { apply: None },
        Command::ElectFirst { apply: brokers() },
        Command::CreateTopic { topic: text("u"), partitions: 3 },
        Command::AddPartitions { topic: text("u"), partitions: 5 },
        Command::DeleteTopic { topic: text("u") },
    ];
    for command in commands {
        let mut step = json!(command);
        step.as_object_mut().unwrap().retain(|_, field| !field.is_null());
        let mut file = "";
        match &command {
            Command::Reconfigure { config, .. } => {
                step["config"] = config.iter().cloned().collect()
            }
            Command::Apply { broker: Some(ids) } => step["broker"] = json!(ids[0]),
            Command::SetAssignment { text, .. } => {
                (step["assignment"], file) = (json!("FILE"), text)
            }
            _ => {}
        }
        // serde_json would rewrite the numbers in the file.
        let step = step.to_string().replace(r#""FILE""#, file);
        assert_eq!(scenario::command(&step), Ok(command));
    }
}

/// A scenario that names broken rules must show them: with the real rules it must fail. And each
/// variant of each rule must have one that names it alone or with others.
#[test]
fn every_rule_variant_has_a_scenario_that_tells_it_from_the_real_rule() {
    let mut missing = Vec::new();
    for rule in RULES {
        for variant in rule.variants.iter().skip(1) {
            let told = files("scenarios").iter().any(|file| {
                let mut scenario = parse(file);
                let has = scenario.head.setup.rules.get(rule.id) == Some(variant);
                scenario.head.setup.rules.set(rule.id, rule.variants[0]).unwrap();
                has && scenario::run(&scenario, None).outcome() == Outcome::Failed
            });
            let breaks = files("scenarios").iter().any(|file| {
                let mut scenario = parse(file);
                let is_real = scenario.head.setup.rules == scenario.head.setup.rules.released();
                scenario.head.setup.rules.set(rule.id, variant).unwrap();
                is_real && scenario::run(&scenario, None).outcome() == Outcome::Failed
            });
            if !told || !breaks {
                missing.push(format!("{} {variant}: named by a scenario {told}, breaks a scenario of the real rules {breaks}", rule.id));
            }
        }
    }
    assert_eq!(missing, Vec::<String>::new());
}

/// Sets of golden vectors made by running kaas' own code.
const SETS: &[&str] =
    &["kaas", "kaas-recorded", "kaas-edges", "kaas-sharp-edges", "kaas-rule-variants"];
