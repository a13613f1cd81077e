//! The same lines give the same diagnosis however they were collected.

use std::io::Write as _;

use flate2::write::GzEncoder;
use orrery_diagnose::{Inputs, Options, Report, Status};
use serde_json::json;

use super::{assert_none, diagnose, outline, sample};

pub(super) fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn encodings(text: &str) -> Vec<Vec<u8>> {
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let (start, end) = text.as_bytes().split_at(text.len() / 2);
    vec![
        windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        windows.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        windows.into_bytes(),
        text.replace('\n', "\r").into_bytes(),
        [&[0; 600][..], b"caf\xe9 ", text.as_bytes()].concat(),
        [gzip(start), gzip(end)].concat(),
        gzip(&gzip(text.as_bytes())),
        [b"Defaulted container \"app\"\n".to_vec(), gzip(text.as_bytes())].concat(),
    ]
}

#[test]
fn encodings_and_chunk_sizes_change_nothing() {
    let text = sample("01").replace("invoice-mailer", "发票🧾");
    let expected = diagnose(&[&text]);
    assert_eq!(expected.groups, ["发票🧾"]);
    for (index, bytes) in encodings(text.trim_end()).iter().enumerate() {
        for size in [1, 7, 1 << 20] {
            let mut inputs = Inputs::default();
            inputs.begin("input-0");
            bytes.chunks(size).for_each(|chunk| inputs.push(chunk));
            inputs.end();
            assert_eq!(inputs.report(Options::default()), expected, "{index} in chunks of {size}");
        }
    }
}

fn layouts(text: &str) -> Vec<(&'static str, String)> {
    let each = |wrap: fn(&str) -> String| text.lines().map(wrap).collect::<Vec<_>>().join("\n");
    let records: Vec<_> = text.lines().map(|line| json!({"message": line})).collect();
    vec![
        ("kubectl", each(|line| format!("[pod/app-0/app] {line}"))),
        ("compose", each(|line| format!("\x1b[36mapp-1  |\x1b[0m {line}"))),
        (
            "docker",
            each(|line| json!({"log": format!("{line}\n")}).to_string().replace('>', "\\u003e")),
        ),
        (
            "nested JSON",
            each(|line| json!({"line": json!({"message": line}).to_string()}).to_string()),
        ),
        (
            "Gson",
            each(|line| {
                json!({"m": line}).to_string().replace('=', "\\u003d").replace('\'', "\\u0027")
            }),
        ),
        ("CSV", each(|line| format!("app;\"{}\";info", line.replace('"', "\"\"")))),
        ("grep -n", each(|line| format!("logs/app.log:17:{line}"))),
        ("quoted mail", each(|line| format!("> {line}"))),
        ("JSON list", json!(records).to_string()),
        ("indented JSON", format!("{:#}", json!({"events": records}))),
        ("newest first", text.lines().rev().collect::<Vec<_>>().join("\n")),
        (
            "prose",
            format!(
                "Hi, is this REBALANCE_IN_PROGRESS?\nWe tried session.timeout.ms=10.\n```\n{text}```\nThanks"
            ),
        ),
    ]
}

#[test]
fn prefixes_and_exports_change_nothing() {
    let summary = |report: Report| (outline(&report), report.groups);
    let mut wrong = Vec::new();
    for number in ["01", "03", "04", "07", "10", "12", "16", "17", "18"] {
        let expected = summary(diagnose(&[sample(number)]));
        for (name, text) in layouts(&sample(number)) {
            let found = summary(diagnose(&[text]));
            if found != expected {
                wrong.push(format!("{number} as {name}: {found:?} instead of {expected:?}"));
            }
        }
    }
    assert_none(&wrong);
}

#[test]
fn times_are_found_in_any_layout() {
    let time = |prefix: &str| {
        diagnose(&[format!("{prefix} consumer poll timeout has expired")]).timeline[0]
            .line
            .time
            .clone()
    };
    for prefix in [
        "[2026-03-09 09:14:02,117]",
        "2026-03-09T17:14:02.117+08:00",
        "2026/03/09 04:14:02.117 -0500",
        "2026-03-09T09:14:02.117989181Z stdout F",
        "Mar 09 10:14:02 node-1 java[812]: 2026-03-09 09:14:02.117",
        "\"Mar 9, 2026 @ 09:14:02.117\",",
        "09 Mar 2026 09:14:02,117",
        "%4|1773047642.117|",
        "1773047642117,",
        "2026-03-09 10:14:02.117 CET",
        "2026-03-09T10:14:02.117+01",
        "Mar 09, 2026 9:14:02.117 AM",
        "{\"timeMillis\":1773047642117,",
        "{\"__REALTIME_TIMESTAMP\" : \"1773047642117000\",",
    ] {
        assert_eq!(time(prefix).as_deref(), Some("2026-03-09 09:14:02.117"), "{prefix}");
    }
    assert_eq!(time("09:14:02.117 [main]").as_deref(), Some("09:14:02.117"));
    assert_eq!(time("10.0.0.1:9092"), None);
}

#[test]
fn a_cut_off_gzip_file_is_read_but_not_healthy() {
    let bytes = gzip(sample("16").as_bytes());
    let report = diagnose(&[&bytes[..bytes.len() - 20]]);
    assert_eq!((report.status, report.groups.len()), (Status::Inconclusive, 1));
    assert_eq!(report.files[0].problem.as_ref().unwrap().key.id, "file-damaged");
}

#[test]
fn a_message_below_the_header_of_dotnet_has_its_level() {
    let joined = "09:00:00 INFO [thrd:main]: SyncGroup response: Success";
    for (prefix, time) in [
        ("", ""),
        ("", "09:01:00 "),
        ("shop-1  | ", "09:01:00 "),
        ("\x1b[36mshop-1        |\x1b[0m ", ""),
        ("2026-03-09T09:01:00Z ", ""),
    ] {
        for (level, message, expected) in [
            ("fail", "The Kafka consumer has ended", "Inconclusive; unexplained-error"),
            (
                "warn",
                "Could not send order 7: RecordTooLargeException",
                "Inconclusive; unexplained-error",
            ),
            ("fail", "Payment of order 7 was declined", "Healthy"),
        ] {
            let (below, coloured) =
                (format!("\n{prefix}      "), format!("\x1b[41m{level}\x1b[49m"));
            for (level, separator) in [
                (level, " "),
                (level, &below),
                (&coloured, &below),
                (level, &format!("{below}=> SpanId:1{below}")),
            ] {
                let log =
                    format!("{joined}\n{prefix}{time}{level}: Shop.Worker[0]{separator}{message}");
                let report = diagnose(&[&log]);
                assert_eq!(outline(&report), expected, "{log}");
                let shown = Vec::from_iter(report.unexplained.iter().chain(&report.unknown_lines));
                assert!(matches!(shown[..], [one] if one.example.text.ends_with(message)), "{log}");
            }
        }
    }
    let interleaved = "shop-1         | warn: Shop.Worker[0]\nbilling-1      | 09:01:00 ERROR The Kafka consumer has ended";
    assert_eq!(diagnose(&[format!("{joined}\n{interleaved}")]).status, Status::Inconclusive);
    for end in ["", "\ninfo: Shop.Worker[0]"] {
        let cut = diagnose(&[format!("{joined}\nfail: Shop.Worker[0]{end}")]);
        assert_eq!(cut.unknown_lines[0].example.line, 2);
    }
}

#[test]
fn evidence_in_json_ends_with_its_message_unless_a_field_adds_to_it() {
    let java = "[Consumer clientId=c, groupId=g] consumer poll timeout has expired.";
    let kafkajs = "[Consumer] Crash: KafkaJSProtocolError: Not authorized to access group: Group authorization failed";
    for (message, fields, is_kept) in [
        (java, "", false),
        (java, r#","logger":"o.a.k.c.c.i.ConsumerCoordinator","thread":"main""#, false),
        (java, r#", "level": "ERROR""#, false),
        (java, r#","error":"connection reset by peer""#, true),
        (java, r#","stack_trace":"java.lang.IllegalStateException: stuck""#, true),
        (kafkajs, r#","groupId":"g""#, true),
    ] {
        let report = diagnose(&[format!(r#"{{"message":"{message}"{fields}}}"#)]);
        let expected =
            if is_kept { format!(r#"{message}"{fields}}}"#) } else { message.to_owned() };
        assert_eq!(report.diagnoses[0].evidence[0].text, expected);
    }
}
