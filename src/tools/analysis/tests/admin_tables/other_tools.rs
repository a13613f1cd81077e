//! The layouts of old Kafka, rpk and kcat, and tables that were reformatted.

use orrery_analysis::tables::{analyze, explain};
use orrery_input::tables::{Tables, is_table};

use super::read;

const UUID: &str = "0c1d2e3f-aaaa-4bbb-8ccc-0123456789ab";

#[test]
fn every_layout_gives_the_same_offsets() {
    let member = format!("ledger-writer-long-name-{UUID}");
    let layouts = [
        "GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER\ng, t, 0, 5, 12, 7, @\ng, t, 1, unknown, 9, unknown, none",
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG OWNER\ng t 0 5 12 7 @\ng t 1 unknown 9 unknown none",
        "Group Topic Pid Offset logSize Lag Owner\ng t 0 5 12 7 @\ng t 1 -1 9 10 none",
        "$ kafka-consumer-groups --describe --group g\nTOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\nt 0 5 12 7 @/192.0.2.1 c\nt 1 - 9 - - - -",
        "| Group | Topic | Partition | Current offset | Log end offset | Lag | Consumer id |\n|---|:--|--:|---|---|---|---|\n| `g` | t | 0 | 5 | 12 | **7** | @ |\n| g | t | 1 | | 9 | | |",
        "||GROUP||TOPIC||PARTITION||CURRENT-OFFSET||LOG-END-OFFSET||LAG||CONSUMER-ID||HOST||CLIENT-ID||\n|g|t|0|5|12|7|@|/h|c|\n|g|t|1|-|9|-|-|-|-|",
        "GROUP        g\nCOORDINATOR  1\nSTATE        Stable\nBALANCER     range\nMEMBERS      1\nTOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG MEMBER-ID CLIENT-ID HOST\nt 0 5 12 7 @ c 192.0.2.1\nt 1 - 9 9",
    ];
    for layout in layouts {
        let text = layout.replace('@', &member);
        let tables = read(&text);
        let rows = tables.groups["g"].offsets.iter();
        let rows: Vec<_> =
            rows.map(|row| (row.committed, row.end, row.lag, row.member.as_deref())).collect();
        assert_eq!(
            rows,
            [(Some(5), Some(12), Some(7), Some(&*member)), (None, Some(9), None, None)],
            "{text}"
        );
        assert!(is_table(&text) && tables.unread.is_empty() && tables.skipped.is_empty(), "{text}");
        assert_eq!(Tables::of_files(&tables.files).unwrap().groups, tables.groups, "{text}");
    }
}

#[test]
fn rpk_names_the_coordinator_and_shows_missing_rows() {
    let text = |total| {
        format!(
            "GROUP                  ledger
COORDINATOR-NODE       2
COORDINATOR-PARTITION  __consumer_offsets/3
STATE                  Empty
BALANCER
MEMBERS                0
TOTAL-LAG              {total}

TOPIC  PARTITION  CURRENT-OFFSET  LOG-START-OFFSET  LOG-END-OFFSET  LAG   MEMBER-ID  CLIENT-ID  HOST
t      0          100             0                 600             500

BROKER  GROUP   STATE
1       search  Stable

2 questions
"
        )
    };
    let tables = read(&text(500));
    let found = explain(&tables, &Default::default(), "ledger", None);
    assert_eq!((found.partition, found.coordinator.as_deref()), (3, Some("2")));
    assert_eq!(found.findings[0].code(), "empty-group-lag");
    assert_eq!(
        (tables.groups.len(), tables.coordinator("search"), tables.unread.len()),
        (2, Some(1), 0)
    );
    let cut = read(&text(900));
    assert_eq!((cut.unread[0].at.line, cut.groups["ledger"].is_partial), (9, true));
}

#[test]
fn kcat_shows_leaders_but_no_min_isr() {
    let tables = read(
        r#"Metadata for all topics (from broker 1: secret-host:9092/1):
 2 brokers:
  broker 1 at secret-host:9092 (controller)
  broker 2 at other-host:9092
 2 topics:
  topic "orders" with 1 partitions:
    partition 0, leader 1, replicas: 1, isrs: 1
  topic "__consumer_offsets" with 3 partitions:
    partition 2, leader 2, replicas: 2,1, isrs: 2,1
    partition 0, leader -1, replicas: 3, isrs: , Broker: Leader not available
    partition 1, leader 1, replicas: 1,3, isrs: 1, Broker: Replica not available
"#,
    );
    let report = analyze(&tables);
    let codes: Vec<_> = report.findings.iter().map(|finding| finding.code()).collect();
    assert_eq!(codes, ["offsets-partition-offline", "offsets-under-replicated"]);
    assert!(!report.findings[1].message.text().contains("still succeed"));
    let writable: Vec<_> = tables.partitions().iter().map(|row| row.is_writable()).collect();
    assert_eq!((writable, tables.topics["orders"]), (vec![Some(false), None, None], 1));
    assert_eq!(Tables::of_files(&tables.files).unwrap(), tables);
    assert!(!format!("{tables:?}").contains("secret-host"));
}

#[test]
fn a_table_without_owners_claims_none() {
    for end in ["\ng t 0 0 500 500", " CONSUMER-ID\ng t 0 0 500 500 consumer-1-0c1d"] {
        let report = analyze(&read(&format!(
            "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG{end}"
        )));
        assert_eq!((report.groups[0].lag, report.findings.len()), (Some(500), 0));
        assert_eq!(report.lag.unwrap().members, []);
    }
}
