//! A saved cluster, and the damage that it can suffer on its way to the gate.

use orrery_testing::random::Random;

use serde_json::{Value, json};

use super::cluster::Cluster;
use super::tables;
use crate::admin_tables::damage::{ERRORS, SPACES, damaged};

/// The default `startedAt` of a scenario, in Unix seconds.
const START_SECONDS: u64 = 1_767_225_600;

#[derive(Clone)]
pub enum Copy {
    /// A tar of `__cluster`.
    Volume(Vec<u8>),
    /// The name and the bytes of each file.
    Tables(Vec<(String, Vec<u8>)>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Damage {
    /// The copy still has everything.
    Harmless,
    /// Something is missing, and the copy shows that.
    Evident,
    /// Lines are missing without a trace.
    Silent,
}

pub fn save(cluster: &Cluster, has_remarks: bool) -> Copy {
    let Ok(kaas) = cluster.simulation().system().kaas() else {
        let files = tables::save(cluster, has_remarks).into_iter();
        return Copy::Tables(files.map(|(name, text)| (name, text.into())).collect());
    };
    let mut archive = tar::Builder::new(Vec::new());
    let mut append = |path: &str, text: &str, kind| {
        let mut header = tar::Header::new_gnu();
        header.set_entry_type(kind);
        header.set_size(text.len() as u64);
        header.set_mtime(START_SECONDS + cluster.written_at.get(path).unwrap_or(&0) / 1_000);
        archive
            .append_data(&mut header, path, text.as_bytes())
            .unwrap();
    };
    append("__consumer_offsets", "", tar::EntryType::Directory);
    // A cut then loses offsets files, and not only the assignment.
    for path in kaas.file_paths().iter().rev() {
        let text = kaas.file_text(path).unwrap();
        match &**path {
            "assignment.json" => append(
                path,
                &with_partitions(&text, cluster),
                tar::EntryType::Regular,
            ),
            _ => append(path, &text, tar::EntryType::Regular),
        }
    }
    Copy::Volume(archive.into_inner().unwrap())
}

/// The simulation does not place the partitions of topics, which a real assignment lists.
fn with_partitions(assignment: &str, cluster: &Cluster) -> String {
    let mut assignment: Value = serde_json::from_str(assignment).unwrap();
    let leader = assignment["controller"].clone();
    let rows = cluster.model().partition_counts().iter().flat_map(|(topic, count)| {
        (0..*count).map(|partition| json!({"topic": **topic, "partition": partition, "broker": leader, "epoch": 1, "role": "leader"}))
    });
    assignment["partitions"] = rows.collect();
    assignment.to_string()
}

/// Damages one file, and says how.
pub fn damage(copy: &mut Copy, random: &mut Random) -> (Damage, String) {
    match copy {
        Copy::Volume(bytes) => damage_archive(bytes, random),
        Copy::Tables(files) => {
            let (name, bytes) = &mut files[random.one_of(&[0, 0, 0, 1, 2, 3])];
            let (damage, how) = damage_text(bytes, random);
            (damage, format!("{name}: {how}"))
        }
    }
}

fn damage_archive(bytes: &mut Vec<u8>, random: &mut Random) -> (Damage, String) {
    if random.below(4) == 0 {
        bytes.splice(
            ..0,
            *b"Defaulted container \"broker\" out of: broker, init\n",
        );
        return (Damage::Harmless, "a notice".to_owned());
    }
    // The last two blocks mark the end.
    let length = random.below(bytes.len() as u64 - 1_024) as usize;
    let length = length - length % random.one_of(&[1, 512]);
    let error = random.one_of(&[&ERRORS[..12], &[""; 12]].concat());
    bytes.splice(length.., error.bytes());
    (Damage::Evident, format!("cut at {length}: {error}"))
}

fn damage_text(bytes: &mut Vec<u8>, random: &mut Random) -> (Damage, String) {
    let text = String::from_utf8(std::mem::take(bytes)).unwrap();
    match random.below(6) {
        0 => {
            let count = random.below(text.lines().count().max(1) as u64) as usize;
            *bytes = String::from_iter(text.split_inclusive('\n').take(count)).into();
            (Damage::Silent, format!("cut after line {count}"))
        }
        1 => {
            // What PowerShell's `>` writes.
            let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            *bytes = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            (Damage::Harmless, "UTF-16".to_owned())
        }
        2 => {
            let space = random.one_of(&Vec::from_iter(SPACES.chars())).to_string();
            *bytes = text.replace('\t', "    ").replace(' ', &space).into();
            (Damage::Harmless, format!("tabs and spaces as {space:?}"))
        }
        _ => {
            let (text, names, is_whole) = damaged(&text, random);
            *bytes = text.into();
            (
                if is_whole {
                    Damage::Harmless
                } else {
                    Damage::Evident
                },
                names.join(", "),
            )
        }
    }
}

pub fn print(copy: &Copy) {
    let Copy::Tables(files) = copy else { return };
    for (name, bytes) in files {
        println!("== {name}\n{}", String::from_utf8_lossy(bytes));
    }
}
