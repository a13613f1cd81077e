//! Prints a simulated Kafka cluster as the admin tools of Kafka 4.4.0 do.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::protocol::group::ResidentGroup;
use orrery_model::sim::System;

use super::cluster::{Cluster, Offsets};
use crate::admin_tables::fixture;

const OFFSETS: [&str; 9] = [
    "GROUP",
    "TOPIC",
    "PARTITION",
    "CURRENT-OFFSET",
    "LOG-END-OFFSET",
    "LAG",
    "CONSUMER-ID",
    "HOST",
    "CLIENT-ID",
];
const STATE: [&str; 5] = ["GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"];
const TOPIC: &str = "Topic: __consumer_offsets\tTopicId: bzYWBjYUTResbT1_8Fg_Wg\tPartitionCount: 50\tReplicationFactor: 3\tConfigs: compression.type=producer,min.insync.replicas=2,cleanup.policy=compact,segment.bytes=104857600\n";

/// The files of the guide. The tool writes its remarks to stderr, which a user may not keep.
pub fn save(cluster: &Cluster, has_remarks: bool) -> Vec<(String, String)> {
    let mut files =
        of_groups(cluster, &cluster.committed(), has_remarks, &cluster.unserved_groups());
    files.push(("topic.txt".to_owned(), topic(cluster)));
    files
}

pub fn of_groups(
    cluster: &Cluster,
    committed: &Offsets,
    has_remarks: bool,
    omitted: &BTreeSet<String>,
) -> Vec<(String, String)> {
    let mut ids = Vec::from_iter(cluster.groups.iter().map(|group| &*group.id));
    ids.retain(|id| !omitted.contains(*id));
    ids.sort_unstable();
    let seconds = cluster.now() / 1_000;
    let mut offsets = format!("Thu Jan  1 00:{:02}:{:02} UTC 2026\n", seconds / 60, seconds % 60);
    let (mut listed, mut states) = (Vec::new(), String::new());
    for id in ids {
        let Some(group) = cluster.model().resident_group(id) else {
            continue;
        };
        let state = group.state().as_str();
        let remark = if has_remarks { remark(id, state) } else { String::new() };
        let node = &cluster.model().coordinator(id).unwrap()[1..];
        let assignor = group.protocol_name().filter(|name| !name.is_empty());
        let cells = [
            id,
            &format!("127.0.0.1:1909{node}  ({node})"),
            assignor.unwrap_or("-"),
            state,
            &group.member_count().to_string(),
        ];
        offsets +=
            &(remark.clone() + &offsets_table(&offset_rows(cluster, committed, id, &*group)));
        states += &(remark + &state_table(&cells));
        listed.push(vec![id.to_owned(), state.to_owned()]);
    }
    let list = list(&["GROUP", "STATE"], &listed);
    let files = [("groups", offsets), ("list", list), ("state", states)];
    files.map(|(name, text)| (format!("{name}.txt"), text)).into()
}

fn offset_rows(
    cluster: &Cluster,
    committed: &Offsets,
    id: &str,
    group: &dyn ResidentGroup,
) -> Vec<Vec<String>> {
    let own = cluster.groups.iter().find(|group| group.id == id).unwrap();
    let mut rows = BTreeMap::<_, (Option<i64>, Option<String>)>::new();
    for ((_, topic, partition), offset) in committed.iter().filter(|((group, ..), _)| group == id) {
        rows.entry((topic.clone(), *partition)).or_default().0 = Some(*offset);
    }
    let mut own_all = |member: &str, topic: &str, partitions: Vec<i32>| {
        for partition in partitions {
            rows.entry((topic.to_owned(), partition)).or_default().1 = Some(member.to_owned());
        }
    };
    for (member, topics) in group.assigned_partitions() {
        for (topic, partitions) in topics {
            own_all(&member, &topic, partitions.into_iter().collect());
        }
    }
    for member in group.consumer_group().into_iter().flat_map(|group| group.members) {
        for (topic, partitions) in member.assignment {
            own_all(&member.member_id, &topic.name, partitions.into_iter().collect());
        }
    }
    let row = |((topic, partition), (committed, member)): (
        (String, i32),
        (Option<i64>, Option<String>),
    )| {
        let (end, members) = (cluster.end_offset(own, &topic, partition), group.members());
        let client = members.iter().find(|own| Some(&**own.id) == member.as_deref());
        let cells = [
            Some(id.to_owned()),
            Some(topic),
            Some(partition.to_string()),
            committed.map(|offset| offset.to_string()),
            Some(end.to_string()),
            committed.map(|offset| (end - offset).to_string()),
            member,
            client.map(|_| "/127.0.0.1".to_owned()),
            client.map(|own| own.client_id.to_string()),
        ];
        cells.map(|cell| cell.unwrap_or("-".to_owned())).into()
    };
    rows.into_iter().map(row).collect()
}

pub fn topic(cluster: &Cluster) -> String {
    let System::Kafka(kafka) = cluster.simulation().system() else { unreachable!() };
    let is_in_sync =
        |id: &str| kafka.live().any(|live| **live == *id) && !cluster.frozen.contains(id);
    let row = |(index, leader): (u32, &Option<_>)| {
        let nodes = |keeps: &dyn Fn(&str) -> bool| {
            let kept = kafka.replicas(index).iter().filter(|id| keeps(id));
            Vec::from_iter(kept.map(|id| &id[1..])).join(",")
        };
        let leader = Option::<std::sync::Arc<str>>::as_deref(leader);
        partition_row([
            &index.to_string(),
            leader.map_or("none", |id| &id[1..]),
            &nodes(&|_| true),
            // A killed broker stays the leader, and in sync, until it is fenced.
            &nodes(&|id| is_in_sync(id) || leader == Some(id)),
        ])
    };
    TOPIC.to_owned() + &String::from_iter((0..).zip(kafka.offsets_leaders()).map(row))
}

fn partition_row([index, leader, replicas, isr]: [&str; 4]) -> String {
    format!(
        "\tTopic: __consumer_offsets\tPartition: {index}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\tElr: \tLastKnownElr: \n"
    )
}

fn remark(id: &str, state: &str) -> String {
    match state {
        "Stable" => String::new(),
        "Empty" => format!("\nConsumer group '{id}' has no active members.\n"),
        _ => format!("\nWarning: Consumer group '{id}' is rebalancing.\n"),
    }
}

fn offsets_table(rows: &[Vec<String>]) -> String {
    let widest = |at: usize| rows.iter().map(|row| length(&row[at])).fold(15, usize::max);
    let widths = [widest(0), widest(1), 10, 15, 15, 15, widest(6), widest(7), 0];
    let lines = String::from_iter(rows.iter().map(|row| line(row, &widths)));
    match rows {
        [] => String::new(),
        _ => format!("\n{}{lines}", line(&OFFSETS, &widths)),
    }
}

fn state_table(cells: &[&str]) -> String {
    let widths = [length(cells[0]).max(15), length(cells[1]).max(25), 20, 20, 0];
    format!("\n{}{}", line(&STATE, &widths), line(cells, &widths))
}

fn list(header: &[&str], rows: &[Vec<String>]) -> String {
    let widths = [rows.iter().map(|row| length(&row[0])).fold(15, usize::max) + 10, 20, 20];
    line(header, &widths) + &String::from_iter(rows.iter().map(|row| line(row, &widths)))
}

fn line(cells: &[impl AsRef<str>], widths: &[usize]) -> String {
    let padded = cells.iter().map(AsRef::as_ref).zip(widths);
    let padded = padded
        .map(|(cell, width)| cell.to_owned() + &" ".repeat(width.saturating_sub(length(cell))));
    Vec::from_iter(padded).join(" ") + "\n"
}

/// Java pads by UTF-16 units.
fn length(cell: &str) -> usize {
    cell.encode_utf16().count()
}

/// Prints the cells of recorded tables again, and expects the recorded bytes.
#[test]
fn the_layout_is_that_of_the_recorded_tables() {
    let cells = |line: &str| {
        let line = line.replace("  (", "\0\0(").replace("nightly report", "nightly\0report");
        let words = line.split(' ').filter(|word| !word.is_empty());
        Vec::from_iter(words.map(|word| word.replace('\0', " ")))
    };
    let rows = |block: &str| Vec::from_iter(block.lines().skip(1).map(cells));
    let reprinted = |text: &str, table: &dyn Fn(&[Vec<String>]) -> String| {
        let block = |block: &str| match block.split('\'').nth(1) {
            Some(id) if block.starts_with("Consumer group") => remark(id, "Empty"),
            _ => table(&rows(block)),
        };
        String::from_iter(text[1..].split("\n\n").map(block))
    };
    let (offsets, states) = (fixture("healthy/describe.txt"), fixture("healthy/state.txt"));
    assert_eq!(reprinted(&offsets, &offsets_table), offsets);
    let state =
        |rows: &[Vec<String>]| state_table(&Vec::from_iter(rows[0].iter().map(|cell| &**cell)));
    assert_eq!(reprinted(&states, &state), states);
    let listed = fixture("healthy/list-state-type.txt");
    assert_eq!(list(&["GROUP", "TYPE", "STATE"], &rows(&listed)), listed);
    let start = TOPIC.to_owned() + &partition_row(["0", "1", "1,2,3", "1,2,3"]);
    assert!(fixture("healthy/offsets-topic.txt").starts_with(&start));
}
