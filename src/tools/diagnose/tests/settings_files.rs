//! Settings in the files of frameworks and deployments.

use orrery_diagnose::incident::Detail;
use orrery_diagnose::{Inputs, Options, Report};
use orrery_input::list::parse_ids;

use super::{assert_none, case, outline};

fn diagnose_named(name: &str, text: &str) -> Report {
    let mut inputs = Inputs::default();
    inputs.add(name, text.as_bytes());
    inputs.report(Options::default())
}

/// The outline, then `LINE:KEY:DOUBT` for each note about a key, or the file's problem.
fn result(report: &Report) -> String {
    let notes = report.notes.iter().chain(&report.files[0].problem).filter_map(|note| {
        let args = serde_json::json!(note);
        let reason = args.get("doubt").or(args.get("problem"))?.as_str()?;
        Some(format!("{}:{}:{reason}", args["line"], args["key"].as_str().unwrap_or("file")))
    });
    [outline(report)].into_iter().chain(notes).collect::<Vec<_>>().join("; ")
}

#[test]
fn each_file_has_its_result() {
    let cases = String::from_utf8(case("settings.txt")).unwrap();
    let mut differences = Vec::new();
    for case in cases.split("\n== ").skip(1) {
        let [title, expected, text] = case.splitn(3, '\n').collect::<Vec<_>>()[..] else {
            panic!("{case}");
        };
        let name = title.split(':').next().unwrap();
        for text in [text.to_owned(), format!("\u{feff}{}", text.replace('\n', "\r\n"))] {
            let report = diagnose_named(name, &text);
            let found = format!("=> {}", result(&report));
            differences.extend((found != expected).then(|| format!("{title}\n  {found}")));
            assert!(!format!("{report:?}").contains("hunter2"), "{title}");
        }
    }
    assert_none(&differences);
}

#[test]
fn a_file_past_a_limit_is_refused() {
    let setting = "session.timeout.ms: 10000\n";
    let aliases = (1..30).map(|n| format!("a{n}: &a{n} [*a{0}, *a{0}, *a{0}]\n", n - 1));
    let cases = [
        (format!("{setting}a0: &a0 x\n{}", String::from_iter(aliases)), "aliases"),
        (format!("{setting}a: {}", "[".repeat(100_000)), "depth"),
        (format!("{setting}a:\n{}", "- ".repeat(100_000)), "depth"),
        (format!("{setting}{}", "key: value\n".repeat(100_000)), "size"),
        ((0..501).map(|n| format!("kafka.c{n}.{setting}")).collect(), "keys"),
    ];
    for (text, problem) in cases {
        let found = result(&diagnose_named("values.yaml", &text));
        assert!(
            found.starts_with("Inconclusive; ") && found.ends_with(&format!(":file:{problem}")),
            "{found}"
        );
    }
}

#[test]
fn settings_are_no_list_of_groups() {
    let settings = [
        "ssl.key.password=hunter2",
        "group.id=billing\nsasl.jaas.config=Module required password=\"hunter2;",
        "kafka:\n  pass: hunter2\n  user: app",
        "export KAFKA_PASSWORD=hunter2",
        "{\"password\":\"hunter2\"}",
        "DB_PASS=hunter2",
        "a=hunter2\nb=c",
    ];
    for text in settings {
        let error = parse_ids(text, &|_| false).unwrap_err();
        assert_eq!((error.key.id, error.args.len()), ("list-settings", 0), "{text}");
    }
    for text in ["orders\nenv=prod\nbilling", "aGVsbG8=\nd29ybGQ=", "team:orders\nteam:billing"] {
        assert_eq!(parse_ids(text, &|_| false).unwrap().ids, Vec::from_iter(text.lines()));
    }
}

#[test]
fn json_may_have_comments_and_surrogate_pairs() {
    let clean = "{\n\"Url\": \"http://a/*b\",\n\"Kafka\": {\"GroupId\": \"g😀\",\n\"SessionTimeoutMs\": 10000, \"HeartbeatIntervalMs\": 15000}}";
    let expected = super::diagnose(&[clean]);
    assert_eq!(super::outline(&expected), "g😀 conflicting-settings - High");
    for (part, changed) in [
        ("😀", "\\ud83d\\uDE00"),
        ("{\n\"Url", "/* The \"shop\" */ {\n\"Url"),
        ("b\",\n", "b\", // \"SessionTimeoutMs\": 60000,\n"),
        (",\n\"Session", ", /* not\n\"SessionTimeoutMs\": 60000, */ \"Session"),
        ("15000}}", "15000,}} // end"),
        ("\"http://a/*b\"", "'http://a'"),
    ] {
        let report = super::diagnose(&[clean.replace(part, changed)]);
        assert_eq!(report.diagnoses, expected.diagnoses, "{changed}");
    }
}

fn is_refused(name: &str, lines: &str) -> bool {
    let report = diagnose_named(name, lines);
    let mut details = report.diagnoses.iter().map(|found| found.facts.detail);
    details.any(|detail| detail == Some(Detail::RefusedValue))
}

#[test]
fn a_value_is_refused_exactly_if_kafka_refuses_it() {
    let cases = String::from_utf8(case("java-values.txt")).unwrap();
    let rows = cases.lines().filter_map(|row| row.split_once('\t'));
    let wrong = rows.filter(|(verdict, line)| {
        let text = line.replace('⏎', "\n").replace('␣', " ");
        is_refused("consumer.properties", &text) != (*verdict == "refused")
    });
    assert_none(&Vec::from_iter(wrong.map(|row| format!("{row:?}"))));
}

#[test]
fn a_value_is_refused_only_where_java_reads_it_as_it_stands() {
    for (line, expected) in [
        ("session.timeout.ms=${SESSION}", false),
        ("session.timeout.ms=@session@", false),
        ("bootstrap.servers=kafka:${PORT}", false),
        ("bootstrap.servers=SSL://[::1]:9093, b:9093", false),
        ("bootstrap.servers=kafka:9092 # local", true),
        ("bootstrap.servers=a:9092 b:9092", true),
        ("sasl.jaas.config=a.B required username=\"u\"", true),
        ("sasl.jaas.config=a.B required username=\"u\";", false),
        ("shop.kafka.sasl.jaas.config=a.B required username=\"u\";", false),
        ("ssl.truststore.location=C:\\users\\a.jks", true),
        ("ssl.truststore.location=C:/users/a.jks", false),
        ("auto.offset.reset=smallest\nsasl.mechanisms=PLAIN", false),
        ("application.id=a\ngroup.protocol=streams", false),
        ("consumer.override.max.poll.records=0", true),
        ("group.min.session.timeout.ms=6s", true),
        ("spring.kafka.consumer.properties[session.timeout.ms]=45s", true),
        ("spring.kafka.consumer.heartbeat-interval=3s", false),
        ("spring.kafka.consumer.heartbeat-interval=3s # default", true),
        ("spring.kafka.consumer.enable-auto-commit=no", false),
        ("spring.kafka.consumer.auto-offset-reset=EARLIEST", true),
        ("%prod.mp.messaging.incoming.orders.enable.auto.commit=no", true),
        ("shop.kafka.session.timeout.ms=45s", false),
        ("shop.kafka.session.timeout.ms=45000 # default", true),
        ("http.request.timeout.ms=30s", false),
    ] {
        assert_eq!(is_refused("application.properties", line), expected, "{line}");
    }
    assert!(!is_refused("application.yml", "session.timeout.ms: 45000 # default"));
}
