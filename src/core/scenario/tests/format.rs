//! The parser against the shipped schema and the manual, and single steps against whole files.

use orrery_model::base::json;
use orrery_scenario::{self as scenario, Action, Outcome, StepParser};
use orrery_testing::{files, parse, read, tests};
use serde_json::{Value, json};

/// A problem's code, path and text.
type Problem = (&'static str, String, String);

fn problems(file: &Value) -> Vec<Problem> {
    let error = scenario::parse(&file.to_string()).err();
    let problems = error.into_iter().flat_map(|error| error.problems);
    problems.map(|problem| (problem.message.key.id, problem.path, problem.message.text())).collect()
}

fn file_with(flavor: &str, key: &str, value: Value) -> Value {
    let steps = json!([{"cluster": "heal"}]);
    let mut file =
        json!({"scenario": 1, "name": "a", "title": "A", "flavor": flavor, "steps": steps});
    file[key] = value;
    file
}

/// Compares the parser with one object definition of the schema.
struct Comparison<'a> {
    schema: &'a Value,
    definition: &'a Value,
    /// Where `embed` puts the object.
    path: &'a str,
    embed: &'a dyn Fn(Value) -> Value,
}

impl Comparison<'_> {
    fn run(&self) {
        let fields = self.definition["properties"].as_object().unwrap();
        let names: Vec<_> = fields.keys().map(String::as_str).collect();
        let unknown = self.problems_of("unknown", json!(1));
        assert!(unknown[0].2.contains(&format!(" {}.", names.join(", "))), "{unknown:?}");
        for (name, field) in fields {
            let field = match field["$ref"].as_str() {
                Some(pointer) => self.schema.pointer(&pointer[1..]).unwrap(),
                None => field,
            };
            self.compare_field(name, field);
        }
        let file = (self.embed)(json!({}));
        let missing = problems(&file)
            .into_iter()
            .filter(|problem| problem.0 == "scenario-field-missing")
            .count();
        let object = file.pointer("/steps/0").unwrap_or(&file);
        let required = self.definition["required"].as_array().into_iter().flatten();
        let absent = required.filter(|name| object.get(name.as_str().unwrap()).is_none());
        assert_eq!(missing, absent.count(), "{file}");
    }

    fn compare_field(&self, name: &str, field: &Value) {
        let rejects = |value: Value, code: &str| {
            self.problems_of(name, value).iter().any(|problem| problem.0 == code)
        };
        for (keyword, outward, code) in [
            ("minimum", -1, "scenario-range"),
            ("maximum", 1, "scenario-range"),
            ("minLength", -1, "scenario-length"),
            ("maxLength", 1, "scenario-length"),
            ("minItems", -1, "scenario-count"),
            ("maxItems", 1, "scenario-count"),
        ] {
            let sized = |size: i64| match code {
                "scenario-range" => json!(size),
                "scenario-length" => json!("a".repeat(size as usize)),
                _ => (0..size).collect(),
            };
            if let Some(limit) = field[keyword].as_i64() {
                assert!(!rejects(sized(limit), code), "{name}: {keyword}");
                assert!(rejects(sized(limit + outward), code), "{name}: {keyword}");
            }
        }
        let words = field["enum"]
            .as_array()
            .map(|words| words.iter().map(Value::to_string).collect::<Vec<_>>().join(", "));
        if let Some(accepted) = words {
            let found = self.problems_of(name, json!("!"));
            assert!(found[0].2.contains(&format!(" {accepted}.")), "{found:?}");
        }
        if let Some(pattern) = field["pattern"].as_str() {
            let file = (self.embed)(json!({name: "!"})).to_string();
            let mut found = scenario::parse(&file).err().unwrap().problems;
            found.retain(|problem| problem.path == format!("{}.{name}", self.path));
            let message = &found[0].message;
            assert!(message.args.contains(&("form", pattern.into())), "{found:?}");
            assert!(!message.text().contains(pattern), "{found:?}");
        }
    }

    fn problems_of(&self, name: &str, value: Value) -> Vec<Problem> {
        let mut found = problems(&(self.embed)(json!({name: value})));
        found.retain(|problem| problem.1 == format!("{}.{name}", self.path));
        found
    }
}

#[test]
fn the_schema_has_the_fields_and_limits_of_the_parser() {
    let text = read(&tests().join("../npm/scenario.schema.json"));
    let schema: &Value = &serde_json::from_str(&text).unwrap();
    let compare = |pointer: &str, path: &str, embed: &dyn Fn(Value) -> Value| {
        let definition = schema.pointer(pointer).unwrap();
        Comparison { schema, definition, path, embed }.run();
    };
    compare("", "$", &|mut head| {
        head["recording"] = true.into();
        head
    });
    Comparison { schema, definition: schema, path: "$", embed: &|head| head }
        .compare_field("steps", &schema["allOf"][0]["else"]["properties"]["steps"]);
    compare("/properties/rules", "$.rules", &|rules| file_with("kaas", "rules", rules));
    for flavor in ["kafka", "kaas"] {
        compare(&format!("/$defs/{flavor}Config"), "$.config", &|config| {
            file_with(flavor, "config", config)
        });
    }
    for kind in ["Group", "Owner", "Client", "Readers"] {
        let pointer = format!("/$defs/{}Pattern/anyOf/0", kind.to_lowercase());
        compare(&pointer, "$.steps[0].is", &|mut pattern| {
            // An object with one field would be read as a matcher.
            pattern["other"] = json!(1);
            file_with("kaas", "steps", json!([{format!("expect{kind}"): "a", "is": pattern}]))
        });
    }
    for step in schema["$defs"]["step"]["oneOf"].as_array().unwrap() {
        let pointer = &step["$ref"].as_str().unwrap()[1..];
        let fields = schema.pointer(pointer).unwrap()["properties"].as_object().unwrap();
        let (kind, tag) = fields.iter().next().unwrap();
        compare(pointer, "$.steps[0]", &|mut step| {
            if step.get(kind).is_none() {
                step[kind] = tag["const"].clone();
            }
            if kind == "expect" {
                step["pending"] = json!(true);
            } else if fields.contains_key("always") {
                step["is"] = json!("?");
            }
            file_with("kaas", "steps", json!([step]))
        });
    }
}

#[test]
fn every_problem_of_a_step_is_reported() {
    let step = json!({"client": "start", "topics": ["", 1], "x": 1, "pollMs": null});
    let found = problems(&file_with("kafka", "steps", json!([step])));
    let found: Vec<_> = found.iter().map(|(code, path, _)| (*code, path.as_str())).collect();
    assert_eq!(
        found,
        [
            ("scenario-field-missing", "$.steps[0]"),
            ("scenario-field-missing", "$.steps[0]"),
            ("scenario-length", "$.steps[0].topics[0]"),
            ("scenario-type", "$.steps[0].topics[1]"),
            ("scenario-field-unknown", "$.steps[0].x"),
            ("scenario-type", "$.steps[0].pollMs"),
        ]
    );
}

#[test]
fn the_examples_of_the_manual_pass() {
    let manual = read(&tests().join("../docs/SCENARIO.md"));
    let examples: Vec<_> = manual.split("```json").skip(1).collect();
    assert!(!examples.is_empty());
    for example in examples {
        let scenario = scenario::parse(example.split("```").next().unwrap()).unwrap();
        let report = scenario::run(&scenario, None);
        assert_eq!(report.outcome(), Outcome::Passed, "{}", report.to_text(""));
    }
}

#[test]
fn single_requests_parse_as_in_a_file() {
    for file in files("vectors/kaas").into_iter().chain(files("scenarios/kafka")) {
        let scenario = parse(&file);
        let mut parser = StepParser::new(&scenario.head);
        for step in &scenario.steps {
            if let Action::Request(request) = &step.action {
                parser.add_brokers([&request.broker]);
                let action = parser.parse(&step.source);
                assert_eq!(action.as_ref(), Ok(&step.action), "{}", file.display());
                parser.remember(request);
            }
        }
    }
}

#[test]
fn the_step_parser_knows_only_what_it_was_told() {
    let mut parser = StepParser::new(&scenario::parse_head(r#"{"flavor":"kafka"}"#).unwrap());
    let steps = [
        r#"{"as":"j","request":"JoinGroup","body":{"groupId":"g"}}"#,
        r#"{"request":"Heartbeat","member":"j"}"#,
        r#"{"request":"ListGroups","broker":"b1"}"#,
        r#"{"cluster":"createTopic","topic":"u"}"#,
    ]
    .map(|step| json::parse(step).unwrap());
    let verdicts = |parser: &StepParser| {
        steps.each_ref().map(|step| match parser.parse(step) {
            Ok(_) => "ok".to_owned(),
            Err(error) => {
                format!("{} {}", error.problems[0].path, error.problems[0].message.key.id)
            }
        })
    };
    let before = ["ok", "$.member scenario-member", "$.broker scenario-broker-unknown", "ok"];
    assert_eq!(verdicts(&parser), before);
    let Ok(Action::Request(join)) = parser.parse(&steps[0]) else {
        panic!("not a request");
    };
    parser.remember(&join);
    parser.add_brokers(["b1"]);
    parser.set_topics([("u", 1)]);
    let after = ["$.as scenario-name-twice", "ok", "ok", "$.topic scenario-topic-exists"];
    assert_eq!(verdicts(&parser), after);
}

#[test]
fn failover_stands_for_the_fields_that_are_not_given() {
    let head = |file: &Value| scenario::parse(&file.to_string()).unwrap().head;
    for (flavor, key, value) in
        [("kaas", "clock", json!("auto")), ("kafka", "brokers", json!(["b0", "b1", "b2"]))]
    {
        let (mut short, mut long) =
            (file_with(flavor, "failover", json!("auto")), file_with(flavor, key, value));
        long["elections"] = json!("auto");
        assert_eq!(head(&short), head(&long));
        (short["elections"], long["elections"]) = (json!("manual"), json!("manual"));
        assert_eq!(head(&short), head(&long));
    }
}

#[test]
fn a_rolling_restart_keeps_its_note() {
    let steps = json!([{"cluster": "rollingRestart", "note": "the upgrade"}]);
    let parsed = scenario::parse(&file_with("kaas", "steps", steps).to_string()).unwrap();
    assert_eq!(parsed.steps[0].source.get("note").unwrap().as_str(), Some("the upgrade"));
    assert_eq!(scenario::run(&parsed, None).failures.len(), 0);
}

#[test]
fn a_misspelled_flavor_is_not_blamed_on_failover() {
    let file = file_with("kafak", "failover", json!("auto"));
    let error = scenario::parse(&file.to_string()).unwrap_err();
    assert_eq!(error.problems.len(), 1, "{error}");
}

#[test]
fn a_rolling_restart_covers_the_running_brokers_and_keeps_the_places_of_later_steps() {
    for flavor in ["kaas", "kafka"] {
        let steps = json!([
            {"cluster": "kill", "broker": "b1"},
            {"at": 1000, "cluster": "rollingRestart", "downtimeMs": 500},
            {"expectOwner": "g", "is": {"broker": "b7"}},
        ]);
        let mut file = file_with(flavor, "steps", steps);
        file["brokers"] = json!(["b10", "b1", "b2"]);
        let parsed = scenario::parse(&file.to_string()).unwrap();
        let told = parsed.steps[1..5].iter().map(|step| {
            let [command, broker] =
                ["cluster", "broker"].map(|key| step.source.get(key).unwrap().as_str().unwrap());
            format!("{} {command} {broker}", step.at)
        });
        assert_eq!(
            Vec::from_iter(told),
            ["1000 shutdown b10", "1500 restart b10", "11500 shutdown b2", "12000 restart b2"]
        );
        let failure = scenario::run(&parsed, None).failures.remove(0);
        assert_eq!((failure.step, failure.at), (2, 12_000));
        file["steps"][2]["at"] = json!(2000);
        assert_eq!(problems(&file)[0].1, "$.steps[2].at");
        file["brokers"] = json!(["b1"]);
        assert_eq!(problems(&file)[0].0, "scenario-restart-nothing");
    }
}
