use std::collections::BTreeMap;

use orrery_analysis::tables::analyze;
use orrery_analysis::volume::Severity;
use orrery_input::open;
use orrery_input::tables::Tables;

use super::{HEALTHY, fixture, healthy, read};

#[test]
fn either_table_gives_the_coordinators_that_the_brokers_named() {
    let expected: BTreeMap<String, String> =
        serde_json::from_str(&fixture("healthy/coordinators.json")).unwrap();
    for name in ["offsets-topic", "state"] {
        let tables = read(&healthy(&[name]));
        for (group, broker) in &expected {
            assert_eq!(tables.coordinator(group), broker.parse().ok(), "{name} {group}");
        }
    }
    for name in &HEALTHY[1..] {
        assert!(read(&healthy(&[name])).groups.keys().eq(expected.keys()), "{name}");
    }
}

#[test]
fn copying_does_not_change_the_result() {
    let text = healthy(&HEALTHY);
    let each_line = |change: fn(&str) -> String| {
        text.lines().map(|line| change(line) + "\n").collect::<String>()
    };
    let variants = [
        text.replace('\t', "    "),
        text.replace('\n', "\r\n"),
        text.replace('\n', "\r"),
        text.replace("  ", "\u{a0}\u{a0}"),
        format!("Here is the output:\n\n```text\n{text}```\n\nAny idea?"),
        format!("```{}```", text.trim_end()),
        format!("\u{1b}[32mme@host\u{1b}[0m:~$ ./collect\n{text}[me@host kafka]$ "),
        each_line(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")),
        each_line(|line| format!("> {line}")),
        each_line(|line| format!("# {line}")),
        each_line(|line| format!("{line}\0")),
        each_line(|line| format!("kafka-1  | {line}")),
        each_line(|line| format!("[pod/kafka-0/kafka] {line}")),
        each_line(|line| format!("[10:00:{:02}] {line}", line.len() % 60)),
        each_line(|line| format!("check\tRun tools\t2026-01-01T10:00:00.{}Z {line}", line.len())),
        format!("{{code:java}}\n{text}{{code}}\nSam  [10:44 AM]"),
        format!("{{noformat}}{}{{noformat}}", text.trim_end()),
        text.replace("\tConfigs:", "\nConfigs:"),
        text.replace("min.insync.re", "min.insync.re\n"),
        each_line(|line| format!("{line}\n[2026-01-01 10:00:00,000] WARN Node 2 is down")),
    ];
    let marked = format!("\u{feff}{text}");
    let utf16 = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let expected = analyze(&read(&text));
    for (index, bytes) in variants.map(String::into_bytes).into_iter().chain([utf16]).enumerate() {
        let opened = open(&bytes, "input").unwrap();
        assert!(opened.is_tables("input"), "{index}");
        let tables = read(&opened.into_text().unwrap().text);
        assert_eq!(tables.unread, [], "{index}");
        let report = analyze(&tables);
        assert_eq!(
            (&report.groups, &report.brokers),
            (&expected.groups, &expected.brokers),
            "{index}"
        );
        assert_eq!(Tables::of_files(&tables.files).unwrap().groups, tables.groups, "{index}");
    }
}

#[test]
fn reads_the_layouts_of_other_versions() {
    let tables = read(
        "GROUP                     COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE           #MEMBERS
group that overflows its column kafka-1.kafka-headless:9092 (1001)                      Empty           0

GROUP  CONSUMER-ID GROUP-INSTANCE-ID HOST      CLIENT-ID #PARTITIONS ASSIGNMENT
v3     pod-0-1     pod-0             /10.0.0.1 my app    3           a(0,1), b(0)
v3     app-2                         /10.0.0.2 app       0           -

GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS CURRENT-EPOCH CURRENT-ASSIGNMENT TARGET-EPOCH TARGET-ASSIGNMENT UPGRADED
v 4 consumer-v 4-1-f00 /10.0.0.1 consumer-v 4-1 3 7 a:0,1;b:0 8 a:0 false

GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE GROUP-EPOCH TARGET-ASSIGNMENT-EPOCH #MEMBERS
v 4 k:9092  (2) range Reconciling 8 8 1

GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID
v 4 a 0 - 5 9 4 consumer-v 4-1-f00 /10.0.0.1 consumer-v 4-1",
    );
    assert_eq!(tables.coordinator("group that overflows its column"), Some(1001));
    let owned = [("a", 0), ("a", 1), ("b", 0)].map(|(topic, index)| (topic.into(), index));
    let (v3, v4) = (tables.groups["v3"].members(), &tables.groups["v 4"]);
    assert_eq!([v3[0].instance_id.as_deref(), v3[1].instance_id.as_deref()], [None, Some("pod-0")]);
    assert_eq!([&v3[1].assignment, &v4.members()[0].assignment], [&owned; 2]);
    assert_eq!((v4.lag(), v4.modelled_assignor().unwrap().as_str()), (Some(4), "server-range"));

    let old = read(
        "Topic:__consumer_offsets\tPartitionCount:2\tReplicationFactor:2\tConfigs:
\tTopic: __consumer_offsets\tPartition: 0\tLeader: -1\tReplicas: 1,2\tIsr: 
\tTopic: __consumer_offsets\tPartition: 1\tLeader: 3\tReplicas: 3,4\tIsr: 3\tAdding Replicas: 4\tRemoving Replicas: ",
    );
    assert_eq!([old.coordinator("b"), old.coordinator("a")], [None, Some(3)]);
}

#[test]
fn commands_name_the_group_and_lose_their_credentials() {
    let command = "$ kafka-consumer-groups.sh --command-property password=hunter2 \\\n  --describe --group 'my files'\n";
    let text = command.to_owned() + &fixture("faults/idle.txt") + "$ export TOKEN=hunter2\n";
    let tables = read(&open(text.as_bytes(), "").unwrap().into_text().unwrap().text);
    assert_eq!(tables.groups["my files"].member_count(), Some(3));
    assert!(!format!("{tables:?}").contains("hunter2"));
    assert_eq!(Tables::of_files(&tables.files).unwrap(), tables);

    for (options, has_all) in [("", true), (" | grep or", false), (" --state Stable", false)] {
        let tables = read(&format!(
            "$ kafka-consumer-groups --list{options}\norders\n$ ls\nbin\nconfig\nlibs\n"
        ));
        assert_eq!((tables.groups.len(), tables.has_all_groups), (1, has_all), "{options}");
    }
}

#[test]
fn damaged_tables_name_the_line() {
    let (topic, state) = (healthy(&["offsets-topic"]), healthy(&["state"]));
    let lines = |text: &str, skip, take| {
        text.split_inclusive('\n').skip(skip).take(take).collect::<String>()
    };
    let cases = [
        (lines(&topic, 0, 20), 20, "missing-partitions"),
        (lines(&topic, 3, 99), 1, "no-topic-header"),
        (topic.rsplit_once(',').unwrap().0.to_owned(), 51, "field"),
        (topic.replacen("Leader: 2", "Leader: two", 1), 3, "field"),
        (topic.replacen("Partition: 1", "Partition: 0", 1), 3, "excess-partition"),
        ("orders\npayments\n".to_owned(), 1, "nothing"),
        ("$ kafka-consumer-groups --list\nbash: command not found".to_owned(), 2, "command-failed"),
        (topic.clone() + "GROUP   TYPE", 52, "no-rows"),
        (topic.clone() + &fixture("faults/offline.txt"), 52, "other-cluster"),
        (lines(&state, 0, 4), 4, "no-rows"),
        (lines(&state, 4, 99), 1, "no-header"),
        (state.split_once("STATE").unwrap().0.to_owned(), 4, "header"),
        (state.split_once("Empty").unwrap().0.to_owned(), 5, "row"),
        (
            "\nError: Executing consumer group command failed due to x".to_owned(),
            2,
            "command-failed",
        ),
    ];
    for (text, line, code) in cases {
        let error = match Tables::read([("input", &*text)]) {
            Ok(tables) => {
                assert_eq!(Tables::of_files(&tables.files).unwrap().unread, tables.unread);
                assert_eq!(analyze(&tables).verdict.unchecked_severity, Some(Severity::Error));
                tables.unread[0].clone()
            }
            Err(error) => error,
        };
        assert_eq!((error.at.line, error.reason.key.id), (line, &*format!("tables-{code}")));
    }
}

#[test]
fn no_cut_of_the_configs_gives_another_min_isr() {
    let text = fixture("faults/two-down.txt");
    let (header, rows) = text.split_at(text.find("\n\tTopic").unwrap());
    for end in 0..=header.len() {
        let tables = read(&[&header[..end], rows].concat());
        let is_shown = header[..end].contains("min.insync.replicas=2");
        let report = analyze(&tables);
        assert_eq!(tables.offsets_topic.unwrap().min_isr, is_shown.then_some(2), "{end}");
        assert!(is_shown || report.verdict.unchecked_severity == Some(Severity::Error), "{end}");
    }
    assert_eq!(read(&fixture("faults/one-replica.txt")).offsets_topic.unwrap().min_isr, Some(1));
}

#[test]
fn a_cut_row_gives_its_whole_lag_or_is_named() {
    let header = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG";
    for (header, row) in [
        (format!("{header} CONSUMER-ID HOST CLIENT-ID"), "billing orders 1 100 5100 5000 c-2 /h c"),
        (header.to_owned(), "billing orders 1 100 5100 5000"),
    ] {
        for end in 1..=row.len() {
            let [first, last] = [" 0 ", " 2 "].map(|index| row.replace(" 1 ", index));
            let tables = read(&format!("{header}\n{first}\n{}\n{last}", &row[..end]));
            let group = &tables.groups["billing"];
            let lines: Vec<_> = tables.unread.iter().map(|error| error.at.line).collect();
            let expected = match end == row.len() {
                true => (Some(15_000), false, vec![]),
                false => (Some(10_000), true, vec![3]),
            };
            assert_eq!((group.lag(), group.is_partial, lines), expected, "{end}");
        }
    }
}

#[test]
fn only_a_declared_list_names_groups() {
    let list = "$ kafka-consumer-groups --list\n";
    let cases = [
        ("Thanks\nAlice\nhunter2\n".to_owned(), 0, false),
        (format!("{list}Killed\n"), 0, false),
        (format!("{list}a\nbash: broken pipe\n"), 1, false),
        (
            format!("{list}[sudo] password for bob:\na\ncom.acme.Job$\n${{name}}\nbash-5.1$\n"),
            3,
            true,
        ),
        (
            "GROUP STATE\na Stable\nreal\t0m2.1s\nConnection to h closed.\nbob in ~/kafka\n❯\n"
                .to_owned(),
            1,
            true,
        ),
    ];
    for (text, groups, has_all) in cases {
        let tables = read(&(healthy(&["offsets-topic"]) + &text));
        assert!(!format!("{tables:?}").contains("hunter2"));
        for tables in [Tables::of_files(&tables.files).unwrap(), tables] {
            assert_eq!((tables.groups.len(), tables.has_all_groups), (groups, has_all), "{text}");
        }
    }
    let words = open(b"abc\ndef\nghi", "").unwrap();
    assert_eq!(["notes.txt", "groups.txt"].map(|name| words.is_tables(name)), [false, true]);
}
